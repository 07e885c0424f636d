import Testing
import Timeline

@Suite struct TimelineTests {
    private let timeline = Timeline([
        "0.000000 n1 boots",
        "0.000000 n2 boots",
        "1.000000 n1: group 7: candidate in term 1",
        "2.000000 n1: group 7: leader in term 1",
        "2.000000 n2: group 7: follows 1 in term 1",
        "3.000000 network: n1 no longer reaches n2",
        "3.500000 client 1: put <script> after 500000 µs",
        "4.000000 n1 crashes",
        "4.500000 disk of n1: bit 3 of journal/1 flips",
        "5.000000 n1 boots",
        "6.000000 network: n1 reaches n2 again",
        "7.000000 violation: leaders: two in term 1",
        "8.000000 a backup begins",
    ])

    private func spans(_ lane: String, _ row: String) -> [String] {
        (timeline.lanes.first { $0.name == lane }?.rows[row] ?? []).map {
            "\($0.kind) \($0.start)-\($0.end) \($0.label)"
        }
    }

    @Test func `a role lasts until the next role, a crash or the end of the run`() {
        #expect(spans("n1", "group 7") == ["candidate 1.0-2.0 term 1", "leader 2.0-4.0 term 1"])
        #expect(spans("n2", "group 7") == ["follower 2.0-8.0 term 1"])
    }

    @Test func `a partition outlasts a crash`() {
        #expect(spans("n1", "") == ["down 4.0-5.0 no power", "event 4.5-4.5 "])
        #expect(spans("n1", "cut from n2") == ["partition 3.0-6.0 "])
    }

    @Test func `requests and other lines get lanes below the machines`() {
        #expect(timeline.lanes.map(\.name) == ["n1", "n2", "client 1", "cluster"])
        #expect(spans("client 1", "") == ["request 3.0-3.5 "])
    }

    @Test func `the page marks the violation, and escapes the lines`() {
        #expect(timeline.violation?.start == 7)
        let page = timeline.page(title: "seed 1")
        #expect(page.contains("<a class='violation' href='#l11'"))
        #expect(page.contains("put &lt;script>"))
    }
}
