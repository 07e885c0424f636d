internal import Chunks
internal import Crypto
internal import Encryption
internal import Synchronization
package import World

/// The sealed chunks in an object store. The store is the only record of its objects.
///
/// 1. No name is used twice, so a late deletion can't hit a newer object.
/// 2. A listing proves a chunk's absence only if the store has the marker. A store without it has
///    lost its disk or is another store, and counts as unreachable.
/// 3. Names that don't decrypt are left alone.
package final class ColdBucket: Sendable {
    /// The name of the object that `cairn admin cold add` writes.
    package static let marker = "marker"

    let names: ColdNames
    let health = Mutex(ColdHealth())
    private let store: any ObjectStore
    private let sealer: ObjectSealer
    let clock: any Clock
    let random: @Sendable (Int) -> [UInt8]

    private static let probeTime = Duration.seconds(10)
    static let answerTime = Duration.seconds(30)
    static let transferTime = Duration.seconds(300)

    /// `random` returns that many unpredictable bytes. Only a simulation replaces it.
    package init(
        _ store: any ObjectStore, key: [UInt8], clock: any Clock,
        random: @escaping @Sendable (Int) -> [UInt8] = { count in
            (0..<count).map { _ in UInt8.random(in: 0...255) }
        }
    ) {
        self.store = store
        self.clock = clock
        self.random = random
        names = ColdNames(key: key)
        sealer = ObjectSealer(
            key: SecretBytes(copying: RawSpan(_elements: key.span)), purpose: "cairn cold object")
    }

    // MARK: Objects

    /// Writes a verified chunk under a new name (rule 1), and finds it in a listing.
    func put(_ chunk: ChunkBuffer) async throws(StorageError) -> ColdObject {
        var object = names.newObject(
            chunk.id, byteCount: chunk.byteCount, random: random(ColdNames.randomByteCount))
        let (name, salt) = (object.name, random(ObjectSealer.saltByteCount))
        guard let sealed = chunk.withBytes({ try? sealer.seal($0, as: name, salt: salt) }),
            open(sealed, object) != nil
        else { throw StorageError(.noAnswer, "chunk \(chunk.id) changed while it was encrypted") }
        object.storedByteCount = sealed.count
        try await request(.put) {
            try await store.put(name, sealed, until: clock.now() + Self.transferTime)
            let listed = try await objects(of: chunk.id)
            guard listed.contains(where: { $0.name == name && $0.storedByteCount == sealed.count })
            else { throw Self.unavailable("it has accepted an object, but doesn't list it") }
        }
        return object
    }

    /// Returns nil if the object is gone.
    func get(_ object: ColdObject, until deadline: Instant) async throws(StorageError) -> [UInt8]? {
        try await request(.get) { try await store.get(object.name, until: deadline) }
    }

    /// Decrypts an object and checks its hash. Returns nil if it is damaged.
    func open(_ sealed: [UInt8], _ object: ColdObject) -> ChunkBuffer? {
        guard let bytes = sealer.open(sealed, as: object.name, byteCountMax: object.byteCount)
        else { return nil }
        let chunk = ChunkBuffer(
            object.id, in: AlignedBuffer(capacity: ChunkBuffer.capacity(for: bytes.count)))
        _ = chunk.append(RawSpan(_elements: bytes.span))
        chunk.freeze()
        return chunk.matchesHash ? chunk : nil
    }

    func mark(_ object: ColdObject, at time: UInt64) async throws(StorageError) {
        let name = names.markName(for: object, time: time)
        try await request(.put) {
            try await store.put(name, [], until: clock.now() + Self.answerTime)
        }
    }

    func delete(_ object: ColdObject) async throws(StorageError) {
        try await delete([object.name] + object.marks.map(\.name))
    }

    func delete(_ names: [String]) async throws(StorageError) {
        for name in names {
            try await request(.delete) {
                try await store.delete(name, until: clock.now() + Self.answerTime)
            }
        }
    }

    // MARK: Listing

    /// The position of a listing.
    struct Cursor {
        let prefix: String
        private(set) var isAtEnd = false
        fileprivate var after: String?
        /// The last object that was listed. Its marks may be on the next page.
        private var last: ColdObject?

        init(prefix: String = "", after: String? = nil) {
            (self.prefix, self.after) = (prefix, after)
        }

        /// Skips to the next of these sorted folders, unless the cursor is inside one.
        mutating func skip(to folders: [String]) {
            guard let after, !folders.contains(where: after.hasPrefix) else { return }
            // Without its slash, a folder sorts before all its names in any store.
            self.after = folders.first { $0 > after }.map { max(after, String($0.dropLast())) }
            isAtEnd = self.after == nil
        }

        fileprivate mutating func advance(over page: ObjectPage, _ names: ColdNames) -> Page {
            var found = Page(objects: last.take().map { [$0] } ?? [])
            for (name, byteCount) in page.objects {
                if var object = names.object(named: name) {
                    object.storedByteCount = byteCount
                    found.objects.append(object)
                } else if let mark = names.mark(named: name) {
                    if found.objects.last?.name == mark.object {
                        found.objects[found.objects.count - 1].marks.append(mark)
                    } else {
                        found.strayMarks.append(mark)
                    }
                }
            }
            (after, isAtEnd) = (page.objects.last?.name, !page.hasMore)
            if !isAtEnd, let name = found.objects.last?.name, after?.hasPrefix(name) == true {
                last = found.objects.popLast()
            }
            return found
        }
    }

    struct Page {
        var objects: [ColdObject]
        /// The marks of objects that are gone.
        var strayMarks: [ColdMark] = []
    }

    func nextPage(_ cursor: inout Cursor, until deadline: Instant? = nil) async throws(StorageError)
        -> Page
    {
        let (prefix, after) = (cursor.prefix, cursor.after)
        let page = try await request(.list) {
            let page = try await store.list(
                prefix: prefix, after: after, until: deadline ?? clock.now() + Self.answerTime)
            let listed = page.objects.map(\.name)
            guard
                zip([after ?? ""] + listed, listed).allSatisfy({
                    $0.utf8.lexicographicallyPrecedes($1.utf8) && $1.utf8.starts(with: prefix.utf8)
                }),
                !(page.hasMore && listed.isEmpty)
            else { throw Self.unavailable("its listing is out of order") }
            return page
        }
        return cursor.advance(over: page, names)
    }

    func objects(of id: Digest, until deadline: Instant? = nil) async throws(StorageError)
        -> [ColdObject]
    {
        try await objects(prefix: names.prefix(of: id), until: deadline)
    }

    func objects(prefix: String, until deadline: Instant?) async throws(StorageError)
        -> [ColdObject]
    {
        var (cursor, objects) = (Cursor(prefix: prefix), [ColdObject]())
        while !cursor.isAtEnd { objects += try await nextPage(&cursor, until: deadline).objects }
        return objects
    }

    // MARK: Health

    /// Throws unless the store lists the marker (rule 2).
    package func probe() async throws(StorageError) {
        let began = clock.now()
        try await request(.probe) {
            let page = try await store.list(
                prefix: Self.marker, after: nil, until: began + Self.probeTime)
            guard page.objects.contains(where: { $0.name == Self.marker }) else {
                throw Self.unavailable(
                    "it lacks the object `\(Self.marker)`, so it is another store or has lost its data"
                )
            }
        }
        health.withLock { $0.latency = clock.now() - began }
    }

    private func request<Value>(
        _ operation: ColdHealth.Operation, _ body: () async throws -> Value
    ) async throws(StorageError) -> Value {
        do {
            let value = try await body()
            health.withLock { $0.recordSuccess(of: operation) }
            return value
        } catch {
            let known = (error as? StorageError).flatMap {
                $0.kind == .coldStoreUnavailable ? $0 : nil
            }
            let failure = known ?? Self.unavailable("\(error)")
            health.withLock { $0.record(failure, of: operation, at: clock.now()) }
            throw failure
        }
    }

    static let readBackFailed = unavailable("it has accepted an object, but doesn't return it")

    static func unavailable(_ reason: String) -> StorageError {
        StorageError(
            .coldStoreUnavailable,
            "the cold store is unavailable: " + String(reason.unicodeScalars.prefix(220)))
    }
}
