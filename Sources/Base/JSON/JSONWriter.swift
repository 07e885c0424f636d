/// Writes compact JSON straight into bytes. Its output is the same as `JSONValue.text`.
///
/// The caller is responsible for the structure: brackets are balanced, each member begins with
/// `beginMember`, and each element of an array with `beginElement`.
@safe package struct JSONWriter: ~Copyable {
    /// A member's name, quoted and with its colon, so that it is escaped only once.
    package struct Name: Sendable {
        fileprivate let bytes: [UInt8]

        package init(_ name: String) {
            var writer = JSONWriter()
            writer.write(name)
            writer.append(ascii: ":")
            bytes = writer.bytes
        }
    }

    /// The first `count` bytes are initialized. Every store follows a `reserve` that covers it.
    private var buffer: UnsafeMutablePointer<UInt8>
    /// The initial capacity fits one item, and is still a small allocation.
    private var capacity = 1_000
    private var count = 0

    package init() {
        unsafe buffer = .allocate(capacity: capacity)
    }

    deinit {
        unsafe buffer.deallocate()
    }

    /// A copy of the output.
    package var bytes: [UInt8] { unsafe Array(UnsafeBufferPointer(start: buffer, count: count)) }

    // MARK: Structure

    package mutating func beginObject() { append(ascii: "{") }
    package mutating func endObject() { append(ascii: "}") }
    package mutating func beginArray() { append(ascii: "[") }
    package mutating func endArray() { append(ascii: "]") }
    package mutating func endLine() { append(ascii: "\n") }

    package mutating func beginMember(_ name: Name) {
        separate(unlessAfter: "{")
        append(name.bytes.span)
    }

    /// Requires a name that needs no escaping.
    package mutating func beginMember(literal name: StaticString) {
        separate(unlessAfter: "{")
        let byteCount = name.utf8CodeUnitCount
        let start = unsafe reserve(byteCount + 3)
        unsafe start[0] = UInt8(ascii: "\"")
        unsafe (start + 1).initialize(from: name.utf8Start, count: byteCount)
        unsafe start[byteCount + 1] = UInt8(ascii: "\"")
        unsafe start[byteCount + 2] = UInt8(ascii: ":")
        count += byteCount + 3
    }

    package mutating func beginElement() { separate(unlessAfter: "[") }

    /// No value ends in an opening bracket, so the last byte tells whether a comma is due.
    @inline(__always)
    private mutating func separate(unlessAfter bracket: Unicode.Scalar) {
        if count > 0, unsafe buffer[count - 1] != UInt8(ascii: bracket) { append(ascii: ",") }
    }

    // MARK: Values

    package mutating func writeNull() { append(literal: "null") }

    /// Writes a value that another writer has produced.
    package mutating func write(json bytes: [UInt8]) { append(bytes.span) }

    package mutating func write(_ flag: Bool) { append(literal: flag ? "true" : "false") }

    package mutating func write(_ number: Int) {
        if number < 0 { append(ascii: "-") }
        var (digitCount, rest) = (1, number.magnitude)
        while rest >= 10 {
            rest /= 10
            digitCount += 1
        }
        let digits = unsafe reserve(digitCount)
        count += digitCount
        rest = number.magnitude
        while digitCount > 0 {
            digitCount -= 1
            unsafe digits[digitCount] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
            rest /= 10
        }
    }

    package mutating func write(_ string: String) {
        var string = string
        string.withUTF8 { unsafe write(utf8: $0.span) }
    }

    /// Writes a string, given as valid UTF-8.
    package mutating func write(utf8 bytes: Span<UInt8>) {
        append(ascii: "\"")
        var (start, index) = (0, Self.plainPrefixCount(of: bytes))
        while index < bytes.count {
            let byte = bytes[index]
            if byte < 0x20 || byte == 0x7f || byte == UInt8(ascii: "\"")
                || byte == UInt8(ascii: "\\")
            {
                append(bytes.extracting(start..<index))
                escape(byte)
                start = index + 1
            }
            index += 1
        }
        append(bytes.extracting(droppingFirst: start))
        append(ascii: "\"")
    }

    /// Writes a string with two lower-case hex digits for each byte.
    package mutating func write(hexadecimal bytes: Span<UInt8>) {
        append(ascii: "\"")
        let digits = unsafe reserve(2 * bytes.count)
        for index in bytes.indices {
            unsafe digits[2 * index] = Self.hexDigit(bytes[index] >> 4)
            unsafe digits[2 * index + 1] = Self.hexDigit(bytes[index] & 15)
        }
        count += 2 * bytes.count
        append(ascii: "\"")
    }

    package mutating func write(_ value: JSONValue) {
        switch value.content {
        case .null: writeNull()
        case .boolean(let flag): write(flag)
        case .number(let number): for byte in number.text.utf8 { append(byte) }
        case .string(let string): write(string)
        case .array(let items):
            beginArray()
            for item in items {
                beginElement()
                write(item)
            }
            endArray()
        case .object(let members):
            beginObject()
            for member in members {
                separate(unlessAfter: "{")
                write(member.name)
                append(ascii: ":")
                write(member.value)
            }
            endObject()
        }
    }

    /// A number of leading bytes that need no escaping. It checks eight bytes at a time, so it may
    /// stop before the first byte that does.
    private static func plainPrefixCount(of bytes: Span<UInt8>) -> Int {
        let ones: UInt64 = 0x0101_0101_0101_0101
        // The result has a byte with its top bit set exactly if the word has a byte below the limit.
        func below(_ limit: UInt64, in word: UInt64) -> UInt64 { (word &- ones &* limit) & ~word }
        guard bytes.count >= 8 else { return 0 }
        return unsafe bytes.withUnsafeBytes { bytes in
            var count = 0
            while count < bytes.count {
                // The last word overlaps the one before it.
                let start = min(count, bytes.count - 8)
                let word = unsafe bytes.loadUnaligned(fromByteOffset: start, as: UInt64.self)
                let control = below(0x20, in: word) | below(1, in: word ^ (ones &* 0x7f))
                let quote = below(1, in: word ^ (ones &* 0x22))
                let backslash = below(1, in: word ^ (ones &* 0x5c))
                guard (control | quote | backslash) & (ones &* 0x80) == 0 else { break }
                count = start + 8
            }
            return count
        }
    }

    @inline(never) private mutating func escape(_ byte: UInt8) {
        append(ascii: "\\")
        switch byte {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"): append(byte)
        case UInt8(ascii: "\n"): append(ascii: "n")
        case UInt8(ascii: "\r"): append(ascii: "r")
        case UInt8(ascii: "\t"): append(ascii: "t")
        default:
            append(literal: "u00")
            append(Self.hexDigit(byte >> 4))
            append(Self.hexDigit(byte & 15))
        }
    }

    private static func hexDigit(_ value: UInt8) -> UInt8 {
        value &+ (value < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10)
    }

    // MARK: The buffer

    @inline(__always)
    private mutating func append(ascii character: Unicode.Scalar) {
        append(UInt8(ascii: character))
    }

    @inline(__always)
    private mutating func append(_ byte: UInt8) {
        unsafe reserve(1).pointee = byte
        count += 1
    }

    private mutating func append(literal: StaticString) {
        unsafe append(literal.utf8Start, count: literal.utf8CodeUnitCount)
    }

    private mutating func append(_ bytes: Span<UInt8>) {
        unsafe bytes.withUnsafeBufferPointer { bytes in
            if let start = bytes.baseAddress { unsafe append(start, count: bytes.count) }
        }
    }

    private mutating func append(_ start: UnsafePointer<UInt8>, count byteCount: Int) {
        unsafe reserve(byteCount).initialize(from: start, count: byteCount)
        count += byteCount
    }

    /// Returns the address after the output, which has space for `byteCount` bytes.
    @inline(__always)
    private mutating func reserve(_ byteCount: Int) -> UnsafeMutablePointer<UInt8> {
        if capacity - count < byteCount { grow(toFit: count + byteCount) }
        return unsafe buffer + count
    }

    @inline(never) private mutating func grow(toFit byteCount: Int) {
        capacity = max(2 * capacity, byteCount, 32 << 10)
        let larger = UnsafeMutablePointer<UInt8>.allocate(capacity: capacity)
        unsafe larger.initialize(from: buffer, count: count)
        unsafe buffer.deallocate()
        unsafe buffer = larger
    }
}
