import APIModel
import JSON
import RandomDraws
import Testing
import World

/// Has the kinds of fields that no response has.
private struct Update: APIObject {
    struct Inner: FieldTable {
        var limit = 0
        var name: String?

        static let fields: [Field<Self>] = [
            .defaulted("limit", \.limit, in: .query), .optional("na\"me", \.name),
        ]
    }

    var expiry: WallTime??
    var inner = Inner()
    var rows: [[Int]] = []

    static let fields: [Field<Self>] =
        [.clearable("expiry", \.expiry)] + Field.embedding(\.inner, Inner.fields)
        + [.defaulted("rows", \.rows)]
}

@Suite struct WritingTests {
    @Test(arguments: 0..<100 as Range<UInt64>)
    func `a value writes the same bytes as its tree`(seed: UInt64) throws {
        var draws = SeededRandom(seed: seed)
        let types: [any APIValue.Type] = [
            API.ResultPage<API.Item>.self, API.ResultPage<API.Ancestor>.self, API.SavedFile.self,
            API.BatchResults.self, API.ErrorResponse.self, Update.self,
        ]
        for type in types {
            let value = try type.init(json: draws.value(type.schema), .reject)
            #expect(written(value) == Array(value.json.text.utf8))
        }
    }

    @Test(arguments: [(0, "0000"), (0o644, "0644"), (0o104755, "4755")] as [(UInt32, String)])
    func `a mode has four octal digits`(bits: UInt32, digits: String) {
        #expect(written(API.Mode(bits)) == Array("\"\(digits)\"".utf8))
    }

    private func written(_ value: any APIValue) -> [UInt8] {
        var writer = JSONWriter()
        value.write(to: &writer)
        return writer.bytes
    }
}

extension SeededRandom {
    fileprivate mutating func value(_ schema: ValueSchema) -> JSONValue {
        switch schema {
        case .string(_?, _): WallTime(nanosecondsSince1970: Int64(below(1 << 62))).json
        case .string(_, let pattern?):
            text(of: "01234567", count: pattern.contains("{64}") ? 64 : 4).json
        case .string: text(of: "a\"\\/\n\r\t\u{0}\u{1f}\u{7f}é😀{[,", count: below(30)).json
        case .enumeration(let words): words[below(words.count)].json
        case .integer: (below(.max) >> below(64)).json
        case .decimal: JSONValue(.number(JSONNumber(milli: below(100_000))))
        case .boolean: (below(2) == 0).json
        case .array(let element, _): JSONValue(.array((0..<below(4)).map { _ in value(element) }))
        case .object(let type): members(of: type)
        case .anyOf(let choices): value(choices[below(choices.count)])
        case .freeForm, .binary, .empty: object([("any", .null)])
        }
    }

    private mutating func members<Object: APIObject>(of type: Object.Type) -> JSONValue {
        var members: [JSONMember] = []
        for field in type.fields.map(\.description) where field.location == .body {
            guard field.isRequired || below(3) > 0 else { continue }
            let isNull = field.isNullable && below(2) == 0
            members.append(JSONMember(field.name, isNull ? JSONValue(.null) : value(field.schema)))
        }
        return JSONValue(.object(members))
    }

    private mutating func text(of alphabet: String, count: Int) -> String {
        let scalars = Array(alphabet.unicodeScalars)
        return String(
            String.UnicodeScalarView((0..<count).map { _ in scalars[below(scalars.count)] }))
    }
}
