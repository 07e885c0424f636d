internal import Assembly
internal import Cluster
internal import Control
internal import KeyValue
internal import NativeClient
internal import Raft
internal import Replication
internal import Schema
internal import Storage
internal import Supervisor
internal import Telemetry
internal import VirtualWorld
internal import World

/// What a process of a simulated machine offers to the production code.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class VirtualPlatform: NodePlatform, NodeMonitor, LogSink, @unchecked Sendable {
    let world: World
    let lane: VirtualLane
    private let server: SimulatedServer
    private let process: Process

    init(_ server: SimulatedServer, _ process: Process) {
        self.server = server
        self.process = process
        world = process.world(on: server.cluster.network)
        lane = process.makeLane("tasks", mayBlock: true)
    }

    var executor: (any TaskExecutor)? { lane }
    var coreCount: Int { 1 }
    var replicasPath: String { server.name }
    var adminNetwork: any MessageNetwork { world.messages }
    var signer: (any CertificateSigner)? { PlainSigner(clock: world.clock) }

    func sleep(_ duration: Duration) async { await lane.wait(duration) }
    func makeBackgroundLane(_ name: String) -> any Lane { process.makeLane(name, mayBlock: false) }

    func withLane<Result: Sendable>(
        _ name: String, _ body: @escaping @Sendable (any Lane) async throws -> Result
    ) async throws -> Result {
        let lane = process.makeLane(name, mayBlock: true)
        return try await Task.detached(executorPreference: lane) { try await body(lane) }.value
    }

    func write(_ record: NodeRecord) {
        if process.endedAt == nil { server.record = record }
    }

    func openStore(cacheByteCount: Int) throws(StoreError) -> any Store {
        // The node sets a damaged store aside by renaming this folder.
        do throws(FileError) {
            try world.files.makeFolder(Node.stateFolder)
            try world.files.syncFolder(".")
            server.rows.wipe()
        } catch {
            guard error.kind == .exists else {
                throw StoreError(error.kind == .full ? .full : .failed, "\(error)")
            }
        }
        return MemoryStore(on: server.rows)
    }

    func problem(with text: String, as format: SettingDefinition.Format) -> String? { nil }

    func openDisks(_ logger: Logger) throws -> (
        places: [StorageNode.Disk], unavailable: [DiskReport]
    ) {
        ([try server.chunkDisk(in: world.files)], [])
    }

    func indexFiles() -> any FileSystem { world.files }

    func dialer(on lane: any Lane) -> Dialer {
        Dialer(over: world.messages, on: lane, random: world.random)
    }

    func objectStore(_ row: ColdStoreRow, _ secrets: ColdSecrets) -> any ObjectStore {
        server.cluster.bucket
    }

    func archive(
        at destination: BackupDestination, _ secrets: BackupSecrets, cluster: FixedBytes<16>,
        region: UInt32?, timeout: Duration
    ) -> any ScheduledArchive {
        SharedArchive.Access(archive: server.cluster.archive, process: process, lane: lane)
    }

    // MARK: Monitoring

    func started(_ host: isolated ReplicaHost) {}
    func asked(_ request: ClientRequestBody) {}
    func answered(_ answer: ClientAnswerBody) {}
    func complete(_ report: inout NodeReport, of node: NodeParts, withMetrics: Bool) {}

    func note(_ event: NodeEvent) {
        server.machine.simulator.note("\(server.name): \(event)")
        if case .fenced = event { server.cluster.fail(.data, "\(server.name): \(event)") }
        guard case .core(let group, .roleChanged(.leader, _, _)) = event else { return }
        server.cluster.leaders[group] = server
    }

    /// The node's log goes into the timeline.
    func write(_ lines: RawSpan) -> Bool {
        let bytes = unsafe lines.withUnsafeBytes { unsafe Array($0) }
        server.machine.simulator.annotate("\(server.name): \(Self.sentence(of: bytes))")
        return true
    }

    /// The message and the fields of a line of JSON.
    private static func sentence(of line: [UInt8]) -> String {
        let text = String(decoding: line, as: UTF8.self)
        let fields = text.firstRange(of: "\"message\":").map { text[$0.upperBound...] } ?? text[...]
        return fields.filter { !"\"{}\n".contains($0) }.replacing(",fields:", with: "; ")
    }
}

/// Stands in for X.509, whose keys come from the system. A request is the hash of its key.
struct PlainSigner: CertificateSigner {
    let clock: any Clock
    var certificate: String { "authority" }
    var key: String { "key" }

    func keyHash(of request: [UInt8]) -> [UInt8] { request }
    func isOwners(_ secret: [UInt8]) -> Bool { false }

    func sign(_ request: [UInt8], for node: NodeID) -> NodeRegistry.SignedCertificate {
        let expires = UInt64(clock.wallTime().nanosecondsSince1970) + 365 * 86_400_000_000_000
        let fingerprint =
            request.dropLast(8) + (0..<8).map { UInt8(truncatingIfNeeded: expires >> (8 * $0)) }
        return (
            "node \(node)",
            NodeCertificate(fingerprint: FixedBytes(array: Array(fingerprint)), expires: expires)
        )
    }
}
