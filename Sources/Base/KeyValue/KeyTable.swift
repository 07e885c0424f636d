internal import Glibc

/// A hash table that numbers its keys from 0 in insertion order, so that callers can keep per-key
/// data in arrays.
///
/// A lookup costs a hash and usually one comparison. All keys share one buffer, so adding a key
/// needs no allocation of its own. The memory is kept when the table is emptied.
package struct KeyTable: Sendable {
    /// Each slot has a key's number plus one in its lower half, and part of the hash in its upper
    /// half; 0 means empty. The count is a power of two, and at most half are in use.
    private var slots: [UInt64] = []
    private var bytes: [UInt8] = []
    /// The end offset of each key in `bytes`, which is also the start of the next key.
    private var ends: [Int] = []

    package init() {}

    package var count: Int { ends.count }

    /// The memory in use: the keys, their end offsets, and two to four hash slots for each key.
    package var byteCount: Int { bytes.count + 32 * ends.count }

    package func number(of key: RawSpan) -> Int? {
        guard !slots.isEmpty else { return nil }
        return find(key, Self.hash(key)).number
    }

    /// Returns the key's index in insertion order. Adds the key if it is new.
    package mutating func add(_ key: RawSpan) -> Int {
        if 2 * ends.count >= slots.count { grow() }
        let hash = Self.hash(key)
        let (place, number) = find(key, hash)
        if let number { return number }
        unsafe key.withUnsafeBytes { unsafe bytes.append(contentsOf: $0) }
        ends.append(bytes.count)
        precondition(ends.count < UInt32.max, "numbers have 32 bits")
        slots[place] = (hash >> 32) << 32 | UInt64(ends.count)
        return ends.count - 1
    }

    package mutating func removeAll() {
        bytes.removeAll(keepingCapacity: true)
        ends.removeAll(keepingCapacity: true)
        for place in slots.indices { slots[place] = 0 }
    }

    package func withKey<Result>(_ number: Int, _ body: (RawSpan) -> Result) -> Result {
        unsafe body(bytes.span.bytes.extracting(range(of: number)))
    }

    package func key(_ number: Int) -> [UInt8] { Array(bytes[range(of: number)]) }

    /// Whether the key numbered `left` sorts before the key numbered `right`.
    package func precedes(_ left: Int, _ right: Int) -> Bool {
        let all = unsafe bytes.span.bytes
        return KeyValue.precedes(
            all.extracting(range(of: left)), all.extracting(range(of: right)))
    }

    /// Sorts key numbers by their keys.
    package func sorted(_ numbers: some Collection<Int>) -> [Int] {
        guard let first = numbers.first, numbers.count > 1 else { return Array(numbers) }
        let all = unsafe bytes.span.bytes
        let sample = all.extracting(range(of: first))
        // Most keys share a prefix, and the next eight bytes nearly always decide. Comparing those
        // as numbers costs a tenth of comparing bytes scattered in memory.
        var common = sample.byteCount
        for number in numbers {
            common = Self.commonByteCount(sample, all.extracting(range(of: number)), common)
        }
        var items = numbers.map { number in
            (start: Self.number(all.extracting(range(of: number)), at: common), number: number)
        }
        items.sort { left, right in
            left.start == right.start
                ? precedes(left.number, right.number) : left.start < right.start
        }
        return items.map(\.number)
    }

    private static func commonByteCount(_ left: RawSpan, _ right: RawSpan, _ max: Int) -> Int {
        let max = min(max, right.byteCount)
        var count = 0
        while count < max,
            unsafe left.unsafeLoad(fromByteOffset: count, as: UInt8.self)
                == right.unsafeLoad(fromByteOffset: count, as: UInt8.self)
        {
            count += 1
        }
        return count
    }

    /// Reads up to eight bytes of the key as a big-endian number, padded with zeros.
    private static func number(_ key: RawSpan, at offset: Int) -> UInt64 {
        guard offset + 8 > key.byteCount else {
            return UInt64(
                bigEndian: unsafe key.unsafeLoadUnaligned(
                    fromByteOffset: offset, as: UInt64.self))
        }
        var number: UInt64 = 0
        for place in offset..<(offset + 8) {
            let byte =
                place < key.byteCount
                ? unsafe key.unsafeLoad(fromByteOffset: place, as: UInt8.self) : 0
            number = number << 8 | UInt64(byte)
        }
        return number
    }

    /// Compares a stored key with `key`: negative if the stored key comes first, 0 if they are
    /// equal.
    package func compare(_ number: Int, to key: RawSpan) -> Int {
        unsafe order(bytes.span.bytes.extracting(range(of: number)), key)
    }

    private func range(of number: Int) -> Range<Int> {
        (number == 0 ? 0 : ends[number - 1])..<ends[number]
    }

    /// Returns the slot that holds the key, or the free slot where it would be inserted.
    private func find(_ key: RawSpan, _ hash: UInt64) -> (place: Int, number: Int?) {
        let mask = slots.count - 1
        let all = unsafe bytes.span.bytes
        var place = Int(truncatingIfNeeded: hash) & mask
        while slots[place] != 0 {
            let slot = slots[place]
            if slot >> 32 == hash >> 32 {
                let number = Int(slot & 0xffff_ffff) - 1
                let found = all.extracting(range(of: number))
                if found.byteCount == key.byteCount, order(found, key) == 0 {
                    return (place, number)
                }
            }
            place = (place + 1) & mask
        }
        return (place, nil)
    }

    private mutating func grow() {
        slots = [UInt64](repeating: 0, count: max(64, 2 * slots.count))
        let mask = slots.count - 1
        for number in ends.indices {
            let hash = withKey(number) { Self.hash($0) }
            var place = Int(truncatingIfNeeded: hash) & mask
            while slots[place] != 0 { place = (place + 1) & mask }
            slots[place] = (hash >> 32) << 32 | UInt64(number + 1)
        }
    }

    /// The hash's seed is random, so an attacker can't choose colliding keys. No result depends on
    /// the order of the slots.
    private static func hash(_ key: RawSpan) -> UInt64 {
        var hasher = Hasher()
        unsafe key.withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
        return UInt64(truncatingIfNeeded: hasher.finalize())
    }
}
