/// Percent-encodes a URL path segment or query value. Every byte except letters, digits and `-._~`
/// becomes `%` and two hex digits.
package func percentEncoded(_ text: String) -> String {
    let digits = Array("0123456789ABCDEF")
    return text.utf8.reduce(into: "") { text, byte in
        switch byte {
        case 48...57, 65...90, 97...122, 45, 46, 95, 126:
            text.unicodeScalars.append(Unicode.Scalar(byte))
        default: text += "%\(digits[Int(byte >> 4)])\(digits[Int(byte & 15)])"
        }
    }
}
