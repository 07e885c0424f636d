internal import Assembly
internal import Schema
internal import Storage
internal import Supervisor
internal import Telemetry

extension NodeServer {
    /// Ends the folder's conversion once storage maintenance has retired the outdated volumes.
    func finishConversion(of folder: DataFolder, _ logger: Logger) async {
        guard folder.encryption?.isConverting == true else { return }
        // Volumes that only aren't mounted are still plain, or use an older key.
        if let missing = await storage.disk.missingVolumes.first {
            return logger.warning(
                """
                the conversion can't finish, because volumes are missing; mount their disk, \
                or if they are lost, create empty files with their names; then restart
                """,
                [
                    "folder": .text(missing.disk + "/volumes"),
                    "volumes": .text(missing.names.joined(separator: " ")),
                ])
        }
        var isDone = false
        await running.supervisor.run("finishing the encryption", backoffMax: .seconds(60)) {
            guard !isDone, await storage.disk.byteCountToRetire == nil,
                try folder.finishConversion()
            else { return }
            isDone = true
            logger.info("all files use the current data key")
        } pause: {
            await running.supervisor.sleep(isDone ? .seconds(86_400) : .milliseconds(500))
        }
    }

    static func encryptionReport(
        of folder: DataFolder, _ storage: NodeStorage
    ) async -> EncryptionReport? {
        guard let isConverting = folder.encryption?.isConverting else { return nil }
        let byteCount = isConverting ? await storage.disk.byteCountToRetire : nil
        return EncryptionReport(
            isConverting: isConverting, byteCountLeft: UInt64(byteCount ?? 0),
            isKeyBesideData: folder.isKeyBesideData)
    }
}
