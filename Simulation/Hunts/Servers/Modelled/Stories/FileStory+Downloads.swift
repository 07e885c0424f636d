internal import DriveModel
internal import Files
internal import Identity
internal import KeyValue
internal import World

// Reading. A read of the current version must see the story's latest save, on any gateway.
extension FileStory {
    /// Downloads a range of a version. Another version may be saved, or the receiver may fail, in
    /// the middle.
    func read(_ path: String) async throws {
        let (account, id) = (try await drawAccount(for: path), try id(of: path))
        let item = expected[path] ?? ExpectedItem()
        let version = chance(0.3) ? pick(item.versions.keys.sorted()) : nil
        let range = drawRange(of: item.versions[version ?? item.version]?.count ?? 0, in: id)
        let rival = chance(0.2) ? interruption { [self] in try await put(path) } : nil
        let (hasReserve, isBroken) = (chance(0.2), chance(0.1))
        let pinned = PinnedVersion(version)
        let result = try await send("read \(range) of \(path)", as: account) { files, caller in
            let content = try await files.content(of: id, version: pinned.number, for: caller)
            pinned.number = content.version
            guard content.version == version ?? item.version else { return [UInt8]?.none }
            return try await Self.download(range, of: content, hasReserve, files, caller) {
                await rival?.happen()
                if isBroken { throw StoryBody.broken }
            }
        }
        try await rival?.finish()
        if result == .failure(StoryBody.broken) { return }
        let wanted = item.versions[version ?? item.version]?[range]
        try check(
            try value(of: result)?[...] == wanted,
            "\(range) of \(path) is read from version \(pinned.number ?? 0), and isn't what "
                + "version \(version ?? item.version) was saved with")
    }

    /// The version that the first attempt has found. A retry reads the same one.
    ///
    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class PinnedVersion: @unchecked Sendable {
        var number: UInt64?

        init(_ number: UInt64?) { self.number = number }
    }

    /// Prefers ranges that begin or end next to the border of a chunk.
    func drawRange(of byteCount: Int, in id: ItemID) -> Range<Int> {
        guard chance(0.6) else { return 0..<byteCount }
        var borders = [0, number(in: 0...byteCount)]
        var offset = 0
        for length in stored(id)?.versions.last?.lengths ?? [] {
            offset += Int(length)
            borders.append(offset)
        }
        let ends = (0..<2).map { _ in min(max(0, pick(borders) + number(in: -1...1)), byteCount) }
        return min(ends[0], ends[1])..<max(ends[0], ends[1])
    }

    private static func download(
        _ range: Range<Int>, of content: FileContent, _ hasReserve: Bool, _ files: Files,
        _ caller: Caller, whenReceiving: () async throws -> Void
    ) async throws -> [UInt8] {
        guard range.upperBound <= content.byteCount else { return [] }
        let wanted = UInt64(range.lowerBound)..<UInt64(range.upperBound)
        var bytes: [UInt8] = []
        func receive(_ buffer: AlignedBuffer, _ part: Range<Int>) async throws {
            // The buffer must stay intact for as long as the receiver takes.
            try await whenReceiving()
            bytes += buffer.withBytes { [UInt8](copying: $0.extracting(part)) }
        }
        if hasReserve {
            let reserve = try await files.admission.memory.acquire(
                files.reserveByteCount(for: content), for: caller.client)
            try await files.read(
                content, wanted, as: .processing, reserve: reserve, for: caller, receive)
        } else {
            try await files.download(content, wanted, for: caller).read(receive)
        }
        return bytes
    }

    /// Lists a file's chunks page by page. All pages must describe the version of the first one.
    func listChunks() async throws {
        let path = try await existingFile()
        let (account, id) = (try await drawAccount(for: path), try id(of: path))
        let bytes = expected[path]?.bytes ?? []
        var (offset, page) = (0, PageRequest(limit: pick([1, 2, 100])))
        repeat {
            let found = try await require("list chunks of \(path)", as: account) { [page] in
                try await $0.chunks(of: id, page, for: $1).chunks
            }
            for chunk in found.elements {
                let part = Array(bytes.dropFirst(offset).prefix(chunk.byteCount))
                try check(
                    chunk.offset == offset && chunk.hash == Sample.hash(part),
                    "\(path) lists \(chunk) at \(offset)")
                offset += chunk.byteCount
            }
            if page.cursor == nil, found.cursor != nil, chance(0.4) { try await put(path) }
            page.cursor = found.cursor
        } while page.cursor != nil
        try check(offset == bytes.count, "\(path) lists \(offset) of \(bytes.count) bytes")
    }

    /// Lists a folder for an archive. The request also names one of its files, and the folder twice.
    func downloadTree() async throws {
        let file = try await existingFile()
        let (top, account) = (file.parent, try await drawAccount(for: file))
        let visible = paths(from: top).filter { path in
            account == top.side || !hidden.contains { path.isWithin($0) }
        }
        var wanted = visible.map { "\(name)\($0.dropFirst()) \(expected[$0]?.bytes.count ?? 0)" }
        var ids = try [top, file, top].map(id).shuffled(using: &user.random)
        // The other side's folder has the same name, and must get another one in the archive.
        let other = "\(1 - top.side)"
        if expected[other] != nil, account == other.side {
            ids.append(try id(of: other))
            wanted += paths(from: other).map {
                "(2) \(name)\($0.dropFirst()) \(expected[$0]?.bytes.count ?? 0)"
            }
        }
        let found = try await require("tree of \(top)", as: account) { [ids] files, caller in
            let tree = try await files.tree(of: ids, for: caller)
            try await files.startDownload(of: tree, for: caller)
            var found: [String] = []
            for (index, entry) in tree.entries.enumerated() {
                let content =
                    entry.isFolder ? nil : try await files.content(at: index, of: tree, for: caller)
                found.append("\(try tree.path(at: index)) \(content?.byteCount ?? 0)")
            }
            return found
        }
        try check(found.sorted() == wanted.sorted(), "the tree has \(found), not \(wanted)")
        if chance(0.5) { try await deleteFromTree(file, as: account) }
    }

    /// A file that is deleted after the listing is left out of the archive.
    private func deleteFromTree(_ path: String, as account: Int) async throws {
        let (id, top) = (try id(of: path), try id(of: path.parent))
        let tree = try await require("tree", as: account) { try await $0.tree(of: [top], for: $1) }
        try await require("delete \(path)", as: path.side) { try await $0.delete(id, for: $1) }
        expected[path] = nil
        let wanted = "\(tree.name ?? "")/\(path.name)"
        let index = try tree.entries.indices.first { try tree.path(at: $0) == wanted }
        guard let index else { throw Flaw("the tree lacks \(wanted)") }
        let content = try await user.usingTree {
            try await require("look up \(path)", as: account) { files, caller in
                try await files.startDownload(of: tree, for: caller)
                return try await files.content(at: index, of: tree, for: caller)
            }
        }
        try check(content == nil, "\(path) is read after its deletion")
    }
}
