// Made from control_commands.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ControlErrorCode: UInt32, CaseIterable, Sendable {
    case malformed = 1
    case noCluster = 2
    case clusterExists = 3
    case forbidden = 4
    case changed = 5
    case nameMalformed = 6
    case nameTaken = 7
    case versionMalformed = 8
    case versionUnsupported = 9
    case versionFalls = 10
    case noSetting = 11
    case settingMalformed = 12
    case noNode = 13
    case nodeRemoved = 14
    case nodeNotRemoved = 15
    case nodeState = 16
    case nodeInUse = 17
    case nodeNotReady = 18
    case tooManyNodes = 19
    case addressMalformed = 20
    case noRole = 21
    case roleMissing = 22
    case roleNotAllowed = 23
    case weightTooLarge = 24
    case certificateTaken = 25
    case certificateExpired = 26
    case noCertificate = 27
    case lastCertificate = 28
    case tooManyCertificates = 29
    case noToken = 30
    case tokenRevoked = 31
    case tokenExpired = 32
    case tokenUsedUp = 33
    case tokenTaken = 34
    case tokenUses = 35
    case tokenTime = 36
    case tooManyTokens = 37
    case noZone = 38
    case zoneInUse = 39
    case tooManyZones = 40
    case noRegion = 820
    case otherRegion = 821
    case regionNotReady = 822
    case noEmptySlots = 823
    case noColdStore = 800
    case coldStoreExists = 801
    case noShard = 41
    case controlShard = 42
    case shardState = 43
    case shardNotEmpty = 44
    case shardBusy = 45
    case shardTooSmall = 46
    case tooManyShards = 47
    case membersMalformed = 48
    case slotsMalformed = 49
    case slotMoving = 50
    case slotThere = 51
    case noMove = 52
    case moveStep = 53
    case moveSwitched = 54
    case tooManyMoves = 55
    case noPlacement = 56
    case placementOutdated = 57
    case placementEmpty = 58
    case placementSame = 59
    case placementUnfinished = 60
    case partitionsMalformed = 61
    case noAccount = 62
    case accountDeleted = 63
    case accountNotDeleted = 64
    case accountNotActive = 65
    case accountLocked = 66
    case lastAdministrator = 67
    case onHold = 560
    case noHold = 561
    case tooManyHolds = 562
    case accountContained = 620
    case administratorProtected = 621
    case isTeam = 500
    case tooManyAccounts = 68
    case displayNameMalformed = 69
    case emailMalformed = 70
    case emailTaken = 71
    case verifierMalformed = 72
    case recoveryCodesMalformed = 73
    case noSecondFactor = 74
    case codeUsed = 75
    case codeUnknown = 76
    case noGroup = 77
    case groupFull = 78
    case tooManyGroups = 79
    case tooManyMemberships = 80
    case domainMalformed = 81
    case noDomain = 82
    case tooManyDomains = 83
    case readLimit = 110
    case noAccountToken = 84
    case tooManyAccountTokens = 85
    case requestReused = 100
    case challengeUsed = 600
    case ssoRequired = 601
    case identityTaken = 602
    case otherIdentity = 603
    case noPasskey = 604
    case tooManyPasskeys = 605
}

package enum ControlCommandBody: Equatable, Sendable {
    case initCluster(InitCluster)
    case raiseVersion(RaiseVersion)
    case putSetting(PutSetting)
    case resetSetting(ResetSetting)
    case sweep(SweepControl)
    case recordUsage(RecordUsage)
    case registerNode(RegisterNode)
    case updateNode(UpdateNode)
    case reportNode(ReportNode)
    case setNodeState(SetNodeState)
    case forgetNode(ForgetNode)
    case addCertificate(AddCertificate)
    case removeCertificate(RemoveCertificate)
    case createToken(CreateToken)
    case revokeToken(RevokeToken)
    case putZone(PutZone)
    case removeZone(RemoveZone)
    case addRegion(AddRegion)
    case addShard(AddShard)
    case setShardState(SetShardState)
    case setShardMembers(SetShardMembers)
    case removeShard(RemoveShard)
    case planMoves(PlanMoves)
    case splitShard(SplitShard)
    case advanceMove(AdvanceMove)
    case abortMove(AbortMove)
    case beginPlacement(BeginPlacement)
    case confirmPartitions(ConfirmPartitions)
    case finishPlacement(FinishPlacement)
    case createAccount(CreateAccount)
    case updateAccount(UpdateAccount)
    case setAccountStatus(SetAccountStatus)
    case forgetAccount(ForgetAccount)
    case changeHold(ChangeHold)
    case eraseData(EraseData)
    case setPassword(SetPassword)
    case setSecondFactor(SetSecondFactor)
    case useSecondFactor(UseSecondFactor)
    case useRecoveryCode(UseRecoveryCode)
    case revokeSessions(RevokeSessions)
    case recordLogin(RecordLogin)
    case createGroup(CreateGroup)
    case updateGroup(UpdateGroup)
    case removeGroup(RemoveGroup)
    case addMembers(AddMembers)
    case removeMembers(RemoveMembers)
    case createTeam(CreateTeam)
    case updateTeam(UpdateTeam)
    case putDomain(PutDomain)
    case removeDomain(RemoveDomain)
    case restoreCluster(RestoreCluster)
    case placeShard(PlaceShard)
    case preferZone(PreferZone)
    case createAccountToken(CreateAccountToken)
    case revokeAccountToken(RevokeAccountToken)
    case changeAccount(ChangeAccount)
    case recordReview(RecordReview)
    case changeAlerts(ChangeAlerts)
    case containAccount(ContainAccount)
    case provision(Provision)
    case setPushSubscription(SetPushSubscription)
    case createClusterKey(CreateClusterKey)
    case changeBackupSchedule(ChangeBackupSchedule)
    case changeColdStore(ChangeColdStore)
    case changeLogins(ChangeLogins)
}

