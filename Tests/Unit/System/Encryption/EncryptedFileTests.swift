import Encryption
import RandomDraws
import Testing
import VirtualWorld
import World

@Suite struct EncryptedFileTests {
    private enum Step {
        case write(Range<Int>)
        case truncate(Int)
        case preallocate(Int)
        case punch(Range<Int>)
        case sync

        func apply(to file: any File, number: Int) throws {
            switch self {
            case .write(let range):
                try file.write([buffer(text(range.count, number))], at: range.lowerBound)
            case .truncate(let byteCount): try file.truncate(byteCount: byteCount)
            case .preallocate(let byteCount): try file.preallocate(byteCount: byteCount)
            case .punch(let range): try file.punchHole(range)
            case .sync: try file.syncData()
            }
        }
    }

    @Test func `a file that ends within its first sector reads as empty`() throws {
        let host = Host()
        try host.files().put(text(2_000), in: "file")
        try host.disk.open("file", OpenMode(.mustExist)).truncate(byteCount: 4_096 + 100)
        let file = try host.files().open("file", OpenMode(.mustExist))
        #expect(try file.byteCount() == 0)
        #expect(try file.read(4_096, at: 0) == [])
    }

    @Test(arguments: 0..<10 as Range<UInt64>)
    func `an encrypted file behaves like a plain one`(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        func offset() -> Int {
            let unit = random.pick([1, 16, 512, 4096, 4096])
            return max(0, random.below(13_000) / unit * unit + random.pick([0, 0, 0, -1, 1]))
        }
        func range() -> Range<Int> {
            let (a, b) = (offset(), offset())
            return min(a, b)..<max(a, b)
        }
        let host = Host(seed: seed)
        let plain = try host.disk.open("plain", OpenMode(.mustBeNew))
        var file = try host.files().open("file", OpenMode(.mustBeNew))
        for number in 0..<150 {
            let (size, page) = (try plain.byteCount(), random.below(3) * 4096)
            let step: Step = random.pick([
                .write(range()), .write(size..<size + random.below(700)), .truncate(offset()),
                .write(size..<(size / 512 + 1) * 512), .preallocate(offset()),
                .punch(page..<page + 4096),
            ])
            for target in [plain, file] {
                try step.apply(to: target, number: number)
                try target.syncData()
            }
            if random.chance(20) { file = try host.files().open("file", OpenMode(.mustExist)) }
            try #require(try file.byteCount() == plain.byteCount(), "\(step)")
            for part in [0..<20_480, range()] {
                let expected = try plain.read(part.count, at: part.lowerBound)
                try #require(try file.read(part.count, at: part.lowerBound) == expected, "\(step)")
            }
        }
    }

    @Test func `a power cut at any step keeps the synced bytes that no later step has touched`()
        throws
    {
        let steps: [Step] = [
            .write(0..<21), .sync, .write(21..<40), .write(40..<512), .sync, .write(512..<4090),
            .sync, .write(4090..<4096), .write(4096..<4101), .sync, .write(7..<9), .truncate(1001),
            .sync, .preallocate(8192), .write(4096..<8192), .sync, .truncate(0), .write(0..<5),
            .sync,
        ]
        try atEveryStep { host, callCount in
            let plain = try Host().disk.open("plain", OpenMode(.mustBeNew))
            let file = try host.files().open("file", OpenMode(.mustBeNew))
            try host.disk.syncFolder(".")
            var (synced, touched): ([UInt8], [Range<Int>]) = ([], [])
            let isFinished = try host.run(callCount: callCount) {
                for (number, step) in steps.enumerated() {
                    if case .write(let range) = step { touched.append(range) }
                    if case .truncate(let count) = step { synced = Array(synced.prefix(count)) }
                    try step.apply(to: file, number: number)
                    try step.apply(to: plain, number: number)
                    if case .sync = step { (synced, touched) = (try plain.read(9_000, at: 0), []) }
                }
            }
            host.restart()
            var found = Array(try host.files().content(of: "file").prefix(synced.count))
            try #require(found.count == synced.count, "after \(callCount) calls")
            for range in touched.map({ $0.clamped(to: synced.indices) }) {
                found[range] = synced[range]
            }
            try #require(found == synced, "after \(callCount) calls")
            return isFinished
        }
    }

