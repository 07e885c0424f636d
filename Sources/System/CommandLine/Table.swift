/// Text in aligned columns. Control characters in cells are escaped.
package struct Table {
    private var rows: [[String]]

    package init(_ heads: [String]) {
        rows = [heads.map { $0.uppercased() }]
    }

    /// A table without a header row.
    package init() {
        rows = []
    }

    package mutating func add(_ row: [String]) {
        rows.append(row.map { Terminal.escaped($0) })
    }

    package var text: String {
        let widths = (rows.first ?? []).indices.map { column in
            rows.map { $0[column].count }.max() ?? 0
        }
        return rows.map { row in
            var line = ""
            for (column, cell) in row.enumerated() {
                line += cell
                guard column < row.count - 1 else { break }
                line += String(repeating: " ", count: widths[column] - cell.count + 2)
            }
            return line
        }.joined(separator: "\n")
    }
}
