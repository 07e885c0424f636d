internal import Names
internal import KeyValue

/// A name as part of a key. Names that differ only in case, accents or leading zeros are neighbours.
///
///     `Names.sortKey` | 0 | name, unless it equals the sort key
///
/// In the trash, an item's time and number take the place of the name.
struct NameKey: Hashable {
    let bytes: [UInt8]

    func hash(into hasher: inout Hasher) {
        unsafe bytes.withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
    }

    init(_ name: String) {
        var bytes = Names.sortKey(name)
        let isRepeated = !bytes.elementsEqual(name.utf8)
        bytes.append(0)
        if isRepeated { bytes += name.utf8 }
        self.bytes = bytes
    }

    init(trashedAt time: UInt64, _ item: UInt64) {
        var bytes: [UInt8] = []
        bytes.append(fixed: time)
        bytes.append(ordered: item)
        self.bytes = bytes
    }

    init(stored bytes: ArraySlice<UInt8>) {
        self.bytes = Array(bytes)
    }

    /// The item's name, decoded from the key. Not for keys in the trash, which hold no name. Nil if
    /// the key is malformed.
    var name: String? {
        guard let end = bytes.firstIndex(of: 0) else { return nil }
        let range = end + 1 == bytes.count ? 0..<end : end + 1..<bytes.count
        let all = bytes.span
        guard let text = try? UTF8Span(validating: all.extracting(range)) else { return nil }
        return String(copying: text)
    }
}
