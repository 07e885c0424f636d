import Schema
import Testing

/// Tests the numbered schema rules that are documented at `Message`.
@Suite struct RulesTests {
    // MARK: Rule 1: limits

    @Test func `a limit is enforced when encoding and when decoding`() throws {
        let name = String(repeating: "x", count: 65)
        let tooLong = SchemaError.tooLong(field: "Detail.name", byteCount: 65, max: 64)
        #expect(throws: tooLong) { try encode(Detail(name: name, value: "")) }
        #expect(throws: tooLong) { try decode(Detail.self, [0x0a, 65] + name.utf8 + [0x12, 0]) }

        var failure = Failure.fixed
        failure.details = Array(repeating: Detail.fixed, count: 17)
        let tooMany = SchemaError.tooMany(field: "Failure.details", count: 17, max: 16)
        #expect(throws: tooMany) { try encode(failure) }
        failure.details.removeLast()
        let detail = try encode(Detail.fixed)
        let oneMore = try encode(failure) + [0x22, UInt8(detail.count)] + detail
        #expect(throws: tooMany) { try decode(Failure.self, oneMore) }

        var entry = LogEntry.fixed
        entry.payload = Array(repeating: 1, count: 4 << 20)
        #expect(try decode(LogEntry.self, encode(entry)) == entry)
        entry.payload.append(1)
        #expect(
            throws: SchemaError.tooLong(
                field: "LogEntry.payload", byteCount: 4 << 20 + 1, max: 4 << 20)
        ) { try encode(entry) }
    }

    @Test func `fixed-size bytes must have exactly their size`() throws {
        let hello = try encode(Hello.fixed)
        for count in [0, 15, 17] {
            let cluster = [0x1a, UInt8(count)] + Array(repeating: 7 as UInt8, count: count)
            #expect(
                throws: SchemaError.wrongLength(
                    field: "Hello.cluster", byteCount: count, expected: 16)
            ) { try decode(Hello.self, hello + cluster) }
        }
    }

    @Test func `a message over the coder's limit is refused unread`() throws {
        var limits = Coder.Limits()
        limits.messageByteCountMax = 8
        var coder = Coder(limits: limits)
        let bytes = Array(repeating: 0 as UInt8, count: 9)
        let tooLarge = SchemaError.tooLarge(message: "Detail", byteCount: 9, max: 8)
        #expect(throws: tooLarge) { try unsafe coder.decode(Detail.self, from: bytes.span.bytes) }
        var buffer: [UInt8] = []
        #expect(throws: tooLarge) {
            try coder.encode(Detail(name: "abc", value: "de"), into: &buffer)
        }
    }

    // MARK: Rule 2: deterministic encoding

    @Test(arguments: golden) func `the encoding stays the same across releases`(_ golden: Golden)
        throws
    {
        func stay<S: Sample>(_ type: S.Type) throws {
            #expect(try encode(S.fixed) == bytes(golden.bytes))
            #expect(try decode(type, bytes(golden.bytes)) == S.fixed)
        }
        let sample = try #require(samples.first { $0.name == golden.name })
        try stay(sample)
    }

    @Test func `every message has its golden bytes`() {
        let names = samples.map { $0.name }
        #expect(names == golden.map { $0.name })
    }

    // MARK: Rules 3 and 4: presence and enums

    @Test func `a message without a required field is refused`() {
        #expect(throws: SchemaError.malformed(message: "Detail")) {
            try decode(Detail.self, [0x0a, 0])
        }
        #expect(throws: SchemaError.malformed(message: "Hello")) { try decode(Hello.self, []) }
        #expect(throws: SchemaError.missing(field: "HelloReply.answer")) {
            try decode(HelloReply.self, [])
        }
    }

    @Test func `if a oneof is set twice, the last value wins`() throws {
        let both =
            try encode(HelloReply(answer: .accepted(.fixed)))
            + encode(HelloReply(answer: .refused(.fixed)))
        #expect(try decode(HelloReply.self, both) == HelloReply(answer: .refused(.fixed)))
    }

    @Test(arguments: [0, 8, 0xffff_ffff] as [UInt32])
    func `an enum value of another version is refused by name`(value: UInt32) throws {
        var varint: [UInt8] = []
        var rest = value
        while rest >= 0x80 {
            varint.append(UInt8(rest & 0x7f) | 0x80)
            rest >>= 7
        }
        let bytes = [0x08] + varint + [UInt8(rest), 0x12, 0, 0x18, 1, 0x20, 1]
        #expect(throws: SchemaError.unknownValue(field: "Refused.reason", value: value)) {
            try decode(Refused.self, bytes)
        }
    }

    // MARK: Rule 5: newer versions

    @Test func `fields of a newer version are skipped`() throws {
        let newer: [UInt8] =
            [0x98, 0x06, 0x96, 0x01]  // 99: varint
            + [0xa1, 0x06, 1, 2, 3, 4, 5, 6, 7, 8]  // 100: 64 bits
            + [0xaa, 0x06, 3, 0x61, 0, 0xff]  // 101: bytes
            + [0xb5, 0x06, 1, 2, 3, 4]  // 102: 32 bits
        for sample in samples {
            func skips<S: Sample>(_ type: S.Type) throws {
                let bytes = try encode(S.fixed)
                #expect(try decode(type, newer + bytes + newer) == S.fixed)
            }
            try skips(sample)
        }
    }

    // MARK: Rule 7: text

    @Test func `text is UTF-8 without NUL`() throws {
        let notText = SchemaError.notText(field: "Detail.name")
        for name: [UInt8] in [
            [0x61, 0, 0x62], [0], [0xff], [0xc0, 0x80], [0xed, 0xa0, 0x80], [0xe6, 0xbc],
        ] {
            #expect(throws: notText) {
                try decode(Detail.self, [0x0a, UInt8(name.count)] + name + [0x12, 0])
            }
        }
        #expect(throws: notText) { try encode(Detail(name: "a\0b", value: "")) }
        #expect(try decode(Detail.self, encode(Detail(name: "漢", value: ""))).name == "漢")
    }
}

