internal import Client
internal import CommandLine
internal import Glibc
internal import JSON
internal import Synchronization

/// The output of `put` and `get`: a progress line on a terminal, else one line for each file.
/// Failures, warnings and the summary go to standard error.
final class TransferReport: Sendable {
    enum Direction: Sendable { case upload, download }

    /// The summary of a transfer in which something failed.
    struct IncompleteTransferError: Error, CustomStringConvertible {
        let description: String
    }

    private struct Counts {
        var transferred = 0
        var bytes = 0
        var unchanged = 0
        var excluded = 0
        var failed = 0
        /// The bytes that the receiver already had.
        var reusedBytes = 0
    }

    private let direction: Direction
    private let isJSON: Bool
    private let isDryRun: Bool
    private let isQuiet: Bool
    private let showsProgress: Bool
    private let counts = Mutex(Counts())

    init(_ direction: Direction, _ settings: Settings) {
        self.direction = direction
        isJSON = settings[Terminal.json]
        isDryRun = settings.isDryRun
        isQuiet = settings[FileCommands.quiet]
        showsProgress = isatty(STDERR_FILENO) == 1 && !isJSON && !isDryRun && !isQuiet
    }

    private var verb: String { direction == .upload ? "upload" : "download" }
    private var clearLine: String { showsProgress ? "\r\u{1b}[K" : "" }

    func add(_ event: Transfers.Event) {
        // The lock also keeps the output of several threads from interleaving.
        counts.withLock { counts in
            switch event {
            case .transferred(let source, let destination, let byteCount):
                counts.transferred += 1
                counts.bytes += min(byteCount, .max - counts.bytes)
                list(source, destination, byteCount)
            case .unchanged: counts.unchanged += 1
            case .excluded: counts.excluded += 1
            case .failed(let path, let error):
                counts.failed += 1
                say("cairn: \(path): \(error)")
            case .warning(let path, let message): say("cairn: warning: \(path): \(message)")
            case .folderPlanned(let path):
                if !isJSON { Terminal.put("would create the folder \(Terminal.escaped(path))\n") }
            }
        }
    }

    private func list(_ source: String, _ destination: String, _ byteCount: Int) {
        let local = direction == .upload ? source : destination
        if isJSON {
            let remote = direction == .upload ? destination : source
            let line = object([
                ("path", .string(local)), ("remote_path", .string(remote)),
                ("size", number(byteCount)),
            ])
            Terminal.put(line.text + "\n")
        } else if isDryRun {
            Terminal.put(Terminal.escaped("would \(verb) \(source) to \(destination)") + "\n")
        } else if !showsProgress, !isQuiet {
            Terminal.put(Terminal.escaped(local) + "\n")
        }
    }

    private func say(_ line: String) { Terminal.say(clearLine + Terminal.escaped(line) + "\n") }

    /// Prints the summary, or throws it if anything failed.
    func finish() throws {
        let counts = counts.withLock { $0 }
        let files = "\(counts.transferred) \(counts.transferred == 1 ? "file" : "files")"
        var text = "\(files) \(isDryRun ? "to \(verb)" : verb + "ed")"
        if counts.transferred > 0 {
            let moved = shortByteCount(max(0, counts.bytes - counts.reusedBytes))
            let isPartial = counts.reusedBytes > 0 && counts.failed == 0
            text += " (\(shortByteCount(counts.bytes))\(isPartial ? ", \(moved) transferred" : ""))"
        }
        for (count, word) in [
            (counts.unchanged, "unchanged"), (counts.excluded, "excluded"),
            (counts.failed, "failed"),
        ] where count > 0 {
            text += ", \(count) \(word)"
        }
        guard counts.failed == 0 else { throw IncompleteTransferError(description: text) }
        if !isJSON, !isQuiet { say(text) }
    }

    // MARK: Progress

    func showingProgress(of transfers: Transfers, _ work: () async -> Void) async {
        defer {
            let reused = transfers.pool.progress.reused.load(ordering: .relaxed)
            counts.withLock { $0.reusedBytes = reused }
        }
        guard showsProgress else { return await work() }
        let task = Task { try await self.showProgress(of: transfers) }
        await work()
        task.cancel()
        _ = await task.result
        Terminal.say(clearLine)
    }

    private func showProgress(of transfers: Transfers) async throws {
        let progress = transfers.pool.progress
        func movedByteCount() -> Int {
            direction == .upload
                ? progress.sent.load(ordering: .relaxed)
                : progress.received.load(ordering: .relaxed)
        }
        // Exclude the bytes of the folder listings that were fetched during planning.
        let (start, before) = (ContinuousClock.now, movedByteCount())
        while true {
            try await Task.sleep(for: .milliseconds(200))
            let total = max(0, transfers.plannedByteCount.load(ordering: .relaxed))
            let moved = movedByteCount() - before
            let rate = Double(moved) / max(0.001, (ContinuousClock.now - start) / .seconds(1))
            Terminal.say(clearLine + progressText(moved, of: total, rate: rate))
        }
    }
}

/// Describes a transfer of `total` bytes that moves `rate` bytes per second.
package func progressText(_ moved: Int, of total: Int, rate: Double) -> String {
    let percent = total > 0 ? min(100, 100 * moved / total) : 0
    guard rate >= 1 else { return "\(percent) % of \(shortByteCount(total))" }
    let seconds = max(0, total - moved) / Int(rate)
    let zero = seconds % 60 < 10 ? "0" : ""
    return "\(percent) % of \(shortByteCount(total)), \(shortByteCount(Int(rate)))/s, "
        + "\(seconds / 60):\(zero)\(seconds % 60) left"
}
