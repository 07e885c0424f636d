import Drive
import DriveModel
import Schema
import Testing

@Suite struct SymbolicLinkTests {
    private static let link = "inode/symlink"

    @Test func `only content that was saved as a link becomes a link's target`() throws {
        var shard = try Shard()
        let content = Content(source: .small(SmallContent(data: [1])))
        var text = WriteFile(item: .item(WellKnownItem.root), name: "a.txt", content: content)
        text.defaultType = "text/plain"
        var link = text
        (link.type, link.mode) = (Self.link, 0o777)
        let file = try #require(try shard.done(.write(link)).item)
        func restore(_ version: UInt64) -> DriveOperationAction {
            .restoreVersion(RestoreVersion(item: .item(file), version: version))
        }
        let steps: [(DriveOperationAction, type: String?)] = [
            (.write(text), "text/plain"), (restore(1), Self.link), (restore(1), Self.link),
            (restore(2), nil), (.write(link), Self.link),
            (ContentTests.save(file, base: 1, content), nil),  // This is a conflicted copy.
            (ContentTests.save(file, base: 6, content), nil),
        ]
        for (place, (action, type)) in steps.enumerated() {
            let saved = try #require(try shard.done(action).item)
            let entry = try #require(try shard.stat(saved)).info.entry
            #expect(entry.type == type, "step \(place)")
            #expect(type == Self.link || entry.mode == nil, "step \(place)")
        }
        #expect(try shard.problems() == [])
    }
}
