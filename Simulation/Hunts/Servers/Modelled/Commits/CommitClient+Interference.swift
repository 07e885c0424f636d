internal import Assembly
internal import Cluster
internal import Crypto
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import VirtualWorld

// What the clients do beside random commits.
extension CommitClient {
    /// Changes rights, the quota or the tree through the ordinary requests, as the owner.
    func interfere() async throws {
        let (root, top) = (team.root, ItemID.root(of: team.drive))
        let item = pick(items(below: root.number)).map(team.id)
        let outside = items(below: 1).filter {
            team.model?.way(up: $0).contains(root.number) == false
                && $0 != team.secrets[account]?.id.number
        }
        let grant = team.model?.items[root.number]?.grants.first
        if isQuotaLow, random.chance(0.5) { return try await setQuota(isLow: false) }
        if grant?.role != .editor, random.chance(0.6) { return try await share(root, as: .editor) }
        switch (Int.random(in: 0..<13, using: &random), item) {
        case (0, _):
            try await setQuota(isLow: true)
            _ = try await commit(drawCreations(), at: knownCursor())
        case (1, _): try await share(root, as: pick([.viewer, .viewer, .denied])!)
        case (2...4, let item?): try await share(item, as: pick([.denied, .viewer, .editor])!)
        case (5...6, let item?): try await move(item, to: top)
        case (7...9, _):
            guard let number = pick(outside) else { return }
            try await move(team.id(number), to: drawFolder())
        case (10, let item?): try await call { try await $0.files.delete(item, for: $1) }
        case (11, let item?): try await call { try await $0.files.trash(item, for: $1) }
        default:
            guard let id = pick(items(below: 2)).map(team.id) else { return }
            _ = try await call { try await $0.files.restore(id, for: $1) }
        }
    }

    private func share(_ item: ItemID, as role: Role) async throws {
        _ = try await call {
            try await $0.files.sharing.share(item, with: ["member"], as: role, for: $1)
        }
    }

    private func move(_ item: ItemID, to parent: ItemID) async throws {
        count += 1
        let update = ItemUpdate(name: "moved \(count)", parent: parent)
        _ = try await call { try await $0.files.update(item, update, for: $1) }
    }

    /// A low quota has room for only some of a commit's contents.
    private func setQuota(isLow: Bool) async throws {
        guard let model = team.model else { return }
        let low = model.byteCountUsed + model.byteCountOfMetadata + pick([0, 100, 300, 1_000])!
        isQuotaLow = true
        try await call { [drive = team.drive] in
            let set = SetQuota(drive: drive.rawValue, byteCountMax: isLow ? low : $1.quota)
            _ = try await $0.running.node.replicas.client.command(
                drive: set.drive, .setQuota(set), until: $0.running.deadline)
        }
        isQuotaLow = isLow
    }

    /// Tries to trash a folder with a cursor that is behind an item in it, though its head is not.
    func trashUnseenItem() async throws {
        let (cursor, setBackCount) = (try await knownCursor(isFresh: true), team.setBackCount)
        count += 1
        let (folder, child, page) = try await call { [root = team.root, count] gateway, caller in
            let files = gateway.files
            let folder = try await files.createFolder("new \(count)", in: root, for: caller).id
            let child = try await files.createFolder("unseen", in: folder, for: caller).id
            let page = try await files.changes(below: root, since: cursor, limit: 1, for: caller)
            return (folder, child.number, page)
        }
        guard page.hasMore, page.items.first?.id.number != child,
            let revision = team.model?.items[folder.number]?.revision
        else { return }
        let change = DrawnChange(item: folder, revision: revision)
        guard case .success? = try await commit([change], at: page.cursor)?.first,
            setBackCount == team.setBackCount, team.model?.items[child]?.parent == folder.number
        else { return }
        team.fail(account, "folder \(folder.number) is trashed with an item that wasn't seen")
    }

    /// Sends a request that must fail, or cancels the uploads that this client has left.
    func sendInvalidRequest() async throws {
        let (root, cursor) = (team.root, try await knownCursor())
        let choice = Int.random(in: 0..<5, using: &random)
        let changes = [DrawnChange(item: root, revision: 0).conditional]
        let (nowhere, kept) = (team.id(15), team.uploads[account]?.id)
        count += 1
        try await call(key: choice == 0 ? nil : "invalid \(count)") { gateway, caller in
            let files = gateway.files
            switch choice {
            case 0, 1:
                let changes = choice == 0 ? changes : []
                _ = try await files.commit(changes, in: root, cursor: cursor, for: caller)
            case 2:
                _ = try await files.beginUpload(
                    forCommitIn: nowhere, replacing: nil, byteCount: 0,
                    digest: Digest(bytes: .init { _ in 0 }), chunks: DeclaredChunks([]), for: caller
                )
            default:
                _ = try await files.cancelUploads(
                    forCommitsIn: root, except: kept.map { [$0] } ?? [], for: caller)
            }
        }
        if choice <= 2 { team.fail(account, "invalid request \(choice) is served") }
    }
}
