internal import Raft
package import Replication
internal import Requests
internal import Schema

extension ClusterBackgroundTasks: ReplicaHostHooks, ResponseReceiver {
    package nonisolated func applied(_ group: UInt64) {
        assumeIsolated { tasks in
            tasks.checkSoon(group)
            tasks.sendNotification(of: group)
        }
    }

    package nonisolated func leads(_ group: UInt64) {
        assumeIsolated { tasks in
            tasks.checkSoon(group)
            tasks.resetNotifications(of: group)
        }
    }

    /// Schedules a check of the group's tasks. Skips the key-value group, which has no tasks and
    /// should stay idle.
    private func checkSoon(_ group: UInt64) {
        if group != StateMachineFactory.map { due.insert(group) }
    }

    package nonisolated func ticked() {
        assumeIsolated { tasks in
            tasks.whenTicked?(tasks.host.assumeIsolated { $0.isIdle })
            tasks.begin()
        }
    }

    private var tick: Int { host.assumeIsolated { $0.tick } }

    /// Sweeps are due by the group's proven date, which may differ from the clocks'.
    func time(of group: UInt64) -> UInt64 { host.assumeIsolated { $0.time(of: group) } }

    private func begin() {
        sendDueNotifications()
        let (tick, isStopping) = host.assumeIsolated { ($0.tick, $0.isStopping) }
        guard !isStopping else { return due = [] }
        // Don't check on every tick: a busy group changes all the time, and each check costs a few
        // reads.
        guard tick >= checkTick else { return }
        checkTick = tick + Self.checkTicks
        reconcile()
        guard slots != nil else { return due = [] }
        for group in takeDue(tick: tick) {
            guard host.assumeIsolated({ $0.leads(group) }) else {
                led[group] = nil
                continue
            }
            check(group)
        }
    }

    private func check(_ group: UInt64) {
        let known = led[group] ?? LeaderTasks(leadership: nextNumber())
        led[group] = known
        if !known.isSweeping, tick >= known.sweepTick {
            led[group]?.isSweeping = true
            led[group]?.sweepCount = 0
            ask(.due, for: group)
        }
        if known.outbox.isUnderWay || known.mover.isUnderWay {
            led[group]?.isStale = true
        } else if group == StateMachineFactory.control {
            led[group]?.mover.countMax = reconciler?.map?.moveCountMax ?? SlotMover.largeCountMax
            step(group, mover: .begin)
        } else {
            step(group, outbox: .begin)
        }
    }

    private func ask(_ question: Question, for group: UInt64) {
        guard let leadership = led[group]?.leadership else { return }
        if case .deliver(let delivery, _, _) = question, mightLeaveRegion(delivery, of: group) {
            refreshSlots(for: group)
            return step(group, outbox: .delivered(delivery, isDone: false))
        }
        ask(PendingRequest(group: group, leadership: leadership, question: question))
    }

    /// Sends a request of the reconciler to the control group.
    func ask(_ question: ReconcilerRequest) {
        ask(
            PendingRequest(
                group: StateMachineFactory.control, leadership: 0, question: .reconciler(question)))
    }

    func ask(_ asked: PendingRequest) {
        let (slots, ticket) = (slots, nextNumber())
        self.asked[ticket] = asked
        host.assumeIsolated { host in
            // Limit the size of a piece of a moving slot, so that it fits into one command along
            // with the command's other fields.
            let request = GroupRequest(
                asked.question, for: asked.group, slots,
                byteCountMax: host.settings.raft.commandByteCountMax / 2)
            host.ask(request, ticket: ticket, client: self)
        }
    }

    package nonisolated func answered(_ ticket: UInt64, _ answer: Answer) {
        assumeIsolated { $0.take(answer, to: ticket) }
    }

    private func take(_ answer: Answer, to ticket: UInt64) {
        guard let asked = asked.removeValue(forKey: ticket) else { return }
        let (group, leadership, question) = (asked.group, asked.leadership, asked.question)
        if case .slots = question { isRefreshingSlots = false }
        guard !host.assumeIsolated({ $0.hasFailed }) else { return }
        var bytes: [UInt8]?
        if case .done(let answer) = answer { bytes = answer }
        if case .reconciler(let question) = question { return reconcilerAnswered(question, bytes) }
        if case .balancer(let request) = question { return balancerAnswered(request, bytes) }
        guard led[group]?.leadership == leadership else { return }
        switch question {
        case .reconciler, .balancer: break
        case .due, .sweep: swept(group, question, bytes)
        case .deliveries:
            var found: DeliveriesAnswer?
            // Ignore the outbox page if the group was recovered since the request, because a
            // recovery may reuse sequence numbers.
            if let bytes, led[group]?.epoch == epoch(of: group),
                case .deliveries(let answer) = decoded(ShardQueryAnswer.self, bytes)?.answer
            {
                found = answer
            }
            step(group, outbox: .looked(found))
        case .deliver(let delivery, _, _):
            step(group, outbox: outcome(of: delivery, bytes, for: group))
        case .clear(let delivery):
            let isDone = bytes.flatMap { decoded(DriveAnswer.self, $0) }.map { $0.refused == nil }
            step(group, outbox: .cleared(delivery, isDone: isDone ?? false))
        case .moves:
            var found: MovesAnswer?
            if let bytes, case .moves(let answer) = decoded(ControlQueryAnswer.self, bytes)?.answer
            {
                found = answer
            }
            step(group, mover: .looked(found))
        case .move(let ask):
            step(group, mover: .answered(ask.move, reply(to: ask, bytes)))
        case .slots:
            if let bytes, case .slots(let answer) = decoded(ControlQueryAnswer.self, bytes)?.answer
            {
                slots?.take(answer)
            }
        }
    }

