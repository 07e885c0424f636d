/// The key for per-address rate limits: an IPv4 address itself, or the /64 of an IPv6 address,
/// since one subscriber has a whole /64.
package func network(of address: String) -> String {
    guard address.utf8.contains(UInt8(ascii: ":")), let groups = ipv6Groups(of: address) else {
        return String(address.prefix(64))
    }
    // A socket that listens to both families reports IPv4 clients as ::ffff:a.b.c.d.
    if groups.starts(with: [0, 0, 0, 0, 0, 0xffff]) {
        return groups[6...].map { "\($0 >> 8).\($0 & 255)" }.joined(separator: ".")
    }
    return groups[..<4].map { String($0, radix: 16) }.joined(separator: ":") + "::/64"
}

/// The eight groups of an IPv6 address, without its zone.
private func ipv6Groups(of address: String) -> [UInt16]? {
    var groups: [UInt16] = []
    var gap: Int?
    for part in address.prefix(while: { $0 != "%" })
        .split(separator: ":", omittingEmptySubsequences: false)
    {
        let bytes = part.split(separator: ".").compactMap { UInt8($0) }.map { UInt16($0) }
        if part.isEmpty {
            gap = groups.count
        } else if bytes.count == 4 {
            groups += [bytes[0] << 8 | bytes[1], bytes[2] << 8 | bytes[3]]
        } else if let group = UInt16(part, radix: 16) {
            groups.append(group)
        } else {
            return nil
        }
    }
    if let gap, groups.count < 8 {
        groups.insert(contentsOf: repeatElement(0, count: 8 - groups.count), at: gap)
    }
    return groups.count == 8 ? groups : nil
}
