internal import APIModel
internal import Coding
internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import JSON

// Handlers with which sync clients read a folder.
extension RESTService {
    static let subtreeRoutes = [
        Route(getSubtree), Route(listDeletedFiles), Route(responding: watchFolders),
        Route(responding: fetchFiles),
    ]

    /// Smaller parts of a fetch are joined, so that each doesn't cost a write.
    private static let fetchWriteByteCount = 256 << 10

    private func getSubtree(_ input: API.GetSubtree, _ call: APICall) async throws -> API.Subtree {
        let page = try await files.subtree(
            of: call.item(input.folder), page: input.page?.nonEmpty, limit: input.limit,
            isShallow: input.isShallow == true, for: call.caller)
        call.bodyMemory = page.memory
        return API.Subtree {
            $0.root = API.SyncedItem(page.root)
            $0.items = page.items.map { API.SyncedItem($0) }
            $0.nextPage = page.nextPage
            $0.cursor = page.cursor
        }
    }

    func listChanges(below id: String, _ input: API.ListChanges, _ call: APICall) async throws
        -> Response
    {
        let (folder, selection) = (try call.item(id), input.selection)
        guard let cursor = selection.cursor?.nonEmpty, selection.since == nil,
            selection.drive == nil
        else {
            throw HTTPError(
                status: 400, code: "bad_query",
                message:
                    "`folder` needs a `cursor` from sync/tree, and takes no `since` or `drive`",
                details: ["field": "cursor"])
        }
        if let device = try hexadecimal(selection.device, "device_id") {
            try await files.recordSync(of: device, in: folder, at: cursor, for: call.caller)
        }
        let wait = input.wait ?? 0
        if wait > 0 { call.releaseRequestSlot() }
        let (caller, renewal) = (call.caller, try renewal(of: call))
        @Sendable func changes(within seconds: Int) async throws -> API.Changes {
            let page = try await files.changes(
                below: folder, since: cursor, limit: selection.limit, wait: .seconds(seconds),
                for: caller, renewal: renewal)
            return API.Changes {
                $0.root = API.SyncedItem(page.root)
                $0.items = page.items.map { API.SyncedItem($0) }
                $0.gone = page.gone.map(\.description)
                $0.relist = page.relist.map(\.description)
                $0.cursor = page.cursor
                $0.hasMore = page.hasMore
            }
        }
        guard wait > 0, input.keepsAlive == true else {
            return .json(try await changes(within: wait))
        }
        // A stream can't change its status, so a first read reports the errors.
        let first = try await changes(within: 0)
        guard first.items?.isEmpty == true, first.gone == [], first.relist == [], !first.hasMore
        else { return .json(first) }
        return Self.keptAlive { (try? await changes(within: wait)) ?? first }
    }

    /// A JSON response that begins with a space for every two seconds that `answer` takes.
    private static func keptAlive(_ answer: @escaping @Sendable () async -> any APIValue)
        -> Response
    {
        let headers = [
            HeaderField("Content-Type", "application/json"),
            HeaderField("Cache-Control", "no-store"),
            // Otherwise nginx holds the spaces back.
            HeaderField("X-Accel-Buffering", "no"),
        ]
        return .stream(headers: headers) { writer in
            try await withThrowingTaskGroup(of: (any APIValue)?.self) { tasks in
                defer { tasks.cancelAll() }
                tasks.addTask { await answer() }
                while true {
                    tasks.addTask {
                        try await Task.sleep(for: .seconds(2))
                        return nil
                    }
                    if case let value?? = try await tasks.next() {
                        return try await writer.write(Array(value.json.text.utf8))
                    }
                    try await writer.write([UInt8(ascii: " ")])
                }
            }
        }
    }

