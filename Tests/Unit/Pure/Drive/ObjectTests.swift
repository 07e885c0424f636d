import Drive
import DriveModel
import Schema
import Testing

@Suite struct ObjectTests {
    private var shard: Shard
    private let bucket: UInt64

    init() throws {
        shard = try Shard()
        bucket = try shard.folder("b")
    }

    @Test mutating func `a put creates the folders of its key, but no bucket`() throws {
        _ = try shard.done(.putObject("b/x/y/file"), .putObject("b/x/y/file"))
        #expect(try shard.info("b/x/y/file")?.entry.version == 2)
        #expect(try shard.keys() == ["x/y/file"])
        #expect(try shard.refused(.putObject("other/file")) == .noBucket)
        _ = try shard.file("plain")
        #expect(try shard.refused(.putObject("plain/file")) == .noBucket)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a key that can't be a file leaves no folder behind`() throws {
        _ = try shard.done(.putObject("b/x/file"))
        let long = String(repeating: "n", count: 256)
        let refusals: [(String, DriveErrorCode)] = [
            ("b/new//file", .nameEmpty), ("b//file", .nameEmpty), ("b//", .nameEmpty),
            ("b/new/../file", .nameReserved), ("b/new/.", .nameReserved),
            ("b/new/\(long)", .nameTooLong), ("b/new/a\0/file", .nameSlash),
            ("b/\(String(repeating: long, count: 100))/file", .nameTooLong),
            ("b/\(String(repeating: "d/", count: 99))file", .tooDeep),
            ("b/\(String(repeating: "d/", count: 5_000))", .tooDeep),
            ("b/x/file/below", .notAFolder), ("b/x/file/", .notAFolder), ("b/x", .nameTaken),
        ]
        for (path, code) in refusals {
            #expect(try shard.refused(.putObject(path)) == code, "\(path.prefix(40))")
            #expect(try shard.refusal(ofObject: path) == .noItem)
            _ = try shard.done(.deleteObject(at: path))
        }
        let exists = FileCondition(isNegated: false, isAny: true)
        #expect(try shard.refused(.putObject("b/new/file", conditions: [exists])) == .changed)
        #expect(try shard.keys() == ["x/file"])
    }

    @Test mutating func `an upload is refused early, and outlives the folders of its key`() throws {
        func begin(_ folder: String) -> DriveOperationAction {
            let item = ItemReference(number: WellKnownItem.root, path: folder)
            return .beginUpload(
                BeginUpload(item: item, isObject: true, draft: FileDraft(name: "large")))
        }
        #expect(try shard.refused(begin("other/")) == .noBucket)
        #expect(try shard.refused(begin("b/new/../")) == .nameReserved)
        _ = try shard.done(.putObject("b/x/file"))
        let upload = try #require(try shard.done(begin("b/x/")).upload)
        _ = try shard.done(
            begin("b/new/"), .deleteObject(at: "b/x/file"), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        #expect(try shard.keys() == [])
        _ = try shard.done(.cancelUpload(CancelUpload(upload: upload)))
    }

    @Test mutating func `implicit folders go to the trash with their last object`() throws {
        _ = try shard.done(.putObject("b/x/y/one"), .putObject("b/x/y/two"))
        let top = try #require(try shard.info("b/x")).entry.item
        _ = try shard.done(.deleteObject(at: "b/x/y/one"))
        #expect(try shard.keys() == ["x/y/two"])
        _ = try shard.done(.deleteObject(at: "b/x/y/two"))
        #expect(try shard.names(in: bucket) == [])
        _ = try shard.done(.restore(RestoreItem(item: .item(top))))
        #expect(try shard.keys() == ["x/y/two"])
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a folder stays if a user has made, starred or shared it`() throws {
        _ = try shard.folder("made", in: bucket)
        let keys = ["made/file", "shared/file", "starred/file"]
        for key in keys { _ = try shard.done(.putObject("b/" + key)) }
        let shared = try #require(try shard.info("b/shared")).entry.item
        let starred = try #require(try shard.info("b/starred")).entry.item
        _ = try shard.done(
            .grantAccess(
                GrantAccess(
                    item: .item(shared), principal: Principal(kind: .user, number: 8), role: .viewer
                )),
            .setStar(SetStar(item: .item(starred), isStarred: true)))
        #expect(try shard.keys() == keys)
        for key in keys { _ = try shard.done(.deleteObject(at: "b/" + key)) }
        #expect(try shard.keys() == ["made/", "shared/", "starred/"])
    }

    @Test mutating func `deleting a folder's key never deletes the objects below it`() throws {
        _ = try shard.done(.putObject("b/x/"), .putObject("b/x/file"))
        #expect(try shard.keys() == ["x/", "x/file"])
        #expect(try shard.keys(in: "b/x/") == ["", "file"])
        #expect(try shard.refusal(ofObject: "b/x/") == nil)
        let again = PutFolderMarker(path: "b/x/", mustBeNew: true)
        #expect(try shard.refused(.putFolderMarker(again)) == .changed)
        for path in ["b/x", "b/x/", "b/x/", "b/", "b"] {
            _ = try shard.done(.deleteObject(at: path))
        }
        #expect(try shard.keys() == ["x/file"])
        #expect(try shard.refusal(ofObject: "b/x/") == .noItem)
        _ = try shard.done(.deleteObject(at: "b/x/file"))
        #expect(try shard.names(in: bucket) == [])
    }

    @Test mutating func `a bucket can be deleted when it has only empty folders`() throws {
        let delete = DriveOperationAction.deleteBucket(DeleteBucket(name: "b"))
        _ = try shard.folder("inner", in: shard.folder("x", in: bucket))
        for path in ["b/x/inner/file", "b/x/marker/"] {
            _ = try shard.done(.putObject(path))
            #expect(try shard.refused(delete) == .bucketNotEmpty)
            _ = try shard.done(.deleteObject(at: path))
        }
        #expect(try shard.refused(.deleteBucket(DeleteBucket(name: "b/x"))) == .noBucket)
        _ = try shard.done(delete)
        #expect(try shard.refused(delete) == .noBucket)
    }

    @Test mutating func `only the owner can use a bucket`() throws {
        _ = try shard.done(
            .putObject("b/file"),
            .grantAccess(
                GrantAccess(
                    item: .item(bucket), principal: Principal(kind: .user, number: 8), role: .editor
                )))
        shard.actor = Actor(user: 8)
        for action in [
            .putObject("b/new"), .putObject("b/new/"), .deleteObject(at: "b/file"),
            DriveOperationAction.deleteBucket(DeleteBucket(name: "b")),
        ] {
            #expect(try shard.refused(action) == .noDrive)
        }
        #expect(try shard.refused(.buildKeyIndex(BuildKeyIndex(folder: bucket))) == .forbidden)
        #expect(try shard.refusal(ofObject: "b/file") == .noDrive)
        #expect(throws: DriveError.self) { try shard.keys(in: "") }
    }
}
