internal import KeyValue
internal import Replication
package import Schema
internal import World

/// The authenticated caller of one request. `Authenticator.admit` makes it, and every use case
/// takes it.
package struct Caller: Sendable {
    /// The session or API token that the caller has presented.
    package struct Token: Sendable {
        package let number: UInt64
        package let isSession: Bool
        /// The control group's time at the token's creation, or at a later login that confirmed it.
        let authenticated: UInt64
    }

    /// The public link that the caller has presented.
    package struct Link: Sendable {
        /// The shared file or folder.
        package let drive: DriveID
        package let item: UInt64
        package let isUploadOnly: Bool
        package let hasDownloadLimit: Bool
    }

    package let account: AccountID
    package let name: String
    /// The account's own drive, and its quota in bytes. Both are 0 for a guest.
    package private(set) var drive: DriveID
    package let quota: UInt64
    /// Whether `drive` is a team drive, which the request uses in place of the account's own.
    package private(set) var isInTeamDrive = false
    /// How long a new drive retains deleted data.
    package internal(set) var rewindTime: UInt64?
    package internal(set) var isAuditor = false
    package internal(set) var isAdministrator = false
    package internal(set) var isReadOnly = false
    /// Whether the token is that of a sync service or a mount. It gives others no access, because
    /// that would outlast the token.
    package internal(set) var isDevice = false
    package internal(set) var token: Token?
    /// The hash by which the control group finds the token, or that of an admin token.
    package internal(set) var tokenHash: FixedBytes<32>?
    package internal(set) var link: Link?
    /// Whether the audit log records the caller's downloads.
    package internal(set) var auditsReads = false
    /// Whether the node itself acts for the account. It then uses none of the account's allowance.
    package var isBackground = false
    /// If set, the drives of another region count as missing while it doesn't answer.
    package var skippedRegions: SkippedRegions?
    /// The request's idempotency key, if the client has sent one.
    package var request: IdempotencyKey?
    /// The caller's identity as it is sent to the shards, which check its permissions.
    package var actor: Schema.Actor
    /// The caller's secret: its token, or the code of a guest's public link. The cluster stores
    /// neither.
    var credential = ""
    /// When the credentials were last found to be valid.
    var checked: Instant?
    /// The control group's state and the token's expiry at the request's admission.
    var admitted: (version: StateVersion, expires: UInt64?)?
    /// What else must stay true while the request runs. Each recheck of the credentials calls it.
    var condition: (@Sendable (Caller) async throws -> Void)?
    /// Whether the login lacks a required second factor. A session can then only set one up.
    var needsTwoFactorSetup = false
    /// Why the whole cluster is read-only; nil while it is writable.
    var readOnlyReason: String?
    /// Whether the request ends if the cluster is or turns read-only.
    package var needsWritableCluster = false
    /// The account's own rate limit, which replaces the cluster's.
    var requestsPerMinute: UInt32?
    var earlyBarrier: EarlyBarrier?

    package init(
        account: AccountID, name: String, drive: DriveID, quota: UInt64, rewindTime: UInt64? = nil
    ) {
        self.account = account
        self.name = name
        self.drive = drive
        self.quota = quota
        self.rewindTime = rewindTime
        actor = Schema.Actor(user: account.rawValue)
    }

    /// A caller without an account.
    package init(guestFrom address: String) {
        self.init(account: .guest, name: "", drive: DriveID(rawValue: 0), quota: 0)
        actor.address = address
    }

    /// An administrator whom a node's admin port has authenticated. Account 0 is the cluster itself.
    /// `secret` is known only to the client, and protects what is stored for its retries.
    package init(
        administrator account: AccountID, tokenHash: FixedBytes<32>?, from address: String,
        secret: String
    ) {
        self.init(account: account, name: "", drive: account.drive, quota: 0)
        self.tokenHash = tokenHash
        (isAdministrator, credential, actor.address) = (true, secret, address)
    }

    init(_ answer: AccountAnswer, isReadOnly: Bool, address: String?) {
        self.init(
            account: AccountID(rawValue: answer.account.account), name: answer.account.row.name,
            drive: DriveID(rawValue: answer.drive), quota: answer.byteCountMax)
        rewindTime = answer.rewindTime
        isAuditor = answer.account.row.isAuditor == true
        isAdministrator = answer.account.row.isAdministrator
        self.isReadOnly = isReadOnly
        readOnlyReason = answer.readOnlyReason
        requestsPerMinute = answer.account.row.requestsPerMinute
        actor.update(from: answer)
        auditsReads = answer.auditsReads == true
        actor.scan = answer.scan
        actor.address = address
    }

    /// The caller for a request about a team's trash, audit trail or bucket. It has the same rights.
    package func working(in teamDrive: DriveID) -> Caller {
        var caller = self
        (caller.drive, caller.isInTeamDrive) = (teamDrive, true)
        return caller
    }

    /// Checks `condition`, and returns a caller whose request ends once that fails.
    package func requiring(_ condition: @escaping @Sendable (Caller) async throws -> Void)
        async throws -> Caller
    {
        var caller = self
        // The condition's own queries may recheck the caller, and must not call it again.
        caller.condition = nil
        try await condition(caller)
        caller.condition = condition
        return caller
    }

    /// Whether the caller is still in all of its earlier groups, and in its earlier domain.
    package func hasGroups(of earlier: Caller) -> Bool {
        earlier.actor.groups.allSatisfy(actor.groups.contains)
            && earlier.actor.domain == actor.domain
    }

    func checkClusterIsWritable() throws {
        guard needsWritableCluster, let readOnlyReason else { return }
        // The error counts as temporary, so that sync clients keep their changes.
        throw ServiceError(
            .unavailable, "cluster_read_only", "the cluster is read-only: \(readOnlyReason)")
    }

    package func requireAdministrator() throws {
        guard isAdministrator else {
            throw ServiceError(
                .forbidden, "forbidden",
                "only administrators of the cluster may do that, with a session or a token for administration"
            )
        }
    }

    package func requireAuditor() throws {
        guard isAuditor else {
            throw ServiceError(
                .forbidden, "forbidden",
                "only auditors may do that, with a session or a token for administration; "
                    + "an administrator appoints one with `cairn admin user set NAME --auditor`")
        }
    }

    /// Returns the caller's session token. Throws for every other kind of credential.
    func session() throws -> Token {
        guard let token, token.isSession else { throw ServiceError.sessionRequired }
        return token
    }

    /// The IP address that the request came from.
    package var address: String { actor.address ?? "" }

    /// Whether the holder of a presigned URL acts with the account's rights.
    package var isPresigned: Bool {
        get { actor.isPresigned == true }
        set { actor.isPresigned = newValue ? true : nil }
    }

    /// The registered device that the request came from.
    package var device: UInt64? {
        get { actor.device }
        set { actor.device = newValue }
    }

    /// The client whose allowance of the gateway's resources the request uses.
    package var client: ClientID {
        if isBackground { return .address("background") }
        if account != .guest { return .account(account) }
        return actor.link.map { .link([UInt8]($0.token), drive: link?.drive.rawValue ?? 0) }
            ?? .address(network(of: address))
    }
}

extension Schema.Actor {
    /// Takes the account's current memberships, and the cluster's policy.
    mutating func update(from answer: AccountAnswer) {
        groups = answer.groups.map { ActorGroup(group: $0.group) }
        (domain, joinCount, policy) = (answer.domain, answer.joinCount, answer.policy)
    }
}
