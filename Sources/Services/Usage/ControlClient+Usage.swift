package import Cluster
internal import Control
package import Schema

// The queries behind reports. A refusal throws, so that no report is silently incomplete.
extension ControlClient {
    func usageHistory() async throws -> ClusterUsageAnswer {
        let query = ClusterUsageQuery(countMax: ClusterUsageRow.dayCountMax)
        let answer = try await ask(query)
        return answer
    }

    func usage(on day: UInt32) async throws -> [AccountUsage] {
        var accounts: [AccountUsage] = []
        while true {
            let query = UsageQuery(day: day, after: accounts.last?.account ?? 0)
            let page = try await ask(query)
            accounts += page.accounts
            if !page.hasMore { return accounts }
        }
    }

    /// Passes all accounts, or the members of a group, to `body` in pages of up to 100.
    package func forEachPageOfAccounts(
        in group: UInt64? = nil, _ body: ([AccountInfo]) async throws -> Void
    ) async throws {
        var last: UInt64 = 0
        while true {
            let question: ControlQueryQuestion =
                group.map { .members(MembersQuery(group: $0, after: last, countMax: 100)) }
                ?? .accounts(AccountsQuery(after: last, countMax: 100))
            guard case .accounts(let page) = try await ask(question) else {
                throw ControlError(code: .malformed)
            }
            try await body(page.accounts)
            guard page.hasMore, let end = page.accounts.last else { return }
            last = end.account
        }
    }
}
