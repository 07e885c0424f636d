internal import Coding

/// Continues a checksum from `seed`. To checksum two parts, pass the first part's checksum as the
/// second's seed.
func checksum(_ bytes: RawSpan, seed: UInt32) -> UInt32 {
    var checksum = CRC32C(seed)
    checksum.update(bytes)
    return checksum.value
}
