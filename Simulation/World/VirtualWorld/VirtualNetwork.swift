package import World

/// The network between machines. It loses, duplicates, delays and reorders messages. Each direction
/// between two machines can be cut separately.
///
/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
package final class VirtualNetwork: @unchecked Sendable {
    package let simulator: Simulator
    package var settings: NetworkSettings
    /// The further delay of messages between two machines, which may be at different sites.
    package var distance: ((Machine, Machine) -> Duration)?
    /// The number of message faults of each kind. A run's report adds them up.
    package private(set) var faults: [String: Int] = [:]
    /// The number of messages that were sent.
    package private(set) var messageCount = 0
    /// The bytes of the messages that each machine has sent, by its name.
    package private(set) var sentByteCounts: [String: Int] = [:]

    private struct DirectedMachinePair: Hashable {
        let source: String
        let target: String
    }

    /// When each cut ends.
    private var cuts: [DirectedMachinePair: Instant] = [:]
    private var listeners: [Endpoint: VirtualListener] = [:]
    private var random: SeededGenerator
    private var lastPort: UInt16 = 49_151

    package init(simulator: Simulator, settings: NetworkSettings = NetworkSettings()) {
        self.simulator = simulator
        self.settings = settings
        random = simulator.draws(for: "network")
    }

    /// The network as one process sees it.
    package func connection(of process: Process) -> any MessageNetwork {
        VirtualMessages(network: self, process: process)
    }

    // MARK: Cuts

    /// Without a duration, the cut lasts until it is healed. A shorter cut doesn't end a longer one.
    package func cut(from source: String, to target: String, for duration: Duration? = nil) {
        let pair = DirectedMachinePair(source: source, target: target)
        let end = duration.map { simulator.time + $0 } ?? Instant(nanoseconds: .max)
        if cuts.updateValue(max(end, cuts[pair] ?? end), forKey: pair) == nil {
            count("cut")
            simulator.note("network: \(source) no longer reaches \(target)")
        }
        guard duration != nil else { return }
        simulator.schedule(at: end) { [self] in
            if cuts[pair] == end { heal(from: source, to: target) }
        }
    }

    package func heal(from source: String, to target: String) {
        let pair = DirectedMachinePair(source: source, target: target)
        guard cuts.removeValue(forKey: pair) != nil else { return }
        simulator.note("network: \(source) reaches \(target) again")
    }

    package func healAll() {
        cuts = [:]
        simulator.note("network: all faults are healed")
    }

    package func isCut(from source: Machine, to target: Machine) -> Bool {
        !cuts.isEmpty && cuts[DirectedMachinePair(source: source.name, target: target.name)] != nil
    }

    // MARK: Listening and connecting

    fileprivate func listen(_ listener: VirtualListener, at endpoint: Endpoint) throws(NetworkError)
        -> Endpoint
    {
        var endpoint = endpoint
        if endpoint.port == 0 {
            lastPort += 1
            endpoint = Endpoint(host: endpoint.host, port: lastPort)
        }
        guard listeners[endpoint] == nil else { throw NetworkError.addressInUse(endpoint) }
        listeners[endpoint] = listener
        return endpoint
    }

    fileprivate func close(_ listener: VirtualListener) {
        if listeners[listener.endpoint] === listener { listeners[listener.endpoint] = nil }
    }

    /// Simulates a handshake of one round trip, after which both sides hold a connection.
    fileprivate func connect(
        _ near: VirtualLink, to endpoint: Endpoint, settings: ConnectionSettings
    ) {
        let begun = simulator.time
        simulator.schedule(after: drawDelay()) { [self] in
            guard near.process.didDo(at: begun) else { return }
            guard let listener = listeners[endpoint] else {
                return near.lane.run { near.finish(.refused(endpoint)) }
            }
            let isReachable =
                !isCut(from: near.process.machine, to: listener.process.machine)
                && !isCut(from: listener.process.machine, to: near.process.machine)
            if isReachable { listener.accept(from: near) }
            // Schedule a connect timeout in any case, because the listener's process may die before
            // it accepts.
            let rest = settings.stream.connectTimeout
            simulator.schedule(after: rest) {
                near.lane.run { if near.isConnecting { near.finish(.timedOut(after: rest)) } }
            }
        }
    }

    // MARK: Messages

    /// Delivers `message` to the other end after a delay, unless a fault hits it.
    fileprivate func carry(_ message: [UInt8], from near: VirtualLink, to far: VirtualLink) {
        let sentAt = simulator.time
        messageCount += 1
        sentByteCounts[near.process.machine.name, default: 0] += message.count
        if happens(settings.breakProbability, "break") {
            near.breakOff(.reset)
            near.lane.run { near.finish(.reset) }
        }
        var copies = happens(settings.lossProbability, "loss") ? 0 : 1
        if copies == 1, happens(settings.doubleProbability, "double") { copies = 2 }
        for _ in 0..<copies {
            let arrival: Instant
            if happens(settings.lateProbability, "late") {
                arrival = sentAt + random.duration(in: settings.lateDelay)
            } else {
                let further = distance?(near.process.machine, far.process.machine) ?? .zero
                arrival = max(sentAt.adding(drawDelay() + further), near.lastArrival)
                near.lastArrival = arrival
            }
            simulator.schedule(at: arrival) { [self] in
                guard near.process.didDo(at: sentAt) else { return }
                guard !isCut(from: near.process.machine, to: far.process.machine) else {
                    return count("lost in a cut")
                }
                far.lane.run { far.receive(message) }
            }
        }
    }

    fileprivate func drawDelay() -> Duration {
        random.duration(in: settings.delay)
    }

    private func happens(_ probability: Double, _ fault: String) -> Bool {
        guard probability > 0, random.chance(probability) else { return false }
        count(fault)
        return true
    }

    private func count(_ fault: String) {
        faults[fault, default: 0] += 1
    }
}

