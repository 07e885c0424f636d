import Drive
import DriveModel
import Schema
import Testing

@Suite struct ThinningTests {
    private var shard: Shard
    private let log: UInt64
    /// The number of the log's current version.
    private var current: UInt64 = 0

    /// The drive has space for 50 versions of the log, and the users 8 and 9 may edit it.
    init() throws {
        var limits = Limits()
        limits.abandonedByteCountMin = 0
        shard = try Shard(limits: limits, byteCountMax: 10_000_000)
        log = try shard.file("log")
        for user in [8, 9] as [UInt64] {
            let editor = Principal(kind: .user, number: user)
            _ = try shard.done(
                .grantAccess(
                    GrantAccess(item: .item(WellKnownItem.root), principal: editor, role: .editor)))
        }
    }

    private mutating func nextSave() -> DriveOperationAction {
        current += 1
        let chunk = ContentTests.chunk(UInt8(truncatingIfNeeded: current), byteCount: 200_000)
        return ContentTests.save(log, base: current - 1, ContentTests.content(chunk))
    }

    private mutating func save(_ count: Int, as user: UInt64, on device: UInt64? = nil) throws {
        shard.actor = Actor(user: user)
        shard.actor.device = device
        for _ in 0..<count {
            let action = nextSave()
            _ = try shard.done(action)
        }
    }

    private func numbers() throws -> Set<UInt64> { Set(try shard.versions(of: log).map(\.number)) }

    @Test mutating func `a busy file leaves space, and the versions that matter`() throws {
        try save(10, as: 8)  // A short run stays whole.
        shard.time += 600 * Shard.second
        try save(3, as: 9)  // So does the work of another user.
        try save(3, as: 8)
        _ = try shard.done(.keepVersion(KeepVersion(item: .item(log), version: 15, isKept: true)))
        let (ours, merged) = (nextSave(), nextSave())
        _ = try shard.done(ours, merged)
        try save(82, as: 8)
        let staying = Set<UInt64>(1...13).union(15...18).union(96...100)
        #expect(try numbers().isSuperset(of: staying))
        #expect(try numbers().count == staying.count + 5)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `devices that take turns are thinned out, and keep their last saves`()
        throws
    {
        for turn in 0..<UInt64(60) { try save(1, as: 8, on: turn % 2) }
        try save(30, as: 8, on: 1)
        #expect(try numbers().isSuperset(of: [1, 59, 90]))
        #expect(try numbers().count < 20)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `another user's saves don't make a run long`() throws {
        try save(8, as: 8)
        try save(25, as: 9)
        try save(2, as: 8)
        #expect(try numbers().isSuperset(of: 1...8))
    }

    @Test mutating func `a version that another user has replaced stays`() throws {
        for turn in 0..<UInt64(40) { try save(1, as: 8 + turn % 2) }
        #expect(try numbers().count == 40)
    }

    @Test mutating func `a drive with enough space keeps every version`() throws {
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 1 << 30)))
        try save(30, as: 8)
        #expect(try numbers().count == 30)
    }

    @Test(arguments: [false, true])
    mutating func `thinning pushes out no deleted data, and a hold retains it all`(
        _ isOnHold: Bool
    ) throws {
        var set = SetRetention(drive: Shard.drive)
        set.time = 86_400 * Shard.second
        if isOnHold { set.hold = DriveHold(isOnHold: true, changed: 1) }
        _ = try shard.apply(.setRetention(set))
        try save(70, as: 8)
        try shard.sweep()
        shard.actor = Actor(user: Shard.owner)
        let retention = try #require(try shard.row()?.retention)
        #expect(retention.lost == nil)
        #expect(try (shard.referencedChunks().count == 70) == isOnHold)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `the garbage of a busy file stops only its writer`() throws {
        try save(220, as: 8)
        let begin = BeginUpload(byteCount: 1_000_000, item: .item(log), draft: FileDraft())
        #expect(try shard.refused(.beginUpload(begin)) == .tooManyAbandoned)
        shard.actor = Actor(user: 9)
        _ = try shard.done(.beginUpload(begin))
    }
}
