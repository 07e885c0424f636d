internal import Glibc

/// A queue of unsent bytes, in blocks that the loop's connections share. Small writes fill a block
/// together, and so are sent in one system call and one TLS record.
@safe struct OutputQueue: ~Copyable {
    private let buffers: SharedSocketBuffers
    private var blocks: [UnsafeMutableRawPointer] = unsafe []
    /// The number of leading blocks that were sent and returned to the pool.
    private var sentCount = 0
    /// The bytes already sent from the first remaining block.
    private var head = 0
    /// The bytes filled in the last block.
    private var tail = SharedSocketBuffers.byteCountBlock
    private(set) var byteCount = 0

    init(buffers: SharedSocketBuffers) {
        self.buffers = buffers
    }

    deinit {
        unsafe blocks[sentCount...].forEach { unsafe buffers.give(back: $0) }
    }

    var isEmpty: Bool { byteCount == 0 }

    mutating func append(_ bytes: RawSpan) {
        unsafe bytes.withUnsafeBytes { source in
            var rest = unsafe source[...]
            while unsafe !rest.isEmpty {
                if tail == SharedSocketBuffers.byteCountBlock {
                    unsafe blocks.append(buffers.takeBlock())
                    tail = 0
                }
                let step = unsafe min(rest.count, SharedSocketBuffers.byteCountBlock - tail)
                let target = unsafe UnsafeMutableRawBufferPointer(
                    start: blocks[blocks.count - 1] + tail, count: step)
                unsafe target.copyMemory(from: UnsafeRawBufferPointer(rebasing: rest.prefix(step)))
                unsafe rest = rest.dropFirst(step)
                tail += step
            }
        }
        byteCount += bytes.byteCount
    }

    /// Fills `parts` with `iovec`s for the first blocks, for one gathered write. Returns the number
    /// used.
    func fill(_ parts: UnsafeMutableBufferPointer<iovec>) -> Int {
        let count = unsafe min(parts.count, blocks.count - sentCount)
        for index in 0..<count {
            let bytes = unsafe part(sentCount + index)
            unsafe parts[index] = iovec(
                iov_base: UnsafeMutableRawPointer(mutating: bytes.baseAddress),
                iov_len: bytes.count)
        }
        return count
    }

    mutating func removeFirst(_ sent: Int) {
        precondition(0 <= sent && sent <= byteCount)
        var rest = sent
        while rest > 0 {
            let step = unsafe min(rest, part(sentCount).count)
            rest -= step
            head += step
            byteCount -= step
            let isLast = unsafe sentCount == blocks.count - 1
            if head == (isLast ? tail : SharedSocketBuffers.byteCountBlock) { dropFirstBlock() }
        }
    }

    private mutating func dropFirstBlock() {
        unsafe buffers.give(back: blocks[sentCount])
        sentCount += 1
        head = 0
        if unsafe sentCount == blocks.count {
            // Free a large array, so that an idle connection holds little memory.
            unsafe blocks.removeAll(keepingCapacity: blocks.capacity <= 64)
            sentCount = 0
            tail = SharedSocketBuffers.byteCountBlock
        } else if unsafe sentCount >= 64 && sentCount * 2 >= blocks.count {
            unsafe blocks.removeFirst(sentCount)
            sentCount = 0
        }
    }

    private func part(_ index: Int) -> UnsafeRawBufferPointer {
        let start = index == sentCount ? head : 0
        let end = unsafe index == blocks.count - 1 ? tail : SharedSocketBuffers.byteCountBlock
        return unsafe UnsafeRawBufferPointer(start: blocks[index] + start, count: end - start)
    }
}