struct Golden: CustomTestStringConvertible, Sendable {
    let name: String
    let bytes: String
    var testDescription: String { name }
}

/// The expected bytes, written by protoc's own encoder (`protoc-c --encode`) from the text form of
/// each `fixed` sample.
private let golden: [Golden] = [
    Golden(
        name: "Hello",
        bytes: """
            080110031a10000102030405060708090a0b0c0d0e0f2007280230ac02380242
            09636169726e20312e304a077769746e6573734a00
            """),
    Golden(
        name: "HelloReply",
        bytes: """
            121b080112133120746f20332c2068657265203420746f203518042005
            """),
    Golden(
        name: "Accepted",
        bytes: """
            080310ac0218012209636169726e20312e312a056c65617365
            """),
    Golden(
        name: "Refused",
        bytes: """
            080112133120746f20332c2068657265203420746f203518042005
            """),
    Golden(
        name: "Failure",
        bytes: """
            0a0e71756f74615f657863656564656412286e656564732034204769422c2031
            2047694220667265653b20656d70747920746865207472617368180122120a04
            66726565120a3130373337343138323428003210fffefdfcfbfaf9f8f7f6f5f4
            f3f2f1f0
            """),
    Golden(
        name: "Detail",
        bytes: """
            0a047061746812032fc3a4
            """),
    Golden(
        name: "LogEntry",
        bytes: """
            08ac0210021a030001ff
            """),
    Golden(
        name: "Example",
        bytes: """
            080110ffffffffffffffffff0118d70421080706050403020128003a00420048
            025200520209086200
            """),
]

private func bytes(_ hexadecimal: String) -> [UInt8] {
    let digits = hexadecimal.compactMap { $0.hexDigitValue.map(UInt8.init) }
    return stride(from: 0, to: digits.count - 1, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
}
