internal import Chunking
internal import Crypto
internal import Reconcile
internal import Sync
internal import VirtualWorld
internal import World

extension ModelServer {
    typealias Content = (bytes: [UInt8], chunks: [ChunkInfo])

    private struct Request {
        let key: String
        let position: Int
        let device: SyncDevice
        /// The state before the current group of joined changes, to which revisions refer.
        var before: State?
    }

    func commit(_ changes: [ServerChange], key: String, cursor: String, by device: SyncDevice)
        throws -> [ChangeOutcome]
    {
        var request = Request(key: key, position: try position(of: cursor), device: device)
        forgetOldKeys()
        if let known = state.keys[key] {
            guard let outcomes = known.outcomes else {
                throw ServerError(.invalid, "the key is used up")
            }
            return outcomes
        }
        guard changes.count <= SyncLimits.batchCountMax else {
            throw ServerError(.invalid, "the commit has too many changes")
        }
        var outcomes: [ChangeOutcome] = []
        while outcomes.count < changes.count {
            let rest = changes[outcomes.count...]
            if !outcomes.isEmpty, random.chance(interruptionRate) {
                outcomes += rest.map { _ in .refused(ServerError(.unavailable, "interrupted")) }
                break
            }
            let group = [rest.first!] + rest.dropFirst().prefix(while: \.isJoined)
            request.before = group.count > 1 ? state : nil
            do {
                outcomes += try group.map { change throws(ServerError) in
                    .applied(try apply(change.action, request))
                }
            } catch {
                state = request.before ?? state
                outcomes += group.map { _ in .refused(error) }
            }
        }
        state.keys[key] = (outcomes, simulator.time)
        return outcomes
    }

    func outcomes(ofCommit key: String, cursor: String) throws -> [ChangeOutcome]? {
        _ = try position(of: cursor)
        forgetOldKeys()
        if state.keys[key] == nil { state.keys[key] = (nil, simulator.time) }
        return state.keys[key]!.outcomes
    }

