internal import Crypto
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// A gateway without a storage node, so that all of its calls are visible. It knows only the
/// placement that a drill tells it.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class TierGateway: @unchecked Sendable {
    static let node: UInt64 = 9

    let machine: Machine
    /// The nodes in the gateway's own zone. All others are in another site.
    let neighbors: Set<UInt64>
    var interception: ((ObservedCall) -> CallFaults.Effect?)?
    var storeInterception: ((TierFaults.Step) -> CallFaults.Effect?)?
    /// The requests since the latest `forEach` began.
    private(set) var calls: [ObservedCall] = []
    private(set) var storeRequestCount = 0
    private unowned let run: TierSimulation
    private var process: (lane: any Lane, client: StorageClient)?
    private var pendingCount = 0

    var cache: EdgeCache? { process?.client.edgeCache }

    init(_ run: TierSimulation) {
        self.run = run
        machine = Machine(name: "s\(Self.node)", simulator: run.simulator)
        neighbors = Set(run.machines.numbers.filter { _ in run.random.chance(0.35) })
        let near = Set((neighbors + [Self.node]).map { "s\($0)" })
        let distance = run.machines.network.distance
        run.machines.network.distance = { [machine] in
            guard $0 === machine || $1 === machine else { return distance?($0, $1) ?? .zero }
            return near.contains($0.name) && near.contains($1.name) ? .zero : .milliseconds(6)
        }
    }

    /// Starts a new process with the latest placement.
    func restart(cache limits: EdgeCache.Limits? = nil) {
        machine.kill()
        (interception, storeInterception) = (nil, nil)
        let process = machine.boot { _ in }
        let world = process.world(on: run.machines.network)
        let lane = process.makeLane("client", mayBlock: false)
        let disk = process.makeLane("cache", mayBlock: true)
        let client = StorageClient(
            Self.node, local: nil, on: lane,
            over: run.machines.faulty(world.messages, of: Self.node),
            byteCountMax: 16 << 20, limits: run.machines.limits.client,
            edgeCache: limits.map { EdgeCache(world.files, $0, writer: disk, readers: [disk]) },
            peerName: { _ in nil })
        self.process = (lane, client)
        learnPlacement()
        run.simulator.run(for: .milliseconds(50))
    }

    func learnPlacement() {
        var view = run.machines.view
        view.coldStore = run.cold.store(for: Self.node, clock: machine.clock)
        for node in run.machines.numbers + [Self.node] {
            view.zones[node] = node == Self.node || neighbors.contains(node) ? "here" : "there"
        }
        start { [view] in await $0.follow(view) }
    }

    private func start(_ body: @escaping @Sendable (StorageClient) async -> Void) {
        guard let (lane, client) = process else { return }
        pendingCount += 1
        lane.run {
            Task(executorPreference: lane) {
                await body(client)
                self.pendingCount -= 1
            }
        }
    }

    /// Makes a request for each chunk at once, and runs the simulation until all have ended.
    func forEach(
        _ ids: some Sequence<Digest>, isUse: Bool = false,
        _ body: @escaping @Sendable (Digest, StorageClient) async -> Void
    ) {
        (calls, storeRequestCount) = ([], 0)
        for id in ids {
            if isUse { run.noteUse(of: id) }
            start { client in await LastUse.$isRecorded.withValue(isUse) { await body(id, client) }
            }
        }
        for _ in 0..<1_000 where pendingCount > 0 { run.simulator.run(for: .milliseconds(20)) }
        if pendingCount > 0 { run.fail("a gateway's request has no answer") }
    }

    /// The holders that were asked for a chunk's bytes.
    func sources(of id: Digest) -> [Holder] {
        calls.filter { if case .read = $0.call { $0.ids == [id] } else { false } }.map(\.holder)
    }

    func effect(on call: ObservedCall) -> CallFaults.Effect? {
        calls.append(call)
        return interception?(call)
    }

    func effect(at step: TierFaults.Step) -> CallFaults.Effect? {
        storeRequestCount += 1
        return storeInterception?(step)
    }
}
