internal import APIModel
internal import Client
internal import CommandLine
internal import Glibc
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

    func move() throws {
        try transfer(isMove: true) { item, folder, name in
            API.UpdateItem { ($0.id, $0.parent, $0.name) = (item, folder, name) }
        }
    }

    func copy() throws {
        try transfer(isMove: false) { item, folder, name in
            API.CopyItem { ($0.item, $0.parent, $0.name) = (item, folder, name) }
        }
    }

    func emptyTrash() throws {
        try client.call(API.EmptyTrash())
        settings.sayDone()
    }

    func makeFolders() throws {
        var operands = PathArgumentRunner(settings)
        for path in settings[Keys.newFolders] {
            try operands.attempt("create \"\(path)\"") {
                settings.say("", try client.resolveOrMakeFolders(at: path).json)
            }
        }
        operands.finish()
    }

    /// Moves or copies the sources. `request` makes the request for one of them.
    private func transfer<Operation: APIOperation>(
        isMove: Bool, _ request: (_ item: String, _ folder: String, _ name: String) -> Operation
    ) throws where Operation.Output == API.Item {
        let login = try FileCommands.login(settings)
        let user = login.gateway + " " + login.token
        let verb = isMove ? "move" : "copy"
        let (sources, destination) = (settings[Keys.remoteSources], settings[Keys.to])
        var operands = PathArgumentRunner(settings)
        for source in sources {
            try operands.attempt("\(verb) \"\(source)\" to \"\(destination)\"") {
                let vaults = try client.knownVaults()
                let from = try enclosingVault(of: source)
                let to = vaults.entry(containing: RemotePath(destination))
                if let vault = from ?? to {
                    guard from == to else {
                        throw FileCommandError(
                            "files cross the border of the vault \(vault.path.text) only with "
                                + "`cairn get` and `cairn put`")
                    }
                    guard isMove else { throw VaultAccessError.unsupported(in: vault.path) }
                    let item = try client.resolve(source)
                    let (folder, name) = try target(destination, mayRename: sources.count == 1)
                    try client.move(item, to: name ?? item.name, in: client.open(folder))
                    return settings.say("", object([]))
                }
                func follow(to path: RemotePath) throws {
                    try vaults.follow(RemotePath(source), to: path, isMove: isMove)
                    if isMove, path != RemotePath(source) {
                        warnOfFormer(vaults, atOrBelow: source)
                    }
                }
                let item = try client.item(at: source)
                let command = [user, verb, item.id, destination]
                if let begun = try interrupted(command) {
                    try run(request(item.id, begun.folder, begun.name), as: begun)
                    return try follow(to: begun.path)
                }
                let (folder, newName) = try target(destination, mayRename: sources.count == 1)
                var name = newName ?? item.name
                // The server must not choose where a vault is remembered. It could then take files
                // in plain at the path that the user expects.
                if newName == nil,
                    vaults.entries.contains(where: { $0.path.isAtOrBelow(RemotePath(source)) })
                {
                    guard sources.count > 1 || Self.namesFolder(destination) else {
                        throw FileCommandError(
                            "the destination exists; for a vault, write \(destination)/ to put it "
                                + "inside")
                    }
                    name = RemotePath(source).lastName ?? name
                }
                let operation = request(item.id, folder.id, name)
                let above =
                    newName == nil ? RemotePath(destination) : RemotePath(destination).parent
                try client.refuseVault(folder, at: above)
                let path = above.appending(name)
                // An item's ID begins with the ID of its drive. A move within a drive is atomic.
                if isMove,
                    item.id.prefix(while: { $0 != "-" }) == folder.id.prefix(while: { $0 != "-" })
                {
                    settings.say("", try client.change(operation)?.json ?? object([]))
                } else {
                    guard try client.itemIfExists(at: "id:\(folder.id)/\(name)") == nil else {
                        throw FileCommandError(
                            "\"\(name)\" exists there; choose another name, or remove it first")
                    }
                    try run(
                        operation,
                        as: UnfinishedTransfer(
                            beginning: command, folder: folder.id, name: name, path: path))
                }
                try follow(to: path)
            }
        }
        operands.finish()
    }

    /// A script may still upload to the path that a vault has left.
    private func warnOfFormer(_ vaults: KnownVaults, atOrBelow path: String) {
        for vault in vaults.entries where vault.path.isAtOrBelow(RemotePath(path)) {
            settings.warn(
                "\(vault.path.text) is no longer a vault, so uploads to it won't be encrypted")
        }
    }

    /// Whether a destination can't be meant as a new name.
    private static func namesFolder(_ destination: String) -> Bool {
        RemotePath(destination).names.isEmpty || destination.hasSuffix("/")
            || endsInDots(destination)
    }

    /// The vault that a path is inside of. A vault's own folder is moved and removed like any other.
    private func enclosingVault(of text: String) throws -> KnownVaults.Entry? {
        try client.knownVaults().entry(containing: RemotePath(text).parent)
            .flatMap { $0.path == RemotePath(text) ? nil : $0 }
    }

    /// Returns the transfer that an earlier run of the command has left, if its copy still exists.
    private func interrupted(_ command: [String]) throws -> UnfinishedTransfer? {
        guard let begun = UnfinishedTransfer(of: command) else { return nil }
        guard let copy = try partialCopy(of: begun) else {
            begun.forget()
            return nil
        }
        guard !begun.isExpired else {
            throw FileCommandError(
                "an earlier run has left the partial copy \(copy), which is too old to continue; "
                    + "remove it, and try again")
        }
        Terminal.say(Terminal.escaped("Continuing the partial copy \(copy).") + "\n")
        return begun
    }

    private func partialCopy(of transfer: UnfinishedTransfer) throws -> String? {
        try client.itemIfExists(at: "id:\(transfer.folder)/\(transfer.name)")
            .map { "\"\($0.name)\" (id:\($0.id))" }
    }

    private func run<Operation: APIOperation>(
        _ operation: Operation, as transfer: UnfinishedTransfer
    ) throws
    where Operation.Output == API.Item {
        var isProgressShown = false
        defer { if isProgressShown { Terminal.say("\r\u{1b}[K") } }
        let made: API.Item?
        do {
            made = try client.complete(operation, key: transfer.key) {
                guard isatty(STDERR_FILENO) == 1, !settings[Terminal.json] else { return }
                isProgressShown = true
                Terminal.say("\r\u{1b}[K\(Self.text(of: $0))")
            }
        } catch let error as APIClient.Refused where !APIClient.affectsAllRequests(error) {
            // Keep the transfer for a later run unless the error is a conflict, which is permanent.
            // A full quota may be temporary.
            guard error.status != 409, let copy = try partialCopy(of: transfer) else {
                transfer.forget()
                throw error
            }
            throw FileCommandError("\(error); the same command continues the partial copy \(copy)")
        }
        transfer.forget()
        guard made?.trashed == nil else {
            throw FileCommandError("the partial copy was moved to the trash; try again")
        }
        settings.say("", made?.json ?? object([]))
    }

    private static func text(of transfer: API.Transfer) -> String {
        guard transfer.itemCount > 0 else { return "Counting: \(transfer.itemCountTotal) items" }
        return "\(transfer.itemCount) of \(transfer.itemCountTotal) items, "
            + "\(shortByteCount(transfer.byteCount)) of \(shortByteCount(transfer.byteCountTotal))"
    }

    /// Returns the folder that receives an item, and the item's new name if it gets one.
    private func target(
        _ destination: String, mayRename: Bool
    ) throws -> (folder: RemoteItem, name: String?) {
        let path = RemotePath(destination)
        guard mayRename, let name = path.names.last, !Self.namesFolder(destination)
        else { return (try client.resolveOrMakeFolders(at: destination), nil) }
        if let known = try client.resolveIfExists(destination) {
            guard known.isFolder else {
                throw FileCommandError(
                    "the destination exists; choose another name, or remove it first")
            }
            return (known, nil)
        }
        guard let folder = try client.resolveIfExists(path.parent.text), folder.isFolder else {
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
        if settings[Keys.isPermanent], !settings.isDryRun {
            try settings.confirmOnTerminal("deletes permanently, without the trash")
        }
        var operands = PathArgumentRunner(settings)
        for path in settings[Keys.paths] {
            try operands.attempt("remove \"\(path)\"") {
                guard !Self.endsInDots(path) else {
                    throw FileCommandError("the path ends in . or ..; write the folder's name")
                }
                let isInVault = try enclosingVault(of: path) != nil
                let item: RemoteItem
                do {
                    item = try isInVault ? client.resolve(path) : client.item(at: path)
                } catch let error as APIClient.Refused
                    where error.status == 404 && settings[Keys.ignoresMissing]
                { return }
                let id = item.id
                if settings.isDryRun {
                    let action =
                        settings[Keys.isPermanent] ? "delete permanently" : "move to the trash"
                    return settings.say(
                        Terminal.escaped("would \(action): \(path)"),
                        object([("path", .string(path)), ("file_id", .string(id))]))
                }
                if isInVault {
                    return try client.remove(item, isPermanent: settings[Keys.isPermanent])
                }
                try client.call(
                    API.DeleteItem {
                        $0.id = id
                        $0.isPermanent = settings[Keys.isPermanent] ? true : nil
                    })
                let vaults = try client.knownVaults()
                try vaults.forget(atOrBelow: RemotePath(path))
                warnOfFormer(vaults, atOrBelow: path)
            }
        }
        operands.finish()
        if !settings.isDryRun { settings.sayDone() }
    }

    func unlock() throws {
        var operands = PathArgumentRunner(settings)
        for path in settings[Keys.paths] {
            try operands.attempt("unlock \"\(path)\"") {
                let id = try client.item(at: path).id
                try client.call(API.BreakLocks { $0.id = id })
            }
        }
        operands.finish()
        settings.sayDone()
    }

    func restore() throws {
        var trash = try client.trashedItems(near: settings[Keys.trashedPaths])
        let folder = try settings[Keys.restoredTo].map { path in
            let folder = try client.item(at: path)
            if let vault = try client.knownVaults().entry(containing: RemotePath(path)) {
                throw VaultAccessError.unsupported(in: vault.path)
            }
            return folder.id
        }
        var operands = PathArgumentRunner(settings)
        for path in settings[Keys.trashedPaths] {
            try operands.attempt("restore \"\(path)\"") {
                if let vault = try enclosingVault(of: path) {
                    throw FileCommandError(
                        "the trash has only encrypted names for the vault; restore by ID what "
                            + "`cairn ls -l --trash \(vault.path.text)` shows for that time")
                }
                let item = try Self.find(path, in: trash).item
                let id = item.id
                let answer = try client.change(
                    API.RestoreItem { ($0.id, $0.parent) = (id, folder) })
                trash.removeAll { $0.item.id == id }
                if let name = answer?.name, name != item.name {
                    Terminal.say(
                        "Restored as \"\(Terminal.escaped(name))\", because its name is taken.\n")
                }
                settings.say("", answer?.json ?? object([]))
            }
        }
        operands.finish()
    }

    /// Finds an item in the trash: by its original path, or else by ID or name.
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
                    ?? "it is not in the trash; see `cairn trash list`")
        }
        guard found.allSatisfy({ $0.origin == latest.origin }) else {
            let choices = found.map { $0.origin?.text ?? "id:\($0.item.id)" }
            throw FileCommandError(
                "several items in the trash have this name; use one of "
                    + choices.joined(separator: ", "))
        }
        return latest
    }
}
