internal import KeyValue

/// A group's applied changes that aren't in the store yet, layered on top of the store. Every
/// change passes through this buffer, and reaches the store in a large sorted batch.
///
/// Changes that are set aside for a background write form a middle layer. That layer is never
/// modified, and newer changes take precedence over it.
///
/// This is a class, because it should never be copied. A command that may be abandoned works on
/// `PendingWrites` on top of this buffer.
final class WriteBuffer: StoreReader {
    private let base: any StoreReader
    private(set) var layers = Layers(changes: PendingStateChanges())
    /// An empty buffer that reuses the memory of the changes that were last written in the
    /// background.
    private var spare = PendingStateChanges()

    init(on base: any StoreReader) {
        self.base = base
    }

    var byteCount: Int { layers.changes.byteCount }

    func put(_ key: RawSpan, _ value: [UInt8], hash: KeyValueHash, isWorthCaching: Bool) {
        layers.changes.put(key, value, hash: hash, isWorthCaching: isWorthCaching)
    }

    func remove(_ key: RawSpan) {
        layers.changes.remove(key)
    }

    // MARK: Reading

    /// The buffered change of a key. Nil if the key wasn't changed.
    func known(_ key: RawSpan) -> CachedKeyValueHash? {
        layers.changes.known(key) ?? layers.aside?.known(key)
    }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        try layers.read(key, over: base, body)
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        guard !range.isEmpty else { return }
        sort()
        // Scan a copy, because `body` may read the buffer.
        let layers = layers
        try layers.scan(range, descending: descending, over: base, body)
    }

    func sort() {
        layers.changes.sort()
        layers.aside?.sort()
    }

    // MARK: Writing out

    /// Adds the changes to the batch in key order.
    func add(to batch: inout WriteBatch) {
        layers.changes.sort()
        layers.changes.add(to: &batch)
    }

    /// Drops the changes once they are written, and saves their hashes in `hashes`.
    func forgetChanges(keeping hashes: inout KeyValueHashCache) {
        layers.changes.removeAll(keeping: &hashes)
    }

    /// Freezes the current changes for a background write, until `forgetAside`. Only one set of
    /// changes may be frozen at a time.
    func setAside() -> PendingStateChanges {
        precondition(layers.aside == nil, "one part is set aside at a time")
        let aside = layers.changes
        layers = Layers(changes: spare, aside: aside)
        spare = PendingStateChanges()
        return aside
    }

    /// Drops the frozen changes once the background write has stored them, and reuses their memory.
    func forgetAside(keeping hashes: inout KeyValueHashCache) {
        guard var written = layers.aside.take() else { return }
        written.removeAll(keeping: &hashes)
        spare = written
    }

    /// Frees the unused memory of an idle group.
    func releaseMemory() {
        spare = PendingStateChanges()
        if layers.changes.isEmpty { layers.changes = PendingStateChanges() }
    }
}
