internal import CommandLine
internal import JSON
internal import Placement
internal import Platform

/// `cairn admin placement simulate`: shows how a hypothetical cluster would place its chunks.
struct PlacementCommands {
    private static let nodes = Key(
        required: "nodes", .path,
        help:
            "A file with a line for each storage node: its name, its weight, and its zone if it has "
            + "one.", reach: .flag)
    private static let add = Key(
        "add", .list(of: .string, count: 0...1000), default: [],
        help: "Add these nodes: NAME:WEIGHT or NAME:WEIGHT:ZONE.", reach: .flag)
    private static let remove = Key(
        "remove", .list(of: .string, count: 0...1000), default: [],
        help: "Remove these nodes.",
        reach: .flag)
    private static let weight = Key(
        "weight", .map(of: .integer(0...Int(UInt32.max)), name: "NODE", count: 0...1000),
        default: [:], help: "Change the weights of these nodes.", reach: .flag)

    static let command = AdminCLICommand(
        group: "placement", summary: "Plan chunk placement.",
        commands: [
            Command(
                "simulate", summary: "Show the placement of a hypothetical cluster.",
                discussion: "Prints how evenly chunks would be spread and, with --add, --remove or "
                    + "--weight, how many would move. It needs no cluster and changes nothing. A "
                    + "weight is any measure of capacity, such as gigabytes.",
                examples: [
                    Example(
                        "cairn admin placement simulate --nodes nodes.txt --add e:4000:attic",
                        "Show how much data a fifth node would take over.")
                ],
                sections: [
                    HelpSection("Nodes", [nodes]), HelpSection("Changes", [add, remove, weight]),
                    HelpSection("Options", [Terminal.json]),
                ], action: AdminAction { settings, _ in try Self(settings: settings).run() })
        ])

    private struct Node {
        var name: String
        var member: PlacementMember
    }

    /// The loss of a node is simulated for this many nodes, those with the highest weight first.
    /// Each needs its own placement table.
    private static let lossCountMax = 100

    let settings: Settings

    func run() throws {
        var nodes = try readNodes()
        let before = PlacementTable(for: nodes.map(\.member), after: nil)
        let isChanged = try change(&nodes)
        let after = PlacementTable(for: nodes.map(\.member), after: before)
        guard after.copyCount > 0 else { throw UsageError(description: "no node has a weight") }
        let change = isChanged ? PlacementChange(from: before, to: after) : nil
        show(nodes, after, change)
    }

    // MARK: Nodes

    private func readNodes() throws -> [Node] {
        let path = settings[Self.nodes]
        var nodes: [Node] = []
        for (place, line) in try SmallFile.text(at: path).split(
            separator: "\n", omittingEmptySubsequences: false
        ).enumerated() {
            let words = line.prefix { $0 != "#" }.split { $0 == " " || $0 == "\t" || $0 == "\r" }
            if words.isEmpty { continue }
            guard words.count <= 3 else {
                throw UsageError(
                    description: "\(path):\(place + 1): a line has a name, a weight and a zone")
            }
            try add(words, to: &nodes, "\(path):\(place + 1)")
        }
        guard 1...1000 ~= nodes.count else {
            throw UsageError(description: "\(path) has \(nodes.count) nodes; 1 to 1000 are allowed")
        }
        return nodes
    }

    private func add(_ words: [Substring], to nodes: inout [Node], _ place: String) throws {
        guard words.count >= 2, let weight = UInt32(words[1]) else {
            throw UsageError(
                description: "\(place): a node has a name and a weight, a whole number")
        }
        guard !nodes.contains(where: { $0.name == words[0] }) else {
            throw UsageError(description: "\(place): there is a node \(words[0]) already")
        }
        let member = PlacementMember(
            node: (nodes.last?.member.node ?? 0) + 1, weight: weight,
            zone: words.count > 2 ? String(words[2]) : nil)
        nodes.append(Node(name: String(words[0]), member: member))
    }

