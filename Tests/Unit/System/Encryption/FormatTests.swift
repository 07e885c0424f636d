import Coding
import Crypto
import Encryption
import Testing
import VirtualWorld
import World

/// The expected values were computed independently, with Python's `cryptography`.
@Suite struct EncryptionFormatTests {
    private final class Sevens: RandomSource {
        func next() -> UInt64 { 0x0707_0707_0707_0707 }
    }

    @Test func `files have the documented bytes`() throws {
        let host = Host()
        let files = EncryptedFileSystem(
            host.disk, keys: DataKeys(current: key(0)), random: Sevens()
        ) {
            $0 != "written"
        }
        let content = (0..<5_000).map { UInt8($0 % 251) }
        try files.put(content, in: "written")
        for (path, mode) in [("xts", CipherMode.xts), ("ctr", .ctr)] {
            try host.disk.put(content, in: path)
            try files.convert(path, to: mode)
            #expect(try files.content(of: path) == content)
        }
        func hash(_ path: String) -> String {
            let stored = host.disk.content(of: path) ?? []
            return SHA256.digest(of: RawSpan(_elements: stored.span)).hex
        }
        let xts = "42e83a3d5d9340fcaf3958bdc1e485221be2b008e6839f42c92ea703b0942da1"
        let ctr = "6e56f08befe0850969a3449814a0276bb563839bfa45c44a5c9e5d06871e6e71"
        #expect([hash("written"), hash("xts"), hash("ctr")] == [xts, xts, ctr])
    }

    @Test func `keys have the documented bytes`() throws {
        let text =
            "cairn-key-1-2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a-a93fea3b\n"
        let encoded =
            "Q0FJUk5LRVkBAQABAAAAAAAAAEFXx3PG/XnCrzDy1gQ8ClMAAAAAAAAAAAAAAAB6HYjJ"
            + "r5Kh5EzqFtdmK0R5hWqucfucR/aNRI80fQmuyNKVNe1tMJfH41Zay99axnaf0Ucl"
        let bytes = try #require(Base64.decode(encoded))
        let (unlockKey, keyring) = (try UnlockKey(text: text), try Keyring(decoding: bytes))
        #expect(unlockKey.text == text)
        #expect(keyring.encoded == bytes)
        #expect(try keyring.unlock(with: unlockKey).current.id == key(0).id)
        #expect(keyring.currentKeyID == KeyID("c279fdc673c75741"))
    }
}