/// A log entry of the control group. A command that names a revision is refused if the row has
/// changed since that revision.
package struct ControlCommand: Message {
    /// The requesting account; 0 for the cluster itself (a node, or an operator on its machine).
    package var actor: UInt64
    /// The request's source address, for the audit trail. At most 64 bytes.
    package var origin: String?
    package var request: ControlRequest?
    /// A user caused the command by logging in or by managing their own credentials. The records of
    /// such commands can't displace more than half of the audit trail.
    package var isSelfService: Bool?
    package var body: ControlCommandBody

    package init(
        actor: UInt64, origin: String? = nil, request: ControlRequest? = nil,
        isSelfService: Bool? = nil, body: ControlCommandBody
    ) {
        self.actor = actor
        self.origin = origin
        self.request = request
        self.isSelfService = isSelfService
        self.body = body
    }

    package static let layout = unsafe Layout(cairn__control_command__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlCommand.self)
        actor = unsafe c.pointee.actor
        origin =
            unsafe try c.pointee.origin != nil
            ? readText(c.pointee.origin, max: 64, "ControlCommand.origin") : nil
        request =
            unsafe try c.pointee.request != nil ? ControlRequest(Native(c.pointee.request)) : nil
        isSelfService =
            unsafe c.pointee.has_is_self_service != 0 ? c.pointee.is_self_service != 0 : nil
        switch unsafe c.pointee.body_case.rawValue {
        case 3:
            body = unsafe try .initCluster(InitCluster(Native(c.pointee.init_cluster)))
        case 4:
            body = unsafe try .raiseVersion(RaiseVersion(Native(c.pointee.raise_version)))
        case 5:
            body = unsafe try .putSetting(PutSetting(Native(c.pointee.put_setting)))
        case 6:
            body = unsafe try .resetSetting(ResetSetting(Native(c.pointee.reset_setting)))
        case 7:
            body = unsafe try .sweep(SweepControl(Native(c.pointee.sweep)))
        case 640:
            body = unsafe try .recordUsage(RecordUsage(Native(c.pointee.record_usage)))
        case 8:
            body = unsafe try .registerNode(RegisterNode(Native(c.pointee.register_node)))
        case 9:
            body = unsafe try .updateNode(UpdateNode(Native(c.pointee.update_node)))
        case 10:
            body = unsafe try .reportNode(ReportNode(Native(c.pointee.report_node)))
        case 11:
            body = unsafe try .setNodeState(SetNodeState(Native(c.pointee.set_node_state)))
        case 12:
            body = unsafe try .forgetNode(ForgetNode(Native(c.pointee.forget_node)))
        case 13:
            body = unsafe try .addCertificate(AddCertificate(Native(c.pointee.add_certificate)))
        case 14:
            body = unsafe try .removeCertificate(
                RemoveCertificate(Native(c.pointee.remove_certificate)))
        case 15:
            body = unsafe try .createToken(CreateToken(Native(c.pointee.create_token)))
        case 16:
            body = unsafe try .revokeToken(RevokeToken(Native(c.pointee.revoke_token)))
        case 17:
            body = unsafe try .putZone(PutZone(Native(c.pointee.put_zone)))
        case 18:
            body = unsafe try .removeZone(RemoveZone(Native(c.pointee.remove_zone)))
        case 820:
            body = unsafe try .addRegion(AddRegion(Native(c.pointee.add_region)))
        case 19:
            body = unsafe try .addShard(AddShard(Native(c.pointee.add_shard)))
        case 20:
            body = unsafe try .setShardState(SetShardState(Native(c.pointee.set_shard_state)))
        case 21:
            body = unsafe try .setShardMembers(SetShardMembers(Native(c.pointee.set_shard_members)))
        case 22:
            body = unsafe try .removeShard(RemoveShard(Native(c.pointee.remove_shard)))
        case 23:
            body = unsafe try .planMoves(PlanMoves(Native(c.pointee.plan_moves)))
        case 24:
            body = unsafe try .splitShard(SplitShard(Native(c.pointee.split_shard)))
        case 25:
            body = unsafe try .advanceMove(AdvanceMove(Native(c.pointee.advance_move)))
        case 26:
            body = unsafe try .abortMove(AbortMove(Native(c.pointee.abort_move)))
        case 27:
            body = unsafe try .beginPlacement(BeginPlacement(Native(c.pointee.begin_placement)))
        case 28:
            body = unsafe try .confirmPartitions(
                ConfirmPartitions(Native(c.pointee.confirm_partitions)))
        case 29:
            body = unsafe try .finishPlacement(FinishPlacement(Native(c.pointee.finish_placement)))
        case 30:
            body = unsafe try .createAccount(CreateAccount(Native(c.pointee.create_account)))
        case 31:
            body = unsafe try .updateAccount(UpdateAccount(Native(c.pointee.update_account)))
        case 32:
            body = unsafe try .setAccountStatus(
                SetAccountStatus(Native(c.pointee.set_account_status)))
        case 33:
            body = unsafe try .forgetAccount(ForgetAccount(Native(c.pointee.forget_account)))
        case 560:
            body = unsafe try .changeHold(ChangeHold(Native(c.pointee.change_hold)))
        case 561:
            body = unsafe try .eraseData(EraseData(Native(c.pointee.erase_data)))
        case 34:
            body = unsafe try .setPassword(SetPassword(Native(c.pointee.set_password)))
        case 35:
            body = unsafe try .setSecondFactor(SetSecondFactor(Native(c.pointee.set_second_factor)))
        case 36:
            body = unsafe try .useSecondFactor(UseSecondFactor(Native(c.pointee.use_second_factor)))
        case 37:
            body = unsafe try .useRecoveryCode(UseRecoveryCode(Native(c.pointee.use_recovery_code)))
        case 38:
            body = unsafe try .revokeSessions(RevokeSessions(Native(c.pointee.revoke_sessions)))
        case 39:
            body = unsafe try .recordLogin(RecordLogin(Native(c.pointee.record_login)))
        case 40:
            body = unsafe try .createGroup(CreateGroup(Native(c.pointee.create_group)))
        case 41:
            body = unsafe try .updateGroup(UpdateGroup(Native(c.pointee.update_group)))
        case 42:
            body = unsafe try .removeGroup(RemoveGroup(Native(c.pointee.remove_group)))
        case 43:
            body = unsafe try .addMembers(AddMembers(Native(c.pointee.add_members)))
        case 44:
            body = unsafe try .removeMembers(RemoveMembers(Native(c.pointee.remove_members)))
        case 500:
            body = unsafe try .createTeam(CreateTeam(Native(c.pointee.create_team)))
        case 501:
            body = unsafe try .updateTeam(UpdateTeam(Native(c.pointee.update_team)))
        case 45:
            body = unsafe try .putDomain(PutDomain(Native(c.pointee.put_domain)))
        case 46:
            body = unsafe try .removeDomain(RemoveDomain(Native(c.pointee.remove_domain)))
        case 47:
            body = unsafe try .restoreCluster(RestoreCluster(Native(c.pointee.restore_cluster)))
        case 48:
            body = unsafe try .placeShard(PlaceShard(Native(c.pointee.place_shard)))
        case 780:
            body = unsafe try .preferZone(PreferZone(Native(c.pointee.prefer_zone)))
        case 49:
            body = unsafe try .createAccountToken(
                CreateAccountToken(Native(c.pointee.create_account_token)))
        case 50:
            body = unsafe try .revokeAccountToken(
                RevokeAccountToken(Native(c.pointee.revoke_account_token)))
        case 60:
            body = unsafe try .changeAccount(ChangeAccount(Native(c.pointee.change_account)))
        case 61:
            body = unsafe try .recordReview(RecordReview(Native(c.pointee.record_review)))
        case 620:
            body = unsafe try .changeAlerts(ChangeAlerts(Native(c.pointee.change_alerts)))
        case 621:
            body = unsafe try .containAccount(ContainAccount(Native(c.pointee.contain_account)))
        case 622:
            body = unsafe try .provision(Provision(Native(c.pointee.provision)))
        case 70:
            body = unsafe try .setPushSubscription(
                SetPushSubscription(Native(c.pointee.set_push_subscription)))
        case 102:
            body = unsafe try .createClusterKey(
                CreateClusterKey(Native(c.pointee.create_cluster_key)))
        case 110:
            body = unsafe try .changeBackupSchedule(
                ChangeBackupSchedule(Native(c.pointee.change_backup_schedule)))
        case 800:
            body = unsafe try .changeColdStore(ChangeColdStore(Native(c.pointee.change_cold_store)))
        case 600:
            body = unsafe try .changeLogins(ChangeLogins(Native(c.pointee.change_logins)))
        default: throw .missing(field: "ControlCommand.body")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_command__init, for: "ControlCommand")
        unsafe c.pointee.actor = actor
        if let origin {
            unsafe c.pointee.origin = try arena.text(origin, max: 64, "ControlCommand.origin")
        }
        if let request {
            unsafe c.pointee.request = try request.fill(arena).bound(to: Cairn__ControlRequest.self)
        }
        if let isSelfService {
            unsafe c.pointee.has_is_self_service = 1
            unsafe c.pointee.is_self_service = isSelfService ? 1 : 0
        }
        switch body {
        case .initCluster(let value):
            unsafe c.pointee.body_case = .init(rawValue: 3)
            unsafe c.pointee.init_cluster = try value.fill(arena).bound(to: Cairn__InitCluster.self)
        case .raiseVersion(let value):
            unsafe c.pointee.body_case = .init(rawValue: 4)
            unsafe c.pointee.raise_version = try value.fill(arena).bound(
                to: Cairn__RaiseVersion.self)
        case .putSetting(let value):
            unsafe c.pointee.body_case = .init(rawValue: 5)
            unsafe c.pointee.put_setting = try value.fill(arena).bound(to: Cairn__PutSetting.self)
        case .resetSetting(let value):
            unsafe c.pointee.body_case = .init(rawValue: 6)
            unsafe c.pointee.reset_setting = try value.fill(arena).bound(
                to: Cairn__ResetSetting.self)
        case .sweep(let value):
            unsafe c.pointee.body_case = .init(rawValue: 7)
            unsafe c.pointee.sweep = try value.fill(arena).bound(to: Cairn__SweepControl.self)
        case .recordUsage(let value):
            unsafe c.pointee.body_case = .init(rawValue: 640)
            unsafe c.pointee.record_usage = try value.fill(arena).bound(to: Cairn__RecordUsage.self)
        case .registerNode(let value):
            unsafe c.pointee.body_case = .init(rawValue: 8)
            unsafe c.pointee.register_node = try value.fill(arena).bound(
                to: Cairn__RegisterNode.self)
        case .updateNode(let value):
            unsafe c.pointee.body_case = .init(rawValue: 9)
            unsafe c.pointee.update_node = try value.fill(arena).bound(to: Cairn__UpdateNode.self)
        case .reportNode(let value):
            unsafe c.pointee.body_case = .init(rawValue: 10)
            unsafe c.pointee.report_node = try value.fill(arena).bound(to: Cairn__ReportNode.self)
        case .setNodeState(let value):
            unsafe c.pointee.body_case = .init(rawValue: 11)
            unsafe c.pointee.set_node_state = try value.fill(arena).bound(
                to: Cairn__SetNodeState.self)
        case .forgetNode(let value):
            unsafe c.pointee.body_case = .init(rawValue: 12)
            unsafe c.pointee.forget_node = try value.fill(arena).bound(to: Cairn__ForgetNode.self)
        case .addCertificate(let value):
            unsafe c.pointee.body_case = .init(rawValue: 13)
            unsafe c.pointee.add_certificate = try value.fill(arena).bound(
                to: Cairn__AddCertificate.self)
        case .removeCertificate(let value):
            unsafe c.pointee.body_case = .init(rawValue: 14)
            unsafe c.pointee.remove_certificate = try value.fill(arena).bound(
                to: Cairn__RemoveCertificate.self)
        case .createToken(let value):
            unsafe c.pointee.body_case = .init(rawValue: 15)
            unsafe c.pointee.create_token = try value.fill(arena).bound(to: Cairn__CreateToken.self)
        case .revokeToken(let value):
            unsafe c.pointee.body_case = .init(rawValue: 16)
            unsafe c.pointee.revoke_token = try value.fill(arena).bound(to: Cairn__RevokeToken.self)
        case .putZone(let value):
            unsafe c.pointee.body_case = .init(rawValue: 17)
            unsafe c.pointee.put_zone = try value.fill(arena).bound(to: Cairn__PutZone.self)
        case .removeZone(let value):
            unsafe c.pointee.body_case = .init(rawValue: 18)
            unsafe c.pointee.remove_zone = try value.fill(arena).bound(to: Cairn__RemoveZone.self)
        case .addRegion(let value):
            unsafe c.pointee.body_case = .init(rawValue: 820)
            unsafe c.pointee.add_region = try value.fill(arena).bound(to: Cairn__AddRegion.self)
        case .addShard(let value):
            unsafe c.pointee.body_case = .init(rawValue: 19)
            unsafe c.pointee.add_shard = try value.fill(arena).bound(to: Cairn__AddShard.self)
        case .setShardState(let value):
            unsafe c.pointee.body_case = .init(rawValue: 20)
            unsafe c.pointee.set_shard_state = try value.fill(arena).bound(
                to: Cairn__SetShardState.self)
        case .setShardMembers(let value):
            unsafe c.pointee.body_case = .init(rawValue: 21)
            unsafe c.pointee.set_shard_members = try value.fill(arena).bound(
                to: Cairn__SetShardMembers.self)
        case .removeShard(let value):
            unsafe c.pointee.body_case = .init(rawValue: 22)
            unsafe c.pointee.remove_shard = try value.fill(arena).bound(to: Cairn__RemoveShard.self)
        case .planMoves(let value):
            unsafe c.pointee.body_case = .init(rawValue: 23)
            unsafe c.pointee.plan_moves = try value.fill(arena).bound(to: Cairn__PlanMoves.self)
        case .splitShard(let value):
            unsafe c.pointee.body_case = .init(rawValue: 24)
            unsafe c.pointee.split_shard = try value.fill(arena).bound(to: Cairn__SplitShard.self)
        case .advanceMove(let value):
            unsafe c.pointee.body_case = .init(rawValue: 25)
            unsafe c.pointee.advance_move = try value.fill(arena).bound(to: Cairn__AdvanceMove.self)
        case .abortMove(let value):
            unsafe c.pointee.body_case = .init(rawValue: 26)
            unsafe c.pointee.abort_move = try value.fill(arena).bound(to: Cairn__AbortMove.self)
        case .beginPlacement(let value):
            unsafe c.pointee.body_case = .init(rawValue: 27)
            unsafe c.pointee.begin_placement = try value.fill(arena).bound(
                to: Cairn__BeginPlacement.self)
        case .confirmPartitions(let value):
            unsafe c.pointee.body_case = .init(rawValue: 28)
            unsafe c.pointee.confirm_partitions = try value.fill(arena).bound(
                to: Cairn__ConfirmPartitions.self)
        case .finishPlacement(let value):
            unsafe c.pointee.body_case = .init(rawValue: 29)
            unsafe c.pointee.finish_placement = try value.fill(arena).bound(
                to: Cairn__FinishPlacement.self)
        case .createAccount(let value):
            unsafe c.pointee.body_case = .init(rawValue: 30)
            unsafe c.pointee.create_account = try value.fill(arena).bound(
                to: Cairn__CreateAccount.self)
        case .updateAccount(let value):
            unsafe c.pointee.body_case = .init(rawValue: 31)
            unsafe c.pointee.update_account = try value.fill(arena).bound(
                to: Cairn__UpdateAccount.self)
        case .setAccountStatus(let value):
            unsafe c.pointee.body_case = .init(rawValue: 32)
            unsafe c.pointee.set_account_status = try value.fill(arena).bound(
                to: Cairn__SetAccountStatus.self)
        case .forgetAccount(let value):
            unsafe c.pointee.body_case = .init(rawValue: 33)
            unsafe c.pointee.forget_account = try value.fill(arena).bound(
                to: Cairn__ForgetAccount.self)
        case .changeHold(let value):
            unsafe c.pointee.body_case = .init(rawValue: 560)
            unsafe c.pointee.change_hold = try value.fill(arena).bound(to: Cairn__ChangeHold.self)
        case .eraseData(let value):
            unsafe c.pointee.body_case = .init(rawValue: 561)
            unsafe c.pointee.erase_data = try value.fill(arena).bound(to: Cairn__EraseData.self)
        case .setPassword(let value):
            unsafe c.pointee.body_case = .init(rawValue: 34)
            unsafe c.pointee.set_password = try value.fill(arena).bound(to: Cairn__SetPassword.self)
        case .setSecondFactor(let value):
            unsafe c.pointee.body_case = .init(rawValue: 35)
            unsafe c.pointee.set_second_factor = try value.fill(arena).bound(
                to: Cairn__SetSecondFactor.self)
        case .useSecondFactor(let value):
            unsafe c.pointee.body_case = .init(rawValue: 36)
            unsafe c.pointee.use_second_factor = try value.fill(arena).bound(
                to: Cairn__UseSecondFactor.self)
        case .useRecoveryCode(let value):
            unsafe c.pointee.body_case = .init(rawValue: 37)
            unsafe c.pointee.use_recovery_code = try value.fill(arena).bound(
                to: Cairn__UseRecoveryCode.self)
        case .revokeSessions(let value):
            unsafe c.pointee.body_case = .init(rawValue: 38)
            unsafe c.pointee.revoke_sessions = try value.fill(arena).bound(
                to: Cairn__RevokeSessions.self)
        case .recordLogin(let value):
            unsafe c.pointee.body_case = .init(rawValue: 39)
            unsafe c.pointee.record_login = try value.fill(arena).bound(to: Cairn__RecordLogin.self)
        case .createGroup(let value):
            unsafe c.pointee.body_case = .init(rawValue: 40)
            unsafe c.pointee.create_group = try value.fill(arena).bound(to: Cairn__CreateGroup.self)
        case .updateGroup(let value):
            unsafe c.pointee.body_case = .init(rawValue: 41)
            unsafe c.pointee.update_group = try value.fill(arena).bound(to: Cairn__UpdateGroup.self)
        case .removeGroup(let value):
            unsafe c.pointee.body_case = .init(rawValue: 42)
            unsafe c.pointee.remove_group = try value.fill(arena).bound(to: Cairn__RemoveGroup.self)
        case .addMembers(let value):
            unsafe c.pointee.body_case = .init(rawValue: 43)
            unsafe c.pointee.add_members = try value.fill(arena).bound(to: Cairn__AddMembers.self)
        case .removeMembers(let value):
            unsafe c.pointee.body_case = .init(rawValue: 44)
            unsafe c.pointee.remove_members = try value.fill(arena).bound(
                to: Cairn__RemoveMembers.self)
        case .createTeam(let value):
            unsafe c.pointee.body_case = .init(rawValue: 500)
            unsafe c.pointee.create_team = try value.fill(arena).bound(to: Cairn__CreateTeam.self)
        case .updateTeam(let value):
            unsafe c.pointee.body_case = .init(rawValue: 501)
            unsafe c.pointee.update_team = try value.fill(arena).bound(to: Cairn__UpdateTeam.self)
        case .putDomain(let value):
            unsafe c.pointee.body_case = .init(rawValue: 45)
            unsafe c.pointee.put_domain = try value.fill(arena).bound(to: Cairn__PutDomain.self)
        case .removeDomain(let value):
            unsafe c.pointee.body_case = .init(rawValue: 46)
            unsafe c.pointee.remove_domain = try value.fill(arena).bound(
                to: Cairn__RemoveDomain.self)
        case .restoreCluster(let value):
            unsafe c.pointee.body_case = .init(rawValue: 47)
            unsafe c.pointee.restore_cluster = try value.fill(arena).bound(
                to: Cairn__RestoreCluster.self)
        case .placeShard(let value):
            unsafe c.pointee.body_case = .init(rawValue: 48)
            unsafe c.pointee.place_shard = try value.fill(arena).bound(to: Cairn__PlaceShard.self)
        case .preferZone(let value):
            unsafe c.pointee.body_case = .init(rawValue: 780)
            unsafe c.pointee.prefer_zone = try value.fill(arena).bound(to: Cairn__PreferZone.self)
        case .createAccountToken(let value):
            unsafe c.pointee.body_case = .init(rawValue: 49)
            unsafe c.pointee.create_account_token = try value.fill(arena).bound(
                to: Cairn__CreateAccountToken.self)
        case .revokeAccountToken(let value):
            unsafe c.pointee.body_case = .init(rawValue: 50)
            unsafe c.pointee.revoke_account_token = try value.fill(arena).bound(
                to: Cairn__RevokeAccountToken.self)
        case .changeAccount(let value):
            unsafe c.pointee.body_case = .init(rawValue: 60)
            unsafe c.pointee.change_account = try value.fill(arena).bound(
                to: Cairn__ChangeAccount.self)
        case .recordReview(let value):
            unsafe c.pointee.body_case = .init(rawValue: 61)
            unsafe c.pointee.record_review = try value.fill(arena).bound(
                to: Cairn__RecordReview.self)
        case .changeAlerts(let value):
            unsafe c.pointee.body_case = .init(rawValue: 620)
            unsafe c.pointee.change_alerts = try value.fill(arena).bound(
                to: Cairn__ChangeAlerts.self)
        case .containAccount(let value):
            unsafe c.pointee.body_case = .init(rawValue: 621)
            unsafe c.pointee.contain_account = try value.fill(arena).bound(
                to: Cairn__ContainAccount.self)
        case .provision(let value):
            unsafe c.pointee.body_case = .init(rawValue: 622)
            unsafe c.pointee.provision = try value.fill(arena).bound(to: Cairn__Provision.self)
        case .setPushSubscription(let value):
            unsafe c.pointee.body_case = .init(rawValue: 70)
            unsafe c.pointee.set_push_subscription = try value.fill(arena).bound(
                to: Cairn__SetPushSubscription.self)
        case .createClusterKey(let value):
            unsafe c.pointee.body_case = .init(rawValue: 102)
            unsafe c.pointee.create_cluster_key = try value.fill(arena).bound(
                to: Cairn__CreateClusterKey.self)
        case .changeBackupSchedule(let value):
            unsafe c.pointee.body_case = .init(rawValue: 110)
            unsafe c.pointee.change_backup_schedule = try value.fill(arena).bound(
                to: Cairn__ChangeBackupSchedule.self)
        case .changeColdStore(let value):
            unsafe c.pointee.body_case = .init(rawValue: 800)
            unsafe c.pointee.change_cold_store = try value.fill(arena).bound(
                to: Cairn__ChangeColdStore.self)
        case .changeLogins(let value):
            unsafe c.pointee.body_case = .init(rawValue: 600)
            unsafe c.pointee.change_logins = try value.fill(arena).bound(
                to: Cairn__ChangeLogins.self)
        }
        return unsafe Native(c)
    }
}