    @Test func `a header that a killed process has left is synced before any content`() throws {
        try atEveryStep(seedCount: 30) { host, callCount in
            func write() throws {
                try host.files().open("file", OpenMode(.createIfMissing))
                    .write([buffer(text(600))], at: 0)
            }
            let isFinished = try host.run(callCount: callCount, write)
            host.restart(cuttingPower: false)
            try write()
            try host.disk.syncFolder(".")
            host.restart()
            #expect(errorKind { _ = try host.files().content(of: "file") } == nil)
            return isFinished
        }
    }

    @Test func `large direct writes are hidden, and leave the caller's buffers as they are`() throws
    {
        let host = Host()
        let parts = [text(4096, 1), text(2 << 20, 2), [], text(8192, 3)]
        let buffers = parts.map(buffer)
        let file = try host.files().open("file", OpenMode(.mustBeNew, isDirect: true))
        try file.write(buffers, at: 4096)
        let areUnchanged = buffers.map { unsafe [UInt8]($0.storage) } == parts
        let isReadBack = try file.read(3 << 20, at: 0) == parts.reduce(zeros(4096), +)
        #expect(areUnchanged && isReadBack)
        let stored = try #require(host.disk.content(of: "file"))
        let starts = stride(from: 8192, to: stored.count, by: 4096).map { stored[$0..<$0 + 16] }
        #expect(Set(starts).count == starts.count)
    }

    @Test func `an empty file takes no space, even on a full disk`() throws {
        let host = Host()
        host.disk.settings.byteCountMax = 0
        try host.files().put([], in: "marker")
        #expect(errorKind { try host.files().put([1], in: "file") } == .full)
        #expect(try host.files().content(of: "file") == [])
    }

    @Test(arguments: [false, true])
    func `a header survives the loss of one copy, and is corrupt without both`(mayBePlain: Bool)
        throws
    {
        for byte in [0, 8, 9, 30, 59] {
            let host = Host()
            let files = host.files(mayBePlain: mayBePlain)
            try files.put(text(100), in: "file")
            host.disk.flipBit(8 * byte, of: "file")
            #expect(try files.content(of: "file") == text(100))
            host.disk.flipBit(8 * (2048 + 16), of: "file")
            let file = try files.open("file", OpenMode(.mustExist))
            #expect(try file.byteCount() == 100)
            #expect(errorKind { _ = try file.read(10, at: 0) } == .corrupt)
            #expect(errorKind { try file.write([buffer([1])], at: 0) } == .corrupt)
            try file.write([buffer(text(100, 1))], at: 0)
            #expect(try files.content(of: "file") == text(100, 1))
        }
    }

    @Test func `a plain file or a zeroed header is corrupt where no plain file is expected`() throws
    {
        let host = Host()
        for bytes in [text(10), text(5_000), zeros(4096) + text(512)] {
            try host.disk.put(bytes, in: "file")
            #expect(errorKind { _ = try host.files().content(of: "file") } == .corrupt)
            #expect(try host.files(mayBePlain: true).content(of: "file") == bytes)
            #expect(try !host.files(mayBePlain: true).isUnderCurrentKey("file"))
            try host.disk.remove("file")
        }
    }

    @Test(arguments: [false, true])
    func `a file of an unknown key is an error, and not damage`(mayBePlain: Bool) throws {
        let host = Host()
        try host.files([key(1)]).put(text(100), in: "file")
        let files = host.files(mayBePlain: mayBePlain)
        #expect(errorKind { _ = try files.open("file", OpenMode(.mustExist)) } == .unknownKey)
        #expect(errorKind { try files.convertTree() } == .unknownKey)
        #expect(try host.files([key(0), key(1)]).content(of: "file") == text(100))
    }

    @Test func `a header in the content of a plain volume is only content`() throws {
        let host = Host()
        try host.files([key(1)]).put(text(100), in: "other")
        let forged = try text(72) + #require(host.disk.content(of: "other")).dropFirst(72)
        try host.disk.put(forged, in: "volume")
        #expect(try host.files(mayBePlain: true).content(of: "volume") == forged)
    }

    @Test func `plain files and RocksDB's files take no writes`() throws {
        let host = Host()
        let files = host.files(mayBePlain: true)
        for path in ["plain", "ctr"] { try host.disk.put(text(5_000), in: path) }
        try files.convert("ctr", to: .ctr)
        for path in ["plain", "ctr"] {
            let file = try files.open(path, OpenMode(.mustExist))
            #expect(throws: FileError.self) { try file.write([buffer([1])], at: 0) }
            try file.truncate(byteCount: 4_100)
            #expect(try file.read(1_000, at: 4_001) == Array(text(4_100)[4_001...]))
        }
    }
}
