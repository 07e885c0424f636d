internal import KeyValue

/// One group's state, as the applier shares it with the queries of other threads.
///
/// A short query holds the lock for reading from its first row to its last. The applier holds it for
/// writing while it applies entries, so the rows and the state machine's cache change together. A
/// waiting applier keeps new queries out. An event loop never waits for the lock. A long query
/// reads a snapshot without the lock, so that it delays neither commands nor other queries.
///
/// Changes are written to the store without the lock. That is invisible, because the published
/// state has the same changes on top of the store.
///
/// `@unchecked Sendable` because `lock` guards `published`.
final class SharedGroupState: @unchecked Sendable {
    /// A query starts again in the next stage if it exceeds the limits of one.
    enum Stage {
        /// The query never waits, and reads at most `workMax` rows.
        case inMemory(workMax: Int)
        /// The query may wait for the disk and the applier.
        case short(workMax: Int)
        case long
    }

    enum Outcome {
        case answered([UInt8])
        /// The query has to start again in the next stage.
        case wouldBlock
        case unavailable
    }

    private let keys: GroupKeys
    private let machine: any StateMachine
    private let store: any Store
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

    /// Runs a query within the limits of a stage.
    func answer(_ query: [UInt8], atLeast index: UInt64, in stage: Stage) -> Outcome {
        switch stage {
        case .inMemory(let workMax):
            guard lock.tryLockForReading() else { return .wouldBlock }
            defer { lock.unlock() }
            return answerLocked(query, atLeast: index, over: nonblockingStore, workMax: workMax)
        case .short(let workMax):
            lock.lockForReading()
            defer { lock.unlock() }
            return answerLocked(query, atLeast: index, over: store, workMax: workMax)
        case .long:
            lock.lockForReading()
            let (state, snapshot) = (published, store.snapshot())
            lock.unlock()
            guard let state, state.index >= index else { return .unavailable }
            // The state machine's cache moves on with the applier, so it can't be used.
            return answer(query, from: state, over: snapshot, memory: nil, workMax: nil)
        }
    }

    /// This is a separate call, so that it releases `published` before the lock is released. The
    /// applier would have to copy its buffer otherwise.
    @inline(never)
    private func answerLocked(
        _ query: [UInt8], atLeast index: UInt64, over base: any StoreReader, workMax: Int
    ) -> Outcome {
        guard let published, published.index >= index else { return .unavailable }
        return answer(
            query, from: published, over: base, memory: published.memory, workMax: workMax)
    }

    private func answer(
        _ query: [UInt8], from state: PublishedState, over base: any StoreReader,
        memory: AnyObject?, workMax: Int?
    ) -> Outcome {
        let rows = QueryRows(state, over: base, workMax: workMax)
        let view = ReadOnlyStateMachineView(
            keys: keys, store: rows, memory: memory, workMax: workMax)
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
