import Encryption
import Synchronization
import Testing
import VirtualWorld
import World

@Suite struct SpareHeaderTests {
    private func destroyHeader(of path: String, on host: Host) throws {
        try host.disk.open(path, OpenMode(.mustExist)).write([buffer(text(4_096))], at: 0)
    }

    @Test(arguments: [false, true])
    func `opening a file repairs each header from the other`(mayBePlain: Bool) throws {
        let host = Host()
        try host.files().put(text(10_000), in: "file")
        let files = host.files(mayBePlain: mayBePlain, keepsSpareHeaders: true)
        _ = try files.open("file", OpenMode(.mustExist))
        for path in ["file", "file.header", "file"] {
            try destroyHeader(of: path, on: host)
            #expect(try files.content(of: "file") == text(10_000))
        }
        try files.remove("file")
        #expect(try files.list(".").isEmpty)
    }

    @Test func `removing a file ends the repairs of its headers`() throws {
        let failures = Mutex<[String: FileError.Kind]>([:])
        let host = Host()
        let files = EncryptedFileSystem(
            host.disk, keys: DataKeys(current: key(0), older: []),
            random: VirtualRandom(SeededGenerator(seed: 0)),
            spareHeaders: .maintained { path, error in failures.withLock { $0[path] = error?.kind }
            }
        ) { _ in false }
        try files.put(text(100), in: "file")
        try files.remove("file")
        #expect(failures.withLock { $0 } == ["file": .notFound, "file.header": .notFound])
    }

    @Test func `no crash leaves content without its spare header`() throws {
        try atEveryStep { host, callCount in
            let files = host.files(keepsSpareHeaders: true)
            let isFinished = try host.run(callCount: callCount) {
                try files.put(text(8_192), in: "file")
            }
            host.restart()
            if let content = try? files.content(of: "file"), !content.isEmpty {
                try destroyHeader(of: "file", on: host)
                #expect(try files.content(of: "file") == content)
            }
            return isFinished
        }
    }
}
