internal import Cluster
internal import Schema
package import World

// Containing an account that may have been taken over. Without a time, the last day is suspect.
extension Authenticator {
    package func containAccount(_ id: AccountID, since: WallTime?, for caller: Caller) async throws
    {
        try caller.requireAdministrator()
        let contain = ContainAccount(account: id.rawValue, since: await takeoverTime(since))
        _ = try await command(
            .containAccount(contain), from: .administrator(caller), request: caller.request)
    }

    package func suggestedRewinds(of id: AccountID, since: WallTime?, for caller: Caller)
        async throws
        -> [(owner: String, changeCount: UInt64, time: WallTime, command: String)]
    {
        try caller.requireAdministrator()
        let rewinds = try await directory.suggestedRewinds(
            for: id.rawValue, since: takeoverTime(since)
        ) {
            try await groups.query(group: $0, $1, until: deadline)
        }
        return rewinds.map { ($0.owner, $0.changeCount, $0.time, $0.command) }
    }

    private func takeoverTime(_ chosen: WallTime?) async -> UInt64 {
        let now = await groups.timeAgreed()
        return chosen?.stored ?? now - min(now, 86_400 * 1_000_000_000)
    }
}
