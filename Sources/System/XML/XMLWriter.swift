/// Writes XML in UTF-8 straight into bytes.
///
/// Any text is safe to write. Characters that XML can't represent, such as most control
/// characters, become U+FFFD. The caller is responsible for names, markup and balanced tags.
@safe package struct XMLWriter: ~Copyable {
    /// The first `byteCount` bytes are initialized. Every store follows a `reserve` that covers it.
    private var buffer: UnsafeMutablePointer<UInt8>
    private var capacity = 1_000
    package private(set) var byteCount = 0

    package init() {
        unsafe buffer = .allocate(capacity: capacity)
    }

    deinit {
        unsafe buffer.deallocate()
    }

    /// A copy of the output.
    package var bytes: [UInt8] {
        unsafe Array(UnsafeBufferPointer(start: buffer, count: byteCount))
    }

    /// Returns the output so far and removes it, for sending a long document in parts.
    package mutating func takeBytes() -> [UInt8] {
        defer { byteCount = 0 }
        return bytes
    }

    // MARK: Markup

    package mutating func declaration() { markup(#"<?xml version="1.0" encoding="UTF-8"?>"#) }

    /// Writes the literal without escaping it.
    package mutating func markup(_ literal: StaticString) {
        unsafe append(literal.utf8Start, count: literal.utf8CodeUnitCount)
    }

    /// Writes the output of another writer.
    package mutating func markup(bytes: [UInt8]) { append(bytes.span) }

    /// Writes ASCII that needs no escaping, such as a date.
    package mutating func markup(ascii bytes: Span<UInt8>) { append(bytes) }

    package mutating func open(_ name: StaticString) {
        append(ascii: "<")
        markup(name)
        append(ascii: ">")
    }

    /// Opens an element and makes `namespace` the default for everything in it.
    package mutating func open(_ name: StaticString, namespace: String) {
        append(ascii: "<")
        markup(name)
        attribute("xmlns", namespace)
        append(ascii: ">")
    }

    package mutating func close(_ name: StaticString) {
        markup("</")
        markup(name)
        append(ascii: ">")
    }

    package mutating func empty(_ name: StaticString) {
        append(ascii: "<")
        markup(name)
        markup("/>")
    }

    package mutating func element(_ name: StaticString, _ text: String) {
        open(name)
        self.text(text)
        close(name)
    }

    package mutating func element(_ name: StaticString, _ number: Int) {
        open(name)
        self.number(number)
        close(name)
    }

    package mutating func element(_ name: StaticString, _ flag: Bool) {
        open(name)
        markup(flag ? "true" : "false")
        close(name)
    }

    package mutating func element(
        _ name: StaticString, content: (inout XMLWriter) throws -> Void
    ) rethrows {
        open(name)
        try content(&self)
        close(name)
    }

    /// Writes an attribute into a start tag that the caller has begun with `markup`.
    package mutating func attribute(_ name: String, _ value: String) {
        append(ascii: " ")
        text(name)
        markup("=\"")
        var value = value
        value.withUTF8 { unsafe escape($0.span, isAttribute: true) }
        append(ascii: "\"")
    }

    // MARK: Text

    package mutating func text(_ text: String) {
        var text = text
        text.withUTF8 { unsafe escape($0.span, isAttribute: false) }
    }

    /// Writes a number in decimal, with leading zeros up to `width` digits.
    package mutating func number(_ number: Int, width: Int = 1) {
        if number < 0 { append(ascii: "-") }
        var (digitCount, rest) = (1, number.magnitude)
        while rest >= 10 {
            rest /= 10
            digitCount += 1
        }
        digitCount = max(digitCount, width)
        let digits = unsafe reserve(digitCount)
        byteCount += digitCount
        rest = number.magnitude
        while digitCount > 0 {
            digitCount -= 1
            unsafe digits[digitCount] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
            rest /= 10
        }
    }

    /// Writes the text with every byte percent-encoded, except for the unreserved ones of a URL.
    package mutating func percentEncoded(_ text: String, keepingSlashes: Bool = false) {
        var text = text
        text.withUTF8 { unsafe percentEncode($0.span, keepingSlashes: keepingSlashes) }
    }

    private mutating func percentEncode(_ bytes: Span<UInt8>, keepingSlashes: Bool) {
        func digit(_ value: UInt8) -> UInt8 { value &+ (value < 10 ? 0x30 : 0x37) }
        let output = unsafe reserve(3 * bytes.count)
        var count = 0
        for index in bytes.indices {
            let byte = bytes[index]
            let isLetter = (byte | 0x20) &- UInt8(ascii: "a") < 26
            // The hyphen, the period, the slash and the digits are adjacent in ASCII.
            let isNumeric = byte &- UInt8(ascii: "-") < 13 && (byte != 0x2F || keepingSlashes)
            if isLetter || isNumeric || byte == UInt8(ascii: "_") || byte == UInt8(ascii: "~") {
                unsafe output[count] = byte
                count += 1
            } else {
                unsafe output[count] = UInt8(ascii: "%")
                unsafe output[count + 1] = digit(byte >> 4)
                unsafe output[count + 2] = digit(byte & 15)
                count += 3
            }
        }
        byteCount += count
    }

    /// Requires valid UTF-8. A parser would turn a raw carriage return into a line feed, and raw
    /// white space in an attribute into spaces.
    private mutating func escape(_ bytes: Span<UInt8>, isAttribute: Bool) {
        var (start, index) = (0, 0)
        while index < bytes.count {
            let (byte, position) = (bytes[index], index)
            index += 1
            if byte > UInt8(ascii: ">"), byte != 0xEF { continue }
            let replacement: StaticString
            switch byte {
            case UInt8(ascii: "<"): replacement = "&lt;"
            case UInt8(ascii: ">"): replacement = "&gt;"
            case UInt8(ascii: "&"): replacement = "&amp;"
            case UInt8(ascii: "\"") where isAttribute: replacement = "&quot;"
            case 0x09 where isAttribute: replacement = "&#9;"
            case 0x0A where isAttribute: replacement = "&#10;"
            case 0x0D: replacement = "&#13;"
            case 0..<0x09, 0x0B..<0x20: replacement = "\u{FFFD}"
            case 0xEF where bytes[index] == 0xBF && bytes[index + 1] >= 0xBE:
                // U+FFFE and U+FFFF are no characters of XML.
                replacement = "\u{FFFD}"
                index += 2
            default: continue
            }
            append(bytes.extracting(start..<position))
            markup(replacement)
            start = index
        }
        append(bytes.extracting(droppingFirst: start))
    }

    // MARK: The buffer

    @inline(__always)
    private mutating func append(ascii character: Unicode.Scalar) {
        unsafe reserve(1).pointee = UInt8(ascii: character)
        byteCount += 1
    }

    private mutating func append(_ bytes: Span<UInt8>) {
        unsafe bytes.withUnsafeBufferPointer { bytes in
            if let start = bytes.baseAddress { unsafe append(start, count: bytes.count) }
        }
    }

    private mutating func append(_ start: UnsafePointer<UInt8>, count: Int) {
        unsafe reserve(count).initialize(from: start, count: count)
        byteCount += count
    }

    /// Returns the address after the output, which has space for `count` bytes.
    @inline(__always)
    private mutating func reserve(_ count: Int) -> UnsafeMutablePointer<UInt8> {
        if capacity - byteCount < count { grow(toFit: byteCount + count) }
        return unsafe buffer + byteCount
    }

    @inline(never) private mutating func grow(toFit count: Int) {
        capacity = max(2 * capacity, count, 16 << 10)
        let larger = UnsafeMutablePointer<UInt8>.allocate(capacity: capacity)
        unsafe larger.initialize(from: buffer, count: byteCount)
        unsafe buffer.deallocate()
        unsafe buffer = larger
    }
}
