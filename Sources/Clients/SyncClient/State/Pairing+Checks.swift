internal import APIModel
internal import Client
internal import CommandLine
internal import Commands
internal import Glibc
internal import Platform
internal import Sync

extension Pairing {
    /// Pairs a folder on its first run. A dry run creates nothing, and leaves `remoteID` empty if
    /// the remote folder doesn't exist.
    init(_ folder: RealPath, kind: Kind, _ settings: Settings, isDryRun: Bool) throws {
        self.init(kind: kind, path: folder.description)
        remote = try settings[SyncOptions.remote] ?? Self.defaultRemote(of: folder)
        if settings[SyncOptions.shared],
            settings[SyncOptions.remote].map(RemotePath.init) ?? RemotePath("/") != RemotePath("/")
        {
            throw UsageError(description: "--shared needs your whole drive, so leave out --remote")
        }
        let isRemembered = settings[SyncOptions.remote] == nil && remote.hasPrefix("id:")
        let login = try FileCommands.login(settings)
        // Creating the folder would send its name to the server in plain.
        if let vault = try KnownVaults(login).entry(containing: RemotePath(remote)),
            vault.path != RemotePath(remote)
        {
            throw SyncClientError(
                "\(remote) is inside the vault \(vault.path.text); mount the whole vault with "
                    + "`cairn mount FOLDER --remote \(vault.path.text)`")
        }
        (gateway, loginDigest) = (login.gateway, login.digest)
        let client = try FileCommands.client(settings)
        account = try client.call(API.GetMe()).name
        deviceName = settings[SyncOptions.device] ?? hostName
        if kind == .sync, !isRemembered { try refuseOtherRemote(of: folder, login) }
        do {
            remoteID = try RESTSyncServer.resolveFolder(
                remote, creating: !isDryRun, login)
        } catch let error as ServerError where error.kind == .notFound {
            if isRemembered {
                throw SyncClientError(
                    "\(folder) was synced with a remote folder that is gone; restore that folder, "
                        + "or delete .cairn/marker in it and pair it anew with --remote PATH")
            }
            guard isDryRun else { throw error }
            return
        }
        if isRemembered { locateRemote(login) }
        // Otherwise the shares' files would be uploaded to the user's own drive.
        hasShares = ControlFolder(in: folder).hasShares(beside: remoteID)
        if kind == .sync { try refusePlaintext(in: folder, client) }
        guard !isDryRun else { return }
        try folder.create(mode: 0o777)
        deviceID = try RESTSyncServer.registerDevice(
            named: deviceName, of: folder.names.last, login)
        if kind == .sync { ControlFolder(in: folder).remember(self) }
    }

    /// The path in a command that ran before the state was lost may name another folder by now.
    private func refuseOtherRemote(of folder: RealPath, _ login: Login) throws {
        let control = ControlFolder(in: folder)
        guard control.hasMarker, let remembered = control.remote,
            try Self.existingFolder(remote, login).map({ "id:" + $0 }) != remembered
        else { return }
        throw SyncClientError(
            "\(folder) was synced with another folder than \(remote) is now; leave out --remote "
                + "to continue with that one, or delete .cairn/marker in it to pair it anew")
    }

    private static func existingFolder(_ path: String, _ login: Login) throws -> String? {
        do {
            return try RESTSyncServer.resolveFolder(path, creating: false, login)
        } catch let error as ServerError where error.kind == .notFound {
            return nil
        }
    }

    /// A vault is synced as it is stored, so other local files would reach it unencrypted.
    private func refusePlaintext(in folder: RealPath, _ client: APIClient) throws {
        let names = folder.exists ? try SmallFile.names(in: folder.description) : []
        guard names.contains(where: { $0 != ".cairn" }),
            try client.wouldAddPlaintext(names, toFolder: remoteID, at: RemotePath(remote))
        else { return }
        throw SyncClientError(
            "\(remote) is a vault, and sync doesn't encrypt; use `cairn put` or `cairn mount` for "
                + "the files of \(folder), or sync the vault's ciphertext to an empty folder")
    }

    private static func defaultRemote(of folder: RealPath) throws -> String {
        let control = ControlFolder(in: folder)
        guard control.hasMarker else { return "/" }
        guard let remote = control.remote else {
            throw SyncClientError(
                "\(folder) was synced before, but its state is missing; name its remote folder "
                    + "with --remote PATH (/ is the whole drive)")
        }
        return remote
    }

