internal import Accounts
internal import Cluster
internal import Control
internal import KeyValue
package import Schema

// Authenticates guests, who have a link instead of an account.
//
// 1. A link is looked up for each request, so revoking it takes effect at once.
// 2. A link that an editor created is valid as long as the editor could still create it. The drive
//    decides that, and needs to know the editor's groups.
// 3. A link has 128 random bits, so only guesses at its password are throttled.
// 4. A link that is disabled, expired or used up admits no request, whatever the operation.
extension Authenticator {
    struct Link {
        let code: PublicLinkSecret
        let row: LinkRow
        /// The link as it is sent to the drive's shard. It includes the password if the request
        /// proved that it knows it.
        var actor: ActorLink
        let policy: DrivePolicy?
        let auditsReads: Bool
        let scan: ScanPolicy?
        let readOnlyReason: String?
    }

    /// Authenticates a public link. Returns nil if the link has a password and the request lacks
    /// the key that entering the password yields.
    func link(_ code: PublicLinkSecret, _ row: LinkRow, key: String?, creator: AccountAnswer? = nil)
        async throws -> Link?
    {
        var link = ActorLink(token: code.token)
        if let password = row.password {
            guard key == code.key(forPassword: password) else { return nil }
            link.password = password
        }
        var maker = creator
        if maker == nil { maker = try await account(AccountQuery(account: row.grantedBy)) }
        guard let maker, allows(row, in: code.drive, by: maker) else { throw Self.noLink }
        link.groups = maker.groups.map { ActorGroup(group: $0.group) }
        link.domain = maker.domain
        // Only the drive knows whether it belongs to a team, and so whether this rule applies.
        if maker.policy?[.membersOnly] != nil { _ = try await self.link(code.text, maker.policy) }
        return Link(
            code: code, row: row, actor: link, policy: maker.policy,
            auditsReads: maker.auditsReads == true,
            scan: maker.scan,
            readOnlyReason: maker.readOnlyReason)
    }

    /// Whether the creator's account and the cluster's policy still allow a link.
    func allows(_ row: LinkRow, in drive: UInt64, by maker: AccountAnswer) -> Bool {
        guard maker.account.row.status == .active, maker.areLinksForbidden != true,
            maker.policy?.rule(blocking: row, at: now) == nil,
            ![row.granted, row.changed].contains(where: {
                $0.map { maker.account.row.wasSuspect(at: $0, now: now) } == true
            })
        else { return false }
        // A removed user's links keep working only in the drive that went to a team.
        return maker.account.row.team == nil || maker.drive == drive
    }

    /// Looks up a public link. This happens for each request, so revocation takes effect at once
    /// (invariant 1).
    func link(_ text: String, _ policy: DrivePolicy? = nil, after point: ReadPoint? = nil)
        async throws -> (
            PublicLinkSecret, LinkRow
        )
    {
        guard var code = PublicLinkSecret(text) else { throw Self.noLink }
        var found = try await storedLink(code.token, in: code.drive, policy, after: point)
        for _ in 0..<Self.forwardCountMax where found == nil {
            let question = ForwardQuery(link: code.token)
            guard let next = try await forward(question, in: DriveID(rawValue: code.drive)) else {
                break
            }
            code.drive = next.drive
            found = try await storedLink(code.token, in: code.drive, policy)
        }
        guard let found else { throw Self.noLink }
        // Invariant 4: refuse a link that has reached its download limit. The drive has already
        // refused disabled and expired links.
        if let limit = found.downloadCountMax, found.downloadCount >= limit,
            found.isUploadOnly != true
        {
            throw ServiceError(
                .forbidden, "link_exhausted",
                "the link has reached its download limit; ask whoever sent it for another one")
        }
        return (code, found)
    }

    private func storedLink(
        _ token: FixedBytes<32>, in drive: UInt64, _ policy: DrivePolicy? = nil,
        after point: ReadPoint? = nil
    ) async throws -> LinkRow? {
        let answer = try await groups.query(
            drive: drive, by: Schema.Actor(user: 0, policy: policy), .link(LinkQuery(token: token)),
            after: point, until: deadline)
        return if case .link(let found) = answer { found.link } else { nil }
    }

