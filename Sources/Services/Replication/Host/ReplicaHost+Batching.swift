internal import Raft

/// Applies commands in batches on a replica where no caller waits for them. A command that is
/// applied alone costs two thread wake-ups, and finds the processor's caches cold.
///
/// 1. The first batch of each tick starts at once, so a single change is never delayed, and no
///    command waits for longer than a tick.
/// 2. Any other job, and any request or read of a group with waiting commands, ends the delay.
/// 3. No answer depends on the delay, because reads wait for the applied index.
extension ReplicaHost {
    var mayDelayApplying: Bool {
        guard stateQueue.batchTick == tick, !isStopping else { return false }
        var entryCount = 0
        for job in stateQueue.jobs {
            guard case .apply(let group, let entries) = job, let slot = groups[group],
                slot.requests.waitingCount == 0, slot.changes.isEmpty
            else { return false }
            entryCount += entries.count
            guard entryCount <= settings.delayedEntryCountMax, entries.allSatisfy(\.isCommand)
            else { return false }
        }
        return true
    }
}

extension Entry {
    fileprivate var isCommand: Bool {
        if case .command = payload { true } else { false }
    }
}
