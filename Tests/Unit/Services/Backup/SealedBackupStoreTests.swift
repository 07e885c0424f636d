import Backup
import Crypto
import Testing
import World

@Suite struct SealedBackupStoreTests {
    private let raw = MemoryBackupStore()
    private let store: SealedBackupStore

    init() throws {
        store = try SealedBackupStore(raw, key: .random(byteCount: 32))
    }

    private func failure(reading name: String) -> FileError.Kind? {
        #expect(throws: FileError.self) { try store.read(name) }?.kind
    }

    @Test func `objects are compressed, hidden, and listed in the order of their real names`()
        throws
    {
        let names = (10..<40).map { "backups/secret-\($0)" }
        let content = Array(String(repeating: "secret", count: 1000).utf8)
        for name in names + ["mark"] { try store.write(name, content) }
        raw.write("backups/foreign", [1])
        #expect(try store.names(in: "backups") == names)
        #expect(try store.read("mark") == content)
        #expect(!raw.all.keys.contains { $0.contains("secret") })
        #expect(raw.all.values.allSatisfy { $0.count < 100 && !$0.contains(Array("secret".utf8)) })
        #expect(Set(raw.all.values).count == raw.all.count)
        try store.write("empty", [])
        #expect(try store.read("empty") == [])
        #expect(failure(reading: "backups/other") == .notFound)
    }

    @Test func `a changed, cut, swapped or plain object is refused`() throws {
        try store.write("backups/a", [1, 2, 3])
        let (path, sealed) = try #require(raw.all.first)
        try store.write("backups/b", [1, 2, 3])
        let other = try #require(raw.all.first { $0.key != path }?.value)
        var wrong = [other, [1, 2, 3], sealed + [0]]
        for index in sealed.indices {
            wrong += [Array(sealed[..<index]), sealed]
            wrong[wrong.count - 1][index] ^= 1
        }
        for bytes in wrong {
            raw.write(path, bytes)
            #expect(failure(reading: "backups/a") == .corrupt)
        }
    }

    @Test func `a blob that is set aside keeps its content, and a misplaced one isn't listed`()
        throws
    {
        let archive = BackupArchive(store)
        let sum = try archive.put([7])
        let (path, sealed) = try #require(raw.all.first)
        try archive.setAside(sum)
        #expect(raw.all == [path + ".damaged": sealed])
        #expect(try archive.blob(sum) == [7])
        raw.write("blobs/zz/" + path.dropFirst("blobs/00/".count), sealed)
        #expect(try archive.sums().isEmpty)
    }
}