    func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) throws -> PendingUpload {
        try requireEditor(on: [id ?? Self.root])
        try checkQuota(adding: chunks.reduce(0) { $0 + $1.byteCount }, replacing: id)
        var known: [ChunkInfo: [UInt8]] = [:]
        if let id, isInside(id), let version = state.items[id]!.versions.last {
            var rest = version.bytes[...]
            for chunk in version.chunks {
                known[chunk] = Array(rest.prefix(chunk.byteCount))
                rest = rest.dropFirst(chunk.byteCount)
            }
        }
        uploadCount += 1
        uploads["upload \(uploadCount)"] = chunks.map { ($0, known[$0]) }
        return PendingUpload(
            id: "upload \(uploadCount)", missing: chunks.indices.filter { known[chunks[$0]] == nil }
        )
    }

    func uploadChunk(_ bytes: [UInt8], at index: Int, of upload: String) throws {
        guard let chunks = uploads[upload] else { throw ServerError(.notFound, "no such upload") }
        guard chunks.indices.contains(index),
            [chunks[index].chunk] == Self.content(of: bytes).chunks
        else { throw ServerError(.invalid, "the chunk doesn't match its hash") }
        receivedByteCount += bytes.count
        uploads[upload]![index].bytes = bytes
    }

    static func content(of bytes: [UInt8]) -> Content {
        let chunk = ChunkInfo(hash: SyncItem.Content(of: bytes).digest, byteCount: bytes.count)
        return (bytes, bytes.isEmpty ? [] : [chunk])
    }

    func store(
        _ target: SyncItem, _ content: Content?, as id: SyncID, by device: SyncDevice, key: String?
    ) {
        var item = state.items[id] ?? Item(state: target)
        item.state = target
        item.isTrashed = false
        item.revision = UInt64(state.log.count + 1)
        if let (bytes, chunks) = content {
            let info = ServerVersion(
                number: (item.versions.last?.info.number ?? 0) + 1,
                content: SyncItem.Content(digest: Digest(ofChunks: chunks), byteCount: bytes.count),
                saved: now, device: device)
            item.versions.append(Version(bytes: bytes, chunks: chunks, info: info))
            if key != nil { onSave(bytes) }
        }
        item.state.content = item.versions.last?.info.content ?? .empty
        if target.kind == .folder { item.state.modified = WallTime(nanosecondsSince1970: 0) }
        state.items[id] = item
        record(id, key: key)
    }

    private func apply(_ action: ServerChange.Action, _ request: Request) throws(ServerError)
        -> ServerItem?
    {
        switch action {
        case .create(let target, let source, let restoring):
            guard (source == nil) == (target.kind == .folder) else {
                throw ServerError(.invalid, "only folders have no content")
            }
            if let restoring, isInside(restoring), target.kind != .folder {
                throw ServerError(.conflict, "the file isn't in the trash")
            }
            if let restoring, state.items[restoring] != nil, role(on: restoring) == .hidden {
                throw ServerError(.forbidden, "you have lost access to it")
            }
            try check(target.place, for: nil)
            let content = try content(from: source, replacing: nil)
            if let bytes = content?.bytes, !bytes.isEmpty,
                state.items.contains(where: {
                    $1.versions.last?.bytes == bytes && role(on: $0) == .hidden
                })
            {
                onRepublish(request.device.id, target.place.name, bytes)
            }
            let restored = restoring.flatMap { isRestorable($0, as: target.kind) ? $0 : nil }
            let id = restored ?? SyncID(state.nextID)
            state.nextID += 1
            store(target, content, as: id, by: request.device, key: request.key)
            return item(id)
        case .update(let id, let revision, let target, let source):
            try check(id, isAt: revision, request)
            guard state.items[id]!.state.kind == target.kind,
                target.kind != .folder || source == nil
            else { throw ServerError(.invalid, "an item keeps its kind") }
            let place = state.items[id]!.state.place
            try requireEditor(on: [id] + (place == target.place ? [] : ids(below: id)))
            if place != target.place { try check(target.place, for: id) }
            try checkUnlocked(id)
            let content = try content(from: source, replacing: id)
            store(target, content, as: id, by: request.device, key: request.key)
            if hasRoles, target.kind == .folder, place.parent != target.place.parent { relist(id) }
            return item(id)
        case .trash(let id, let revision):
            try check(id, isAt: revision, request)
            let unseen = state.log[request.position...].filter { $0.key != request.key }
            guard !unseen.contains(where: { $0.folders.contains(id) }) else {
                throw ServerError(.conflict, "something in the folder has changed")
            }
            try requireEditor(on: [id] + ids(below: id))
            try checkUnlocked(id)
            state.items[id]!.isTrashed = true
            record(id, key: request.key)
            return nil
        }
    }

    private func requireEditor(on ids: [SyncID]) throws(ServerError) {
        guard ids.contains(where: { role(on: $0) != .editor }) else { return }
        throw ServerError(.forbidden, "you may not change it")
    }

    private func checkUnlocked(_ id: SyncID) throws(ServerError) {
        guard lockedNames.contains(state.items[id]!.state.place.name) else { return }
        throw ServerError(.locked, "a WebDAV client has locked it; try again later")
    }

    private func isRestorable(_ id: SyncID, as kind: SyncItem.Kind) -> Bool {
        kind != .folder && state.items[id]?.state.kind == kind && isInTrash(id)
    }

    private func check(_ id: SyncID, isAt revision: UInt64, _ request: Request) throws(ServerError)
    {
        guard isInside(id), (request.before ?? state).items[id]?.revision == revision else {
            throw ServerError(.conflict, "the item has changed")
        }
    }

    private func check(_ place: SyncItem.Place, for id: SyncID?) throws(ServerError) {
        guard FolderPath.isValid(name: place.name.utf8), place.name.utf8.count <= 255 else {
            throw ServerError(.invalid, "the name isn't allowed")
        }
        guard place.parent == Self.root || isInside(place.parent),
            state.items[place.parent]!.state.kind == .folder
        else { throw ServerError(.conflict, "the folder is gone") }
        try requireEditor(on: [place.parent])
        let lineage = [place.parent] + folders(above: place.parent)
        guard lineage.count < 50 else { throw ServerError(.invalid, "the path is too deep") }
        guard !lineage.contains(where: { $0 == id }) else {
            throw ServerError(.conflict, "a folder can't move into itself")
        }
        let isTaken = state.items.contains { $1.state.place == place && !$1.isTrashed && $0 != id }
        guard !isTaken else { throw ServerError(.conflict, "the name is taken") }
    }

    private func content(from source: ContentSource?, replacing id: SyncID?) throws(ServerError)
        -> Content?
    {
        let content: Content
        switch source {
        case nil: return nil
        case .bytes(let bytes, let checksum):
            guard bytes.count <= SyncLimits.smallByteCountMax else {
                throw ServerError(.invalid, "the content needs an upload")
            }
            receivedByteCount += bytes.count
            if let checksum, checksum != SyncItem.Content(of: bytes).digest {
                throw ServerError(.unavailable, "the content doesn't match its checksum")
            }
            content = Self.content(of: bytes)
        case .upload(let upload):
            guard let chunks = uploads[upload], chunks.allSatisfy({ $0.bytes != nil }) else {
                throw ServerError(.notFound, "the upload is gone or incomplete")
            }
            content = (chunks.flatMap { $0.bytes! }, chunks.map(\.chunk))
        case .version(let id, let number):
            let version = try version(number, of: id, orInTrash: true)
            content = (version.bytes, version.chunks)
        }
        try checkQuota(adding: content.bytes.count, replacing: id)
        return content
    }

    private func checkQuota(adding byteCount: Int, replacing id: SyncID?) throws(ServerError) {
        guard quota < .max else { return }
        let others = ids(below: Self.root).filter { $0 != id }
        guard others.reduce(byteCount, { $0 + state.items[$1]!.state.content.byteCount }) <= quota
        else { throw ServerError(.noSpace, "the quota is full") }
    }

    private func forgetOldKeys() {
        state.keys = state.keys.filter { simulator.time - $0.value.time < SyncLimits.keyLifetime }
    }
}
