internal import Glibc

/// A cache of recently read rows, in a fixed amount of memory.
///
/// It is designed for tens of millions of rows. Rows are stored in blocks in insertion order, and
/// tables map the hash of a key to its row's location. So a lookup touches three cold cache lines,
/// a row has about twenty bytes of overhead, and no step gets slower with the number of rows.
///
/// 1. A change of the store also changes or removes the row here.
/// 2. When the memory is used up, a new row replaces the oldest ones.
/// 3. When three quarters of the memory are used, reading a row from the older half moves it to the
///    front.
@safe package struct RowCache: ~Copyable {
    /// The cache's memory limit for rows. Nothing is cached if it is below two memory blocks. A
    /// lowered limit takes effect gradually, as rows are added.
    package var byteCountMax: Int

    /// The hash tables, sharded by the upper bits of the hash. Each table grows separately, in a
    /// fraction of a millisecond.
    private var tables = [RowLocationHashTable](
        repeating: RowLocationHashTable(), count: 1 << RowCache.tableBitCount)
    /// A ring of blocks: block `n` is at index `n` modulo the count, which is a power of two.
    private var blocks: [CacheBlock?] = [nil, nil]
    /// The numbers of the allocated blocks. Rows are written into the last one.
    private var numbers = 0..<0
    /// The write offset in the last block.
    private var end: Int
    /// The offset in the oldest memory block up to which rows have been evicted.
    private var evictedOffset = RowCache.firstOffset

    fileprivate static let tableBitCount = 10
    /// The width of the offset in a row's 32-bit location. A location is a block number, truncated
    /// to the remaining bits, and an offset in units of eight bytes. So at most 32 GiB can be
    /// addressed. No location is 0.
    private let offsetBitCount: UInt32
    private static let firstOffset = 8
    /// The content of a small file fits, with its key.
    private static let rowByteCountMax = 17 << 10

    private var blockByteCount: Int { 8 << Int(offsetBitCount) }
    private var numberCount: Int { 1 << (32 - Int(offsetBitCount)) }

    package init(byteCountMax: Int) {
        self.byteCountMax = byteCountMax
        // Blocks have 128 KiB, or the size of a huge page if the cache is large enough.
        offsetBitCount = byteCountMax < 64 * CacheBlock.hugeByteCount ? 14 : 18
        end = 8 << Int(offsetBitCount)
    }

    deinit { for block in blocks { block?.deallocate() } }

    /// Calls `body` with the key's value, or with nil if the key is known to have none. On a cache
    /// miss, returns nil without calling `body`.
    package mutating func withValue<Result>(
        of key: RawSpan, _ body: (RawSpan?) -> Result
    ) -> Result? {
        let hash = Self.hash(key)
        guard let place = find(key, hash) else { return nil }
        let result = row(at: place).withValue(body)
        refresh(place, hash)
        return result
    }

    /// Caches a row. A nil value records that the key is absent from the store.
    package mutating func put(_ key: RawSpan, _ value: RawSpan?) {
        let hash = Self.hash(key)
        if let place = find(key, hash) {
            guard !row(at: place).replace(value) else { return }
            tables[Self.table(hash)].remove(place, hash)
        }
        let byteCount = CachedRow.byteCount(key.byteCount, value?.byteCount ?? 0)
        guard byteCount <= Self.rowByteCountMax, byteCountMax >= 2 * blockByteCount else {
            return
        }
        let (row, place) = makeSpace(byteCount)
        row.write(hash, key, value)
        tables[Self.table(hash)].insert(place, hash)
    }

    /// Updates the key's value only if the key is cached.
    package mutating func replace(_ key: RawSpan, _ value: RawSpan?) {
        if find(key, Self.hash(key)) != nil { put(key, value) }
    }

    package mutating func removeAll() {
        self = RowCache(byteCountMax: byteCountMax)
    }

    // MARK: Locations

    private static func hash(_ key: RawSpan) -> UInt32 {
        var hasher = Hasher()
        unsafe key.withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
        return UInt32(truncatingIfNeeded: hasher.finalize())
    }

    private static func table(_ hash: UInt32) -> Int { Int(hash >> (32 - UInt32(tableBitCount))) }

    private func find(_ key: RawSpan, _ hash: UInt32) -> UInt32? {
        tables[Self.table(hash)].first(hash) { row(at: $0).hasKey(key) }
    }

    private func row(at place: UInt32) -> CachedRow {
        let number = Int(place >> offsetBitCount) & (blocks.count - 1)
        let offset = Int(place & (1 << offsetBitCount - 1)) * 8
        guard let block = blocks[number] else { preconditionFailure("invalid row location") }
        return block.row(at: offset)
    }

    private func place(_ number: Int, _ offset: Int) -> UInt32 {
        UInt32(truncatingIfNeeded: number) << offsetBitCount | UInt32(offset / 8)
    }

    // MARK: Blocks

    private var blockCountMax: Int {
        max(2, min(byteCountMax / blockByteCount, numberCount - 1))
    }

    private mutating func makeSpace(_ byteCount: Int) -> (CachedRow, UInt32) {
        if end + byteCount > blockByteCount { beginBlock() }
        let number = numbers.upperBound - 1
        guard let block = blocks[number & (blocks.count - 1)] else {
            preconditionFailure("the last block is missing")
        }
        defer {
            end += byteCount
            if end < blockByteCount { block.row(at: end).writeEnd() }
            if numbers.count >= blockCountMax { evict(upTo: end) }  // Invariant 2: evict old rows.
        }
        return (block.row(at: end), place(number, end))
    }

    private mutating func beginBlock() {
        var spare: CacheBlock?
        // Free one block for the new block, and a second one if the cache is over its limit.
        for _ in 0..<2 where numbers.count >= blockCountMax {
            evict(upTo: blockByteCount)
            let place = numbers.lowerBound & (blocks.count - 1)
            spare?.deallocate()
            spare = blocks[place].take()
            numbers = (numbers.lowerBound + 1)..<numbers.upperBound
            evictedOffset = Self.firstOffset
        }
        if numbers.count == blocks.count {
            var wider = [CacheBlock?](repeating: nil, count: 2 * blocks.count)
            for number in numbers {
                wider[number & (wider.count - 1)] = blocks[number & (blocks.count - 1)]
            }
            blocks = wider
        }
        blocks[numbers.upperBound & (blocks.count - 1)] =
            spare ?? CacheBlock(byteCount: blockByteCount)
        numbers = numbers.lowerBound..<(numbers.upperBound + 1)
        end = Self.firstOffset
    }

    /// Evicts the first block's rows up to `offset`.
    private mutating func evict(upTo offset: Int) {
        while evictedOffset < min(offset, blockByteCount) {
            let place = place(numbers.lowerBound, evictedOffset)
            let row = row(at: place)
            guard let hash = row.hash else { return evictedOffset = blockByteCount }
            tables[Self.table(hash)].remove(place, hash)
            evictedOffset += row.byteCount
        }
    }

    /// Makes an old row the newest, to delay its eviction (invariant 3). Rows that are about to be
    /// evicted are left alone.
    private mutating func refresh(_ place: UInt32, _ hash: UInt32) {
        guard 4 * numbers.count > 3 * blockCountMax else { return }
        let number = Int(place >> offsetBitCount)
        let age = (numbers.upperBound - 1 - number) & (numberCount - 1)
        guard 2 * age > numbers.count, age < blockCountMax - 1 else { return }
        let old = row(at: place)
        let (row, new) = makeSpace(old.byteCount)
        row.copy(old)
        tables[Self.table(hash)].remove(place, hash)
        tables[Self.table(hash)].insert(new, hash)
    }
}

