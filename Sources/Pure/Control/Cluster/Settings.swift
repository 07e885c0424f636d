internal import Schema

// All settings. To add one, declare it with those of its type, and add it to that type's `all`.

private let second: UInt64 = 1_000_000_000
private let hour = 3_600 * second
private let day = 24 * hour

extension Setting<Bool> {
    static let all = [
        secondFactor, auditReads, linksAllowed, pushAllowsPrivate, pushEnabled, searchEnabled,
        automaticShards, ssoRequired, thumbnailsInAdvance, manualUpgrades, linksNeedPassword,
        membersOnly,
    ]

    package static let secondFactor = Setting(
        "account.require-two-factor", default: false,
        "Whether every user must set up two-factor authentication. Sessions and apps that logged in without it are blocked."
    )
    package static let auditReads = Setting(
        "audit.reads", default: false,
        "Whether the audit log records every download.")
    package static let linksAllowed = Setting(
        "links.allowed", default: true,
        "Whether files may be shared with anyone who has a link.")
    package static let pushAllowsPrivate = Setting(
        "push.allow-private", default: false,
        "Whether push messages may go to private addresses, and through a proxy.")
    package static let pushEnabled = Setting(
        "push.enabled", default: true,
        "Whether users can get desktop notifications through their browser's push service.")
    package static let searchEnabled = Setting(
        "search.enabled", default: true,
        "Whether the text of files is extracted and indexed. Names can always be searched.")
    package static let automaticShards = Setting(
        "shard.auto", default: true,
        "Whether shards are added, filled and removed automatically as nodes join and leave.")
    package static let ssoRequired = Setting(
        "sso.required", default: false,
        "Whether users must log in through the identity provider, and not with a password or passkey."
    )
    package static let thumbnailsInAdvance = Setting(
        "thumbnails.pregenerate", default: true,
        "Whether images and videos get a thumbnail after their upload, and not only on request.")
    package static let manualUpgrades = Setting(
        "upgrade.manual", default: false,
        "Whether the format version is raised only by `cairn admin upgrade finish`, instead of "
            + "automatically.")
    package static let linksNeedPassword = Setting(
        PolicyKind.linkPassword.settingName, default: false,
        "Whether only links with a password work.")
    package static let membersOnly = Setting(
        PolicyKind.membersOnly.settingName, default: false,
        "Whether only a team's members have access to the files of its drive.")
}

extension Setting<UInt64> {
    static let all = [
        loginFailureCount, passwordLength, quota, auditCount, backupKeepDaily, backupKeepHourly,
        backupKeepLast, backupKeepMonthly, embeddingsDimensions, embeddingsSimilarityMin,
        embeddingsQueryRate, repairRate, repairRateBusy, requestsOfAccount, requestsOfAddress,
        scanSizeMax, replicaCount, replicaCountPerNode, concurrentMovesMax, downloadAlertSize,
    ]

