internal import Cluster
internal import Schema
internal import World

/// Ends a long response once the caller's token, account or public link has stopped working.
///
/// It identifies the token by its number, which stays the same when a session is refreshed.
package struct RevocationCheck {
    private static let interval = Duration.seconds(5)
    private static let timeout = Duration.seconds(1)

    private let authenticator: Authenticator
    private let account: UInt64
    private let token: UInt64?
    private let link: (drive: DriveID, actor: ActorLink)?
    private var due: Instant

    /// Returns nil for a caller with neither a token nor a link.
    package init?(of caller: Caller, _ authenticator: Authenticator) {
        guard caller.token != nil || caller.link != nil else { return nil }
        self.authenticator = authenticator
        token = caller.token?.number
        if let found = caller.link, !found.isUploadOnly, let actor = caller.actor.link {
            link = (found.drive, actor)
        } else {
            link = nil
        }
        account = caller.account.rawValue
        due = authenticator.clock.now() + Self.interval
    }

    /// Checks every few seconds. If a group doesn't answer, the response continues.
    package mutating func runIfDue() async throws {
        guard authenticator.clock.now() >= due else { return }
        if let token, (try? await isValid(token)) == false { throw Authenticator.unauthorized }
        if let link, (try? await isValid(link.actor, in: link.drive)) == false {
            throw Authenticator.noLink
        }
        due = authenticator.clock.now() + Self.interval
    }

    private func isValid(_ token: UInt64) async throws -> Bool {
        guard case .account(let found) = try await ask(.account(AccountQuery(account: account))),
            found.account.row.status == .active,
            case .accountTokens(let list) = try await ask(
                .accountTokens(AccountTokensQuery(account: account)))
        else { return false }
        return list.tokens.contains { $0.token == token }
    }

    /// Ignores the download limit, because this download may have been the last one allowed.
    private func isValid(_ link: ActorLink, in drive: DriveID) async throws -> Bool {
        var guest = Schema.Actor(user: 0)
        guard
            case .link(let found) = try await ask(
                .link(LinkQuery(token: link.token)), in: drive, by: guest),
            case .account(let maker) = try await ask(
                .account(AccountQuery(account: found.link.grantedBy))),
            authenticator.allows(found.link, in: drive.rawValue, by: maker)
        else { return false }
        // The drive checks the password, the policy and the creator's rights.
        (guest.link, guest.policy) = (link, maker.policy)
        guest.link?.groups = maker.groups.map { ActorGroup(group: $0.group) }
        guest.link?.domain = maker.domain
        let answer = try await ask(.stat(StatQuery(item: found.link.item)), in: drive, by: guest)
        guard case .refused(let refused) = answer else { return true }
        return ![.noItem, .noLink, .forbidden].contains(refused.code)
    }

    private func ask(
        _ question: DriveQueryQuestion, in drive: DriveID, by actor: Schema.Actor
    ) async throws -> DriveQueryAnswerAnswer {
        try await authenticator.groups.query(
            drive: drive.rawValue, by: actor, question, after: nil,
            until: authenticator.clock.now() + Self.timeout)
    }

    private func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await authenticator.directory.ask(
            question, until: authenticator.clock.now() + Self.timeout)
    }
}
