import Coding
import Crypto
import Identity
import Testing

@Suite struct PushTests {
    private func bytes(_ text: String) throws -> [UInt8] { try #require(Base64URL.decode(text)) }

    private let browserKey =
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"

    @Test func `a message is encrypted as in the example of RFC 8291`() throws {
        let message = try encryptPushMessage(
            Array("When I grow up, I want to be a watermelon".utf8), for: bytes(browserKey),
            secret: bytes("BTBZMqHH6r4Tts7J_aSIgg"),
            key: PrivateKey(p256Scalar: bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")),
            salt: bytes("DGv6ra1nlYgDCS1FRnbzlw"))
        #expect(
            Base64URL.encode(message)
                == "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vC"
                + "YLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXL"
                + "WyouBWLVWGNWQexSgSxsj_Qulcy4a-fN")
    }

    @Test func `a point that isn't on the curve is refused`() throws {
        var point = try bytes(browserKey)
        point[64] ^= 1
        #expect(throws: CryptoError.self) { try PublicKey(p256Point: point) }
    }

    @Test func `an endpoint is a plain HTTPS URL, and its origin has no default port`() {
        #expect(PushEndpoint("https://Push.example:443/a?b")?.origin == "https://push.example")
        #expect(PushEndpoint("https://[2a00::1]:8443")?.origin == "https://[2a00::1]:8443")
        for url in [
            "", "http://a/", "https:///a", "https://a@b/", "https://a\\b/", "https://a/ b",
            "https://a/\r\n", "https://ä/", "https://a/" + String(repeating: "x", count: 2_048),
        ] {
            #expect(PushEndpoint(url) == nil, "\(url)")
        }
    }
}
