internal import APIModel
internal import Administration
internal import Assembly
internal import Encryption
internal import Identity
internal import REST
internal import Schema

/// Sets up backups for the administration page. A folder is on this node's machine.
struct NodeBackupSetup: BackupSetup {
    let services: NodeServices

    func drawKey() throws -> String { try UnlockKey.random().text }

    func schedule(_ archive: API.ScheduleBackups?, for caller: Caller) async throws {
        try caller.requireAdministrator()
        try await services.scheduleBackups(archive.map(test), for: caller)
    }

    private func test(of archive: API.ScheduleBackups) throws -> ClientTestBackups {
        let isBucket = archive.location.hasPrefix("s3://")
        guard isBucket ? archive.endpoint != nil : archive.location.hasPrefix("/") else {
            throw ServiceError.badField(
                "the location must be an absolute path, or s3://BUCKET/PREFIX with an endpoint")
        }
        guard (archive.key == nil) == archive.isPlain else {
            throw ServiceError.badField("send either a key, or `plain` for no encryption")
        }
        let credentials =
            "aws_access_key_id = \(archive.accessKey)\naws_secret_access_key = \(archive.secretKey)"
        let test = ClientTestBackups(
            destination: BackupDestination(
                location: archive.location, endpoint: isBucket ? archive.endpoint : nil,
                region: isBucket ? archive.region : nil, isEncrypted: !archive.isPlain, secrets: []),
            secrets: BackupSecrets(
                credentials: isBucket ? credentials : nil,
                key: archive.key.map { Array($0.utf8) }), isNew: true)
        guard (try? test.encoded()) != nil else {
            throw ServiceError.badField("the archive's name or its credentials are too long")
        }
        return test
    }
}