/// A piece of memory for rows, valid until it is freed.
@safe private struct CacheBlock {
    private let start: UnsafeMutableRawPointer

    /// The size of a huge page, which needs one page table entry. With pages of 4 KiB, half of a
    /// lookup's time goes into finding the page.
    static let hugeByteCount = 2 << 20

    init(byteCount: Int) {
        let isHuge = byteCount == Self.hugeByteCount
        unsafe start = .allocate(byteCount: byteCount, alignment: isHuge ? byteCount : 8)
        // If huge pages are unavailable, normal pages work too.
        if isHuge { _ = unsafe madvise(start, byteCount, MADV_HUGEPAGE) }
    }

    func deallocate() { unsafe start.deallocate() }

    func row(at offset: Int) -> CachedRow { unsafe CachedRow(start: start + offset) }
}

/// A row in a block:
///
///     hash (4) | key size (2) | value size (2) | key | value | up to seven bytes of padding
///
/// In a block that is not full, eight zero bytes follow the last row.
@safe private struct CachedRow {
    let start: UnsafeMutableRawPointer

    private static let headByteCount = 8
    /// Stored as the value's byte count if the key has no value.
    private static let noValue = UInt16.max

    static func byteCount(_ keyByteCount: Int, _ valueByteCount: Int) -> Int {
        (headByteCount + keyByteCount + valueByteCount + 7) & ~7
    }

    private var keyByteCount: Int { Int(unsafe start.load(fromByteOffset: 4, as: UInt16.self)) }
    private var valueMark: UInt16 { unsafe start.load(fromByteOffset: 6, as: UInt16.self) }
    private var valueByteCount: Int { valueMark == Self.noValue ? 0 : Int(valueMark) }
    var byteCount: Int { Self.byteCount(keyByteCount, valueByteCount) }

