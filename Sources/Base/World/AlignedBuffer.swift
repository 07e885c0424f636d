internal import Synchronization

/// Memory for bulk input and output. Page alignment allows direct disk access, and the fixed
/// capacity allows pooling. Buffers are reused, because touching fresh memory costs six times as
/// much as touching used memory.
///
/// `@unchecked Sendable`: a buffer has one user at a time, and may be handed over to another lane.
@safe package final class AlignedBuffer: @unchecked Sendable {
    package static let alignment = 4096

    private let base: UnsafeMutableRawPointer
    package let capacity: Int
    /// The number of filled bytes, counted from the start.
    package private(set) var byteCount = 0
    /// The number of bytes at the end of the buffer that `withCapacityLimit` currently hides.
    private var byteCountWithheld = 0
    private let pool: BufferPool?

    package init(capacity: Int) {
        precondition(capacity > 0 && capacity % Self.alignment == 0, "whole pages only")
        unsafe base = .allocate(byteCount: capacity, alignment: Self.alignment)
        self.capacity = capacity
        pool = nil
    }

    /// Creates a buffer with pooled memory, which returns to the pool when the buffer is released.
    @unsafe fileprivate init(
        _ base: UnsafeMutableRawPointer, capacity: Int, of pool: BufferPool
    ) {
        unsafe self.base = base
        self.capacity = capacity
        self.pool = pool
    }

    deinit {
        if let pool {
            unsafe pool.recycle(base, capacity)
        } else {
            unsafe base.deallocate()
        }
    }

    package var byteCountFree: Int { capacity - byteCount - byteCountWithheld }

    /// Lets `body` add at most `room` bytes, for example to read a limited number of bytes from a
    /// file.
    package func withCapacityLimit<Failure: Error>(
        _ room: Int, _ body: () throws(Failure) -> Void
    ) throws(Failure) {
        byteCountWithheld = max(0, capacity - byteCount - room)
        defer { byteCountWithheld = 0 }
        try body()
    }

    package func withBytes<Result, Failure: Error>(
        _ body: (RawSpan) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        try unsafe body(RawSpan(_unsafeStart: UnsafeRawPointer(base), byteCount: byteCount))
    }

    /// The filled part, for system calls that gather from many buffers at once. The pointer is
    /// valid while the buffer is retained and its length doesn't change.
    @unsafe package var storage: UnsafeRawBufferPointer {
        unsafe UnsafeRawBufferPointer(start: base, count: byteCount)
    }

    /// Changes the filled part, for example to set a checksum in a header.
    package func withMutableBytes<Result, Failure: Error>(
        _ body: (inout MutableRawSpan) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        var bytes = unsafe MutableRawSpan(_unsafeStart: base, byteCount: byteCount)
        return try body(&bytes)
    }

    /// Appends as many of `bytes` as fit, and returns the number of bytes appended.
    package func append(_ bytes: RawSpan) -> Int {
        let taken = min(bytes.byteCount, byteCountFree)
        unsafe bytes.withUnsafeBytes { source in
            guard taken > 0, let start = source.baseAddress else { return }
            unsafe (base + byteCount).copyMemory(from: start, byteCount: taken)
        }
        byteCount += taken
        return taken
    }

    /// Passes the free part to `body`, which fills it from the start and returns the byte count.
    package func fill<Failure: Error>(
        _ body: (inout MutableRawSpan) throws(Failure) -> Int
    ) throws(Failure) {
        var spare = unsafe MutableRawSpan(
            _unsafeStart: base + byteCount, byteCount: byteCountFree)
        let filled = try body(&spare)
        precondition(0 <= filled && filled <= byteCountFree)
        byteCount += filled
    }

    /// Fills the free part with zeros.
    package func appendZeros() { appendZeros(byteCount: byteCountFree) }

    package func appendZeros(byteCount added: Int) {
        precondition(0 <= added && added <= byteCountFree)
        unsafe (base + byteCount).initializeMemory(as: UInt8.self, repeating: 0, count: added)
        byteCount += added
    }

    package func removeAll() {
        byteCount = 0
    }
}

