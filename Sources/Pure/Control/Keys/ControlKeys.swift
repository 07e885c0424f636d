internal import KeyValue
internal import Schema

/// The keys of all rows of the control group. A key begins with one byte for its table, and
/// continues with the parts left of the arrow. Numbers take eight bytes, big-endian.
///
///     0  cluster                              → ClusterRow
///     1  node             | node              → ClusterNodeRow
///     2  node name        | name              → node
///     3  node key         | SHA-256           → node
///     4  certificate      | SHA-256           → node
///     5  zone             | name              → ZoneRow
///   145  regions                              → RegionTable
///   146  regional         | region | key      → that region's own row for the key
///     6  token            | token             → JoinTokenRow
///     7  token hash       | SHA-256           → token
///     8  token expiry     | time | token      → nothing
///     9  shard            | shard             → ShardRow
///    10  slots                                → SlotTableRow
///    11  slot change      | epoch             → SlotChangeRow
///    12  move             | move              → SlotMoveRow
///    13  moving           | slot              → move
///    14  placement        | epoch             → PlacementRow
///    15  placement change                     → PlacementChangeRow
///   140  cold store                           → ColdStoreRow
///    16  account          | account           → AccountRow
///    17  account name     | name              → account
///    18  account e-mail   | folded address    → account
///    19  account domain   | domain | 0 | account → nothing
///    20  credentials      | account           → CredentialsRow
///    21  login            | account           → LoginRow
///    22  group            | group             → AccountGroupRow
///    23  group name       | name              → group
///    24  member           | group | account   → nothing
///    25  membership       | account | group   → nothing
///    26  domain           | name              → DomainRow
///    27  setting          | name              → SettingRow
///    28  audit            | sequence          → AuditRow
///    29  account token    | account | token   → AccountTokenRow
///    30  account token hash | SHA-256         → account | token
///    31  account token expiry | time | account | token → nothing
///    95  hold             | case | 0 | account → HoldRow
///    40  request          | actor | id (16)   → ControlRequestRow
///    41  answered         | time | actor | id (16) → nothing
///    42  cluster key                          → ClusterKeyRow
///    43  self-service     | audit sequence    → nothing
///   105  usage            | day | account     → UsageRow
///   106  cluster usage    | day               → ClusterUsageRow
///   110  backup schedule                      → BackupScheduleRow
///   111  identity provider                    → IdentityProviderRow
///   112  account identity | issuer | 0 | subject → account
///   113  logout key       | SHA-256 | account | token → nothing
///   114  used challenge   | expiry | id (16)  → nothing
///   120  alert            | kind (1) | sequence → AlertRow
///   121  alert log                            → AlertLogRow
///   122  suspect networks                     → SuspectNetworksRow
///   123  provisioned      | kind (1) | number → ProvisionedRow; kind 0 has the token's SHA-256
///   124  provisioned name | kind (1) | 0 and folded name, or 1 and external id → number
///   125  pending notice   | subject | event | revision → PendingNotice
///   126  unclaimed        | account           → nothing: SCIM has created it, and nobody has used it
enum ControlKeys {
    enum Table: UInt8, CaseIterable {
        case cluster = 0
        case node = 1
        case nodeName = 2
        case nodeKey = 3
        case certificate = 4
        case zone = 5
        case regions = 145
        case regional = 146
        case token = 6
        case tokenHash = 7
        case tokenExpiry = 8
        case shard = 9
        case slots = 10
        case slotChange = 11
        case move = 12
        case moving = 13
        case placement = 14
        case placementChange = 15
        case coldStore = 140
        case account = 16
        case accountName = 17
        case accountEmail = 18
        case accountDomain = 19
        case credentials = 20
        case login = 21
        case group = 22
        case groupName = 23
        case member = 24
        case membership = 25
        case domain = 26
        case setting = 27
        case audit = 28
        case accountToken = 29
        case accountTokenHash = 30
        case accountTokenExpiry = 31
        case hold = 95
        case request = 40
        case answered = 41
        case clusterKey = 42
        case selfService = 43
        case usage = 105
        case clusterUsage = 106
        case backupSchedule = 110
        case identityProvider = 111
        case accountIdentity = 112
        case logoutKey = 113
        case usedChallenge = 114
        case alert = 120
        case alertLog = 121
        case suspectNetworks = 122
        case provisioned = 123
        case provisionedName = 124
        case pendingNotice = 125
        case unclaimed = 126
    }

    static let cluster = table(.cluster)
    static let clusterKey = table(.clusterKey)
    static let backupSchedule = table(.backupSchedule)
    static let coldStore = table(.coldStore)
    static let slots = table(.slots)
    static let regions = table(.regions)
    static let placementChange = table(.placementChange)

    static func node(_ node: UInt64) -> [UInt8] { key(.node, node) }

    static func node(named name: String) -> [UInt8] { key(.nodeName, name) }

    static func node(withKey key: FixedBytes<32>) -> [UInt8] { table(.nodeKey) + [UInt8](key) }