/// An idempotency key. For a day, a command with the same id gets the first answer and changes
/// nothing. Only accepted commands are remembered.
package struct ControlRequest: Message {
    /// Exactly 16 bytes.
    package var id: FixedBytes<16>
    /// Identifies the request's content. The same id with another digest is refused. Exactly 32 bytes.
    package var digest: FixedBytes<32>
    /// Opaque bytes that the answer echoes; a retry gets those of the first attempt. Gateways keep
    /// encrypted secrets here. At most 512 bytes.
    package var memo: [UInt8]?

    package init(id: FixedBytes<16>, digest: FixedBytes<32>, memo: [UInt8]? = nil) {
        self.id = id
        self.digest = digest
        self.memo = memo
    }

    package static let layout = unsafe Layout(cairn__control_request__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlRequest.self)
        id = unsafe try readFixedBytes(c.pointee.id, "ControlRequest.id")
        digest = unsafe try readFixedBytes(c.pointee.digest, "ControlRequest.digest")
        memo =
            unsafe try c.pointee.has_memo != 0
            ? readBytes(c.pointee.memo, max: 512, "ControlRequest.memo") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_request__init, for: "ControlRequest")
        unsafe c.pointee.id = try arena.bytes(id, "ControlRequest.id")
        unsafe c.pointee.digest = try arena.bytes(digest, "ControlRequest.digest")
        if let memo {
            unsafe c.pointee.has_memo = 1
            unsafe c.pointee.memo = try arena.bytes(memo, max: 512, "ControlRequest.memo")
        }
        return unsafe Native(c)
    }
}

/// Creates a cluster with one node and one shard that has all slots. It uses the node's highest
/// format version.
package struct InitCluster: Message {
    /// The random cluster ID. Exactly 16 bytes.
    package var cluster: FixedBytes<16>
    package var node: NodeIdentity

    package init(cluster: FixedBytes<16>, node: NodeIdentity) {
        self.cluster = cluster
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__init_cluster__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__InitCluster.self)
        cluster = unsafe try readFixedBytes(c.pointee.cluster, "InitCluster.cluster")
        node = unsafe try NodeIdentity(Native(c.pointee.node))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__init_cluster__init, for: "InitCluster")
        unsafe c.pointee.cluster = try arena.bytes(cluster, "InitCluster.cluster")
        unsafe c.pointee.node = try node.fill(arena).bound(to: Cairn__NodeIdentity.self)
        return unsafe Native(c)
    }
}

/// Turns restored data into a new cluster, with a new name and one node. Only a restore sends it.
package struct RestoreCluster: Message {
    /// The new cluster ID. Exactly 16 bytes.
    package var cluster: FixedBytes<16>
    package var node: NodeIdentity
    /// The region whose drives the backup has. Absent for the default region.
    package var region: UInt32?

    package init(cluster: FixedBytes<16>, node: NodeIdentity, region: UInt32? = nil) {
        self.cluster = cluster
        self.node = node
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__restore_cluster__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RestoreCluster.self)
        cluster = unsafe try readFixedBytes(c.pointee.cluster, "RestoreCluster.cluster")
        node = unsafe try NodeIdentity(Native(c.pointee.node))
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__restore_cluster__init, for: "RestoreCluster")
        unsafe c.pointee.cluster = try arena.bytes(cluster, "RestoreCluster.cluster")
        unsafe c.pointee.node = try node.fill(arena).bound(to: Cairn__NodeIdentity.self)
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

/// Stores the key with which gateways encrypt pagination cursors. Has no effect if the cluster has a
/// key.
package struct CreateClusterKey: Message {
    /// Exactly 32 bytes.
    package var key: FixedBytes<32>

    package init(key: FixedBytes<32>) {
        self.key = key
    }

    package static let layout = unsafe Layout(cairn__create_cluster_key__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateClusterKey.self)
        key = unsafe try readFixedBytes(c.pointee.key, "CreateClusterKey.key")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_cluster_key__init, for: "CreateClusterKey")
        unsafe c.pointee.key = try arena.bytes(key, "CreateClusterKey.key")
        return unsafe Native(c)
    }
}

package struct RaiseVersion: Message {
    package var version: UInt32

    package init(version: UInt32) {
        self.version = version
    }

    package static let layout = unsafe Layout(cairn__raise_version__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RaiseVersion.self)
        version = unsafe c.pointee.version
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__raise_version__init, for: "RaiseVersion")
        unsafe c.pointee.version = version
        return unsafe Native(c)
    }
}

package struct PutSetting: Message {
    /// At most 63 bytes.
    package var name: String
    package var value: SettingValue
    /// The setting's expected revision; 0 if the setting has its default value.
    package var revision: UInt64?

    package init(name: String, value: SettingValue, revision: UInt64? = nil) {
        self.name = name
        self.value = value
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__put_setting__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutSetting.self)
        name = unsafe try readText(c.pointee.name, max: 63, "PutSetting.name")
        value = unsafe try SettingValue(Native(c.pointee.value))
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_setting__init, for: "PutSetting")
        unsafe c.pointee.name = try arena.text(name, max: 63, "PutSetting.name")
        unsafe c.pointee.value = try value.fill(arena).bound(to: Cairn__SettingValue.self)
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

package struct ResetSetting: Message {
    /// At most 63 bytes.
    package var name: String
    package var revision: UInt64?

    package init(name: String, revision: UInt64? = nil) {
        self.name = name
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__reset_setting__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ResetSetting.self)
        name = unsafe try readText(c.pointee.name, max: 63, "ResetSetting.name")
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__reset_setting__init, for: "ResetSetting")
        unsafe c.pointee.name = try arena.text(name, max: 63, "ResetSetting.name")
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

