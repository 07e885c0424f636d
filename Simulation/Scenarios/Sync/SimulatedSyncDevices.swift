internal import Cluster
internal import Drive
internal import Files
internal import Identity
internal import Schema
internal import Sync
internal import SyncDevices
internal import VirtualWorld
internal import World

/// Three devices of one account, which sync a folder through the cluster's gateways. `SyncHunt`
/// supplies the users, the faults of the devices, and the checkers.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedSyncDevices: @unchecked Sendable {
    typealias Request<Answer> = @Sendable (isolated FileGateway, Caller) async throws -> Answer

    let cluster: SimulatedCluster
    private(set) var answeredCount = 0
    private let plan: Plan
    private let storage: SimulatedStorageNodes
    private let drive: UInt64
    private var random: SeededGenerator
    private var hunt: SyncHunt?
    private var requestCount = 0

    /// How long after the end of all faults the devices are expected to converge.
    private static let recoveryTime = Duration.seconds(4)
    private static let patience = 300

    private var simulator: Simulator { cluster.simulator }

    init(_ plan: Plan, _ cluster: SimulatedCluster, _ storage: SimulatedStorageNodes) {
        self.plan = plan
        self.cluster = cluster
        self.storage = storage
        drive = cluster.record.shards.drives[0]
        random = cluster.simulator.draws(for: "sync devices")
    }

    var flaw: String? {
        hunt?.world.flaw ?? (hunt?.isFinished == true ? nil : "the devices never finish")
    }

    /// Creates the folder and registers the devices, and then lets the users work.
    func begin() {
        let shards = cluster.record.shards
        let home = shards.homes[HashSlots.slot(of: drive)] ?? 0
        let slots = shards.homes.filter { $0.value == home }.keys.sorted()
        let open =
            shards.isOpen(home) ? nil : OpenSlots(first: slots[0], slotCount: UInt32(slots.count))
        serve { gateway, caller in
            if let open {
                _ = try await FileAction.openSlots(home, open)
                    .perform(on: gateway, for: caller, isHasty: false)
            }
            func keyed(_ key: String) -> Caller {
                var caller = caller
                caller.request = gateway.authenticator.idempotencyKey(key, content: [], for: caller)
                return caller
            }
            let folder = try await gateway.files.createFolder(
                "synced", in: .root(of: caller.drive), for: keyed("folder"))
            var devices: [String: UInt64] = [:]
            for name in ["A", "B", "C"] {
                devices[name] = try await gateway.files.registerDevice(
                    name, kind: "desktop", system: nil, for: keyed(name))
            }
            return (folder.id, devices)
        } answer: { [self] (result: Result<(ItemID, [String: UInt64]), any Error>) in
            switch result {
            case .success(let (folder, devices)): startHunt(in: folder, devices)
            case .failure(let error):
                simulator.note("the synced folder isn't ready: \(error)")
                simulator.schedule(after: .milliseconds(200)) { [self] in begin() }
            }
        }
    }

    /// Lets time pass until the devices have converged.
    func finish() {
        for _ in 0..<Self.patience where hunt?.isFinished != true {
            simulator.run(for: .seconds(1))
        }
        guard let coverage = hunt?.coverage else { return }
        if coverage[.converged] > 0 { cluster.record.coverage.note(.syncConverged) }
        if coverage[.conflictedCopy] > 0 { cluster.record.coverage.note(.syncConflictedCopy) }
        if coverage[.mergedText] > 0 { cluster.record.coverage.note(.syncMergedText) }
    }

    func end() { hunt.take()?.world.end() }

    /// Runs a request on any gateway, and answers once. It fails if the gateway dies.
    func serve<Answer: Sendable>(
        _ request: @escaping Request<Answer>, answer: @escaping (Result<Answer, any Error>) -> Void
    ) {
        let reply = Reply(answer)
        let gateway = storage.gateways.sorted { $0.key < $1.key }.map(\.value)
            .randomElement(using: &random)
        var caller = storage.accounts.caller(cluster.record.shards.owner(of: drive))
        // A unique address makes each command's bytes unique, so checkers can tell commands apart.
        requestCount += 1
        caller.actor.address = "request \(requestCount)"
        gateway?.run { [self, caller] gateway in
            do {
                reply.give(.success(try await request(gateway, caller)))
                answeredCount += 1
            } catch { reply.give(.failure(error)) }
        }
        watch(gateway, reply)
    }

    private func watch<Answer>(_ gateway: FileGateway?, _ reply: Reply<Answer>) {
        simulator.schedule(after: .milliseconds(300)) { [self] in
            guard reply.answer != nil else { return }
            if let gateway, gateway.process.endedAt == nil { return watch(gateway, reply) }
            reply.give(.failure(ServerError(.unavailable, "the gateway is down")))
        }
    }

    private func startHunt(in folder: ItemID, _ ids: [String: UInt64]) {
        let world = SyncWorld(simulator) { [unowned self] device in
            ClusterConnection(from: device, id: ids[device.name]!, to: folder, through: self)
        }
        for device in world.devices {
            device.settings.device.id = "\(ids[device.name]!)"
            device.settings.longPollTime = .seconds(5)
        }
        var huntPlan = HuntPlan(seed: plan.seed)
        huntPlan.phaseCount = 1
        huntPlan.stepCount = Int(plan.healAt / .milliseconds(60))
        huntPlan.pauseMax = .milliseconds(500)
        huntPlan.quietTime = nil
        // Each second costs the cluster's events.
        huntPlan.faults.removeAll { $0 == .slowNetwork }
        let hunt = SyncHunt(huntPlan, in: world)
        hunt.isServerHealthy = { [cluster] in
            cluster.healedAt.map { cluster.simulator.now > $0 + Self.recoveryTime } ?? false
        }
        self.hunt = hunt
        hunt.start()
    }

    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class Reply<Answer>: @unchecked Sendable {
        private(set) var answer: ((Result<Answer, any Error>) -> Void)?

        init(_ answer: @escaping (Result<Answer, any Error>) -> Void) { self.answer = answer }

        func give(_ result: Result<Answer, any Error>) { answer.take()?(result) }
    }
}
