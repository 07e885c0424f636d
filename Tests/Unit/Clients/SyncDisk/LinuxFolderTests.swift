import Foundation
import Reconcile
import Sync
import SyncDisk
import TestSupport
import Synchronization
import Testing
import World

/// A synced folder on the real file system, with a folder `outside` beside it.
struct Disk {
    let scratch: ScratchFolder
    let folder: LinuxFolder

    init(_ configure: (inout LinuxFolder.Options) -> Void = { _ in }) throws {
        scratch = try ScratchFolder()
        var options = LinuxFolder.Options()
        options.checkInterval = .milliseconds(20)
        configure(&options)
        folder = LinuxFolder(path: scratch("top"), options: options)
        try shell("mkdir top outside; echo secret > outside/file", in: scratch.path)
    }

    func shell(_ script: String, in place: String? = nil) throws {
        let child = try Child("/bin/sh", ["-ec", "cd \(place ?? scratch("top")); \(script)"])
        try #require(child.exitCode() == 0)
    }

    func text(_ name: String) throws -> String {
        String(decoding: try folder.open(path(name)).read(at: 0, count: 100), as: UTF8.self)
    }

    func status(_ name: String) throws -> LocalStatus {
        try #require(try folder.status(of: path(name)))
    }
}

func path(_ text: String) -> FolderPath {
    text.utf8.split(separator: 47).reduce(.top) { $0.appending($1) }
}

func failure(_ body: () throws -> Any?) -> FolderError.Kind? {
    do { _ = try body() } catch { return (error as? FolderError)?.kind }
    return nil
}

