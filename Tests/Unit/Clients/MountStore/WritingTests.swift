import Foundation
import MountStore
import Reconcile
import Sync
import Testing

@Suite struct WritingTests {
    @Test func aWriteToAPartlyFetchedFileLeavesNoHoles() async throws {
        try await withMount { mount in
            var bytes = pattern(2 * mebibyte)
            try mount.place(bytes, at: "a")
            let file = try mount.open("a", O_RDWR)
            _ = try mount.read(file, at: 5000, count: 10)
            try mount.write(file, [2, 4], at: mebibyte)
            bytes[mebibyte..<mebibyte + 2] = [2, 4]
            try mount.killAndRestart()
            #expect(try !mount.isSynced("a"))
            #expect(try mount.hasCached("a", bytes))
        }
    }

    @Test func offlineAPlaceholderCanBeOverwrittenButNotEdited() async throws {
        try await withMount(timeout: .milliseconds(100)) { mount in
            try mount.place(pattern(1000), at: "a")
            mount.server[\.behavior] = .refuses
            #expect(throws: Errno(EIO)) { try mount.write(mount.open("a", O_WRONLY), [1]) }
            #expect(try mount.isSynced("a"))
            try mount.write(mount.open("a", O_WRONLY | O_TRUNC), [1, 2])
            #expect(try mount.read("a") == Data([1, 2]))
        }
    }

    @Test func truncatingKeepsTheStartOfAPlaceholder() async throws {
        try await withMount { mount in
            try mount.place(pattern(1000), at: "a")
            _ = try mount.store.setAttributes(of: mount.number("a"), byteCount: 10)
            _ = try mount.store.setAttributes(of: mount.number("a"), byteCount: 12)
            #expect(try mount.read("a") == Data(pattern(10) + [0, 0]))
        }
    }

    @Test func theEngineHearsOfAWriteWhenTheLastWriterCloses() async throws {
        try await withMount { mount in
            try mount.create("a", [1])
            let files = [try mount.open("a", O_WRONLY), try mount.open("a", O_RDWR)]
            try mount.write(files[0], [2])
            _ = mount.folder.takeEvents()
            mount.store.close(files[0])
            #expect(try mount.folder.hasWriter(path("a")))
            #expect(mount.folder.takeEvents().changes.isEmpty)
            mount.store.close(files[1])
            #expect(mount.folder.takeEvents().changes.map(\.name) == [name("a")])
        }
    }

    @Test func aWriteDuringTheUploadKeepsTheFileUnsynced() async throws {
        try await withMount { mount in
            try mount.create("a", [1])
            let status = try mount.status("a")
            try mount.write(mount.open("a", O_WRONLY), [2])
            mount.folder.markSynced(
                status.identity, changeTime: status.changeTime, as: mount.server.add([1]))
            #expect(try !mount.isSynced("a"))
            try mount.upload("a")
            #expect(try mount.isSynced("a"))
        }
    }

    @Test func namesAndUnsyncedDataSurviveAKill() async throws {
        try await withMount { mount in
            let folder = try mount.store.create(name("d"), in: root, mode: S_IFDIR | 0o750).number
            _ = try mount.store.create(name("l"), in: root, mode: S_IFLNK | 0o777, target: [65])
            try mount.create("a", pattern(100))
            try mount.store.rename(name("a"), in: root, to: name("b"), in: folder, mode: .replace)
            try mount.write(mount.open("d/b", O_WRONLY), [2], at: 100)
            let before = try mount.status("d/b")
            try mount.killAndRestart()
            #expect(try mount.read("d/b") == Data(pattern(100) + [2]))
            #expect(try mount.status("d/b").identity == before.identity)
            #expect(try mount.status("d").mode == 0o750)
            #expect(try mount.folder.readLink(path("l")) == [65])
        }
    }

    @Test func aPowerCutThatLosesARewriteRestoresTheSyncedVersion() async throws {
        try await withMount { mount in
            try mount.place(pattern(1000), at: "a")
            let file = try mount.open("a", O_WRONLY | O_TRUNC)
            try mount.write(file, [1, 2])
            mount.store.close(file)
            try mount.killAndRestart { folder in
                for file in try files(in: folder + "/cache") { unsafe truncate(file, 0) }
            }
            #expect(try mount.read("a") == Data(pattern(1000)))
        }
    }

