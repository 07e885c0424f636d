internal import Chunks
internal import Crypto
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// A broken member of the cluster that sends malformed calls to storage nodes. A node must refuse
/// each call or close the connection. It must not crash, and must not change any chunk.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class HostilePeer: @unchecked Sendable {
    private let machines: StorageMachines
    private let machine: Machine
    private let process: Process
    private let lane: any Lane
    private var random: SeededGenerator

    /// The name under which malformed chunks are sent.
    private static let forged = Digest(bytes: .init(repeating: 0x66))

    init(_ machines: StorageMachines) {
        self.machines = machines
        machine = Machine(name: "hostile peer", simulator: machines.simulator)
        process = machine.boot { _ in }
        lane = process.makeLane("calls", mayBlock: false)
        random = machines.simulator.draws(for: "hostile peer")
    }

    /// Sends one malformed call, which may be about the given chunk.
    func attack(_ id: Digest, byteCount: Int) {
        if machines.ledger.hasBytes(of: Self.forged) {
            machines.ledger.fail("a storage node has stored a malformed chunk")
        }
        guard let node = machines.numbers.randomElement(using: &random) else { return }
        let messages = random.chance(0.4) ? drawStore() : [drawCall(id, byteCount)]
        let attack = Attack(messages) { [machines] reply in
            machines.ledger.fail("storage node \(node) answers a malformed call with \(reply)")
        }
        machines.counts["malformed storage call", default: 0] += 1
        lane.run { [self] in
            let link = machines.network.connection(of: process).connect(
                to: StorageMachines.address(node), expecting: nil, settings: ConnectionSettings(),
                on: lane, handler: attack)
            machines.simulator.schedule(after: .seconds(1)) { [lane] in lane.run { link.close() } }
        }
    }

    private func drawStore() -> [[UInt8]] {
        func piece(_ offset: UInt32, of byteCount: UInt32, _ bodyCount: Int) -> [UInt8] {
            // The checksum is that of the bytes that a careless node would store.
            let chunk = ChunkBuffer(Self.forged, in: AlignedBuffer(capacity: 4_096))
            let whole = [UInt8](repeating: 7, count: Int(offset) + bodyCount)
            _ = unsafe chunk.append(whole.span.bytes)
            let store = StoreChunk(
                chunk: Self.forged.fixed, byteCount: byteCount, offset: offset,
                checksum: chunk.checksum, epoch: machines.view.epoch)
            return Self.frame(.store(store), Array(whole.suffix(bodyCount)))
        }
        let stores = [
            [piece(0, of: 0, 0)], [piece(0, of: UInt32(ChunkBuffer.byteCountMax) + 1, 9)],
            [piece(0, of: 8, 9)], [piece(0, of: 9, 8)], [piece(4, of: 8, 4)],
            [piece(0, of: 9, 4), piece(5, of: 9, 4)], [piece(0, of: 8, 4), piece(3, of: 8, 4)],
        ]
        return stores.randomElement(using: &random) ?? []
    }

    private func drawCall(_ id: Digest, _ byteCount: Int) -> [UInt8] {
        let (epoch, ragged) = (machines.view.epoch, id.array + [0])
        func read(_ offset: UInt32, _ count: UInt32) -> StorageCallCall {
            .read(
                ReadChunk(chunk: id.fixed, offset: offset, byteCount: count, forMaintenance: false))
        }
        let calls: [StorageCallCall] = [
            read(0, UInt32(byteCount) + 1), read(UInt32(byteCount), 1), read(.max, .max),
            .list(ListChunks(partition: 4_096, epoch: 0)),
            .list(ListChunks(partition: UInt32(id.partitionNumber), epoch: epoch + 100)),
            .stat(StatChunks(chunks: ragged, epoch: epoch)),
            .condemn(CondemnChunks(chunks: ragged, epoch: epoch)),
            .deleteChunks(DeleteChunks(chunks: id.array, numbers: [1], epoch: epoch)),
        ]
        let unmarked = DeleteChunks(
            chunks: id.array, numbers: [UInt8](repeating: 0, count: 8), epoch: epoch)
        let others = [
            [0], [9, 0, 1], [2, 0, 255, 255],
            StorageWire.frame(StorageCall(ticket: Attack.ignored, call: .deleteChunks(unmarked))),
        ]
        return (calls.map { Self.frame($0) } + others).randomElement(using: &random) ?? []
    }

    private static func frame(_ call: StorageCallCall, _ body: [UInt8] = []) -> [UInt8] {
        StorageWire.frame(StorageCall(ticket: 1, call: call), body)
    }
}

/// Sends its messages on a new connection, and reports each reply that isn't a refusal.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
private final class Attack: ConnectionHandler, @unchecked Sendable {
    /// The request ID of a call that a node may acknowledge, provided that it does nothing.
    static let ignored: UInt64 = 2

    private let messages: [[UInt8]]
    private let whenAccepted: (StorageReplyReply) -> Void

    init(_ messages: [[UInt8]], whenAccepted: @escaping (StorageReplyReply) -> Void) {
        self.messages = messages
        self.whenAccepted = whenAccepted
    }

    func connectionOpened(_ link: any MessageConnection) {
        for message in messages { _ = unsafe link.send(message.span.bytes, RawSpan()) }
    }

    func link(_ link: any MessageConnection, received message: RawSpan) {
        guard let reply = StorageWire.split(message, StorageReply.self)?.head,
            reply.ticket != Self.ignored
        else { return }
        if case .failed = reply.reply { return }
        whenAccepted(reply.reply)
    }

    func connectionDrained(_ link: any MessageConnection) {}

    func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {}
}
