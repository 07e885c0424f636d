package import KeyValue
package import Schema

/// The state machine of group 0, which holds the cluster's membership and metadata. It stores nodes
/// with their tokens and zones, shards and their slots, and the placement of chunks. It also stores
/// accounts and their groups, settings, the format version, and an audit trail.
///
/// The caller passes in commands in log order, each with the group's time and the current rows. The
/// state machine changes the rows and returns an answer. It keeps no state between commands, so a
/// replica may stop and resume between any two of them. The first command of a cluster is
/// `InitCluster`.
///
/// 1. The same rows, command and time give the same rows and the same answer, on every replica.
/// 2. A command is applied completely, or refused with a reason and without effect. Any bytes may
///    arrive as a command.
/// 3. If the store fails, the command ends with an error and has changed nothing.
/// 4. The rows at that moment decide whether an actor may give a command.
///
/// Each feature has a folder and an extension of `Transaction`. `ControlKeys` defines the keys of
/// rows, `ControlLimits` has the limits, and `Setting` lists the settings.
package struct Control: Sendable {
    package let limits: ControlLimits

    package init(limits: ControlLimits = ControlLimits()) {
        self.limits = limits
    }

    package func with(_ context: DateContext) -> Control {
        var limits = limits
        limits.dateContext = context
        return Control(limits: limits)
    }

    /// Takes an encoded `ControlCommand`, and answers with an encoded `ControlAnswer`.
    package func apply(
        _ command: ArraySlice<UInt8>, time: UInt64, to state: inout some StateMachineRows
    ) throws(StoreError) -> [UInt8] {
        var reach = Reach()
        return try apply(command, time: time, to: &state, reach: &reach)
    }

    /// What a command may have changed.
    package struct Reach: Sendable {
        /// False for a login that leaves all existing tokens as they are.
        package var rights = true
        /// Nodes, shards, placement, settings or the format version.
        package var machines = true

        package init() {}
    }

    package func apply(
        _ command: ArraySlice<UInt8>, time: UInt64, to state: inout some StateMachineRows,
        reach: inout Reach
    ) throws(StoreError) -> [UInt8] {
        guard let command = decoded(ControlCommand.self, command) else { return Self.malformed }
        let (answer, changes, endsToken) = try executed(command, time: time, on: state)
        reach.machines = changes?.hasKey(where: ControlKeys.concernsMachines) ?? false
        switch command.body {
        case .createAccountToken, .recordLogin, .useSecondFactor: reach.rights = endsToken
        case .changeAccount(let change) where change == ChangeAccount(token: change.token):
            reach.rights = endsToken
        case .changeLogins(let change):
            let result: LoginResult? =
                switch change.step {
                case .passkeyLogin(let login): login.result
                case .providerLogin(let login): login.result
                default: nil
                }
            guard case .start = result?.effect else { break }
            reach.rights = endsToken || changes?.hasKey(where: ControlKeys.grantsRights) == true
        case .raiseVersion: reach.machines = true
        default: break
        }
        // An answer that exceeds its limits is a bug. It fails the command instead of crashing the
        // cluster.
        guard let bytes = try? answer.encoded() else { return Self.malformed }
        try changes?.add(to: &state)
        return bytes
    }

    private static let malformed = encoded(ControlAnswer(refused: .malformed))

    package func apply(
        _ command: ControlCommand, time: UInt64, to state: inout some StateMachineRows
    ) throws(StoreError) -> ControlAnswer {
        let (answer, changes, _) = try executed(command, time: time, on: state)
        // This is the only place where a command's changes are written to the state.
        try changes?.add(to: &state)
        return answer
    }

    /// Runs a command, and returns its answer and its changes.
    private func executed(
        _ command: ControlCommand, time: UInt64, on state: any StoreReader
    ) throws(StoreError) -> (ControlAnswer, ChangedRows?, endsToken: Bool) {
        do throws(Failure) {
            let transaction = try transaction(command, time: time, on: state)
            if let request = command.request, let known = try transaction.answer(to: request) {
                return (known, nil, false)
            }
            // The token may have ended since the gateway admitted the request.
            if let token = command.token { _ = try transaction.accountToken(token) }
            var answer = try transaction.execute(command)
            if let request = command.request {
                answer.memo = request.memo
                try transaction.keep(answer, to: request)
            }
            return (answer, try transaction.finish(), transaction.endsToken)
        } catch {
            return (ControlAnswer(refused: try error.answer()), nil, false)
        }
    }

    private func transaction(
        _ command: ControlCommand, time: UInt64, on state: any StoreReader
    ) throws(Failure) -> Transaction {
        guard case .initCluster(let initial) = command.body else {
            let transaction = try Transaction(
                actor: command.actor, origin: command.origin, time: time, limits, on: state)
            transaction.isSelfService = command.isSelfService == true
            try transaction.authorise(command.body)
            return transaction
        }
        guard command.actor == 0 else { throw refusal(.forbidden) }
        return try Transaction(
            making: initial.cluster, version: initial.node.versionMax, origin: command.origin,
            time: time, limits, on: state)
    }

    /// Takes an encoded `ControlQuery`, and answers with an encoded `ControlQueryAnswer`.
    package func answer(
        _ query: [UInt8], from state: some StoreReader, isBrief: Bool = false
    ) throws(StoreError) -> [UInt8] {
        guard let query = decoded(ControlQuery.self, query) else { return Self.malformedQuery }
        // A trial may compute a whole placement from a few rows.
        if isBrief, case .trial = query.question { throw .wouldBlock }
        let answer = ControlQueryAnswer(answer: try answer(query, from: state))
        return (try? answer.encoded()) ?? Self.malformedQuery
    }

    private static let malformedQuery = encoded(ControlQueryAnswer(answer: .refused(.malformed)))

    package func answer(
        _ query: ControlQuery, from state: some StoreReader
    ) throws(StoreError) -> ControlQueryAnswerAnswer {
        do throws(Failure) {
            // A query runs in a transaction that is never committed.
            var time: UInt64 = 0
            if case .trial(let trial) = query.question { time = trial.time }
            if case .request(let request) = query.question { time = request.time }
            let transaction = try Transaction(actor: query.actor, time: time, limits, on: state)
            try transaction.authorise(query.question)
            return try transaction.answer(query.question)
        } catch {
            return .refused(try error.answer())
        }
    }
}

