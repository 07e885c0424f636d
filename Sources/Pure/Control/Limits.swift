package import Schema

/// Every limit of the control group, with the error for exceeding it. Limits of single fields are
/// in the schema, and their error is `malformed`. Values that operators may change are in
/// `Settings`.
///
/// All replicas must use the same limits, so changing one is like changing a stored format. Only
/// tests set other values, in order to reach them.
package struct ControlLimits: Sendable {
    // MARK: Names

    /// The maximum length in bytes of the name of a node, a zone, an account or a group. Exceeding
    /// the limit fails with `nameMalformed`.
    package static let nameByteCountMax = 63
    /// The maximum length of a domain in bytes, as in DNS. Exceeding the limit fails with
    /// `domainMalformed`.
    package static let domainByteCountMax = 253
    /// The maximum length of an email address in bytes, as in SMTP. Exceeding the limit fails with
    /// `emailMalformed`.
    package static let emailByteCountMax = 254

    // MARK: Nodes

    /// The maximum number of nodes, including removed ones whose rows still exist. A chunk
    /// placement supports this many. Exceeding the limit fails with `tooManyNodes`.
    package var nodeCountMax: UInt32 = 1_000
    /// The maximum placement weight of a node, chosen so that the sum over all nodes fits in 64
    /// bits. Exceeding the limit fails with `weightTooLarge`.
    package static let weightMax: UInt32 = 1_000_000_000
    /// The maximum number of certificates per node. Exceeding the limit fails with
    /// `tooManyCertificates`.
    package static let certificateCountMax = 4
    /// The maximum number of join tokens. Exceeding the limit fails with `tooManyTokens`.
    package var tokenCountMax: UInt32 = 1_000
    /// The maximum number of nodes that may join with one token. Exceeding the limit fails with
    /// `tokenUses`.
    package static let tokenUseCountMax: UInt32 = 1_000
    /// The maximum lifetime of a join token, in nanoseconds. Exceeding the limit fails with
    /// `tokenTime`.
    package var tokenTimeMax: UInt64 = 30 * 24 * ControlLimits.hour
    /// The maximum number of zones. Exceeding the limit fails with `tooManyZones`.
    package var zoneCountMax: UInt32 = 1_000

    // MARK: Shards and placement

    /// The number of hash slots that drives map to. Every slot is always assigned to a shard.
    package static let slotCount: UInt32 = 4_096
    /// The maximum number of shards, including the control group. Exceeding the limit fails with
    /// `tooManyShards`.
    package var shardCountMax: UInt32 = 4_097
    /// The maximum number of members of a Raft group. Exceeding the limit fails with
    /// `membersMalformed`.
    package static let memberCountMax = 9
    /// The number of changes to the slot table that are kept. A client that is further behind gets
    /// the whole table.
    package var slotChangeCountMax: UInt64 = 1_000
    /// The number of partitions that chunks hash to.
    package static let partitionCount: UInt32 = 4_096

    // MARK: People

    /// The maximum number of accounts, including deleted ones whose rows still exist. Exceeding the
    /// limit fails with `tooManyAccounts`.
    package var accountCountMax: UInt64 = 10_000_000
    /// The maximum number of sessions and other tokens per account. At the limit, a new session
    /// replaces the oldest one, and other tokens fail with `tooManyAccountTokens`.
    package var accountTokenCountMax = 500
    /// The lifetimes of an administrative API token and of the SCIM token, in nanoseconds.
    package static let administrativeTokenTime = 90 * 24 * hour
    package static let provisioningTokenTime = 365 * 24 * hour
    /// The maximum number of push subscriptions per account. A further one replaces the oldest.
    package static let pushSubscriptionCountMax = 10
    /// The number of client networks with a successful login that an account remembers. As many
    /// with only failed logins are remembered. The least recently used network is evicted.
    package var loginNetworkCountMax = 16
    /// Before an account is locked, all networks without a successful login may together have this
    /// many times the failed logins of a single network.
    package var sharedFailureFactor: UInt64 = 10
    /// The maximum number of recovery codes per account. Exceeding the limit fails with
    /// `recoveryCodesMalformed`.
    package static let recoveryCodeCountMax = 20
    /// The maximum number of passkeys per account. Exceeding the limit fails with `tooManyPasskeys`.
    package static let passkeyCountMax = 20
    /// The maximum number of user groups. Exceeding the limit fails with `tooManyGroups`.
    package var groupCountMax: UInt32 = 100_000
    /// The maximum number of accounts in a user group. One command must be able to remove a group
    /// with all of its members. Exceeding the limit fails with `groupFull`.
    package var memberCountOfGroupMax: UInt32 = 10_000
    /// The maximum number of user groups per account. A drive accepts this many groups for the user
    /// of a request. Exceeding the limit fails with `tooManyMemberships`.
    package var membershipCountMax = 256
    /// The maximum number of registered domains. Exceeding the limit fails with `tooManyDomains`.
    package var domainCountMax: UInt32 = 10_000

    // MARK: Commands and answers

    /// The latest time of a command, in the year 2262. A later time counts as this one, so adding a
    /// duration to a time can't overflow. The caller of a dry run chooses its time.
    static let timeMax = UInt64(Int64.max)
    /// How many of the latest answers are kept for retries, and for how many nanoseconds.
    package var requestCountMax: UInt64 = 100_000
    package var requestTime: UInt64 = 24 * ControlLimits.hour
    /// The maximum number of rows that one command or query reads. The other limits keep each far
    /// below it. Exceeding the limit fails with `readLimit`.
    package var readRowCountMax = 100_000
    /// The maximum number of items in one page. Larger requests are capped.
    package var pageCountMax = 1_000
    /// The number of expired tokens, and of old audit rows, that one cleanup sweep removes.
    package var sweptTokenCount = 100
    package var sweptAuditCount: UInt64 = 500

    static let hour: UInt64 = 3_600 * 1_000_000_000

    /// Differs from the default only after a step of the clocks.
    package var dateContext = DateContext()

    package init() {}
}
