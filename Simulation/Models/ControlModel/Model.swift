package import Control
package import Schema

/// A naive reference model of the control group, which keeps everything in dictionaries and
/// searches them linearly. It shares only the messages, the limits and the table of settings with
/// the real implementation.
package struct Model {
    struct Refusal: Error {
        let code: ControlErrorCode

        init(_ code: ControlErrorCode) { self.code = code }
    }

    package struct Account: Equatable {
        package var row: AccountRow
        package var password: PasswordVerifier?
        package var factor: SecondFactor?
        package var step: UInt64?
        package var failures: [UInt64] = []
        /// The time from which the age of the counted login failures is measured.
        var failed: UInt64 = 0
        package var lockedUntil: UInt64?
        var networks: [LoginNetwork] = []
        package var groups: Set<UInt64> = []
        package var tokens: [UInt64: AccountTokenRow] = [:]
    }

    package let limits: ControlLimits
    let cluster: FixedBytes<16>
    let founded: UInt64
    package var time: UInt64
    package var actor: UInt64 = 0
    package var origin: String? = "test"
    package var request: ControlRequest?
    package var isSelfService = false
    var key: FixedBytes<32>?
    /// The answers stored to deduplicate retried requests, oldest first.
    var requests: [(actor: UInt64, request: ControlRequest, time: UInt64, answer: ControlAnswer)] =
        []
    package var version: UInt32 = 1
    package var nodes: [UInt64: ClusterNodeRow] = [:]
    package var tokens: [UInt64: JoinTokenRow] = [:]
    package var zones: [String: ZoneRow] = [:]
    package var shards: [UInt64: ShardRow] = [:]
    package var slots: [UInt64] = []
    package var slotChanges: [SlotChangeRow] = []
    package var moves: [UInt64: SlotMoveRow] = [:]
    /// The placements by epoch, starting at 1. While `isChanging`, the last placement is pending.
    package var placements: [PlacementRow] = []
    package var isChanging = false
    /// The epoch of the current chunk placement; 0 if there is none.
    package var placementEpoch: UInt64 = 0
    package var confirmed: Set<Int> = []
    package var accounts: [UInt64: Account] = [:]
    package var groups: [UInt64: AccountGroupRow] = [:]
    package var domains: [String: DomainRow] = [:]
    var domainAddCount: UInt64 = 0
    package var settings: [String: SettingRow] = [:]
    /// The audit rows of all changes.
    package var audit: [AuditRow] = []
    /// The rows of `audit` that the group hasn't trimmed.
    var trail: [(index: Int, isSelfService: Bool)] = []
    /// The highest ID allocated so far for nodes, tokens, shards and slot moves.
    package var last: (node: UInt64, token: UInt64, shard: UInt64, move: UInt64) = (0, 0, 1, 0)
    /// All account, group and token IDs that were ever allocated, in order.
    package var given: (accounts: [UInt64], groups: [UInt64], tokens: [UInt64]) = ([], [], [])

    var revision: UInt64 { UInt64(audit.count) + 1 }

    /// Starts with the state that `InitialClusterState` creates. The administrator is created at `time`, and
    /// the cluster a second earlier by default.
    package init(
        limits: ControlLimits, time: UInt64, initial: InitCluster = InitialClusterState.initial,
        founded: UInt64? = nil
    ) {
        self.limits = limits
        cluster = initial.cluster
        self.founded = founded ?? time - InitialClusterState.second
        self.time = self.founded
        version = initial.node.versionMax
        let members = [ShardMember(node: 1, role: .voter)]
        for (shard, slotCount) in [(0 as UInt64, 0 as UInt32), (1, 4_096)] {
            shards[shard] = ShardRow(
                state: .serving, members: members, slotCount: slotCount, revision: 1)
        }
        slots = Array(repeating: 1, count: 4_096)
        _ = add(initial.node, .active, token: nil)
        _ = record(.clusterMade, 1, "n1")
        _ = apply(InitialClusterState.administrator, time: time)
    }

    /// Applies a command, and returns the answer that the group must give.
    package mutating func apply(_ body: ControlCommandBody, time: UInt64) -> ControlAnswer {
        let before = self
        self.time = time
        do throws(Refusal) {
            try authorise(body)
            guard let request else { return try carryOut(body) }
            if case .initCluster = body { throw Refusal(.clusterExists) }
            return try carryOut(body, once: request)
        } catch {
            self = before
            return ControlAnswer(refused: ControlError(code: error.code))
        }
    }

    private mutating func carryOut(
        _ body: ControlCommandBody, once request: ControlRequest
    ) throws(Refusal) -> ControlAnswer {
        if let place = requests.firstIndex(where: {
            $0.actor == actor && $0.request.id == request.id
        }) {
            let known = requests[place]
            if time <= known.time + limits.requestTime {
                if known.request.digest != request.digest { throw Refusal(.requestReused) }
                return known.answer
            }
            requests.remove(at: place)
        }
        var answer = try carryOut(body)
        answer.memo = request.memo
        requests.append((actor, request, time, answer))
        for _ in 0..<2
        where requests.count > limits.requestCountMax
            || time > requests[0].time + limits.requestTime
        {
            requests.removeFirst()
        }
        return answer
    }

    private func parts(of change: ChangeAccount) -> [ControlCommandBody] {
        var parts: [ControlCommandBody] = []
        if let status = change.status { parts.append(.setAccountStatus(status)) }
        if let update = change.update { parts.append(.updateAccount(update)) }
        if let password = change.password { parts.append(.setPassword(password)) }
        if let token = change.token { parts.append(.createAccountToken(token)) }
        return parts
    }

    private mutating func change(_ change: ChangeAccount) throws(Refusal) -> ControlAnswer {
        var answer = ControlAnswer()
        for part in parts(of: change) { answer = try carryOut(part) }
        return answer
    }

    private func authorise(_ body: ControlCommandBody) throws(Refusal) {
        if actor == 0 { return }
        guard let account = accounts[actor], account.row.status == .active else {
            throw Refusal(.forbidden)
        }
        switch body {
        case .changeAccount(let change): for part in parts(of: change) { try authorise(part) }
        case .setPassword(let set) where set.account == actor: return
        case .setSecondFactor(let set) where set.account == actor: return
        case .revokeSessions(let revoke) where revoke.account == actor: return
        case .revokeAccountToken(let revoke) where revoke.account == actor: return
        case .setPushSubscription(let set): if set.account != actor { throw Refusal(.forbidden) }
        case .createAccountToken(let create):
            switch create.kind {
            case .program where create.account == actor: return
            case .accessKey where create.account == actor: return
            case .administrator where account.row.isAdministrator: return
            default: throw Refusal(.forbidden)
            }
        case .initCluster, .sweep, .registerNode, .reportNode, .advanceMove, .confirmPartitions,
            .finishPlacement, .useSecondFactor, .useRecoveryCode, .recordLogin, .createClusterKey:
            throw Refusal(.forbidden)
        default: if !account.row.isAdministrator { throw Refusal(.forbidden) }
        }
    }

    private mutating func carryOut(_ body: ControlCommandBody) throws(Refusal) -> ControlAnswer {
        switch body {
        case .initCluster: throw Refusal(.clusterExists)
        case .restoreCluster: throw Refusal(.forbidden)  // never sent here
        case .changeAlerts, .changeBackupSchedule, .changeColdStore, .changeLogins, .containAccount,
            .createTeam,
            .addRegion, .removeRegion, .provision, .recordClockConfirmation, .recordReview,
            .recordUsage,
            .updateTeam:
            throw Refusal(.malformed)  // never sent here
        case .createClusterKey(let command): create(command)
        case .raiseVersion(let command): try raise(command)
        case .putSetting(let command): try put(command)
        case .resetSetting(let command): try reset(command)
        case .sweep: sweep()
        case .registerNode(let command): try register(command)
        case .updateNode(let command): try update(command)
        case .reportNode(let command): try report(command)
        case .setNodeState(let command): try setState(command)
        case .forgetNode(let command): try forget(command)
        case .addCertificate(let command): try add(command)
        case .removeCertificate(let command): try remove(command)
        case .createToken(let command): try create(command)
        case .revokeToken(let command): try revoke(command)
        case .putZone(let command): try put(command)
        case .removeZone(let command): try remove(command)
        case .addShard(let command): try add(command)
        case .setShardState(let command): try setState(command)
        case .setShardMembers(let command): try setMembers(command)
        case .preferZone: throw Refusal(.malformed)  // never sent here
        case .placeShard(let command): try place(command)
        case .removeShard(let command): try remove(command)
        case .planMoves(let command): try plan(command)
        case .splitShard(let command): try split(command)
        case .advanceMove(let command): try advance(command)
        case .abortMove(let command): try abort(command)
        case .beginPlacement(let command): try begin(command)
        case .confirmPartitions(let command): try confirm(command)
        case .finishPlacement(let command): try finish(command)
        case .createAccount(let command): try create(command)
        case .updateAccount(let command): try update(command)
        case .setAccountStatus(let command): try setStatus(command)
        case .changeAccount(let command): try change(command)
        case .changeHold, .eraseData: throw Refusal(.malformed)  // never sent here
        case .forgetAccount(let command): try forget(command)
        case .setPassword(let command): try set(command)
        case .setSecondFactor(let command): try set(command)
        case .useSecondFactor(let command): try use(command)
        case .useRecoveryCode(let command): try use(command)
        case .revokeSessions(let command): try revoke(command)
        case .recordLogin(let command): try record(command)
        case .createAccountToken(let command): try create(command)
        case .revokeAccountToken(let command): try revoke(command)
        case .setPushSubscription(let command): try set(command)
        case .createGroup(let command): try create(command)
        case .updateGroup(let command): try update(command)
        case .removeGroup(let command): try remove(command)
        case .addMembers(let command): try add(command)
        case .removeMembers(let command): try remove(command)
        case .putDomain(let command): try put(command)
        case .removeDomain(let command): try remove(command)
        }
    }

    // MARK: Shared

    mutating func record(
        _ kind: AuditKind, _ subject: UInt64? = nil, _ name: String? = nil, _ value: UInt64? = nil
    ) -> ControlAnswer {
        trail.append((audit.count, isSelfService))
        audit.append(
            AuditRow(
                kind: kind, time: time, actor: actor, origin: origin, subject: subject, name: name,
                value: value))
        trim(countMax: 2)
        return ControlAnswer(number: subject, revision: UInt64(audit.count))
    }

    func check(_ expected: UInt64?, _ found: UInt64) throws(Refusal) {
        if let expected, expected != found { throw Refusal(.changed) }
    }

    func checked(_ name: String) throws(Refusal) -> String {
        let name = name.lowercased()
        if name.wholeMatch(of: /[a-z0-9][a-z0-9._\-]{0,62}/) == nil {
            throw Refusal(.nameMalformed)
        }
        return name
    }

    static func domain(_ name: String) -> String? {
        let name = name.lowercased()
        let label = /[a-z0-9]([a-z0-9\-]{0,61}[a-z0-9])?/
        let labels = name.split(separator: ".", omittingEmptySubsequences: false)
        let isGood = labels.allSatisfy { $0.wholeMatch(of: label) != nil }
        return isGood && name.utf8.count <= 253 ? name : nil
    }

    // MARK: The cluster

    private mutating func create(_ create: CreateClusterKey) -> ControlAnswer {
        key = key ?? create.key
        return ControlAnswer()
    }

    private mutating func raise(_ raise: RaiseVersion) throws(Refusal) -> ControlAnswer {
        if raise.version == version { return ControlAnswer() }
        if raise.version < version { throw Refusal(.versionFalls) }
        for node in nodes.values where node.state != .removed {
            if raise.version < node.versionMin || raise.version > node.versionMax {
                throw Refusal(.versionUnsupported)
            }
        }
        version = raise.version
        return record(.versionRaised, nil, nil, UInt64(version))
    }

    private mutating func put(_ put: PutSetting) throws(Refusal) -> ControlAnswer {
        guard let setting = SettingDefinition.all.first(where: { $0.name == put.name }) else {
            throw Refusal(.noSetting)
        }
        try check(put.revision, settings[put.name]?.revision ?? 0)
        let value = put.value
        let fields = [value.number != nil, value.flag != nil, value.text != nil]
        let isGood =
            switch setting.kind {
            case .count(let bounds), .byteCount(let bounds), .duration(let bounds):
                fields == [true, false, false] && bounds.contains(value.number ?? 0)
            case .flag: fields == [false, true, false]
            case .text(let max):
                fields == [false, false, true] && (value.text ?? "").utf8.count <= max
            case .choice(let words): words.contains { value == SettingValue(text: $0) }
            }
        if !isGood { throw Refusal(.settingMalformed) }
        settings[put.name] = SettingRow(
            value: value, setBy: actor, set: time, revision: revision)
        return record(.settingSet, nil, put.name, value.number)
    }

    private mutating func reset(_ reset: ResetSetting) throws(Refusal) -> ControlAnswer {
        guard SettingDefinition.all.contains(where: { $0.name == reset.name }) else {
            throw Refusal(.noSetting)
        }
        try check(reset.revision, settings[reset.name]?.revision ?? 0)
        if settings.removeValue(forKey: reset.name) == nil { return ControlAnswer() }
        return record(.settingReset, nil, reset.name)
    }

    package func number(_ setting: String) -> UInt64 {
        if let set = settings[setting]?.value.number { return set }
        return SettingDefinition.all.first { $0.name == setting }?.defaultValue.number ?? 0
    }

    private mutating func sweep() -> ControlAnswer {
        tokens = tokens.filter { $0.value.expires > time }
        for account in accounts.keys {
            let tokens = accounts[account]?.tokens ?? [:]
            accounts[account]?.tokens = tokens.filter { $0.value.expires ?? .max > time }
        }
        trim(countMax: limits.sweptAuditCount)
        return ControlAnswer()
    }

    private mutating func trim(countMax: UInt64) {
        for _ in 0..<countMax {
            guard let due = trimDue, due <= time else { return }
            let isOld = audit[trail[0].index].time + number("audit.retention") <= time
            let isCrowded = trail.count(where: \.isSelfService) > number("audit.max-entries") / 2
            trail.remove(at: trail.firstIndex { isOld || !isCrowded || $0.isSelfService } ?? 0)
        }
    }

    /// The time at which the oldest audit row is due for removal, by age or by count.
    private var trimDue: UInt64? {
        guard let first = trail.first else { return nil }
        if trail.count > number("audit.max-entries") { return 0 }
        return audit[first.index].time + number("audit.retention")
    }

    /// When the first token or audit record expires.
    package var sweepDue: UInt64? {
        let accountTokens = accounts.values.flatMap { $0.tokens.values.compactMap(\.expires) }
        return (tokens.values.map(\.expires) + accountTokens + [trimDue].compactMap(\.self)).min()
    }
}