/// A pool that reuses the memory of released buffers, and limits the total memory of its buffers.
///
/// `@unchecked Sendable`: the lock guards all variables.
@safe package final class BufferPool: @unchecked Sendable {
    package let byteCountMax: Int
    private let state = Mutex<State>(State())

    private struct State: ~Copyable {
        /// Free memory by size. The sizes are powers of two.
        var free: [Int: [UInt]] = [:]
        /// The sizes that were requested since the last `releaseUnused`.
        var recentSizes: Set<Int> = []
        var byteCountFree = 0
        var byteCountUsed = 0
    }

    package init(byteCountMax: Int) {
        self.byteCountMax = byteCountMax
    }

    deinit {
        state.withLock { state in
            for address in state.free.values.joined() {
                unsafe UnsafeMutableRawPointer(bitPattern: address)?.deallocate()
            }
        }
    }

    /// The total size of the buffers in use.
    package var byteCountUsed: Int { state.withLock { $0.byteCountUsed } }

    /// An empty buffer with at least this capacity, or nil if that would exceed the limit. `spared`
    /// bytes of the limit stay free for more important buffers.
    package func buffer(capacity: Int, sparing spared: Int = 0) -> AlignedBuffer? {
        let capacity = Self.size(for: capacity)
        let address: UInt? = state.withLock { state in
            guard state.byteCountUsed + capacity <= byteCountMax - spared else { return nil }
            state.byteCountUsed += capacity
            state.recentSizes.insert(capacity)
            if let address = state.free[capacity]?.popLast() {
                state.byteCountFree -= capacity
                return address
            }
            // Free unused memory of other sizes to stay within the limit. Each size would otherwise
            // also keep as much as it needed at its own peak.
            while state.byteCountFree > min(byteCountMax - state.byteCountUsed, 8 << 20),
                let size = state.free.first(where: { !$0.value.isEmpty })?.key,
                let address = state.free[size]?.popLast()
            {
                state.byteCountFree -= size
                unsafe UnsafeMutableRawPointer(bitPattern: address)?.deallocate()
            }
            return UInt(
                bitPattern: UnsafeMutableRawPointer.allocate(
                    byteCount: capacity, alignment: AlignedBuffer.alignment))
        }
        guard let address, let base = unsafe UnsafeMutableRawPointer(bitPattern: address) else {
            return nil
        }
        return unsafe AlignedBuffer(base, capacity: capacity, of: self)
    }

    /// Frees the spare memory of each size that wasn't requested since the last call, and returns
    /// its byte count. Call this every few seconds, so that an idle process keeps none.
    @discardableResult package func releaseUnused() -> Int {
        let unused = state.withLock { state in
            let unused = state.free.filter { !state.recentSizes.contains($0.key) }
            for (size, addresses) in unused {
                state.free[size] = nil
                state.byteCountFree -= size * addresses.count
            }
            state.recentSizes = []
            return unused
        }
        for address in unused.values.joined() {
            unsafe UnsafeMutableRawPointer(bitPattern: address)?.deallocate()
        }
        return unused.reduce(0) { $0 + $1.key * $1.value.count }
    }

    /// Rounds a buffer's capacity up to the next power of two plus one page, so that a chunk of
    /// such a size fits together with its header.
    package static func size(for capacity: Int) -> Int {
        var size = AlignedBuffer.alignment
        while size + AlignedBuffer.alignment < capacity { size *= 2 }
        return size + AlignedBuffer.alignment
    }

    fileprivate func recycle(_ base: UnsafeMutableRawPointer, _ capacity: Int) {
        let address = UInt(bitPattern: base)
        state.withLock { state in
            state.byteCountUsed -= capacity
            state.byteCountFree += capacity
            state.free[capacity, default: []].append(address)
        }
    }
}
