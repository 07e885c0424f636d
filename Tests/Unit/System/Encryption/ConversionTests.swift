import Encryption
import Testing
import VirtualWorld
import World

@Suite struct FileConversionTests {
    private let contents: [String: [UInt8]] = [
        "empty": [], "zeros": zeros(100), "short": text(21), "pages": text(4096) + zeros(4096),
        "state/table": text(4_500),
    ]

    private func fill(_ files: any FileSystem) throws {
        try files.makeFolder("state")
        try files.syncFolder(".")
        for path in contents.keys.sorted() { try files.put(contents[path]!, in: path) }
    }

    private func convert(_ files: EncryptedFileSystem) throws {
        try files.convertTree { $0.hasPrefix("state/") ? .ctr : .xts }
    }

    private func requireConverted(_ host: Host) throws {
        try #require(host.disk.paths == contents.keys.sorted())
        for (path, bytes) in contents {
            try #require(try host.files().content(of: path) == bytes, "\(path)")
            try #require(try host.files().isUnderCurrentKey(path))
        }
    }

    @Test(arguments: [false, true], [false, true])
    func `a conversion resumes after a crash at any step`(isPlain: Bool, cutsPower: Bool) throws {
        try atEveryStep(seedCount: 3) { host, callCount in
            try fill(isPlain ? host.disk : host.files([key(1)]))
            let files = host.files([key(0), key(1)], mayBePlain: isPlain)
            let isFinished = try host.run(callCount: callCount) { try convert(files) }
            host.restart(cuttingPower: cutsPower)
            if !isFinished { try convert(files) }
            host.restart()
            try requireConverted(host)
            return isFinished
        }
    }

    @Test func `a full disk stops a conversion, and loses nothing`() throws {
        let host = Host()
        try fill(host.disk)
        let files = host.files(mayBePlain: true)
        host.disk.settings.byteCountMax = host.disk.byteCountUsed
        var failureCount = 0
        while let kind = errorKind(of: { try convert(files) }) {
            try #require(kind == .full && host.disk.paths == contents.keys.sorted())
            host.disk.settings.byteCountMax += 2_000
            failureCount += 1
        }
        #expect(failureCount > 5)
        try requireConverted(host)
    }

    @Test func `zeros keep their space, as a journal needs`() throws {
        let host = Host()
        let bytes = text(4096) + zeros(2 << 20) + text(10)
        try host.disk.put(bytes, in: "file")
        try host.files(mayBePlain: true).convert("file")
        let isIntact = try host.files().content(of: "file") == bytes
        #expect(isIntact)
        #expect(host.disk.byteCountUsed > bytes.count)
    }

    @Test func `a conversion reports damaged files, and leaves skipped ones alone`() throws {
        let host = Host()
        try fill(host.files([key(1)]))
        for byte in [30, 2078] { host.disk.flipBit(8 * byte, of: "short") }
        let files = host.files([key(0), key(1)])
        let conversion = try files.convertTree { $0 == "state" ? nil : .xts }
        #expect(conversion.damaged == ["short"])
        #expect(conversion.fileCount == 2 && conversion.byteCount == 8_292)
        #expect(try !files.isUnderCurrentKey("state/table"))
    }
}
