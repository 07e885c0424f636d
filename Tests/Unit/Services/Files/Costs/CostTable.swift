/// A kind of work that is counted, summed over all nodes.
enum Cost: String, CaseIterable {
    /// Raft's cores were asked for a read index.
    case barriers
    /// Log entries were appended, so one command counts once for each replica.
    case entries
    /// Messages were sent between nodes.
    case messages
    case syncs
    /// One lane gave a job to another.
    case crossings
    /// A state machine answered a query.
    case queries
    /// The store was asked for a key or a range.
    case reads
    case allocations
    /// The sum of the allocations' sizes. It stands in for copied bytes, which can't be counted,
    /// because the compiler inlines copies. A copy into a reused buffer goes unnoticed.
    case kilobytes

    var isOfHeap: Bool { self == .allocations || self == .kilobytes }

    /// Heartbeats add fractions to all counts. The heap's also vary with hash seeds.
    func tolerance(at value: Double) -> Double { isOfHeap ? max(2, value * 0.03) : 0.3 }
}

/// The costs of one operation in each row, in the order of `Cost.allCases`.
struct CostTable: CustomStringConvertible {
    var rows: [(name: String, values: [Double])] = []

    private static let nameWidth = 16

    init() {}

    /// Reads the text that `description` writes.
    init(_ text: String) {
        rows = text.split(separator: "\n").dropFirst().map { line in
            let words = line.split(separator: " ")
            return (
                words.dropLast(Cost.allCases.count).joined(separator: " "),
                words.suffix(Cost.allCases.count).map { Double($0) ?? .nan }
            )
        }
    }

    /// Names each value that is higher or lower than the pinned one.
    func differences(from pinned: CostTable, in costs: [Cost]) -> [String] {
        guard rows.map(\.name) == pinned.rows.map(\.name) else { return ["the rows differ"] }
        var found: [String] = []
        for (row, old) in zip(rows, pinned.rows) {
            for (place, cost) in Cost.allCases.enumerated() where costs.contains(cost) {
                let (value, expected) = (row.values[place], old.values[place])
                if abs(value - expected) <= cost.tolerance(at: expected) { continue }
                found.append(
                    "\(row.name): \(Self.text(value, cost)) \(cost), not \(Self.text(expected, cost))"
                )
            }
        }
        return found
    }

    var description: String {
        let head = Self.line("", Cost.allCases.map(\.rawValue))
        let lines = rows.map { Self.line($0.name, zip($0.values, Cost.allCases).map(Self.text)) }
        return ([head] + lines).joined(separator: "\n")
    }

    private static func line(_ name: String, _ cells: [String]) -> String {
        func spaces(_ count: Int) -> String { String(repeating: " ", count: max(1, count)) }
        return zip(cells, Cost.allCases).reduce(name + spaces(nameWidth - name.count)) {
            $0 + spaces($1.1.rawValue.count + 1 - $1.0.count) + $1.0
        }
    }

    private static func text(_ value: Double, _ cost: Cost) -> String {
        cost.isOfHeap && value.isFinite
            ? "\(Int(value.rounded()))" : "\((value * 10).rounded() / 10)"
    }
}
