import Crypto
import RandomDraws
import Testing

internal import COpenSSL

/// Tests every parser of external input against malformed input.
@Suite struct ParserTests {
    struct Reader: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let read: @Sendable ([UInt8]) throws(CryptoError) -> Void
        let sample: @Sendable () throws -> [UInt8]
    }

    static let readers = [
        Reader(testDescription: "private key in PEM") { bytes throws(CryptoError) in
            _ = try PrivateKey(pem: RawSpan(_elements: bytes.span))
        } sample: {
            try PrivateKey.generate(.p256).pem().withBytes { bytes($0) }
        },
        Reader(testDescription: "public key in DER") { bytes throws(CryptoError) in
            _ = try PublicKey(der: RawSpan(_elements: bytes.span))
        } sample: {
            try PrivateKey.generate(.p256).publicKey().der()
        },
        Reader(testDescription: "certificate in PEM") { bytes throws(CryptoError) in
            _ = try Certificate(pem: RawSpan(_elements: bytes.span))
        } sample: {
            bytes(try Authorities().certificate().pem())
        },
        Reader(testDescription: "certificate in DER") { bytes throws(CryptoError) in
            _ = try Certificate(der: RawSpan(_elements: bytes.span))
        } sample: {
            try Authorities().certificate().der()
        },
        Reader(testDescription: "request in DER") { bytes throws(CryptoError) in
            _ = try CertificateRequest(der: RawSpan(_elements: bytes.span))
        } sample: {
            try CertificateRequest(commonName: "n1", key: .generate(.ed25519)).der()
        },
    ]

    @Test(arguments: readers) func `encoded values round-trip, and truncated input is rejected`(
        _ reader: Reader
    ) throws {
        let sample = try reader.sample()
        try reader.read(sample)
        // PEM's last line may lack its newline. A chain that is cut within the first line of its
        // second certificate is a shorter chain. Any other truncation is detected.
        let end = bytes("\n-----END CERTIFICATE-----")
        for count in 0..<sample.count - 2 {
            let cut = Array(sample[..<count])
            if reader.testDescription.hasPrefix("chain"), cut.suffix(54).contains(end) { continue }
            #expect(throws: CryptoError.self, "read with only \(count) bytes") {
                try reader.read(cut)
            }
        }
        #expect(ERR_peek_error() == 0)
    }

    @Test(arguments: readers) func `garbage is a typed error and leaves nothing in the queue`(
        _ reader: Reader
    ) throws {
        var draws = SeededRandom(seed: 7)
        for round in 0..<200 {
            let message = draws.bytes(Int(draws.next() % 700))
            #expect(throws: CryptoError.self, "round \(round)") { try reader.read(message) }
            #expect(ERR_peek_error() == 0)
        }
        let zeros = [UInt8](repeating: 0x30, count: 1 << 20 + 1)
        #expect(throws: CryptoError.self) { try reader.read(zeros) }
    }

    @Test(arguments: readers) func `a sample with modified bytes never crashes a parser`(
        _ reader: Reader
    ) throws {
        let sample = try reader.sample()
        var draws = SeededRandom(seed: 8)
        for _ in 0..<1000 {
            var changed = sample
            for _ in 0...draws.next() % 4 {
                changed[Int(draws.next() % UInt64(changed.count))] = UInt8(
                    truncatingIfNeeded: draws.next())
            }
            _ = try? reader.read(changed)
            #expect(ERR_peek_error() == 0)
        }
    }

    @Test(arguments: readers.filter { $0.testDescription.hasSuffix("DER") })
    func `trailing bytes are rejected`(_ reader: Reader) throws {
        let sample = try reader.sample()
        #expect(throws: CryptoError.self) { try reader.read(sample + [0]) }
    }

    @Test func `an encrypted key is rejected without prompting on the terminal`() throws {
        // openssl genpkey -algorithm ed25519 -aes256 -pass pass:x
        let pem = bytes(
            """
            -----BEGIN ENCRYPTED PRIVATE KEY-----
            MIGbMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAgbeEBM/t0JfwICCAAw
            DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEMLKKan4qfz6UmhYKW+8wO8EQKkP
            BR9XcNAgWm/SR8YPWdSiIapkaDGXtGlwxpYvzbTuqZEUWReqlIE4QNDcaXixj2Nw
            5jPHDtk2yywWw5zvUFM=
            -----END ENCRYPTED PRIVATE KEY-----
            """)
        #expect(throws: CryptoError.self) { _ = try PrivateKey(pem: RawSpan(_elements: pem.span)) }
        #expect(ERR_peek_error() == 0)
    }
}
