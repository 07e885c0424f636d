import Drive
import DriveModel
import Schema
import Testing

@Suite struct OfficeTests {
    private static let token = FixedBytes<16> { _ in 1 }

    /// A file that an editor has locked for its owner.
    private struct Story {
        var shard: Shard
        let file: UInt64

        init() throws {
            shard = try Shard()
            file = try shard.file("a.docx")
            try lock()
            shard.actor.locks = [ActorLock(token: token)]
        }

        mutating func lock() throws {
            let lock = LockItem(
                item: .item(file), token: token, isShared: false, isDeep: false,
                duration: 1_800 * Shard.second, isBearer: true)
            _ = try shard.done(.lock(lock))
        }

        @discardableResult
        mutating func save(_ byte: UInt8, isAutosave: Bool = false) throws -> DriveResult {
            let content = Content(source: .small(SmallContent(data: [byte])))
            return try shard.done(
                .write(
                    WriteFile(
                        item: .item(file), content: content,
                        office: OfficeSave(isAutosave: isAutosave))))
        }

        var versionCount: Int { get throws { try shard.versions(of: file).count } }
    }

    @Test func `autosaves replace each other for ten minutes, and nothing else`() throws {
        var story = try Story()
        try story.save(1)
        let before = try story.versionCount
        for byte: UInt8 in 2...5 {
            try story.save(byte, isAutosave: true)
            try story.lock()
        }
        #expect(try story.versionCount == before + 1)
        story.shard.time += 700 * Shard.second
        let kept = try #require(try story.save(6, isAutosave: true).version)
        #expect(try story.versionCount == before + 2)
        _ = try story.shard.done(
            .keepVersion(KeepVersion(item: .item(story.file), version: kept, isKept: true)))
        try story.save(7, isAutosave: true)
        #expect(try story.versionCount == before + 3)
        #expect(try story.shard.problems() == [])
    }

    @Test func `saves after the lock has expired are one conflicted copy`() throws {
        var story = try Story()
        try story.save(1)
        let before = try story.versionCount
        story.shard.time += 2_000 * Shard.second
        let copies = [try story.save(2), try story.save(3)]
        #expect(copies.map(\.isConflict) == [true, true] && copies[0].item == copies[1].item)
        #expect(try story.versionCount == before)
        try story.lock()
        #expect(try story.save(4).item == story.file)
        #expect(try story.shard.problems() == [])
    }
}

@Suite struct ObjectVersionTests {
    @Test(arguments: [[0, 1, 2], [2, 1, 0], [1, 2, 0], [2, 0, 1]])
    func `versions keep their ids while others are deleted`(order: [Int]) throws {
        var shard = try Shard()
        _ = try shard.folder("b")
        var ids: [FileTag] = []
        for _ in order {
            let put = try shard.done(.putObject("b/folder/key"))
            ids.append(
                FileTag(
                    item: put.item ?? 0, version: put.version ?? 0, saved: put.written?.saved ?? 0))
        }
        for (step, index) in order.enumerated() {
            let delete = DeleteObject(path: "b/folder/key", version: ids[index])
            for _ in 0..<2 { _ = try shard.done(.deleteObject(delete)) }
            for (other, id) in ids.enumerated() {
                let answer = try shard.ask(.object(ObjectQuery(path: "b/folder/key", version: id)))
                let exists = if case .manifest = answer { true } else { false }
                #expect(exists != order[...step].contains(other))
            }
            #expect(try shard.problems() == [])
        }
        #expect(try shard.keys() == [])
    }
}
