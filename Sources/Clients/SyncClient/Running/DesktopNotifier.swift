internal import CommandLine
internal import Platform
internal import Sync

/// Raises a desktop notification for each stop, each new conflicted copy, and each reason for which
/// items don't sync. The words are those of `StatusReport`.
struct DesktopNotifier {
    /// News waits this long for a busy engine, so that one notification covers many items.
    private static let gatheringTime = Duration.seconds(30)
    /// A service may start before the desktop does, so a refused notification is sent again.
    private static let retryDelay = Duration.seconds(30)
    private static let lineCountMax = 3

    /// The file that keeps a restart from announcing the same conflicted copies again.
    private let copiesPath: String
    /// The digests of the conflicted copies that were announced.
    private var copies: Set<String> {
        didSet {
            guard copies != oldValue else { return }
            try? SmallFile.write(copies.sorted().joined(separator: "\n"), to: copiesPath)
        }
    }
    private var stops: Set<String> = []
    /// The causes of problems that were announced, and the paths that each has affected last.
    private var causes: [String: [String]] = [:]
    private var lastLook = ContinuousClock.now
    private var retryAt = ContinuousClock.now

    /// Starts a notifier on a thread of its own. If that is slow, it skips to the newest status.
    static func start(for session: SyncSession) throws -> AsyncStream<SyncStatus>.Continuation {
        let (statuses, queue) = AsyncStream.makeStream(
            of: SyncStatus.self, bufferingPolicy: .bufferingNewest(1))
        Task(executorPreference: try EventLoop(name: "desktop", mayBlock: true)) {
            let path = session.state.path + "/notified-conflicts"
            let lines = ((try? SmallFile.text(at: path)) ?? "").split(separator: "\n")
            var notifier = DesktopNotifier(copiesPath: path, copies: Set(lines.map(String.init)))
            for await status in statuses { notifier.show(status, of: session.pairing) }
        }
        return queue
    }

    private init(copiesPath: String, copies: Set<String>) {
        (self.copiesPath, self.copies) = (copiesPath, copies)
    }

    private mutating func show(_ status: SyncStatus, of pairing: Pairing) {
        let isBusy = status.state == .scanning || status.state == .syncing
        if isBusy, .now < lastLook + Self.gatheringTime { return }
        lastLook = .now
        let problems = Dictionary(
            grouping: status.problems.filter { !$0.isBeingWritten }, by: \.cause)
        let digests = status.conflicts.map { shortDigest(of: $0.copy) }
        // A cause may vanish from the status during a retry or an outage, although it hasn't ended.
        if status.state == .idle {
            let unsynced = Set(status.pending.map(\.path))
            causes = causes.filter { problems[$0] != nil || !unsynced.isDisjoint(with: $1) }
            stops = []
            copies.formIntersection(digests)
        }
        var news = SyncStatus()
        news.state = status.state
        func report() -> StatusReport { StatusReport(news, of: pairing, isRunning: true) }

        if case .stopped = status.state, case let stop = report(),
            !stops.contains(stop.string("stop")),
            send("Syncing has stopped", [pairing.path, stop.headline], isUrgent: true)
        {
            stops.insert(stop.string("stop"))
        }
        for (cause, items) in problems.sorted(by: { $0.key < $1.key }) {
            if causes[cause] == nil {
                news.problems = Array(items.prefix(1))
                let title = "\(counted(items.count, "item")) could not be synced"
                guard send(title, [pairing.path] + report().notices) else { continue }
            }
            causes[cause] = items.map(\.path)
        }
        let added = zip(status.conflicts, digests).filter { !copies.contains($1) }.map(\.0)
        guard !added.isEmpty else { return }
        (news.problems, news.conflicts) = ([], Array(added.prefix(Self.lineCountMax)))
        let lines = [pairing.path] + report().notices + [StatusReport.conflictRemedy]
        if send(counted(added.count, "sync conflict"), lines) { copies.formUnion(digests) }
    }

    /// Returns false if the notification certainly wasn't shown. Other users choose parts of
    /// `lines`, but not of `title`.
    private mutating func send(_ title: String, _ lines: [String], isUrgent: Bool = false) -> Bool {
        guard retryAt <= .now else { return false }
        // The desktop reads the body as markup, after `notify-send` has expanded escapes like \074.
        var body = ""
        for scalar in lines.map({ Terminal.escaped($0) }).joined(separator: "\n").unicodeScalars {
            body +=
                ["\\": "\\\\", "&": "&amp;", "<": "&lt;", ">": "&gt;"][scalar] ?? String(scalar)
        }
        let options = ["--app-name=Cairn", "--urgency=\(isUrgent ? "critical" : "normal")"]
        let code = runInUserSession(
            ["notify-send"] + options + ["--", title, body], within: .seconds(10))
        guard let code, code != 0 else { return true }
        retryAt = .now + Self.retryDelay
        return false
    }
}

extension SyncProblem {
    /// The first words of the reason, such as "quota exceeded". Sizes and names follow them.
    fileprivate var cause: String { String(reason.prefix { $0.isLetter || " '".contains($0) }) }
}
