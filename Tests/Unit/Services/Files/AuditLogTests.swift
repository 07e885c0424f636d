import Cluster
import Drive
import Schema
import Testing

@Suite struct AuditLogTests {
    /// A control group with twenty accounts, and nine audit rows, two at each time.
    private struct FakeControl: ControlClient {
        func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
            switch question {
            case .audit(let query):
                let rows = (1..<min(query.before ?? 10, 10)).reversed().map {
                    AuditRowInfo(
                        sequence: $0, row: AuditRow(kind: .settingSet, time: $0 / 2, actor: $0 % 3))
                }
                let page = Array(rows.prefix(min(Int(query.countMax), 2)))
                return .audit(AuditAnswer(changes: page, hasMore: page.count < rows.count))
            case .accounts(let query):
                let row = AccountRow(
                    name: "", displayName: "", status: .active, isAdministrator: false,
                    hasSecondFactor: false, created: 0, revision: 0)
                let account = AccountInfo(account: query.after + 1, row: row)
                return .accounts(AccountsAnswer(accounts: [account], hasMore: account.account < 20))
            default: return .refused(ControlError(code: .noAccount))
            }
        }
    }

    /// Each trail has five rows.
    private let log = AuditLog(FakeControl()) { _, _, question in
        guard case .audit(let query) = question else {
            return .refused(DriveError(code: .malformed))
        }
        let rows = (1..<(query.before ?? 6)).reversed().map {
            DriveAuditRowInfo(
                sequence: $0, row: DriveAuditRow(kind: .deleted, time: $0 / 2 + 1, user: $0 % 3))
        }.filter { query.filter?.admits($0.row) ?? true }
        return .audit(DriveAuditAnswer(items: Array(rows.prefix(2)), hasMore: rows.count > 2))
    }

    @Test func `pages list each entry once and in order, also at equal times`() async throws {
        var found: [AuditLogEntry.Position] = []
        for _ in 0..<31 {
            let cursor = found.last.flatMap { AuditLogEntry.Position("\($0)") }
            found += try await log.entries(AuditLog.Filter(), before: cursor, countMax: 7).map(
                \.position)
        }
        let count: Int = 9 + 20 * 2 * 5
        #expect(found.count == count)
        #expect(found == Set(found).sorted(by: >))
    }

    @Test func `a filter applies to the control group and the drives`() async throws {
        var filter = AuditLog.Filter()
        (filter.user, filter.since, filter.until) = (2, 2, 2)
        let found = try await log.entries(filter, countMax: 1_000)
        let count: Int = 1 + 20 * 2
        #expect(found.count == count)
        #expect(found.allSatisfy { $0.user == "user:2" && $0.position.time == 2 })
    }

    @Test func `a drive that can't be read fails the page`() async {
        let log = AuditLog(FakeControl()) { _, _, _ in .refused(DriveError(code: .slotFrozen)) }
        await #expect(throws: (any Error).self) {
            try await log.entries(AuditLog.Filter(), countMax: 1)
        }
    }
}
