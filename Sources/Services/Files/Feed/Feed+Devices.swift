internal import Cluster
package import Identity
internal import Schema
package import World

/// A computer or phone that syncs the caller's drive.
package struct SyncDevice: Sendable {
    package let id: UInt64
    package let name: String
    package let kind: String
    package let system: String?
    package let lastSeen: WallTime
    /// When the device last read the feed, and a cursor for the changes that it didn't have then.
    package let lastSync: (time: WallTime, cursor: String)?
}

extension Feed {
    /// An idle device's sync is recorded at most this often, in nanoseconds.
    private static let syncRecordInterval: UInt64 = 60_000_000_000

    /// Registers a sync device, and returns its id.
    package func registerDevice(
        _ name: String, kind: String, system: String?, for caller: Caller
    ) async throws -> UInt64 {
        try Self.require(name, "the device's name", byteCountMax: 64)
        try Self.require(kind, "the device's type", byteCountMax: 32)
        try Self.require(system, "the name of the operating system", byteCountMax: 64)
        let device = files.authenticator.random.next()
        let put = PutDevice(device: device, name: name, kind: kind, system: system)
        let request = try caller.request?.keeping("\(device)")
        let answer = try await files.change(
            [DriveOperation(action: .putDevice(put))], in: caller.drive, caller, request: request)
        return try request.flatMap { UInt64(try $0.secret(in: answer.memo)) } ?? device
    }

    package func devices(for caller: Caller) async throws -> [SyncDevice] {
        var devices: [SyncDevice] = []
        for found in try await deviceRows(DevicesQuery(), caller) {
            let (row, seen) = (found.row, WallTime(stored: found.row.seen))
            var lastSync: (WallTime, String)?
            if let position = row.synced {
                let cursor = FeedCursor(entries: [
                    FeedCursor.Entry(drive: caller.drive, position: position)
                ])
                lastSync = (seen, try await files.text(of: cursor, drive: nil, for: caller))
            }
            devices.append(
                SyncDevice(
                    id: found.device, name: row.name, kind: row.kind, system: row.system,
                    lastSeen: seen, lastSync: lastSync))
        }
        return devices
    }

    package func removeDevice(_ device: UInt64, for caller: Caller) async throws {
        _ = try await files.change(
            .removeDevice(RemoveDevice(device: device)), in: caller.drive, caller,
            request: caller.request)
    }

    /// Records how far a device has read the change feed, even if the caller's token is read-only.
    /// Without a position, it records only the time. Does nothing for an unregistered device.
    func recordSync(of device: UInt64, at position: FeedPosition?, for caller: Caller) async throws
    {
        guard let row = try await deviceRows(DevicesQuery(device: device), caller).first?.row
        else { return }
        let position = position ?? row.synced ?? FeedPosition(sequence: 0)
        guard
            row.synced != position
                || row.seen + Self.syncRecordInterval < files.clock.wallTime().stored
        else { return }
        let record = DriveOperation(
            action: .recordSync(RecordSync(device: device, position: position)))
        let drive = caller.drive.rawValue
        let transaction = DriveTransaction(drive: drive, actor: caller.actor, operations: [record])
        _ = try await files.groups.command(
            drive: drive, .transaction(transaction), until: files.deadline)
    }

    /// The devices of any account. The caller of this method decides what it may reveal.
    func deviceRows(of account: AccountID) async throws -> [Device] {
        let answer = try await files.groups.query(
            drive: account.drive.rawValue, by: Actor(user: account.rawValue),
            .devices(DevicesQuery()), until: files.deadline)
        switch answer {
        case .devices(let found): return found.devices
        case .refused(let error) where error.code == .noDrive: return []
        case .refused(let error): throw error
        default: throw ServiceError.unexpectedAnswer
        }
    }

    private func deviceRows(_ question: DevicesQuery, _ caller: Caller) async throws -> [Device] {
        try await files.query(question, in: caller.drive, caller).devices
    }

    /// Throws if a text is too long for its field in a query or command.
    static func require(_ text: String?, _ subject: String, byteCountMax: Int) throws {
        guard let text, text.utf8.count > byteCountMax else { return }
        throw ServiceError(
            .invalid, "too_long", "\(subject) is too long; use at most \(byteCountMax) bytes")
    }
}
