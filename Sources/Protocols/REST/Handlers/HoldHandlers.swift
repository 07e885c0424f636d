internal import APIModel
internal import Files
internal import Frontend
internal import HTTP
internal import Identity

// Handlers for the records of held drives and of exports.
extension RESTService {
    static let holdRoutes = [
        Route(listHeldRecords), Route(listOwnRecords), Route(responding: downloadHeldVersion),
    ]

    private func listHeldRecords(_ input: API.ListHeldRecords, _ call: APICall) async throws
        -> API.ResultPage<API.HeldRecord>
    {
        let account = AccountID(parameter: input.account)
        let auditor = try await authenticator.auditor(
            of: account, in: input.caseName, isAudited: input.paging.cursor?.isEmpty ?? true,
            call.caller)
        return try await records(input.type, in: account.drive, input.paging, for: auditor)
    }

    func listOwnRecords(_ input: API.ListOwnRecords, _ call: APICall) async throws
        -> API.ResultPage<API.HeldRecord>
    {
        try await records(input.type, in: call.caller.drive, input.paging, for: call.caller)
    }

    private func records(
        _ type: API.RecordType, in drive: DriveID, _ paging: API.Paging, for caller: Caller
    ) async throws -> API.ResultPage<API.HeldRecord> {
        let kind: ExportRecord.Kind =
            switch type {
            case .items: .items
            case .versions: .versions
            case .comments: .comments
            case .shares: .shares
            case .links: .links
            case .audit: .audit
            case .downloads: .downloads
            }
        let page = try await files.records(kind, in: drive, PageRequest(paging), for: caller)
        return await API.ResultPage(page) {
            API.HeldRecord($0, userName: await directory.name(of: $0.user))
        }
    }

    private func downloadHeldVersion(_ input: API.DownloadHeldVersion, _ call: APICall) async throws
        -> Response
    {
        let (id, version) = (try call.item(input.id), UInt64(clamping: input.version))
        let auditor = try await authenticator.auditor(
            of: id.drive.owner, in: input.caseName, call.caller)
        let caching = [HeaderField("Cache-Control", "no-store")]
        if input.isText {
            let text = try await files.text(of: id, version: version, as: .download, for: auditor)
                .text
            return Response(
                status: 200, headers: caching + HeaderField.attachment("text", type: "text/plain"),
                body: .bytes(Array(text.utf8)))
        }
        let content = try await files.content(of: id, version: version, for: auditor)
        return try await .content(
            content, tag: "\(content.tag)",
            headers: caching + HeaderField.attachment(content.name, type: content.mediaType),
            for: call.request, from: files, auditor)
    }
}

extension API.HeldRecord {
    fileprivate init(_ record: ExportRecord, userName: String) {
        self.init()
        (item, deleted) = (record.item?.description, record.deleted)
        state = deleted != nil ? .deleted : record.isTrashed ? .trashed : .live
        (user, self.userName, time) = ("\(record.user)", userName, record.time)
        switch record.content {
        case .item(let found, let description, let tags):
            let item = API.Item(found)
            (parent, name, kind, mediaType) = (item.parent, item.name, item.kind, item.mediaType)
            (modified, version, size) = (item.modified, item.version, item.size)
            (text, self.tags) = (description, tags.isEmpty ? nil : tags)
        case .version(let found):
            (version, size) = (Int(clamping: found.number), Int(clamping: found.byteCount))
            (checksum, modified, isInfected) = (found.checksum, found.modified, found.isInfected)
            (hasText, isTextPartial) = (found.hasText, found.isTextPartial)
        case .comment(let found):
            (comment, replyTo) = ("\(found.id)", found.replyTo?.description)
            (text, modified) = (found.text, found.edited)
        case .share(let name, let access, let end):
            (recipient, permission, expires) = (name, API.SharePermission(access), end)
        case .event(let found): event = API.AuditEvent(found)
        }
    }
}
