internal import APIModel
internal import Client
internal import CommandLine
internal import JSON
internal import World

/// Commands that create, move, delete and restore files and folders in the cluster.
struct TreeCommands {
    private typealias Keys = FileCommands

    private let settings: Settings
    private let client: APIClient

    /// `paths` are the arguments that may be public links.
    init(_ settings: Settings, paths: [String] = []) throws {
        self.settings = settings
        client = try FileCommands.client(settings, for: paths)
    }

    func move() throws { try transfer("move") { try client.ask("PATCH", "files/\($0.id)", $1) } }

    func copy() throws {
        try transfer("copy") { try client.ask("POST", "files/\($0.id)/copy", $1) }
    }

    func emptyTrash() throws {
        try client.call(API.EmptyTrash())
        settings.say("", object([("done", .boolean(true))]))
    }

    func versions() throws {
        let path = settings[Keys.one]
        try FileCommandError.cannot("access the versions of \"\(path)\"") { try versions(of: path) }
    }

    func describeAccount() throws {
        let me = try client.ask("GET", "me")
        let (used, total) = (
            me["quota"]?["used"]?.integer ?? 0, me["quota"]?["total"]?.integer ?? 0
        )
        settings.say(
            "\(Terminal.escaped(me["name"]?.string ?? "?")): \(shortByteCount(used)) of \(shortByteCount(total)) used, in "
                + "\(me["file_count"]?.integer ?? 0) files and folders", me)
    }

    func makeFolders() throws {
        var operands = PathArgumentRunner(settings)
        for path in settings[Keys.newFolders] {
            try operands.attempt("create \"\(path)\"") {
                settings.say("", try client.makeFolders(at: path).json)
            }
        }
        operands.finish()
    }

    /// Moves or copies the sources. `send` gets an item, and the fields that name its destination.
    private func transfer(_ verb: String, _ send: (RemoteItem, JSONValue) throws -> JSONValue)
        throws
    {
        let (sources, destination) = (settings[Keys.remoteSources], settings[Keys.to])
        var operands = PathArgumentRunner(settings)
        for source in sources {
            try operands.attempt("\(verb) \"\(source)\" to \"\(destination)\"") {
                let item = try client.item(at: source)
                let (folder, name) = try target(destination, mayRename: sources.count == 1)
                let fields = object([
                    ("name", .string(name ?? item.name)), ("parent_folder_id", .string(folder.id)),
                ])
                settings.say("", try send(item, fields))
            }
        }
        operands.finish()
    }

    /// Returns the folder that receives an item, and the item's new name if it gets one.
    private func target(
        _ destination: String, mayRename: Bool
    ) throws -> (folder: RemoteItem, name: String?) {
        let path = RemotePath(destination)
        guard mayRename, let name = path.names.last, !destination.hasSuffix("/"),
            !Self.endsInDots(destination)
        else { return (try client.makeFolders(at: destination), nil) }
        if let known = try client.itemIfExists(at: destination) {
            guard known.isFolder else {
                throw FileCommandError(
                    "the destination exists; choose another name, or remove it first")
            }
            return (known, nil)
        }
        guard let folder = try client.itemIfExists(at: path.parent.text), folder.isFolder else {
            throw FileCommandError(
                "there is no folder \(path.parent.text); `cairn mkdir` creates it")
        }
        return (folder, name)
    }

    private static func endsInDots(_ path: String) -> Bool {
        let last = path.split(separator: "/").last
        return last == "." || last == ".."
    }

    func remove() throws {
        var operands = PathArgumentRunner(settings)
        for path in settings[Keys.paths] {
            try operands.attempt("remove \"\(path)\"") {
                guard !Self.endsInDots(path) else {
                    throw FileCommandError("the path ends in . or ..; write the folder's name")
                }
                if settings[Keys.ignoresMissing], try client.itemIfExists(at: path) == nil {
                    return
                }
                try client.call(
                    API.DeleteItem {
                        $0.id = try client.item(at: path).id
                        $0.isPermanent = settings[Keys.isPermanent] ? true : nil
                    })
            }
        }
        operands.finish()
        settings.say("", object([("done", .boolean(true))]))
    }

    func restore() throws {
        var trash = try client.trashedItems()
        var operands = PathArgumentRunner(settings)
        for path in settings[Keys.trashedPaths] {
            try operands.attempt("restore \"\(path)\"") {
                let id = try Self.find(path, in: trash).item.id
                let answer = try client.change(API.RestoreItem { $0.id = id })
                trash.removeAll { $0.item.id == id }
                settings.say("", answer?.json ?? object([]))
            }
        }
        operands.finish()
    }

    /// Looks for the original path first, and then for an ID or a name.
    private static func find(_ text: String, in trash: [TrashedItem]) throws -> TrashedItem {
        let path = RemotePath(text)
        var found = trash.filter { $0.origin == path }
        if found.isEmpty {
            found = trash.filter { [$0.item.name, $0.item.id, "id:\($0.item.id)"].contains(text) }
        }
        guard let latest = found.max(by: { $0.deleted < $1.deleted }) else {
            let above = trash.compactMap(\.origin).first { path.isAtOrBelow($0) }
            throw FileCommandError(
                above.map { "the folder \($0.text) is in the trash; restore that folder" }
                    ?? "it is not in the trash; see `cairn ls -l --trash`")
        }
        guard found.allSatisfy({ $0.origin == latest.origin }) else {
            let choices = found.map { $0.origin?.text ?? "id:\($0.item.id)" }
            throw FileCommandError(
                "several items in the trash have this name; use one of "
                    + choices.joined(separator: ", "))
        }
        return latest
    }

    private func versions(of path: String) throws {
        let route = "files/\(try client.item(at: path).id)/versions"
        if let version = settings[Keys.restoresVersion] {
            return settings.say("", try client.ask("POST", "\(route)/\(version)/restore"))
        }
        var versions: [JSONValue] = []
        var query: String? = ""
        while let page = query {
            let answer = try client.ask("GET", route + page)
            versions += answer["versions"]?.items ?? []
            query = answer["cursor"]?.string.map { "?cursor=\($0)" }
        }
        var table = Table(["version", "size", "modified"])
        for version in versions {
            table.add([
                version["version_id"]?.string ?? "", shortByteCount(version["size"]?.integer ?? 0),
                secondsText(version["modified_at"]?.string ?? ""),
            ])
        }
        settings.say(table.text, object([("versions", array(versions))]))
    }
}
