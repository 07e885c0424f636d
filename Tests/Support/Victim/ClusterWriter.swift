internal import Glibc
internal import Journal
internal import Raft
internal import RealNodes
internal import Replication
internal import RocksDB
internal import Schema

/// A cluster of real nodes in this process, and callers that write to it. It reports:
///
///     found CALLER NUMBER    the caller has read its latest number, at the start
///     done CALLER NUMBER     the caller's write is acknowledged
///     wrong: REASON
///     leaves                 the cluster has lost its leader, and the process ends
enum ClusterWriter {
    static func run(_ words: [String]) async throws {
        let (folder, round) = (words[0], UInt64(words[2]) ?? 0)
        var configuration = RealCluster.Configuration()
        configuration.nodeCount = Int(words[1]) ?? 1
        shrink(&configuration.settings, &configuration.journal)
        try audit(folder, nodeCount: configuration.nodeCount)
        let cluster = try await RealCluster(
            in: folder, configuration,
            whenFailed: { failure in
                say("wrong: \(failure)")
                exit(1)
            },
            whenNoticed: { notice in
                switch notice {
                case .found, .fenced: if notice.isAlarming { say("wrong: \(notice)") }
                default: break
                }
            })
        let leader = try await cluster.leader()
        for caller in 0..<WriterWorkload.callerCount {
            Writer(caller, round: round, host: leader).begin()
        }
        while true { try await Task.sleep(for: .seconds(60)) }
    }

    /// Recomputes each state's digest from its key-value pairs, before a node opens that state.
    private static func audit(_ folder: String, nodeCount: Int) throws {
        for number in 1...nodeCount {
            let path = "\(folder)/n\(number)/state"
            guard unsafe access(path, F_OK) == 0 else { continue }
            guard let audit = try StateDigestAudit(of: RealCluster.group, in: RocksStore(in: path)),
                audit.kept != audit.counted
            else { continue }
            say("wrong: the digest of node \(number) at \(audit.index)")
        }
    }
}

/// A caller that reads its latest number, then writes consecutive numbers.
/// `@unchecked Sendable`: it runs only on the node's lane.
private final class Writer: ResponseReceiver, @unchecked Sendable {
    private let caller: Int
    private let host: ReplicaHost
    private var number: UInt64
    private var session: UInt64 = 0
    private var requestNumber: UInt64 = 0
    private var hasRead = false

    init(_ caller: Int, round: UInt64, host: ReplicaHost) {
        self.caller = caller
        self.host = host
        number = WriterWorkload.first(of: round)
    }

    func begin() {
        let get = MapGet(key: WriterWorkload.key(of: caller))
        let query = encoded(MapQuery(question: .get(get)))
        host.enter { $0.query(RealCluster.group, query, ticket: 0, client: self) }
    }

    func answered(_ ticket: UInt64, _ answer: Answer) {
        switch answer {
        case .done(let bytes) where !hasRead:
            hasRead = true
            say(WriterWorkload.found(bytes, by: caller))
            host.enter { $0.openSession(RealCluster.group, ticket: 0, client: self) }
        case .done:
            say("done \(caller) \(number)")
            number += 1
            write()
        case .opened(let session):
            self.session = session
            write()
        case .refused, .forgotten, .unknown:
            say("leaves")
            exit(0)
        }
    }

    private func write() {
        requestNumber += 1
        let put = MapPut(key: WriterWorkload.key(of: caller), value: WriterWorkload.value(number))
        let operation = encoded(MapTransaction(steps: [MapStep(action: .put(put))]))
        host.enter { [session, requestNumber] host in
            host.request(
                RealCluster.group, session: session, number: requestNumber, operation: operation,
                ticket: 0, client: self)
        }
    }
}
