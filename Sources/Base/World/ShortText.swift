/// Up to 64 ASCII characters, stored inline. It builds IDs and dates several times faster than
/// string interpolation does. Appending more characters traps.
package struct ShortText: Sendable {
    private var bytes = [64 of UInt8](repeating: 0)
    private var count = 0

    package init() {}

    package mutating func append(_ character: Unicode.Scalar) {
        bytes[count] = UInt8(ascii: character)
        count += 1
    }

    package mutating func append(decimal number: UInt64) {
        var (digitCount, rest) = (1, number)
        while rest >= 10 {
            rest /= 10
            digitCount += 1
        }
        append(decimal: number, digitCount: digitCount)
    }

    /// Appends the last `digitCount` digits of the number, with leading zeros.
    package mutating func append(decimal number: UInt64, digitCount: Int) {
        var (index, rest) = (count + digitCount, number)
        while index > count {
            index -= 1
            bytes[index] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
            rest /= 10
        }
        count += digitCount
    }

    /// Appends the number in lower-case hexadecimal, without leading zeros.
    package mutating func append(hexadecimal number: UInt64) {
        var shift = max(0, 63 - number.leadingZeroBitCount) & ~3
        while shift >= 0 {
            let digit = UInt8(truncatingIfNeeded: number &>> UInt64(shift)) & 15
            bytes[count] = digit + (digit < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10)
            count += 1
            shift -= 4
        }
    }

    package func withBytes(_ body: (Span<UInt8>) -> Void) {
        let all = bytes.span
        body(all.extracting(first: count))
    }

    package var string: String {
        unsafe bytes.span.withUnsafeBufferPointer {
            unsafe String(decoding: UnsafeBufferPointer(rebasing: $0[..<count]), as: UTF8.self)
        }
    }
}