    package static let loginFailureCount = Setting(
        "account.login-failures", count: 1...1_000, default: 10,
        "The number of failed logins in a row that locks an account for one address.")
    package static let passwordLength = Setting(
        "account.password-length", count: 8...128, default: 10,
        "The minimum length of a new password, in characters.")
    package static let quota = Setting(
        "account.quota", byteCount: 0...1 << 60, default: 15_000_000_000,
        "The default storage quota of an account.")
    package static let auditCount = Setting(
        "audit.max-entries", count: 100...10_000_000, default: 100_000,
        "The maximum number of entries in the audit log.")
    package static let backupKeepDaily = Setting(
        "backup.keep-daily", count: 0...10_000, default: 30,
        "The number of days of which the last full backup is kept.")
    package static let backupKeepHourly = Setting(
        "backup.keep-hourly", count: 0...10_000, default: 48,
        "The number of hours of which the last full backup is kept.")
    package static let backupKeepLast = Setting(
        "backup.keep-last", count: 1...10_000, default: 24,
        "The number of full backups that are kept with their logs, to restore any moment.")
    package static let backupKeepMonthly = Setting(
        "backup.keep-monthly", count: 0...1_200, default: 0,
        "The number of months of which the last full backup is kept.")
    package static let embeddingsDimensions = Setting(
        "embeddings.dimensions", count: 0...4_096, default: 0, setBy: "embeddings",
        "The length of the model's vectors.")
    package static let embeddingsSimilarityMin = Setting(
        "embeddings.min-similarity", count: 0...100, default: 30,
        "The cosine, in percent, from which a file is a hit by meaning.")
    /// The default leaves room for the web page, which searches at each pause in typing.
    package static let embeddingsQueryRate = Setting(
        "embeddings.queries-per-minute", count: 1...100_000, default: 180,
        "How often each account may search by meaning on each node. Other searches use only words.")
    package static let repairRate = Setting(
        "repair.bytes-per-second", byteCount: 1 << 20...1 << 40, default: 64 << 20,
        "The maximum repair rate for each disk of a node.")
    package static let repairRateBusy = Setting(
        "repair.bytes-per-second-busy", byteCount: 1 << 20...1 << 40, default: 4 << 20,
        "The maximum repair rate under user load. Chunks with one replica left are exempt.")
    /// The request rate is unlimited by default, because one folder of small files takes thousands
    /// of requests.
    package static let requestsOfAccount = Setting(
        "requests.per-minute-account", count: 0...1_000_000, default: 0,
        "The rate limit of each account on each node; 0 for no limit.")
    package static let requestsOfAddress = Setting(
        "requests.per-minute-address", count: 0...1_000_000, default: 0,
        "The rate limit of unauthenticated requests from each address; 0 for no limit.")
    /// The default is clamd's `MaxFileSize` in Debian.
    package static let scanSizeMax = Setting(
        "scan.size-max", byteCount: 1...2_000 << 20, default: 25 << 20,
        "Larger files aren't scanned. Must not exceed clamd's MaxFileSize.")
    /// Every voter applies every write, so each further one costs a third more CPU.
    package static let replicaCount = Setting(
        "shard.replicas", count: 1...7, default: 3,
        "The number of voters in each shard: 3 tolerate one failure, 5 two, and 7 three.")
    package static let replicaCountPerNode = Setting(
        "shard.replicas-per-node", count: 1...16, default: 2,
        "Shards are added until each node has about this many replicas of them.")
    package static let concurrentMovesMax = Setting(
        "slot.max-concurrent-moves", count: 1...64, default: 64,
        "The maximum number of slots that move at the same time. Large slots move four at a time.")
    package static let downloadAlertSize = Setting(
        "usage.download-alert", byteCount: 1...1 << 60, default: 5_000_000_000,
        "An account's downloads in a day raise an alert above this size and ten times its median.")
}

extension Setting<Duration> {
    static let all = [
        lockTime, sessionTime, sessionGraceTime, sessionAgeMax, auditTime, backupFullInterval,
        backupGrace, backupInterval, backupLeaseTime, backupVerifyInterval, embeddingsQueryTime,
        mailDelay, mailInterval, nodeLostTime, rewindTime, garbageCollectionInterval, scrubTime,
        shardSettleTime, teamRestoreTime, coldAfter, tierInterval, warmAfter, usageInterval,
        linkAgeMax, trashTime, versionTime,
    ]