    private func listDeletedFiles(_ input: API.ListDeletedFiles, _ call: APICall) async throws
        -> API.ResultPage<API.DeletedFile>
    {
        let page = try await files.deletedFiles(
            below: call.item(input.folder), PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { file in
            API.DeletedFile {
                ($0.size, $0.fingerprints) = (Int(clamping: file.byteCount), file.fingerprints)
            }
        }
    }

    private func watchFolders(_ input: API.WatchFolders, _ call: APICall) async throws -> Response {
        let ids = try input.folders.map { try call.item($0.id) }
        let cursors = Dictionary(zip(ids, input.folders.map(\.cursor))) { first, _ in first }
        if input.wait > 0 {
            call.releaseRequestSlot()
            // The client's transfers need its share of memory. The limit on watchers bounds this one.
            call.bodyMemory = nil
        }
        let (caller, renewal) = (call.caller, try renewal(of: call))
        @Sendable func news(within seconds: Int) async throws -> API.WatchedFolders {
            let found = try await files.watch(
                cursors, shareList: input.shareList, wait: .seconds(seconds), for: caller,
                renewal: renewal)
            return API.WatchedFolders {
                ($0.name, $0.shareList) = (found.name, found.fingerprint)
                $0.shares = found.shares.map { share in
                    API.TreeShare { ($0.id, $0.name) = (share.id.description, share.name) }
                }
                $0.changed = zip(ids, input.folders).filter { found.changed.contains($0.0) }.map(
                    \.1.id)
            }
        }
        guard input.wait > 0, input.keepsAlive == true else {
            return .json(try await news(within: input.wait))
        }
        let first = try await news(within: 0)
        guard first.changed.isEmpty, first.shareList == input.shareList else { return .json(first) }
        return Self.keptAlive { (try? await news(within: input.wait)) ?? first }
    }

    private func fetchFiles(_ input: API.FetchFiles, _ call: APICall) async throws -> Response {
        let ranges = try input.ranges.map {
            FileRange(
                file: try call.item($0.id), version: UInt64($0.version),
                range: UInt64($0.offset)..<(UInt64($0.offset) + UInt64($0.size)), digest: $0.digest)
        }
        // The body's memory is released first, because requests that hold a part of a share while
        // they wait for more could block each other.
        call.bodyMemory = nil
        let fetched = try await files.fetch(ranges, for: call.caller)
        let parts = fetched.results.map(Self.part).map { status, bytes in
            (head: API.FetchHeader(status: status, byteCount: bytes.count).bytes, content: bytes)
        }
        let headers = [
            HeaderField("Content-Type", "application/octet-stream"),
            HeaderField("X-Content-Type-Options", "nosniff"),
            HeaderField("Cache-Control", "no-store"),
        ]
        if call.request.acceptedEncoding == .zstd,
            let body = try await files.compressed(parts, for: call.caller)
        {
            return .stream(
                headers: headers + HeaderField.encoded(.zstd), byteCount: body.bytes.count
            ) { writer in
                try await writer.write(body.bytes)
                withExtendedLifetime(body) {}
            }
        }
        let byteCount = parts.reduce(0) { $0 + $1.head.count + $1.content.count }
        return .stream(headers: headers, byteCount: byteCount) { writer in
            defer { withExtendedLifetime(fetched) {} }
            var pending: [UInt8] = []
            for (head, bytes) in parts {
                pending += head
                let isLarge = bytes.count >= Self.fetchWriteByteCount
                if !isLarge { pending += bytes }
                guard isLarge || pending.count >= Self.fetchWriteByteCount else { continue }
                try await writer.write(pending)
                pending = []
                if isLarge { try await writer.write(bytes) }
            }
            if !pending.isEmpty { try await writer.write(pending) }
        }
    }

    private static func part(_ result: Result<[UInt8], ServiceError>) -> (
        status: Int, bytes: [UInt8]
    ) {
        switch result {
        case .success(let bytes): return (200, bytes)
        case .failure(let error):
            let response = API.ErrorResponse {
                ($0.error.code, $0.error.message) = (error.code, error.description)
            }
            return (error.kind.status, Array(response.json.text.utf8))
        }
    }
}

extension API.SyncedItem {
    init(_ item: SyncedItem) {
        self.init()
        id = item.id.description
        parent = item.parent.description
        name = item.name
        kind =
            switch item.kind {
            case .file: .file
            case .folder: .folder
            case .symlink: .symlink
            }
        revision = Int(clamping: item.revision)
        mode = API.Mode(item.mode)
        modified = item.modified
        if item.kind != .folder {
            version = Int(clamping: item.version)
            saved = item.saved
            size = Int(clamping: item.byteCount)
            digest = item.digest
        }
        isReadOnly = item.isWritable ? nil : true
        driveHides = item.driveHides ? true : nil
    }
}
