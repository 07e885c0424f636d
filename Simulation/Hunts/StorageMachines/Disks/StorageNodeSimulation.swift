internal import Chunks
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Runs one `StorageNode` under concurrent calls, disk errors and power cuts, and checks each reply
/// at the moment when it is sent. No other replica can hide a broken promise.
///
/// 1. Each reply agrees with the earlier replies about its chunks, also after a restart.
/// 2. An acknowledged chunk is durable. The power often fails right at the acknowledgement.
/// 3. A call under an older placement, after the lease, or to a failed disk doesn't succeed.
/// 4. A chunk that was corrupted in transit isn't stored.
/// 5. Every call is answered, and fails only for a reason.
/// 6. The checks of `StorageDisk` hold.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class StorageNodeSimulation: @unchecked Sendable {
    enum Phase { case absent, stored, condemned, deleted }

    /// The model of a chunk. Calls about one chunk don't overlap, except for two stores.
    final class Chunk {
        let content: ChunkContent
        /// The phases in which the chunk may be now.
        var phases: Set<Phase> = [.absent]
        /// The phases to which a restart may return it.
        var earlierPhases: Set<Phase> = [.absent]
        /// The numbers of all of its deletion marks, and how many of them a store has voided.
        var numbers: [UInt64] = []
        var voidedCount = 0
        /// Whether the last number is certain to be that of the current mark.
        var isNumberCurrent = false
        var callCount = 0

        init(_ content: ChunkContent) { self.content = content }

        func allow(_ phase: Phase) {
            phases.insert(phase)
            earlierPhases.insert(phase)
        }
    }

    /// A reply, or nil for a failure that had a reason.
    typealias Handler = (_ reply: StorageReplyReply?, _ bytes: [UInt8]) -> Void

    private struct Request {
        let chunks: [Chunk]
        /// The placement that the call has to be current in.
        let epoch: UInt64?
        /// Whether the node refused all such calls when this one was sent.
        let mustFail: Bool
        /// The failures that the handler checks itself.
        let expectedFailures: [StorageFailureCode]
        /// The number of raw bytes that the reply has in all.
        let byteCount: Int
        let handle: Handler
        var bytes: [UInt8] = []
    }

    private(set) var flaw: String?
    private(set) var counts: [String: Int] = [:]
    let simulator: Simulator
    let disk: StorageDisk
    var random: SeededGenerator
    var chunks: [Chunk]
    private(set) var connection: DirectConnection?
    /// The placement that the node follows.
    private(set) var epoch: UInt64 = 1
    private var running: (node: StorageNode, lane: any Lane)?
    private var isLeaseExpired = false
    private var hasLeaseExpired = false
    private(set) var isDiskFailed = false
    private var isMemoryShort = false
    /// When the placement, the lease or the state of the disk may last have changed.
    private var disturbedAt = Instant(nanoseconds: 0)
    private var requests: [UInt64: Request] = [:]
    private var ticketLast: UInt64 = 0
    private var stepsLeft = 0
    private let cutProbability: Double
    private let errorProbability: Double
    private let pauseMax: Duration

    init(seed: UInt64, keepsTimeline: Bool) {
        var random = SeededGenerator(seed: seed, for: "storage node")
        simulator = Simulator(seed: random.next(), keepsTimeline: keepsTimeline)
        disk = StorageDisk(
            Machine(name: "node", simulator: simulator, isEncrypted: Machine.encrypts(seed: seed)))
        let contents =
            (0..<random.pick(2, 5)).map { _ in ChunkContent(drawing: &random) }
            + ChunkContent.neighbours.shuffled(using: &random).prefix(random.pick(0, 6))
        chunks = contents.map(Chunk.init)
        cutProbability = random.pick(0, 0.03, 0.1)
        errorProbability = random.pick(0, 0, 0.02, 0.1)
        pauseMax = .microseconds(random.pick(100, 1_000, 10_000))
        self.random = random
        disk.injector.targets = disk.injector.drawTargets()
    }

    func run(stepCount: Int) {
        stepsLeft = stepCount
        disk.machine.whenDown = { [unowned self] in processEnded() }
        start()
        stepLater()
        simulator.run(for: .seconds(60))
        if !requests.isEmpty { fail("a call is never answered") }
        removePeer()
        disk.machine.plaintextFlaw.map(fail)
        disk.machine.crash()
        disk.wipe()
        simulator.end()
    }

    /// The node has to close the connection of a peer that has left the cluster.
    private func removePeer() {
        guard let (node, lane) = running else { return }
        lane.run { node.assumeIsolated { $0.closeRemovedPeers { _ in false } } }
        simulator.run(for: .seconds(1))
        if connection?.isOpen == true { fail("a removed peer stays connected") }
    }

    func fail(_ reason: String) { flaw = flaw ?? reason }

    // MARK: The process

    private func start() {
        let settings = StorageNode.Settings(drawing: &random)
        disk.injector.errorProbability = 0
        disk.machine.boot { process in
            let lane = process.makeLane("storage", mayBlock: false)
            lane.run { [self] in
                Task(executorPreference: lane) { await self.begin(process, lane, settings) }
            }
        }
    }

    private func begin(_ process: Process, _ lane: any Lane, _ settings: StorageNode.Settings) async
    {
        do {
            var settings = settings
            settings.byteCountMax = random.pick(20_000, 1 << 20, 1 << 20, 1 << 20)
            let files = StorageNode.Disk(disk.machine.files) { [disk] in disk.openIndex() }
            let node = try await StorageNode.start(
                1, files, on: lane, makeLane: { process.makeLane($0, mayBlock: $1) }, settings)
            let digests = await node.digests
            disk.audit(node.inventory, digests).map(fail)
            await node.follow(epoch)
            let connection = DirectConnection(on: lane)
            connection.whenReplied = { [unowned self] in received($0, $1) }
            connection.whenAborted = { [unowned self] in fail("the node aborts its connection") }
            _ = try await node.listen(
                at: connection.endpoint, over: connection, isMember: { _ in true },
                refused: { _, _ in })
            (self.connection, running) = (connection, (node, lane))
            isMemoryShort = settings.byteCountMax < 1 << 20
            disk.injector.errorProbability = errorProbability
            for chunk in chunks { describe(chunk) }
        } catch { fail("the node can't start: \(error)") }
    }

    private func processEnded() {
        disk.processEnded()
        connection?.close()
        (connection, running, requests) = (nil, nil, [:])
        (isLeaseExpired, isDiskFailed) = (false, false)
        for chunk in chunks {
            chunk.phases.formUnion(chunk.earlierPhases)
            (chunk.callCount, chunk.isNumberCurrent) = (0, false)
        }
    }

    /// Ends the process at this moment, even if a disk operation is in progress.
    private func restart() {
        let process = disk.machine.process
        simulator.schedule(after: .zero) { [self] in
            guard disk.machine.process === process else { return }
            counts["single node restarted", default: 0] += 1
            if random.chance(0.7) { disk.machine.crash() } else { disk.machine.kill() }
            start()
        }
    }

    private func stepLater() {
        simulator.schedule(after: random.duration(in: .zero...pauseMax)) { [self] in
            guard flaw == nil, stepsLeft > 0 else { return }
            if connection != nil {
                stepsLeft -= 1
                if random.chance(0.12) { disturb() } else { call() }
            }
            stepLater()
        }
    }

    private func disturb() {
        guard let (node, lane) = running else { return }
        if errorProbability > 0, random.chance(0.05) {
            disk.injector.targets.append(.file(.write))
            disk.injector.errorProbability = 1
        }
        let isFailing = disk.injector.errorProbability == 1
        if random.chance(isFailing || isDiskFailed ? 0.25 : cutProbability) { return restart() }
        let choice = isLeaseExpired ? 0 : isFailing ? 9 : random.index(below: 10)
        lane.run { [self] in
            Task(executorPreference: lane) {
                await self.disturb(node, choice, now: lane.clock.now())
            }
        }
    }

    private func disturb(_ node: isolated StorageNode, _ choice: Int, now: Instant) async {
        defer { disturbedAt = simulator.now }
        switch choice {
        case 0:
            let expires = !isLeaseExpired
            hasLeaseExpired = true
            node.serve(until: expires ? now : now + .seconds(3_600))
            isLeaseExpired = expires
        case 1..<5:
            // News of an older placement can arrive late.
            let next = epoch + 1 - random.pick(0, 0, 2)
            node.follow(next)
            epoch = max(epoch, next)
        case 5..<7: try? await node.checkpoint()
        default:
            await node.probeDisk()
            isDiskFailed = node.diskFailure != nil
            // The disk stays out of service even if its errors end.
            if isDiskFailed { disk.injector.errorProbability = 0 }
        }
    }

    // MARK: Calls

    /// Registers a call about these chunks, and returns its ticket.
    func expectReply(
        about chunks: [Chunk], epoch: UInt64? = nil, byteCount: Int = 0,
        expecting failures: [StorageFailureCode] = [], _ handle: @escaping Handler
    ) -> UInt64 {
        ticketLast += 1
        for chunk in chunks { chunk.callCount += 1 }
        let isStale = epoch.map { $0 < self.epoch || isDiskFailed } ?? false
        requests[ticketLast] = Request(
            chunks: chunks, epoch: epoch, mustFail: isStale, expectedFailures: failures,
            byteCount: byteCount, handle: handle)
        return ticketLast
    }

    /// Handles a reply, and returns whether the node has to pause.
    private func received(_ reply: StorageReply, _ bytes: [UInt8]) -> Bool {
        guard var request = requests.removeValue(forKey: reply.ticket) else {
            fail("a call is answered twice")
            return false
        }
        if case .piece(let piece) = reply.reply {
            if piece.offset != request.bytes.count { fail("a piece is out of order") }
            request.bytes += bytes
        }
        if case .piece = reply.reply, request.bytes.count < request.byteCount {
            requests[reply.ticket] = request
        } else {
            finish(request, reply.reply)
        }
        guard random.chance(0.1) else { return false }
        simulator.schedule(after: random.duration(in: .zero...pauseMax)) { [connection] in
            connection?.drain()
        }
        return true
    }

    private func finish(_ request: Request, _ reply: StorageReplyReply) {
        for chunk in request.chunks { chunk.callCount -= 1 }
        guard case .failed(let failure) = reply, !request.expectedFailures.contains(failure.code)
        else {
            if request.mustFail, request.expectedFailures.isEmpty {
                fail("a call succeeds under an older placement, or on a failed disk")
            }
            if case .done = reply, random.chance(cutProbability) { restart() }
            return request.handle(reply, request.bytes)
        }
        simulator.note("a call fails: \(failure.message)")
        let hasReason =
            switch failure.code {
            case .stale: request.epoch.map { $0 < epoch } ?? false
            case .behind: hasLeaseExpired
            case .busy: isMemoryShort
            case .disk, .full, .damaged: disk.hasSeenErrors
            case .missing, .malformed: false
            }
        if !hasReason { fail("a call fails without a reason: \(failure.message)") }
        request.handle(nil, [])
    }

    /// Whether the node has a reason to count a stored chunk as missing. A mark outlasts restarts.
    func isMarkedDamaged(_ chunk: Chunk) -> Bool {
        disk.hasEverSeenErrors && running?.node.inventory.isDamaged(chunk.content.id) == true
    }

    /// Checks invariant 3 for a reply that confirms a replica at this moment.
    func checkConfirmation(under epoch: UInt64) {
        // A few jobs may run between the node's last check and its reply. A sync takes longer.
        guard simulator.now - disturbedAt > .microseconds(40) else { return }
        guard epoch < self.epoch || isLeaseExpired || isDiskFailed else { return }
        fail(
            "the node confirms chunks under an older placement, without a lease, or on a failed disk"
        )
    }
}
