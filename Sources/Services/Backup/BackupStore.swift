internal import Synchronization
package import World

/// Stores backups as named objects, as in a folder or an S3-compatible store. There is only one
/// writer at a time. All calls block.
package protocol BackupStore: Sendable {
    /// The objects whose names begin with `folder/`, sorted.
    func names(in folder: String) throws(FileError) -> [String]
    /// Lists a folder in any order, without keeping the names. A hostile store can invent any number.
    func forEachName(in folder: String, _ body: (String) -> Void) throws(FileError)
    /// Throws a `notFound` error if the object doesn't exist.
    func read(_ name: String) throws(FileError) -> [UInt8]
    /// Atomically creates or replaces an object. It is durable after `sync`.
    func write(_ name: String, _ bytes: [UInt8]) throws(FileError)
    func rename(_ name: String, to other: String) throws(FileError)
    func remove(_ name: String) throws(FileError)
    func sync() throws(FileError)
    /// Removes the leftovers of interrupted writes.
    func sweep() throws(FileError)
    /// Whether the object exists. If it does, it is durable after `sync`.
    func contains(_ name: String) throws(FileError) -> Bool
    /// Nil for a disk. A store behind a network has threads, so that its round trips overlap.
    var threads: (any BackupThreads)? { get }
}

/// Runs blocking calls side by side.
package protocol BackupThreads: Sendable {
    var countMax: Int { get }
    /// Calls `body` on up to `count` threads at once, and returns when all calls have returned.
    func run(count: Int, _ body: @escaping @Sendable () -> Void)
}

extension BackupStore {
    package var threads: (any BackupThreads)? { nil }

    package func forEachName(in folder: String, _ body: (String) -> Void) throws(FileError) {
        for name in try names(in: folder) { body(name) }
    }

    package func contains(_ name: String) throws(FileError) -> Bool {
        try readIfPresent(name) != nil
    }

    package func readIfPresent(_ name: String) throws(FileError) -> [UInt8]? {
        do throws(FileError) { return try read(name) } catch {
            guard error.kind == .notFound else { throw error }
            return nil
        }
    }

    /// Transforms the items, several at once if the store has threads. Stops at the first error.
    package func map<Item: Sendable, Output: Sendable, Failure: Error>(
        _ items: [Item], _ transform: @escaping @Sendable (Item) throws(Failure) -> Output
    ) throws(Failure) -> [Output] {
        guard let threads, items.count > 1 else { return try items.map(transform) }
        let work = SharedWork<Output, Failure>(count: items.count)
        threads.run(count: min(items.count, threads.countMax)) {
            while let index = work.next() {
                do throws(Failure) { work.finish(index, try transform(items[index])) } catch {
                    work.fail(error)
                }
            }
        }
        return try work.result.get()
    }
}

/// Hands the indexes of some items to threads, and collects the results.
private final class SharedWork<Output: Sendable, Failure: Error>: Sendable {
    private let state: Mutex<(next: Int, outputs: [Output?], failure: Failure?)>

    init(count: Int) {
        state = Mutex((0, [Output?](repeating: nil, count: count), nil))
    }

    func next() -> Int? {
        state.withLock {
            guard $0.failure == nil, $0.next < $0.outputs.count else { return nil }
            $0.next += 1
            return $0.next - 1
        }
    }

    func finish(_ index: Int, _ output: Output) { state.withLock { $0.outputs[index] = output } }
    func fail(_ error: Failure) { state.withLock { $0.failure = $0.failure ?? error } }

    var result: Result<[Output], Failure> {
        state.withLock { $0.failure.map { .failure($0) } ?? .success($0.outputs.compactMap { $0 }) }
    }
}
