import Chunks
import Crypto
import Dispatch
import Placement
import Schema
@testable import Storage
import Testing
import World

/// One node with two disks.
@Suite struct DiskTests {
    private let rack: DiskRack

    init() throws { rack = try DiskRack() }

    private func refusal<Answer>(_ call: () async throws -> Answer) async -> StorageFailureCode? {
        do { _ = try await call() } catch {
            if case .refused(let code) = (error as? StorageError)?.kind { return code }
        }
        return nil
    }

    // MARK: Choosing a disk

    @Test(arguments: DiskRack.kinds)
    func `a new piece goes to the emptiest disk, and a known one stays`(kind: PieceKind)
        async throws
    {
        let node = try await rack.start()
        for number in 0..<4 as Range<UInt8> { try await node.put(number, kind) }
        rack.second.set { $0.byteCountFree *= 4 }
        await node.probeDisk()
        var ids: [Digest] = []
        for number in 0..<9 as Range<UInt8> { ids.append(try await node.put(number, kind)) }
        #expect(await node.pieceCounts() == [4, 5])
        #expect(await node.digests(of: kind).count == 9)
        var (listed, hasMore) = ([Digest](), true)
        while hasMore {
            let page = try await node.listPieces(kind, after: listed.last, through: nil, 1)
            (listed, hasMore) = (listed + page.pieces.map(\.id), page.hasMore)
        }
        #expect(listed == ids.sorted())
        #expect(try await !rack.start().confirm(ids, 1, kind: kind).contains(false))
    }

    @Test func `concurrent writes of a piece leave it on exactly one disk`() async throws {
        rack.second.set { $0.byteCountFree *= 2 }
        let node = try await rack.start()
        let writes = (0..<40).map { place in Task { try await node.put(UInt8(place / 4)) } }
        for write in writes { _ = try await write.value }
        #expect(await node.pieceCounts().reduce(0, +) == 10)
    }

    @Test func `a disk for fragments takes replicas only if the others are full`() async throws {
        rack.first.set { $0.isForFragments = true }
        let node = try await rack.start()
        try await node.put(1)
        #expect(await node.pieceCounts() == [0, 1])
        try await node.put(1, DiskRack.fragment)
        rack.second.set { $0.byteCountFree = 0 }
        try await node.put(2)
        #expect(await node.pieceCounts() == [2, 1])
    }

    @Test func `only fragments may use the reserve`() async throws {
        for disk in [rack.first, rack.second] {
            disk.set { $0.byteCountFree = DiskRack.reservedByteCount }
        }
        let node = try await rack.start()
        #expect(await refusal { try await node.put(1) } == .full)
        try await node.put(1, DiskRack.fragment)
    }

    @Test func `a condemned replica on a full disk is written again to another`() async throws {
        let node = try await rack.start()
        let id = try await node.put(1)
        let number = try await node.condemn([id], 1)[0]
        rack.first.set { $0.byteCountFree = DiskRack.reservedByteCount }
        try await node.put(1)
        #expect(await node.pieceCounts() == [0, 1])
        try await node.remove([(id, number)], 1)
        #expect(try await node.confirm([id], 1) == [true])
    }

    // MARK: Disks out of service

    @Test(arguments: DiskRack.kinds)
    func `a piece on an unmounted disk is neither stored nor missing`(kind: PieceKind) async throws
    {
        let id = try await rack.start().put(1, kind)
        rack.first.set { $0.isMounted = false }
        let node = try await rack.start()
        #expect(try await node.byteCounts(of: [id], 1, kind: kind) == [nil])
        #expect(await refusal { try await node.read(id, for: .request, kind: kind) } == .disk)
        #expect(await refusal { try await node.state(of: id, kind: kind) } == .disk)
        #expect(await node.byteCountToRetire != nil)
    }