    package static let lockTime = Setting(
        "account.lockout-duration", duration: second...7 * day, default: 15 * 60 * second,
        "How long an account stays locked after too many failed logins.")
    package static let sessionTime = Setting(
        "account.session-lifetime", duration: 60 * second...365 * day, default: 7 * day,
        "How long a session lasts after the login or its last refresh.")
    package static let sessionGraceTime = Setting(
        "account.session-grace-period", duration: second...hour, default: 60 * second,
        "How long a session's previous token works after a refresh.")
    package static let sessionAgeMax = Setting(
        "account.session-max-age", duration: 60 * second...3_650 * day, default: 90 * day,
        "How long after the login refreshes can keep a session alive.")
    package static let auditTime = Setting(
        "audit.retention", duration: hour...36_500 * day, default: 365 * day,
        "How long the audit log keeps an entry.")
    package static let backupFullInterval = Setting(
        "backup.full-interval", duration: second...7 * day, default: hour,
        "The time between two full backups. They too copy only what has changed.")
    package static let backupGrace = Setting(
        "backup.grace-period", duration: second...30 * day, default: 15 * 60 * second,
        "How late a backup may be before it counts as overdue.")
    package static let backupInterval = Setting(
        "backup.interval", duration: second...7 * day, default: 60 * second,
        "The time between two scheduled backups. Most of them copy only the log.")
    package static let backupLeaseTime = Setting(
        "backup.lease-time", duration: 4 * second...hour, default: 60 * second,
        "How long the node that makes backups may be silent before another takes over.")
    package static let backupVerifyInterval = Setting(
        "backup.verify-interval", duration: second...365 * day, default: day,
        "The time between two verifications. Each reads all of the newest backup.")
    package static let embeddingsQueryTime = Setting(
        "embeddings.query-timeout", duration: second / 100...30 * second, default: second * 3 / 10,
        "How long a search waits for the embeddings server.")
    package static let mailDelay = Setting(
        "mail.delay", duration: second...day, default: 5 * 60 * second,
        "How long a notification stays unseen before it is mailed.")
    package static let mailInterval = Setting(
        "mail.interval", duration: second...7 * day, default: 15 * 60 * second,
        "The shortest time between two mails with a user's notifications.")
    package static let nodeLostTime = Setting(
        "node.lost-timeout", duration: 60 * second...30 * day, default: 15 * 60 * second,
        "How long a node may be down before its replicas and chunks are rebuilt elsewhere.")
    package static let rewindTime = Setting(
        "rewind.time", duration: 0...365 * day, default: 7 * day,
        "How far back folders can be rewound. Permanently deleted data stays stored for this long.")
    package static let garbageCollectionInterval = Setting(
        "gc.interval", duration: 60 * second...30 * day, default: 6 * hour,
        "The time between two garbage collection runs.")
    package static let scrubTime = Setting(
        "scrub.interval", duration: hour...365 * day, default: 30 * day,
        "The time in which the background scrub reads every chunk once.")
    package static let shardSettleTime = Setting(
        "shard.settle-time", duration: second...day, default: 60 * second,
        "How long the nodes must be unchanged before shards are added; removal waits ten times "
            + "as long.")
    package static let teamRestoreTime = Setting(
        "teams.restore-time", duration: second...3_650 * day, default: 30 * day,
        "How long a deleted team drive can be restored.")
    package static let coldAfter = Setting(
        "tier.cold-after", duration: second...36_500 * day, default: 90 * day,
        "How long a chunk is unused before it moves to the cold store, if there is one.")
    package static let tierInterval = Setting(
        "tier.interval", duration: second...30 * day, default: 6 * hour,
        "The time between two searches for chunks that belong in another tier.")
    package static let warmAfter = Setting(
        "tier.warm-after", duration: second...36_500 * day, default: 7 * day,
        "How long a chunk is unused before fragments replace its replicas, if coding is on.")
    package static let usageInterval = Setting(
        "usage.interval", duration: second...12 * hour, default: hour,
        "The time between two measurements of all drives. The last one of each day is kept.")
    package static let linkAgeMax = Setting(
        PolicyKind.linkAge.settingName, duration: 0...PolicyKind.linkAge.limits.upperBound,
        default: 0,
        "How long a link works after its creation; 0 for no limit.")
    package static let trashTime = Setting(
        PolicyKind.trashTime.settingName, duration: PolicyKind.trashTime.limits, default: 30 * day,
        "How long the trash keeps an item.")
    package static let versionTime = Setting(
        PolicyKind.versionTime.settingName, duration: PolicyKind.versionTime.limits,
        default: 365 * day,
        "How long a version is kept after a newer one has replaced it.")
}