    static func certificate(_ fingerprint: FixedBytes<32>) -> [UInt8] {
        table(.certificate) + [UInt8](fingerprint)
    }

    static func zone(_ name: String) -> [UInt8] { key(.zone, name) }

    static func token(_ token: UInt64) -> [UInt8] { key(.token, token) }

    static func token(withHash hash: FixedBytes<32>) -> [UInt8] {
        table(.tokenHash) + [UInt8](hash)
    }

    static func expiry(_ time: UInt64, of token: UInt64) -> [UInt8] {
        key(.tokenExpiry, time) + [UInt8](fixed: token)
    }

    static func shard(_ shard: UInt64) -> [UInt8] { key(.shard, shard) }

    static func slotChange(_ epoch: UInt64) -> [UInt8] { key(.slotChange, epoch) }

    static func move(_ move: UInt64) -> [UInt8] { key(.move, move) }

    static func moving(_ slot: UInt32) -> [UInt8] { key(.moving, UInt64(slot)) }

    static func placement(_ epoch: UInt64) -> [UInt8] { key(.placement, epoch) }

    static func account(_ account: UInt64) -> [UInt8] { key(.account, account) }

    static func account(named name: String) -> [UInt8] { key(.accountName, name) }

    static func account(withEmail folded: String) -> [UInt8] { key(.accountEmail, folded) }

    static func accounts(ofDomain domain: String) -> [UInt8] { key(.accountDomain, domain) + [0] }

    static func credentials(_ account: UInt64) -> [UInt8] { key(.credentials, account) }

    static func login(_ account: UInt64) -> [UInt8] { key(.login, account) }

    static func group(_ group: UInt64) -> [UInt8] { key(.group, group) }

    static func group(named name: String) -> [UInt8] { key(.groupName, name) }

    static func members(of group: UInt64) -> [UInt8] { key(.member, group) }

    static func member(_ account: UInt64, of group: UInt64) -> [UInt8] {
        members(of: group) + [UInt8](fixed: account)
    }

    static func memberships(of account: UInt64) -> [UInt8] { key(.membership, account) }

    static func membership(of account: UInt64, in group: UInt64) -> [UInt8] {
        memberships(of: account) + [UInt8](fixed: group)
    }

    static func domain(_ name: String) -> [UInt8] { key(.domain, name) }

    static func usage(on day: UInt32) -> [UInt8] { key(.usage, UInt64(day)) }
    static func usage(of account: UInt64, on day: UInt32) -> [UInt8] {
        usage(on: day) + [UInt8](fixed: account)
    }
    static func clusterUsage(on day: UInt32) -> [UInt8] { key(.clusterUsage, UInt64(day)) }
    static func setting(_ name: String) -> [UInt8] { key(.setting, name) }

    static func audit(_ sequence: UInt64) -> [UInt8] { key(.audit, sequence) }

    static func selfService(_ sequence: UInt64) -> [UInt8] { key(.selfService, sequence) }

    static func accountTokens(of account: UInt64) -> [UInt8] { key(.accountToken, account) }

    static func accountToken(_ token: UInt64, of account: UInt64) -> [UInt8] {
        accountTokens(of: account) + [UInt8](fixed: token)
    }

    static func accountToken(withHash hash: FixedBytes<32>) -> [UInt8] {
        table(.accountTokenHash) + [UInt8](hash)
    }

    static func expiry(
        _ time: UInt64, ofAccountToken token: UInt64, of account: UInt64
    ) -> [UInt8] {
        key(.accountTokenExpiry, time) + [UInt8](fixed: account) + [UInt8](fixed: token)
    }

    static func request(_ id: FixedBytes<16>, by actor: UInt64) -> [UInt8] {
        key(.request, actor) + [UInt8](id)
    }

    /// The key that indexes a stored answer by time. `request` is the key of the request's row,
    /// without the table byte.
    static func answered(_ time: UInt64, _ request: ArraySlice<UInt8>) -> [UInt8] {
        key(.answered, time) + request
    }

    /// Whether a row says what nodes have to do. The progress of such work doesn't count.
    static func concernsMachines(_ key: [UInt8]) -> Bool {
        let table = key.first == Table.regional.rawValue ? key.dropFirst(9).first : key.first
        return switch table.flatMap(Table.init) {
        case .node, .regions, .shard, .slots, .placement, .coldStore, .setting: true
        default: false
        }
    }

    /// Whether a row is one that an identity provider's claims can change for existing tokens.
    static func grantsRights(_ key: [UInt8]) -> Bool {
        [.account, .member, .membership].contains(key.first.flatMap(Table.init))
    }

    static func table(_ table: Table) -> [UInt8] { [table.rawValue] }

    private static func key(_ table: Table, _ number: UInt64) -> [UInt8] {
        var key = self.table(table)
        key.append(fixed: number)
        return key
    }

    private static func key(_ table: Table, _ name: String) -> [UInt8] {
        self.table(table) + Array(name.utf8)
    }
}
