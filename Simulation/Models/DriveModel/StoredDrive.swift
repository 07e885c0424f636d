internal import Drive
package import KeyValue
package import Schema

/// The rows that hold a drive's files and access rights, decoded without the drive's own code. A
/// drive that is being copied or removed may have any part of them.
package struct StoredDrive {
    package private(set) var row: DriveRow?
    package private(set) var items: [UInt64: ItemRow] = [:]
    /// The versions by file and number.
    package private(set) var versions: [UInt64: [UInt64: VersionRow]] = [:]
    private(set) var keptVersions: [UInt64: Set<UInt64>] = [:]
    private(set) var manifests: [UInt64: ManifestRow] = [:]
    private(set) var pages: [UInt64: [ManifestPage]] = [:]
    /// The inline chunk lists of parts, by upload.
    private(set) var parts: [UInt64: [[UInt8]]] = [:]
    /// The bytes of small files, by manifest.
    private(set) var data: [UInt64: [UInt8]] = [:]
    private(set) var comments: [UInt64: Set<UInt64>] = [:]
    private(set) var itemsWithDetails: Set<UInt64> = []
    private(set) var grants: [UInt64: [GrantRow]] = [:]
    private(set) var links: [FixedBytes<32>: LinkRow] = [:]
    private(set) var locks: [Model.Lock] = []
    package private(set) var retained: [RetainedRow] = []

    package init(_ drive: UInt64, in rows: some StoreReader) throws(StoreError) {
        let keys = DriveKeys(drive: drive)
        row = try rows.read(keys.drive).flatMap { decoded(DriveRow.self, $0) }
        let tables: [DriveKeys.Table] = [
            .item, .version, .kept, .manifest, .page, .data, .comment, .details, .grant, .link,
            .lock, .part, .retained,
        ]
        for table in tables {
            let prefix = keys.table(table)
            for pair in try rows.pairs(in: KeyRange(prefix: prefix)) {
                take(pair.value, at: pair.key[prefix.count...], of: table)
            }
        }
    }

    private mutating func take(
        _ value: [UInt8], at key: ArraySlice<UInt8>, of table: DriveKeys.Table
    ) {
        guard table != .link else {
            return links[FixedBytes(array: Array(key))] = decoded(LinkRow.self, value)
        }
        if table == .retained, let row = decoded(RetainedRow.self, value) {
            return retained.append(row)
        }
        var reader = KeyReader(key)
        let number = reader.ordered() ?? 0
        switch table {
        case .item: items[number] = decoded(ItemRow.self, value)
        case .version:
            versions[number, default: [:]][reader.ordered() ?? 0] = decoded(VersionRow.self, value)
        case .kept: keptVersions[number, default: []].insert(reader.ordered() ?? 0)
        case .manifest: manifests[number] = decoded(ManifestRow.self, value)
        case .page:
            if let page = decoded(ManifestPage.self, value) {
                pages[number, default: []].append(page)
            }
        case .lock:
            var item = number
            while let below = reader.ordered(), below != 0 { item = below }
            if let row = decoded(LockRow.self, value) {
                let token = FixedBytes<16>(array: Array(reader.remainder()))
                locks.append(Model.Lock(item: item, token: token, row: row))
            }
        case .part: parts[number, default: []].append(decoded(PartRow.self, value)?.chunks ?? [])
        case .data: data[number] = value
        case .comment: comments[number, default: []].insert(reader.ordered() ?? 0)
        case .details: itemsWithDetails.insert(number)
        case .grant:
            if let grant = decoded(GrantRow.self, value) {
                grants[number, default: []].append(grant)
            }
        default: break
        }
    }

    /// A version's chunk list, or the bytes of a small file.
    package func content(of version: VersionRow) -> [UInt8] {
        guard let number = version.manifest else { return version.chunks ?? [] }
        return data[number] ?? pages[number]?.flatMap(\.chunks) ?? []
    }

    /// The chunks that versions and manifests list. `ofFiles` leaves out unfinished uploads and
    /// retained versions.
    package func chunks(ofFiles: Bool) -> Set<[UInt8]> {
        var lists = versions.values.flatMap(\.values).compactMap(\.chunks)
        if !ofFiles { lists += retained.compactMap(\.version?.chunks) }
        for (number, pages) in pages where !ofFiles || manifests[number]?.upload == nil {
            if ofFiles, let row = manifests[number], row.retainedCount == row.versionCount {
                continue
            }
            lists += pages.map(\.chunks)
        }
        for (number, parts) in parts where !ofFiles || manifests[number]?.upload == nil {
            lists += parts
        }
        return Set(lists.flatMap { Model.ids(of: $0) })
    }
}
