internal import Glibc

/// An IPv6 address, or an IPv4 address in its IPv6 form (`::ffff:192.0.2.1`).
package struct IPAddress: Hashable, Sendable, CustomStringConvertible {
    package let bits: UInt128

    private static let prefixOfIPv4: UInt128 = 0xFFFF << 32

    /// Returns nil for anything but a numeric address.
    package init?(_ text: some StringProtocol) {
        var bytes = [UInt8](repeating: 0, count: 16)
        let isIPv4 = !text.contains(":")
        guard unsafe inet_pton(isIPv4 ? AF_INET : AF_INET6, String(text), &bytes) == 1 else {
            return nil
        }
        let number: UInt128 = bytes.prefix(isIPv4 ? 4 : 16).reduce(0) { $0 << 8 | UInt128($1) }
        bits = isIPv4 ? Self.prefixOfIPv4 | number : number
    }

    package var isIPv4: Bool { bits >> 32 == Self.prefixOfIPv4 >> 32 }

    package var description: String {
        let bytes = (0..<(isIPv4 ? 4 : 16)).reversed().map {
            UInt8(truncatingIfNeeded: bits >> (8 * $0))
        }
        var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        _ = unsafe inet_ntop(isIPv4 ? AF_INET : AF_INET6, bytes, &text, socklen_t(INET6_ADDRSTRLEN))
        return String(decoding: text.prefix { $0 != 0 }.map { UInt8($0) }, as: UTF8.self)
    }
}

/// A range of IP addresses.
package struct IPNetwork: Equatable, Sendable {
    private let address: IPAddress
    private let hostBitCount: Int

    /// Parses an address, or a network in CIDR notation such as `10.0.0.0/8`.
    package init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        let bitCount = text.contains(":") ? 128 : 32
        guard parts.count <= 2, let address = IPAddress(parts[0]),
            let prefix = parts.count == 1 ? bitCount : Int(parts[1]), 0...bitCount ~= prefix
        else { return nil }
        self.address = address
        hostBitCount = bitCount - prefix
    }

    /// Parses networks that are separated by commas or spaces. Returns nil if one is malformed.
    package static func list(_ text: String) -> [IPNetwork]? {
        let words = text.split { $0 == "," || $0 == " " }
        let networks = words.compactMap { IPNetwork($0) }
        return networks.count == words.count ? networks : nil
    }

    package func contains(_ other: IPAddress) -> Bool {
        other.bits >> hostBitCount == address.bits >> hostBitCount
    }
}
