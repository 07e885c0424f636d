internal import Cluster
internal import Schema
internal import World

/// Sends a drive commands that expire. Create it before you read the values that they carry.
struct DriveSender {
    private let drive: UInt64
    private let client: LocalClient
    private let deadline: Instant
    private let read: UInt64

    init(to drive: UInt64, _ replicas: Replicas) async {
        self.drive = drive
        client = replicas.client
        deadline = replicas.now + .seconds(10)
        read = await client.timeAgreed()
    }

    func send(_ command: DriveCommandBody, tolerating code: DriveErrorCode = .noDrive) async throws
    {
        let answer = try await client.command(drive: drive, command, read: read, until: deadline)
        if let refused = answer.refused, refused.code != code { throw refused }
    }
}
