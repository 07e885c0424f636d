internal import Backup
internal import Coding
internal import Crypto
internal import Glibc
internal import Outbound
internal import Platform
internal import Storage
internal import Synchronization
internal import World
internal import XML

/// The S3 requests that an archive and the cold store need, with retries. Its calls block.
///
/// Only the store's own `NoSuchKey` becomes `notFound`. No failure becomes an error of a disk,
/// because the archive would take that for damage.
///
/// A node runs many requests at once, so a store's answers must not be able to fill its memory.
final class S3Client: Sendable {
    /// Ties a request to the archive's lock, or to a deadline.
    protocol Fence: Sendable {
        /// Throws if the request must not begin or continue.
        func check() throws(FileError)
        /// Called if the request got no answer, so that the store may still perform it.
        func noteUnanswered()
    }

    private struct Request {
        let method: String
        let name: String
        /// The parameters of a listing, sorted by name.
        var query: [(name: String, value: String)] = []
        var headers: [String] = []
        var body: [UInt8] = []
        var fence: (any Fence)?
        var responseByteCountMax = 1 << 20
    }

    let bucket: S3Bucket
    /// The latest date in the store's answers, in nanoseconds since 1970.
    let storeDate = Atomic<UInt64>(0)
    private let http: SignedHTTPClient

    private static let attemptCountMax = 4
    private static let pageCountMax = 100_000
    /// This has room for the largest chunk. The rare larger objects are read one at a time.
    static let objectByteCountMax = 17 << 20
    private static let largeObjectLock = Mutex(())
    /// Estimates what a caller needs to keep a listed name, beyond its bytes.
    private static let nameOverhead = 64
    private static let listLimits = XMLLimits(
        byteCountMax: 8 << 20, depthMax: 8, nodeCountMax: 100_000)

    init(_ bucket: S3Bucket) {
        self.bucket = bucket
        http = SignedHTTPClient(
            region: bucket.region, accessKey: bucket.credentials.accessKey,
            secret: bucket.credentials.secret, timeout: bucket.timeout)
    }

    func get(_ name: String) throws(FileError) -> [UInt8] {
        do throws(FileError) { return try get(name, upTo: Self.objectByteCountMax) } catch {
            // Only manifests and blobs grow with the cluster, and they are in folders.
            guard error.kind == Self.tooLarge, name.contains("/") else { throw error }
        }
        return try Self.largeObjectLock.withLock { _ throws(FileError) in
            let share = (ProcessMemory().byteCountMax ?? .max) / 8
            return try get(name, upTo: min(SealedBackupStore.byteCountMax + 2 << 20, share))
        }
    }

    func get(_ name: String, upTo limit: Int, fence: (any Fence)? = nil) throws(FileError)
        -> [UInt8]
    {
        let request = Request(method: "GET", name: name, fence: fence, responseByteCountMax: limit)
        return try send(request, "read") { $0.status == 200 ? $0.body : nil }
    }

    /// Returns nil if the object isn't there. The answer has no body that says why, so nothing may
    /// be deleted because of it.
    func byteCount(of name: String) throws(FileError) -> Int? {
        try send(Request(method: "HEAD", name: name), "find") { response -> Int?? in
            if response.status == 404 { return .some(nil) }
            guard response.status == 200, let count = response.contentLength else { return nil }
            return count
        }
    }

    func put(_ name: String, _ bytes: [UInt8], headers: [String] = [], fence: (any Fence)? = nil)
        throws(FileError)
    {
        try send(
            Request(method: "PUT", name: name, headers: headers, body: bytes, fence: fence), "write"
        ) {
            $0.status == 200 && $0.body.isEmpty ? () : nil
        }
    }

    func copy(_ name: String, to other: String, fence: (any Fence)?) throws(FileError) {
        let source = "x-amz-copy-source: /\(bucket.name)/\(bucket.prefix)\(name)"
        try send(Request(method: "PUT", name: other, headers: [source], fence: fence), "write") {
            $0.status == 200 && $0.document?.name.local == "CopyObjectResult" ? () : nil
        }
    }

    func delete(_ name: String, fence: (any Fence)? = nil) throws(FileError) {
        try send(Request(method: "DELETE", name: name, fence: fence), "remove") {
            200...204 ~= $0.status && $0.body.isEmpty || $0.errorCode == "NoSuchKey" ? () : nil
        }
    }

