internal import Drive
internal import KeyValue
internal import NativeClient
internal import Replication
internal import Schema

/// Reads a shard's rows from one of its members, as a backup does. It keeps one page in memory, so
/// reading in the order of the keys is fast.
final class ShardReader {
    private let shard: UInt64
    private let member: ClusterClient
    private var export: UInt64?
    private var page: ExportedRows?

    init(_ shard: UInt64, at member: ClusterClient) {
        self.shard = shard
        self.member = member
    }

    /// The next drive that has rows, or the first drive if `last` is nil.
    func drive(after last: UInt64?) async throws -> UInt64? {
        let keys = DriveKeys(drive: last ?? 0).all
        guard let start = last == nil ? keys.lower : keys.upper,
            let row = try await row(after: start),
            row.key.first == keys.lower.first
        else { return nil }
        var reader = KeyReader(row.key.dropFirst())
        return reader.fixed()
    }

    /// Visits a table whose keys consist of two numbers, until `visit` returns false.
    func scan(
        _ table: DriveKeys.Table, of drive: UInt64,
        _ visit: (UInt64, UInt64, _ value: [UInt8]) async throws -> Bool
    ) async throws {
        let prefix = DriveKeys(drive: drive).table(table)
        var last = prefix
        while let row = try await row(after: last), row.key.starts(with: prefix) {
            var reader = KeyReader(row.key.dropFirst(prefix.count))
            guard let first = reader.ordered(), let second = reader.ordered() else {
                throw DriveError(code: .malformed)
            }
            guard try await visit(first, second, row.value) else { return }
            last = row.key
        }
    }

    /// The rows of the items and of their ancestors, without the root and the trash.
    func items(_ numbers: [UInt64], of drive: UInt64) async throws -> [UInt64: ItemRow] {
        func key(_ number: UInt64) -> [UInt8] {
            var key = DriveKeys(drive: drive).table(.item)
            key.append(ordered: number)
            return key
        }
        var (items, level) = ([UInt64: ItemRow](), numbers)
        while !level.isEmpty {
            for number in exchange(&level, with: []).sorted()
            where number > WellKnownItem.trash && items[number] == nil {
                guard let row = try await row(after: key(number - 1)), row.key == key(number) else {
                    continue
                }
                let item = try ItemRow(decoding: row.value)
                items[number] = item
                level.append(item.parent)
            }
        }
        return items
    }

    private func row(after key: [UInt8]) async throws -> ExportedRows.Row? {
        if page?.covers(key) != true {
            // An export expires while it isn't read. The reader then continues in a newer state.
            do { page = try await page(after: key) } catch ClientError.refused(_) {
                export = nil
                page = try await page(after: key)
            }
        }
        return page?.row(after: key)
    }

    private func page(after key: [UInt8]) async throws -> ExportedRows {
        if export == nil,
            case .exported(let opened) = try await member.ask(.export(ClientExport(group: shard)))
        {
            export = opened.export
        }
        guard let export,
            case .page(let page) = try await member.ask(
                .page(ExportedRows.request(after: key, in: export)))
        else { throw DriveError(code: .malformed) }
        return try ExportedRows(page, after: key)
    }
}
