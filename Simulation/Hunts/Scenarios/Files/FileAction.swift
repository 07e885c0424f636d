internal import Cluster
internal import Crypto
internal import Files
internal import Identity
internal import KeyValue
internal import Replication
internal import Schema
internal import World

/// One thing that a simulated user does. It calls only the file service methods that the real API
/// handlers call.
enum FileAction: Sendable {
    typealias Content = UploadHistory.Content
    typealias Version = UploadHistory.Version

    case save(UploadRequest.Target, Content, isResumable: Bool)
    /// Begins a resumable upload, sends its chunks, and cancels it.
    case abandon(UploadRequest.Target, Content)
    case read(Version, Range<Int>)
    /// Downloads the current version.
    case download(ItemID)
    case delete(ItemID)
    /// A copy or a move puts the item into the root of the caller's own drive.
    case copy(ItemID)
    case move(ItemID)
    case restore(Version)
    case deleteVersion(Version)
    /// Creates the share, or re-enables it.
    case open(AccessHistory.Entry)
    /// Revokes the share, or only disables its link.
    case close(AccessHistory.Entry, isFinal: Bool)
    /// Does the control group's work of giving a shard its first slots.
    case openSlots(UInt64, OpenSlots)

    enum Outcome {
        case saved(Version, byteCount: Int)
        case read(Version, [UInt8])
        case shared(ShareID, code: String?)
        case done
    }

    private static let chunkByteCount = 4_000

    /// With `isHasty`, a resumable upload is completed without its chunks, as a faulty client might.
    func perform(on gateway: FileGateway, for caller: Caller, isHasty: Bool) async throws -> Outcome
    {
        let (files, home) = (gateway.files, ItemID.root(of: caller.drive))
        switch self {
        case .save(let target, let content, let isResumable):
            let file =
                if isResumable, content.byteCount > 0 {
                    try await Self.saveResumably(content, to: target, files, caller, isHasty)
                } else {
                    try await Self.save(content, to: target, files, caller)
                }
            return .saved(Version(file.id, file.version), byteCount: content.byteCount)
        case .abandon(let target, let content):
            let upload = try await Self.send(content, to: target, files, caller, isHasty)
            try await files.cancelUpload(upload.id, for: caller)
        case .read(let version, let range):
            let content = try await files.content(
                of: version.file, version: version.number, for: caller)
            let wanted = UInt64(range.lowerBound)..<UInt64(range.upperBound)
            return try await Self.download(content, wanted, files, caller)
        case .download(let file):
            return try await Self.download(files.content(of: file, for: caller), nil, files, caller)
        case .delete(let file):
            if isHasty {
                var first = caller
                first.request = caller.request?.part(1)
                try await files.trash(file, for: first)
            }
            try await files.delete(file, for: caller)
        case .copy(let file):
            return try await Self.finish(files.copy(file, to: home, for: caller), files, caller)
        case .move(let file):
            let transfer = try await files.moveToAnotherDrive(
                file, ItemUpdate(parent: home), for: caller)
            return try await Self.finish(transfer, files, caller)
        case .restore(let version):
            return Self.saved(
                try await files.restoreVersion(version.number, of: version.file, for: caller))
        case .deleteVersion(let version):
            try await files.deleteVersion(version.number, of: version.file, for: caller)
        case .open(let entry): return try await Self.open(entry, files, caller)
        case .close(let entry, let isFinal):
            guard let id = entry.id else { break }
            if isFinal {
                try await files.revokeShare(id, for: caller)
            } else {
                _ = try await files.updateShare(id, ShareSettings(isDisabled: true), for: caller)
            }
        case .openSlots(let group, let open):
            _ = try await gateway.groups.command(
                group: group, encoded(DriveCommand(body: .openSlots(open))),
                until: gateway.lane.clock.now() + .seconds(3))
        }
        return .done
    }

    private static func open(_ entry: AccessHistory.Entry, _ files: Files, _ caller: Caller)
        async throws -> Outcome
    {
        if let account = entry.account {
            let shares = try await files.share(
                entry.file, with: [SimulatedAccounts.name(of: account)], as: entry.role, for: caller
            )
            return .shared(shares[0].id, code: nil)
        }
        if let id = entry.id {
            _ = try await files.updateShare(id, ShareSettings(isDisabled: false), for: caller)
            return .shared(id, code: entry.code)
        }
        let link = try await files.createLink(
            to: entry.file, ShareSettings(access: .role(entry.role)), for: caller)
        return .shared(link.share.id, code: link.code)
    }

