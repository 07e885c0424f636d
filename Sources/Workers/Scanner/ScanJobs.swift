internal import Control
package import Files
package import Identity
package import Jobs
internal import KeyValue
package import Schema
internal import World

/// Runs the jobs that scan a file's versions for viruses, with clamd.
///
/// 1. While clamd can't be reached, jobs wait. A scan that breaks counts as a failed attempt, so
///    that one file can't crash clamd forever.
/// 2. An infected version is blocked before anybody is told, because telling needs other shards.
package struct ScanJobs: JobHandler {
    package let kind = JobKind.scan
    private let socket: String?
    private let files: Files
    private let authenticator: Authenticator

    /// A file with more unscanned versions gets another job, so that other files have their turn.
    private static let versionCountMax = 16
    /// clamd gives up on a file after two minutes by default, and a scan may queue before that.
    private static let scanTime = Duration.seconds(300)
    private static let pingTime = Duration.seconds(2)
    private static let partByteCount = 256 << 10

    /// `socket` is the path of clamd's socket, if this node has one.
    package init(socket: String?, _ files: Files, _ authenticator: Authenticator) {
        self.socket = socket
        self.files = files
        self.authenticator = authenticator
    }

    package func isEnabled(by settings: SettingsAnswer) -> Bool {
        settings[.scanMode] != "off"
    }

    package func obstacle() async -> String? {
        do {
            try await connect(timeout: Self.pingTime).ping()
            return nil
        } catch { return advice(after: error) }
    }

    package func run(_ job: Job) async throws -> JobResult {
        let file = ItemID(drive: job.drive, number: job.subject)
        let byteCountMax = try await authenticator.settings()[.scanSizeMax]
        let found = try await files.unscannedVersions(
            of: file, countMax: Self.versionCountMax, for: job.owner)
        var set = SetScan(
            item: file.number,
            through: found.unscanned.count < Self.versionCountMax ? job.version : nil)
        // An earlier attempt may have failed before it had told everybody.
        var unreported = job.attemptCount > 0 ? found.infected : []
        for var version in found.unscanned {
            let scan =
                try await version.version.byteCount > byteCountMax
                ? VersionScan(state: .notScanned) : scan(version.number, of: file, for: job.owner)
            let verdict = ScanVerdict(version: version.number, scan: scan)
            if scan.state == .infected, version.version.scan?.state != .infected {
                try await files.quarantine(verdict, of: file, for: job.owner)
                version.version.scan = scan
                unreported.append(version)
            } else {
                set.verdicts.append(verdict)
            }
        }
        for row in unreported.map(\.version) {
            try await files.reportInfection(
                row.scan?.signature, in: file, named: found.name, uploader: row.user)
        }
        return JobResult([.setScan(set)])
    }

    private func scan(_ version: UInt64, of file: ItemID, for owner: Caller) async throws
        -> VersionScan
    {
        let content = try await files.content(of: file, version: version, for: owner)
        let clamd: ClamdConnection
        do { clamd = try connect(timeout: Self.scanTime) } catch {
            throw JobPaused(advice(after: error))
        }
        return try await clamd.scan {
            try await files.read(content, 0..<content.byteCount, as: .processing, for: owner) {
                buffer, range in
                for start in stride(
                    from: range.lowerBound, to: range.upperBound, by: Self.partByteCount)
                {
                    let part = start..<min(start + Self.partByteCount, range.upperBound)
                    try await clamd.sendPart(
                        buffer.withBytes { [UInt8](copying: $0.extracting(part)) })
                }
            }
        }
    }

    private func connect(timeout: Duration) throws -> ClamdConnection {
        guard let socket else { throw ClamdError("no socket is configured") }
        return try ClamdConnection(to: socket, timeout: timeout)
    }

    private func advice(after error: any Error) -> String {
        guard let socket else {
            return "install the package clamav-daemon, and start the node with --clamd SOCKET"
        }
        return "clamd isn't available at \(socket) (\(error)); start it, or correct --clamd"
    }
}
