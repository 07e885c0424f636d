internal import Crypto
internal import KeyValue
internal import Schema
internal import VirtualWorld
internal import World

/// The network of a storage client or node. It applies `CallFaults` to outgoing connections.
final class FaultyNetwork: MessageNetwork {
    private let base: any MessageNetwork
    private let faults: CallFaults
    private let highWatermark: Int?
    private let caller: UInt64

    init(base: any MessageNetwork, faults: CallFaults, highWatermark: Int?, caller: UInt64) {
        self.caller = caller
        self.base = base
        self.faults = faults
        self.highWatermark = highWatermark
    }

    private func narrowed(_ settings: ConnectionSettings) -> ConnectionSettings {
        guard let highWatermark else { return settings }
        var settings = settings
        settings.stream.highWatermark = highWatermark
        settings.stream.lowWatermark = highWatermark / 2
        return settings
    }

    func connect(
        to endpoint: Endpoint, expecting expected: PeerName?, settings: ConnectionSettings,
        on lane: any Lane, handler: any ConnectionHandler
    ) -> any MessageConnection {
        let link = FaultyConnection(from: caller, to: endpoint, on: lane, handler, faults)
        link.base = base.connect(
            to: endpoint, expecting: expected, settings: narrowed(settings), on: lane, handler: link
        )
        return link
    }