    /// Returns whether any change was asked for.
    private func change(_ nodes: inout [Node]) throws -> Bool {
        for text in settings[Self.add] {
            let words = text.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: true)
            try add(words, to: &nodes, "--add \(text)")
        }
        func place(of name: String, _ flag: String) throws -> Int {
            guard let place = nodes.firstIndex(where: { $0.name == name }) else {
                throw UsageError(description: "\(flag) \(name): there is no such node in the file")
            }
            return place
        }
        for (name, weight) in settings[Self.weight].sorted(by: { $0.key < $1.key }) {
            nodes[try place(of: name, "--weight")].member.weight = UInt32(weight)
        }
        for name in settings[Self.remove] { nodes.remove(at: try place(of: name, "--remove")) }
        return !settings[Self.add].isEmpty || !settings[Self.weight].isEmpty
            || !settings[Self.remove].isEmpty
    }

    // MARK: Output

    private func show(_ nodes: [Node], _ table: PlacementTable, _ change: PlacementChange?) {
        let names = Dictionary(uniqueKeysWithValues: nodes.map { ($0.member.node, $0.name) })
        let (loads, excesses) = (table.loads, table.excesses)
        let heaviest = Set(
            table.members.sorted { $0.weight > $1.weight }.prefix(Self.lossCountMax).map(\.node))
        var rows = Table(["node", "zone", "weight", "partitions", "over share", "if it fails"])
        var items: [JSONValue] = []
        for (place, member) in table.members.enumerated() {
            let name = names[member.node] ?? ""
            let burden = heaviest.contains(member.node) ? worstBurden(of: member.node, table) : nil
            rows.add([
                name, member.zone ?? "-", "\(member.weight)", "\(loads[place])",
                percent(excesses[place]),
                burden.map { "a survivor has up to \(percent($0)) more" } ?? "-",
            ])
            let zone: JSONValue.Content = member.zone.map { .string($0) } ?? .null
            items.append(
                object([
                    ("node", .string(name)), ("zone", zone), ("weight", number(member.weight)),
                    ("partitions", number(loads[place])),
                    ("over_share_percent", inPercent(excesses[place])),
                    ("survivors_gain_percent_max", burden.map(inPercent) ?? .null),
                ]))
        }
        let excess = excesses.max() ?? 0
        var head =
            "\(table.members.count) nodes, \(table.copyCount) replicas of each chunk. The fullest "
            + "node is \(percent(excess)) over its share."
        if let change {
            let all = PlacementTable.partitionCount * table.copyCount
            head +=
                "\nThe change moves \(change.moveCount) of \(all) replicas of partitions, "
                + "\(percent(Double(change.moveCount) / Double(all))) of all data; at least "
                + "\(change.moveCountLeast) have to move."
        }
        let moves: [(String, JSONValue.Content)] =
            change.map {
                [("moves", number($0.moveCount)), ("moves_least", number($0.moveCountLeast))]
            } ?? []
        let summary: [(String, JSONValue.Content)] = [
            ("replicas", number(table.copyCount)), ("over_share_percent_max", inPercent(excess)),
        ]
        settings.say(head + "\n\n" + rows.text, object(summary + moves + [("nodes", array(items))]))
    }

    /// The largest fraction by which another node's load grows if `node` is lost.
    private func worstBurden(of node: UInt64, _ table: PlacementTable) -> Double {
        let before = zip(table.members, table.loads).filter { $0.0.node != node }.map(\.1)
        return zip(table.burden(ofLosing: node), before).map { Double($0) / Double(max($1, 1)) }
            .max() ?? 0
    }

    private func inPercent(_ part: Double) -> JSONValue.Content {
        .number(JSONNumber(milli: Int((part * 100_000).rounded())))
    }

    private func percent(_ part: Double) -> String {
        let tenths = Int((part * 1000).rounded())
        return "\(tenths < 0 ? "-" : "")\(abs(tenths) / 10).\(abs(tenths) % 10) %"
    }
}
