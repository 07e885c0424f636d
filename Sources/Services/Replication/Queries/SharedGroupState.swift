internal import KeyValue

/// One group's state, as the applier shares it with the queries of other threads.
///
/// A query holds the lock for reading from its first row to its last. The applier holds it for
/// writing while it applies entries, so the rows and the state machine's cache change together. A
/// waiting applier keeps new queries out. An event loop never waits for the lock.
///
/// Changes are written to the store without the lock. That is invisible, because the published
/// state has the same changes on top of the store.
///
/// `@unchecked Sendable` because `lock` guards `published`.
final class SharedGroupState: @unchecked Sendable {
    enum Outcome {
        case answered([UInt8])
        /// The query has to start again on a blocking lane.
        case wouldBlock
        case unavailable

        var answer: [UInt8]? { if case .answered(let answer) = self { answer } else { nil } }
    }

    private let keys: GroupKeys
    private let machine: any StateMachine
    private let store: any StoreReader
    private let nonblockingStore: any StoreReader
    private let lock = ReadWriteLock()
    /// Nil while the state is incomplete.
    private var published: PublishedState?

    init(group: UInt64, machine: any StateMachine, store: any Store) {
        keys = GroupKeys(group: group)
        self.machine = machine
        self.store = store
        nonblockingStore = store.nonblocking
    }

    /// Runs a query. With `workMax`, it never blocks, and reads at most that many rows.
    func answer(_ query: [UInt8], atLeast index: UInt64, workMax: Int?) -> Outcome {
        if workMax == nil {
            lock.lockForReading()
        } else if !lock.tryLockForReading() {
            return .wouldBlock
        }
        defer { lock.unlock() }
        return answerLocked(query, atLeast: index, workMax: workMax)
    }

    /// This is a separate call, so that it releases `published` before the lock is released. The
    /// applier would have to copy its buffer otherwise.
    @inline(never)
    private func answerLocked(_ query: [UInt8], atLeast index: UInt64, workMax: Int?) -> Outcome {
        guard let published, published.index >= index else { return .unavailable }
        let rows = QueryRows(
            published, over: workMax == nil ? store : nonblockingStore, workMax: workMax)
        let view = ReadOnlyStateMachineView(
            keys: keys, store: rows, memory: published.memory, workMax: workMax)
        do throws(StoreError) {
            return .answered(try machine.answer(query, from: view))
        } catch {
            return error.kind == .wouldBlock ? .wouldBlock : .unavailable
        }
    }

    /// Waits for the running queries, and keeps others out while `change` runs. Its result becomes
    /// the published state. If it throws, nothing is published.
    ///
    /// `change` is told whether a state was published, and whether a query has scanned it.
    func replace(
        _ change: (_ wasPublished: Bool, _ wasScanned: Bool) throws -> PublishedState?
    ) rethrows {
        lock.lockForWriting()
        defer { lock.unlock() }
        let (wasPublished, wasScanned) = (published != nil, published?.isScanned == true)
        // Release the shared memory first, so that the applier's buffer is changed in place.
        published = nil
        published = try change(wasPublished, wasScanned)
    }
}
