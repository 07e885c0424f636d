package import Cluster
internal import Synchronization

/// The drive that a request is going to query first, if the protocol knows it. Its shard's read
/// barrier then shares a round trip with the check of the token.
package enum FirstRead: Sendable {
    case ownDrive
    case drive(DriveID)
}

/// A shard's read barrier that was passed while a request was admitted.
///
/// Only the request's first query or command may take it. Later queries pass a new barrier, because
/// they must reflect what the request has done or seen in the meantime.
final class EarlyBarrier: Sendable {
    private let drive: DriveID
    private let point: ReadPoint
    private let isTaken = Atomic(false)

    init(_ point: ReadPoint, of drive: DriveID) {
        self.drive = drive
        self.point = point
    }

    func take(for drive: DriveID) -> ReadPoint? {
        !isTaken.exchange(true, ordering: .relaxed) && drive == self.drive ? point : nil
    }
}

extension Caller {
    /// Returns the read point from the request's admission, once, and only for its drive.
    package func takeReadPoint(for drive: DriveID) -> ReadPoint? { earlyBarrier?.take(for: drive) }
}