    @Test(arguments: DiskRack.kinds)
    func `a failed disk is still read, but confirms and loses nothing`(kind: PieceKind) async throws
    {
        let node = try await rack.start()
        let (id, other) = (try await node.put(1, kind), try await node.put(2, kind))
        let number = try await node.condemn([other], 1, kind: kind)[0]
        rack.first.set { $0.isFailing = true }
        let later = try await node.put(3, kind)
        await node.probeDisk()
        #expect(try await node.byteCounts(of: [id], 1, kind: kind) == [nil])
        #expect(try await node.confirm([id, later], 1, kind: kind) == [false, true])
        #expect(await node.names(kind: kind) == [later])
        #expect(try await node.read(id, for: .request, kind: kind).id == id)
        try await node.delete([(other, number)], 1, kind: kind)
        try await node.put(1, kind)
        #expect(await node.pieceCounts() == [2, 2])
        rack.second.set { $0.isFailing = true }
        #expect(await refusal { try await node.put(4, kind) } == .disk)
        await node.probeDisk()
        #expect(await node.diskFailure != nil)
    }

    @Test(arguments: DiskRack.kinds)
    func `the old marks and damage of a disk that returns destroy nothing`(kind: PieceKind)
        async throws
    {
        var node = try await rack.start()
        var ids: [Digest] = []
        for number in 0..<7 as Range<UInt8> { ids.append(try await node.put(number, kind)) }
        let number = try await node.condemn([ids[1]], 1, kind: kind)[0]
        rack.first.set { $0.isMounted = false }
        node = try await rack.start()
        for number in 0..<7 as Range<UInt8> { try await node.put(number, kind) }
        rack.first.set { $0.isMounted = true }
        try rack.first.damage(kind)
        node = try await rack.start()
        #expect(await node.names(kind: kind) == ids.sorted())
        try await node.removeAllDuplicates()
        try await node.remove([(ids[1], number)], 1, kind: kind)
        #expect(await node.pieceCounts() == [7, 0])
        #expect(try await !node.confirm(ids, 1, kind: kind).contains(false))
    }

    @Test(arguments: DiskRack.kinds)
    func `copying a disk keeps deleted pieces, and counts damaged ones`(kind: PieceKind)
        async throws
    {
        var node = try await rack.start()
        var ids: [Digest] = []
        for number in 0..<20 as Range<UInt8> { ids.append(try await node.put(number, kind)) }
        try await node.delete([(ids[1], node.condemn([ids[1]], 1, kind: kind)[0])], 1, kind: kind)
        try rack.first.damage(kind)
        for _ in 0..<2 {
            let progress = try DiskStores(rack.first.place, at: 1)
                .copy(to: [DiskStores(rack.second.place, at: 1)], at: 1)
            #expect(progress.pieceCount == 18 && progress.unreadableCount == 1)
        }
        rack.first.set { $0.isMounted = false }
        node = try await rack.start()
        #expect(await node.names(kind: kind) == ids.dropFirst(2).sorted())
        #expect(try await node.state(of: ids[1], kind: kind).deleted != nil)
        #expect(try await node.read(ids[2], for: .maintenance, kind: kind).lastUse == 100)
    }

    // MARK: Disks that hang

    @Test(arguments: DiskRack.kinds)
    func `a write leaves a disk that hangs, which returns when it responds`(kind: PieceKind)
        async throws
    {
        let old = try await rack.start().put(1, kind)
        let node = try await rack.start()
        let number = try await node.condemn([old], 1, kind: kind)[0]
        let (write, end) = await rack.first.hang { try await node.put(2, kind) }
        #expect(await node.watchDisks().isEmpty)
        #expect(await node.watchDisks().map(\.failure) == [StorageNode.hangingDiskFailure])
        let id = try await write.value
        #expect(try await node.confirm([id], 1, kind: kind) == [true])
        #expect(try await node.read(old, for: .request, kind: kind).id == old)
        #expect(await node.byteCountToRetire != nil)
        try await node.remove([(old, number)], 1, kind: kind)
        try await node.checkpoint()
        end.signal()
        while await node.watchDisks().isEmpty { await Task.yield() }
        #expect(await node.pieceCounts() == [2, 1])
        // The disk comes last until a probe has measured its free space.
        await node.probeDisk()
        try await node.removeAllDuplicates()
        #expect(await node.pieceCounts() == [2, 0])
        #expect(try await node.confirm([id], 1, kind: kind) == [true])
    }

