internal import APIModel
internal import Client
internal import CommandLine
internal import Crypto
internal import Glibc
internal import JSON
internal import Vault
internal import World

/// `ls`, `cat`, `file show` and `file size`, which only read, and accept public links as paths.
struct ListCommands {
    private typealias Keys = FileCommands

    private let settings: Settings
    private let client: APIClient
    private let paths: [String]

    init(_ settings: Settings, paths: [String]) throws {
        self.settings = settings
        self.paths = paths
        client = try FileCommands.client(settings, for: paths)
    }

    // MARK: ls

    private struct Entry {
        let item: RemoteItem
        let path: RemotePath
        /// The path below the listed folder.
        let name: String

        var label: String { name + (item.isFolder ? "/" : "") }
    }

    func list() throws {
        guard !settings[Keys.trash] else { return try listTrash(isLong: settings[Keys.isLong]) }
        var operands = PathArgumentRunner(settings)
        var json: [JSONValue] = []
        var separator = ""
        for path in paths {
            var problems: [(path: RemotePath, error: any Error)] = []
            try operands.attempt("list \"\(path)\"") {
                let item = try client.resolve(path)
                let name = paths.count > 1 ? path : item.name
                let entries =
                    try item.isFolder
                    ? self.entries(
                        in: item, at: RemotePath(path), recursively: settings[Keys.isRecursive]
                    ) { try content(of: $0, at: $1, problems: &problems) }
                    : [Entry(item: item, path: RemotePath(path), name: name)]
                guard !settings[Terminal.json] else {
                    json += entries.map { $0.item.answer(adding: "full_path", $0.path.text) }
                    return
                }
                if paths.count > 1, item.isFolder {
                    Terminal.put(separator + Terminal.escaped(path) + ":\n")
                }
                separator = "\n"
                show(entries)
            }
            for problem in problems {
                try operands.attempt("list all of \"\(problem.path.text)\"") { throw problem.error }
            }
        }
        settings.say("", JSONValue(array(json)))
        operands.finish()
    }

    /// Lists a folder through vaults. What is locked or damaged there is added to `problems`.
    private func content(
        of folder: RemoteItem, at path: RemotePath,
        problems: inout [(path: RemotePath, error: any Error)]
    ) throws -> [RemoteItem] {
        do {
            let listing = try client.listing(of: folder, at: path)
            problems += listing.problems.map { (path, $0) }
            if APIClient.isVault(holding: listing.items) {
                Terminal.say(Terminal.escaped("\(VaultAccessError.locked(path))") + "\n")
            }
            return listing.items
        } catch  where error is VaultError || error is VaultAccessError {
            problems.append((path, error))
            return []
        }
    }

    /// Lists the entries. Each folder is followed by its content.
    private func entries(
        in folder: RemoteItem, at path: RemotePath, recursively: Bool,
        content: (RemoteItem, RemotePath) throws -> [RemoteItem]
    ) throws -> [Entry] {
        func children(of folder: RemoteItem, at path: RemotePath, _ prefix: String) throws
            -> [Entry]
        {
            try content(folder, path).map {
                Entry(item: $0, path: path.appending($0.name), name: prefix + $0.name)
            }
        }
        var waiting = Array(try children(of: folder, at: path, "").reversed())
        var visited: Set<String> = [folder.id]
        var entries: [Entry] = []
        while let entry = waiting.popLast() {
            entries.append(entry)
            if recursively, entry.item.isFolder, visited.insert(entry.item.id).inserted {
                waiting += try children(of: entry.item, at: entry.path, entry.label).reversed()
            }
        }
        return entries
    }

    private func show(_ entries: [Entry]) {
        guard settings[Keys.isLong] else {
            return Terminal.put(entries.map { Terminal.escaped($0.label) + "\n" }.joined())
        }
        var table = Table(["mode", "size", "modified", "name"])
        for entry in entries {
            let item = entry.item
            let note = item.metadata.scan == .infected ? " (infected)" : ""
            table.add([item.modeText, item.sizeText, item.modified, entry.label + note])
        }
        Terminal.put(table.text + "\n")
    }

    func listTrash(isLong: Bool) throws {
        let folders = paths.map { RemotePath($0) }
        guard client.isLoggedIn else {
            throw UsageError(description: "links have no trash; log in instead")
        }
        // With `/` as the path, list the whole trash, including the items from shared folders.
        let found = try client.trashedItems(near: paths).filter { trashed in
            folders.contains { $0 == RemotePath("/") || trashed.origin?.isAtOrBelow($0) == true }
        }
        var table =
            isLong ? Table(["size", "deleted", "id", "original path"]) : Table()
        for trashed in found {
            let item = trashed.item
            let slash = item.isFolder ? "/" : ""
            let origin = trashed.origin?.text ?? "(deleted folder)/\(item.name)"
            table.add(
                isLong
                    ? [
                        item.sizeText, secondsText(trashed.deleted.preciseText), "id:\(item.id)",
                        origin + slash,
                    ]
                    : [item.name + slash])
        }
        let json = found.map { $0.item.answer(adding: "original_path", $0.origin?.text) }
        settings.say(table.text, JSONValue(array(json)))
    }

