internal import Coding
internal import Drive
internal import Files
internal import HTTP
internal import Schema
internal import Storage
internal import World

// Downloads folders and several files as one zip archive.
extension API {
    /// Handles `GET files/zip?ids=ID,ID`.
    func downloadZip(_ call: APICall) async throws -> Response {
        let ids = (try call.query("ids") ?? "").split(separator: ",")
        guard !ids.isEmpty, ids.count <= 1_000 else {
            throw HTTPError(
                status: 400, code: "bad_query", message: "name 1 to 1000 files or folders in `ids`")
        }
        var items: [(drive: UInt64, info: ItemInfo)] = []
        for id in ids {
            let item = try call.item(String(id))
            let stat = try await files.stat(item.number, in: item.drive, call.person)
            items.append((item.drive, stat.info))
        }
        if call.request.method != "HEAD" { try await checkReadable(items, call.person) }
        if let drive = items.first?.drive { try await countDownload(call, drive, isBegin: true) }
        let title = items.count == 1 ? items[0].info.name : "Files"
        let headers = [
            HeaderField("Content-Type", "application/zip"),
            HeaderField("X-Content-Type-Options", "nosniff"),
            HeaderField(
                "Content-Disposition",
                "attachment; filename*=UTF-8''\(percentEncoded(title)).zip"),
        ]
        let (roots, person) = (items, call.person)
        return .stream(headers: headers) { writer in
            let zip = ZipStream(writer)
            for (drive, info) in roots {
                try await add(info, in: drive, at: info.name, person, to: zip)
            }
            try await writer.write(zip.archive.finish())
        }
    }

    /// Checks the first files of an archive while the response can still be an error. A later
    /// failure ends the connection before the archive's central directory.
    nonisolated(nonsending) private func checkReadable(
        _ roots: [(drive: UInt64, info: ItemInfo)], _ person: Requester
    ) async throws {
        let itemCountMax = 100
        var waiting = Array(roots.prefix(itemCountMax).reversed())
        var contents: [FileContent] = []
        for _ in 0..<itemCountMax {
            guard let (drive, info) = waiting.popLast() else { break }
            if info.entry.kind == .folder {
                let query = ListQuery(
                    folder: info.entry.item, order: .name, isDescending: false,
                    countMax: UInt32(itemCountMax))
                let page = try await files.list(query, in: drive, person)
                waiting += page.items.reversed().map { (drive: drive, info: $0) }
            } else {
                contents.append(
                    try await files.content(of: info.entry.item, version: nil, in: drive, person))
            }
        }
        try await files.checkReadable(contents)
    }

    private final class ZipStream {
        var archive = ZipArchive()
        let writer: ResponseWriter

        init(_ writer: ResponseWriter) { self.writer = writer }
    }

    nonisolated(nonsending) private func add(
        _ info: ItemInfo, in drive: UInt64, at path: String, _ person: Requester, to zip: ZipStream
    ) async throws {
        // A drive's paths are shorter, but folders may be moved while the archive is sent.
        guard path.utf8.count < UInt16.max else { throw DriveError(code: .tooDeep) }
        let isFolder = info.entry.kind == .folder
        try await zip.writer.write(
            zip.archive.begin(path, modified: info.entry.modified, isFolder: isFolder))
        guard isFolder else {
            let content = try await files.content(
                of: info.entry.item, version: nil, in: drive, person)
            var checksum = CRC32()
            if let data = content.data {
                unsafe checksum.update(data.span.bytes)
                try await zip.writer.write(data)
            } else if content.byteCount > 0 {
                try await files.read(content, 0..<content.byteCount, person) { piece in
                    piece.buffer.withBytes { checksum.update($0.extracting(piece.range)) }
                    try await zip.writer.write(piece.buffer, piece.range)
                }
            }
            return try await zip.writer.write(
                zip.archive.end(checksum.value, byteCount: content.byteCount))
        }
        var query = ListQuery(
            folder: info.entry.item, order: .name, isDescending: false, countMax: 1_000)
        repeat {
            let page = try await files.list(query, in: drive, person)
            for child in page.items {
                try await add(child, in: drive, at: path + "/" + child.name, person, to: zip)
            }
            query.cursor = page.cursor
        } while query.cursor != nil
    }
}