/// Removes a batch of expired tokens and audit rows. The leader proposes it while any are due.
package struct SweepControl: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__sweep_control__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__sweep_control__init, for: "SweepControl")
        return unsafe Native(c)
    }
}

/// A node's description of itself.
package struct NodeIdentity: Message {
    /// At most 253 bytes.
    package var name: String
    package var roles: NodeRoles
    /// At most 8 items.
    package var addresses: [NodeAddress]
    /// At most 63 bytes.
    package var zone: String?
    package var weight: UInt32
    package var incarnation: UInt64
    package var versionMin: UInt32
    package var versionMax: UInt32
    /// SHA-256 of the node's public key. Exactly 32 bytes.
    package var key: FixedBytes<32>
    /// The node's certificate. Absent if it is issued later, when the node's number is known.
    package var certificate: NodeCertificate?

    package init(
        name: String, roles: NodeRoles, addresses: [NodeAddress] = [], zone: String? = nil,
        weight: UInt32, incarnation: UInt64, versionMin: UInt32, versionMax: UInt32,
        key: FixedBytes<32>, certificate: NodeCertificate? = nil
    ) {
        self.name = name
        self.roles = roles
        self.addresses = addresses
        self.zone = zone
        self.weight = weight
        self.incarnation = incarnation
        self.versionMin = versionMin
        self.versionMax = versionMax
        self.key = key
        self.certificate = certificate
    }

    package static let layout = unsafe Layout(cairn__node_identity__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeIdentity.self)
        name = unsafe try readText(c.pointee.name, max: 253, "NodeIdentity.name")
        roles = unsafe try NodeRoles(Native(c.pointee.roles))
        addresses = unsafe try readList(
            c.pointee.addresses, count: c.pointee.n_addresses, max: 8, "NodeIdentity.addresses"
        ) { item throws(SchemaError) in unsafe try NodeAddress(Native(item)) }
        zone =
            unsafe try c.pointee.zone != nil
            ? readText(c.pointee.zone, max: 63, "NodeIdentity.zone") : nil
        weight = unsafe c.pointee.weight
        incarnation = unsafe c.pointee.incarnation
        versionMin = unsafe c.pointee.version_min
        versionMax = unsafe c.pointee.version_max
        key = unsafe try readFixedBytes(c.pointee.key, "NodeIdentity.key")
        certificate =
            unsafe try c.pointee.certificate != nil
            ? NodeCertificate(Native(c.pointee.certificate)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_identity__init, for: "NodeIdentity")
        unsafe c.pointee.name = try arena.text(name, max: 253, "NodeIdentity.name")
        unsafe c.pointee.roles = try roles.fill(arena).bound(to: Cairn__NodeRoles.self)
        unsafe (c.pointee.addresses, c.pointee.n_addresses) = try arena.list(
            addresses, max: 8, "NodeIdentity.addresses"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeAddress.self)
        }
        if let zone {
            unsafe c.pointee.zone = try arena.text(zone, max: 63, "NodeIdentity.zone")
        }
        unsafe c.pointee.weight = weight
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.version_min = versionMin
        unsafe c.pointee.version_max = versionMax
        unsafe c.pointee.key = try arena.bytes(key, "NodeIdentity.key")
        if let certificate {
            unsafe c.pointee.certificate = try certificate.fill(arena).bound(
                to: Cairn__NodeCertificate.self)
        }
        return unsafe Native(c)
    }
}

/// Registers a node that has a join token. A retry with the same key and token gets the first
/// answer, and doesn't count as another use of the token.
package struct RegisterNode: Message {
    /// Exactly 32 bytes.
    package var tokenHash: FixedBytes<32>
    package var node: NodeIdentity

    package init(tokenHash: FixedBytes<32>, node: NodeIdentity) {
        self.tokenHash = tokenHash
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__register_node__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RegisterNode.self)
        tokenHash = unsafe try readFixedBytes(c.pointee.token_hash, "RegisterNode.token_hash")
        node = unsafe try NodeIdentity(Native(c.pointee.node))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__register_node__init, for: "RegisterNode")
        unsafe c.pointee.token_hash = try arena.bytes(tokenHash, "RegisterNode.token_hash")
        unsafe c.pointee.node = try node.fill(arena).bound(to: Cairn__NodeIdentity.self)
        return unsafe Native(c)
    }
}

/// Updates a node's record. Absent fields are left unchanged.
package struct UpdateNode: Message {
    package var node: UInt64
    package var revision: UInt64?
    /// At most 253 bytes.
    package var name: String?
    package var roles: NodeRoles?
    /// An empty list leaves the node's addresses unchanged. At most 8 items.
    package var addresses: [NodeAddress]
    /// An empty string puts the node in a zone of its own. At most 63 bytes.
    package var zone: String?
    package var weight: UInt32?

    package init(
        node: UInt64, revision: UInt64? = nil, name: String? = nil, roles: NodeRoles? = nil,
        addresses: [NodeAddress] = [], zone: String? = nil, weight: UInt32? = nil
    ) {
        self.node = node
        self.revision = revision
        self.name = name
        self.roles = roles
        self.addresses = addresses
        self.zone = zone
        self.weight = weight
    }

    package static let layout = unsafe Layout(cairn__update_node__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UpdateNode.self)
        node = unsafe c.pointee.node
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 253, "UpdateNode.name") : nil
        roles = unsafe try c.pointee.roles != nil ? NodeRoles(Native(c.pointee.roles)) : nil
        addresses = unsafe try readList(
            c.pointee.addresses, count: c.pointee.n_addresses, max: 8, "UpdateNode.addresses"
        ) { item throws(SchemaError) in unsafe try NodeAddress(Native(item)) }
        zone =
            unsafe try c.pointee.zone != nil
            ? readText(c.pointee.zone, max: 63, "UpdateNode.zone") : nil
        weight = unsafe c.pointee.has_weight != 0 ? c.pointee.weight : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__update_node__init, for: "UpdateNode")
        unsafe c.pointee.node = node
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 253, "UpdateNode.name")
        }
        if let roles {
            unsafe c.pointee.roles = try roles.fill(arena).bound(to: Cairn__NodeRoles.self)
        }
        unsafe (c.pointee.addresses, c.pointee.n_addresses) = try arena.list(
            addresses, max: 8, "UpdateNode.addresses"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeAddress.self)
        }
        if let zone {
            unsafe c.pointee.zone = try arena.text(zone, max: 63, "UpdateNode.zone")
        }
        if let weight {
            unsafe c.pointee.has_weight = 1
            unsafe c.pointee.weight = weight
        }
        return unsafe Native(c)
    }
}

/// A node sends this command when it starts.
package struct ReportNode: Message {
    package var node: UInt64
    package var revision: UInt64?
    package var incarnation: UInt64
    package var versionMin: UInt32
    package var versionMax: UInt32
    /// An empty list leaves the node's addresses unchanged. At most 8 items.
    package var addresses: [NodeAddress]

    package init(
        node: UInt64, revision: UInt64? = nil, incarnation: UInt64, versionMin: UInt32,
        versionMax: UInt32, addresses: [NodeAddress] = []
    ) {
        self.node = node
        self.revision = revision
        self.incarnation = incarnation
        self.versionMin = versionMin
        self.versionMax = versionMax
        self.addresses = addresses
    }

    package static let layout = unsafe Layout(cairn__report_node__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReportNode.self)
        node = unsafe c.pointee.node
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        incarnation = unsafe c.pointee.incarnation
        versionMin = unsafe c.pointee.version_min
        versionMax = unsafe c.pointee.version_max
        addresses = unsafe try readList(
            c.pointee.addresses, count: c.pointee.n_addresses, max: 8, "ReportNode.addresses"
        ) { item throws(SchemaError) in unsafe try NodeAddress(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__report_node__init, for: "ReportNode")
        unsafe c.pointee.node = node
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.version_min = versionMin
        unsafe c.pointee.version_max = versionMax
        unsafe (c.pointee.addresses, c.pointee.n_addresses) = try arena.list(
            addresses, max: 8, "ReportNode.addresses"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeAddress.self)
        }
        return unsafe Native(c)
    }
}

package struct SetNodeState: Message {
    package var node: UInt64
    package var revision: UInt64?
    package var state: NodeState
    /// Removes a node that was not drained, because it is dead.
    package var isForced: Bool
    /// With the state "draining": the node is permanently lost, so no other node waits for its chunks.
    /// From format version 7 on.
    package var isDead: Bool?

    package init(
        node: UInt64, revision: UInt64? = nil, state: NodeState, isForced: Bool, isDead: Bool? = nil
    ) {
        self.node = node
        self.revision = revision
        self.state = state
        self.isForced = isForced
        self.isDead = isDead
    }

    package static let layout = unsafe Layout(cairn__set_node_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetNodeState.self)
        node = unsafe c.pointee.node
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        state = unsafe try readValue(c.pointee.state.rawValue, "SetNodeState.state")
        isForced = unsafe c.pointee.is_forced != 0
        isDead = unsafe c.pointee.has_is_dead != 0 ? c.pointee.is_dead != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_node_state__init, for: "SetNodeState")
        unsafe c.pointee.node = node
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        unsafe c.pointee.state = Cairn__NodeState(rawValue: state.rawValue)
        unsafe c.pointee.is_forced = isForced ? 1 : 0
        if let isDead {
            unsafe c.pointee.has_is_dead = 1
            unsafe c.pointee.is_dead = isDead ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Drops the row of a node that was removed.
package struct ForgetNode: Message {
    package var node: UInt64

    package init(node: UInt64) {
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__forget_node__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ForgetNode.self)
        node = unsafe c.pointee.node
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__forget_node__init, for: "ForgetNode")
        unsafe c.pointee.node = node
        return unsafe Native(c)
    }
}

package struct AddCertificate: Message {
    package var node: UInt64
    package var certificate: NodeCertificate

    package init(node: UInt64, certificate: NodeCertificate) {
        self.node = node
        self.certificate = certificate
    }

    package static let layout = unsafe Layout(cairn__add_certificate__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddCertificate.self)
        node = unsafe c.pointee.node
        certificate = unsafe try NodeCertificate(Native(c.pointee.certificate))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_certificate__init, for: "AddCertificate")
        unsafe c.pointee.node = node
        unsafe c.pointee.certificate = try certificate.fill(arena).bound(
            to: Cairn__NodeCertificate.self)
        return unsafe Native(c)
    }
}

package struct RemoveCertificate: Message {
    package var node: UInt64
    /// Exactly 32 bytes.
    package var fingerprint: FixedBytes<32>

    package init(node: UInt64, fingerprint: FixedBytes<32>) {
        self.node = node
        self.fingerprint = fingerprint
    }

    package static let layout = unsafe Layout(cairn__remove_certificate__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveCertificate.self)
        node = unsafe c.pointee.node
        fingerprint = unsafe try readFixedBytes(
            c.pointee.fingerprint, "RemoveCertificate.fingerprint")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_certificate__init, for: "RemoveCertificate")
        unsafe c.pointee.node = node
        unsafe c.pointee.fingerprint = try arena.bytes(fingerprint, "RemoveCertificate.fingerprint")
        return unsafe Native(c)
    }
}

