internal import DriveModel
internal import Files

// Old versions and the trash.
extension FileStory {
    func changeVersions() async throws {
        let path = try await existingFile()
        while expected[path]?.versions.count ?? 2 < 2 { try await put(path) }
        let (id, item) = (try id(of: path), expected[path] ?? ExpectedItem())
        let old = pick(Array(item.versions.keys.sorted().dropLast()))
        switch number(in: 0...4) {
        case 0, 1: try await restoreVersion(old, of: path)
        case 2:
            let isKept = chance(0.7)
            try await perform("keep version \(old) of \(path)", as: path.side) {
                try await $0.keepVersion(old, of: id, forever: isKept, for: $1)
            }
            let found = stored(id)?.versions.first { $0.number == old }
            try check(found?.isKept ?? false == isKept, "\(path) doesn't keep what it should")
        case 3:
            try await refuse("deleting the current version", as: path.side, with: "version_current")
            { try await $0.deleteVersion(item.version, of: id, for: $1) }
        default:
            try await perform("delete version \(old) of \(path)", as: path.side) {
                try await $0.deleteVersion(old, of: id, for: $1)
            }
            expected[path]?.versions[old] = nil
        }
        try verify()
        try await listVersions(of: path)
    }

    /// Sends a change that must succeed, and whose answer is empty.
    private func perform(_ text: String, as account: Int, _ body: @escaping StoryUser.Body<Void>)
        async throws
    {
        let result = try await change(text, as: account) {
            try await body($0, $1)
            return true
        }
        _ = try value(of: result)
    }

    private func restoreVersion(_ version: UInt64, of path: String) async throws {
        let (account, id) = (try await drawAccount(for: path), try id(of: path))
        let precondition = drawPrecondition(for: path)
        let result = try await change("restore version \(version) of \(path)", as: account) {
            try await $0.restoreVersion(version, of: id, if: precondition, for: $1).file?.tag
        }
        guard holds(precondition, for: path) else {
            return try expect(result, toBe: ["changed"], "a restore whose precondition fails")
        }
        let (tag, bytes) = (try value(of: result), expected[path]?.versions[version] ?? [])
        expected[path]?.add(bytes)
        try verify()
        try check(tag == expected[path]?.tags.last, "a restore is answered with another version")
    }

    private func listVersions(of path: String) async throws {
        let (id, limit) = (try id(of: path), pick([1, 2, 100]))
        let found = try await require("list versions of \(path)", as: path.side) { files, caller in
            var (versions, page) = ([] as [FileVersion], PageRequest(limit: limit))
            repeat {
                let found = try await files.versions(of: id, page, for: caller)
                versions += found.elements
                page.cursor = found.cursor
            } while page.cursor != nil
            return versions
        }
        let versions = expected[path]?.versions ?? [:]
        try check(
            (found.map(\.number) == versions.keys.sorted(by: >) || mayHaveExpired)
                && found.allSatisfy { $0.byteCount == versions[$0.number]?.count ?? -1 },
            "\(path) lists the versions \(found)")
    }

    // MARK: Trash

    func trashAndRestore() async throws {
        let path = try await existingFile()
        let (account, id) = (try await drawAccount(for: path), try id(of: path))
        let (precondition, isFinal) = (drawPrecondition(for: path), chance(0.3))
        let result = try await change("remove \(path)", as: account) {
            if isFinal {
                try await $0.delete(id, if: precondition, for: $1)
            } else {
                try await $0.trash(id, if: precondition, for: $1)
            }
            return true
        }
        guard holds(precondition, for: path) else {
            return try expect(result, toBe: ["changed"], "a removal whose precondition fails")
        }
        if isFinal, account != path.side {
            return try expect(result, toBe: ["forbidden"], "an editor's permanent deletion")
        }
        _ = try value(of: result)
        let item = expected.removeValue(forKey: path)
        try verify()
        if isFinal { return try check(stored(id) == nil, "\(path) is still in the trash") }
        // Trashing an item again must not delete it.
        if chance(0.3) {
            _ = try await send("trash", as: account) { try await $0.trash(id, for: $1) }
        }
        if chance(0.4) { try await put(path) }
        try await restore(id, item, to: path)
    }

    private func restore(_ id: ItemID, _ item: ExpectedItem?, to path: String) async throws {
        if expected["\(1 - path.side)"] != nil, chance(0.3) {
            let other = try self.id(of: "\(1 - path.side)")
            try await refuse("a restore to another drive", as: path.side, with: "cross_drive") {
                try await $0.restore(id, to: other, for: $1)
            }
        }
        var folder = path.parent
        if chance(0.3) {
            folder += "/" + uniqueName("folder")
            try await createFolder(folder)
        }
        let parent = folder == path.parent ? nil : try self.id(of: folder)
        let result = try await change("restore \(path)", as: path.side) {
            try await $0.restore(id, to: parent, for: $1)?.name
        }
        if stored(id) == nil, mayHaveExpired { throw Undecided("the trash has expired") }
        let restored = "\(folder)/\(try value(of: result) ?? "")"
        try check(expected[restored] == nil, "a restore has replaced \(restored)")
        expected[restored] = item
        try verify()
    }

    /// Empties the trash. A retry must not delete what was trashed after the first attempt.
    func emptyTrash() async throws {
        var ids: [ItemID] = []
        for _ in 0..<number(in: 1...3) { ids.append(try await trashFile()) }
        let listed = try await require("list the trash", as: 0) { files, caller in
            var (ids, page) = ([] as [ItemID], PageRequest(limit: 2))
            repeat {
                let found = try await files.listTrash(page, for: caller)
                ids += found.elements.map(\.id)
                page.cursor = found.cursor
            } while page.cursor != nil
            return ids
        }
        try check(ids.allSatisfy(listed.contains) || mayHaveExpired, "the trash lists \(listed)")
        let key = newKey("empty the trash")
        try value(of: await send("", key: key, as: 0) { try await $0.emptyTrash(for: $1) })
        try check(ids.allSatisfy { stored($0) == nil }, "the emptied trash has items")
        let later = try await trashFile()
        try value(of: await send("", key: key, as: 0) { try await $0.emptyTrash(for: $1) })
        try check(stored(later) != nil || mayHaveExpired, "a retry has emptied the trash again")
        try verify()
    }

    private func trashFile() async throws -> ItemID {
        try await open(0, to: 0)
        let path = "0/" + uniqueName("waste")
        try await put(path, Sample(parts: []))
        let id = try id(of: path)
        try await perform("trash \(path)", as: 0) { try await $0.trash(id, for: $1) }
        expected[path] = nil
        return id
    }
}
