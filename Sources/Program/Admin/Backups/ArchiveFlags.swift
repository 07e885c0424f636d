package import Archives
package import CommandLine
package import Encryption
internal import Platform

/// The options that say where an archive of backups is, and how to open it.
package enum ArchiveFlags {
    private static let backupsHelp =
        "The archive: a folder, ideally on another machine's disk, or s3://BUCKET/PREFIX."
    package static let backups = Key(
        required: "backups", .path, help: backupsHelp, reach: .outsideFile)
    package static let endpoint = Key(
        optional: "endpoint", .string, help: "The URL of the S3 store.", reach: .outsideFile)
    package static let region = Key(
        "region", .string, default: ArchiveLocation.regionDefault,
        help: "The region of the S3 store.", reach: .outsideFile)
    package static let credentials = Key(
        optional: "credentials", .path,
        help: "A file with the lines aws_access_key_id=ID and aws_secret_access_key=SECRET.",
        reach: .outsideFile)
    package static let timeout = Key(
        "store-timeout", .duration(.seconds(1) ... .seconds(600)),
        default: ArchiveLocation.timeoutDefault,
        help: "How long a request to the S3 store may stall. The lock of a killed command lasts "
            + "four times as long.", reach: .outsideFile)
    package static let unlock = UnlockKeyFlags(purpose: "encrypts the archive")

    package static let section = HelpSection(
        "Archive", [backups, endpoint, region, credentials, timeout] + unlock.keys)

    static let optionalBackups = Key(
        optional: "backups", .path, help: backupsHelp, reach: .outsideFile)
    /// For a command that can do without an archive.
    static let optionalSection = HelpSection(
        "Archive", [optionalBackups, endpoint, region, credentials, timeout] + unlock.keys)

    package static func location(_ settings: Settings, timeout fixed: Duration? = nil) throws
        -> ArchiveLocation
    {
        let text = settings[backups]
        let login = try ArchiveLocation.isS3(text) ? settings[credentials].map(SmallFile.text) : nil
        do throws(ArchiveError) {
            return try ArchiveLocation(
                text, endpoint: settings[endpoint], region: settings[region],
                credentials: login.map(S3Credentials.init(parsing:)),
                timeout: fixed ?? settings[timeout])
        } catch { throw UsageError(description: "\(error)") }
    }

    /// Returns nil if no key was given.
    package static func key(_ settings: Settings) throws -> UnlockKey? {
        try unlock.source(settings)?.read()
    }
}

extension ArchiveStorage {
    /// Waits for the lock, because hourly and per-minute backups overlap.
    package func waitForLock() async throws -> ArchiveLock {
        let deadline = ContinuousClock.now + .seconds(600)
        if let lock = try lock() { return lock }
        Terminal.say("Waiting for another command that is using \(location).\n")
        while ContinuousClock.now < deadline {
            // Two commands that try a bucket's lock at the same moment both fail.
            try await Task.sleep(for: .milliseconds(Int.random(in: 500...1500)))
            if let lock = try lock() { return lock }
        }
        throw AdminCommands.Refused(
            description: "another command has locked \(location) for ten minutes; try again when "
                + "it has finished")
    }
}