package struct CreateToken: Message {
    /// Exactly 32 bytes.
    package var hash: FixedBytes<32>
    package var roles: NodeRoles
    package var useCount: UInt32
    package var expires: UInt64
    /// At most 1 KiB.
    package var notes: String
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        hash: FixedBytes<32>, roles: NodeRoles, useCount: UInt32, expires: UInt64, notes: String,
        region: UInt32? = nil
    ) {
        self.hash = hash
        self.roles = roles
        self.useCount = useCount
        self.expires = expires
        self.notes = notes
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__create_token__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateToken.self)
        hash = unsafe try readFixedBytes(c.pointee.hash, "CreateToken.hash")
        roles = unsafe try NodeRoles(Native(c.pointee.roles))
        useCount = unsafe c.pointee.use_count
        expires = unsafe c.pointee.expires
        notes = unsafe try readText(c.pointee.notes, max: 1024, "CreateToken.notes")
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_token__init, for: "CreateToken")
        unsafe c.pointee.hash = try arena.bytes(hash, "CreateToken.hash")
        unsafe c.pointee.roles = try roles.fill(arena).bound(to: Cairn__NodeRoles.self)
        unsafe c.pointee.use_count = useCount
        unsafe c.pointee.expires = expires
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "CreateToken.notes")
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct RevokeToken: Message {
    package var token: UInt64

    package init(token: UInt64) {
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__revoke_token__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RevokeToken.self)
        token = unsafe c.pointee.token
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__revoke_token__init, for: "RevokeToken")
        unsafe c.pointee.token = token
        return unsafe Native(c)
    }
}

package struct PutZone: Message {
    /// At most 253 bytes.
    package var name: String
    /// At most 1 KiB.
    package var notes: String
    /// The expected revision; 0 if the zone doesn't exist yet.
    package var revision: UInt64?

    package init(name: String, notes: String, revision: UInt64? = nil) {
        self.name = name
        self.notes = notes
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__put_zone__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutZone.self)
        name = unsafe try readText(c.pointee.name, max: 253, "PutZone.name")
        notes = unsafe try readText(c.pointee.notes, max: 1024, "PutZone.notes")
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_zone__init, for: "PutZone")
        unsafe c.pointee.name = try arena.text(name, max: 253, "PutZone.name")
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "PutZone.notes")
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

package struct RemoveZone: Message {
    /// At most 253 bytes.
    package var name: String
    package var revision: UInt64?

    package init(name: String, revision: UInt64? = nil) {
        self.name = name
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__remove_zone__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveZone.self)
        name = unsafe try readText(c.pointee.name, max: 253, "RemoveZone.name")
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_zone__init, for: "RemoveZone")
        unsafe c.pointee.name = try arena.text(name, max: 253, "RemoveZone.name")
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

package struct AddShard: Message {
    /// At most 16 items.
    package var members: [ShardMember]

    package init(members: [ShardMember] = []) {
        self.members = members
    }

    package static let layout = unsafe Layout(cairn__add_shard__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddShard.self)
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 16, "AddShard.members"
        ) { item throws(SchemaError) in unsafe try ShardMember(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_shard__init, for: "AddShard")
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 16, "AddShard.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ShardMember.self)
        }
        return unsafe Native(c)
    }
}

package struct SetShardState: Message {
    package var shard: UInt64
    package var revision: UInt64?
    package var state: ShardState

    package init(shard: UInt64, revision: UInt64? = nil, state: ShardState) {
        self.shard = shard
        self.revision = revision
        self.state = state
    }

    package static let layout = unsafe Layout(cairn__set_shard_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetShardState.self)
        shard = unsafe c.pointee.shard
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        state = unsafe try readValue(c.pointee.state.rawValue, "SetShardState.state")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_shard_state__init, for: "SetShardState")
        unsafe c.pointee.shard = shard
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        unsafe c.pointee.state = Cairn__ShardState(rawValue: state.rawValue)
        return unsafe Native(c)
    }
}

package struct SetShardMembers: Message {
    package var shard: UInt64
    package var revision: UInt64?
    /// At most 16 items.
    package var members: [ShardMember]
    /// The index of this membership in the Raft log of the shard itself.
    package var membershipIndex: UInt64?

    package init(
        shard: UInt64, revision: UInt64? = nil, members: [ShardMember] = [],
        membershipIndex: UInt64? = nil
    ) {
        self.shard = shard
        self.revision = revision
        self.members = members
        self.membershipIndex = membershipIndex
    }

    package static let layout = unsafe Layout(cairn__set_shard_members__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetShardMembers.self)
        shard = unsafe c.pointee.shard
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 16, "SetShardMembers.members"
        ) { item throws(SchemaError) in unsafe try ShardMember(Native(item)) }
        membershipIndex =
            unsafe c.pointee.has_membership_index != 0 ? c.pointee.membership_index : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_shard_members__init, for: "SetShardMembers")
        unsafe c.pointee.shard = shard
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 16, "SetShardMembers.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ShardMember.self)
        }
        if let membershipIndex {
            unsafe c.pointee.has_membership_index = 1
            unsafe c.pointee.membership_index = membershipIndex
        }
        return unsafe Native(c)
    }
}

/// Pins a shard's replicas to nodes, to which they then move. With no nodes, the cluster chooses.
package struct PlaceShard: Message {
    package var shard: UInt64
    package var revision: UInt64?
    /// At most 16 items.
    package var nodes: [ChosenNode]

    package init(shard: UInt64, revision: UInt64? = nil, nodes: [ChosenNode] = []) {
        self.shard = shard
        self.revision = revision
        self.nodes = nodes
    }

    package static let layout = unsafe Layout(cairn__place_shard__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlaceShard.self)
        shard = unsafe c.pointee.shard
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        nodes = unsafe try readList(
            c.pointee.nodes, count: c.pointee.n_nodes, max: 16, "PlaceShard.nodes"
        ) { item throws(SchemaError) in unsafe try ChosenNode(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__place_shard__init, for: "PlaceShard")
        unsafe c.pointee.shard = shard
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        unsafe (c.pointee.nodes, c.pointee.n_nodes) = try arena.list(
            nodes, max: 16, "PlaceShard.nodes"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ChosenNode.self)
        }
        return unsafe Native(c)
    }
}

/// Chooses the zone from which a group is led. From format version 7 on.
package struct PreferZone: Message {
    package var shard: UInt64
    /// If absent, any zone may lead. At most 253 bytes.
    package var zone: String?

    package init(shard: UInt64, zone: String? = nil) {
        self.shard = shard
        self.zone = zone
    }

    package static let layout = unsafe Layout(cairn__prefer_zone__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PreferZone.self)
        shard = unsafe c.pointee.shard
        zone =
            unsafe try c.pointee.zone != nil
            ? readText(c.pointee.zone, max: 253, "PreferZone.zone") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__prefer_zone__init, for: "PreferZone")
        unsafe c.pointee.shard = shard
        if let zone {
            unsafe c.pointee.zone = try arena.text(zone, max: 253, "PreferZone.zone")
        }
        return unsafe Native(c)
    }
}

package struct RemoveShard: Message {
    package var shard: UInt64
    package var revision: UInt64?

    package init(shard: UInt64, revision: UInt64? = nil) {
        self.shard = shard
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__remove_shard__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveShard.self)
        shard = unsafe c.pointee.shard
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_shard__init, for: "RemoveShard")
        unsafe c.pointee.shard = shard
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

package struct SlotRange: Message {
    package var first: UInt32
    package var slotCount: UInt32

    package init(first: UInt32, slotCount: UInt32) {
        self.first = first
        self.slotCount = slotCount
    }

    package static let layout = unsafe Layout(cairn__slot_range__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotRange.self)
        first = unsafe c.pointee.first
        slotCount = unsafe c.pointee.slot_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_range__init, for: "SlotRange")
        unsafe c.pointee.first = first
        unsafe c.pointee.slot_count = slotCount
        return unsafe Native(c)
    }
}

package struct PlanMoves: Message {
    /// At most 4096 items.
    package var slots: [SlotRange]
    package var to: UInt64

    package init(slots: [SlotRange] = [], to: UInt64) {
        self.slots = slots
        self.to = to
    }

    package static let layout = unsafe Layout(cairn__plan_moves__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlanMoves.self)
        slots = unsafe try readList(
            c.pointee.slots, count: c.pointee.n_slots, max: 4096, "PlanMoves.slots"
        ) { item throws(SchemaError) in unsafe try SlotRange(Native(item)) }
        to = unsafe c.pointee.to
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__plan_moves__init, for: "PlanMoves")
        unsafe (c.pointee.slots, c.pointee.n_slots) = try arena.list(
            slots, max: 4096, "PlanMoves.slots"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__SlotRange.self)
        }
        unsafe c.pointee.to = to
        return unsafe Native(c)
    }
}

/// Plans to move the upper half of a shard's hash slots to another shard.
package struct SplitShard: Message {
    package var shard: UInt64
    package var to: UInt64

    package init(shard: UInt64, to: UInt64) {
        self.shard = shard
        self.to = to
    }

    package static let layout = unsafe Layout(cairn__split_shard__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SplitShard.self)
        shard = unsafe c.pointee.shard
        to = unsafe c.pointee.to
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__split_shard__init, for: "SplitShard")
        unsafe c.pointee.shard = shard
        unsafe c.pointee.to = to
        return unsafe Native(c)
    }
}

/// Reports the progress of a hash slot's move between shards. Has no effect if the move has passed
/// the reported state or is finished.
package struct AdvanceMove: Message {
    package var move: UInt64
    package var state: MoveState

    package init(move: UInt64, state: MoveState) {
        self.move = move
        self.state = state
    }

    package static let layout = unsafe Layout(cairn__advance_move__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AdvanceMove.self)
        move = unsafe c.pointee.move
        state = unsafe try readValue(c.pointee.state.rawValue, "AdvanceMove.state")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__advance_move__init, for: "AdvanceMove")
        unsafe c.pointee.move = move
        unsafe c.pointee.state = Cairn__MoveState(rawValue: state.rawValue)
        return unsafe Native(c)
    }
}

package struct AbortMove: Message {
    package var move: UInt64

    package init(move: UInt64) {
        self.move = move
    }

    package static let layout = unsafe Layout(cairn__abort_move__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AbortMove.self)
        move = unsafe c.pointee.move
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__abort_move__init, for: "AbortMove")
        unsafe c.pointee.move = move
        return unsafe Native(c)
    }
}

/// Begins changing which nodes store which chunks. Replaces the pending placement if a change is in
/// progress.
package struct BeginPlacement: Message {
    /// The chunk placement's latest epoch, current or pending. The command is refused if there is a
    /// newer epoch.
    package var epoch: UInt64
    /// The nodes for which the placement table was computed: all active storage nodes with a weight.
    /// The command is refused if they have changed. At most 1000 items.
    package var members: [PlacementMember]
    /// It must have a table for each code of the latest placement.
    package var coding: PlacementCoding?
    /// At most 24576 bytes.
    package var table: [UInt8]
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        epoch: UInt64, members: [PlacementMember] = [], coding: PlacementCoding? = nil,
        table: [UInt8], region: UInt32? = nil
    ) {
        self.epoch = epoch
        self.members = members
        self.coding = coding
        self.table = table
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__begin_placement__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BeginPlacement.self)
        epoch = unsafe c.pointee.epoch
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 1000, "BeginPlacement.members"
        ) { item throws(SchemaError) in unsafe try PlacementMember(Native(item)) }
        coding =
            unsafe try c.pointee.coding != nil ? PlacementCoding(Native(c.pointee.coding)) : nil
        table = unsafe try readBytes(c.pointee.table, max: 24576, "BeginPlacement.table")
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__begin_placement__init, for: "BeginPlacement")
        unsafe c.pointee.epoch = epoch
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 1000, "BeginPlacement.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__PlacementMember.self)
        }
        if let coding {
            unsafe c.pointee.coding = try coding.fill(arena).bound(to: Cairn__PlacementCoding.self)
        }
        unsafe c.pointee.table = try arena.bytes(table, max: 24576, "BeginPlacement.table")
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

