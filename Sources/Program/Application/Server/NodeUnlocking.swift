internal import Admin
internal import Assembly
internal import CommandLine
internal import Encryption
internal import Glibc
internal import Node
internal import Platform
internal import Replication
internal import Telemetry
internal import World

extension DataFolder {
    /// Opens the folder of a node that is about to start, and converts its files if that is due.
    /// Waits for as long as the key is absent.
    static func open(
        _ path: String, versions: FormatVersions, unlockingWith source: UnlockKeySource?,
        logger: Logger
    ) async throws -> DataFolder {
        let folder = try await unlock(path, versions, source, logger)
        for file in folder.repairedFiles {
            logger.warning("a damaged file was restored from its spare copy", ["file": .text(file)])
        }
        return folder
    }

    /// Opens and converts the folder of a stopped node, as the node's user.
    static func openStopped(
        _ path: String, versions: FormatVersions = .program,
        source: () throws -> UnlockKeySource?
    ) throws -> DataFolder {
        // A key would begin to encrypt a plain node.
        let isEncrypted = try DataFolder(reading: path).readRecord().isEncrypted
        let key = isEncrypted ? try source()?.read() : nil
        try KeyCommand.becomeOwner(of: path + "/node.json")
        FileDescriptorLimit.raiseLimit()
        Signals.exitOnStop()
        do {
            let folder = try DataFolder(path, key: key, versions: versions)
            _ = try folder.convert { Terminal.say("Converting files to the current data key.\n") }
            return folder
        } catch let error as FileError where FolderLock.isTaken(error) {
            throw UsageError(description: "\(path) is in use; stop the node first")
        }
    }

    private static func unlock(
        _ path: String, _ versions: FormatVersions, _ source: UnlockKeySource?, _ logger: Logger
    ) async throws -> DataFolder {
        guard let source else { return try DataFolder(path, versions: versions) }
        // Waiting and converting may take long, and are safe to interrupt.
        Signals.exitOnStop()
        defer { Signals.hold() }
        var folder = try DataFolder(
            path, key: await key(from: source, logger: logger), versions: versions)
        if case .file(let file) = source, let device = device(of: file) {
            let disks = (try? DiskList(in: path))?.disks.map(\.path) ?? [path + "/chunks"]
            folder.isKeyBesideData = ([path, path + "/replicas"] + disks).contains {
                Self.device(of: $0) == device
            }
        }
        folder.logRepairs(to: logger)
        guard try folder.isNodes else { return folder }
        let damaged = try folder.convert { logger.info("converting files to the current data key") }
        for file in damaged {
            logger.warning("file not converted: its header is damaged", ["file": .text(file)])
        }
        return folder
    }

    private static func key(from source: UnlockKeySource, logger: Logger) async throws -> UnlockKey
    {
        var attemptCount = 0
        while true {
            do { return try source.read() } catch let error as UnlockKeySource.Absent {
                if attemptCount % 30 == 0 {
                    logger.warning("waiting for the key", ["reason": .text("\(error)")])
                }
            }
            attemptCount += 1
            try await Task.sleep(for: .seconds(2))
        }
    }

    private static func device(of path: String) -> dev_t? {
        var status = stat()
        return unsafe stat(path, &status) == 0 ? status.st_dev : nil
    }
}
