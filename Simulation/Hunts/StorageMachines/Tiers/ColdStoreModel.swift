internal import Crypto
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// The control group's record of the cold store.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ColdStoreModel: @unchecked Sendable {
    private(set) var bucket: SimulatedBucket?
    private(set) var isRemoving = false
    private(set) var loss: String?
    var verification: ColdVerification?
    var everCold: Set<Digest> = []
    /// The clients of the running processes.
    var clients: [UInt64: ColdBucket] = [:]
    private var number: UInt64 = 0
    private unowned let run: TierSimulation

    init(_ run: TierSimulation) { self.run = run }

    var isAccepting: Bool { bucket != nil && !isRemoving }

    func wasCold(_ id: Digest) -> Bool { everCold.contains(id) }

    func objects(of id: Digest) -> [String] {
        guard let bucket else { return [] }
        return bucket.puts.filter { $1.id == id && bucket.contents[$0] != nil }.keys.sorted()
    }

    /// Adds a store, begins its removal, or cancels that.
    func toggle() {
        if bucket == nil {
            (bucket, clients, number) = (SimulatedBucket(run), [:], number + 1)
        } else {
            isRemoving.toggle()
        }
        run.note(isRemoving ? "cold store removing" : "cold store on")
        run.machines.beginEpoch()
    }

    func store(for node: UInt64, clock: (any Clock)?) -> ColdStore? {
        guard let bucket, let clock else { return nil }
        let client =
            clients[node]
            ?? ColdBucket(
                SimulatedBucket.Connection(bucket: bucket, node: node), key: bucket.key,
                clock: clock,
                random: { [self] in
                    (0..<$0).map { _ in UInt8(truncatingIfNeeded: run.random.next()) }
                })
        clients[node] = client
        var store = ColdStore(number: number, bucket: client) { [self, number] in
            number == self.number && apply($0, from: node)
        }
        (store.isRemoving, store.loss, store.verification) = (isRemoving, loss, verification)
        return store
    }

    func verify() {
        run.note("cold store verified")
        verification = ColdVerification(number: (verification?.number ?? 0) + 1, percent: 100)
        run.machines.publishPlacement()
    }

    private func apply(_ step: ChangeColdStoreStep, from node: UInt64) -> Bool {
        guard let bucket else { return false }
        let view = run.machines.view
        switch step {
        case .forget(let forget):
            guard isRemoving, forget.epoch == view.epoch, view.next == nil else { return false }
            let listed = bucket.listingTimes[node] ?? Instant(nanoseconds: 0)
            for member in view.current.members
            where !run.calls.wasTold(view.epoch, member.node, by: listed) {
                run.fail(
                    "the cold store is found empty before s\(member.node) knows of its removal")
            }
            (self.bucket, isRemoving, loss, verification) = (nil, false, nil, nil)
            run.note("cold store forgotten")
            run.ledger.checkDurability("after the cold store's removal")
            run.machines.beginEpoch()
        case .loss(let found):
            run.simulator.note("s\(node) reports: \(found.text)")
            loss = found.text
            if !run.allNames.contains(where: {
                found.text.contains("\($0)") && run.maySeemLost($0)
            }) {
                run.fail("s\(node) reports a loss that hasn't happened: \(found.text)")
            }
        case .verdict(let verdict):
            guard var open = verification, open.finished == nil,
                open.number == verdict.verification,
                verdict.epoch == view.epoch, view.next == nil
            else { return true }
            open.verdicts =
                open.verdicts.filter { $0.epoch == view.epoch && $0.node != node } + [verdict]
            if open.verdicts.count == view.current.members.count {
                open.finished = run.simulator.now.nanoseconds
                loss = open.verdicts.allSatisfy { $0.lostCount == 0 } ? nil : "chunks are lost"
            }
            verification = open
        default: return false
        }
        run.machines.publishPlacement()
        return true
    }
}