    @Test(arguments: ["write", "truncate", "rewrite"])
    func afterAPowerCutAFileThatCountsAsSyncedHasItsVersionsBytes(change: String) async throws {
        try await withMount { mount in
            try mount.place(pattern(1000), at: "a")
            _ = try mount.read("a")
            try mount.store.maintain()
            switch change {
            case "write": try mount.write(mount.open("a", O_WRONLY), [2])
            case "truncate": _ = try mount.store.setAttributes(of: mount.number("a"), byteCount: 10)
            default: try mount.write(mount.open("a", O_WRONLY | O_TRUNC), [2])
            }
            let changed = try mount.read("a")
            try mount.cutPowerAndRestart()
            let expected = try mount.isSynced("a") ? Data(pattern(1000)) : changed
            #expect(try mount.read("a") == expected)
        }
    }

    @Test func aFileSurvivesAPowerCutOnceItIsFlushed() async throws {
        try await withMount { mount in
            try mount.create("flushed", pattern(100))
            try mount.folder.sync(path("flushed"))
            try mount.cutPowerAndRestart()
            #expect(try mount.read("flushed") == Data(pattern(100)))
        }
    }

    @Test func cacheFilesAreNotDeletedWhenTheirTableIsLost() async throws {
        try await withMount { mount in
            try mount.create("a", [1])
            #expect(throws: Errno(EUCLEAN)) {
                try mount.killAndRestart { folder in
                    for file in try files(in: folder) { unsafe unlink(file) }
                }
            }
        }
    }

    @Test func aRemovedFileWorksUntilItIsClosed() async throws {
        try await withMount { mount in
            try mount.create("a", pattern(100_000))
            let (number, file) = (try mount.number("a"), try mount.open("a", O_RDWR))
            try mount.store.remove(name("a"), in: root, isFolder: false)
            try mount.store.maintain()
            try mount.write(file, [2])
            #expect(try mount.read(file).dropFirst() == pattern(100_000).dropFirst())
            mount.store.close(file)
            mount.store.forget(number, count: 3)
            try mount.store.maintain()
            #expect(try mount.diskByteCount() == 0)
        }
    }

    @Test func renamesFollowPOSIX() async throws {
        try await withMount { mount in
            func rename(_ old: String, _ new: String, _ mode: RenameMode, in folder: UInt64 = root)
                throws
            {
                try mount.store.rename(name(old), in: root, to: name(new), in: folder, mode: mode)
            }
            try mount.create("a", [1])
            try mount.create("b", [2])
            for folder in ["d", "d/e", "f"] { try mount.folder.createFolder(path(folder), mode: 7) }
            #expect(throws: Errno(EEXIST)) { try rename("a", "b", .noReplace) }
            #expect(throws: Errno(ENOENT)) { try rename("a", "c", .exchange) }
            #expect(throws: Errno(EISDIR)) { try rename("a", "f", .replace) }
            #expect(throws: Errno(ENOTDIR)) { try rename("f", "a", .replace) }
            #expect(throws: Errno(ENOTEMPTY)) { try rename("f", "d", .replace) }
            #expect(throws: Errno(EINVAL)) {
                try rename("d", "x", .replace, in: mount.number("d/e"))
            }
            try rename("a", "b", .exchange)
            #expect(try mount.read("a") == Data([2]))
            #expect(try mount.read("b") == Data([1]))
            try rename("a", "b", .replace)
            #expect(try mount.names().map(\.0) == ["b", "d", "f"])
            #expect(try mount.read("b") == Data([2]))
        }
    }

    @Test func namesThatCannotSyncAreRefused() async throws {
        try await withMount { mount in
            let long = [UInt8](repeating: 65, count: 256)
            for (name, code) in [(name(".cairn"), EPERM), ([0xff], EILSEQ), (long, ENAMETOOLONG)] {
                #expect(throws: Errno(code)) {
                    try mount.store.create(name, in: root, mode: S_IFDIR)
                }
            }
            let found = try mount.store.lookUp(name(".cairn"), in: root)
            #expect(found == nil)
        }
    }

    @Test func aListingResumesAfterRemovalsAndNewVersions() async throws {
        try await withMount { mount in
            for index in 0..<9 { try mount.place([1], at: "\(index)") }
            let position = try #require(try mount.names(limit: 6).last).position
            for index in 1..<6 { try mount.folder.removeFile(path("\(index)")) }
            for name in ["0", "7"] { try mount.place([2], at: name) }
            #expect(try mount.names(after: position).map(\.0) == ["6", "7", "8"])
        }
    }

    @Test func usersCannotChangeReadOnlyItemsEvenAfterARestart() async throws {
        try await withMount { mount in
            try mount.folder.createFolder(path("d"), mode: 0o755)
            for text in ["d/inner", "fixed", "free"] { try mount.place([1], at: text) }
            let before = try mount.status("fixed")
            for text in ["d", "fixed"] {
                mount.folder.setWritable(false, for: try mount.status(text).identity)
            }
            try mount.killAndRestart()
            let (store, d, fixed) = (mount.store, try mount.number("d"), try mount.number("fixed"))
            func rename(_ old: String, in folder: UInt64, to new: String, in other: UInt64) throws {
                try store.rename(name(old), in: folder, to: name(new), in: other, mode: .replace)
            }
            let changes: [() throws -> Void] = [
                { _ = try mount.open("fixed", O_WRONLY) },
                { _ = try store.setAttributes(of: fixed, mode: 0o600) },
                { _ = try store.create(name("new"), in: d, mode: S_IFDIR) },
                { try store.remove(name("fixed"), in: root, isFolder: false) },
                { try store.remove(name("inner"), in: d, isFolder: false) },
                { try rename("fixed", in: root, to: "new", in: root) },
                { try rename("inner", in: d, to: "new", in: root) },
                { try rename("free", in: root, to: "new", in: d) },
                { try rename("free", in: root, to: "fixed", in: root) },
            ]
            for change in changes { #expect(throws: Errno(EACCES)) { try change() } }
            #expect(try store.attributes(of: fixed).mode & 0o222 == 0)
            #expect(try mount.status("fixed") == before)
            try mount.place([2], at: "d/inner")
        }
    }

    @Test func aSaveThatWasCutOffBecomesACopyUnlessItWasSynced() async throws {
        try await withMount { mount in
            for text in ["cut", "database", "vim"] { try mount.place([1], at: text) }
            let modified = try mount.status("cut").modified
            try mount.create("closed", [2])
            try mount.write(mount.open("cut", O_WRONLY | O_TRUNC), [2])
            let database = try mount.open("database", O_RDWR)
            try mount.write(database, [2])
            try mount.store.sync(mount.number("database"))
            try mount.write(database, [3], at: 1)
            try mount.store.setKeepMode(.always, of: mount.number("vim"))
            try mount.store.rename(name("vim"), in: root, to: name("old"), in: root, mode: .replace)
            for text in ["vim", ".vim.swp"] {
                let (_, file) = try mount.store.createAndOpen(
                    name(text), in: root, mode: 0o644, flags: O_WRONLY)
                try mount.write(file, [2])
            }
            try mount.killAndRestart()
            try mount.store.setAsideUnfinishedSaves(deviceName: "laptop")
            let copies = try mount.names().map(\.0).filter { $0.contains("conflicted") }.sorted()
            #expect(copies.map { $0.prefix(3) } == ["cut", "vim"])
            for text in copies + ["closed"] { #expect(try mount.read(text) == Data([2])) }
            for text in ["cut", "vim"] { #expect(try mount.read(text) == Data([1])) }
            #expect(try mount.status("cut").modified == modified)
            #expect(try mount.read("database") == Data([2, 3]))
            #expect(try mount.store.keepMode(of: mount.number("vim")) == .always)
        }
    }

    @Test func anOpenFileCanBeUploadedAndThenWrittenOffline() async throws {
        try await withMount(cache: 1, timeout: .milliseconds(100)) { mount in
            try mount.create("a", [1])
            let (file, identity) = (try mount.open("a", O_RDWR), try mount.status("a").identity)
            try mount.write(file, pattern(1000))
            try mount.upload("a")
            try mount.store.maintain()
            #expect(try mount.isSynced("a"))
            mount.server[\.behavior] = .refuses
            try mount.write(file, [2], at: 1000)
            #expect(try mount.read(file) == pattern(1000) + [2])
            #expect(try !mount.isSynced("a"))
            try mount.upload("a")
            #expect(mount.folder.source(of: identity) == nil)
            mount.store.close(file)
            try mount.store.maintain()
            #expect(mount.folder.source(of: identity) != nil)
        }
    }
}