    /// Calls `body` with each object in the folder, and the time of its last write by the store's
    /// clock. The listing's size is limited if `body` keeps the names.
    func list(
        _ folder: String, keepsNames: Bool = true, _ body: (_ name: String, _ time: String) -> Void
    ) throws(FileError) {
        let prefix = "\(bucket.prefix)\(folder)/"
        var tokens: Set<String> = []
        var query = [(name: "list-type", value: "2"), (name: "prefix", value: prefix)]
        var byteCountLeft = 64 << 20

        while tokens.count < Self.pageCountMax {
            let request = Request(
                method: "GET", name: folder, query: query,
                responseByteCountMax: Self.listLimits.byteCountMax)
            let page = try send(request, "list") {
                $0.status == 200 ? Page($0.body, prefix: prefix) : nil
            }
            byteCountLeft -= (keepsNames ? page.objects : []).reduce(page.next?.utf8.count ?? 0) {
                $0 + $1.key.utf8.count + $1.time.utf8.count + Self.nameOverhead
            }
            guard byteCountLeft >= 0 else {
                throw failure(
                    "list", folder,
                    "the store's listing is too large for this machine's memory; check the store, "
                        + "or keep fewer backups")
            }
            for (key, time, _) in page.objects {
                body(String(key.dropFirst(bucket.prefix.count)), time)
            }
            guard let token = page.next else { return }
            guard tokens.insert(token).inserted else { break }
            query = [(name: "continuation-token", value: token)] + query.suffix(2)
        }
        throw failure("list", folder, "the store's listing doesn't end")
    }

    /// Lists one page of objects. It passes over the empty pages that a store may send.
    func page(prefix: String, after: String?, fence: any Fence) throws(FileError) -> ObjectPage {
        let query = [
            (name: "list-type", value: "2"), (name: "prefix", value: bucket.prefix + prefix),
        ]
        var request = Request(
            method: "GET", name: prefix, query: query, fence: fence,
            responseByteCountMax: Self.listLimits.byteCountMax)
        if let after { request.query.append((name: "start-after", value: bucket.prefix + after)) }
        while true {
            let page = try send(request, "list") {
                $0.status == 200 ? Page($0.body, prefix: bucket.prefix + prefix) : nil
            }
            let objects = page.objects.filter { !$0.key.hasSuffix("/") }.map {
                (name: String($0.key.dropFirst(bucket.prefix.count)), byteCount: $0.byteCount ?? 0)
            }
            guard objects.isEmpty, let token = page.next else {
                return ObjectPage(objects: objects, hasMore: page.next != nil)
            }
            request.query = [(name: "continuation-token", value: token)] + query
        }
    }

    private struct Page {
        var objects: [(key: String, time: String, byteCount: Int?)] = []
        var next: String?

        /// Returns nil unless the page is whole, and says whether another follows.
        init?(_ bytes: [UInt8], prefix: String) {
            guard let root = try? XMLElement(parsing: bytes, limits: S3Client.listLimits),
                root.name.local == "ListBucketResult"
            else { return nil }
            for object in root.children where object.name.local == "Contents" {
                guard let key = object.child(local: "Key")?.text, key.hasPrefix(prefix) else {
                    return nil
                }
                let time = object.child(local: "LastModified")?.trimmedText ?? ""
                let size = object.child(local: "Size").flatMap { UInt32($0.trimmedText) }
                objects.append((key, time, size.map { Int($0) }))
            }
            if let count = root.child(local: "KeyCount"), Int(count.trimmedText) != objects.count {
                return nil
            }
            let isTruncated = root.child(local: "IsTruncated")?.trimmedText
            guard isTruncated != "false" else { return }
            next = root.child(local: "NextContinuationToken")?.text
            guard isTruncated == "true", 1...4096 ~= next?.utf8.count ?? 0 else { return nil }
        }
    }

    // MARK: Sending

