import Glibc
import Platform
import TestSupport
import Testing
import World

@Suite struct FilesTests {
    let folder: ScratchFolder
    let files: OSFileSystem

    init() throws {
        folder = try ScratchFolder()
        files = try OSFileSystem(root: folder.path)
    }

    func buffer(_ bytes: [UInt8], capacity: Int = AlignedBuffer.alignment) -> AlignedBuffer {
        let buffer = AlignedBuffer(capacity: capacity)
        let taken = unsafe buffer.append(bytes.span.bytes)
        #expect(taken == bytes.count)
        return buffer
    }

    func bytes(of buffer: AlignedBuffer) -> [UInt8] {
        buffer.withBytes { span in unsafe span.withUnsafeBytes { unsafe Array($0) } }
    }

    func content(_ file: any File, at offset: Int = 0, capacity: Int = 1 << 20) throws -> [UInt8] {
        let buffer = AlignedBuffer(capacity: capacity)
        try file.read(into: buffer, at: offset)
        return bytes(of: buffer)
    }

    func kind(_ body: () throws -> Void) -> FileError.Kind? {
        do {
            try body()
            return nil
        } catch {
            return (error as? FileError)?.kind
        }
    }

    @Test func `a gathered write is read back in one piece`() throws {
        let file = try files.open("a", OpenMode(.mustBeNew))
        try file.write([buffer([1, 2]), buffer([]), buffer([3]), buffer([])], at: 5)
        #expect(try content(file) == [0, 0, 0, 0, 0, 1, 2, 3])
        #expect(try file.byteCount() == 8)
    }

    @Test func `ten thousand buffers go out in one write`() throws {
        let file = try files.open("a", OpenMode(.mustBeNew))
        let shared = (0..<10).map { buffer([UInt8($0), 7, 8]) }
        try file.write((0..<10_000).map { shared[$0 % 10] }, at: 0)
        let expected: [UInt8] = (0..<10_000).flatMap { [UInt8($0 % 10), 7, 8] }
        #expect(try content(file) == expected)
    }

    @Test func `a read across the end of the file is short, and a read past it is empty`() throws {
        let file = try files.open("a", OpenMode(.mustBeNew))
        try file.write([buffer([1, 2, 3])], at: 0)
        #expect(try content(file, at: 2) == [3])
        #expect(try content(file, at: 3) == [])
        #expect(try content(file, at: 1 << 40) == [])
        let half = buffer([9], capacity: 4096)
        try file.read(into: half, at: 1)
        #expect(bytes(of: half) == [9, 2, 3])
    }

