internal import Crypto
package import Identity
internal import Schema
package import World

/// Files and folders with everything below them, as they were listed for one download.
package struct ItemTree: Sendable {
    package struct Entry: Sendable {
        let id: ItemID
        fileprivate(set) var name: String
        /// The index of the enclosing folder's entry; nil for a top-level item.
        fileprivate(set) var parent: Int?
        package let modified: WallTime
        package let mode: UInt32?
        package let isFolder: Bool
        package let isSymlink: Bool
        fileprivate let hasChildren: Bool
    }

    /// Each item appears once, even if it was requested twice or together with its folder.
    package fileprivate(set) var entries: [Entry] = []
    /// The entries are charged to the caller's share of memory for as long as the tree exists.
    private var memory: [FairShare.Lease] = []
    private var byteCount = 0

    private static let leaseByteCount = 64 << 10
    /// The memory of an entry besides its name. It includes the entry's record in an archive.
    private static let entryByteCount = 128
    private static let pathByteCountMax = 65_000

    /// The name of the top-level item, if there is exactly one.
    package var name: String? {
        let top = entries.lazy.filter { $0.parent == nil }
        return top.count == 1 ? top.first?.name : nil
    }

    /// Returns the names from the top down to an entry, separated by slashes.
    package func path(at index: Int) throws -> String {
        try lineage(of: index).reversed().map(\.name).joined(separator: "/")
    }

    /// Returns an entry and its ancestors, up to a depth limit. No path in a drive reaches that
    /// limit, but folders may have been moved while the tree was listed.
    fileprivate func lineage(of index: Int) throws -> [Entry] {
        var (lineage, next, byteCount) = ([] as [Entry], index as Int?, 0)
        while let entry = next.map({ entries[$0] }) {
            byteCount += entry.name.utf8.count + 1
            guard byteCount <= Self.pathByteCountMax else { throw DriveError(code: .tooDeep) }
            lineage.append(entry)
            next = entry.parent
        }
        return lineage
    }

    fileprivate mutating func append(
        _ item: Item, in parent: Int?, charging files: Files, _ client: ClientID
    ) async throws {
        byteCount += Self.entryByteCount + item.name.utf8.count
        guard byteCount <= files.settings.downloads.treeByteCountMax else {
            throw ServiceError(
                .tooLarge, "too_many_items",
                "an archive holds about 100,000 files and folders; download fewer at a time, or "
                    + "use `cairn get`")
        }
        if byteCount > memory.count * Self.leaseByteCount {
            memory.append(
                try await files.admission.memory.acquire(Self.leaseByteCount, for: client))
        }
        entries.append(
            Entry(
                id: item.id, name: item.name, parent: parent,
                modified: item.modified, mode: item.mode, isFolder: item.isFolder,
                isSymlink: item.file?.mediaType.lowercased() == "inode/symlink",
                hasChildren: item.childCount > 0))
    }

    /// Adds numbers to duplicate names among the top-level items, which may come from different
    /// folders.
    fileprivate mutating func renameDuplicates() {
        let top = entries.indices.filter { entries[$0].parent == nil }
        var taken = Set(top.map { entries[$0].name.lowercased() })
        var seen: Set<String> = []
        var number = 1
        for index in top where !seen.insert(entries[index].name.lowercased()).inserted {
            let name = entries[index].name
            repeat {
                number += 1
                entries[index].name = "(\(number)) \(name)"
            } while !taken.insert(entries[index].name.lowercased()).inserted
        }
    }
}

// Downloads of folders and of several files at once.
extension Files {
    /// Lists the items and everything below them that the caller can see.
    package func tree(of ids: [ItemID], for caller: Caller) async throws -> ItemTree {
        var tree = ItemTree()
        var requested: [ItemID: Int] = [:]
        for id in ids where requested[id] == nil {
            requested[id] = tree.entries.count
            try await tree.append(
                item(id, for: caller), in: nil, charging: self, caller.client)
        }
        var index = 0
        while index < tree.entries.count {
            defer { index += 1 }
            guard tree.entries[index].hasChildren else { continue }
            let folder = tree.entries[index].id
            var list = ListQuery(
                folder: folder.number, order: .name, isDescending: false,
                countMax: settings.downloads.treePageItemCount)
            repeat {
                try Task.checkCancellation()
                let page = try await query(list, in: folder.drive, caller)
                for info in page.items {
                    let child = Item(info, in: folder.drive)
                    if let known = requested[child.id] {
                        tree.entries[known].parent = index
                    } else {
                        try await tree.append(
                            child, in: index, charging: self, caller.client)
                    }
                }
                list.cursor = page.cursor
            } while list.cursor != nil
        }
        tree.renameDuplicates()
        return tree
    }

    /// Checks that the tree's first files are readable, while an error status can still be sent.
    /// Counts the whole tree as one download through the caller's public link.
    package func startDownload(of tree: ItemTree, for caller: Caller) async throws {
        var first: FileContent?
        var hashes: [Digest] = []
        for index in tree.entries.indices.lazy.filter({ !tree.entries[$0].isFolder }).prefix(100) {
            guard hashes.count < Self.checkedChunkCountMax else { break }
            let content: FileContent?
            do { content = try await self.content(at: index, of: tree, for: caller) } catch let
                error
                as DriveError where error.isFromScan
            { continue }
            guard let content else { continue }
            let chunks = content.firstPage.fileChunks
            if first == nil, !chunks.isEmpty { first = content }
            hashes += chunks.map(\.hash)
        }
        if let first {
            try await Download(first, 0..<1, .processing, self, caller).start(checking: hashes)
        }
        if let drive = tree.entries.first?.id.drive { try await countDownload(in: drive, caller) }
    }

    /// Looks up the current version of a tree's file. Returns nil if the file was removed from its
    /// folder after the listing. Throws if the caller has lost access to the requested item.
    package func content(at index: Int, of tree: ItemTree, for caller: Caller) async throws
        -> FileContent?
    {
        do { return try await content(of: tree.entries[index].id, for: caller) } catch let error
            as DriveError where error.code == .noItem
        {
            for top in try tree.lineage(of: index).suffix(1) {
                _ = try await item(top.id, for: caller)
            }
            return nil
        }
    }
}
