internal import Replication
internal import Glibc
internal import Journal
internal import Raft

/// A process that tests kill. Until then it works on real files, and reports on its output, a line
/// for each event.
///
///     victim journal FOLDER
///     victim cluster FOLDER NODES ROUND
///     victim node FOLDER NUMBER PORT,PORT,PORT USER write|look
@main struct Victim {
    static func main() async throws {
        let words = CommandLine.arguments.dropFirst()
        let rest = Array(words.dropFirst())
        switch words.first {
        case "journal": try JournalWriter.run(rest)
        case "cluster": try await ClusterWriter.run(rest)
        case "node": try await SingleNodeProcess.run(rest)
        default: exit(64)
        }
    }
}

/// Reports in one write, so that a kill leaves whole lines. Ends the process if its reader is gone.
func say(_ line: String) {
    let bytes = Array("\(line)\n".utf8)
    guard unsafe Glibc.write(1, bytes, bytes.count) == bytes.count else { exit(0) }
}

/// Lowers the limits, so that logs are compacted, segments are reused and states are flushed within
/// a second.
func shrink(_ settings: inout HostSettings, _ journal: inout JournalSettings) {
    journal.segmentByteCount = 512 << 10
    journal.segmentCountMax = 32
    journal.batchByteCountMax = 128 << 10
    settings.raft.keptByteCount = 128 << 10
    settings.raft.messageByteCountMax = 32 << 10
    settings.raft.commandByteCountMax = 16 << 10
    settings.tick = .milliseconds(20)
    settings.flushTicks = 5
    // A machine that runs tests is busy. Its slow disk must not count as broken.
    settings.raft.diskStallTicks = 1000
}
