internal import Servers
internal import World

/// A plan as text, with one setting per line. Only differences from a calm run are written.
///
/// A plan without clients runs whole servers; `Simulation/README.md` describes it. A plan with clients
/// runs single groups or drives, and has these lines:
///
///     seed 17
///     nodes 5
///     witnesses 1                     how many of these nodes are witnesses
///     spares 1                        nodes that belong to no group at first
///     old 2                           nodes with an older release
///     groups 2
///     drives true                     groups are shards with drives
///     moves true                      and slots move between them
///     self-managed true               and the nodes manage their groups themselves
///     automatic-shards true           and shards follow the nodes
///     encrypted true                  the nodes' disks are encrypted
///     keys 1
///     value-bytes 400                 the minimum size of a value
///     leases                          leaders serve reads under leases
///     client 200                      a caller, and its maximum number of operations
///     die loss 0.05                   a random fault, and its probability
///     at 1.25s crash n2 for 800ms     a scheduled fault, its time and its nodes
///     at 2s cut-one-way n1 n3 for 4s
///     at 3s jump n1 by -500
///     heal 12s                        all faults end
///     stop 22s                        callers stop sending new requests
///     end 34s                         the cluster has to be idle
///
/// `#` begins a comment. In `Regressions`, the first comment says what the plan once found.
extension Plan {
    package var text: String {
        let calm = Plan(seed: seed)
        var lines = ["seed \(seed)"]
        func add<Value: Equatable>(_ name: String, _ path: KeyPath<Plan, Value>) {
            if self[keyPath: path] != calm[keyPath: path] {
                lines.append("\(name) \(self[keyPath: path])")
            }
        }
        add("nodes", \.nodeCount)
        if hasServers {
            lines.append((["features"] + features.map(\.rawValue).sorted()).joined(separator: " "))
        }
        add("witnesses", \.witnessCount)
        add("spares", \.spareCount)
        add("old", \.oldCount)
        add("groups", \.groupCount)
        add("drives", \.hasDrives)
        add("moves", \.hasMoves)
        add("self-managed", \.isSelfManaged)
        add("automatic-shards", \.hasAutomaticShards)
        add("encrypted", \.isEncrypted)
        add("keys", \.keyCount)
        add("value-bytes", \.valueByteCount)
        if usesLeases { lines.append("leases") }
        lines += clients.map { "client \($0)" }
        for die in Self.dice where self[keyPath: die.path] != 0 {
            lines.append("die \(die.name) \(self[keyPath: die.path])")
        }
        lines += faults.map(\.text)
        for (name, path) in Self.times
        where hasServers ? name != "end" : self[keyPath: path] != calm[keyPath: path] {
            lines.append("\(name) \(self[keyPath: path].unitText)")
        }
        return lines.joined(separator: "\n") + "\n"
    }

    private static let times:
        [(name: String, path: any WritableKeyPath<Plan, Duration> & Sendable)] =
            [("heal", \.healAt), ("stop", \.stopAt), ("end", \.endAt)]