extension Transaction {
    /// Two changes that are harmless alone may together lower what the cluster survives. So a
    /// command is refused if another one has come since its sender's check.
    fileprivate func execute(_ command: ControlCommand) throws(Failure) -> ControlAnswer {
        guard let checked = command.topologyRevision else { return try execute(command.body) }
        try check(checked, against: cluster.topologyRevision ?? 0, name: "topology")
        let answer = try execute(command.body)
        if let revision = answer.revision { cluster.topologyRevision = revision }
        return answer
    }

    fileprivate func execute(_ body: ControlCommandBody) throws(Failure) -> ControlAnswer {
        switch body {
        case .initCluster(let command): try initCluster(command)
        case .restoreCluster(let command): try restoreCluster(command)
        case .createClusterKey(let command): try createClusterKey(command)
        case .raiseVersion(let command): try raiseVersion(command)
        case .putSetting(let command): try putSetting(command)
        case .resetSetting(let command): try resetSetting(command)
        case .changeBackupSchedule(let command):
            try inRegion(command.region) { () throws(Failure) in try changeBackupSchedule(command) }
        case .sweep: try sweep()
        case .recordUsage(let command): try recordUsage(command)
        case .registerNode(let command): try registerNode(command)
        case .updateNode(let command): try updateNode(command)
        case .reportNode(let command): try reportNode(command)
        case .setNodeState(let command): try setNodeState(command)
        case .forgetNode(let command): try forgetNode(command)
        case .addCertificate(let command): try addCertificate(command)
        case .removeCertificate(let command): try removeCertificate(command)
        case .createToken(let command): try createToken(command)
        case .revokeToken(let command): try revokeToken(command)
        case .putZone(let command): try putZone(command)
        case .removeZone(let command): try removeZone(command)
        case .addRegion(let command): try addRegion(command)
        case .removeRegion(let command): try removeRegion(command)
        case .addShard(let command): try addShard(command)
        case .setShardState(let command): try setShardState(command)
        case .setShardMembers(let command): try setShardMembers(command)
        case .preferZone(let command): try preferZone(command)
        case .placeShard(let command): try placeShard(command)
        case .removeShard(let command): try removeShard(command)
        case .planMoves(let command): try planMoves(command)
        case .splitShard(let command): try splitShard(command)
        case .advanceMove(let command): try advanceMove(command)
        case .abortMove(let command): try abortMove(command)
        case .beginPlacement(let command):
            try inRegion(command.region) { () throws(Failure) in try beginPlacement(command) }
        case .confirmPartitions(let command):
            try inRegion(command.region) { () throws(Failure) in try confirmPartitions(command) }
        case .finishPlacement(let command):
            try inRegion(command.region) { () throws(Failure) in try finishPlacement(command) }
        case .changeColdStore(let command):
            try inRegion(command.region) { () throws(Failure) in try changeColdStore(command) }
        case .createAccount(let command): try createAccount(command)
        case .updateAccount(let command): try updateAccount(command)
        case .setAccountStatus(let command): try setAccountStatus(command)
        case .changeAccount(let command): try changeAccount(command)
        case .recordReview(let command): try recordReview(command)
        case .recordClockConfirmation(let command):
            try record(.clockConfirmed, name: command.isForced ? "forced" : nil)
        case .changeAlerts(let command): try changeAlerts(command)
        case .containAccount(let command): try containAccount(command)
        case .provision(let command): try provision(command)
        case .forgetAccount(let command): try forgetAccount(command)
        case .changeHold(let command): try changeHold(command)
        case .eraseData(let command): try eraseData(command)
        case .setPassword(let command): try setPassword(command)
        case .setSecondFactor(let command): try setSecondFactor(command)
        case .useSecondFactor(let command): try useSecondFactor(command)
        case .useRecoveryCode(let command): try useRecoveryCode(command)
        case .revokeSessions(let command): try revokeSessions(command)
        case .recordLogin(let command): try recordLogin(command)
        case .changeLogins(let command): try changeLogins(command)
        case .createAccountToken(let command): try createAccountToken(command)
        case .revokeAccountToken(let command): try revokeAccountToken(command)
        case .setPushSubscription(let command): try setPushSubscription(command)
        case .createGroup(let command): try createGroup(command)
        case .updateGroup(let command): try updateGroup(command)
        case .removeGroup(let command): try removeGroup(command)
        case .addMembers(let command): try addMembers(command)
        case .removeMembers(let command): try removeMembers(command)
        case .createTeam(let command): try createTeam(command)
        case .updateTeam(let command): try updateTeam(command)
        case .putDomain(let command): try putDomain(command)
        case .removeDomain(let command): try removeDomain(command)
        }
    }

