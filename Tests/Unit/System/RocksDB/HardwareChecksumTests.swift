import Glibc
import RocksDB
import Testing

@Suite struct HardwareChecksumTests {
    private typealias Extend = @convention(c) (UInt32, UnsafeRawPointer?, Int) -> UInt32

    @Test func `the program replaces RocksDB's checksum function with an equivalent one`() throws {
        let name = "_ZN7rocksdb6crc32c6ExtendEjPKcm"
        // These are `RTLD_DEFAULT` and `RTLD_NEXT`, which Swift can't import.
        let used = unsafe Int(bitPattern: dlsym(nil, name))
        let original = unsafe Int(bitPattern: dlsym(UnsafeMutableRawPointer(bitPattern: -1), name))
        try #require(used != 0 && original != 0 && used != original)

        let bytes = (0..<70_000).map { UInt8(truncatingIfNeeded: $0 &* $0 / 7) }
        func checksum(at address: Int, _ seed: UInt32, _ range: Range<Int>) -> UInt32 {
            let extend = unsafe unsafeBitCast(address, to: Extend.self)
            return unsafe bytes[range].withUnsafeBytes {
                unsafe extend(seed, $0.baseAddress, $0.count)
            }
        }
        for count in Array(0...300) + [4_096, 10_000, 65_537] {
            for (start, seed) in [(0, 0), (1, 0xffff_ffff), (7, 0x1234_5678)] as [(Int, UInt32)] {
                let range = start..<start + count
                #expect(checksum(at: used, seed, range) == checksum(at: original, seed, range))
            }
        }
    }
}
