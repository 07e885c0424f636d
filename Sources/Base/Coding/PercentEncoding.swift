/// Percent-encodes a URL path segment or query value. Every byte except letters, digits and `-._~`
/// becomes `%` and two hex digits.
package func percentEncoded(_ text: String) -> String {
    func digit(_ value: UInt8) -> UInt8 { value + (value < 10 ? 48 : 55) }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(text.utf8.count)
    for byte in text.utf8 {
        switch byte {
        case 48...57, 65...90, 97...122, 45, 46, 95, 126: bytes.append(byte)
        default: bytes += [UInt8(ascii: "%"), digit(byte >> 4), digit(byte & 15)]
        }
    }
    return String(decoding: bytes, as: UTF8.self)
}
