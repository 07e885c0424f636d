internal import APIModel
internal import Crypto
internal import JSON
internal import World

/// One version of a file in the cluster.
struct RemoteFile: Sendable {
    /// Files up to this size are always compared by content, which costs little more than `stat`.
    private static let alwaysComparedByteCountMax = 16 << 10

    let id: String
    let version: Int
    let byteCount: Int
    let modified: WallTime
    /// When the cluster saved this version. Unlike `modified`, no client can set it.
    private let saved: WallTime?
    let etag: String
    /// Nil if the file was uploaded in chunks by a client that stated no checksum.
    let checksum: Digest?
    /// The permission bits as the API writes them.
    let mode: UInt32?

    /// Set for a file in a vault. Its size is that of the plaintext, and it has no checksum.
    private(set) var encrypted: RemoteItem?

    init(_ item: RemoteItem) throws {
        if let damage = item.vault?.damage { throw damage }
        let file = item.metadata
        try self.init(
            id: file.id, version: file.version, byteCount: file.size, modified: file.modified,
            saved: file.versionCreated, etag: file.etag, checksum: file.checksum,
            mode: file.mode?.bits)
        if item.vault != nil { encrypted = item }
    }

    /// Reads an entry of a file's list of versions.
    init(version json: JSONValue, of id: String) throws {
        let hex = json["checksum"]?.string
        let checksum = hex.flatMap { Digest(hex: $0) }
        guard hex == nil || checksum != nil else { throw APIClient.Refused.malformed }
        try self.init(
            id: id, version: json["version_id"]?.string.flatMap { Int($0) },
            byteCount: json["size"]?.integer,
            modified: json["client_modified_at"]?.string.flatMap { WallTime(text: $0) }, saved: nil,
            etag: json["etag"]?.string, checksum: checksum,
            mode: json["mode"]?.string.flatMap { UInt32($0, radix: 8) })
    }

    private init(
        id: String, version: Int?, byteCount: Int?, modified: WallTime?, saved: WallTime?,
        etag: String?, checksum: Digest?, mode: UInt32?
    ) throws {
        guard let version, let modified, let byteCount, (0..<1 << 50).contains(byteCount), let etag,
            etag.utf8.allSatisfy({ (33...126).contains($0) })
        else { throw APIClient.Refused.malformed }
        (self.id, self.version, self.byteCount, self.etag) = (id, version, byteCount, etag)
        (self.modified, self.saved, self.checksum, self.mode) = (modified, saved, checksum, mode)
    }

    /// Whether an upload can skip the local file without reading it.
    ///
    /// Tag editors and encrypted containers keep size and mtime, and a file renamed to this path
    /// may match both too. The ctime reveals such changes: it is later than both the mtime and the
    /// time when this version was saved.
    func isEvidentCopy(of local: FileStatus) -> Bool {
        guard hasSizeAndTime(of: local) else { return false }
        return local.changed == local.modified || saved.map { local.changed < $0 } == true
    }

    /// Whether a download can skip this version without reading the local file. A version that is
    /// newer than the local file may have the same size and mtime but different content.
    func isEvidentOriginal(of local: FileStatus) -> Bool {
        hasSizeAndTime(of: local) && saved.map { $0 < local.changed } == true
    }

    /// Whether the local file's size and mtime prove it equal to this version. An mtime in whole
    /// seconds doesn't: the file may have been written twice in that second. Neither does that of a
    /// small file, because many are written in one clock tick.
    private func hasSizeAndTime(of local: FileStatus) -> Bool {
        local.byteCount == byteCount && local.modified == modified && !modified.isWholeSecond
            && byteCount > Self.alwaysComparedByteCountMax
    }
}

extension APIClient {
    /// Passes the file's bytes to `sink`, which returns false to abort. Throws at the end if they
    /// don't match the checksum.
    package func download(_ item: RemoteItem, _ sink: @escaping ([UInt8]) -> Bool) throws {
        let file = try RemoteFile(item)
        var hasher = SHA256()
        try download(file, from: 0) { bytes in
            hasher.update(array: bytes)
            guard sink(bytes) else { throw TransferError("cannot write the output") }
        }
        if let checksum = file.checksum, hasher.finish() != checksum { throw RemoteFile.damaged }
    }

    /// Passes the bytes from `start` up to `limit`, or to the end, to `sink`. If the connection
    /// breaks, another gateway resumes.
    func download(
        _ file: RemoteFile, from start: Int, upTo limit: Int? = nil,
        _ sink: @escaping ([UInt8]) throws -> Void
    ) throws {
        if let item = file.encrypted {
            precondition(start == 0 && limit == nil, "a file of a vault is downloaded whole")
            return try download(decrypting: item, sink)
        }
        try download(from: start, upTo: limit, of: file.byteCount, sink) { range in
            API.DownloadFile {
                ($0.id, $0.version, $0.range, $0.mayCompress) = (file.id, file.version, range, true)
            }
        }
    }

    /// Downloads with any operation. `request` gets the value of its `Range` header.
    func download(
        from start: Int = 0, upTo limit: Int? = nil, of byteCount: Int,
        _ sink: @escaping ([UInt8]) throws -> Void, request: (String?) -> any APIOperation
    ) throws {
        let end = limit ?? byteCount
        let last = limit.map { "\($0 - 1)" } ?? ""
        var position = start
        var attemptCount = 0
        var sinkError: (any Error)?
        func take(_ bytes: [UInt8]) -> Bool {
            do {
                guard bytes.count <= end - position else {
                    throw TransferError("the server sent more bytes than the file has")
                }
                try sink(bytes)
                position += bytes.count
            } catch { sinkError = error }
            return sinkError == nil
        }
        while position < end {
            let before = position
            do {
                let range = position == 0 && limit == nil ? nil : "bytes=\(position)-\(last)"
                _ = try send(request(range), to: take)
                guard position > before else {
                    throw HTTPConnection.Failure(
                        kind: .broken, description: "the server sent fewer bytes than the file has")
                }
            } catch let error as HTTPConnection.Failure {
                if let sinkError { throw sinkError }
                attemptCount = position > before ? 0 : attemptCount + 1
                guard error.kind == .broken || error.kind == .timedOut, attemptCount < 8 else {
                    throw error
                }
                nextGateway()
            }
        }
    }
}

extension RemoteFile {
    static let damaged = TransferError(
        "the downloaded bytes don't match the file's checksum; "
            + "try again, and tell the administrator if it happens again")
}