    private func isOver(_ group: UInt64, hasFailed: Bool) {
        guard let known = led[group] else { return }
        led[group]?.isStale = false
        if hasFailed {
            tryAgain(group)
        } else if known.isStale {
            due.insert(group)
        }
    }

    private func tryAgain(_ group: UInt64) {
        again[group] = again[group] ?? tick + Self.pauseTicks
    }

    // MARK: Sweeping

    private func swept(_ group: UInt64, _ question: Question, _ bytes: [UInt8]?) {
        let isControl = group == StateMachineFactory.control
        var due: UInt64?
        switch (question, bytes) {
        case (.sweep, .some): return ask(.due, for: group)
        case (.due, let bytes?) where isControl:
            guard case .due(let answer) = decoded(ControlQueryAnswer.self, bytes)?.answer else {
                break
            }
            due = answer.due
        case (.due, let bytes?):
            guard case .due(let answer) = decoded(ShardQueryAnswer.self, bytes)?.answer else {
                break
            }
            due = answer.due
        case (.sweep, nil) where host.assumeIsolated({ $0.isInconsistent(group) }):
            led[group]?.sweepTick = tick + Self.inconsistencyPauseTicks
        default: tryAgain(group)
        }
        led[group]?.sweepDue = due
        let count = led[group]?.sweepCount ?? 0
        guard let due, due <= time(of: group) else {
            led[group]?.isSweeping = false
            return
        }
        guard count < Self.sweepCountMax else {
            led[group]?.isSweeping = false
            led[group]?.sweepDue = nil
            return tryAgain(group)
        }
        led[group]?.sweepCount = count + 1
        ask(.sweep, for: group)
    }

    // MARK: Deliveries

    private func step(_ group: UInt64, outbox input: OutboxDelivery.Input) {
        var effects = OutboxDelivery.Effects()
        led[group]?.outbox.step(input, into: &effects)
        if effects.isOver {
            isOver(group, hasFailed: led[group]?.outbox.hasFailed ?? false)
        }
        if let look = effects.look {
            led[group]?.epoch = epoch(of: group)
            ask(.deliveries(look), for: group)
        }
        let series = Self.series(of: group, in: led[group]?.epoch ?? 0)
        for delivery in effects.deliver {
            ask(.deliver(delivery, series: series, after: nil), for: group)
        }
        for resumption in effects.resume {
            ask(
                .deliver(resumption.delivery, series: series, after: resumption.after), for: group)
        }
        for delivery in effects.clear { ask(.clear(delivery), for: group) }
    }

    /// Whether an outdated slot map could send a region's delivery to the default region.
    private func mightLeaveRegion(_ delivery: Delivery, of group: UInt64) -> Bool {
        let isInDefaultRegion = reconciler?.map?.shards[group].map { $0.region == nil } ?? false
        return !isInDefaultRegion && slots?.staysInRegion(delivery.target) == false
    }

    private func epoch(of group: UInt64) -> UInt16 { host.assumeIsolated { $0.epoch(of: group) } }

    private func outcome(
        of delivery: Delivery, _ bytes: [UInt8]?, for group: UInt64
    ) -> OutboxDelivery.Input {
        guard let answer = bytes.flatMap({ decoded(DriveAnswer.self, $0) }) else {
            refreshSlots(for: group)
            return .delivered(delivery, isDone: false)
        }
        switch answer.refused?.code {
        case nil: return .delivered(delivery, isDone: true)
        case .deliveryGap:
            let last = DeliveryPlace(
                series: answer.refused?.value ?? 0, sequence: answer.refused?.limit ?? 0)
            return .refused(delivery, last)
        case .slotMoved:
            if let shard = answer.refused?.value {
                slots?.learn(delivery.target, isIn: shard)
            }
        case .slotElsewhere: refreshSlots(for: group)
        default: break
        }
        return .delivered(delivery, isDone: false)
    }

    private func refreshSlots(for group: UInt64) {
        guard !isRefreshingSlots else { return }
        isRefreshingSlots = true
        ask(.slots, for: group)
    }

    // MARK: Moves

    private func step(_ group: UInt64, mover input: SlotMover.Input) {
        var effects = SlotMover.Effects()
        led[group]?.mover.step(input, into: &effects)
        if effects.isOver, let mover = led[group]?.mover {
            if mover.isUnfinished { due.insert(group) }
            isOver(group, hasFailed: mover.hasFailed)
        }
        if let look = effects.look { ask(.moves(look), for: group) }
        for ask in effects.asks { self.ask(.move(ask), for: group) }
    }

    private func reply(to ask: SlotMover.SlotMoveStepRequest, _ bytes: [UInt8]?) -> SlotMover.Reply
    {
        guard let bytes else { return .failed }
        switch ask.question {
        case .advance:
            return decoded(ControlAnswer.self, bytes)?.moveState.map { .state($0) } ?? .failed
        case .step, .copy:
            return decoded(DriveAnswer.self, bytes)?.slot.map { .slot($0) } ?? .failed
        case .export:
            guard case .export(let answer) = decoded(ShardQueryAnswer.self, bytes)?.answer else {
                return .failed
            }
            return .exported(answer)
        }
    }
}