    /// The key's hash, or nil after the last row of a block.
    var hash: UInt32? { keyByteCount == 0 ? nil : unsafe start.load(as: UInt32.self) }

    func withValue<Result>(_ body: (RawSpan?) -> Result) -> Result {
        guard valueMark != Self.noValue else { return body(nil) }
        let value = unsafe UnsafeRawBufferPointer(
            start: start + Self.headByteCount + keyByteCount, count: valueByteCount)
        return unsafe body(value.bytes)
    }

    func hasKey(_ key: RawSpan) -> Bool {
        guard keyByteCount == key.byteCount else { return false }
        let own = unsafe UnsafeRawBufferPointer(
            start: start + Self.headByteCount, count: keyByteCount)
        return unsafe order(own.bytes, key) == 0
    }

    func write(_ hash: UInt32, _ key: RawSpan, _ value: RawSpan?) {
        precondition(key.byteCount > 0 && key.byteCount < Int(UInt16.max), "a row without a key")
        unsafe start.storeBytes(of: hash, as: UInt32.self)
        unsafe start.storeBytes(
            of: UInt16(key.byteCount), toByteOffset: 4, as: UInt16.self)
        unsafe key.withUnsafeBytes { bytes in
            guard let from = bytes.baseAddress else { return }
            unsafe (start + Self.headByteCount).copyMemory(from: from, byteCount: bytes.count)
        }
        writeValue(value)
    }

    func copy(_ other: CachedRow) {
        unsafe start.copyMemory(from: other.start, byteCount: other.byteCount)
    }

    func writeEnd() { unsafe start.storeBytes(of: 0, as: UInt64.self) }

    /// Overwrites the value in place. Returns false if the new value needs a row of another size.
    func replace(_ value: RawSpan?) -> Bool {
        guard Self.byteCount(keyByteCount, value?.byteCount ?? 0) == byteCount else {
            return false
        }
        writeValue(value)
        return true
    }

    private func writeValue(_ value: RawSpan?) {
        guard let value else {
            return unsafe start.storeBytes(of: Self.noValue, toByteOffset: 6, as: UInt16.self)
        }
        unsafe start.storeBytes(of: UInt16(value.byteCount), toByteOffset: 6, as: UInt16.self)
        let room = unsafe start + Self.headByteCount + keyByteCount
        unsafe value.withUnsafeBytes { bytes in
            guard let from = bytes.baseAddress else { return }
            unsafe room.copyMemory(from: from, byteCount: bytes.count)
        }
    }
}

/// A hash table of row locations, with linear probing.
private struct RowLocationHashTable {
    /// Each slot has a hash in its upper half and a location in its lower half; 0 means empty. The
    /// count is a power of two, and at most three quarters are in use.
    private var slots: [UInt64] = []
    private var count = 0

    func first(_ hash: UInt32, where isMatch: (UInt32) -> Bool) -> UInt32? {
        guard !slots.isEmpty else { return nil }
        let mask = slots.count - 1
        var next = Int(hash) & mask
        while slots[next] != 0 {
            let place = UInt32(truncatingIfNeeded: slots[next])
            if slots[next] >> 32 == hash, isMatch(place) { return place }
            next = (next + 1) & mask
        }
        return nil
    }

    mutating func insert(_ place: UInt32, _ hash: UInt32) {
        if 4 * (count + 1) > 3 * slots.count { grow() }
        count += 1
        set(UInt64(hash) << 32 | UInt64(place))
    }

    private mutating func set(_ slot: UInt64) {
        let mask = slots.count - 1
        var next = Int(slot >> 32) & mask
        while slots[next] != 0 { next = (next + 1) & mask }
        slots[next] = slot
    }

    private mutating func grow() {
        let before = slots
        slots = [UInt64](repeating: 0, count: max(8, 2 * before.count))
        for slot in before where slot != 0 { set(slot) }
    }

    /// Removes a row's location from the hash table. Does nothing if the location is absent, as it
    /// is after the row was rewritten.
    mutating func remove(_ place: UInt32, _ hash: UInt32) {
        guard !slots.isEmpty else { return }
        let mask = slots.count - 1
        var hole = Int(hash) & mask
        while slots[hole] != UInt64(hash) << 32 | UInt64(place) {
            guard slots[hole] != 0 else { return }
            hole = (hole + 1) & mask
        }
        count -= 1
        // Close the gap in the hash table: shift the following entries back, but not before the
        // slots that they hash to.
        var next = (hole + 1) & mask
        while slots[next] != 0 {
            let home = Int(slots[next] >> 32) & mask
            if (next - home) & mask >= (next - hole) & mask {
                slots[hole] = slots[next]
                hole = next
            }
            next = (next + 1) & mask
        }
        slots[hole] = 0
    }
}
