/// The differing items, in the order in which the planner visits them.
///
/// The order is round-robin, and each plan continues where the last one stopped. So many batches
/// together cost one visit per item, however many items are waiting.
struct Agenda: Sendable {
    private(set) var active: Set<SyncID> = []
    /// Differing items that aren't visited until their record or the scope changes.
    private(set) var dormant: Set<SyncID> = []
    /// The queue contains each active id once, and may contain ids that are no longer active.
    private var queue: ArraySlice<SyncID> = []
    private var queued: Set<SyncID> = []

    /// This many calls of `next` visit every active item.
    var roundLength: Int { queue.count }

    mutating func insert(_ id: SyncID) {
        dormant.remove(id)
        active.insert(id)
        if queued.insert(id).inserted { queue.append(id) }
    }

    /// Makes the next plan begin with these items.
    mutating func expedite(_ ids: [SyncID]) {
        let first = ids.filter(active.contains)
        guard !first.isEmpty, case let moved = Set(first) else { return }
        queue = (first + queue.filter { !moved.contains($0) })[...]
    }

    mutating func remove(_ id: SyncID) {
        dormant.remove(id)
        active.remove(id)
    }

    mutating func suspend(_ id: SyncID) {
        if active.remove(id) != nil { dormant.insert(id) }
    }

    mutating func resumeAll() {
        for id in dormant.sorted() { insert(id) }
    }

    /// Takes one step through the queue. The result is nil if that step's id is no longer active.
    mutating func next() -> SyncID? {
        guard let id = queue.popFirst() else { return nil }
        if queue.startIndex > queue.count { queue = Array(queue)[...] }
        if active.contains(id) {
            queue.append(id)
            return id
        }
        queued.remove(id)
        // Sets never shrink, and a first sync makes them as large as the tree.
        if queue.isEmpty { (active, queued) = ([], []) }
        return nil
    }
}