    /// Repeats the request until `accept` returns a value, or repeating is pointless.
    private func send<Value>(
        _ request: Request, _ operation: String, accept: (SignedHTTPClient.Response) -> Value?
    ) throws(FileError) -> Value {
        func isStopped() -> Bool {
            request.fence.map { (try? $0.check()) == nil } == true
        }
        let hash = unsafe SHA256.digest(of: request.body.span.bytes)
        let isTransfer = request.query.isEmpty && ["GET", "PUT"].contains(request.method)
        var reason = ""
        for attempt in 0..<Self.attemptCountMax {
            if attempt > 0 {
                BlockingThread.sleep(for: bucket.timeout / 120 * (1 << attempt), until: isStopped)
            }
            try request.fence?.check()
            guard !isStopped() else { throw failure(operation, request.name, "it was cancelled") }
            let response: SignedHTTPClient.Response
            do throws(OutboundError) {
                response = try http.send(
                    request.method, url(of: request),
                    headers: request.headers + ["x-amz-content-sha256: \(hash)"],
                    body: request.body,
                    timeLimit: bucket.timeout * (isTransfer ? 40 : 2),
                    responseByteCountMax: request.responseByteCountMax,
                    until: isStopped)
            } catch {
                if error.kind != .unreachable { request.fence?.noteUnanswered() }
                reason = "no answer from \(bucket.endpoint) (\(error))"
                if error.kind == .tooLarge {
                    throw failure(operation, request.name, reason, kind: Self.tooLarge)
                }
                if [.malformed, .untrusted].contains(error.kind) { break }
                continue
            }
            storeDate.max(response.date?.stored ?? 0, ordering: .relaxed)
            if let value = accept(response) { return value }
            // A gateway may have passed the request on.
            if response.status == 502 || response.status == 504 { request.fence?.noteUnanswered() }
            let error = refusal(response, operation, request)
            guard response.isTransient else { throw error }
            reason = error.reason
        }
        throw failure(operation, request.name, reason)
    }

    private func url(of request: Request) -> String {
        let base = "\(bucket.endpoint)/\(bucket.name)"
        guard request.query.isEmpty else {
            let pairs = request.query.map { "\($0.name)=\(percentEncoded($0.value))" }
            return base + "?" + pairs.joined(separator: "&")
        }
        let parts = request.name.split(separator: "/").map { percentEncoded(String($0)) }
        return "\(base)/\(bucket.prefix)\(parts.joined(separator: "/"))"
    }

    private func refusal(
        _ response: SignedHTTPClient.Response, _ operation: String, _ request: Request
    ) -> FileError {
        let code = response.errorCode
        let advice =
            switch (response.status, code) {
            case (_, "NoSuchBucket"): "; create the bucket, or check its name"
            case (_, "RequestTimeTooSkewed"): "; check this machine's clock"
            case (_, "InvalidObjectState"): "; use a storage class that needs no restore"
            case (401, _), (403, _): "; check the credentials, their rights, and the region"
            case (300...400, _), (404, nil): "; check the endpoint and the region"
            case (200..<300, nil): ", but not with what was asked for"
            default: ""
            }
        let isMissing = response.status == 404 && code == "NoSuchKey" && request.query.isEmpty
        return failure(
            operation, request.name,
            "\(bucket.endpoint) answered \(response.status)\(code.map { " " + $0 } ?? "")\(advice)",
            kind: isMissing
                ? .notFound : response.status == 403 ? Self.denied : .other(code: EPROTO))
    }

    /// The kind of a 403. `notPermitted` would give advice about a data folder.
    static let denied = FileError.Kind.other(code: EACCES)
    private static let tooLarge = FileError.Kind.other(code: EMSGSIZE)

    func failure(
        _ operation: String, _ name: String, _ reason: String,
        kind: FileError.Kind = .other(code: EPROTO)
    ) -> FileError {
        FileError(
            kind: kind, operation: operation,
            path: "\(S3Bucket.scheme)\(bucket.name)/\(bucket.prefix)\(name)", reason: reason)
    }
}

extension SignedHTTPClient.Response {
    fileprivate var document: XMLElement? { try? XMLElement(parsing: body) }

    /// The code of an S3 error. Nothing else from the store is shown, since it may be hostile.
    fileprivate var errorCode: String? {
        guard let root = document, root.name.local == "Error",
            let code = root.child(local: "Code")?.trimmedText, code.utf8.count <= 64,
            code.isAlphanumeric(or: ".")
        else { return nil }
        return code
    }

    /// A success that wasn't accepted is malformed, or has an error inside.
    fileprivate var isTransient: Bool {
        status < 300 || status >= 500 || status == 408 || status == 429
            || errorCode == "RequestTimeout" || errorCode == "OperationAborted"
    }
}
