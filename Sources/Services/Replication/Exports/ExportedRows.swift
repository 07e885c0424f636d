package import Schema

/// The state machine's rows in one page of an export, in the order of their keys.
package struct ExportedRows {
    package typealias Row = (key: [UInt8], value: [UInt8])

    private let start: [UInt8]
    private let isAtEnd: Bool
    private let rows: [Row]

    /// The request for the rows that follow a key of the state machine.
    package static func request(after key: [UInt8], in export: UInt64) -> ExportPage {
        ExportPage(export: export, after: [GroupKeys.Space.machine.rawValue] + key, known: [])
    }

    package init(_ page: ExportedPage, after key: [UInt8]) throws {
        var rows: [Row] = []
        for block in page.blocks {
            try SnapshotFile.forEachPair(of: block.body ?? []) { key, value in
                rows.append((Array(key.dropFirst()), Array(value)))
            }
        }
        (start, isAtEnd, self.rows) = (key, page.isAtEnd, rows)
    }

    /// Whether this page knows which row follows the key.
    package func covers(_ key: [UInt8]) -> Bool {
        !key.lexicographicallyPrecedes(start)
            && (isAtEnd || key.lexicographicallyPrecedes(rows.last?.key ?? []))
    }

    package func row(after key: [UInt8]) -> Row? {
        var (low, high) = (0, rows.count)
        while low < high {
            let middle = (low + high) / 2
            if key.lexicographicallyPrecedes(rows[middle].key) {
                high = middle
            } else {
                low = middle + 1
            }
        }
        return rows[low...].first
    }
}
