/// Whether an IPv4 or IPv6 address, given as its 4 or 16 bytes, belongs to the public internet.
/// The exceptions follow IANA's registries of special-purpose addresses.
package func isPublicAddress(_ bytes: [UInt8]) -> Bool {
    func isIn(_ prefix: [UInt8], _ bitCount: Int) -> Bool {
        (0..<bitCount).allSatisfy { (bytes[$0 / 8] ^ prefix[$0 / 8]) & (0x80 >> ($0 % 8)) == 0 }
    }
    if bytes.count == 4 { return !specialIPv4.contains(where: isIn) }
    guard bytes.count == 16 else { return false }
    // Mapped and NAT64 addresses lead to the IPv4 address in their last bytes.
    let zeros = [UInt8](repeating: 0, count: 8)
    if isIn(zeros + [0, 0, 0xff, 0xff], 96) || isIn([0, 0x64, 0xff, 0x9b] + zeros, 96) {
        return isPublicAddress(Array(bytes[12...]))
    }
    // Only 2000::/3 is global unicast.
    return isIn([0x20], 3) && !specialIPv6.contains(where: isIn)
}

private let specialIPv4: [([UInt8], Int)] = [
    ([0], 8), ([10], 8), ([100, 64], 10), ([127], 8), ([169, 254], 16), ([172, 16], 12),
    ([192, 0, 0], 24), ([192, 0, 2], 24), ([192, 88, 99], 24), ([192, 168], 16), ([198, 18], 15),
    ([198, 51, 100], 24), ([203, 0, 113], 24), ([224], 3),
]

/// Teredo and other protocol assignments, documentation, and 6to4.
private let specialIPv6: [([UInt8], Int)] = [
    ([0x20, 0x01, 0], 23), ([0x20, 0x01, 0x0d, 0xb8], 32), ([0x3f, 0xff, 0], 20),
    ([0x20, 0x02], 16),
]
