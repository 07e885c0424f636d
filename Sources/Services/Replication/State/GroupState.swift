internal import KeyValue

/// A group's state while commands are applied to it: writes that are pending, on top of what is
/// stored, and the digest of both.
package struct GroupState {
    let keys: GroupKeys
    let pending: WriteBuffer
    private(set) var digest: StateDigest
    private var hashes = KeyValueHashCache()
    var sessions = SessionTable()
    /// The cache of `SkippedEntries`. Nil until the rows are read.
    var skipped: [SkippedEntries.Row]?
    /// Rows with waiting queries, and the ones among them that have changed since the last check.
    var watched: Set<[UInt8]> = []
    private var touched: Set<[UInt8]> = []
    /// A reused buffer for a full key. Its content is valid during one call only.
    private var full: [UInt8] = []

    init(_ keys: GroupKeys, on store: any Store, digest: StateDigest = StateDigest()) {
        self.keys = keys
        pending = WriteBuffer(on: store)
        self.digest = digest
    }

    func read(_ space: GroupKeys.Space, _ key: [UInt8]) throws(StoreError) -> [UInt8]? {
        try pending.read(keys.key(space, key))
    }

    func pairs(_ space: GroupKeys.Space, _ range: KeyRange, countMax: Int) throws(StoreError)
        -> [Pair]
    {
        var pairs: [Pair] = []
        try pending.scan(keys.range(space, range)) { key, value in
            let key = [UInt8](copying: key)
            pairs.append(
                Pair(
                    key: Array(key[GroupKeys.prefixByteCount...]), value: [UInt8](copying: value)))
            return pairs.count < countMax
        }
        return pairs
    }

    func read<Result>(
        _ space: GroupKeys.Space, _ key: [UInt8], _ body: (RawSpan) -> Result
    ) throws(StoreError) -> Result? {
        try unsafe pending.read(keys.key(space, key).span.bytes, body)
    }

    func scan(
        _ space: GroupKeys.Space, _ range: KeyRange, descending: Bool,
        _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try pending.scan(keys.range(space, range), descending: descending) { key, value in
            body(key.extracting(droppingFirst: GroupKeys.prefixByteCount), value)
        }
    }

    mutating func put(_ space: GroupKeys.Space, _ key: [UInt8], _ value: [UInt8])
        throws(StoreError)
    {
        keys.write(space, key, into: &full)
        if case .pair(let old) = try known(full) { digest.subtract(old) }
        put(full, value, isWorthCaching: true)
    }

    /// Adds a key that has no value yet, which saves a lookup. Most such rows never change, so
    /// their hashes aren't cached.
    mutating func insert(_ space: GroupKeys.Space, _ key: [UInt8], _ value: [UInt8]) {
        keys.write(space, key, into: &full)
        pending.checkAbsence(of: full)
        put(full, value, isWorthCaching: false)
    }

    /// Overwrites a pair whose previous value is known, which saves a lookup. Returns the hash of
    /// the new pair.
    @discardableResult
    mutating func put(
        _ space: GroupKeys.Space, _ key: [UInt8], _ value: [UInt8], replacing old: KeyValueHash?
    ) -> KeyValueHash {
        keys.write(space, key, into: &full)
        if let old { digest.subtract(old) }
        return put(full, value, isWorthCaching: false)
    }

    @discardableResult
    private mutating func put(_ full: [UInt8], _ value: [UInt8], isWorthCaching: Bool)
        -> KeyValueHash
    {
        noteWrite(full)
        let hash = Self.hash(full, value)
        digest.add(hash)
        unsafe pending.put(full.span.bytes, value, hash: hash, isWorthCaching: isWorthCaching)
        return hash
    }

    mutating func remove(_ space: GroupKeys.Space, _ key: [UInt8]) throws(StoreError) {
        keys.write(space, key, into: &full)
        guard case .pair(let old) = try known(full) else { return }
        digest.subtract(old)
        noteWrite(full)
        unsafe pending.remove(full.span.bytes)
    }

    private mutating func noteWrite(_ full: [UInt8]) {
        if !watched.isEmpty, watched.contains(full) { touched.insert(full) }
    }

    mutating func takeTouched() -> Set<[UInt8]> {
        guard !touched.isEmpty else { return [] }
        defer { touched = [] }
        return touched
    }

    /// The key-value pair's current hash, which is part of the state's digest.
    private func known(_ full: [UInt8]) throws(StoreError) -> CachedKeyValueHash {
        let key = unsafe full.span.bytes
        if let known = pending.known(key) ?? hashes[key] { return known }
        return try pending.read(key) { value in
            .pair(KeyValueHash(key.extracting(GroupKeys.groupByteCount...), value))
        } ?? .nothing
    }

    func hash(_ space: GroupKeys.Space, _ key: [UInt8], _ value: [UInt8]) -> KeyValueHash {
        Self.hash(keys.key(space, key), value)
    }

    /// Leaves the group number out of the hash, because replicas needn't agree on it.
    private static func hash(_ full: [UInt8], _ value: [UInt8]) -> KeyValueHash {
        unsafe KeyValueHash(
            full.span.bytes.extracting(GroupKeys.groupByteCount...), value.span.bytes)
    }

    func addWrites(to batch: inout WriteBatch) {
        pending.add(to: &batch)
    }

    /// Drops the pending writes once they are in the store.
    mutating func forgetWrites() {
        pending.forgetChanges(keeping: &hashes)
    }

    /// Drops the in-memory writes that a background flush has stored.
    mutating func forgetAside() {
        pending.forgetAside(keeping: &hashes)
    }

    /// The memory used by the newer of the hash cache's two generations.
    var byteCountKnown: Int { hashes.byteCountNewer }

    mutating func forgetOldHashes() {
        hashes.age()
    }
}
