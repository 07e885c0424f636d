package import APIModel
internal import JSON

/// Removes the fraction of a second from an API timestamp.
package func secondsText(_ time: String) -> String {
    guard let dot = time.firstIndex(of: ".") else { return time }
    return time[..<dot] + "Z"
}

extension API.IncomingShare {
    /// The path by which commands find the item. It is the ID if the sharer isn't a user any more.
    package var path: String {
        if isTeam == true { return "team:\(name)" }
        guard let user = sharedByUser, !user.hasPrefix("team:") else { return "id:\(id)" }
        return "\(user):\(name)"
    }
}

extension APIClient {
    /// Looks up the item at `path`, in any syntax that `RemotePath` accepts. Errors don't name the
    /// path; the caller adds it. A path inside a vault is refused before the server sees it.
    package func item(at path: String) throws -> RemoteItem {
        let path = RemotePath(path)
        if let link, path.root != .link(link.address) {
            throw Refused(
                status: 400, code: "other_link",
                description: "a link cannot be combined with other paths; run a command for each")
        }
        if let vault = try knownVaults().entry(containing: path), vault.path != path {
            throw VaultAccessError.unsupported(in: vault.path)
        }
        var get = API.GetItem { $0.id = "root" }
        switch path.root {
        case .drive: break
        case .id(let id): get.id = id
        case .shared(_, let name) where path.team != nil: get.id = try root(ofTeam: name)
        case .shared(let user, let name): get.id = try sharedItem(named: name, by: user).id
        case .link:
            guard let link else {
                throw Refused(
                    status: 400, code: "link_not_supported",
                    description: "links work only with ls, get, put, mkdir, cat, info and du")
            }
            if link.isUploadOnly {
                guard path.names.isEmpty else { throw Self.uploadOnly }
                return link.item
            }
            get.id = link.item.id
        }
        if !path.names.isEmpty { get.path = "/" + path.names.joined(separator: "/") }
        do { return RemoteItem(try call(get)) } catch let error as Refused
            where error.code == Self.notFound.code
        {
            throw Self.notFound
        }
    }

    static let notFound = Refused(
        status: 404, code: "no_item", description: "no such file or folder")
    static let uploadOnly = Refused(
        status: 403, code: "upload_only",
        description: "this link only accepts files, without subfolders; use `cairn put FILE LINK`")

    /// The items that others share with the user.
    package func sharedItems() throws -> [API.IncomingShare] {
        let found = try knownSharedItems ?? list(API.ListSharedWithMe())
        knownSharedItems = found
        return found
    }

    /// The path `USER:NAME` of an item that is shared with the user.
    func sharedPath(of id: String) throws -> RemotePath? {
        try sharedItems().first { $0.id == id }.map { RemotePath($0.path) }
    }

    /// The name of the user's team whose drive has the item, if any.
    package func team(ofItem id: String) throws -> String? {
        let drive = id.prefix { $0 != "-" } + "-"
        return try sharedItems().first { $0.isTeam == true && $0.id.hasPrefix(drive) }?.name
    }

    private func root(ofTeam name: String) throws -> String {
        guard !name.isEmpty else {
            throw Refused(
                status: 400, code: "no_team", description: "write team:NAME; see `cairn team list`")
        }
        let team: API.Team
        do { team = try call(API.GetTeam { $0.name = name }) } catch let error as Refused
            where error.status == 404
        {
            // A user may be named "team".
            guard let shared = try? sharedItem(named: name, by: "team") else { throw error }
            return shared.id
        }
        guard team.role != nil else {
            throw Refused(
                status: 403, code: "forbidden",
                description: team.deleted == nil
                    ? "you aren't a member of this team; ask a manager, or see `cairn team appoint`"
                    : "the team drive is deleted; `cairn team restore` brings it back")
        }
        return team.root
    }

    private func sharedItem(named name: String, by user: String) throws -> API.IncomingShare {
        let found = try sharedItems().filter {
            $0.name == name && $0.sharedByUser == user
        }
        guard let item = found.first else {
            throw Refused(
                status: 404, code: "no_share",
                description:
                    "\(user) shares nothing named \"\(name)\" with you; see `cairn share list`, "
                    + "or begin the path with a slash if it is in your own drive")
        }
        guard found.count == 1 else {
            throw Refused(
                status: 409, code: "ambiguous",
                description: "\(user) shares several items named \"\(name)\"; use one of "
                    + found.map { "id:\($0.id)" }.joined(separator: ", "))
        }
        return item
    }

    /// Returns nil if the item doesn't exist.
    package func itemIfExists(at path: String) throws -> RemoteItem? {
        do { return try item(at: path) } catch let error as Refused where error.status == 404 {
            return nil
        }
    }

    package func items(in folder: RemoteItem) throws -> [RemoteItem] {
        try items(inFolder: folder.id)
    }

    func items(inFolder id: String) throws -> [RemoteItem] {
        guard link?.isUploadOnly != true else { throw Self.uploadOnly }
        return try list(API.ListFolder { $0.id = id }).map { RemoteItem($0) }
    }

    /// Creates the folder and any missing folders above it.
    package func makeFolders(at text: String) throws -> RemoteItem {
        let path = RemotePath(text)
        let found = try itemIfExists(at: text)
        guard let name = path.names.last, found == nil else {
            let known = try found ?? item(at: text)
            guard known.isFolder else {
                throw Refused(
                    status: 409, code: "name_taken",
                    description: "\(path.text) is a file; choose another name")
            }
            return known
        }
        if let vault = try knownVaults().entry(containing: path) {
            throw VaultAccessError.replaced(vault.path)
        }
        let parent = try makeFolders(at: path.parent.text)
        try refuseVault(parent, at: path.parent)
        return try makeFolder(name, inFolder: parent.id)
    }

    func makeFolder(
        _ name: String, inFolder id: String, like status: FileStatus? = nil
    ) throws -> RemoteItem {
        guard link?.isUploadOnly != true else { throw Self.uploadOnly }
        let create = API.CreateFolder {
            ($0.name, $0.parent, $0.modified) = (name, id, status?.modified)
            $0.mode = status.map { API.Mode($0.permissions) }
        }
        return RemoteItem(try call(create))
    }

    /// Sends a request that changes an item. Returns nil if the user can no longer see the item.
    @discardableResult
    package func change<Operation: APIOperation>(_ operation: Operation) throws -> API.Item?
    where Operation.Output == API.Item {
        let response = try send(operation)
        return response.status == 204 ? nil : try Self.output(API.Item.self, of: response)
    }
}

extension APIClient.Refused {
    static let malformed = Self(
        status: 200, code: "malformed",
        description: "unexpected answer; check that the address is that of a Cairn server")

    /// Reads the `error` member of an answer. Advice for callers of the API is replaced by advice
    /// for users of the command line.
    init(_ error: JSONValue?, status: Int) {
        let code = error?["code"]?.string ?? "http_\(status)"
        let description =
            switch code {
            case "unauthorized":
                "your login or token is invalid or has expired; run `cairn login`"
            case "no_leader":
                "the cluster has no quorum: a majority of its nodes must be running and connected; "
                    + "an administrator can check with `cairn admin status`"
            default: error?["message"]?.string ?? "the server answered with status \(status)"
            }
        self.init(status: status, code: code, description: description)
    }
}