/// Confirms that a node has the chunks of partitions that the next placement assigns to it.
package struct ConfirmPartitions: Message {
    package var epoch: UInt64
    package var node: UInt64
    /// A bitmap of partitions, starting with the lowest bit of the first byte. At most 512 bytes.
    package var partitions: [UInt8]
    /// Absent for the default region.
    package var region: UInt32?

    package init(epoch: UInt64, node: UInt64, partitions: [UInt8], region: UInt32? = nil) {
        self.epoch = epoch
        self.node = node
        self.partitions = partitions
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__confirm_partitions__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ConfirmPartitions.self)
        epoch = unsafe c.pointee.epoch
        node = unsafe c.pointee.node
        partitions = unsafe try readBytes(
            c.pointee.partitions, max: 512, "ConfirmPartitions.partitions")
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__confirm_partitions__init, for: "ConfirmPartitions")
        unsafe c.pointee.epoch = epoch
        unsafe c.pointee.node = node
        unsafe c.pointee.partitions = try arena.bytes(
            partitions, max: 512, "ConfirmPartitions.partitions")
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct FinishPlacement: Message {
    package var epoch: UInt64
    /// Absent for the default region.
    package var region: UInt32?

    package init(epoch: UInt64, region: UInt32? = nil) {
        self.epoch = epoch
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__finish_placement__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FinishPlacement.self)
        epoch = unsafe c.pointee.epoch
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__finish_placement__init, for: "FinishPlacement")
        unsafe c.pointee.epoch = epoch
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct CreateAccount: Message {
    /// At most 253 bytes.
    package var name: String
    /// At most 255 bytes.
    package var displayName: String
    /// At most 254 bytes.
    package var email: String?
    package var isAdministrator: Bool
    package var password: PasswordVerifier?
    package var byteCountMax: UInt64?
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        name: String, displayName: String, email: String? = nil, isAdministrator: Bool,
        password: PasswordVerifier? = nil, byteCountMax: UInt64? = nil, region: UInt32? = nil
    ) {
        self.name = name
        self.displayName = displayName
        self.email = email
        self.isAdministrator = isAdministrator
        self.password = password
        self.byteCountMax = byteCountMax
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__create_account__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateAccount.self)
        name = unsafe try readText(c.pointee.name, max: 253, "CreateAccount.name")
        displayName = unsafe try readText(
            c.pointee.display_name, max: 255, "CreateAccount.display_name")
        email =
            unsafe try c.pointee.email != nil
            ? readText(c.pointee.email, max: 254, "CreateAccount.email") : nil
        isAdministrator = unsafe c.pointee.is_administrator != 0
        password =
            unsafe try c.pointee.password != nil
            ? PasswordVerifier(Native(c.pointee.password)) : nil
        byteCountMax = unsafe c.pointee.has_byte_count_max != 0 ? c.pointee.byte_count_max : nil
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_account__init, for: "CreateAccount")
        unsafe c.pointee.name = try arena.text(name, max: 253, "CreateAccount.name")
        unsafe c.pointee.display_name = try arena.text(
            displayName, max: 255, "CreateAccount.display_name")
        if let email {
            unsafe c.pointee.email = try arena.text(email, max: 254, "CreateAccount.email")
        }
        unsafe c.pointee.is_administrator = isAdministrator ? 1 : 0
        if let password {
            unsafe c.pointee.password = try password.fill(arena).bound(
                to: Cairn__PasswordVerifier.self)
        }
        if let byteCountMax {
            unsafe c.pointee.has_byte_count_max = 1
            unsafe c.pointee.byte_count_max = byteCountMax
        }
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

/// Updates an account. Absent fields are left unchanged.
package struct UpdateAccount: Message {
    package var account: UInt64
    package var revision: UInt64?
    /// At most 253 bytes.
    package var name: String?
    /// At most 255 bytes.
    package var displayName: String?
    /// An empty string removes the email address. At most 254 bytes.
    package var email: String?
    package var isAdministrator: Bool?
    /// From format version 6 on.
    package var isAuditor: Bool?
    package var byteCountMax: UInt64?
    /// Resets the quota to the cluster's default.
    package var hasDefaultQuota: Bool?

    package init(
        account: UInt64, revision: UInt64? = nil, name: String? = nil, displayName: String? = nil,
        email: String? = nil, isAdministrator: Bool? = nil, isAuditor: Bool? = nil,
        byteCountMax: UInt64? = nil, hasDefaultQuota: Bool? = nil
    ) {
        self.account = account
        self.revision = revision
        self.name = name
        self.displayName = displayName
        self.email = email
        self.isAdministrator = isAdministrator
        self.isAuditor = isAuditor
        self.byteCountMax = byteCountMax
        self.hasDefaultQuota = hasDefaultQuota
    }

    package static let layout = unsafe Layout(cairn__update_account__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UpdateAccount.self)
        account = unsafe c.pointee.account
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 253, "UpdateAccount.name") : nil
        displayName =
            unsafe try c.pointee.display_name != nil
            ? readText(c.pointee.display_name, max: 255, "UpdateAccount.display_name") : nil
        email =
            unsafe try c.pointee.email != nil
            ? readText(c.pointee.email, max: 254, "UpdateAccount.email") : nil
        isAdministrator =
            unsafe c.pointee.has_is_administrator != 0 ? c.pointee.is_administrator != 0 : nil
        isAuditor = unsafe c.pointee.has_is_auditor != 0 ? c.pointee.is_auditor != 0 : nil
        byteCountMax = unsafe c.pointee.has_byte_count_max != 0 ? c.pointee.byte_count_max : nil
        hasDefaultQuota =
            unsafe c.pointee.has_has_default_quota != 0 ? c.pointee.has_default_quota != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__update_account__init, for: "UpdateAccount")
        unsafe c.pointee.account = account
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 253, "UpdateAccount.name")
        }
        if let displayName {
            unsafe c.pointee.display_name = try arena.text(
                displayName, max: 255, "UpdateAccount.display_name")
        }
        if let email {
            unsafe c.pointee.email = try arena.text(email, max: 254, "UpdateAccount.email")
        }
        if let isAdministrator {
            unsafe c.pointee.has_is_administrator = 1
            unsafe c.pointee.is_administrator = isAdministrator ? 1 : 0
        }
        if let isAuditor {
            unsafe c.pointee.has_is_auditor = 1
            unsafe c.pointee.is_auditor = isAuditor ? 1 : 0
        }
        if let byteCountMax {
            unsafe c.pointee.has_byte_count_max = 1
            unsafe c.pointee.byte_count_max = byteCountMax
        }
        if let hasDefaultQuota {
            unsafe c.pointee.has_has_default_quota = 1
            unsafe c.pointee.has_default_quota = hasDefaultQuota ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct SetAccountStatus: Message {
    package var account: UInt64
    package var revision: UInt64?
    package var status: AccountStatus

    package init(account: UInt64, revision: UInt64? = nil, status: AccountStatus) {
        self.account = account
        self.revision = revision
        self.status = status
    }

    package static let layout = unsafe Layout(cairn__set_account_status__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetAccountStatus.self)
        account = unsafe c.pointee.account
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        status = unsafe try readValue(c.pointee.status.rawValue, "SetAccountStatus.status")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_account_status__init, for: "SetAccountStatus")
        unsafe c.pointee.account = account
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        unsafe c.pointee.status = Cairn__AccountStatus(rawValue: status.rawValue)
        return unsafe Native(c)
    }
}

/// Makes several changes to an account, in the order of the fields: all of them or none. Each is
/// authorised and audited like a separate command. The answer is that of the last change.
package struct ChangeAccount: Message {
    package var status: SetAccountStatus?
    package var update: UpdateAccount?
    package var password: SetPassword?
    package var token: CreateAccountToken?

    package init(
        status: SetAccountStatus? = nil, update: UpdateAccount? = nil, password: SetPassword? = nil,
        token: CreateAccountToken? = nil
    ) {
        self.status = status
        self.update = update
        self.password = password
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__change_account__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeAccount.self)
        status =
            unsafe try c.pointee.status != nil ? SetAccountStatus(Native(c.pointee.status)) : nil
        update = unsafe try c.pointee.update != nil ? UpdateAccount(Native(c.pointee.update)) : nil
        password =
            unsafe try c.pointee.password != nil ? SetPassword(Native(c.pointee.password)) : nil
        token =
            unsafe try c.pointee.token != nil ? CreateAccountToken(Native(c.pointee.token)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_account__init, for: "ChangeAccount")
        if let status {
            unsafe c.pointee.status = try status.fill(arena).bound(to: Cairn__SetAccountStatus.self)
        }
        if let update {
            unsafe c.pointee.update = try update.fill(arena).bound(to: Cairn__UpdateAccount.self)
        }
        if let password {
            unsafe c.pointee.password = try password.fill(arena).bound(to: Cairn__SetPassword.self)
        }
        if let token {
            unsafe c.pointee.token = try token.fill(arena).bound(to: Cairn__CreateAccountToken.self)
        }
        return unsafe Native(c)
    }
}

/// Drops the row of an account that was deleted.
package struct ForgetAccount: Message {
    package var account: UInt64

    package init(account: UInt64) {
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__forget_account__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ForgetAccount.self)
        account = unsafe c.pointee.account
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__forget_account__init, for: "ForgetAccount")
        unsafe c.pointee.account = account
        return unsafe Native(c)
    }
}

