internal import Crypto
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Checks the calls between storage nodes. A loss needs a broken rule and bad luck; these checks
/// need only the broken rule.
///
/// 1. A node asks for a removal only if it has condemned the piece, and has afterwards had all
///    holders of the wanted form confirm theirs, or has written an object. The placement was stable.
/// 2. A holder refuses callers with an older epoch, and gives no list under a newer one.
/// 3. A holder's answers agree with its disks.
/// 4. Each piece that is sent has the right bytes.
final class CallChecker {
    /// What one node has learned about one chunk.
    struct Evidence {
        /// When the node received each mark's number.
        var marks: [Holder: [UInt64: Instant]] = [:]
        /// When it asked for the latest successful confirmation.
        var confirmations: [Holder: Instant] = [:]
        /// The start of the latest write of an object that a listing has confirmed.
        var objectPutAt: Instant?
        /// When it asked the shards, and they found no reference.
        var unreferencedTimes: [Instant] = []
    }

    /// A placement that has applied alone.
    struct Epoch {
        let view: PlacementView
        let since: Instant
        let acceptsCold: Bool
    }

    unowned let run: TierSimulation
    var epochs: [UInt64: Epoch] = [:]
    /// When each node was told each epoch.
    var news: [UInt64: [(epoch: UInt64, time: Instant)]] = [:]
    /// When each node had certainly adopted each epoch.
    var adoptions: [UInt64: [(epoch: UInt64, time: Instant)]] = [:]
    private var evidence: [UInt64: [Digest: Evidence]] = [:]

    private var ledger: PieceLedger { run.ledger }

    init(_ run: TierSimulation) { self.run = run }

    subscript(node: UInt64, id: Digest) -> Evidence {
        get { evidence[node]?[id] ?? Evidence() }
        set { evidence[node, default: [:]][id] = newValue }
    }

    func wasTold(_ epoch: UInt64, _ node: UInt64, by time: Instant) -> Bool {
        news[node]?.contains { $0.epoch >= epoch && $0.time <= time } == true
    }

    /// Whether all these holders have confirmed their pieces to the node. Its calls to itself may be
    /// invisible.
    func isConfirmed(_ id: Digest, at holders: [Holder], to node: UInt64, since time: Instant)
        -> Bool
    {
        !holders.isEmpty
            && holders.allSatisfy { holder in
                run.hasLocalCalls && holder.node == node
                    ? ledger[id, holder].live.wasSometime(since: time)
                    : self[node, id].confirmations[holder].map { $0 >= time } == true
            }
    }

    // MARK: Calls

    func check(_ call: ObservedCall, body: [UInt8]) {
        switch call.call {
        case .store(let store):
            let (content, kind) = (run.content(of: call.ids[0]), call.holder.kind)
            let places = stride(from: body.count - 1, through: 0, by: -1 - body.count / 100)
            guard store.byteCount == content.byteCount(of: kind),
                places.allSatisfy({ body[$0] == content.byte(at: Int(store.offset) + $0, of: kind) }
                )
            else {
                return run.fail(
                    "\(call.holder) of chunk \(content.id.short) is sent with wrong bytes")
            }
        case .deleteChunks(let deletion):
            for (id, number) in zip(call.ids, deletion.numbers.numbers(of: 8)) {
                let known = self[call.caller, id]
                let due = known.marks[call.holder]?[number].map {
                    $0 + run.settings.condemnedTime + run.clockSkew
                }
                if let due, known.unreferencedTimes.contains(where: { $0 >= due }) { continue }
                run.fail(
                    "s\(call.caller) deletes chunk \(id.short) without asking the shards after the grace period"
                )
            }
        case .remove(let removal):
            for (id, number) in zip(call.ids, removal.numbers.numbers(of: 8)) {
                ledger[id, call.holder].quotedMarks.insert(number)
                guard let reason = objection(toRemoving: id, number, removal.epoch, call) else {
                    continue
                }
                run.fail("s\(call.caller) removes \(call.holder) of chunk \(id.short) \(reason)")
            }
        default: break
        }
    }

    /// Checks invariant 1.
    private func objection(
        toRemoving id: Digest, _ number: UInt64, _ epoch: UInt64, _ call: ObservedCall
    ) -> String? {
        let known = self[call.caller, id]
        guard let marked = known.marks[call.holder]?[number] else {
            return "with a number that it hasn't received"
        }
        guard let epoch = epochs[epoch], epoch.since <= marked else {
            return "while the placement changes"
        }
        if epoch.acceptsCold, known.objectPutAt.map({ $0 >= marked }) == true { return nil }
        let view = epoch.view
        let isStray = !view.expectedHolders(of: id, call.holder.code).contains(call.holder)
        let wanted = view.forms.filter { code in
            isStray
                || code != call.holder.code && code == view.code && (code == nil || view.mayCode)
        }
        return wanted.contains {
            isConfirmed(id, at: view.expectedHolders(of: id, $0), to: call.caller, since: marked)
        }
            ? nil : "although the wanted form wasn't confirmed after the condemnation"
    }