    // MARK: cat

    func print() throws {
        var operands = PathArgumentRunner(settings)
        for path in paths {
            try operands.attempt("print \"\(path)\"") {
                let item = try client.resolve(path)
                guard !item.isFolder else {
                    throw FileCommandError("it is a folder; use `cairn ls`")
                }
                try client.download(item) { Self.writeOut($0) }
            }
        }
        operands.finish()
    }

    private static func writeOut(_ bytes: [UInt8]) -> Bool {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = unsafe rest.withUnsafeBytes {
                unsafe write(STDOUT_FILENO, $0.baseAddress, $0.count)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return false }
            rest = rest.dropFirst(count)
        }
        return true
    }

    // MARK: file show

    func describe() throws {
        let path = paths[0]
        let item = try FileCommandError.cannot("open \"\(path)\"") { try client.item(at: path) }
        let metadata = item.metadata
        let type = item.isFolder ? "folder" : item.isSymbolicLink ? "symbolic link" : "file"
        let shares = (metadata.sharedWith ?? []).map { "\($0.name) (\($0.permission.roleName))" }
        // An upload-only link reveals only the folder's name.
        let isKnown = metadata.permissions != nil
        let rows: [(String, String?)] = [
            ("Name", item.name), ("Path", RemotePath(path).text), ("ID", item.id), ("Type", type),
            ("Media type", metadata.mediaType),
            ("Size", item.isFolder ? nil : item.exactSizeText),
            ("Items", metadata.childCount.map { "\($0)" }),
            ("Mode", item.mode == nil ? nil : item.modeText),
            ("Version", item.isFolder ? nil : "\(item.version)"),
            ("SHA-256", metadata.checksum?.hex),
            ("Virus scan", metadata.scan?.text),
            ("Created", isKnown ? secondsText(metadata.created.preciseText) : nil),
            ("Modified", isKnown ? item.modified : nil), ("Modified by", metadata.modifiedByName),
            ("Deleted", metadata.trashed.map { secondsText($0.preciseText) }),
            ("Owner", metadata.ownerName), ("Your role", metadata.permissions?.last?.roleName),
            ("Shared", metadata.isShared ? "yes" : nil),
            (
                "Shared with",
                (shares + (metadata.hasMoreSharedWith == true ? ["and more"] : []))
                    .joined(separator: ", ")
            ),
            ("Starred", metadata.isStarred ? "yes" : nil),
            ("Tags", metadata.tags?.joined(separator: ", ")),
            ("Comments", metadata.commentCount > 0 ? "\(metadata.commentCount)" : nil),
            ("Description", metadata.description),
        ]
        var table = Table()
        for case (let name, let value?) in rows where !value.isEmpty {
            table.add([name + ":", value])
        }
        settings.say(table.text, item.json)
    }

    // MARK: file size

    /// Shows the size of each subfolder, and the total.
    func sumUp() throws {
        let path = paths[0]
        var rows: [(name: String, byteCount: Int)] = []
        var total = 0
        try FileCommandError.cannot("measure \"\(path)\"") {
            let root = try client.item(at: path)
            for item in root.isFolder ? try client.items(in: root) : [root] {
                let below =
                    try item.isFolder
                    ? entries(in: item, at: RemotePath(path), recursively: true) { folder, _ in
                        try client.items(in: folder)
                    }.map(\.item)
                    : [item]
                let byteCount = below.reduce(0) { $0 &+ $1.byteCount }
                if item.isFolder { rows.append((item.name + "/", byteCount)) }
                total &+= byteCount
            }
        }
        rows.append((path, total))
        var table = Table(["size", "name"])
        for row in rows { table.add([shortByteCount(row.byteCount), row.name]) }
        let json = rows.map {
            object([("name", .string($0.name)), ("size", number($0.byteCount))])
        }
        settings.say(table.text, JSONValue(array(json)))
    }
}

extension API.Permission {
    fileprivate var roleName: String {
        switch self {
        case .read: "viewer"
        case .comment: "commenter"
        case .write: "editor"
        case .owner: "owner"
        }
    }
}

extension RemoteItem {
    fileprivate var sizeText: String { isFolder ? "-" : shortByteCount(byteCount) }

    fileprivate var exactSizeText: String {
        byteCount < 1_000 ? sizeText : "\(sizeText) (\(byteCount) bytes)"
    }

    /// The type and permissions as `ls -l` writes them, with default permissions if none are
    /// stored.
    fileprivate var modeText: String {
        let bits = mode ?? (isFolder ? 0o755 : 0o644)
        var text = isFolder ? "d" : isSymbolicLink ? "l" : "-"
        for (index, letter) in "rwxrwxrwx".enumerated() {
            let bit: UInt32 = 0o400 >> index
            text.append(bits & bit == 0 ? "-" : letter)
        }
        return text
    }

    func answer(adding name: String, _ text: String?) -> JSONValue {
        guard case .object(let members) = json.content else { return json }
        let value = JSONValue(text.map { .string($0) } ?? .null)
        return JSONValue(.object(members + [JSONMember(name, value)]))
    }
}
