internal import CommandLine
internal import Commands
internal import Glibc
internal import JSON
internal import Sync
internal import Synchronization

/// What a running engine prints: a line for each change on standard output, and problems, stops
/// and a terminal's progress line on standard error.
final class SyncOutput: Sendable {
    private struct State {
        var isRunning = false
        var isWatching = false
        /// The problems, warnings and conflicts that were printed and still hold.
        var notices: Set<String> = []
        var headline = ""
        var hasProgressLine = false
        /// When the current work began, and how many bytes had been transferred by then.
        var start: (time: ContinuousClock.Instant, byteCount: Int)?
    }

    private let pairing: Pairing
    private let isJSON: Bool
    let isQuiet: Bool
    private let showsProgress: Bool
    /// The lock also keeps the output of several threads from interleaving.
    private let state = Mutex(State())

    init(_ pairing: Pairing, isJSON: Bool, isQuiet: Bool) {
        (self.pairing, self.isJSON, self.isQuiet) = (pairing, isJSON, isQuiet)
        showsProgress = isatty(STDERR_FILENO) == 1 && !isJSON && !isQuiet
    }

    var refreshInterval: Duration { showsProgress ? .milliseconds(250) : .seconds(1) }

    func start(isWatching: Bool) {
        state.withLock { state in
            (state.isRunning, state.isWatching) = (true, isWatching)
            guard isWatching, !isQuiet else { return }
            say(
                "Syncing \(pairing.path) with \(pairing.currentRemote) at \(pairing.gateway)",
                &state)
        }
    }

    func end() {
        state.withLock { state in
            state.isRunning = false
            clearProgress(&state)
        }
    }

    func add(_ change: SyncChange) {
        state.withLock { state in
            // A single run on a terminal shows its progress and a summary, as `put` does.
            guard !isQuiet, state.isWatching || !showsProgress else { return }
            // A mount gets only placeholders.
            guard isJSON || pairing.kind != .mount || change.action != .download else { return }
            clearProgress(&state)
            let line = isJSON ? change.json.text : Terminal.escaped(change.text(isDone: true))
            Terminal.put(line + "\n")
        }
    }

    func show(_ current: SyncStatus, inFlightByteCount: Int) {
        // A file that is still being written is ordinary work. `cairn sync status` lists it.
        var status = current
        status.problems.removeAll(where: \.isBeingWritten)
        if status.problems.count < current.problems.count, status.state == .idle,
            status.problems.isEmpty
        {
            status.state = .syncing
        }
        state.withLock { state in
            guard state.isRunning else { return }
            // An idle engine may hold a change back for a moment, such as a deletion.
            let isWaiting = status.state == .idle && status.problems.isEmpty && !status.isUpToDate
            let isBusy = status.state == .scanning || status.state == .syncing || isWaiting
            if state.isWatching { showNews(of: status, isBusy: isBusy, &state) }
            guard showsProgress else { return }
            guard isBusy else {
                state.start = nil
                return clearProgress(&state)
            }
            Terminal.say("\r\u{1b}[K" + progressLine(status, inFlightByteCount, &state))
            state.hasProgressLine = true
        }
    }

    private func showNews(of status: SyncStatus, isBusy: Bool, _ state: inout State) {
        let report = StatusReport(status, of: pairing, isRunning: true)
        let notices = report.notices
        for notice in notices where !state.notices.contains(notice) { say(notice, &state) }
        // A problem disappears from the status while its item is retried.
        state.notices = isBusy ? state.notices.union(notices) : Set(notices)
        guard !isBusy, report.headline != state.headline else { return }
        state.headline = report.headline
        if !isQuiet || !report.isUpToDate { say(report.headline, &state) }
    }