    /// Returns a link with the hash of its password, unless it has stopped working.
    package func workingLink(_ token: FixedBytes<32>, in drive: DriveID) async throws -> LinkRow? {
        guard let row = try await storedLink(token, in: drive.rawValue),
            let maker = try await account(AccountQuery(account: row.grantedBy)),
            allows(row, in: drive.rawValue, by: maker)
        else { return nil }
        return row
    }

    /// An address or a link still works after this many moves between drives.
    package static let forwardCountMax = 8

    /// Where an item or a link went from this drive. It checks no rights.
    package func forward(_ question: ForwardQuery, in drive: DriveID) async throws -> ForwardRow? {
        let answer = try await groups.query(
            drive: drive.rawValue, by: Schema.Actor(user: 0), .forward(question), after: nil,
            until: deadline)
        return if case .forward(let found) = answer { found } else { nil }
    }

    /// Authenticates the link of a request. A request that reads the link's drive needs only one
    /// round trip, for the barriers of both groups, while the link's creator is cached.
    func link(_ text: String, key: String?, firstRead: FirstRead?) async throws
        -> (link: Link?, barrier: EarlyBarrier?)
    {
        let known = linkCreators.contents
        guard case .drive(let drive) = firstRead, PublicLinkSecret(text)?.drive == drive.rawValue,
            case let points = await groups.passBarriers(including: drive.rawValue),
            let control = points.control
        else {
            let (code, row) = try await link(text)
            return (try await link(code, row, key: key), nil)
        }
        let (code, row) = try await link(text, after: points.shard)
        // As with tokens, the shard's barrier counts only with rights that are older than it.
        if known.version == control.version, let creator = known.accounts[row.grantedBy] {
            let barrier = points.shard.map { EarlyBarrier($0, of: drive) }
            return (try await link(code, row, key: key, creator: creator), barrier)
        }
        let creator = try await account(AccountQuery(account: row.grantedBy), after: control)
        if let creator { linkCreators.add(creator, at: control.version) }
        return (try await link(code, row, key: key, creator: creator), nil)
    }

    /// Looks up a public link for its landing page. The returned `guest` is nil until the link's
    /// password has been entered.
    package func inspectLink(_ text: String, key: String?, from address: String) async throws -> (
        drive: DriveID, row: LinkRow, guest: Caller?
    ) {
        let (code, row) = try await link(text)
        let guest = try await link(code, row, key: key).map { link in
            var guest = Caller(guestFrom: address)
            guest.actor.link = link.actor
            guest.actor.policy = link.policy
            guest.actor.scan = link.scan
            return guest
        }
        return (DriveID(rawValue: code.drive), row, guest)
    }

    /// Whether the cluster's settings allow links.
    package var allowsLinks: Bool {
        get async throws { try await settings()[.linksAllowed] }
    }

    /// Checks a link's password, and returns the key that the guest presents from then on.
    package func openLink(_ text: String, password: String, for guest: Caller) async throws
        -> String
    {
        let (code, row) = try await link(text)
        guard let stored = row.password else { return "" }
        let keys: [PasswordGuessThrottle.Key] = [
            .links(network: network(of: guest.address)), .link([UInt8](code.token)),
        ]
        try throttle.admit(keys)
        var isWrong = false
        defer { if !isWrong { throttle.giveBack(keys) } }
        let verifier = PasswordVerifier(algorithm: PasswordHash.algorithm, verifier: stored)
        guard try await checker.matches(password, verifier, for: guest.client) else {
            isWrong = true
            options.onFailedLogin(
                FailedLogin(reason: .wrongLinkPassword, name: nil, address: guest.address))
            throw ServiceError(.forbidden, "wrong_password", "this isn't the link's password")
        }
        return code.key(forPassword: stored)
    }

    /// Hashes a link's password for its drive to store.
    package func stored(linkPassword password: String, for caller: Caller) async throws -> [UInt8] {
        try await checker.hash(password, for: caller.client).verifier
    }

    package static let noLink = ServiceError(
        .notFound, "no_link", "this link doesn't work any more; ask whoever sent it for another one"
    )
}
