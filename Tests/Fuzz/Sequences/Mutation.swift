/// A change to an encoded message. Most replace one field by an extreme value. This works on the
/// wire format, so it also reaches fields that no generator knows.
struct Mutation {
    private enum Kind {
        case none, field, byte
    }

    private let kind: Kind
    private let place: Int
    private let number: UInt64
    private let text: String

    /// Always takes five bytes of the step.
    init(_ step: inout Step) {
        kind = step.pick(Array(repeating: Kind.none, count: 12) + [.field, .field, .field, .byte])
        place = Int(step.byte())
        number = step.number()
        text = step.text()
    }

    func applied(to bytes: [UInt8]) -> [UInt8] {
        switch kind {
        case .none: return bytes
        case .byte:
            var bytes = bytes
            bytes[place % bytes.count] = UInt8(truncatingIfNeeded: number)
            return bytes
        case .field:
            var index = 0
            _ = rewritten(bytes[...], replacing: -1, &index)
            let target = place % max(1, index)
            index = 0
            return rewritten(bytes[...], replacing: target, &index) ?? bytes
        }
    }

    /// Copies a message and replaces one of its scalar fields, which `index` counts. Returns nil
    /// if the bytes aren't a message.
    private func rewritten(
        _ message: ArraySlice<UInt8>, replacing target: Int, _ index: inout Int
    ) -> [UInt8]? {
        var (rest, output) = (message, [] as [UInt8])
        while !rest.isEmpty {
            guard let tag = Self.varint(from: &rest), 8..<1_024 ~= tag else { return nil }
            output += Self.varint(tag)
            switch tag % 8 {
            case 0:
                guard let value = Self.varint(from: &rest) else { return nil }
                output += Self.varint(index == target ? number : value)
            case 1 where rest.count >= 8:
                let replacement = (0..<8).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
                output += index == target ? replacement : Array(rest.prefix(8))
                rest = rest.dropFirst(8)
            case 2:
                guard let count = Self.varint(from: &rest), count <= rest.count else { return nil }
                let value = rest.prefix(Int(count))
                rest = rest.dropFirst(Int(count))
                var inner = index
                if !value.isEmpty, let nested = rewritten(value, replacing: target, &inner) {
                    output += Self.varint(UInt64(nested.count)) + nested
                    index = inner
                    continue
                }
                let bytes = index == target ? Array(text.utf8) : Array(value)
                output += Self.varint(UInt64(bytes.count)) + bytes
            default: return nil
            }
            index += 1
        }
        return output
    }

    private static func varint(_ number: UInt64) -> [UInt8] {
        number < 0x80 ? [UInt8(number)] : [UInt8(number & 0x7f) | 0x80] + varint(number >> 7)
    }

    private static func varint(from bytes: inout ArraySlice<UInt8>) -> UInt64? {
        var number: UInt64 = 0
        for shift in stride(from: 0, to: 64, by: 7) {
            guard let byte = bytes.popFirst() else { return nil }
            number |= UInt64(byte & 0x7f) << shift
            if byte < 0x80 { return number }
        }
        return nil
    }
}