    private func progressLine(_ status: SyncStatus, _ inFlight: Int, _ state: inout State) -> String
    {
        let moved = status.totals.uploadedByteCount + status.totals.downloadedByteCount + inFlight
        let start = state.start ?? (.now, moved)
        state.start = start
        let rate =
            Double(max(0, moved - start.byteCount)) / max(0.25, (.now - start.time) / .seconds(1))
        var line = "Scanning: \(counted(status.itemCount, "item"))"
        if status.state != .scanning { line = "\(counted(status.pendingCount, "item")) left" }
        if let largest = status.transfers.max(by: { $0.byteCount < $1.byteCount }) {
            let done = status.transfers.reduce(inFlight) { $0 + $1.doneByteCount }
            let total = status.transfers.reduce(0) { $0 + $1.byteCount }
            let filled = Int(20 * min(1, Double(done) / Double(max(1, total))))
            let bar =
                String(repeating: "=", count: filled) + String(repeating: " ", count: 20 - filled)
            line = "[\(bar)] \(progressText(done, of: total, rate: rate)); \(line); \(largest.path)"
        }
        // A line that wraps couldn't be erased.
        return String(Terminal.escaped(line).prefix(Terminal.width(of: STDERR_FILENO) - 1))
    }

    private func clearProgress(_ state: inout State) {
        if state.hasProgressLine { Terminal.say("\r\u{1b}[K") }
        state.hasProgressLine = false
    }

    private func say(_ line: String, _ state: inout State) {
        clearProgress(&state)
        Terminal.say(Terminal.escaped(line) + "\n")
    }

    /// Prints the outcome of a single run. Throws unless both sides are equal.
    func finish(_ status: SyncStatus, isAnnounced: (SyncConflict) -> Bool) throws {
        let report = StatusReport(status, of: pairing, isRunning: false)
        if isJSON { Terminal.put(report.json.text + "\n") }
        state.withLock { state in
            var news = status
            news.conflicts.removeAll(where: isAnnounced)
            for notice in StatusReport(news, of: pairing, isRunning: false).notices {
                say(notice, &state)
            }
            let oldCount = status.conflicts.count - news.conflicts.count
            if oldCount > 0, !isQuiet, !isJSON {
                say("\(counted(oldCount, "earlier conflict")); see `cairn sync conflicts`", &state)
            }
            let summary = [report.isUpToDate ? "Up to date" : nil, status.totals.summary]
                .compactMap(\.self).joined(separator: ": ")
            if !isQuiet, !isJSON, !summary.isEmpty { say(summary, &state) }
        }
        guard report.isUpToDate else { throw SyncClientError(report.headline) }
    }
}

extension SyncChange {
    /// The line for the change, such as `uploaded notes.txt`.
    func text(isDone: Bool) -> String {
        let subject = oldPath.map { "\($0) -> \(path)" } ?? path
        if action == .keepBoth { return "\(isDone ? "kept" : "keep") both versions of \(subject)" }
        if action == .merge, !isDone { return "merge or keep both versions of \(subject)" }
        let (planned, done, place) = action.words
        return "\(isDone ? done : planned)\(place) \(subject)"
    }

    var json: JSONValue {
        object([
            ("action", .string(action.name)), ("path", .string(path)),
            ("old_path", oldPath.map { .string($0) } ?? .null),
        ])
    }
}

extension SyncChange.Action {
    static let all: [Self] = [
        .upload, .download, .moveLocal, .moveRemote, .deleteLocal, .deleteRemote, .merge, .keepBoth,
    ]

    /// Whether the action only brings a change from the server.
    var isIncoming: Bool { self == .download || self == .moveLocal || self == .deleteLocal }

    /// The action's name in JSON.
    var name: String {
        rawValue.map { $0.isUppercase ? "_" + $0.lowercased() : String($0) }.joined()
    }

    fileprivate var words: (planned: String, done: String, place: String) {
        switch self {
        case .upload: ("upload", "uploaded", "")
        case .download: ("download", "downloaded", "")
        case .moveLocal: ("move", "moved", " locally")
        case .moveRemote: ("move", "moved", " remotely")
        case .deleteLocal: ("delete", "deleted", " locally")
        case .deleteRemote: ("delete", "deleted", " remotely")
        case .merge: ("merge", "merged", "")
        case .keepBoth: ("keep", "kept", " in both versions")
        }
    }
}

extension SyncTotals {
    /// Such as `2 uploaded (1.2 MB), 1 deleted locally`. Nil if nothing was done.
    var summary: String? {
        let parts = SyncChange.Action.all.compactMap { action -> String? in
            guard let count = counts[action], count > 0 else { return nil }
            let bytes =
                action == .upload
                ? uploadedByteCount : action == .download ? downloadedByteCount : 0
            return "\(count) \(action.words.done)\(action.words.place)"
                + (bytes > 0 ? " (\(shortByteCount(bytes)))" : "")
        }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}

func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }
