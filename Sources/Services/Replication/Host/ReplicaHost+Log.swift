internal import Journal
internal import Raft
internal import World

/// The host's work with the journal: one batch at a time, on the journal's lane (invariant 1).
extension ReplicaHost {
    private struct LogBatchResult: Sendable {
        var writes: [GroupLogWrite]
        var left = LogWriter.UnwrittenBatchRemainder()
        var hasSpace = true
        var reads: [(group: UInt64, read: LogRead, found: LogWriter.ReadResult)]
        /// The groups whose logs were reopened to restart their replicas. `restart` is nil if the
        /// journal was too full for that.
        var restarts: [(group: UInt64, found: GroupStartupState, restart: InitialState?)] = []
        var decisions: [UInt64: [SkipEntryDecision]] = [:]
        var tasks: [(GroupLifecycleTask, GroupLifecycleTask.Outcome)] = []
        var exports: [(LogExport, LogWriter.ReadResult)] = []
        /// The first damaged entry of each group.
        var rotten: [(group: UInt64, index: LogIndex)] = []
        var sequence: UInt64 = 0
        var statistics: Statistics?
        var time = Duration.zero
        /// Whether the journal has recorded a disk rollback. Nil if there was none to record.
        var isDisowned: Bool?
    }

    /// Queues a journal task, such as creating or removing a group, to run after the writes that
    /// groups have made so far.
    func hand(_ task: GroupLifecycleTask) {
        logQueue.append(task)
        scheduleRound()
    }

    func submitToLog() {
        let isProbeDue = logQueue.ticksSinceWrite(at: tick) >= settings.probeTicks
        let disownedThrough = journalPosition.disownedThrough
        guard !logQueue.isBusy, let log, logQueue.hasWork || isProbeDue || disownedThrough != nil
        else { return }
        let batch = logQueue.beginBatch(at: tick)
        // Scrubbing runs along with other journal work, or with each probe on an idle node.
        var scrubByteCount = 0
        if scrubbing.startIfDue(at: tick, every: settings.scrubTicks) {
            scrubByteCount = settings.scrubByteCount / (batch.writes.isEmpty ? 1 : 16)
        }
        let (lane, host) = (lane, self)
        logLane.run { [scrubByteCount] in
            do {
                let done = try log.assumeIsolated { log in
                    let began = log.clock.now()
                    var done = LogBatchResult(writes: batch.writes, reads: [])
                    if batch.writes.isEmpty && isProbeDue { done.hasSpace = try log.probe() }
                    done.left = try log.write(batch.writes)
                    for (group, read) in batch.reads {
                        done.reads.append((group, read, try log.read(read, of: group)))
                    }
                    for export in batch.exports {
                        done.exports.append((export, try log.read(export.read, of: export.group)))
                    }
                    if let disownedThrough {
                        done.isDisowned = try log.disown(through: disownedThrough)
                    }
                    for (group, found) in batch.reopenings {
                        let restart =
                            done.isDisowned == false ? nil : try log.reopen(group, found)
                        done.restarts.append((group, found, restart))
                        if let restart {
                            done.decisions[group] = try log.decisions(of: group, restart)
                        }
                    }
                    for task in batch.tasks { done.tasks.append((task, try log.carryOut(task))) }
                    if scrubByteCount > 0 {
                        done.rotten = try log.scrub(byteCountMax: scrubByteCount)
                    }
                    done.sequence = log.sequenceLast
                    done.statistics = log.journal.statistics
                    done.time = log.clock.now() - began
                    return done
                }
                lane.run { host.assumeIsolated { $0.logIsDone(done) } }
            } catch {
                lane.run { host.assumeIsolated { $0.fail(.device, "\(error)") } }
            }
        }
    }

    private func measure(_ done: LogBatchResult) {
        journalStatistics = done.statistics
        guard let meter, !done.writes.isEmpty, let statistics = done.statistics else { return }
        meter.logWorked(
            JournalWriteSample(
                entryCount: done.writes.reduce(0) { $0 + $1.write.entries.count },
                byteCount: done.writes.reduce(0) { sum, write in
                    write.write.entries.reduce(sum) { $0 + $1.byteCount }
                }, time: done.time, syncTime: statistics.syncDurationLast))
    }

    private func logIsDone(_ done: LogBatchResult) {
        logQueue.endBatch(isWritten: done.left.places.isEmpty, hasSpace: done.hasSpace, at: tick)
        journalPosition.advance(to: done.sequence)
        if done.isDisowned == true { journalPosition.lossWasRecorded() }
        measure(done)
        var numbers: [UInt64: WriteSequenceNumber] = [:]
        var left = done.left.places[...]
        var undone: [GroupLogWrite] = []
        for (place, write) in done.writes.enumerated() {
            if left.first != place {
                numbers[write.group] = write.write.number
                continue
            }
            left.removeFirst()
            if groups[write.group] != nil { undone.append(write) }
        }
        logQueue.retry(undone)
        for (group, number) in numbers.sorted(by: { $0.key < $1.key }) {
            step(group, .persisted(number))
            if let slot = groups[group] {
                note(.durable, through: slot.ask { $0.durableIndex }, of: slot)
            }
        }
        // Skip terms and votes that Raft already knows are durable. A full journal reports them on
        // each retry, and passing them on would trigger another retry.
        for (group, number) in done.left.promised
        where groups[group]?.ask({ $0.writePromised < number }) ?? false {
            step(group, .promised(number))
        }
        for (group, read, found) in done.reads {
            if read.purpose == .apply, found.isLost, found.entries.isEmpty {
                fence(group, .logUnreadable(from: read.first))
            } else {
                step(group, .logRead(read, found.entries))
            }
        }
        for (export, found) in done.exports { export.finish(found) }
        for (group, found, restart) in done.restarts {
            note(done.decisions[group] ?? [], of: group)
            if let restart { reopen(group, restart) } else { logQueue.reopen(group, found) }
        }
        for (task, outcome) in done.tasks { self.done(task, outcome) }
        for (group, index) in done.rotten { handleCorruptEntries(group, from: index) }
        // A full journal is tried again with the next tick.
        if !logQueue.isFull && logQueue.hasWritesOrReads { scheduleRound() }
    }
}
