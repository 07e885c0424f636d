import Control
import ControlModel
import Schema
import Testing

@Suite struct BackupLeaseTests {

    private static func set(_ location: String) -> ControlCommandBody {
        let destination = BackupDestination(location: location, isEncrypted: true, secrets: [1])
        return .changeBackupSchedule(
            ChangeBackupSchedule(step: .set(SetBackupDestination(destination: destination))))
    }

    /// Without `takes`, the node renews its lease.
    private static func hold(
        _ node: Int, after row: BackupScheduleRow, takes: Bool = false, isReleased: Bool = false
    ) -> ControlCommandBody {
        let hold = HoldBackupLease(
            lease: BackupLease(
                node: UInt64(node), secretHash: ControlGroup.bytes(node), duration: 1),
            sequence: takes ? row.sequence : nil, revision: row.revision,
            history: BackupHistory(attempted: UInt64(node)), isReleased: isReleased)
        return .changeBackupSchedule(ChangeBackupSchedule(step: .hold(hold)))
    }

    private static func row(of group: ControlGroup) throws -> BackupScheduleRow {
        guard
            case .backupSchedule(let answer) = try group.ask(.backupSchedule(BackupScheduleQuery()))
        else { throw ControlError(code: .malformed) }
        return answer.row
    }

    @Test func `only a node that has seen the last renewal can take the lease`() throws {
        var group = try ControlGroup()
        try group.done(Self.set("/a"))
        let free = try Self.row(of: group)
        try group.done(Self.hold(1, after: free, takes: true))
        #expect(try group.refused(Self.hold(2, after: free, takes: true)) == .changed)
        let taken = try Self.row(of: group)
        try group.done(Self.hold(1, after: free))
        #expect(try group.refused(Self.hold(2, after: taken, takes: true)) == .changed)
        try group.done(Self.hold(2, after: Self.row(of: group), takes: true))
        #expect(try group.refused(Self.hold(1, after: free)) == .changed)
        #expect(try group.refused(Self.hold(1, after: free, isReleased: true)) == .changed)
        #expect(try Self.row(of: group).history.attempted == 2)
        #expect(try group.problems() == [])
    }

    @Test func `after a change of the destination, the holder can only release the lease`() throws {
        var group = try ControlGroup()
        try group.done(Self.set("/a"))
        let before = try Self.row(of: group)
        try group.done(Self.hold(1, after: before, takes: true))
        try group.done(Self.set("/b"))
        #expect(try Self.row(of: group).lease?.node == 1)
        #expect(try group.refused(Self.hold(1, after: before)) == .changed)
        try group.done(Self.hold(1, after: before, isReleased: true))
        let after = try Self.row(of: group)
        #expect(after.lease == nil && after.history.attempted == nil)
    }

    @Test func `only administrators set the schedule, and they can't read or forge the rest`()
        throws
    {
        var group = try ControlGroup()
        group.actor = try group.account("anna")
        #expect(try group.refused(Self.set("/a")) == .forbidden)
        #expect(throws: ControlError.self) { try Self.row(of: group) }
        group.actor = 1
        try group.done(Self.set("/a"))
        let row = try Self.row(of: group)
        #expect(row.destination?.secrets == [])
        #expect(try group.refused(Self.hold(1, after: row, takes: true)) == .forbidden)
    }

    @Test func `a restored cluster has no schedule`() throws {
        var group = try ControlGroup()
        try group.done(Self.set("/a"))
        let node = ControlGroup.identity("restored", key: 77)
        try group.done(.restoreCluster(RestoreCluster(cluster: FixedBytes { _ in 9 }, node: node)))
        #expect(try Self.row(of: group).destination == nil)
    }
}