/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
private final class VirtualMessages: MessageNetwork, @unchecked Sendable {
    private let network: VirtualNetwork
    private unowned let process: Process

    init(network: VirtualNetwork, process: Process) {
        self.network = network
        self.process = process
    }

    func connect(
        to endpoint: Endpoint, expecting expected: PeerName?, settings: ConnectionSettings,
        on lane: any Lane, handler: any ConnectionHandler
    ) -> any MessageConnection {
        let link = VirtualLink(
            network: network, process: process, lane: lane, remote: endpoint, settings: settings)
        link.handler = handler
        process.whenEnded.append { [weak link] in link?.stopConnecting() }
        link.expected = expected
        network.connect(link, to: endpoint, settings: settings)
        return link
    }

    func listen(
        at endpoint: Endpoint, settings: ConnectionSettings, on lane: any Lane,
        accept: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?,
        refused: @escaping @Sendable (Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> any Listener {
        // A virtual listener never sees the connections that it refuses, so `refused` isn't called.
        try VirtualListener(
            network: network, process: process, lane: lane, endpoint: endpoint,
            settings: settings, accept: accept)
    }
}

/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
private final class VirtualListener: Listener, @unchecked Sendable {
    private(set) var endpoint: Endpoint
    let process: Process
    private let network: VirtualNetwork
    private let lane: any Lane
    private let settings: ConnectionSettings
    private let accept: @Sendable (any MessageConnection) -> (any ConnectionHandler)?

    init(
        network: VirtualNetwork, process: Process, lane: any Lane, endpoint: Endpoint,
        settings: ConnectionSettings,
        accept: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?
    ) throws(NetworkError) {
        self.network = network
        self.process = process
        self.lane = lane
        self.settings = settings
        self.accept = accept
        self.endpoint = endpoint
        self.endpoint = try network.listen(self, at: endpoint)
        process.whenEnded.append { [weak self] in self?.close() }
    }

    func close() {
        network.close(self)
    }

    func accept(from near: VirtualLink) {
        let name = near.process.machine.name
        let far = VirtualLink(
            network: network, process: process, lane: lane,
            remote: Endpoint(host: name, port: 0), settings: settings)
        lane.run { [self] in
            let shown = process.machine.identity.name
            if let expected = near.expected, expected != shown {
                let failure = TrustFailure.otherPeer(expected: expected, shown: shown)
                return near.lane.run { near.finish(.untrusted(failure)) }
            }
            VirtualLink.join(near, far)
            guard let handler = accept(far) else { return far.abort() }
            far.handler = handler
            network.simulator.schedule(after: network.drawDelay()) {
                near.lane.run { near.open() }
            }
        }
    }
}

/// One end of a connection.
///
/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
private final class VirtualLink: MessageConnection, @unchecked Sendable {
    private enum State { case connecting, open, ended }

    let process: Process
    let lane: any Lane
    let remote: Endpoint
    private(set) var peer = PeerName("")
    private(set) var peerKey: [UInt8] = []
    var handler: (any ConnectionHandler)?
    var expected: PeerName?
    /// The arrival time of this end's last message that wasn't late. It keeps messages in order.
    var lastArrival = Instant(nanoseconds: 0)

    private let network: VirtualNetwork
    private let settings: ConnectionSettings
    private var state = State.connecting
    private var other: VirtualLink?
    private var isPaused = false
    /// The messages that were sent recently, and when each leaves the send buffer.
    private var buffered: [(byteCount: Int, until: Instant)] = []

    init(
        network: VirtualNetwork, process: Process, lane: any Lane, remote: Endpoint,
        settings: ConnectionSettings
    ) {
        self.network = network
        self.process = process
        self.lane = lane
        self.remote = remote
        self.settings = settings
    }

    static func join(_ near: VirtualLink, _ far: VirtualLink) {
        near.other = far
        far.other = near
        (near.peer, near.peerKey) = far.process.machine.identity
        (far.peer, far.peerKey) = near.process.machine.identity
        far.state = .open
        for link in [near, far] {
            link.process.whenEnded.append { [weak link] in
                link?.breakOff(.reset)
                link?.letGo()
            }
        }
    }

    var isConnecting: Bool { state == .connecting }

    var byteCountUnsent: Int {
        let now = network.simulator.now
        return buffered.reduce(0) { $1.until > now ? $0 + $1.byteCount : $0 }
    }

    func open() {
        guard state == .connecting else { return }
        state = .open
        handler?.connectionOpened(self)
    }

    func send(_ head: RawSpan, _ body: RawSpan) -> WriteOutcome {
        lane.checkIsolated()
        let byteCount = head.byteCount + body.byteCount
        let byteCountBefore = byteCountUnsent
        guard state == .open, let other, byteCount <= settings.byteCountMessageMax,
            byteCountBefore + byteCount <= settings.stream.byteCountUnsentMax
        else { return .refused }
        var message: [UInt8] = []
        message.reserveCapacity(byteCount)
        unsafe head.withUnsafeBytes { unsafe message.append(contentsOf: $0) }
        unsafe body.withUnsafeBytes { unsafe message.append(contentsOf: $0) }
        if byteCountBefore == 0 { buffered.removeAll(keepingCapacity: true) }
        buffered.append(
            (byteCount, network.simulator.time.adding(network.settings.delay.lowerBound)))
        network.carry(message, from: self, to: other)
        guard byteCountBefore + byteCount >= settings.stream.highWatermark else { return .accepted }
        if !isPaused { drain() }
        return .acceptedPause
    }

    func receive(_ message: [UInt8]) {
        guard state == .open else { return }
        unsafe handler?.link(self, received: message.span.bytes)
    }

    /// Keeps the connection paused until the send buffer is down to its low watermark.
    private func drain() {
        let now = network.simulator.now
        buffered.removeAll { $0.until <= now }
        isPaused = byteCountUnsent > settings.stream.lowWatermark
        if isPaused, let next = buffered.first?.until {
            return network.simulator.schedule(at: next) { [self] in drain() }
        }
        lane.run { [self] in
            if state == .open { handler?.connectionDrained(self) }
        }
    }

    func close() {
        breakOff(.closedByPeer)
        finish(.closed)
    }

    func abort() {
        breakOff(.reset)
        finish(.closed)
    }

    /// Tells the other end, after a delay, that this end is gone. If the network is cut, the other
    /// end finds out by timeout.
    func breakOff(_ reason: NetworkError) {
        guard let other else { return }
        let isCut = network.isCut(from: process.machine, to: other.process.machine)
        let end = network.simulator.time + (isCut ? .seconds(15) : network.drawDelay())
        // After a clean close, earlier messages still arrive first.
        network.simulator.schedule(at: reason == .closedByPeer ? max(end, lastArrival) : end) {
            other.lane.run { other.finish(reason) }
        }
    }

    func stopConnecting() {
        if state == .connecting { letGo() }
    }

    /// Ends the connection without a callback, because its process is gone.
    func letGo() {
        state = .ended
        other = nil
        handler = nil
    }

    func finish(_ reason: NetworkError) {
        guard state != .ended else { return }
        state = .ended
        other = nil
        // Release the handler, because it and the connection may form a reference cycle.
        let handler = handler
        self.handler = nil
        handler?.connectionClosed(self, reason: reason)
    }
}
