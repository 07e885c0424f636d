internal import Accounts
internal import Cluster
internal import Replication
internal import Schema
internal import Synchronization

/// A caller whose request waits for a long time, during which its token may be revoked.
package final class WaitingCaller: Sendable {
    package let caller: Caller
    /// The state of the control group in which the caller was last confirmed.
    fileprivate let confirmed = Mutex<(version: StateVersion, expires: UInt64?)?>(nil)

    package init(_ caller: Caller) { self.caller = caller }
}

extension Authenticator {
    /// Checks with one read barrier which callers still have a valid token, and unchanged rights.
    /// The others must renew their credentials to learn what has changed.
    package func confirm(_ callers: [WaitingCaller]) async -> [Bool] {
        guard let point = await groups.passBarriers().control else {
            return callers.map { _ in false }
        }
        let now = now
        var results: [Bool] = []
        for waiting in callers {
            var known = waiting.confirmed.withLock { $0 }
            if known.map({ point.hasRights(of: $0.version) }) != true {
                known = await confirm(waiting.caller, after: point)
                waiting.confirmed.withLock { $0 = known }
            }
            results.append(known.map { $0.expires ?? .max > now } ?? false)
        }
        return results
    }

    private func confirm(_ caller: Caller, after point: ReadPoint) async
        -> (version: StateVersion, expires: UInt64?)?
    {
        let hash = BearerToken(text: caller.credential).hash
        var found: (caller: Caller, expires: UInt64?)?
        if let cached = tokens[hash], point.hasRights(of: cached.version) {
            found = (cached.caller, cached.expires)
        } else {
            var credentials = Credentials(from: caller.address)
            (credentials.token, credentials.wasAdmitted) = (caller.credential, true)
            found = try? await owner(of: hash, in: credentials, after: point)
        }
        guard let found, !found.caller.needsTwoFactorSetup else { return nil }
        var actor = found.caller.actor
        (actor.address, actor.device) = (caller.actor.address, caller.actor.device)
        return actor == caller.actor ? (point.version, found.expires) : nil
    }
}
