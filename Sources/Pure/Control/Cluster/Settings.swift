package import Schema

/// A setting that operators may change while the cluster runs. `all` lists them.
package struct Setting: Sendable {
    package enum Kind: Sendable {
        case count(ClosedRange<UInt64>, default: UInt64)
        case byteCount(ClosedRange<UInt64>, default: UInt64)
        /// A duration in nanoseconds.
        case duration(ClosedRange<UInt64>, default: UInt64)
        case flag(default: Bool)
        /// A text of at most `byteCountMax` bytes.
        case text(byteCountMax: Int, default: String)
        /// One of a few words.
        case choice([String], default: String)
    }

    package let name: String
    package let kind: Kind
    /// One sentence that explains the setting to operators.
    package let summary: String
    /// Commands never show the value of a secret.
    package let isSecret: Bool

    init(_ name: String, _ kind: Kind, isSecret: Bool = false, _ summary: String) {
        self.isSecret = isSecret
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
        case .text(_, let value), .choice(_, let value): SettingValue(text: value)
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
        case .choice(let words, _): words.contains { value == SettingValue(text: $0) }
        }
    }

    private static let second: UInt64 = 1_000_000_000
    private static let hour = 3_600 * second
    private static let day = 24 * hour

    // MARK: The table

    /// All settings, sorted by name.
    package static let all = [
        lockTime, loginFailureCount, passwordLength, quota, secondFactor, sessionGraceTime,
        sessionTime, sessionAgeMax, auditCount,
        auditReads, auditTime, backupFullInterval, backupGrace, backupInterval, backupKeepDaily,
        backupKeepHourly, backupKeepLast, backupKeepMonthly, backupLeaseTime, backupVerifyInterval,
        readOnlyReason, clusterTitle, trustedProxies, clusterURL, costCurrency,
        costPerGigabyteMonth,
        embeddingsAPIKey, embeddingsDimensions,
        embeddingsSimilarityMin, embeddingsModel, embeddingsQueryRate, embeddingsQueryTime,
        embeddingsURL, garbageCollectionInterval,
        linksAllowed, linkAgeMax, linksNeedPassword, mailCredentials, mailDelay, mailSender,
        mailInterval, mailServer,
        nodeLostTime, pushAllowsPrivate, pushEnabled, repairRate,
        repairRateBusy, requestsOfAccount, requestsOfAddress, rewindTime, scanMode, scanSizeMax,
        scrubTime,
        searchEnabled,
        searchLanguage, automaticShards,
        replicaCount, replicaCountPerNode, shardSettleTime, membersOnly, concurrentMovesMax,
        ssoLocalAdministrator, ssoRequired,
        teamRestoreTime, thumbnailsInAdvance, coldAfter, tierInterval, warmAfter, trashTime,
        manualUpgrades, downloadAlertSize,
        usageInterval, versionTime,
    ]

    static let lockTime = Setting(
        "account.lockout-duration", .duration(second...7 * day, default: 15 * 60 * second),
        "How long an account stays locked after too many failed logins.")
    static let loginFailureCount = Setting(
        "account.login-failures", .count(1...1_000, default: 10),
        "The number of failed logins in a row that locks an account for one address.")
    package static let passwordLength = Setting(
        "account.password-length", .count(8...128, default: 10),
        "The minimum length of a new password, in characters.")
    package static let quota = Setting(
        "account.quota", .byteCount(0...1 << 60, default: 15_000_000_000),
        "The default storage quota of an account.")
    static let secondFactor = Setting(
        "account.require-two-factor", .flag(default: false),
        "Whether every user must set up two-factor authentication. Sessions and apps that logged in without it are blocked."
    )
    static let sessionTime = Setting(
        "account.session-lifetime", .duration(60 * second...365 * day, default: 7 * day),
        "How long a session lasts after the login or its last refresh.")
    static let sessionGraceTime = Setting(
        "account.session-grace-period", .duration(second...hour, default: 60 * second),
        "How long a session's previous token works after a refresh.")
    static let sessionAgeMax = Setting(
        "account.session-max-age", .duration(60 * second...3_650 * day, default: 90 * day),
        "How long after the login refreshes can keep a session alive.")
    static let auditCount = Setting(
        "audit.max-entries", .count(100...10_000_000, default: 100_000),
        "The maximum number of entries in the audit log.")
    static let auditReads = Setting(
        "audit.reads", .flag(default: false),
        "Whether the audit log records every download.")
    static let auditTime = Setting(
        "audit.retention", .duration(hour...36_500 * day, default: 365 * day),
        "How long the audit log keeps an entry.")
    static let backupFullInterval = Setting(
        "backup.full-interval", .duration(second...7 * day, default: hour),
        "The time between two full backups. They too copy only what has changed.")
    static let backupGrace = Setting(
        "backup.grace-period", .duration(second...30 * day, default: 15 * 60 * second),
        "How late a backup may be before it counts as overdue.")
    static let backupInterval = Setting(
        "backup.interval", .duration(second...7 * day, default: 60 * second),
        "The time between two scheduled backups. Most of them copy only the log.")
    static let backupKeepDaily = Setting(
        "backup.keep-daily", .count(0...10_000, default: 30),
        "The number of days of which the last full backup is kept.")
    static let backupKeepHourly = Setting(
        "backup.keep-hourly", .count(0...10_000, default: 48),
        "The number of hours of which the last full backup is kept.")
    static let backupKeepLast = Setting(
        "backup.keep-last", .count(1...10_000, default: 24),
        "The number of full backups that are kept with their logs, to restore any moment.")
    static let backupKeepMonthly = Setting(
        "backup.keep-monthly", .count(0...1_200, default: 0),
        "The number of months of which the last full backup is kept.")
    static let backupLeaseTime = Setting(
        "backup.lease-time", .duration(4 * second...hour, default: 60 * second),
        "How long the node that makes backups may be silent before another takes over.")
    static let backupVerifyInterval = Setting(
        "backup.verify-interval", .duration(second...365 * day, default: day),
        "The time between two verifications. Each reads all of the newest backup.")
    package static let readOnlyReason = Setting(
        "cluster.read-only-reason", .text(byteCountMax: 255, default: ""),
        "Unless it is empty, users can't change files, and get this text as the reason.")
    package static let clusterTitle = Setting(
        "cluster.title", .text(byteCountMax: 255, default: "Cairn"),
        "The name of the cluster on the web page.")
    package static let trustedProxies = Setting(
        "cluster.trusted-proxies", .text(byteCountMax: 1_024, default: ""),
        "The addresses or networks of reverse proxies, such as 127.0.0.1,10.0.0.0/8.")
    package static let clusterURL = Setting(
        "cluster.url", .text(byteCountMax: 255, default: ""),
        "The public address of the web page, such as https://cairn.example.org.")
    package static let costCurrency = Setting(
        "cost.currency", .text(byteCountMax: 8, default: "USD"),
        "The currency in usage reports.")
    package static let costPerGigabyteMonth = Setting(
        "cost.per-gb-month", .text(byteCountMax: 16, default: "0"),
        "The price of storing 1 GB for a month, such as 0.02, for usage reports.")
    package static let embeddingsAPIKey = Setting(
        "embeddings.api-key", .text(byteCountMax: 1_024, default: ""),
        isSecret: true, "The key for the embeddings server.")
    package static let embeddingsDimensions = Setting(
        "embeddings.dimensions", .count(0...4_096, default: 0),
        "The length of the model's vectors. `cairn admin embeddings set` measures it.")
    package static let embeddingsSimilarityMin = Setting(
        "embeddings.min-similarity", .count(0...100, default: 30),
        "The cosine, in percent, from which a file is a hit by meaning.")
    package static let embeddingsModel = Setting(
        "embeddings.model", .text(byteCountMax: 255, default: ""),
        "The model for search by meaning. After a change, all texts are embedded again.")
    /// The default leaves room for the web page, which searches at each pause in typing.
    package static let embeddingsQueryRate = Setting(
        "embeddings.queries-per-minute", .count(1...100_000, default: 180),
        "How often each account may search by meaning on each node. Other searches use only words.")
    package static let embeddingsQueryTime = Setting(
        "embeddings.query-timeout", .duration(second / 100...30 * second, default: second * 3 / 10),
        "How long a search waits for the embeddings server.")
    package static let embeddingsURL = Setting(
        "embeddings.url", .text(byteCountMax: 1_024, default: ""),
        "The server that gets texts and searches, for search by meaning. Empty if that is off.")
    package static let linksAllowed = Setting(
        "links.allowed", .flag(default: true),
        "Whether files may be shared with anyone who has a link.")
    package static let mailCredentials = Setting(
        "mail.credentials", .text(byteCountMax: 1_024, default: ""),
        isSecret: true, "The encrypted login for the mail server, from `cairn admin mail set`.")
    package static let mailDelay = Setting(
        "mail.delay", .duration(second...day, default: 5 * 60 * second),
        "How long a notification stays unseen before it is mailed.")
    package static let mailSender = Setting(
        "mail.from", .text(byteCountMax: 254, default: ""),
        "The sender's address of all mail.")
    package static let mailInterval = Setting(
        "mail.interval", .duration(second...7 * day, default: 15 * 60 * second),
        "The shortest time between two mails with a user's notifications.")
    package static let mailServer = Setting(
        "mail.server", .text(byteCountMax: 255, default: ""),
        "The SMTP server, from `cairn admin mail set`. Without one, no mail is sent.")
    package static let nodeLostTime = Setting(
        "node.lost-timeout", .duration(60 * second...30 * day, default: 15 * 60 * second),
        "How long a node may be down before its replicas and chunks are rebuilt elsewhere.")
    package static let pushAllowsPrivate = Setting(
        "push.allow-private", .flag(default: false),
        "Whether push messages may go to private addresses, and through a proxy.")
    package static let pushEnabled = Setting(
        "push.enabled", .flag(default: true),
        "Whether users can get desktop notifications through their browser's push service.")
    package static let repairRate = Setting(
        "repair.bytes-per-second", .byteCount(1 << 20...1 << 40, default: 64 << 20),
        "The maximum repair rate of each node.")
    package static let repairRateBusy = Setting(
        "repair.bytes-per-second-busy", .byteCount(1 << 20...1 << 40, default: 4 << 20),
        "The maximum repair rate under user load. Chunks with one replica left are exempt.")
    /// The request rate is unlimited by default, because one folder of small files takes thousands
    /// of requests.
    package static let requestsOfAccount = Setting(
        "requests.per-minute-account", .count(0...1_000_000, default: 0),
        "The rate limit of each account on each node; 0 for no limit.")
    package static let requestsOfAddress = Setting(
        "requests.per-minute-address", .count(0...1_000_000, default: 0),
        "The rate limit of unauthenticated requests from each address; 0 for no limit.")
    package static let rewindTime = Setting(
        "rewind.time", .duration(0...365 * day, default: 7 * day),
        "How far back folders can be rewound. Permanently deleted data stays stored for this long.")
    package static let garbageCollectionInterval = Setting(
        "gc.interval", .duration(60 * second...30 * day, default: 6 * hour),
        "The time between two garbage collection runs.")
    package static let scanMode = Setting(
        "scan.mode", .choice(["off", "flag", "hold"], default: "off"),
        "The virus scan: off; flag blocks infected files; hold also blocks new files until they "
            + "are scanned.")
    /// The default is clamd's `MaxFileSize` in Debian.
    package static let scanSizeMax = Setting(
        "scan.size-max", .byteCount(1...2_000 << 20, default: 25 << 20),
        "Larger files aren't scanned. Must not exceed clamd's MaxFileSize.")
    package static let scrubTime = Setting(
        "scrub.interval", .duration(hour...365 * day, default: 30 * day),
        "The time in which the background scrub reads every chunk once.")
    package static let searchEnabled = Setting(
        "search.enabled", .flag(default: true),
        "Whether the text of files is extracted and indexed. Names can always be searched.")
    package static let searchLanguage = Setting(
        "search.language", .text(byteCountMax: 32, default: "english"),
        "The language in which search matches word forms, or none. A change rebuilds the indexes.")
    package static let automaticShards = Setting(
        "shard.auto", .flag(default: true),
        "Whether shards are added, filled and removed automatically as nodes join and leave.")
    /// Every voter applies every write, so each further one costs a third more CPU.
    package static let replicaCount = Setting(
        "shard.replicas", .count(1...7, default: 3),
        "The number of voters in each shard: 3 tolerate one failure, 5 two, and 7 three.")
    package static let replicaCountPerNode = Setting(
        "shard.replicas-per-node", .count(1...16, default: 2),
        "Shards are added until each node has about this many replicas of them.")
    package static let shardSettleTime = Setting(
        "shard.settle-time", .duration(second...day, default: 60 * second),
        "How long the nodes must be unchanged before shards are added; removal waits ten times "
            + "as long.")
    package static let concurrentMovesMax = Setting(
        "slot.max-concurrent-moves", .count(1...64, default: 64),
        "The maximum number of slots that move at the same time. Large slots move four at a time.")
    package static let teamRestoreTime = Setting(
        "teams.restore-time", .duration(second...3_650 * day, default: 30 * day),
        "How long a deleted team drive can be restored.")
    package static let ssoLocalAdministrator = Setting(
        "sso.local-administrator", .text(byteCountMax: 63, default: "admin"),
        "The administrator who can log in without single sign-on while it is required.")
    package static let ssoRequired = Setting(
        "sso.required", .flag(default: false),
        "Whether users must log in through the identity provider, and not with a password or passkey."
    )
    package static let thumbnailsInAdvance = Setting(
        "thumbnails.pregenerate", .flag(default: true),
        "Whether images and videos get a thumbnail after their upload, and not only on request.")
    package static let coldAfter = Setting(
        "tier.cold-after", .duration(second...36_500 * day, default: 90 * day),
        "How long a chunk is unused before it moves to the cold store, if there is one.")
    package static let tierInterval = Setting(
        "tier.interval", .duration(second...30 * day, default: 6 * hour),
        "The time between two searches for chunks that belong in another tier.")
    package static let warmAfter = Setting(
        "tier.warm-after", .duration(second...36_500 * day, default: 7 * day),
        "How long a chunk is unused before fragments replace its replicas, if coding is on.")
    static let downloadAlertSize = Setting(
        "usage.download-alert", .byteCount(1...1 << 60, default: 5_000_000_000),
        "An account's downloads in a day raise an alert above this size and ten times its median.")
    static let usageInterval = Setting(
        "usage.interval", .duration(second...12 * hour, default: hour),
        "The time between two measurements of all drives. The last one of each day is kept.")
    package static let manualUpgrades = Setting(
        "upgrade.manual", .flag(default: false),
        "Whether the format version is raised only by `cairn admin upgrade finish`, instead of "
            + "automatically.")
}

extension SettingsAnswer {
    package var sendsMail: Bool { self[.mailServer].text != "" }

    /// Returns a setting's value, or its default if the cluster doesn't have the setting yet.
    package subscript(setting: Setting) -> SettingValue {
        settings.first { $0.name == setting.name }?.value ?? setting.defaultValue
    }
}
