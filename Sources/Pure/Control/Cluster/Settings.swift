package import Schema

/// A setting that operators may change while the cluster runs. `all` lists them.
package struct Setting: Sendable {
    package enum Kind: Sendable {
        case count(ClosedRange<UInt64>, default: UInt64)
        case byteCount(ClosedRange<UInt64>, default: UInt64)
        /// In nanoseconds.
        case duration(ClosedRange<UInt64>, default: UInt64)
        case flag(default: Bool)
        /// A text of at most `byteCountMax` bytes.
        case text(byteCountMax: Int, default: String)
    }

    package let name: String
    package let kind: Kind
    /// One sentence that explains the setting to operators.
    package let summary: String

    init(_ name: String, _ kind: Kind, _ summary: String) {
        self.name = name
        self.kind = kind
        self.summary = summary
    }

    package static func named(_ name: String) -> Setting? { all.first { $0.name == name } }

    package var defaultValue: SettingValue {
        switch kind {
        case .count(_, let value), .byteCount(_, let value), .duration(_, let value):
            SettingValue(number: value)
        case .flag(let value): SettingValue(flag: value)
        case .text(_, let value): SettingValue(text: value)
        }
    }

    /// Whether the value is valid for this setting.
    package func admits(_ value: SettingValue) -> Bool {
        switch kind {
        case .count(let bounds, _), .byteCount(let bounds, _), .duration(let bounds, _):
            value.number.map { value == SettingValue(number: $0) && bounds.contains($0) } ?? false
        case .flag: value.flag.map { value == SettingValue(flag: $0) } ?? false
        case .text(let byteCountMax, _):
            value.text.map { value == SettingValue(text: $0) && $0.utf8.count <= byteCountMax }
                ?? false
        }
    }

    private static let second: UInt64 = 1_000_000_000
    private static let hour = 3_600 * second
    private static let day = 24 * hour

    // MARK: The table

    /// In the order of their names.
    package static let all = [
        lockTime, loginFailureCount, passwordLength, quota, secondFactor, sessionTime, auditCount,
        auditTime, clusterTitle, garbageSearchTime, linksAllowed, nodeLostTime, repairRate,
        repairRateBusy, requestsOfAccount, requestsOfAddress, scrubTime, replicaCount, movesAtOnce,
        upgradesByHand,
    ]

    static let lockTime = Setting(
        "account.lock-time", .duration(second...7 * day, default: 15 * 60 * second),
        "How long an account stays locked after too many failed log-ins.")
    static let loginFailureCount = Setting(
        "account.login-failures", .count(1...1_000, default: 10),
        "Failed log-ins in a row that lock an account.")
    package static let passwordLength = Setting(
        "account.password-length", .count(8...128, default: 10),
        "Characters that a new password has at least.")
    package static let quota = Setting(
        "account.quota", .byteCount(0...1 << 60, default: 15_000_000_000),
        "Bytes that an account's drive may hold where the account says nothing else.")
    static let secondFactor = Setting(
        "account.second-factor", .flag(default: false),
        "Whether everybody has to set up a second factor.")
    static let sessionTime = Setting(
        "account.session-time", .duration(60 * second...365 * day, default: 7 * day),
        "How long a session lasts without a new log-in.")
    static let auditCount = Setting(
        "audit.kept-count", .count(100...10_000_000, default: 100_000),
        "Rows that the audit trail keeps at most.")
    static let auditTime = Setting(
        "audit.kept-time", .duration(hour...36_500 * day, default: 365 * day),
        "How long the audit trail keeps a row.")
    package static let clusterTitle = Setting(
        "cluster.title", .text(byteCountMax: 255, default: "Cairn"),
        "What the web page calls the cluster.")
    package static let linksAllowed = Setting(
        "links.allowed", .flag(default: true),
        "Whether files may be shared with anyone who has a link.")
    package static let nodeLostTime = Setting(
        "node.lost-time", .duration(60 * second...30 * day, default: 15 * 60 * second),
        "How long a node is gone before its replicas and chunks are made anew elsewhere.")
    package static let repairRate = Setting(
        "repair.bytes-per-second", .byteCount(1 << 20...1 << 40, default: 64 << 20),
        "Bytes that a node reads in a second for the sake of repair.")
    package static let repairRateBusy = Setting(
        "repair.bytes-per-second-busy", .byteCount(1 << 20...1 << 40, default: 4 << 20),
        "The same while people keep the nodes busy. Chunks with one copy left don't slow down.")
    /// No limit by default: one folder of small files takes thousands of requests, and behind a
    /// proxy all visitors have the same address.
    package static let requestsOfAccount = Setting(
        "requests.per-minute-account", .count(0...1_000_000, default: 0),
        "Requests that an account may send to one node in a minute; 0 for no limit.")
    package static let requestsOfAddress = Setting(
        "requests.per-minute-address", .count(0...1_000_000, default: 0),
        "The same for requests without an account, from one address.")
    package static let garbageSearchTime = Setting(
        "garbage.search-time", .duration(60 * second...30 * day, default: 6 * hour),
        "How long a node waits between two searches for chunks that no file needs.")
    package static let scrubTime = Setting(
        "scrub.time", .duration(hour...365 * day, default: 30 * day),
        "How long it takes until every chunk was read again.")
    /// Seven survive the loss of three, as the control group does; more would only slow each write.
    package static let replicaCount = Setting(
        "shard.replicas", .count(1...7, default: 7),
        "Voters that a shard should have, where there are nodes for them.")
    static let movesAtOnce = Setting(
        "slot.moves-at-once", .count(1...64, default: 4),
        "Slots that move to other shards at the same time.")
    package static let upgradesByHand = Setting(
        "upgrade.by-hand", .flag(default: false),
        "Whether the format version waits for `cairn admin upgrade finish` once all nodes speak a "
            + "later one, instead of rising by itself.")
}

extension SettingsAnswer {
    /// The default value, if the cluster doesn't have the setting yet.
    package subscript(setting: Setting) -> SettingValue {
        settings.first { $0.name == setting.name }?.value ?? setting.defaultValue
    }
}
