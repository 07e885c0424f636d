/// The lines of a run's trace, sorted into a lane for each machine and each caller.
///
/// A line is a time in seconds and a text, as in `0.505248 n2: group 7: leader in term 1`. The text
/// begins with its subject, which selects the lane. Every line appears in some lane, so a new kind
/// of line needs no change here.
package struct Timeline {
    package enum Kind: String, CaseIterable {
        case leader, candidate, follower, down, partition, request, event, violation
    }

    /// Something that lasted from `start` to `end`, in seconds. Both are equal for an instant.
    package struct Span: Equatable {
        package let kind: Kind
        package let label: String
        package let start: Double
        package var end: Double
        /// The index of the line that began the span.
        package let line: Int
    }

    package struct Lane {
        package let name: String
        package var isMachine = false
        /// The spans of each row, by the row's title. Events and requests have no title.
        package var rows: [String: [Span]] = [:]
    }

    /// Identifies the newest span of a row, which may still be open.
    private struct Row: Hashable {
        let lane: String
        let title: String
    }

    package let lines: [String]
    package private(set) var duration = 0.0
    /// The moment at which a checker first reported a failure.
    package private(set) var violation: Span?
    private var lanesByName: [String: Lane] = [:]
    private var openRows: Set<Row> = []
    private var time = 0.0
    private var line = 0

    /// Lines without a subject, such as the operator's backups, are shown in this lane.
    private static let commonLane = "cluster"

    package init(_ lines: [String]) {
        self.lines = lines
        for (index, text) in lines.enumerated() {
            let words = text.split(separator: " ").map(String.init)
            time = words.first.flatMap(Double.init) ?? time
            duration = max(duration, time)
            line = index
            add(Array(words.dropFirst()))
        }
        time = duration
        close { _ in true }
    }

    /// The machines come first. Those to which nothing has happened are left out.
    package var lanes: [Lane] {
        lanesByName.values.filter { !$0.rows.isEmpty }.sorted {
            ($0.isMachine ? 0 : 1, $0.name) < ($1.isMachine ? 0 : 1, $1.name)
        }
    }

    private mutating func add(_ words: [String]) {
        guard words.count >= 2 else { return addEvent(to: Self.commonLane) }
        if words[0] == "violation:" {
            violation = violation ?? span(.violation, words.dropFirst().joined(separator: " "))
        } else if words[0] == "network:" {
            addNetworkChange(Array(words.dropFirst()))
        } else if let end = subjectEnd(in: words) {
            let subject = String(words[...end].joined(separator: " ").dropLast())
            addStatement(Array(words[(end + 1)...]), about: subject)
        } else if words[1] == "boots" {
            lanesByName[words[0], default: Lane(name: words[0])].isMachine = true
            close { $0.lane == words[0] && $0.title.isEmpty }
        } else if words[1...] == ["crashes"] || words[1...] == ["is", "killed"] {
            close { $0.lane == words[0] && !$0.title.hasPrefix("cut") }
            open(span(.down, words[1] == "is" ? "killed" : "no power"), words[0], "")
        } else {
            let names = words.prefix(3).map { $0.filter { $0 != ":" } }
            addEvent(to: names.first { lanesByName[$0]?.isMachine == true } ?? Self.commonLane)
        }
    }

    /// A subject ends with a colon. It is one word, or up to three that end with a number.
    private func subjectEnd(in words: [String]) -> Int? {
        words.prefix(3).firstIndex { $0.hasSuffix(":") }
            .flatMap { $0 == 0 || Int(words[$0].dropLast()) != nil ? $0 : nil }
    }

    private mutating func addNetworkChange(_ words: [String]) {
        if words.count == 5, words[1...3] == ["no", "longer", "reaches"] {
            let row = Row(lane: words[0], title: "cut from \(words[4])")
            if !openRows.contains(row) { open(span(.partition, ""), row.lane, row.title) }
        } else if words.count == 4, words[1] == "reaches" {
            close { $0 == Row(lane: words[0], title: "cut from \(words[2])") }
        } else {
            close { $0.title.hasPrefix("cut") }
        }
    }

    private mutating func addStatement(_ words: [String], about subject: String) {
        let ending = Array(words.suffix(3))
        guard ending.count == 3 else { return addEvent(to: subject) }
        if words.count >= 6, words[0] == "group", ending[...1] == ["in", "term"] {
            let title = "group \(words[1].dropLast())"
            let kind: Kind =
                words[2] == "leader"
                ? .leader : words[2].hasPrefix("follow") ? .follower : .candidate
            close { $0 == Row(lane: subject, title: title) }
            open(span(kind, "term \(ending[2])"), subject, title)
        } else if ending[0] == "after", ending[2] == "µs", let wait = Double(ending[1]) {
            let start = max(0, time - wait / 1e6)
            append(
                Span(kind: .request, label: "", start: start, end: time, line: line), subject, "")
        } else {
            addEvent(to: subject)
        }
    }

    // MARK: Spans

    private func span(_ kind: Kind, _ label: String) -> Span {
        Span(kind: kind, label: label, start: time, end: time, line: line)
    }

    private mutating func addEvent(to lane: String) { append(span(.event, ""), lane, "") }

    private mutating func append(_ span: Span, _ lane: String, _ title: String) {
        lanesByName[lane, default: Lane(name: lane)].rows[title, default: []].append(span)
    }

    private mutating func open(_ span: Span, _ lane: String, _ title: String) {
        append(span, lane, title)
        openRows.insert(Row(lane: lane, title: title))
    }

    private mutating func close(where isEnded: (Row) -> Bool) {
        for row in openRows.filter(isEnded) {
            openRows.remove(row)
            let spans = lanesByName[row.lane]?.rows[row.title] ?? []
            guard let last = spans.lastIndex(where: { $0.kind != .event }) else { continue }
            lanesByName[row.lane]?.rows[row.title]?[last].end = time
        }
    }
}