    @Test func `direct access reads and writes whole pages, and the page at the end`() throws {
        let file = try files.open("a", OpenMode(.mustBeNew, isDirect: true))
        try file.preallocate(byteCount: 64 << 10)
        let pages = (0..<4).map { buffer([UInt8](repeating: UInt8($0), count: 4096)) }
        try file.write(pages, at: 8192)
        try file.syncData()
        #expect(
            try content(file, at: 8192, capacity: 16384)
                == (0..<4).flatMap { (number: Int) -> [UInt8] in
                    [UInt8](repeating: UInt8(number), count: 4096)
                })
        try file.truncate(byteCount: 8192 + 100)
        #expect(try content(file, at: 8192) == [UInt8](repeating: 0, count: 100))
    }

    @Test func `preallocated space reads as zeros and counts towards the size`() throws {
        let file = try files.open("a", OpenMode(.createIfMissing))
        try file.write([buffer([1])], at: 0)
        try file.preallocate(byteCount: 10_000)
        #expect(try file.byteCount() == 10_000)
        #expect(try content(file) == [1] + [UInt8](repeating: 0, count: 9_999))
        try file.preallocate(byteCount: 10)
        #expect(try file.byteCount() == 10_000)
    }

    @Test func `each open mode behaves as documented`() throws {
        #expect(kind { _ = try files.open("a", OpenMode(.mustExist)) } == .notFound)
        _ = try files.open("a", OpenMode(.createIfMissing))
        _ = try files.open("a", OpenMode(.mustExist))
        #expect(kind { _ = try files.open("a", OpenMode(.mustBeNew)) } == .exists)
        let reader = try files.open("a", OpenMode(.mustExist, isReadOnly: true))
        #expect(kind { try reader.write([buffer([1])], at: 0) } == .other(code: EBADF))
    }

    @Test func `names are listed in order, renamed, and removed`() throws {
        try files.makeFolder("f")
        for name in ["b", "a", "c"] { _ = try files.open("f/\(name)", OpenMode(.mustBeNew)) }
        try files.makeFolder("f/0")
        #expect(try files.list("f") == ["0", "a", "b", "c"])
        #expect(try files.list(".") == ["f"])
        try files.rename("f/a", to: "f/b")
        try files.remove("f/0")
        try files.syncFolder("f")
        try files.syncFolder(".")
        #expect(try files.list("f") == ["b", "c"])
        #expect(kind { try files.remove("f") } == .folderNotEmpty)
        #expect(kind { try files.makeFolder("f") } == .exists)
        #expect(kind { try files.remove("nothing") } == .notFound)
        #expect(kind { try files.rename("nothing", to: "x") } == .notFound)
        #expect(kind { _ = try files.list("nothing") } == .notFound)
        #expect(kind { try files.syncFolder("nothing") } == .notFound)
    }

    @Test func `using a file as a folder, or a folder as a file, gives distinct errors`() throws {
        _ = try files.open("a", OpenMode(.mustBeNew))
        try files.remove("a")
        try files.makeFolder("a")
        #expect(kind { _ = try files.open("a", OpenMode(.createIfMissing)) } == .isFolder)
        let readOnly = OpenMode(.mustExist, isReadOnly: true)
        #expect(kind { _ = try files.open("a", readOnly) } == .isFolder)
        _ = try files.open("b", OpenMode(.mustBeNew))
        #expect(kind { _ = try files.open("b/c", OpenMode(.mustExist)) } == .notFolder)
        #expect(kind { _ = try files.list("b") } == .notFolder)
    }

    @Test(arguments: ["/etc/passwd", "..", "a/../../b", "", "a//b", "a/", "./a"])
    func `a path that leaves the folder is refused`(_ path: String) throws {
        try files.makeFolder("a")
        #expect(kind { _ = try files.open(path, OpenMode(.createIfMissing)) } == .notPermitted)
        #expect(kind { _ = try files.list(path) } == .notPermitted)
        #expect(kind { try files.remove(path) } == .notPermitted)
        #expect(kind { try files.makeFolder(path) } == .notPermitted)
        #expect(kind { try files.rename("a", to: path) } == .notPermitted)
        #expect(kind { try files.syncFolder(path) } == .notPermitted)
    }

    @Test(.enabled(if: getuid() != 0, "root may open everything"))
    func `a permission error says which user should own the file`() throws {
        _ = try files.open("a", OpenMode(.mustBeNew))
        unsafe chmod("\(folder.path)/a", 0)
        do {
            _ = try files.open("a", OpenMode(.mustExist))
            Issue.record("it was opened")
        } catch {
            #expect(error.kind == .notPermitted)
            #expect("\(error)".contains("the user that runs cairn must own the data"))
        }
    }

    @Test(.enabled(if: SmallDisk.isAvailable, "mounting needs root"))
    func `a full disk has its own error, and earlier writes are kept`() throws {
        let disk = try #require(SmallDisk(at: folder.path, byteCount: 1 << 20))
        let files = try OSFileSystem(root: folder.path)
        #expect(try files.byteCountFree() == 1 << 20)
        let file = try files.open("a", OpenMode(.mustBeNew))
        let page = buffer([UInt8](repeating: 3, count: 4096))
        try file.write([page], at: 0)
        #expect(kind { try file.preallocate(byteCount: 2 << 20) } == .full)
        let pages = [AlignedBuffer](repeating: page, count: 512)
        #expect(kind { try file.write(pages, at: 4096) } == .full)
        #expect(try content(file, capacity: 4096) == bytes(of: page))
        withExtendedLifetime(disk) {}
    }

    @Test
    func `exceeding the file size limit counts as a full disk, and does not kill the process`()
        throws
    {
        let file = try files.open("a", OpenMode(.mustBeNew))
        #expect(kind { try file.preallocate(byteCount: .max) } == .full)
        #expect(kind { try file.write([buffer([1])], at: .max - 1) } != nil)
    }

    @Test func `a missing folder cannot be opened`() {
        #expect(kind { _ = try OSFileSystem(root: folder.path + "/none") } == .notFound)
    }

    @Test func `a released file closes its descriptor`() throws {
        for _ in 0..<2000 { _ = try files.open("a", OpenMode(.createIfMissing)) }
        for _ in 0..<2000 { _ = try files.list(".") }
        let descriptor = dup(0)
        defer { close(descriptor) }
        #expect(descriptor < 1500)
    }

    @Test func `using files on a non-blocking loop traps`() async {
        await #expect(processExitsWith: .failure) {
            let files = try OSFileSystem(root: "/tmp")
            let loop = try EventLoop(name: "test")
            loop.run { _ = try? files.list(".") }
            loop.stop()
        }
        await #expect(processExitsWith: .success) {
            let files = try OSFileSystem(root: "/tmp")
            let loop = try EventLoop(name: "test", mayBlock: true)
            loop.run { _ = try? files.list(".") }
            loop.stop()
        }
    }
}
