internal import KeyValue
package import Raft
package import Schema
internal import World

/// A snapshot of a group's state that is kept while a client copies it.
struct SnapshotExport {
    let group: UInt64
    /// The exported state. Nil until it is captured.
    var source: GroupStateSnapshot?
    var whenOpen: (@Sendable (Result<ExportedState, RequestRefusal>) -> Void)?
    /// When the export expires. Each read extends the deadline.
    var deadlineTick: Int
}

/// A request to export log entries.
struct LogExport: Sendable {
    let group: UInt64
    let read: LogRead
    let whenDone: @Sendable (Result<ExportedLog, RequestRefusal>) -> Void

    func finish(_ found: LogWriter.ReadResult) {
        guard !found.isLost || !found.entries.isEmpty else {
            return whenDone(
                .failure(.refused(reason: "the group's log is damaged here; try another node")))
        }
        whenDone(
            .success(
                ExportedLog(
                    entries: found.entries.map { LogEntry($0) }, isReleased: found.entries.isEmpty))
        )
    }
}

/// Exports for backups: a group's state at one moment, in blocks named by their checksums, and the
/// entries after it. The group continues to work meanwhile: the state is a snapshot of the store,
/// and is read on the lane for snapshots.
extension ReplicaHost {
    /// The limit for open exports: twice the maximum number of groups, because an interrupted
    /// backup leaves its exports open for a while. Exports are cheap, since they all share the
    /// overwritten data.
    private static let exportCountMax = 8192
    /// Ticks without a read until an export expires: five minutes with the default tick. It is long
    /// because a backup reads thousands of groups in turn.
    private static let exportTicks = 6000
    private static let logByteCountMax = 1 << 20

    package func openExport(
        of group: UInt64,
        whenOpen: @escaping @Sendable (Result<ExportedState, RequestRefusal>) -> Void
    ) {
        guard let slot = groups[group], !hasFailed else {
            return whenOpen(.failure(.noGroup(group)))
        }
        guard !slot.core.isWitness else { return whenOpen(.failure(.witness(group))) }
        guard !isStopping else { return whenOpen(.failure(.stopping)) }
        guard exports.count < Self.exportCountMax else {
            return whenOpen(
                .failure(
                    .overloaded(
                        waiting: exports.count, max: Self.exportCountMax,
                        retryAfter: settings.tick * 20)))
        }
        let number = nextNumber()
        exports[number] = SnapshotExport(
            group: group, whenOpen: whenOpen, deadlineTick: tick + Self.exportTicks)
        enqueue(.capture(group, .export(number)))
    }

    /// Takes a snapshot with all applied entries, for a reader in this process.
    package func takeSnapshot(
        of group: UInt64,
        whenTaken: @escaping @Sendable (Result<GroupStateSnapshot, RequestRefusal>) -> Void
    ) {
        openExport(of: group) { [self] opened in
            whenTaken(
                opened.flatMap { opened in
                    let source = assumeIsolated {
                        $0.exports.removeValue(forKey: opened.export)?.source
                    }
                    return source.map { .success($0) } ?? .failure(.stopping)
                })
        }
    }

    func isOpen(_ number: UInt64, _ source: GroupStateSnapshot) {
        guard let whenOpen = exports[number]?.whenOpen else { return }
        exports[number]?.source = source
        exports[number]?.whenOpen = nil
        whenOpen(.success(ExportedState(export: number, state: source.applied)))
    }

    func isNotOpen(_ number: UInt64, _ reason: RequestRefusal) {
        exports.removeValue(forKey: number)?.whenOpen?(.failure(reason))
    }

    package func readExport(
        _ page: ExportPage,
        whenDone: @escaping @Sendable (Result<ExportedPage, RequestRefusal>) -> Void
    ) {
        guard let source = exports[page.export]?.source, !isStopping, !hasFailed else {
            return whenDone(.failure(.refused(reason: "the export is no longer open on this node")))
        }
        exports[page.export]?.deadlineTick = tick + Self.exportTicks
        let (lane, host, blockByteCount) = (lane, self, settings.snapshotBlockByteCount)
        snapshotLane.run {
            let result: Result<ExportedPage, RequestRefusal>
            do {
                var pages = ExportBlockSplitter(source, blockByteCount: blockByteCount)
                result = .success(try pages.read(page))
            } catch {
                result = .failure(.refused(reason: "the state can't be read: \(error)"))
            }
            lane.run {
                if case .success(let answer) = result, answer.isAtEnd {
                    host.assumeIsolated { $0.isRead(page.export) }
                }
                whenDone(result)
            }
        }
    }

    /// Shortens the deadline of a fully read export. It stays briefly, because the last page may be
    /// requested again.
    private func isRead(_ number: UInt64) {
        exports[number]?.deadlineTick = tick + Self.exportTicks / 50
    }

    package func exportLog(
        of group: UInt64, from first: LogIndex, through last: LogIndex,
        whenDone: @escaping @Sendable (Result<ExportedLog, RequestRefusal>) -> Void
    ) {
        guard let core = groups[group]?.core, !hasFailed else {
            return whenDone(.failure(.noGroup(group)))
        }
        guard !core.isWitness else { return whenDone(.failure(.witness(group))) }
        // Export only applied entries, because they are committed and are durable on this node.
        let last = min(last, core.applied)
        guard first <= last, first > .zero else {
            return whenDone(.success(ExportedLog(entries: [], isReleased: false)))
        }
        guard first > core.baseIndex else {
            return whenDone(.success(ExportedLog(entries: [], isReleased: true)))
        }
        let read = LogRead(
            purpose: .apply, first: first, last: last, byteCountMax: Self.logByteCountMax)
        let export = LogExport(group: group, read: read) { [self] result in
            guard case .success(let log) = result else { return whenDone(result) }
            assumeIsolated {
                $0.replaceSkipped(in: log, from: first, of: group, whenDone: whenDone)
            }
        }
        logQueue.append(export)
        scheduleRound()
    }

    func expireExports() {
        for number in exports.keys.sorted() where exports[number]?.deadlineTick ?? 0 <= tick {
            isNotOpen(number, .refused(reason: "the state could not be captured in time"))
        }
    }

    func endExports() {
        for number in exports.keys.sorted() { isNotOpen(number, .stopping) }
        for export in logQueue.exports { export.whenDone(.failure(.stopping)) }
        logQueue.dropExports()
    }
}
