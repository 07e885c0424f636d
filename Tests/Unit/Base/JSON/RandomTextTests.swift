import JSON
import RandomDraws
import Testing

@Suite struct RandomTextTests {
    @Test(arguments: 0..<200 as Range<UInt64>)
    func `random values round-trip`(_ seed: UInt64) throws {
        var draws = SeededRandom(seed: seed)
        let value = draws.value(depth: 3)
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 8)
        let again = try JSONValue(parsing: Array(value.text.utf8), limits: limits)
        #expect(again.text == value.text)
        let indented = try JSONValue(parsing: Array(value.indentedText.utf8), limits: limits)
        #expect(indented.text == value.text)
        var writer = JSONWriter()
        writer.write(value)
        let written = writer.bytes
        #expect(written == Array(value.text.utf8))
    }

    @Test(arguments: [1, 31, 32, 33, 80])
    func `a duplicate name is found in an object of any size`(count: Int) {
        let members = (0..<count).map { "\"\($0)\":0," }.joined()
        let limits = JSONLimits(byteCountMax: 1 << 12, depthMax: 8)
        for name in 0...count {
            let value = try? JSONValue(
                parsing: Array("{\(members)\"\(name)\":0}".utf8), limits: limits)
            #expect((value != nil) == (name == count))
        }
    }

    /// Random input seldom gets past the first byte, but corrupted JSON reaches all of the parser.
    @Test(arguments: 0..<200 as Range<UInt64>)
    func `corrupted text is parsed, or rejected with a position inside it`(_ seed: UInt64) {
        var draws = SeededRandom(seed: seed)
        let limits = JSONLimits(byteCountMax: 1 << 12, depthMax: 8)
        for _ in 0..<20 {
            var bytes = Array(draws.value(depth: 3).text.utf8)
            for _ in 0...draws.below(4) { draws.damage(&bytes) }
            do throws(JSONError) {
                let value = try JSONValue(parsing: bytes, limits: limits)
                let again = try? JSONValue(parsing: Array(value.text.utf8), limits: limits)
                #expect(again?.text == value.text, "\(bytes)")
            } catch {
                let lines = bytes.split(separator: 10, omittingEmptySubsequences: false)
                #expect(1...max(lines.count, 1) ~= error.position.line, "\(bytes)")
                #expect(1...bytes.count + 1 ~= error.position.column, "\(bytes)")
            }
        }
    }
}

extension SeededRandom {
    fileprivate mutating func value(depth: Int) -> JSONValue {
        switch below(depth == 0 ? 4 : 6) {
        case 0: return JSONValue(.null)
        case 1: return JSONValue(.boolean(below(2) == 0))
        case 2: return JSONValue(.number(JSONNumber(below(.max) - .max / 2)))
        case 3: return JSONValue(.string(string()))
        case 4: return JSONValue(.array((0..<below(4)).map { _ in value(depth: depth - 1) }))
        default:
            let members = (0..<below(4)).map { index in
                JSONMember("\(index)" + string(), value(depth: depth - 1))
            }
            return JSONValue(.object(members))
        }
    }

    private mutating func string() -> String {
        let alphabet: [Character] = [
            "a", "\"", "\\", "/", "\n", "\t", "\r", "\u{0}", "\u{1f}", "é", "€", "😀", "{", ",",
        ]
        return String((0..<below(5)).map { _ in alphabet[below(alphabet.count)] })
    }

    fileprivate mutating func damage(_ bytes: inout [UInt8]) {
        let index = below(bytes.count + 1)
        let marks = Array("{}[]\",:\\u0d8 \n-.e".utf8) + [0, 0xff, 0xc3, 0xed]
        switch below(3) {
        case 0: bytes.insert(marks[below(marks.count)], at: index)
        case 1: bytes.removeLast(bytes.count - index)
        default: if index < bytes.count { bytes[index] = marks[below(marks.count)] }
        }
    }
}
