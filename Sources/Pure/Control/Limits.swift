/// Every limit of the control group, with the error for exceeding it. Limits of single fields are
/// in the schema, and their error is `malformed`. Values that operators may change are in
/// `Settings`.
///
/// All replicas must use the same limits, so changing one is like changing a stored format. Only
/// tests set other values, in order to reach them.
package struct ControlLimits: Sendable {
    // MARK: Names

    /// Bytes of the name of a node, a zone, an account or a group. `nameMalformed`.
    package static let nameByteCountMax = 63
    /// Bytes of a domain, as DNS allows. `domainMalformed`.
    package static let domainByteCountMax = 253
    /// Bytes of an email address, as SMTP allows. `emailMalformed`.
    package static let emailByteCountMax = 254

    // MARK: Nodes

    /// Nodes, including removed ones that aren't forgotten yet. `tooManyNodes`. A placement
    /// supports this many.
    package var nodeCountMax: UInt32 = 1_000
    /// Nodes that are neither drained nor removed. `tooManyNodes`. Each is in the control group,
    /// which has at most 64 members. Two places stay free for nodes that join before others have
    /// left.
    package var presentNodeCountMax: UInt32 = 62
    /// Weight of a node. `weightTooLarge`. The weights of all nodes add up within 64 bits.
    package static let weightMax: UInt32 = 1_000_000_000
    /// Certificates of a node. `tooManyCertificates`.
    package static let certificateCountMax = 4
    /// Join tokens. `tooManyTokens`.
    package var tokenCountMax: UInt32 = 1_000
    /// Nodes that may join by one token. `tokenUses`.
    package static let tokenUseCountMax: UInt32 = 1_000
    /// Nanoseconds for which a token is valid. `tokenTime`.
    package var tokenTimeMax: UInt64 = 30 * 24 * ControlLimits.hour
    /// Zones. `tooManyZones`.
    package var zoneCountMax: UInt32 = 1_000

    // MARK: Shards and placement

    /// The slots that drives hash to. Every slot always has a shard.
    package static let slotCount: UInt32 = 4_096
    /// Shards, the control group included. `tooManyShards`.
    package var shardCountMax: UInt32 = 4_097
    /// Members of a group. `membersMalformed`.
    package static let memberCountMax = 9
    /// Changes of the slot table that are kept. A client that is further behind gets the whole
    /// table.
    package var slotChangeCountMax: UInt64 = 1_000
    /// The partitions that chunks hash to.
    package static let partitionCount: UInt32 = 4_096

    // MARK: People

    /// Accounts, including deleted ones that aren't forgotten yet. `tooManyAccounts`.
    package var accountCountMax: UInt64 = 10_000_000
    /// Sessions and other tokens of an account. At the limit, a new session replaces the oldest
    /// one. Other tokens get `tooManyAccountTokens`.
    package var accountTokenCountMax = 500
    /// The networks that an account remembers with a successful login, and again with failures only.
    /// The least recently used one is forgotten.
    package var loginNetworkCountMax = 16
    /// All unknown networks together may fail this many times as often as one network.
    package var sharedFailureFactor: UInt64 = 10
    /// Recovery codes of an account. `recoveryCodesMalformed`.
    package static let recoveryCodeCountMax = 20
    /// Groups of accounts. `tooManyGroups`.
    package var groupCountMax: UInt32 = 100_000
    /// Accounts in a group. `groupFull`. One command removes a group with all of its members.
    package var memberCountOfGroupMax: UInt32 = 10_000
    /// Groups that an account is in. `tooManyMemberships`. A drive accepts this many for an actor.
    package var membershipCountMax = 256
    /// Registered domains. `tooManyDomains`.
    package var domainCountMax: UInt32 = 10_000

    // MARK: Commands and answers

    /// The latest time of a command, in the year 2262. A later time counts as this one, so adding a
    /// duration to a time can't overflow. The caller of a dry run chooses its time.
    static let timeMax = UInt64(Int64.max)
    /// How many of the latest answers are kept for retries, and for how many nanoseconds.
    package var requestCountMax: UInt64 = 100_000
    package var requestTime: UInt64 = 24 * ControlLimits.hour
    /// Rows that one command or query reads. `readLimit`. The other limits keep each far below it.
    package var readRowCountMax = 100_000
    /// Items of one page. Larger requests are capped.
    package var pageCountMax = 1_000
    /// The number of tokens and of audit rows that one sweep removes.
    package var sweptTokenCount = 100
    package var sweptAuditCount: UInt64 = 500

    static let hour: UInt64 = 3_600 * 1_000_000_000

    package init() {}
}