    func listen(
        at endpoint: Endpoint, settings: ConnectionSettings, on lane: any Lane,
        accept: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?,
        refused: @escaping @Sendable (Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> any Listener {
        try base.listen(
            at: endpoint, settings: narrowed(settings), on: lane, accept: accept, refused: refused)
    }
}

/// Encodes and decodes the messages of `storage.proto` without the nodes' own code.
enum StorageWire {
    static func frame(_ head: some Message, _ body: [UInt8] = []) -> [UInt8] {
        let bytes = encoded(head)
        return [UInt8(bytes.count % 256), UInt8(bytes.count / 256)] + bytes + body
    }

    static func split<Head: Message>(
        _ message: RawSpan, _: Head.Type
    ) -> (head: Head, body: [UInt8])? {
        let end = 2 + Int(unsafe message.unsafeLoadUnaligned(as: UInt16.self))
        return decoded(Head.self, [UInt8](copying: message.extracting(2..<end))).map {
            ($0, [UInt8](copying: message.extracting(end...)))
        }
    }
}

/// `@unchecked Sendable`: the whole simulation runs on one thread.
private final class FaultyConnection: MessageConnection, ConnectionHandler, @unchecked Sendable {
    let remote: Endpoint
    var base: (any MessageConnection)?
    private let caller: UInt64
    private let lane: any Lane
    private let faults: CallFaults
    /// Nil once the connection has closed.
    private var handler: (any ConnectionHandler)?
    /// The calls whose first reply has to be examined or changed.
    private var watched: [UInt64: (call: StorageCallCall, effect: CallFaults.Effect?)] = [:]
    /// The unanswered calls of a `TierSimulation`.
    private var observed: [UInt64: ObservedCall] = [:]

    init(
        from caller: UInt64, to remote: Endpoint, on lane: any Lane,
        _ handler: any ConnectionHandler,
        _ faults: CallFaults
    ) {
        self.caller = caller
        self.remote = remote
        self.lane = lane
        self.handler = handler
        self.faults = faults
    }

    var peer: PeerName { base?.peer ?? PeerName("") }
    var byteCountUnsent: Int { base?.byteCountUnsent ?? 0 }

    func close() { base?.close() }

    func abort() { base?.abort() }

    func send(_ head: RawSpan, _ body: RawSpan) -> WriteOutcome {
        guard let base, let call = StorageWire.split(head, StorageCall.self)?.head else {
            return .refused
        }
        let effect = observe(call, body) ?? faults.effect(on: call.call, to: remote.host)
        switch (effect, call.call) {
        case (.refusal, _):
            let reply = StorageReply(ticket: call.ticket, reply: faults.drawFailure())
            deliver(StorageWire.frame(reply), after: .microseconds(200))
            return .accepted
        case (.denial(let code), _):
            let failure = StorageFailure(code: code, message: "simulated denial")
            deliver(
                StorageWire.frame(StorageReply(ticket: call.ticket, reply: .failed(failure))),
                after: .microseconds(200))
            return .accepted
        case (.silence, _): return .accepted
        case (.abandonedCall(let delay), _):
            let reply = StorageReply(ticket: call.ticket, reply: faults.drawFailure())
            deliver(StorageWire.frame(reply), after: .microseconds(200))
            fallthrough
        case (.lateCall(let delay), _):
            let message = [UInt8](copying: head) + [UInt8](copying: body)
            run(after: delay) { _ = unsafe base.send(message.span.bytes, RawSpan()) }
            return .accepted
        case (.corruption, .store):
            var bytes = [UInt8](copying: body)
            bytes[0] ^= 1
            return unsafe base.send(head, bytes.span.bytes)
        case (.some, _), (nil, .read): watched[call.ticket] = (call.call, effect)
        case (nil, _): break
        }
        return base.send(head, body)
    }

    /// Shows a call to the checkers of a `TierSimulation`, which may aim a fault at it.
    private func observe(_ head: StorageCall, _ body: RawSpan) -> CallFaults.Effect? {
        guard let run = faults.machines.tiers, let node = UInt64(remote.host.dropFirst()) else {
            return nil
        }
        let call = ObservedCall(head, from: caller, to: node, at: run.simulator.now)
        if case .digest = head.call {} else { observed[head.ticket] = call }
        run.calls.check(call, body: [UInt8](copying: body))
        return run.faults.effect(on: call)
    }

    func link(_ link: any MessageConnection, received message: RawSpan) {
        if !observed.isEmpty, let reply = StorageWire.split(message, StorageReply.self)?.head,
            let call = observed.removeValue(forKey: reply.ticket)
        {
            let isDelivered = watched[reply.ticket]?.effect != .lostReply
            faults.machines.tiers?.calls.check(reply.reply, to: call, isDelivered: isDelivered)
        }
        guard !watched.isEmpty, let (reply, body) = StorageWire.split(message, StorageReply.self),
            let (call, effect) = watched.removeValue(forKey: reply.ticket)
        else { return deliver(message) }
        if case .read(let read) = call, case .failed(let failure) = reply.reply,
            failure.code == .damaged
        {
            faults.machines.ledger[Digest(bytes: read.chunk.bytes)].isExcused = true
        }
        switch effect {
        case .lostReply:
            let failure = StorageReply(ticket: reply.ticket, reply: faults.drawFailure())
            deliver(StorageWire.frame(failure), after: .zero)
        case .lateReply(let delay): deliver([UInt8](copying: message), after: delay)
        case .forgery where body.count > 64:
            var body = body
            body[64] ^= 1
            let piece = StorageReply(ticket: reply.ticket, reply: .piece(ChunkPiece(offset: 0)))
            let forged = StorageWire.frame(piece, body)
            unsafe deliver(forged.span.bytes)
        case .corruption:
            // A fragment has no hash of its own.
            let corrupted = Self.corrupted(
                reply, body, answering: call, hasHash: faults.machines.tiers == nil)
            unsafe deliver(corrupted.span.bytes)
        default: deliver(message)
        }
    }

    private static func corrupted(
        _ reply: StorageReply, _ body: [UInt8], answering call: StorageCallCall, hasHash: Bool
    ) -> [UInt8] {
        var (reply, body) = (reply, body)
        switch (reply.reply, call) {
        case (.piece(var piece), .read(let read)) where piece.checksum != nil:
            body[0] ^= 1
            // Repair has to notice wrong bytes by their hash alone.
            if read.forMaintenance, hasHash { piece.checksum = nil }
            reply.reply = .piece(piece)
        case (.piece(let piece), _): reply.reply = .piece(ChunkPiece(offset: piece.offset + 1))
        case (.lengths(let lengths), _) where !lengths.byteCounts.isEmpty:
            reply.reply = .lengths(ChunkLengths(byteCounts: Array(lengths.byteCounts[4...])))
        case (.numbers(let numbers), _) where !numbers.numbers.isEmpty:
            reply.reply = .numbers(ChunkNumbers(numbers: Array(numbers.numbers[8...])))
        case (.digests(let digests), _):
            reply.reply = .digests(ChunkDigests(digests: [], epoch: digests.epoch))
        case (.names, _), (.state, _), (.problems, _): reply.reply = .done(ChunkDone())
        default: return Array(StorageWire.frame(reply).prefix(reply.ticket % 2 == 0 ? 1 : 3))
        }
        return StorageWire.frame(reply, body)
    }

    private func deliver(_ message: RawSpan) { handler?.link(self, received: message) }

    private func deliver(_ message: [UInt8], after delay: Duration) {
        run(after: delay) { [self] in unsafe deliver(message.span.bytes) }
    }

    private func run(after delay: Duration, _ work: @escaping @Sendable () -> Void) {
        faults.machines.simulator.schedule(after: delay) { [lane] in lane.run(work) }
    }

    func connectionOpened(_ link: any MessageConnection) { handler?.connectionOpened(self) }

    func connectionDrained(_ link: any MessageConnection) { handler?.connectionDrained(self) }

    func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {
        handler.take()?.connectionClosed(self, reason: reason)
    }
}
