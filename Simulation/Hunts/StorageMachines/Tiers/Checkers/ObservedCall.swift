internal import Crypto
internal import Placement
internal import Schema
internal import World

/// A call to a storage node, as the network sees it.
struct ObservedCall {
    let call: StorageCallCall
    let caller: UInt64
    let holder: Holder
    let isFromUser: Bool
    let sentAt: Instant
    private(set) var ids: [Digest] = []
    /// The caller's epoch, if the holder must refuse an older one.
    private(set) var epoch: UInt64?

    /// The step of maintenance that makes this call.
    var step: TierFaults.Step? {
        guard !isFromUser else { return nil }
        return switch call {
        case .digest, .digestPieces: .digest
        case .list, .listPieces: .list
        case .read(let read) where read.forMaintenance: .read
        case .store: .write
        case .condemn: .condemn
        case .confirm: .confirm
        case .remove: .remove
        case .deleteChunks: .delete
        default: nil
        }
    }

    init(_ head: StorageCall, from caller: UInt64, to node: UInt64, at time: Instant) {
        (call, self.caller, sentAt) = (head.call, caller, time)
        holder = Holder(head.kind.flatMap(PieceKind.init) ?? .replica, node)
        isFromUser = head.keepsLastUse != true
        var hashes: [UInt8] = []
        switch call {
        case .read(let call): hashes = call.chunk.array
        case .describe(let call): hashes = call.chunk.array
        case .store(let call): (hashes, epoch) = (call.chunk.array, call.epoch)
        case .stat(let call): (hashes, epoch) = (call.chunks, call.epoch)
        case .condemn(let call): (hashes, epoch) = (call.chunks, call.epoch)
        case .confirm(let call): (hashes, epoch) = (call.chunks, call.epoch)
        case .remove(let call): (hashes, epoch) = (call.chunks, call.epoch)
        case .deleteChunks(let call): (hashes, epoch) = (call.chunks, call.epoch)
        default: break
        }
        ids = hashes.items(of: Digest.byteCount).map { Digest(array: $0) }
    }
}

extension [UInt8] {
    func items(of byteCount: Int) -> [[UInt8]] {
        stride(from: 0, to: count, by: byteCount).map { Array(self[$0..<$0 + byteCount]) }
    }

    func numbers(of byteCount: Int) -> [UInt64] {
        items(of: byteCount).map { $0.reversed().reduce(0) { $0 << 8 | UInt64($1) } }
    }
}
