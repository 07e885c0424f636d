internal import Glibc
internal import Journal
internal import KeyValue
internal import Platform
internal import Raft
internal import RealNodes
internal import Replication
internal import Schema
internal import World

/// One node of three, in a process of its own. Its files are in FOLDER/nNUMBER. It runs as USER, if
/// that isn't 0, and ends with its parent. It reports:
///
///     noticed NOTICE    an alarming notice of the node
///     failed REASON     the process ends
///     found NUMBER      the latest number, by a linearizable read
///     whole             the node votes, and has applied everything that it knows to be committed
///
/// With `write` it writes numbers, and keeps the latest acknowledged one in FOLDER/acknowledged. With
/// `look` it reads them.
enum SingleNodeProcess {
    static func run(_ words: [String]) async throws {
        let folder = words[0]
        let id = NodeID(UInt64(words[1]) ?? 1)
        if let user = UInt32(words[3]), user > 0 { setuid(user) }
        let place = "\(folder)/n\(id)"
        let isNew = try RealCluster.makeFolder(place)
        let setup = try setup(
            id, ports: words[2].split(separator: ",").compactMap { UInt16($0) }, isNew: isNew)
        let host: ReplicaHost
        do {
            host = try await RealCluster.start(
                setup, in: place, world: World.system(folder: place, tls: nil),
                whenFailed: { end("\($0)") },
                whenNoticed: { if $0.isAlarming { say("noticed \($0)") } })
        } catch {
            end("\(error)")
        }
        try RealCluster.keep(place)
        if words[4] == "write" {
            let descriptor = unsafe open("\(folder)/acknowledged", O_CREAT | O_WRONLY, 0o600)
            Writer(host, descriptor).begin()
        } else {
            RecoveryProbe(host, id).begin()
        }
        let parent = getppid()
        while getppid() == parent { try await Task.sleep(for: .seconds(1)) }
        _exit(0)
    }

    private static func end(_ reason: String) -> Never {
        say("failed \(reason)")
        // Exit at once: `exit` destroys state that RocksDB's threads still use, and sometimes
        // crashes.
        _exit(1)
    }

    private static func setup(_ id: NodeID, ports: [UInt16], isNew: Bool) throws -> NodeSetup {
        let ids = (1...UInt64(ports.count)).map { NodeID($0) }
        let endpoints = Dictionary(
            uniqueKeysWithValues: zip(ids, ports.map { Endpoint(host: "127.0.0.1", port: $0) }))
        let founding = try Membership(
            voters: ids.map { Member($0, incarnation: Incarnation($0.rawValue)) })
        var setup = NodeSetup(
            identity: NodeIdentity(
                cluster: ClusterID(high: 1, low: 1), node: id,
                incarnation: Incarnation(id.rawValue)),
            endpoint: endpoints[id] ?? Endpoint(host: "", port: 0),
            groups: [RealCluster.group: founding], store: StoreID(high: 1, low: id.rawValue),
            isNew: isNew)
        setup.peers = endpoints.filter { $0.key != id }
        shrink(&setup.settings, &setup.journal)
        return setup
    }
}

/// The data that the nodes write: consecutive numbers, which go to `keyCount` keys in turn.
enum NumberWorkload {
    static let keyCount: UInt64 = 100

    static func write(_ number: UInt64) -> [UInt8] {
        let put = MapPut(key: Array("key \(number % keyCount)".utf8), value: value(number))
        return encoded(MapTransaction(steps: [MapStep(action: .put(put))]))
    }

    static var question: [UInt8] {
        encoded(
            MapQuery(
                question: .range(
                    MapRange(
                        lower: Array("key".utf8), countMax: UInt32(2 * keyCount),
                        isDescending: false))))
    }

    /// Returns the latest number if the numbers are consecutive, and otherwise a description of the
    /// error.
    static func latest(in answer: [UInt8]) -> String {
        guard let pairs = decoded(MapPairs.self, answer)?.pairs else { return "wrong: no pairs" }
        var numbers: [UInt64] = []
        for pair in pairs {
            let digits = pair.value.prefix { $0 != UInt8(ascii: " ") }
            guard let number = UInt64(String(decoding: digits, as: UTF8.self)),
                pair.value == value(number), pair.key == Array("key \(number % keyCount)".utf8)
            else { return "wrong: \(pair)" }
            numbers.append(number)
        }
        numbers.sort()
        guard let first = numbers.first, let last = numbers.last else { return "0" }
        let isWhole = last - first == UInt64(numbers.count - 1)
        return isWhole ? "\(last)" : "wrong: \(numbers)"
    }

    private static func value(_ number: UInt64) -> [UInt8] {
        Array("\(number) ".utf8)
            + [UInt8](repeating: UInt8(truncatingIfNeeded: number), count: 300)
    }
}

/// Writes one number after another, each until it is acknowledged. `@unchecked Sendable`: it runs
/// only on the node's lane.
private final class Writer: ResponseReceiver, @unchecked Sendable {
    private let host: ReplicaHost
    private let descriptor: Int32
    private var number: UInt64 = 1
    private var session: UInt64 = 0

    init(_ host: ReplicaHost, _ descriptor: Int32) {
        self.host = host
        self.descriptor = descriptor
    }

    func begin() {
        host.enter { [self] in $0.openSession(RealCluster.group, ticket: 0, client: self) }
    }

    func answered(_ ticket: UInt64, _ answer: Answer) {
        switch answer {
        case .opened(let session): self.session = session
        case .done:
            _ = unsafe pwrite(descriptor, &number, 8, 0)
            number += 1
        case .refused, .forgotten, .unknown:
            Task { [self] in
                try await Task.sleep(for: .milliseconds(5))
                if session == 0 { begin() } else { write() }
            }
            return
        }
        write()
    }

    private func write() {
        host.enter { [self] in
            $0.request(
                RealCluster.group, session: session, number: number,
                operation: NumberWorkload.write(number), ticket: 0, client: self)
        }
    }
}

/// Retries a read until it succeeds and the node has fully recovered. `@unchecked Sendable`: it
/// runs only on the node's lane.
private final class RecoveryProbe: ResponseReceiver, @unchecked Sendable {
    private let host: ReplicaHost
    private let id: NodeID
    private var attemptCount = 0

    init(_ host: ReplicaHost, _ id: NodeID) {
        self.host = host
        self.id = id
    }

    func begin() {
        host.enter { [self] in
            $0.query(RealCluster.group, NumberWorkload.question, ticket: 0, client: self)
        }
    }

    func answered(_ ticket: UInt64, _ answer: Answer) {
        guard case .done(let bytes) = answer else { return again(answer) }
        host.enter { [self] host in
            guard let report = host.recoveryReport(of: RealCluster.group),
                let status = host.status(of: RealCluster.group),
                report.membership.admits(id, report.incarnation), !status.abstains,
                status.isSettled, status.membership.configuration.voters.count == 3
            else { return again(answer) }
            say("found \(NumberWorkload.latest(in: bytes))")
            say("whole")
        }
    }

    private func again(_ answer: Answer) {
        attemptCount += 1
        guard attemptCount < 1500 else { return say("stuck at \(answer)") }
        Task { [self] in
            try await Task.sleep(for: .milliseconds(20))
            begin()
        }
    }
}