    /// Notes where the remote folder is now, if the server answers. This call blocks.
    mutating func locateRemote(_ login: Login) {
        guard let path = try? RESTSyncServer.path(ofOwnFolder: remoteID, login) else { return }
        movedRemote = RemotePath(path) == RemotePath(remote) ? nil : path
    }

    /// Refuses a folder whose items would be synced twice, or that holds the client's own files.
    static func checkPlace(of folder: RealPath, movedFrom old: RealPath? = nil) throws {
        var status = stat()
        if unsafe stat(folder.description, &status) == 0, status.st_mode & S_IFMT != S_IFDIR {
            throw SyncClientError("\(folder) is not a folder; only folders can be synced")
        }
        let root = try StateFolder.root()
        guard root.relative(to: folder) == nil, folder.relative(to: root) == nil else {
            throw SyncClientError(
                "\(folder) overlaps \(root), where the sync state is kept; sync a subfolder, or "
                    + "set XDG_STATE_HOME to a folder outside it")
        }
        let config = try RealPath(UserConfigFolder().root)
        guard config.relative(to: folder) == nil else {
            throw SyncClientError(
                "\(folder) contains \(config), so your login would be uploaded; sync another "
                    + "folder, or set XDG_CONFIG_HOME to a folder outside it")
        }
        for other in try StateFolder.all().map(\.pairing.folder) where other != old {
            let isInside = folder.relative(to: other) != nil
            guard isInside || other.relative(to: folder) != nil else { continue }
            throw SyncClientError(
                "\(folder) \(isInside ? "is inside" : "contains") the synced folder \(other); "
                    + "choose another folder, or run `cairn sync forget \(other.quoted)` first")
        }
    }

    /// Checks the flags of a later run against the pairing, and takes over its options.
    mutating func update(kind: Kind, _ settings: Settings, isDryRun: Bool) throws {
        guard kind == self.kind else {
            throw SyncClientError(
                "\(path) is used by `cairn \(self.kind)`; run `cairn \(self.kind) \(folder.quoted)`, "
                    + "or to change that, \(wayOut)")
        }
        if let named = settings[SyncOptions.remote], RemotePath(named) != RemotePath(remote) {
            guard try Self.existingFolder(named, FileCommands.login(settings)) == remoteID else {
                throw SyncClientError(
                    "\(path) syncs with \(currentRemote), not with \(named); to change that, "
                        + wayOut)
            }
            (remote, movedRemote) = (named, nil)
        }
        // Without a login or a connection the run starts anyway, and `LoginFollowingServer` checks
        // the login later.
        if let login = try? FileCommands.login(settings), login.digest != loginDigest {
            do {
                try verify(login)
                (gateway, loginDigest) = (login.gateway, login.digest)
            } catch let error as SyncClientError { throw error } catch {}
        }
        if let name = settings[SyncOptions.device], name != deviceName, !isDryRun {
            deviceID = try RESTSyncServer.registerDevice(
                named: name, of: folder.names.last, FileCommands.login(settings))
            deviceName = name
        }
        if settings[SyncOptions.shared], !hasShares {
            guard
                try RESTSyncServer.resolveFolder("/", creating: false, FileCommands.login(settings))
                    == remoteID
            else {
                throw SyncClientError(
                    "--shared needs your whole drive, but \(path) syncs with \(currentRemote); use another folder"
                )
            }
            hasShares = true
            if kind == .sync, !isDryRun { ControlFolder(in: folder).remember(self) }
        }
        mergesText = settings[SyncOptions.merge]
        (upLimit, downLimit) = (settings[SyncOptions.upLimit], settings[SyncOptions.downLimit])
    }

    /// Throws `SyncClientError` if the login is for another account or cluster. This call blocks.
    func verify(_ login: Login) throws {
        let client = try APIClient(login)
        let name = try client.call(API.GetMe()).name
        // A cluster may get a new address. It is then recognized by this device's random id.
        if name == account {
            if login.isSameCluster(as: gateway) { return }
            if try client.call(API.ListDevices()).items.contains(where: { $0.id == deviceID }) {
                return
            }
        }
        throw SyncClientError(
            "\(path) syncs with \(account) at \(gateway), but you are logged in as \(name) at "
                + "\(login.gateway); run `cairn login \(gateway) --user \(account)`, or to change "
                + "the account, \(wayOut)")
    }

    private var wayOut: String {
        "run `cairn sync forget \(folder.quoted)` first"
            + (kind == .sync ? ", which keeps the files" : "")
    }
}

extension Login {
    var digest: String { shortDigest(of: "\(gateway) \(token)") }
}