    package init(_ text: String) throws(PlanParseError) {
        self.init(seed: 0)
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(String.init)
        }
        func has(_ word: String) -> Bool { lines.contains { $0.first == word } }
        hasServers = !has("client")
        guard lines.contains(where: { !$0.isEmpty }) else {
            throw PlanParseError("the plan is empty")
        }
        if hasServers, !has("features") { features = [.sharing] }
        let hasZones = lines.contains { $0.first == "features" && $0.contains("zones") }
        // The number of nodes is needed to check the faults.
        let ordered = lines.enumerated().sorted {
            ($0.element.first == "at" ? 1 : 0, $0.offset) < (
                $1.element.first == "at" ? 1 : 0, $1.offset
            )
        }
        for (place, words) in ordered {
            if let word = words.first, !["at", "die", "client"].contains(word),
                lines[..<place].contains(where: { $0.first == word })
            {
                throw PlanParseError(line: place + 1, "`\(word)` is given twice")
            }
            do throws(PlanParseError) { try take(words, hasZones: hasZones) } catch {
                throw PlanParseError(line: place + 1, error.reason)
            }
        }
        sortFaults()
        if hasServers {
            // A plan that `shrink` has written has a `stop`, and must run unchanged.
            if !has("stop") || !has("features"), features.isDisjoint(with: Feature.modelled) {
                features.insert(.probes)
            }
            let last = faults.map { $0.at + ($0.isOpenEnded ? .seconds(5) : $0.duration) }.max()
            if !has("heal") { healAt = (last ?? .zero) + .seconds(1) }
            if !has("stop") { stopAt = healAt + .seconds(4) }
            endAt = max(endAt, stopAt)
            for (index, fault) in faults.enumerated() where fault.isOpenEnded {
                let end = faults[index...].first { $0.kind == .heal }?.at ?? healAt
                faults[index].duration = max(end - fault.at, .milliseconds(1))
            }
        }
        guard healAt <= stopAt, stopAt <= endAt, endAt <= .seconds(86_400) else {
            throw PlanParseError("heal, stop and end have to follow each other within a day")
        }
        guard witnessCount < nodeCount else {
            throw PlanParseError("one of \(nodeCount) nodes at least has to be no witness")
        }
    }

    private mutating func take(_ words: [String], hasZones: Bool) throws(PlanParseError) {
        guard let first = words.first else { return }
        func argument<Value>(_ parse: (String) -> Value?) throws(PlanParseError) -> Value {
            guard words.count == 2, let value = parse(words[1]) else {
                throw PlanParseError("`\(words.joined(separator: " "))` is not understood")
            }
            return value
        }
        func count(_ range: ClosedRange<Int>) throws(PlanParseError) -> Int {
            let count = try argument { Int($0) }
            guard range ~= count else {
                throw PlanParseError(
                    "\(first) has to be in \(range.lowerBound)...\(range.upperBound)")
            }
            return count
        }
        let ofServers = ["seed", "nodes", "features", "encrypted", "die", "at", "heal", "stop"]
        guard !hasServers || ofServers.contains(first) else {
            throw PlanParseError(
                Fault.Kind(rawValue: first) == nil
                    ? "nothing is called `\(first)` in a plan without clients; there are \(ofServers.joined(separator: ", "))"
                    : "a fault needs a time, as in `at 5s \(words.joined(separator: " "))`")
        }
        switch first {
        case "features" where hasServers:
            for word in words.dropFirst() {
                guard let feature = Feature(rawValue: word) else {
                    let names = Feature.allCases.map(\.rawValue).joined(separator: ", ")
                    throw PlanParseError("no feature is called `\(word)`; there are \(names)")
                }
                features.insert(feature)
            }
            if let modelled = Feature.modelled.first(where: features.contains),
                let other = features.subtracting(Feature.besideModelled + [modelled]).map(
                    \.rawValue
                ).min()
            {
                throw PlanParseError("`\(modelled)` can't be combined with `\(other)`")
            }
        case "seed": seed = try argument { UInt64($0) }
        case "nodes": nodeCount = try count(hasZones ? 15...900 : 1...9)
        case "witnesses": witnessCount = try count(0...8)
        case "spares": spareCount = try count(0...9)
        case "old": oldCount = try count(0...18)
        case "groups": groupCount = try count(1...1000)
        case "drives": hasDrives = try argument { Bool($0) }
        case "moves": hasMoves = try argument { Bool($0) }
        case "self-managed": isSelfManaged = try argument { Bool($0) }
        case "automatic-shards": hasAutomaticShards = try argument { Bool($0) }
        case "encrypted": isEncrypted = try argument { Bool($0) }
        case "keys": keyCount = try count(1...1000)
        case "value-bytes": valueByteCount = try count(0...400)
        case "leases" where words.count == 1: usesLeases = true
        case "client": clients.append(try count(0...1_000_000))
        case "die":
            let dice = Self.dice.filter { !hasServers || $0.name != "rot" }
            guard words.count == 3, let die = dice.first(where: { $0.name == words[1] }),
                let probability = Double(words[2]), 0...1 ~= probability
            else {
                let names = dice.map(\.name).joined(separator: ", ")
                throw PlanParseError(
                    "a die has a name and a probability from 0 to 1; the names are \(names)")
            }
            self[keyPath: die.path] = probability
        case "at":
            let (fault, count) = (try Fault(words, ofServers: hasServers), nodeCount + spareCount)
            if let node = fault.nodes.first(where: { $0 > count }) {
                throw PlanParseError("there are \(count) nodes, so there is no n\(node)")
            }
            faults.append(fault)
        default:
            guard let time = Self.times.first(where: { $0.name == first }) else {
                throw PlanParseError("nothing is called `\(first)` in a plan")
            }
            self[keyPath: time.path] = try argument { Duration(unitText: $0) }
        }
    }
}

extension Fault {
    package var text: String {
        var words =
            ["at", at.unitText, kind.rawValue]
            + nodes.map { $0 == Self.leader ? "leader" : "n\($0)" }
        if kind == .partition { words.insert("|", at: 3 + amount) }
        if kind.shape.durations != nil { words += ["for", duration.unitText] }
        if kind.shape.amounts != nil { words += ["by", "\(amount)"] }
        return words.joined(separator: " ")
    }

