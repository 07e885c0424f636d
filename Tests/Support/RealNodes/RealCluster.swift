internal import Glibc
internal import Journal
internal import KeyValue
internal import Platform
internal import Raft
package import Replication
internal import RocksDB
internal import Synchronization
package import World

/// Production nodes in this process: threads, journals and RocksDB in a folder, and mutual TLS over
/// loopback. They run until they are stopped.
package struct RealCluster: Sendable {
    package static let group: UInt64 = 7

    package struct Configuration: Sendable {
        package var nodeCount = 3
        package var settings = HostSettings()
        package var journal = JournalSettings()

        package init() {}
    }

    /// The hosts, in the order of their node IDs.
    package let hosts: [ReplicaHost]

    /// Starts from the data in the folder, or founds a cluster there. The callbacks may be called
    /// at any time, on any thread.
    package init(
        in folder: String, _ configuration: Configuration = Configuration(),
        whenFailed: @escaping @Sendable (NodeFailure) -> Void,
        whenNoticed: @escaping @Sendable (NodeEvent) -> Void = { _ in }
    ) async throws {
        let mesh = try MeshTLS()
        let ids = (1...configuration.nodeCount).map { NodeID(UInt64($0)) }
        let endpoints = try Dictionary(
            uniqueKeysWithValues: ids.map {
                ($0, Endpoint(host: "127.0.0.1", port: try freePort()))
            })
        let founding = try Membership(
            voters: ids.map { Member($0, incarnation: Incarnation($0.rawValue)) })
        var hosts: [ReplicaHost] = []
        for id in ids {
            let place = "\(folder)/n\(id.rawValue)"
            let isNew = try Self.makeFolder(place)
            var setup = NodeSetup(
                identity: NodeIdentity(
                    cluster: ClusterID(high: 1, low: 1), node: id,
                    incarnation: Incarnation(id.rawValue)),
                endpoint: endpoints[id] ?? Endpoint(host: "", port: 0),
                groups: [Self.group: founding],
                store: StoreID(high: 1, low: id.rawValue), isNew: isNew)
            setup.peers = endpoints.filter { $0.key != id }
            setup.settings = configuration.settings
            setup.journal = configuration.journal
            let world = try World.system(folder: place, tls: mesh.tls(of: id.rawValue))
            hosts.append(
                try await Self.start(
                    setup, in: place, world: world, whenFailed: whenFailed,
                    whenNoticed: whenNoticed))
            try Self.keep(place)
        }
        self.hosts = hosts
    }

    /// Waits for a leader, and returns its host.
    package func leader() async throws -> ReplicaHost {
        for _ in 0..<1000 {
            for (place, host) in hosts.enumerated() {
                let leader = await host.leader(of: Self.group)
                if leader == NodeID(UInt64(place + 1)) { return host }
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        throw NoLeader()
    }

    /// Stops all nodes, so that their folders can be deleted.
    package func stop() async {
        for host in hosts {
            await withCheckedContinuation { stopped in
                host.enter { $0.stop { stopped.resume() } }
            }
        }
    }

    /// Starts one node, from the data in its folder or as a new node.
    package static func start(
        _ setup: NodeSetup, in place: String, world: World,
        whenFailed: @escaping @Sendable (NodeFailure) -> Void,
        whenNoticed: @escaping @Sendable (NodeEvent) -> Void
    ) async throws -> ReplicaHost {
        let waiting = Mutex<CheckedContinuation<ReplicaHost, any Error>?>(nil)
        return try await withCheckedThrowingContinuation { started in
            waiting.withLock { $0 = started }
            let take = { @Sendable in waiting.withLock { $0.take() } }
            do {
                _ = try Node.start(
                    setup,
                    openStore: { () throws(StoreError) in
                        try RocksStore(in: "\(place)/\(Node.stateFolder)")
                    }, machine: OrderedMap(), world: world,
                    whenStarted: { take()?.resume(returning: $0) },
                    whenFailed: { failure in
                        take()?.resume(throwing: failure)
                        whenFailed(failure)
                    }, whenNoticed: whenNoticed)
            } catch {
                take()?.resume(throwing: error)
            }
        }
    }

    // MARK: Folders

    private static let startedName = "started"

    /// Creates the node's folder. Returns true if no node has finished starting there, so that a
    /// killed node's partial files are created again.
    package static func makeFolder(_ place: String) throws -> Bool {
        unsafe mkdir(place, 0o700)
        return unsafe access("\(place)/\(startedName)", F_OK) != 0
    }

    /// Records that a node has started in this folder.
    package static func keep(_ place: String) throws {
        let descriptor = unsafe open("\(place)/\(startedName)", O_CREAT | O_WRONLY, 0o600)
        guard descriptor >= 0 else { throw CannotWrite(path: place, code: errno) }
        fsync(descriptor)
        close(descriptor)
    }

    package struct NoLeader: Error {}
    package struct CannotWrite: Error { let path: String, code: Int32 }
}

/// Returns the first of `count` consecutive free loopback ports. They are below the ephemeral
/// range, where an outgoing connection could take them before they are used.
package func freePort(count: UInt16 = 1) throws -> UInt16 {
    for _ in 0..<1000 {
        let port = portNext.withLock { next in
            defer { next = next + 2 * count < 32_000 ? next + count : 10_000 }
            return next
        }
        if (port..<port + count).allSatisfy(isFree) { return port }
    }
    throw NoPort()
}

/// The next port to try. Test programs that run at the same time start at different ports.
private let portNext = Mutex(10_000 + UInt16(getpid() % 200) * 100)

private func isFree(_ port: UInt16) -> Bool {
    let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
    defer { close(descriptor) }
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_port = port.bigEndian
    address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
    return unsafe withUnsafePointer(to: &address) { pointer in
        unsafe pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
            unsafe bind(descriptor, address, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
        }
    }
}

package struct NoPort: Error {}
