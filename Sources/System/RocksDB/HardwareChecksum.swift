internal import Coding

/// Replaces `rocksdb::crc32c::Extend`, which checksums blobs and the manifest. Debian builds RocksDB
/// for processors without a CRC instruction, so its own function takes 9 µs for a blob of 10 KB.
///
/// The dynamic linker prefers a symbol of the program to that of a library, also for calls within the
/// library. If a RocksDB doesn't call this symbol, it keeps its own function. The results are equal.
@_cdecl("_ZN7rocksdb6crc32c6ExtendEjPKcm")
public func extendRocksDBChecksum(_ seed: UInt32, _ start: UnsafeRawPointer?, _ count: Int)
    -> UInt32
{
    var checksum = CRC32C(seed)
    let buffer = unsafe UnsafeRawBufferPointer(start: start, count: count)
    unsafe checksum.update(buffer.bytes)
    return checksum.value
}
