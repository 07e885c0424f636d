import Schema
import Testing

@testable import Thumbnails

@Suite struct MediaFactsTests {
    @Test(arguments: [
        (
            "width: 40\nheight: 30\nexif-ifd2-DateTimeOriginal: 2020:08:27 23:16:12 (2020\norientation: 6",
            MediaFacts(width: 30, height: 40, taken: 1_598_570_172_000_000_000)
        ),
        (
            "width=40\nheight=30\nrotation=-90\nTAG:creation_time=2020-08-27T23:16:12.000000Z",
            MediaFacts(width: 30, height: 40, taken: 1_598_570_172_000_000_000)
        ),
        (
            "width: 40\nheight: 30\nexif-ifd2-DateTimeOriginal: 0000:00:00 00:00:00",
            MediaFacts(width: 40, height: 30)
        ),
        (
            "width=40\nheight=30\nTAG:creation_time=99999999999999999999-13-01T00:00:00",
            MediaFacts(width: 40, height: 30)
        ),
    ])
    func `a header gives the size as it is shown, and a plausible date`(
        header: String, facts: MediaFacts
    ) {
        #expect(MediaFacts(header: Array(header.utf8)) == facts)
    }
}