    private static func save(
        _ content: Content, to target: UploadRequest.Target, _ files: Files, _ caller: Caller
    ) async throws -> SavedFile {
        var request = UploadRequest(target)
        // Sometimes omit the file's size, as some real clients do.
        request.byteCount = content.seed % 3 == 0 ? nil : content.byteCount
        return try await files.upload(request, from: InMemoryByteSource(content.bytes), for: caller)
    }

    private static func saveResumably(
        _ content: Content, to target: UploadRequest.Target, _ files: Files, _ caller: Caller,
        _ isHasty: Bool
    ) async throws -> SavedFile {
        let upload = try await send(content, to: target, files, caller, isHasty)
        var completion = UploadCompletion(chunks: upload.hashes)
        while true {
            switch try await files.completeUpload(upload.id, completion, for: caller) {
            case .saved(let file): return file
            case .unfinished(let cursor): completion.cursor = cursor
            }
        }
    }

    /// Begins a resumable upload, and sends the chunks that it lacks.
    private static func send(
        _ content: Content, to target: UploadRequest.Target, _ files: Files, _ caller: Caller,
        _ isHasty: Bool
    ) async throws -> (id: UploadID, hashes: [Digest]) {
        let bytes = content.bytes
        let parts = stride(from: 0, to: bytes.count, by: chunkByteCount).map {
            Array(bytes[$0...].prefix(chunkByteCount))
        }
        let hashes = parts.map { part in unsafe SHA256.digest(of: part.span.bytes) }
        var request = UploadRequest(target)
        request.byteCount = bytes.count
        let upload = try await files.beginUpload(
            of: request, chunks: DeclaredChunks(hashes, byteCounts: parts.map(\.count)), for: caller
        )
        if !isHasty, parts.count > 1, bytes.count % 2 == 0, upload.missing.count == parts.count {
            try await files.receive(
                chunks: parts.indices, onPage: 0, of: upload.id, from: InMemoryByteSource(bytes),
                for: caller)
            return (upload.id, hashes)
        }
        for (part, hash) in zip(parts, hashes) where upload.missing.contains(hash) && !isHasty {
            try await files.receive(
                chunk: hash, of: upload.id, from: InMemoryByteSource(part), for: caller)
        }
        return (upload.id, hashes)
    }

    private static func download(
        _ content: FileContent, _ range: Range<UInt64>?, _ files: Files, _ caller: Caller
    ) async throws -> Outcome {
        var bytes: [UInt8] = []
        try await files.download(content, range, for: caller).read { buffer, part in
            bytes += buffer.withBytes { [UInt8](copying: $0.extracting(part)) }
        }
        return .read(Version(content.id, content.version), bytes)
    }

    private static func finish(_ transfer: Transfer, _ files: Files, _ caller: Caller) async throws
        -> Outcome
    {
        var transfer = transfer
        while true {
            switch transfer.status {
            case .complete(let item): return saved(item)
            case .running(let token):
                transfer = try await files.continueTransfer(token, for: caller)
            }
        }
    }

    private static func saved(_ item: Item) -> Outcome {
        .saved(Version(item.id, item.file?.version ?? 0), byteCount: Int(item.file?.byteCount ?? 0))
    }
}

extension FileAction: CustomStringConvertible {
    var description: String {
        switch self {
        case .save(let target, let content, let isResumable):
            "save \(content.byteCount) bytes as \(target)\(isResumable ? ", resumably" : "")"
        case .abandon(let target, let content): "abandon \(content.byteCount) bytes for \(target)"
        case .read(let version, let range): "read \(range) of \(version)"
        case .download(let file): "download \(file)"
        case .delete(let file): "delete \(file)"
        case .copy(let file): "copy \(file)"
        case .move(let file): "move \(file)"
        case .restore(let version): "restore \(version)"
        case .deleteVersion(let version): "delete \(version)"
        case .open(let entry): "share \(entry)"
        case .close(let entry, let isFinal): "\(isFinal ? "revoke" : "disable") \(entry)"
        case .openSlots(let group, _): "open the slots of group \(group)"
        }
    }
}