    @Test(arguments: DiskRack.kinds)
    func `a piece whose read hangs is neither missing nor damaged`(kind: PieceKind) async throws {
        let node = try await rack.start()
        let id = try await node.put(1, kind)
        let (read, end) = await rack.first.hang {
            try await node.read(id, for: .request, kind: kind)
        }
        for _ in 0..<2 { await node.watchDisks() }
        #expect(await refusal { try await read.value } == .disk)
        #expect(await node.damagedPieces(kind: kind).isEmpty)
        end.signal()
    }

    @Test func `a node whose last disk hangs doesn't claim to be empty`() async throws {
        rack.second.set { $0.isMounted = false }
        let node = try await rack.start()
        let (write, end) = await rack.first.hang { try await node.put(1) }
        let digests = Task { try await node.confirmedDigests() }
        for _ in 0..<2 { await node.watchDisks() }
        #expect(await refusal { try await write.value } == .disk)
        #expect(await refusal { try await digests.value } == .disk)
        end.signal()
        while await node.watchDisks().isEmpty { await Task.yield() }
        try await node.put(2)
    }

    // MARK: The steps of a conversion

    @Test(arguments: DiskRack.kinds)
    func `a damaged, condemned or removed piece confirms nothing`(kind: PieceKind) async throws {
        let node = try await rack.start()
        var ids: [Digest] = []
        for number in 0..<4 as Range<UInt8> { ids.append(try await node.put(number, kind)) }
        try rack.first.damage(kind)
        let numbers = try await node.condemn([ids[1], ids[2]], 1, kind: kind)
        try await node.remove(ids.map { ($0, numbers[1]) }, 1, kind: kind)
        #expect(try await node.confirm(ids, 1, kind: kind) == [false, false, false, true])
        #expect(await node.damagedPieces(kind: kind) == [ids[0]])
        #expect(await node.pieceCounts() == [3, 0])
        #expect(
            await refusal { try await node.read(ids[2], for: .request, kind: kind) } == .missing)
    }

    @Test(arguments: DiskRack.kinds)
    func `each step is refused under an older epoch, even if it has begun`(kind: PieceKind)
        async throws
    {
        let node = try await rack.start()
        let (id, other) = (try await node.put(1, kind), try await node.put(2, kind))
        let number = try await node.condemn([other], 1, kind: kind)[0]
        rack.first.set {
            $0.whenOpening = {
                let followed = DispatchSemaphore(value: 0)
                Task {
                    await node.follow(2)
                    followed.signal()
                }
                followed.wait()
            }
        }
        #expect(await refusal { try await node.confirm([id], 1, kind: kind) } == .stale)
        #expect(await refusal { try await node.put(3, kind) } == .stale)
        #expect(await refusal { try await node.condemn([id], 1, kind: kind) } == .stale)
        #expect(await refusal { try await node.remove([(other, number)], 1, kind: kind) } == .stale)
        #expect(await refusal { try await node.byteCounts(of: [id], 1, kind: kind) } == .stale)
        #expect(
            await refusal { try await node.listPieces(kind, after: nil, through: nil, 3) }
                == .behind)
        #expect(await node.pieceCounts() == [2, 0])
        #expect(try await node.confirm([id], 2, kind: kind) == [true])
    }

    @Test func `a fragment is refused under another index`() async throws {
        let (node, piece) = (try await rack.start(), DiskRack.piece(1, DiskRack.fragment))
        let kind = PieceKind.fragment(.fourPlusTwo, index: 0)
        #expect(await refusal { try await node.store(piece, 1, kind: kind) } == .malformed)
    }

    @Test(arguments: DiskRack.kinds)
    func `only a user's read sets the last use`(kind: PieceKind) async throws {
        let node = try await rack.start()
        await node.setLastUseGranularity(.seconds(60))
        let id = try await node.put(1, kind)
        func lastUse() async throws -> UInt32 {
            try await node.listPieces(kind, after: nil, through: nil, 1).pieces[0].lastUse
        }
        _ = try await node.read(id, for: .maintenance, kind: kind)
        _ = try await node.confirm([id], 1, kind: kind)
        try await LastUse.$isRecorded.withValue(false) {
            _ = try await node.read(id, for: .request, kind: kind)
        }
        #expect(try await lastUse() == 100)
        _ = try await node.read(0..<9, of: id, for: .request, kind: kind)
        #expect(try await lastUse() > 100)
    }
}