    /// Whether the plan has left the duration open. The fault then lasts until the next `heal`.
    fileprivate var isOpenEnded: Bool { kind.shape.durations != nil && duration == .zero }

    /// Parses a line such as `at 1.25s crash n2 for 800ms`.
    fileprivate init(_ words: [String], ofServers: Bool) throws(PlanParseError) {
        guard words.count >= 3, let at = Duration(unitText: words[1]) else {
            throw PlanParseError("a fault is written as in `at 1.25s crash n2 for 800ms`")
        }
        let known = ofServers ? Kind.ofServers : Kind.allCases
        guard let kind = Kind(rawValue: words[2]), known.contains(kind) else {
            let kinds = known.map(\.rawValue).joined(separator: ", ")
            throw PlanParseError("no fault is called `\(words[2])`; there are \(kinds)")
        }
        self.init(at: at, kind)
        var rest = words[3...]
        while let word = rest.first {
            if word.hasPrefix("n"), let number = Int(word.dropFirst()), number > 0 {
                nodes.append(number)
            } else if word == "leader", ofServers {
                nodes.append(Self.leader)
            } else if word == "|", kind == .partition, amount == 0 {
                amount = nodes.count
            } else {
                break
            }
            rest.removeFirst()
        }
        while rest.count >= 2 {
            switch (rest.removeFirst(), rest.removeFirst()) {
            case ("for", let text) where kind.shape.durations != nil:
                duration =
                    Duration(unitText: text).flatMap { $0 > .zero ? $0 : nil } ?? .seconds(-1)
            case ("by", let text) where kind.shape.amounts != nil:
                amount = Int(text) ?? .min
            case (let word, _): throw PlanParseError("`\(word)` is not for \(kind.rawValue)")
            }
        }
        guard Set(nodes).count == nodes.count else { throw PlanParseError("a node is named twice") }
        let isWhole =
            rest.isEmpty
            && (kind == .partition
                ? amount > 0 && amount < nodes.count : nodes.count == kind.shape.nodeCount)
            && (kind.shape.durations == nil || duration > .zero || ofServers && isOpenEnded)
            && (kind.shape.amounts.map { $0 ~= amount } ?? true)
        guard isWhole else {
            var example = Fault(at: at, kind)
            example.nodes = Array((1...).prefix(min(3, kind.shape.nodeCount)))
            example.duration = kind.shape.durations?.upperBound ?? .zero
            example.amount = kind.shape.amounts?.upperBound ?? 1
            throw PlanParseError("\(kind.rawValue) is written as in `\(example.text)`")
        }
    }
}

package struct PlanParseError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The line number, from 1. Nil if the error isn't about a single line.
    package let line: Int?
    package let reason: String

    init(line: Int? = nil, _ reason: String) {
        self.line = line
        self.reason = reason
    }

    package var description: String {
        line.map { "line \($0): \(reason)" } ?? reason
    }
}

extension Duration {
    private static let units: [(name: String, nanoseconds: Int)] = [
        ("ms", 1_000_000), ("us", 1000), ("ns", 1), ("s", 1_000_000_000),
    ]

    /// Formats the duration exactly, in the unit that needs the fewest digits: `1.25s`, `800ms`,
    /// `17us`.
    var unitText: String {
        let (name, unit) =
            nanoseconds >= 1_000_000_000
            ? ("s", 1_000_000_000)
            : nanoseconds >= 1_000_000 ? ("ms", 1_000_000) : ("us", 1000)
        let (whole, rest) = Int(nanoseconds).quotientAndRemainder(dividingBy: unit)
        guard rest != 0 else { return "\(whole)\(name)" }
        var fraction = String(String(unit + rest).dropFirst())
        while fraction.last == "0" { fraction.removeLast() }
        return "\(whole).\(fraction)\(name)"
    }

    init?(unitText text: String) {
        guard let unit = (Self.units.first { text.hasSuffix($0.name) }) else { return nil }
        let parts = text.dropLast(unit.name.count).split(
            separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        guard let whole = parts.first.flatMap({ UInt32($0) }) else { return nil }
        var nanoseconds = Int(whole) * unit.nanoseconds
        if parts.count == 2 {
            var place = unit.nanoseconds
            guard !parts[1].isEmpty else { return nil }
            for digit in parts[1] {
                place /= 10
                guard digit.isASCII, let value = digit.wholeNumberValue, place > 0 else {
                    return nil
                }
                nanoseconds += value * place
            }
        }
        self = .nanoseconds(nanoseconds)
    }
}