/// Sets an account's password, unlocks the account, and ends all of its sessions except `session`.
package struct SetPassword: Message {
    package var account: UInt64
    package var revision: UInt64?
    /// If absent, password login is disabled.
    package var password: PasswordVerifier?
    /// The login session that survives the password change.
    package var session: UInt64?
    /// Also revokes the account's API tokens and access keys, but no administrator tokens.
    package var revokesTokens: Bool?

    package init(
        account: UInt64, revision: UInt64? = nil, password: PasswordVerifier? = nil,
        session: UInt64? = nil, revokesTokens: Bool? = nil
    ) {
        self.account = account
        self.revision = revision
        self.password = password
        self.session = session
        self.revokesTokens = revokesTokens
    }

    package static let layout = unsafe Layout(cairn__set_password__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetPassword.self)
        account = unsafe c.pointee.account
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        password =
            unsafe try c.pointee.password != nil
            ? PasswordVerifier(Native(c.pointee.password)) : nil
        session = unsafe c.pointee.has_session != 0 ? c.pointee.session : nil
        revokesTokens =
            unsafe c.pointee.has_revokes_tokens != 0 ? c.pointee.revokes_tokens != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_password__init, for: "SetPassword")
        unsafe c.pointee.account = account
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let password {
            unsafe c.pointee.password = try password.fill(arena).bound(
                to: Cairn__PasswordVerifier.self)
        }
        if let session {
            unsafe c.pointee.has_session = 1
            unsafe c.pointee.session = session
        }
        if let revokesTokens {
            unsafe c.pointee.has_revokes_tokens = 1
            unsafe c.pointee.revokes_tokens = revokesTokens ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct CreateAccountToken: Message {
    package var account: UInt64
    package var kind: AccountTokenKind
    /// Exactly 32 bytes.
    package var hash: FixedBytes<32>
    /// At most 255 bytes.
    package var name: String
    /// If absent, a session expires according to the settings, and other tokens never expire.
    package var expires: UInt64?
    package var isReadOnly: Bool
    /// The password that the gateway has checked. Refused if the account has another one by now.
    package var password: PasswordVerifier?
    /// The session that asks for the token. Refused if that session has ended.
    package var session: UInt64?
    /// A token of the account that is removed in exchange. Refused if that token is gone or expired.
    package var replaces: UInt64?

    package init(
        account: UInt64, kind: AccountTokenKind, hash: FixedBytes<32>, name: String,
        expires: UInt64? = nil, isReadOnly: Bool, password: PasswordVerifier? = nil,
        session: UInt64? = nil, replaces: UInt64? = nil
    ) {
        self.account = account
        self.kind = kind
        self.hash = hash
        self.name = name
        self.expires = expires
        self.isReadOnly = isReadOnly
        self.password = password
        self.session = session
        self.replaces = replaces
    }

    package static let layout = unsafe Layout(cairn__create_account_token__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateAccountToken.self)
        account = unsafe c.pointee.account
        kind = unsafe try readValue(c.pointee.kind.rawValue, "CreateAccountToken.kind")
        hash = unsafe try readFixedBytes(c.pointee.hash, "CreateAccountToken.hash")
        name = unsafe try readText(c.pointee.name, max: 255, "CreateAccountToken.name")
        expires = unsafe c.pointee.has_expires != 0 ? c.pointee.expires : nil
        isReadOnly = unsafe c.pointee.is_read_only != 0
        password =
            unsafe try c.pointee.password != nil
            ? PasswordVerifier(Native(c.pointee.password)) : nil
        session = unsafe c.pointee.has_session != 0 ? c.pointee.session : nil
        replaces = unsafe c.pointee.has_replaces != 0 ? c.pointee.replaces : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_account_token__init, for: "CreateAccountToken")
        unsafe c.pointee.account = account
        unsafe c.pointee.kind = Cairn__AccountTokenKind(rawValue: kind.rawValue)
        unsafe c.pointee.hash = try arena.bytes(hash, "CreateAccountToken.hash")
        unsafe c.pointee.name = try arena.text(name, max: 255, "CreateAccountToken.name")
        if let expires {
            unsafe c.pointee.has_expires = 1
            unsafe c.pointee.expires = expires
        }
        unsafe c.pointee.is_read_only = isReadOnly ? 1 : 0
        if let password {
            unsafe c.pointee.password = try password.fill(arena).bound(
                to: Cairn__PasswordVerifier.self)
        }
        if let session {
            unsafe c.pointee.has_session = 1
            unsafe c.pointee.session = session
        }
        if let replaces {
            unsafe c.pointee.has_replaces = 1
            unsafe c.pointee.replaces = replaces
        }
        return unsafe Native(c)
    }
}

package struct RevokeAccountToken: Message {
    package var account: UInt64
    package var token: UInt64

    package init(account: UInt64, token: UInt64) {
        self.account = account
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__revoke_account_token__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RevokeAccountToken.self)
        account = unsafe c.pointee.account
        token = unsafe c.pointee.token
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__revoke_account_token__init, for: "RevokeAccountToken")
        unsafe c.pointee.account = account
        unsafe c.pointee.token = token
        return unsafe Native(c)
    }
}

/// Sets or removes the push subscription of a session, from format version 5 on.
package struct SetPushSubscription: Message {
    package var account: UInt64
    package var session: UInt64
    /// If absent, the session's subscription is removed.
    package var subscription: PushSubscription?
    /// The command has no effect unless the session's subscription has this endpoint. At most 2 KiB.
    package var expectedEndpoint: String?

    package init(
        account: UInt64, session: UInt64, subscription: PushSubscription? = nil,
        expectedEndpoint: String? = nil
    ) {
        self.account = account
        self.session = session
        self.subscription = subscription
        self.expectedEndpoint = expectedEndpoint
    }

    package static let layout = unsafe Layout(cairn__set_push_subscription__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetPushSubscription.self)
        account = unsafe c.pointee.account
        session = unsafe c.pointee.session
        subscription =
            unsafe try c.pointee.subscription != nil
            ? PushSubscription(Native(c.pointee.subscription)) : nil
        expectedEndpoint =
            unsafe try c.pointee.expected_endpoint != nil
            ? readText(
                c.pointee.expected_endpoint, max: 2048, "SetPushSubscription.expected_endpoint")
            : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__set_push_subscription__init, for: "SetPushSubscription")
        unsafe c.pointee.account = account
        unsafe c.pointee.session = session
        if let subscription {
            unsafe c.pointee.subscription = try subscription.fill(arena).bound(
                to: Cairn__PushSubscription.self)
        }
        if let expectedEndpoint {
            unsafe c.pointee.expected_endpoint = try arena.text(
                expectedEndpoint, max: 2048, "SetPushSubscription.expected_endpoint")
        }
        return unsafe Native(c)
    }
}

package struct SetSecondFactor: Message {
    package var account: UInt64
    package var revision: UInt64?
    /// If absent, two-factor authentication is turned off.
    package var secondFactor: SecondFactor?
    /// The TOTP time step of the one-time code that confirmed the new secret. That code is used up.
    package var step: UInt64?

    package init(
        account: UInt64, revision: UInt64? = nil, secondFactor: SecondFactor? = nil,
        step: UInt64? = nil
    ) {
        self.account = account
        self.revision = revision
        self.secondFactor = secondFactor
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__set_second_factor__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetSecondFactor.self)
        account = unsafe c.pointee.account
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        secondFactor =
            unsafe try c.pointee.second_factor != nil
            ? SecondFactor(Native(c.pointee.second_factor)) : nil
        step = unsafe c.pointee.has_step != 0 ? c.pointee.step : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_second_factor__init, for: "SetSecondFactor")
        unsafe c.pointee.account = account
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let secondFactor {
            unsafe c.pointee.second_factor = try secondFactor.fill(arena).bound(
                to: Cairn__SecondFactor.self)
        }
        if let step {
            unsafe c.pointee.has_step = 1
            unsafe c.pointee.step = step
        }
        return unsafe Native(c)
    }
}

/// Records the use of a valid one-time code. Each code can be used once.
package struct UseSecondFactor: Message {
    package var account: UInt64
    /// The TOTP time step of the one-time code.
    package var step: UInt64
    /// The network that the login comes from. At most 64 bytes.
    package var network: String?

    package init(account: UInt64, step: UInt64, network: String? = nil) {
        self.account = account
        self.step = step
        self.network = network
    }

    package static let layout = unsafe Layout(cairn__use_second_factor__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UseSecondFactor.self)
        account = unsafe c.pointee.account
        step = unsafe c.pointee.step
        network =
            unsafe try c.pointee.network != nil
            ? readText(c.pointee.network, max: 64, "UseSecondFactor.network") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__use_second_factor__init, for: "UseSecondFactor")
        unsafe c.pointee.account = account
        unsafe c.pointee.step = step
        if let network {
            unsafe c.pointee.network = try arena.text(network, max: 64, "UseSecondFactor.network")
        }
        return unsafe Native(c)
    }
}

package struct UseRecoveryCode: Message {
    package var account: UInt64
    /// SHA-256 of the recovery code. Exactly 32 bytes.
    package var code: FixedBytes<32>
    /// The network that the login comes from. At most 64 bytes.
    package var network: String?

    package init(account: UInt64, code: FixedBytes<32>, network: String? = nil) {
        self.account = account
        self.code = code
        self.network = network
    }

    package static let layout = unsafe Layout(cairn__use_recovery_code__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UseRecoveryCode.self)
        account = unsafe c.pointee.account
        code = unsafe try readFixedBytes(c.pointee.code, "UseRecoveryCode.code")
        network =
            unsafe try c.pointee.network != nil
            ? readText(c.pointee.network, max: 64, "UseRecoveryCode.network") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__use_recovery_code__init, for: "UseRecoveryCode")
        unsafe c.pointee.account = account
        unsafe c.pointee.code = try arena.bytes(code, "UseRecoveryCode.code")
        if let network {
            unsafe c.pointee.network = try arena.text(network, max: 64, "UseRecoveryCode.network")
        }
        return unsafe Native(c)
    }
}

/// Revokes an account's login sessions and API tokens. Administrator tokens have to be revoked
/// individually.
package struct RevokeSessions: Message {
    package var account: UInt64

    package init(account: UInt64) {
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__revoke_sessions__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RevokeSessions.self)
        account = unsafe c.pointee.account
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__revoke_sessions__init, for: "RevokeSessions")
        unsafe c.pointee.account = account
        return unsafe Native(c)
    }
}

/// Records the result of a login. A login succeeds only if this command is accepted.
package struct RecordLogin: Message {
    package var account: UInt64
    package var hasSucceeded: Bool
    /// The network that the login comes from. If absent, failures lock the account for all networks
    /// without an earlier successful login. At most 64 bytes.
    package var network: String?
    /// The password is right, but the login needs a further step. The command only checks that the
    /// account isn't locked.
    package var isIncomplete: Bool?

    package init(
        account: UInt64, hasSucceeded: Bool, network: String? = nil, isIncomplete: Bool? = nil
    ) {
        self.account = account
        self.hasSucceeded = hasSucceeded
        self.network = network
        self.isIncomplete = isIncomplete
    }

    package static let layout = unsafe Layout(cairn__record_login__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordLogin.self)
        account = unsafe c.pointee.account
        hasSucceeded = unsafe c.pointee.has_succeeded != 0
        network =
            unsafe try c.pointee.network != nil
            ? readText(c.pointee.network, max: 64, "RecordLogin.network") : nil
        isIncomplete = unsafe c.pointee.has_is_incomplete != 0 ? c.pointee.is_incomplete != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_login__init, for: "RecordLogin")
        unsafe c.pointee.account = account
        unsafe c.pointee.has_succeeded = hasSucceeded ? 1 : 0
        if let network {
            unsafe c.pointee.network = try arena.text(network, max: 64, "RecordLogin.network")
        }
        if let isIncomplete {
            unsafe c.pointee.has_is_incomplete = 1
            unsafe c.pointee.is_incomplete = isIncomplete ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct CreateGroup: Message {
    /// At most 253 bytes.
    package var name: String
    /// At most 1 KiB.
    package var notes: String

    package init(name: String, notes: String) {
        self.name = name
        self.notes = notes
    }

    package static let layout = unsafe Layout(cairn__create_group__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateGroup.self)
        name = unsafe try readText(c.pointee.name, max: 253, "CreateGroup.name")
        notes = unsafe try readText(c.pointee.notes, max: 1024, "CreateGroup.notes")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_group__init, for: "CreateGroup")
        unsafe c.pointee.name = try arena.text(name, max: 253, "CreateGroup.name")
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "CreateGroup.notes")
        return unsafe Native(c)
    }
}

