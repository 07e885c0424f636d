internal import Schema
internal import Storage
internal import Telemetry

extension NodeServer {
    /// Ends the folder's conversion once storage maintenance has retired the outdated volumes.
    static func finishConversion(
        of folder: DataFolder, _ storage: NodeStorage, _ logger: Logger
    ) -> Task<Void, Never>? {
        guard folder.encryption?.isConverting == true else { return nil }
        return Task { @concurrent in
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
            while !Task.isCancelled {
                var pause = Duration.milliseconds(500)
                do {
                    if await storage.disk.byteCountToRetire == nil, try folder.finishConversion() {
                        return logger.info("all files use the current data key")
                    }
                } catch {
                    logger.warning("conversion not finished", ["reason": .text("\(error)")])
                    pause = .seconds(60)
                }
                try? await Task.sleep(for: pause)
            }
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