    private func changeAccount(_ change: ChangeAccount) throws(Failure) -> ControlAnswer {
        var answer = ControlAnswer()
        for part in change.parts {
            beginPart()
            answer = try execute(part)
        }
        return answer
    }

    fileprivate func answer(
        _ question: ControlQueryQuestion
    ) throws(Failure) -> ControlQueryAnswerAnswer {
        switch question {
        case .cluster: .cluster(ClusterAnswer(cluster: cluster, regions: try regionTable()))
        case .clusterKey: .clusterKey(ClusterKeyAnswer(row: try row(at: ControlKeys.clusterKey)))
        case .backupSchedule(let query):
            .backupSchedule(
                try inRegion(query.region) { () throws(Failure) in try backupScheduleAnswer() })
        case .nodes(let query): .nodes(try nodes(query))
        case .node(let query): .nodes(try node(query))
        case .tokens(let query): .tokens(try tokens(query))
        case .zones(let query): .zones(try zones(query))
        case .shards(let query): .shards(try shards(query))
        case .slots(let query): .slots(try slots(query))
        case .moves(let query): .moves(try moves(query))
        case .placement(let query):
            .placement(
                try inRegion(query.region) { () throws(Failure) in try placementAnswer(query) })
        case .usage(let query): .usage(try usage(query))
        case .clusterUsage(let query): .clusterUsage(try clusterUsage(query))
        case .accounts(let query): .accounts(try accounts(query))
        case .account(let query): .account(try account(query))
        case .credentials(let query): .credentials(try credentials(query))
        case .identityProvider(let query): .identityProvider(try identityProvider(query))
        case .accountTokens(let query): .accountTokens(try accountTokens(query))
        case .groups(let query): .groups(try groups(query))
        case .group(let query): .groups(try group(query))
        case .members(let query): .accounts(try members(query))
        case .holds(let query): .holds(try holds(query))
        case .domains(let query): .domains(try domains(query))
        case .settings: .settings(try settings())
        case .audit(let query): .audit(try audit(query))
        case .alerts(let query): .alerts(try alerts(query))
        case .provisioned(let query): .provisioned(try provisioned(query))
        case .due: .due(ControlDueAnswer(due: try due()))
        case .request(let query):
            .request(ControlRequestAnswer(answer: try answer(to: query.request)))
        case .trial(let query): .trial(try attempt(query.command.body))
        }
    }

    private func attempt(_ body: ControlCommandBody) throws(Failure) -> ControlAnswer {
        if case .initCluster = body { throw refusal(.clusterExists) }
        return try execute(body)
    }
}

extension ChangeAccount {
    var parts: [ControlCommandBody] {
        let parts: [ControlCommandBody?] = [
            status.map { .setAccountStatus($0) }, update.map { .updateAccount($0) },
            password.map { .setPassword($0) }, token.map { .createAccountToken($0) },
        ]
        return parts.compactMap { $0 }
    }
}