@Suite struct LinuxFolderTests {
    @Test func `a listing has every entry, with its kind and the bytes of its name`() throws {
        let disk = try Disk()
        try disk.shell(
            "mkdir d; printf abc > $(printf 'f\\377'); ln -s d l; mkfifo p; cd d; touch $(seq 4000)"
        )
        let listing = try disk.folder.list(.top)
        let entries = try Dictionary(
            uniqueKeysWithValues: listing.entries.map { ($0.name, try $0.status.get()) })
        #expect(
            entries.mapValues(\.kind) == [
                [100]: .folder, [102, 255]: .file, [108]: .symlink, [112]: nil,
            ])
        #expect(entries[[102, 255]]?.byteCount == 3)
        #expect(try entries[[100]] == disk.status("d"))
        #expect(try listing.identity == disk.status("").identity)
        #expect(try Set(disk.folder.list(path("d")).entries.map(\.name)).count == 4000)
        #expect(try disk.folder.readLink(path("l")) == [100])
        #expect(try disk.folder.status(of: path("missing/file")) == nil)
    }

    @Test(arguments: [true, false])
    func `no call follows a symbolic link that has replaced a folder`(isNew: Bool) throws {
        let disk = try Disk { $0.usesNewSystemCalls = isNew }
        let folder = disk.folder
        try disk.shell("mkdir -p a/d; echo own > a/d/file; touch x; ln -s ../outside/file link")
        let identity = try disk.status("a/d/file").identity
        try disk.shell("rm -r a/d; ln -s ../../outside a/d")
        let (file, new) = (path("a/d/file"), path("a/d/new"))
        let calls: [() throws -> Any?] = [
            { try folder.status(of: file) }, { try folder.list(path("a/d")) },
            { try folder.open(file) }, { try folder.open(path("link")) },
            { try folder.openForWriting(new) }, { try folder.openForWriting(path("link")) },
            { try folder.createFolder(new, mode: 0o755) }, { try folder.createLink(new, to: [97]) },
            { try folder.setAttributes(of: file, identity, mode: 0, modified: nil) },
            { try folder.rename(file, to: path("y")) }, { try folder.rename(path("x"), to: new) },
            { try folder.exchange(path("x"), file) }, { try folder.removeFile(file) },
            { try folder.watch(path("a/d")) }, { try folder.sync(file) },
        ]
        for (index, call) in calls.enumerated() { #expect(failure(call) == .wrongKind, "\(index)") }
        try folder.setAttributes(
            of: path("link"), disk.status("link").identity, mode: 0,
            modified: WallTime(nanosecondsSince1970: 0))
        try disk.shell("cd ../outside; [ $(ls) = file ]; [ $(find file -mtime -1 -perm -600) ]")
    }

    @Test(arguments: [(true, true), (false, true), (false, false)])
    func `a rename replaces nothing`(isNew: Bool, hasLinks: Bool) throws {
        let disk = try Disk { ($0.usesNewSystemCalls, $0.usesHardLinks) = (isNew, hasLinks) }
        try disk.shell("mkdir .cairn; printf 1 > a; printf 2 > b; mkdir d empty; printf 3 > d/f")
        for (from, to) in [("a", "b"), ("d", "empty"), ("d", "a"), ("a", "empty")] {
            #expect(failure { try disk.folder.rename(path(from), to: path(to)) } == .exists)
        }
        let identity = try disk.status("a").identity
        try disk.folder.rename(path("a"), to: path("d/a"))
        try disk.folder.rename(path("d"), to: path("e"))
        #expect(try [disk.text("e/a"), disk.text("b"), disk.text("e/f")] == ["1", "2", "3"])
        #expect(try disk.status("e/a").identity == identity)
        #expect(try disk.folder.list(.top).entries.count == 4)
        #expect(try disk.folder.list(.privateFolder).entries.isEmpty)
        let exchange = failure { try disk.folder.exchange(path("b"), path("e/a")) }
        #expect(exchange == (isNew ? nil : .unsupported))
        #expect(try disk.text("b") == (isNew ? "1" : "2"))
        #expect(failure { try disk.folder.removeFolder(path("e")) } == .notEmpty)
        #expect(failure { try disk.folder.removeFile(path("empty")) } == .wrongKind)
    }

    @Test(arguments: [1, 2])
    func `a save to the old name during a rename in steps is kept`(step: Int) throws {
        let disk = try Disk()
        try disk.shell("mkdir .cairn; printf old > a; printf new > a.tmp")
        let top = disk.scratch("top")
        let count = Atomic(0)
        var options = LinuxFolder.Options()
        options.usesNewSystemCalls = false
        options.afterRenameStep = {
            guard count.add(1, ordering: .relaxed).newValue == step else { return }
            _ = unsafe rename(top + "/a.tmp", top + "/a")
        }
        try LinuxFolder(path: top, options: options).rename(path("a"), to: path("b"))
        #expect(try [disk.text("a"), disk.text("b")] == ["new", "old"])
        #expect(try disk.folder.list(.privateFolder).entries.isEmpty)
    }

    @Test func `a download never writes through a hard link`() throws {
        let disk = try Disk()
        try disk.shell("mkdir .cairn; printf mine > f; ln f .cairn/part-1")
        try disk.folder.openForWriting(path(".cairn/part-1")).write([120], at: 0)
        #expect(try [disk.text("f"), disk.text(".cairn/part-1")] == ["mine", "x"])
    }

    @Test func `modes ignore the umask, and are never setuid`() throws {
        let disk = try Disk()
        try disk.folder.createFolder(path("d"), mode: 0o777)
        try disk.folder.openForWriting(path("f")).write([1, 2], at: 1)
        let (identity, time) = (try disk.status("f").identity, WallTime(nanosecondsSince1970: 1234))
        try disk.folder.setAttributes(of: path("f"), identity, mode: 0o6777, modified: time)
        try disk.shell("[ $(stat -c %a d) = 777 ]; [ $(stat -c %a f) = 777 ]")
        #expect(try disk.status("f").modified == time)
        try disk.shell("touch g; mv g f")
        let stale = failure {
            try disk.folder.setAttributes(of: path("f"), identity, mode: 0, modified: nil)
        }
        #expect(stale == .notFound)
    }

    @Test func `a FIFO is refused without blocking`() throws {
        let disk = try Disk()
        try disk.shell("mkfifo p")
        #expect(failure { try disk.folder.open(path("p")) } == .wrongKind)
        #expect(failure { try disk.folder.openForWriting(path("p")) } == .wrongKind)
        #expect(try !disk.folder.hasWriter(path("p")))
    }

    @Test func `a writer is detected, and is neither stalled nor fatal to the process`() throws {
        let disk = try Disk()
        var writer: (any FolderFile)? = try disk.folder.openForWriting(path("f"))
        #expect(try disk.folder.hasWriter(path("f")))
        let reader = try disk.folder.open(path("f"))
        #expect(try disk.folder.hasWriter(reader, at: path("f")))
        withExtendedLifetime(writer) {}
        writer = nil
        #expect(try !disk.folder.hasWriter(reader, at: path("f")))
        let script = "cd \(disk.scratch("top")); for i in $(seq 20000); do : >> f; done; : > done"
        let child = try Child("/bin/sh", ["-c", script])
        let deadline = ContinuousClock.now + .seconds(30)
        while try disk.folder.status(of: path("done")) == nil {
            _ = try disk.folder.hasWriter(path("f"))
            try #require(.now < deadline)
        }
        #expect(child.exitCode() == 0)
        #expect(try !disk.folder.hasWriter(path("f")))
    }

    @Test func `a path may be longer than PATH_MAX`() throws {
        let disk = try Disk()
        var deep = FolderPath.top
        for _ in 0..<20 {
            deep = deep.appending(String(repeating: "n", count: 250))
            try disk.folder.createFolder(deep, mode: 0o700)
        }
        #expect(try disk.folder.list(deep).entries.isEmpty)
        let long = path(String(repeating: "n", count: 256))
        #expect(failure { try disk.folder.createFolder(long, mode: 0o700) } == .badName)
        try disk.shell("rm -r n*")
    }

    @Test func `the items of a replaced folder don't look deleted`() throws {
        let disk = try Disk()
        try disk.shell("mkdir d")
        let identity = try disk.status("").identity
        try disk.shell("mv top old", in: disk.scratch.path)
        #expect(try disk.folder.status(of: .top) == nil)
        try disk.shell("mkdir top", in: disk.scratch.path)
        #expect(failure { try disk.folder.status(of: path("d")) } == .other)
        #expect(failure { try disk.folder.list(.top) } == .other)
        #expect(try disk.status("").identity != identity)
    }

    @Test(.enabled(if: SmallDisk.isAvailable, "mounting needs root"), arguments: [true, false])
    func `another mount is skipped, and a full disk is reported`(isNew: Bool) throws {
        let disk = try Disk { $0.usesNewSystemCalls = isNew }
        let mount = try #require(SmallDisk(at: disk.scratch("top/m"), byteCount: 1 << 16))
        defer { withExtendedLifetime(mount) {} }
        #expect(try disk.folder.list(.top).entries.map { try $0.status.get().kind } == [nil])
        #expect(failure { try disk.folder.list(path("m")) } == .wrongKind)
        #expect(failure { try disk.folder.openForWriting(path("m/f")) } == .wrongKind)
        let small = LinuxFolder(path: disk.scratch("top/m"))
        let bytes = [UInt8](repeating: 1, count: 1 << 17)
        #expect(failure { try small.openForWriting(path("f")).write(bytes, at: 0) } == .noSpace)
    }
}
