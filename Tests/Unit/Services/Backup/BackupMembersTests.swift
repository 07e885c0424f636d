import Backup
import Schema
import Testing

/// Tests for the choice of the members that a backup reads from.
@Suite struct BackupMembersTests {
    /// Groups on three nodes. Each node leads the same number of groups.
    private static let groups: [UInt64: [(leads: Bool, member: UInt64)]] = {
        var groups: [UInt64: [(leads: Bool, member: UInt64)]] = [:]
        for group in 0..<300 as Range<UInt64> {
            groups[group] = [1, 2, 3].map { (leads: $0 == group % 3 + 1, member: $0) }
        }
        return groups
    }()

    @Test func `exports are spread evenly, and no node exports a group that it leads`() {
        let members = BackupReplicaPreference(Self.groups, attempt: 0)
        var counts: [UInt64: Int] = [:]
        for group in Self.groups.keys {
            let first = members.first(of: group) ?? 0
            #expect(first != group % 3 + 1)
            counts[first, default: 0] += 1
        }
        #expect(counts.count == 3)
        #expect(counts.values.allSatisfy { 95...105 ~= $0 }, "\(counts)")
    }

    @Test func `each attempt starts with a different member`() {
        for group in Self.groups.keys {
            let firsts = (0..<3).map {
                BackupReplicaPreference(Self.groups, attempt: $0).first(of: group)
            }
            #expect(Set(firsts).count == 3)
        }
    }

    @Test func `a log that one member no longer has is read from the next`() async throws {
        let members = BackupReplicaPreference(Self.groups, attempt: 0)
        let first = members.first(of: 7)
        var asked: [UInt64] = []
        let log = try await members.log(of: 7) { member in
            asked.append(member)
            return ExportedLog(entries: [], isReleased: member == first)
        }
        #expect(log?.isReleased == false)
        #expect(asked.count == 2)
    }
}
