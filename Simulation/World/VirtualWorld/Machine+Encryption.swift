internal import Crypto
package import Encryption
internal import Glibc
internal import World

extension Machine {
    /// Whether a hunt encrypts the disks in the run of this seed.
    package static func encrypts(seed: UInt64) -> Bool { scrambled(seed) % 5 == 3 }

    package var isEncrypted: Bool { files is EncryptedFileSystem }

    /// Where the content starts in a stored file.
    package var contentOffset: Int { isEncrypted ? AlignedBuffer.alignment : 0 }

    static func encrypting(_ disk: VirtualDisk, _ draws: SeededGenerator) -> any FileSystem {
        let random = VirtualRandom(draws)
        return EncryptedFileSystem(disk, keys: DataKeys(current: random.dataKey()), random: random)
    }

    /// The decrypted content of a file, or nil if it is missing or unreadable. This takes no time,
    /// and meets no faults.
    package func content(of path: String) -> [UInt8]? {
        guard let stored = disk.content(of: path) else { return nil }
        guard let files = files as? EncryptedFileSystem else { return stored }
        let random = SeededGenerator(seed: 0)
        let copy = VirtualDisk(
            name: name, simulator: Simulator(seed: 0), settings: DiskSettings(), random: random)
        copy.setContent(of: "file", to: stored)
        let page = AlignedBuffer.alignment
        let buffer = AlignedBuffer(capacity: (stored.count / page + 1) * page)
        do {
            try EncryptedFileSystem(copy, keys: files.keys, random: VirtualRandom(random))
                .open("file", OpenMode(.mustExist, isReadOnly: true)).read(into: buffer, at: 0)
        } catch { return nil }
        return unsafe [UInt8](buffer.storage)
    }

    /// Finds plaintext on an encrypted disk. Samples of each file's own content find weak
    /// encryption, whatever names and bytes the run has used. The magics of the formats find a
    /// writer that bypasses the encryption.
    package var plaintextFlaw: String? {
        guard isEncrypted else { return nil }
        let magics = ["cairnchk", "cairnjnl", "SQLite format"].map { Array($0.utf8) }
        let found = disk.paths.first { path in
            let stored = disk.content(of: path) ?? []
            return (magics + Self.samples(of: content(of: path) ?? [])).contains {
                stored.includes($0)
            }
        }
        return found.map { "the encrypted disk of \(name) has plaintext in \($0)" }
    }

    /// A few runs of 16 bytes that are unlikely to appear in ciphertext, or in its holes.
    private static func samples(of content: [UInt8]) -> [[UInt8]] {
        let all = stride(from: 0, through: content.count - 16, by: 509).lazy
            .filter { content[$0] != 0 }.map { Array(content[$0..<$0 + 16]) }
            .filter { $0.count { $0 != 0 } >= 10 }
        let found = Array(all)
        return stride(from: 0, to: found.count, by: found.count / 4 + 1).map { found[$0] }
    }
}

extension VirtualRandom {
    package func dataKey() -> DataKey {
        let secret = (0..<DataKey.byteCount).map { _ in UInt8(truncatingIfNeeded: next()) }
        return DataKey(SecretBytes(copying: RawSpan(_elements: secret.span)))
    }
}

extension [UInt8] {
    /// Searches with the C library, because a loop over a disk takes seconds in a debug build.
    fileprivate func includes(_ part: [UInt8]) -> Bool {
        unsafe withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress else { return false }
            var offset = 0
            while offset + part.count <= count,
                let found = unsafe memchr(
                    start + offset, Int32(part[0]), count - part.count - offset + 1)
            {
                if unsafe memcmp(found, part, part.count) == 0 { return true }
                offset = unsafe UnsafeRawPointer(found) - start + 1
            }
            return false
        }
    }
}
