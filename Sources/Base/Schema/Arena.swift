internal import CProtobufC
internal import Synchronization

/// A bump allocator for one message at a time, whose allocations are all freed at once. After the
/// first few messages its block is large enough, and the heap isn't used any more.
///
/// 1. An allocation doesn't move and isn't reused until `reset`.
/// 2. At most `byteCountMax` bytes are allocated at a time.
/// 3. The eight bytes before an allocation hold its size. protobuf-c keeps no length for a string,
///    so the size is needed to detect an embedded NUL. A test checks that protobuf-c allocates
///    length + 1 bytes.
///
/// `@unchecked Sendable`, because an arena has one user from `obtain` to `recycle`.
@safe package final class Arena: @unchecked Sendable {
    private static let blockByteCountMin = 16 << 10
    /// The most memory that is kept for the next message. The memory of a larger message is freed.
    private static let byteCountKept = 1 << 20
    private static let header = 8

    /// The size of the pool. More arenas are needed only if many coders are short-lived at once.
    private static let spareCountMax = 16
    private static let spares = Mutex<[Arena]>([])

    @safe private struct State {
        /// The only block that has free space.
        var block = unsafe UnsafeMutableRawBufferPointer(start: nil, count: 0)
        var used = 0
        var byteCountInFullBlocks = 0
        var byteCountMax = 0
        var isExhausted = false
    }

    /// No access spans a call, so none can overlap. Checking that would cost more than allocating.
    @exclusivity(unchecked) private var state = State()
    private var fullBlocks: [UnsafeMutableRawBufferPointer] = unsafe []

    var byteCountMax: Int { unsafe state.byteCountMax }
    /// Whether an allocation has failed since the last `reset`.
    var isExhausted: Bool { unsafe state.isExhausted }

    /// Returns an empty arena, from the pool if it has one.
    static func obtain(byteCountMax: Int) -> Arena {
        let arena = spares.withLock { $0.popLast() } ?? Arena()
        unsafe arena.state.byteCountMax = byteCountMax
        return arena
    }

    /// Offers the arena to the pool. The caller must not use it again.
    func recycle() {
        reset()
        Self.spares.withLock { spares in
            if spares.count < Self.spareCountMax { spares.append(self) }
        }
    }

    deinit {
        freeBlocks()
    }

    /// Invalidates all allocations.
    func reset() {
        let byteCount = unsafe state.byteCountInFullBlocks + state.block.count
        if unsafe state.byteCountInFullBlocks > 0 || byteCount > Self.byteCountKept {
            freeBlocks()
            if byteCount <= Self.byteCountKept { startBlock(of: byteCount) }
        }
        unsafe state.used = 0
        unsafe state.isExhausted = false
    }

    /// Allocates memory. Returns nil if that would exceed `byteCountMax` (invariant 2).
    func take(_ byteCount: Int) -> UnsafeMutableRawPointer? {
        let taken = unsafe state.byteCountInFullBlocks + state.used
        guard byteCount >= 0, byteCount <= byteCountMax - taken - Self.header - 7 else {
            unsafe state.isExhausted = true
            return nil
        }
        let needed = Self.header + (byteCount + 7) & ~7
        if unsafe state.block.count - state.used < needed {
            let growth = min(2 * taken, byteCountMax - taken)
            startBlock(of: max(needed, growth, Self.blockByteCountMin))
        }
        let start = unsafe state.block.baseAddress.unsafelyUnwrapped + state.used
        unsafe start.storeBytes(of: byteCount, as: Int.self)
        unsafe state.used += needed
        return unsafe start + Self.header
    }

    static func byteCount(of piece: UnsafeRawPointer) -> Int {
        unsafe piece.load(fromByteOffset: -header, as: Int.self)
    }

    private func freeBlocks() {
        while let block = unsafe fullBlocks.popLast() { unsafe block.deallocate() }
        unsafe state.block.deallocate()
        unsafe state = State(byteCountMax: byteCountMax)
    }

    @inline(never) private func startBlock(of byteCount: Int) {
        let (block, used) = unsafe (state.block, state.used)
        if used > 0 { unsafe fullBlocks.append(block) } else { unsafe block.deallocate() }
        unsafe state.byteCountInFullBlocks += used
        unsafe state.used = 0
        unsafe state.block = .allocate(byteCount: byteCount, alignment: 16)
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
