import Files
import Identity
import Testing

@Suite struct IdentifierTests {
    @Test(arguments: ["0-0", "9e3779b97f4a7c15-17", "ffffffffffffffff-18446744073709551615"])
    func `an item's ID round-trips`(text: String) {
        #expect(ItemID(text)?.description == text)
    }

    @Test(arguments: [
        "", "-", "a", "a-", "-1", "a--0", "a-1-2", "00000000000000001-1", "a-\u{301}1", "é-1",
    ])
    func `a malformed ID is rejected`(text: String) {
        #expect(ItemID(text) == nil)
    }

    @Test func `the longest ETag round-trips`() {
        let text = "\"\(UInt64.max)-\(UInt64.max)-\(UInt64.max)\""
        #expect(EntityTag(text)?.description == text)
    }
}