    // MARK: Replies

    func check(_ reply: StorageReplyReply, to call: ObservedCall, isDelivered: Bool) {
        let (holder, since) = (call.holder, call.sentAt)
        if case .failed(let failure) = reply {
            if failure.code == .missing, let id = call.ids.first { requireAbsent(id, call) }
            return
        }
        let served = earliestEnd(of: call, reply)
        if let epoch = call.epoch,
            adoptions[holder.node]?.contains(where: { $0.epoch > epoch && $0.time < served })
                == true
        {
            run.fail("s\(holder.node) serves a caller with the old epoch \(epoch)")
        }
        switch (call.call, reply) {
        case (.store, .done): requireLive(call.ids[0], call)
        case (.condemn, .numbers(let marks)) where isDelivered:
            for (id, number) in zip(call.ids, marks.numbers.numbers(of: 8)) {
                self[call.caller, id].marks[holder, default: [:]][number] = run.simulator.now
            }
        case (_, .lengths(let lengths)):
            for (id, length) in zip(call.ids, lengths.byteCounts.numbers(of: 4))
            where length != UInt32.max {
                requireLive(id, call)
                guard case .confirm = call.call else { continue }
                if !ledger[id, holder].intact.wasSometime(since: since) {
                    run.fail("the damaged \(holder) of chunk \(id.short) is confirmed")
                }
                let latest = max(since, self[call.caller, id].confirmations[holder] ?? since)
                if isDelivered { self[call.caller, id].confirmations[holder] = latest }
            }
        case (.describe, .state(let state)) where state.byteCount == nil && state.deleted == nil:
            requireAbsent(call.ids[0], call)
        case (.listPieces(let request), .pieces(let list)): check(list, request, call)
        default: break
        }
    }

    /// A call that has needed a stalled disk ends after the stall.
    private func earliestEnd(of call: ObservedCall, _ reply: StorageReplyReply) -> Instant {
        guard let stall = run.disks(of: call.holder.node).first?.stall, stall.contains(call.sentAt)
        else { return call.sentAt }
        let hasNeededDisk =
            switch (call.call, reply) {
            case (.store, .done): true
            case (.condemn, .numbers(let marks)): marks.numbers.contains { $0 != 0 }
            case (.confirm, .lengths(let lengths)): lengths.byteCounts.contains { $0 != 255 }
            default: false
            }
        return hasNeededDisk ? stall.upperBound : call.sentAt
    }

    private func requireAbsent(_ id: Digest, _ call: ObservedCall) {
        guard
            ledger[id, call.holder].intact.wasAlways(since: call.sentAt)
                || run.disks(of: call.holder.node).contains(where: {
                    $0.isAbsent(since: call.sentAt)
                })
        else { return }
        run.fail("\(call.holder) of chunk \(id.short) is called missing, but may be on a disk")
    }

    private func requireLive(_ id: Digest, _ call: ObservedCall) {
        guard !ledger[id, call.holder].live.wasSometime(since: call.sentAt) else { return }
        run.fail("\(call.holder) of chunk \(id.short) is confirmed, but is absent or condemned")
    }

    private func check(_ list: PieceList, _ request: ListPieces, _ call: ObservedCall) {
        let holder = call.holder
        if !wasTold(request.epoch, holder.node, by: run.simulator.now) {
            run.fail("s\(holder.node) lists its pieces before it knows epoch \(request.epoch)")
        }
        let items = list.pieces.items(of: 41)
        let ids = items.map { Digest(array: Array($0.prefix(Digest.byteCount))) }
        for (id, item) in zip(ids, items) where item[40] == 0 { requireLive(id, call) }
        guard holder.node != run.victim, holder.node != ledger.unreliableNode else { return }
        let after = request.after.map { Digest(bytes: $0.bytes) }
        let last = list.hasMore ? ids.last : request.through.map { Digest(bytes: $0.bytes) }
        for id in run.names
        where (after.map { $0 < id } ?? true) && id <= last ?? id && !ids.contains(id) {
            guard ledger[id, holder].held.wasAlways(since: call.sentAt) else { continue }
            run.fail("a list leaves out \(holder) of chunk \(id.short)")
        }
    }
}
