internal import CProtobufC

/// A bump allocator for one message at a time, whose allocations are all freed at once. After the
/// first few messages its block is large enough, and the heap isn't used any more.
///
/// 1. An allocation doesn't move and isn't reused until `reset`.
/// 2. At most `byteCountMax` bytes are allocated at a time.
/// 3. The eight bytes before an allocation hold its size. protobuf-c keeps no length for a string,
///    so the size is needed to detect an embedded NUL. A test checks that protobuf-c allocates
///    length + 1 bytes.
@safe package final class Arena {
    private static let blockByteCountMin = 16 << 10
    /// The most memory that is kept for the next message. The memory of a larger message is freed.
    private static let byteCountKept = 1 << 20
    private static let header = 8

    /// The allocated blocks. Only the last block has free space.
    private var blocks: [UnsafeMutableRawBufferPointer] = unsafe []
    private var used = 0
    private var byteCountInFullBlocks = 0
    let byteCountMax: Int
    /// Whether an allocation has failed since the last `reset`.
    private(set) var isExhausted = false

    init(byteCountMax: Int) {
        self.byteCountMax = byteCountMax
    }

    deinit {
        freeBlocks()
    }

    /// Invalidates all allocations.
    func reset() {
        isExhausted = false
        let byteCount = unsafe byteCountInFullBlocks + (blocks.last?.count ?? 0)
        if unsafe blocks.count > 1 || byteCount > Self.byteCountKept {
            freeBlocks()
            byteCountInFullBlocks = 0
            if byteCount <= Self.byteCountKept { addBlock(of: byteCount) }
        }
        used = 0
    }

    /// Allocates memory. Returns nil if that would exceed `byteCountMax` (invariant 2).
    func take(_ byteCount: Int) -> UnsafeMutableRawPointer? {
        let free = byteCountMax - byteCountInFullBlocks - used - Self.header
        guard byteCount >= 0, byteCount <= free - 7 else {
            isExhausted = true
            return nil
        }
        let needed = Self.header + (byteCount + 7) & ~7
        if unsafe blocks.isEmpty || blocks[blocks.count - 1].count - used < needed {
            byteCountInFullBlocks += used
            used = 0
            let growth = min(2 * byteCountInFullBlocks, byteCountMax - byteCountInFullBlocks)
            addBlock(of: max(needed, growth, Self.blockByteCountMin))
        }
        let block = unsafe blocks[blocks.count - 1]
        unsafe block.storeBytes(of: byteCount, toByteOffset: used, as: Int.self)
        let piece = unsafe block.baseAddress.unsafelyUnwrapped + used + Self.header
        used += needed
        return unsafe piece
    }

    static func byteCount(of piece: UnsafeRawPointer) -> Int {
        unsafe piece.load(fromByteOffset: -header, as: Int.self)
    }

    private func freeBlocks() {
        while let block = unsafe blocks.popLast() { unsafe block.deallocate() }
    }

    private func addBlock(of byteCount: Int) {
        unsafe blocks.append(.allocate(byteCount: byteCount, alignment: 16))
    }
}

extension Arena {
    /// Decodes a message from `bytes` into this arena. Returns nil if protobuf-c rejects it.
    func unpack(_ layout: Layout, from bytes: RawSpan) -> Native? {
        var allocator = unsafe ProtobufCAllocator(
            alloc: { arena, byteCount in
                // Unretained is safe: the caller of `unpack` retains the arena for the duration of
                // the call.
                unsafe Unmanaged<Arena>.fromOpaque(arena.unsafelyUnwrapped)
                    ._withUnsafeGuaranteedRef { unsafe $0.take(byteCount) }
            },
            // Single allocations aren't freed, because `reset` frees the whole arena.
            free: { _, _ in },
            allocator_data: Unmanaged.passUnretained(self).toOpaque())
        return unsafe bytes.withUnsafeBytes { bytes in
            let start = unsafe bytes.baseAddress?.assumingMemoryBound(to: UInt8.self)
            return unsafe protobuf_c_message_unpack(
                layout.descriptor, &allocator, bytes.count, start
            ).map { unsafe Native($0) }
        }
    }
}
