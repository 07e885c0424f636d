package import Raft
internal import Replication
internal import Schema

extension ClusterBackgroundTasks {
    /// Starts the reconciler, which manages the memberships of groups. Called once.
    package func beginReconciling(_ settings: GroupReconciler.Settings) {
        precondition(reconciler == nil, "one reconciler")
        let identity = host.assumeIsolated { $0.identity }
        reconciler = GroupReconciler(identity.node, identity.incarnation, settings)
        balancer = ShardBalancer(settings.shards)
    }

    package nonisolated func voters(wantedIn group: UInt64) -> NodeSet? {
        assumeIsolated { $0.reconciler?.assignment?.voters(of: group) }
    }

    package nonisolated func hosts(of group: UInt64) -> NodeSet {
        assumeIsolated { tasks in
            if group == StateMachineFactory.control {
                let leaders = tasks.host.assumeIsolated { $0.controlPeers }
                if !leaders.isEmpty { return leaders }
            }
            let recorded = tasks.reconciler?.map?.shards[group]?.members ?? []
            return NodeSet(recorded.map { NodeID($0.node) }).union(voters(wantedIn: group) ?? [])
        }
    }

    package nonisolated func preferredLeaders(of group: UInt64) -> NodeSet {
        assumeIsolated { tasks in
            guard let map = tasks.reconciler?.map, let zone = map.shards[group]?.preferredZone
            else { return [] }
            return NodeSet(map.nodes.filter { $0.row.zone == zone }.map { NodeID($0.node) })
        }
    }

    func reconcile() {
        guard reconciler != nil else { return }
        let changes = changes
        step(.look(host.assumeIsolated { $0.view(changes) }))
        let isOutside = reconciler?.isOutside == true
        host.assumeIsolated { $0.isOutside = isOutside }
        balanceShards()
    }

    private func step(_ input: GroupReconciler.Input) {
        var effects = GroupReconciler.Effects()
        reconciler?.step(input, into: &effects)
        if let question = effects.ask { ask(.tables(question)) }
        for step in effects.steps { carryOut(step) }
    }

    private func carryOut(_ step: GroupReconciler.Step) {
        if case .command(let body) = step { return ask(.command(body)) }
        let whenDone: ReplicaHost.Completion = { [weak self] error in
            self?.assumeIsolated { $0.ended(step, error) }
        }
        host.assumeIsolated { $0.carryOut(step, whenDone: whenDone) }
    }

    /// The reconciler reconsiders a refused step at its next check.
    private func ended(_ step: GroupReconciler.Step, _ error: GroupError?) {
        if error == nil { tell(step) }
        self.step(.ended(step))
    }

    func tell(_ step: GroupReconciler.Step) {
        var text = "\(step)"
        // Log only the command's name, because the audit log has its fields.
        if case .command(let body) = step { text = String("\(body)".prefix { $0 != "(" }) }
        host.assumeIsolated { $0.tell(.done("cluster maintenance: \(text)")) }
    }

    func reconcilerAnswered(_ question: ReconcilerRequest, _ bytes: [UInt8]?) {
        switch question {
        case .command(let body):
            let answer = bytes.flatMap { decoded(ControlAnswer.self, $0) }
            if let answer, answer.refused == nil { tell(.command(body)) }
            step(.ended(.command(body)))
        case .tables(let asked):
            let answer = bytes.flatMap { decoded(ControlQueryAnswer.self, $0)?.answer }
            switch (asked, answer) {
            case (.nodes, .nodes(let answer)): step(.nodes(answer))
            case (.shards, .shards(let answer)): step(.shards(answer))
            case (.settings, .settings(let answer)): step(.settings(answer))
            default: step(.nodes(nil))
            }
        }
    }
}

extension ReplicaHost {
    /// Also updates `tablesIndex`.
    fileprivate func view(_ changes: ControlChanges?) -> GroupReconciler.View {
        let control = status(of: StateMachineFactory.control)
        let own = control.flatMap { status in
            status.leader == nil
                ? nil
                : changes?.machinesIndex(at: status.applied.rawValue) ?? status.applied.rawValue
        }
        tablesIndex = control?.role == .leader ? own : nil
        let reached = connectedPeers
        var replicas: [UInt64: GroupReconciler.View.Replica] = [:]
        let unavailable = groupsUnavailable
        for group in localGroups where !unavailable.contains(group) {
            guard let status = status(of: group) else { continue }
            let configuration = status.membership.configuration
            replicas[group] = GroupReconciler.View.Replica(
                hasLeader: status.leader != nil, members: configuration.members,
                membershipIndex: status.membershipIndex,
                led: ClusterView.Group(status, reached: reached))
        }
        // Report replicas that are being created, removed or rebuilt as healthy, so that the
        // reconciler leaves them alone.
        for group in unavailable {
            replicas[group] = GroupReconciler.View.Replica(hasLeader: true, members: [])
        }
        return GroupReconciler.View(
            now: now, applied: LogIndex(own ?? tablesIndexHeard ?? 0),
            reached: reached, replicas: replicas)
    }

    fileprivate func carryOut(_ step: GroupReconciler.Step, whenDone: @escaping Completion) {
        switch step {
        case .create(let group, let isFirst):
            do {
                let own = Member(identity.node, incarnation: identity.incarnation)
                let founding = isFirst ? try Membership(voters: [own]) : nil
                createGroup(group, founding: founding, whenDone: whenDone)
            } catch {
                preconditionFailure("one voter is a configuration: \(error)")
            }
        case .clear(let group): removeGroup(group, evenIfMember: true, whenDone: whenDone)
        case .change(let group, let voters, let learners, let plannedOn):
            changeMembership(
                group,
                MembershipPlan(
                    plannedOn: plannedOn, voters: voters.map { Member($0) },
                    learners: learners.map { Member($0) }), whenDone: whenDone)
        case .handOver(let group, let heirs):
            transferLeadership(group, toOneOf: heirs, whenDone: whenDone)
        case .command: preconditionFailure("for the control group, not for this node")
        }
    }
}
