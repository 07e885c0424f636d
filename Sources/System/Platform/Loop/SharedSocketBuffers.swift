/// Buffers that the connections of one loop share, so that an idle connection needs none.
/// `@unchecked Sendable`: used on the loop's thread only.
@safe final class SharedSocketBuffers: @unchecked Sendable {
    /// The size limit of one read. Larger reads gained nothing on loopback.
    static let byteCountInput = 128 << 10
    /// The maximum payload of a TLS record.
    static let byteCountBlock = 16 << 10
    /// The number of free output blocks that are kept for reuse after a burst: 4 MiB.
    private static let spareCountMax = 256

    /// The read buffer of all connections. Its content is valid only during the handler's callback.
    let input: UnsafeMutableRawBufferPointer
    private var spare: [UnsafeMutableRawPointer] = unsafe []

    init() {
        // Untouched pages cost nothing, so a loop without connections uses no memory for this
        // buffer.
        unsafe input = .allocate(byteCount: Self.byteCountInput, alignment: 64)
    }

    deinit {
        unsafe spare.forEach { unsafe $0.deallocate() }
        unsafe input.deallocate()
    }

    func takeBlock() -> UnsafeMutableRawPointer {
        if let block = unsafe spare.popLast() { return unsafe block }
        return .allocate(byteCount: Self.byteCountBlock, alignment: 64)
    }

    func give(back block: UnsafeMutableRawPointer) {
        guard unsafe spare.count < Self.spareCountMax else { return unsafe block.deallocate() }
        unsafe spare.append(block)
    }
}
