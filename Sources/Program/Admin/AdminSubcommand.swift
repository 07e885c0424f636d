package import CommandLine

/// A CLI command, as opposed to `Replication.Command`, which is an entry of a Raft log.
typealias AdminCLICommand = Command<AdminSubcommand>

/// The action that an administrator's command performs.
package enum AdminSubcommand: Sendable {
    case tokenCreate, tokenList, tokenRevoke
    case status, watch, doctor, audit, confirmClock
    case nodeList, nodeDescribe, nodeAdd, nodeSet, nodeRemove, nodeForget, nodeReplace
    case nodeDrain, nodeUndrain
    case regionAdd, regionList
    case groupList, groupDescribe, groupTransfer, groupBalance, groupPreferZone, groupSkipEntry
    case shardList, shardAdd, shardRemove, shardSplit, shardMove, shardKeep, shardPlace
    case userList, userDescribe, userAdd, userSet, userDisable, userEnable, userRemove
    case userRevoke, userToken, userTokens, userPassword, userRecover
    case userGroupList, userGroupAdd, userGroupRemove, userGroupJoin, userGroupLeave
    case userPurge, userErase
    case domainList, domainAdd, domainRemove
    case alerts, userContain, scimToken
    case settingsGet, settingsSet, settingsReset
    case mailSet, mailTest, mailShow, mailOff
    case ssoSet, ssoShow, ssoCheck, ssoOff, ssoLink, ssoUnlink, ssoAdopt
    case upgradeStatus, upgradeFinish
    case backupCreate, backupList, backupVerify, backupRemove, backupRestore, backupExport
    case backupKeyList, backupKeyAdd, backupKeyRemove
    case backupUnfence
    case backupScheduleSet, backupScheduleShow, backupScheduleRun, backupScheduleOff
    case storageStatus, storageList, storageVerify, storageGarbage, storageLost, chunkLocate
    case storageDrain, storageWeight, storageRepair, storageCoding, storageTiers
    case coldAdd, coldStatus, coldVerify, coldCredentials, coldRemove
    case jobs, jobsDead, jobsRetry, jobsDrop
    case quarantineList, quarantineRelease, quarantineDelete, quarantineRescan
    case searchStatus, searchRebuild
    case embeddingsSet, embeddingsShow, embeddingsOff
    case usage, forecast, shardHot
    case recoverQuorum
    case kvGet, kvPut, kvDelete, kvCompareAndSet, kvRange
    case placementSimulate
    case benchPut, benchGet, benchMixed

    package static let commands: [Command<AdminSubcommand>] = [
        TokenCommands.command, AdminCommands.command, KeyValueCommands.command,
        PlacementCommands.command, ClientBenchmark.command,
    ]

    package func run(_ settings: Settings, with folders: any NodeDataFolders) async throws {
        switch self {
        case .tokenCreate, .tokenList, .tokenRevoke:
            try await TokenCommands(admin: AdminCommands(settings)).run(self)
        case .status: try await StatusCommands(admin: AdminCommands(settings)).status()
        case .watch: try await StatusCommands(admin: AdminCommands(settings)).watch()
        case .doctor: try await DoctorCommand(admin: AdminCommands(settings)).run()
        case .confirmClock: try await ConfirmClockCommand(admin: AdminCommands(settings)).run()
        case .audit: try await AuditCommand(admin: AdminCommands(settings)).run()
        case .nodeList, .nodeDescribe, .nodeAdd, .nodeSet, .nodeRemove, .nodeForget, .nodeReplace,
            .nodeDrain, .nodeUndrain:
            try await NodeCommands(admin: AdminCommands(settings)).run(self)
        case .groupList, .groupDescribe, .groupTransfer, .groupBalance, .groupPreferZone:
            try await GroupCommands(admin: AdminCommands(settings)).run(self)
        case .regionAdd: try await RegionCommands(admin: AdminCommands(settings)).add()
        case .regionList: try await RegionCommands(admin: AdminCommands(settings)).list()
        case .groupSkipEntry: try await SkipEntryCommand(admin: AdminCommands(settings)).run()
        case .shardList, .shardAdd, .shardRemove, .shardSplit, .shardMove, .shardKeep, .shardPlace:
            try await ShardCommands(admin: AdminCommands(settings)).run(self)
        case .userList, .userDescribe, .userAdd, .userSet, .userDisable, .userEnable, .userRemove,
            .userRevoke, .userToken, .userTokens, .userPassword:
            try await UserCommands(admin: AdminCommands(settings)).run(self)
        case .userRecover: try await UserCommands(recovering: settings, with: folders).run(self)
        case .userGroupList, .userGroupAdd, .userGroupRemove, .userGroupJoin, .userGroupLeave,
            .domainList, .domainAdd, .domainRemove:
            try await UserGroupCommands(admin: AdminCommands(settings)).run(self)
        case .alerts: try await AlertsCommand(admin: AdminCommands(settings)).run()
        case .userContain: try await ContainCommand(admin: AdminCommands(settings)).run()
        case .scimToken: try await SCIMTokenCommand(admin: AdminCommands(settings)).run()
        case .userPurge: try await ErasureCommands(admin: AdminCommands(settings)).purge()
        case .userErase: try await ErasureCommands(admin: AdminCommands(settings)).erase()
        case .settingsGet, .settingsSet, .settingsReset:
            try await SettingsCommands(admin: AdminCommands(settings)).run(self)
        case .mailSet, .mailTest, .mailShow, .mailOff:
            try await MailCommands(admin: AdminCommands(settings)).run(self)
        case .ssoSet, .ssoShow, .ssoCheck, .ssoOff, .ssoLink, .ssoUnlink, .ssoAdopt:
            try await SingleSignOnCommands(admin: AdminCommands(settings)).run(self)
        case .upgradeStatus, .upgradeFinish:
            try await UpgradeCommands(admin: AdminCommands(settings)).run(self)
        case .backupCreate, .backupList, .backupVerify, .backupRemove, .backupRestore,
            .backupUnfence:
            try await BackupCommands(settings, folders).run(self)
        case .backupExport: try await BackupCommands.export(settings, folders)
        case .backupScheduleSet, .backupScheduleShow, .backupScheduleRun, .backupScheduleOff:
            try await BackupScheduleCommands(admin: AdminCommands(settings)).run(self)
        case .backupKeyList, .backupKeyAdd, .backupKeyRemove:
            try await ArchiveKeyCommands(settings: settings).run(self)
        case .storageCoding: try await TierCommands(admin: AdminCommands(settings)).chooseCode()
        case .storageTiers: try await TierCommands(admin: AdminCommands(settings)).showTiers()
        case .coldAdd, .coldStatus, .coldVerify, .coldCredentials, .coldRemove:
            try await ColdCommands(admin: AdminCommands(settings)).run(self)
        case .storageLost: try await LostFilesCommand(admin: AdminCommands(settings)).run()
        case .chunkLocate: try await LocateCommand(admin: AdminCommands(settings)).run()
        case .storageStatus, .storageList, .storageVerify, .storageGarbage,
            .storageDrain, .storageWeight, .storageRepair:
            try await StorageCommands(admin: AdminCommands(settings)).run(self)
        case .jobs, .jobsDead, .jobsRetry, .jobsDrop:
            try await JobCommands(admin: AdminCommands(settings)).run(self)
        case .quarantineList, .quarantineRelease, .quarantineDelete, .quarantineRescan:
            try await QuarantineCommands(admin: AdminCommands(settings)).run(self)
        case .searchStatus: try await SearchIndexCommands(admin: AdminCommands(settings)).status()
        case .searchRebuild: try await SearchIndexCommands(admin: AdminCommands(settings)).rebuild()
        case .embeddingsSet: try await EmbeddingsCommands(admin: AdminCommands(settings)).set()
        case .embeddingsShow: try await EmbeddingsCommands(admin: AdminCommands(settings)).show()
        case .embeddingsOff: try await EmbeddingsCommands(admin: AdminCommands(settings)).turnOff()
        case .usage: try await UsageCommands(admin: AdminCommands(settings)).usage()
        case .forecast: try await UsageCommands(admin: AdminCommands(settings)).forecast()
        case .shardHot: try await HotDrivesCommand(admin: AdminCommands(settings)).run()
        case .recoverQuorum: try await RecoverCommand(settings).run()
        case .kvGet, .kvPut, .kvDelete, .kvCompareAndSet, .kvRange:
            try await KeyValueCommands(settings).run(self)
        case .placementSimulate: try PlacementCommands(settings: settings).run()
        case .benchPut, .benchGet, .benchMixed: try await ClientBenchmark(settings, self).run()
        }
    }
}