/// Updates a group of accounts. Absent fields are left unchanged.
package struct UpdateGroup: Message {
    package var group: UInt64
    package var revision: UInt64?
    /// At most 253 bytes.
    package var name: String?
    /// At most 1 KiB.
    package var notes: String?

    package init(group: UInt64, revision: UInt64? = nil, name: String? = nil, notes: String? = nil)
    {
        self.group = group
        self.revision = revision
        self.name = name
        self.notes = notes
    }

    package static let layout = unsafe Layout(cairn__update_group__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UpdateGroup.self)
        group = unsafe c.pointee.group
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 253, "UpdateGroup.name") : nil
        notes =
            unsafe try c.pointee.notes != nil
            ? readText(c.pointee.notes, max: 1024, "UpdateGroup.notes") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__update_group__init, for: "UpdateGroup")
        unsafe c.pointee.group = group
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 253, "UpdateGroup.name")
        }
        if let notes {
            unsafe c.pointee.notes = try arena.text(notes, max: 1024, "UpdateGroup.notes")
        }
        return unsafe Native(c)
    }
}

package struct RemoveGroup: Message {
    package var group: UInt64
    package var revision: UInt64?

    package init(group: UInt64, revision: UInt64? = nil) {
        self.group = group
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__remove_group__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveGroup.self)
        group = unsafe c.pointee.group
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_group__init, for: "RemoveGroup")
        unsafe c.pointee.group = group
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

package struct AccountNumber: Message {
    package var account: UInt64

    package init(account: UInt64) {
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__account_number__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountNumber.self)
        account = unsafe c.pointee.account
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_number__init, for: "AccountNumber")
        unsafe c.pointee.account = account
        return unsafe Native(c)
    }
}

/// Adds accounts to a group. Accounts that are already members are ignored.
package struct AddMembers: Message {
    package var group: UInt64
    /// At most 256 items.
    package var accounts: [AccountNumber]

    package init(group: UInt64, accounts: [AccountNumber] = []) {
        self.group = group
        self.accounts = accounts
    }

    package static let layout = unsafe Layout(cairn__add_members__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddMembers.self)
        group = unsafe c.pointee.group
        accounts = unsafe try readList(
            c.pointee.accounts, count: c.pointee.n_accounts, max: 256, "AddMembers.accounts"
        ) { item throws(SchemaError) in unsafe try AccountNumber(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_members__init, for: "AddMembers")
        unsafe c.pointee.group = group
        unsafe (c.pointee.accounts, c.pointee.n_accounts) = try arena.list(
            accounts, max: 256, "AddMembers.accounts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountNumber.self)
        }
        return unsafe Native(c)
    }
}

/// Removes accounts from a group. Accounts that aren't members are ignored.
package struct RemoveMembers: Message {
    package var group: UInt64
    /// At most 256 items.
    package var accounts: [AccountNumber]

    package init(group: UInt64, accounts: [AccountNumber] = []) {
        self.group = group
        self.accounts = accounts
    }

    package static let layout = unsafe Layout(cairn__remove_members__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveMembers.self)
        group = unsafe c.pointee.group
        accounts = unsafe try readList(
            c.pointee.accounts, count: c.pointee.n_accounts, max: 256, "RemoveMembers.accounts"
        ) { item throws(SchemaError) in unsafe try AccountNumber(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_members__init, for: "RemoveMembers")
        unsafe c.pointee.group = group
        unsafe (c.pointee.accounts, c.pointee.n_accounts) = try arena.list(
            accounts, max: 256, "RemoveMembers.accounts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountNumber.self)
        }
        return unsafe Native(c)
    }
}

package struct CreateTeam: Message {
    /// The name, without "team:". At most 253 bytes.
    package var name: String
    package var manager: UInt64
    package var byteCountMax: UInt64?
    /// The account that becomes the team. Its user is removed, and its drive stays.
    package var account: UInt64?
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        name: String, manager: UInt64, byteCountMax: UInt64? = nil, account: UInt64? = nil,
        region: UInt32? = nil
    ) {
        self.name = name
        self.manager = manager
        self.byteCountMax = byteCountMax
        self.account = account
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__create_team__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateTeam.self)
        name = unsafe try readText(c.pointee.name, max: 253, "CreateTeam.name")
        manager = unsafe c.pointee.manager
        byteCountMax = unsafe c.pointee.has_byte_count_max != 0 ? c.pointee.byte_count_max : nil
        account = unsafe c.pointee.has_account != 0 ? c.pointee.account : nil
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_team__init, for: "CreateTeam")
        unsafe c.pointee.name = try arena.text(name, max: 253, "CreateTeam.name")
        unsafe c.pointee.manager = manager
        if let byteCountMax {
            unsafe c.pointee.has_byte_count_max = 1
            unsafe c.pointee.byte_count_max = byteCountMax
        }
        if let account {
            unsafe c.pointee.has_account = 1
            unsafe c.pointee.account = account
        }
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

/// Updates a team. Absent fields are left unchanged.
package struct UpdateTeam: Message {
    package var team: UInt64
    package var byteCountMax: UInt64?
    /// Deletes or restores the team.
    package var isDeleted: Bool?

    package init(team: UInt64, byteCountMax: UInt64? = nil, isDeleted: Bool? = nil) {
        self.team = team
        self.byteCountMax = byteCountMax
        self.isDeleted = isDeleted
    }

    package static let layout = unsafe Layout(cairn__update_team__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UpdateTeam.self)
        team = unsafe c.pointee.team
        byteCountMax = unsafe c.pointee.has_byte_count_max != 0 ? c.pointee.byte_count_max : nil
        isDeleted = unsafe c.pointee.has_is_deleted != 0 ? c.pointee.is_deleted != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__update_team__init, for: "UpdateTeam")
        unsafe c.pointee.team = team
        if let byteCountMax {
            unsafe c.pointee.has_byte_count_max = 1
            unsafe c.pointee.byte_count_max = byteCountMax
        }
        if let isDeleted {
            unsafe c.pointee.has_is_deleted = 1
            unsafe c.pointee.is_deleted = isDeleted ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct PutDomain: Message {
    /// At most 1 KiB.
    package var name: String
    /// At most 1 KiB.
    package var notes: String
    /// The expected revision; 0 if the domain doesn't exist yet.
    package var revision: UInt64?

    package init(name: String, notes: String, revision: UInt64? = nil) {
        self.name = name
        self.notes = notes
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__put_domain__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutDomain.self)
        name = unsafe try readText(c.pointee.name, max: 1024, "PutDomain.name")
        notes = unsafe try readText(c.pointee.notes, max: 1024, "PutDomain.notes")
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_domain__init, for: "PutDomain")
        unsafe c.pointee.name = try arena.text(name, max: 1024, "PutDomain.name")
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "PutDomain.notes")
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

package struct RemoveDomain: Message {
    /// At most 1 KiB.
    package var name: String
    package var revision: UInt64?

    package init(name: String, revision: UInt64? = nil) {
        self.name = name
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__remove_domain__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveDomain.self)
        name = unsafe try readText(c.pointee.name, max: 1024, "RemoveDomain.name")
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_domain__init, for: "RemoveDomain")
        unsafe c.pointee.name = try arena.text(name, max: 1024, "RemoveDomain.name")
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        return unsafe Native(c)
    }
}

package struct ControlAnswer: Message {
    /// Set if the command was refused and had no effect.
    package var refused: ControlError?
    /// The number of the new node, token, shard, account or group, or of the first planned move.
    package var number: UInt64?
    /// The revision of the changed row; absent if no change was needed.
    package var revision: UInt64?
    /// The current state of the hash slot's move between shards.
    package var moveState: MoveState?
    /// The epoch (version number) of the hash slot table or of the chunk placement.
    package var epoch: UInt64?
    /// Set if the account is locked after too many failed logins.
    package var lockedUntil: UInt64?
    /// The number of planned hash slot moves, or of added or removed group members.
    package var count: UInt32?
    /// The opaque `memo` bytes of the request's first attempt. At most 512 bytes.
    package var memo: [UInt8]?

    package init(
        refused: ControlError? = nil, number: UInt64? = nil, revision: UInt64? = nil,
        moveState: MoveState? = nil, epoch: UInt64? = nil, lockedUntil: UInt64? = nil,
        count: UInt32? = nil, memo: [UInt8]? = nil
    ) {
        self.refused = refused
        self.number = number
        self.revision = revision
        self.moveState = moveState
        self.epoch = epoch
        self.lockedUntil = lockedUntil
        self.count = count
        self.memo = memo
    }

    package static let layout = unsafe Layout(cairn__control_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlAnswer.self)
        refused =
            unsafe try c.pointee.refused != nil ? ControlError(Native(c.pointee.refused)) : nil
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        moveState =
            unsafe try c.pointee.has_move_state != 0
            ? readValue(c.pointee.move_state.rawValue, "ControlAnswer.move_state") : nil
        epoch = unsafe c.pointee.has_epoch != 0 ? c.pointee.epoch : nil
        lockedUntil = unsafe c.pointee.has_locked_until != 0 ? c.pointee.locked_until : nil
        count = unsafe c.pointee.has_count != 0 ? c.pointee.count : nil
        memo =
            unsafe try c.pointee.has_memo != 0
            ? readBytes(c.pointee.memo, max: 512, "ControlAnswer.memo") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_answer__init, for: "ControlAnswer")
        if let refused {
            unsafe c.pointee.refused = try refused.fill(arena).bound(to: Cairn__ControlError.self)
        }
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let moveState {
            unsafe c.pointee.has_move_state = 1
            unsafe c.pointee.move_state = Cairn__MoveState(rawValue: moveState.rawValue)
        }
        if let epoch {
            unsafe c.pointee.has_epoch = 1
            unsafe c.pointee.epoch = epoch
        }
        if let lockedUntil {
            unsafe c.pointee.has_locked_until = 1
            unsafe c.pointee.locked_until = lockedUntil
        }
        if let count {
            unsafe c.pointee.has_count = 1
            unsafe c.pointee.count = count
        }
        if let memo {
            unsafe c.pointee.has_memo = 1
            unsafe c.pointee.memo = try arena.bytes(memo, max: 512, "ControlAnswer.memo")
        }
        return unsafe Native(c)
    }
}

/// Why a command or a query was refused, with the values that explain it.
package struct ControlError: Message {
    package var code: ControlErrorCode
    /// The number of the node, shard, account or other object that the error concerns.
    package var subject: UInt64?
    /// The value that caused the refusal: the actual, required or requested one.
    package var value: UInt64?
    /// The limit or expected value that the refused request violated.
    package var limit: UInt64?
    /// A name that was refused. At most 1 KiB.
    package var name: String?

    package init(
        code: ControlErrorCode, subject: UInt64? = nil, value: UInt64? = nil, limit: UInt64? = nil,
        name: String? = nil
    ) {
        self.code = code
        self.subject = subject
        self.value = value
        self.limit = limit
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__control_error__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlError.self)
        code = unsafe try readValue(c.pointee.code.rawValue, "ControlError.code")
        subject = unsafe c.pointee.has_subject != 0 ? c.pointee.subject : nil
        value = unsafe c.pointee.has_value != 0 ? c.pointee.value : nil
        limit = unsafe c.pointee.has_limit != 0 ? c.pointee.limit : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "ControlError.name") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_error__init, for: "ControlError")
        unsafe c.pointee.code = Cairn__ControlErrorCode(rawValue: code.rawValue)
        if let subject {
            unsafe c.pointee.has_subject = 1
            unsafe c.pointee.subject = subject
        }
        if let value {
            unsafe c.pointee.has_value = 1
            unsafe c.pointee.value = value
        }
        if let limit {
            unsafe c.pointee.has_limit = 1
            unsafe c.pointee.limit = limit
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "ControlError.name")
        }
        return unsafe Native(c)
    }
}
