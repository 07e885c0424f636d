internal import JSON
package import World

/// Adds one drive to a bag, for a takeout or a legal hold.
///
/// Records are listed by their IDs, so a move during the export hides no item. Items that are
/// created after the listing are left out.
package final class DriveExport {
    package typealias Source = (API.RecordType, API.Paging) async throws ->
        API.ResultPage<API.HeldRecord>

    private struct Entry {
        let name: String
        let parent: String?
        let state: API.HeldRecord.State
        let isFolder: Bool
        let modified: WallTime
        /// The current version, until it is listed. Zero for a file that was never saved.
        var awaitedVersion: Int?
    }

    private let source: Source
    private let bag: Bag
    private let folder: String
    private var entries: [String: Entry] = [:]
    /// The items' paths. A folder has one for each state of the items in it.
    private var paths: [API.HeldRecord.State: [String: String]] = [:]

    package init(to bag: Bag, in folder: String, from source: @escaping Source) {
        (self.bag, self.folder, self.source) = (bag, folder, source)
    }

    /// Writes the whole bag of a user's own drive.
    package static func takeout(
        of user: API.User, to bag: Bag, at time: WallTime, from source: @escaping Source
    ) async throws {
        try await bag.addText("data/account.json", user.json.text + "\n")
        try await DriveExport(to: bag, in: "data", from: source).run()
        try await bag.finish(
            description: "The data of \(user.name), exported \(time.text)", at: time)
    }

    /// Exports all items, or only the selected ones.
    package func run(selecting selected: Set<String>? = nil) async throws {
        func isSelected(_ id: String?) -> Bool { selected?.contains(id ?? "") ?? true }
        var ids: [String] = []
        try await addList(.items) { record in
            guard let id = record.item else { return nil }
            entries[id] = Entry(
                name: record.name ?? id, parent: record.parent, state: record.state,
                isFolder: record.kind == .folder, modified: record.modified ?? record.time,
                awaitedVersion: record.version ?? 0)
            guard isSelected(id) else { return nil }
            ids.append(id)
            return record.json
        }
        var versions: [Bag.Version] = []
        try await addList(.versions) { record in
            guard isSelected(record.item), let version = place(record) else { return nil }
            versions.append(version)
            return record.json.adding(["bag_path": version.path])
        }
        for type in [API.RecordType.comments, .shares, .links, .audit, .downloads] {
            try await addList(type) { isSelected($0.item) ? $0.json : nil }
        }
        for id in ids { try await addUnlessListed(id) }
        for version in versions { try await bag.add(version) }
    }

    package func forEach(_ type: API.RecordType, _ body: (API.HeldRecord) async throws -> Void)
        async throws
    {
        var paging = API.Paging()
        paging.limit = 200
        repeat {
            let page = try await source(type, paging)
            for record in page.items { try await body(record) }
            paging.cursor = page.cursor
        } while paging.cursor != nil
    }

    private func addList(_ type: API.RecordType, _ element: (API.HeldRecord) -> JSONValue?)
        async throws
    {
        try await bag.addList("\(folder)/\(type.rawValue).json") { append in
            try await forEach(type) { if let json = element($0) { try await append(json) } }
        }
    }

    /// Adds an item that has no current version in the list, such as a folder.
    private func addUnlessListed(_ id: String) async throws {
        guard let entry = entries[id], let version = entry.awaitedVersion else { return }
        let path = path(of: id, entry.state)
        if entry.isFolder {
            try await bag.addFolder(path)
        } else if version == 0 {
            try await bag.add(
                Bag.Version(
                    file: id, number: 0, size: 0, checksum: nil, modified: entry.modified,
                    path: path))
        } else {
            bag.problems.append((path, "version \(version) doesn't exist any more"))
        }
    }

    private func place(_ record: API.HeldRecord) -> Bag.Version? {
        guard let id = record.item, let entry = entries[id], let number = record.version else {
            return nil
        }
        let isCurrent = number == entry.awaitedVersion
        if isCurrent { entries[id]?.awaitedVersion = nil }
        return Bag.Version(
            file: id, number: number, size: record.size ?? 0, checksum: record.checksum,
            modified: isCurrent ? entry.modified : record.modified ?? record.time,
            path: isCurrent
                ? path(of: id, entry.state)
                : bag.paths.place("\(id) v\(number) \(entry.name)", in: "\(folder)/versions"))
    }

    private func path(of id: String, _ state: API.HeldRecord.State) -> String {
        var path =
            "\(folder)/" + (state == .live ? "files" : state == .trashed ? "trash" : "deleted")
        var unplaced: [(id: String, name: String)] = []
        // Former parents, and parents that were listed during moves, can form a cycle.
        var (next, seen) = (id as String?, Set<String>())
        while let id = next, let entry = entries[id], seen.insert(id).inserted {
            if let known = paths[state]?[id] {
                path = known
                break
            }
            unplaced.append((id, entry.name))
            next = entry.parent
        }
        for (id, name) in unplaced.reversed() {
            path = bag.paths.place(name, in: path)
            paths[state, default: [:]][id] = path
        }
        return path
    }
}
