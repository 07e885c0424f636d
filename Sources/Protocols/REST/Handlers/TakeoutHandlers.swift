internal import APIModel
internal import Coding
internal import Crypto
internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import World

// The handler that exports a user's drive.
extension RESTService {
    static let takeoutRoutes = [Route(responding: downloadTakeout)]

    /// A failure after the HTTP status closes the connection before the archive is complete.
    private func downloadTakeout(_: API.DownloadTakeout, _ call: APICall) async throws -> Response {
        let user = try await getMe(API.GetMe(), call)
        guard user.itemCount ?? 0 <= ZippedTakeout.itemCountMax else {
            throw ZippedTakeout.tooLarge
        }
        // A cluster that can't list records yet must refuse before the status is sent.
        _ = try await files.records(
            .links, in: call.caller.drive, PageRequest(limit: 1), for: call.caller)
        let time = files.clock.wallTime()
        let name = "takeout-\(time.text.prefix(10))"
        let headers = HeaderField.attachment(name + ".zip", type: "application/zip")
        return .stream(headers: headers + [HeaderField.privateCaching]) { [self] writer in
            let archive = ZippedTakeout(name, at: time, self, call, writer)
            try await DriveExport.takeout(
                of: user, to: Bag(archive), at: time, from: archive.records)
            try await archive.finish()
        }
    }
}

/// Streams a takeout's bag as a zip archive.
private final class ZippedTakeout: BagWriter {
    static let itemCountMax = 20_000
    private static let recordCountPerMiB = 2_000
    private static let leaseCountMax = 32
    static let tooLarge = ServiceError(
        .tooLarge, "too_many_items",
        "the drive has too many files for one archive; use `cairn account export FOLDER`")

    private let name: String
    private let time: WallTime
    private let service: RESTService
    private let call: APICall
    private let writer: ResponseWriter
    private var archive = ZipArchive()
    private var entries: [(path: String, modified: WallTime, isFolder: Bool)] = []
    private var file = (checksum: CRC32(), byteCount: 0 as UInt64)
    /// The listed items and versions are charged to the caller's share of memory, in MiB.
    private var memory: [FairShare.Lease] = []
    private var listedCount = 0

    init(
        _ name: String, at time: WallTime, _ service: RESTService, _ call: APICall,
        _ writer: ResponseWriter
    ) {
        (self.name, self.time) = (name, time)
        (self.service, self.call, self.writer) = (service, call, writer)
    }

    func records(_ type: API.RecordType, _ paging: API.Paging) async throws
        -> API.ResultPage<API.HeldRecord>
    {
        let request = API.ListOwnRecords { ($0.type, $0.paging) = (type, paging) }
        let page = try await lookUp { try await service.listOwnRecords(request, call) }
        if type == .items || type == .versions { listedCount += page.items.count }
        if listedCount > memory.count * Self.recordCountPerMiB {
            guard memory.count < Self.leaseCountMax else { throw Self.tooLarge }
            memory.append(
                try await service.files.admission.memory.acquire(1 << 20, for: call.caller.client))
        }
        return page
    }

    /// Each lookup waits for its turn like a request, so takeouts can't flood the shards.
    private func lookUp<Value>(_ body: () async throws -> Value) async throws -> Value {
        try await call.ticket.beginWork()
        defer { call.ticket.endWork() }
        // A takeout can run for hours, and must end when its token is revoked.
        _ = try await service.authenticator.renew(
            Credentials(of: call.request, from: call.origin),
            needing: AuthRequirement([.session, .apiToken], writes: false))
        do { return try await body() } catch {
            guard let refusal = ServiceError(error),
                refusal.isFromScan || ["no_item", "no_version"].contains(refusal.code)
            else { throw error }
            throw Bag.Unavailable(refusal.description)
        }
    }

    func addFolder(_ path: String) async throws { try await begin(path, time, isFolder: true) }

    func beginFile(_ path: String) async throws { try await begin(path, time, isFolder: false) }

    func write(_ bytes: [UInt8]) async throws {
        unsafe file.checksum.update(bytes.span.bytes)
        file.byteCount += UInt64(bytes.count)
        try await writer.write(bytes)
    }

    func endFile() async throws {
        try await writer.write(archive.end(file.checksum.value, byteCount: file.byteCount))
    }

    func copy(_ version: Bag.Version) async throws -> Digest {
        let (files, caller) = (service.files, call.caller)
        var download: Download?
        if version.size > 0 {
            let content = try await lookUp {
                try await files.content(
                    of: call.item(version.file), version: UInt64(version.number), for: caller)
            }
            download = try await files.download(content, for: caller)
        }
        try await begin(version.path, version.modified, isFolder: false)
        var hasher = SHA256()
        try await download?.read { buffer, range in
            buffer.withBytes { bytes in
                file.checksum.update(bytes.extracting(range))
                hasher.update(bytes.extracting(range))
            }
            file.byteCount += UInt64(range.count)
            try await writer.write(buffer, range)
        }
        try await endFile()
        return hasher.finish()
    }

    func finish() async throws {
        while let bytes = archive.nextDirectoryPart(header) { try await writer.write(bytes) }
        try await writer.write(archive.finish())
    }

    private func begin(_ path: String, _ modified: WallTime, isFolder: Bool) async throws {
        entries.append((path, modified, isFolder))
        file = (CRC32(), 0)
        try await writer.write(archive.begin(header(entries.count - 1)))
    }

    private func header(_ index: Int) -> ZipArchive.Header {
        let entry = entries[index]
        return ZipArchive.Header(
            id: index, path: "\(name)/\(entry.path)", modified: entry.modified, permissions: nil,
            isFolder: entry.isFolder, isSymlink: false)
    }
}