extension Setting<String> {
    static let all = [
        readOnlyReason, clusterTitle, trustedProxies, clusterURL, costCurrency,
        costPerGigabyteMonth, embeddingsAPIKey, embeddingsModel, embeddingsURL, mailCredentials,
        mailSender, mailServer, officeCallbackURL, officeURL, scanMode, searchLanguage,
        ssoLocalAdministrator,
    ]

    package static let readOnlyReason = Setting(
        "cluster.read-only-reason", byteCountMax: 255, default: "",
        "Unless it is empty, users can't change files, and get this text as the reason.")
    package static let clusterTitle = Setting(
        "cluster.title", byteCountMax: 255, default: "Cairn",
        "The name of the cluster on the web page.")
    package static let trustedProxies = Setting(
        "cluster.trusted-proxies", byteCountMax: 1_024, default: "", format: .networks,
        "The addresses or networks of reverse proxies, such as 127.0.0.1,10.0.0.0/8.")
    package static let clusterURL = Setting(
        "cluster.url", byteCountMax: 255, default: "", format: .origin,
        "The public address of the web page, such as https://cairn.example.org.")
    package static let costCurrency = Setting(
        "cost.currency", byteCountMax: 8, default: "USD",
        "The currency in usage reports.")
    package static let costPerGigabyteMonth = Setting(
        "cost.per-gb-month", byteCountMax: 16, default: "0", format: .price,
        "The price of storing 1 GB for a month, such as 0.02, for usage reports.")
    package static let embeddingsAPIKey = Setting(
        "embeddings.api-key", byteCountMax: 1_024, default: "", isSecret: true, setBy: "embeddings",
        "The key for the embeddings server.")
    package static let embeddingsModel = Setting(
        "embeddings.model", byteCountMax: 255, default: "", setBy: "embeddings",
        "The model for search by meaning. After a change, all texts are embedded again.")
    package static let embeddingsURL = Setting(
        "embeddings.url", byteCountMax: 1_024, default: "", setBy: "embeddings",
        "The server that gets texts and searches, for search by meaning. Empty if that is off.")
    package static let mailCredentials = Setting(
        "mail.credentials", byteCountMax: 1_024, default: "", isSecret: true, setBy: "mail",
        "The encrypted login for the mail server.")
    package static let mailSender = Setting(
        "mail.from", byteCountMax: 254, default: "", format: .mailAddress,
        "The sender's address of all mail.")
    package static let mailServer = Setting(
        "mail.server", byteCountMax: 255, default: "", setBy: "mail",
        "The SMTP server. Without one, no mail is sent.")
    package static let officeCallbackURL = Setting(
        "office.callback-url", byteCountMax: 255, default: "", setBy: "office",
        "The address at which the office editor reaches Cairn, if that isn't the public one.")
    package static let officeURL = Setting(
        "office.url", byteCountMax: 255, default: "", setBy: "office",
        "The office editor, such as Collabora Online. Without one, office files have only a preview."
    )
    package static let scanMode = Setting(
        "scan.mode", choice: ["off", "flag", "hold"], default: "off",
        "The virus scan: off; flag blocks infected files; hold also blocks new files until they "
            + "are scanned.")
    package static let searchLanguage = Setting(
        "search.language", byteCountMax: 32, default: "english", format: .language,
        "The language in which search matches word forms, or none. A drive can choose its own.")
    package static let ssoLocalAdministrator = Setting(
        "sso.local-administrator", byteCountMax: 63, default: "admin",
        "The administrator who can log in without single sign-on while it is required.")
}
