internal import APIModel
internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import Thumbnails

// Handlers that preview the pages of documents.
extension RESTService {
    static let pageRoutes = [
        Route(countPages), Route(responding: getPage), Route(getPageText), Route(listPageTexts),
    ]

    private func countPages(_ input: API.CountDocumentPages, _ call: APICall) async throws
        -> API.DocumentPages
    {
        let content = try await document(input.id, input.version, call)
        let count = try await thumbnails.pageCount(of: content, for: call.caller)
        return API.DocumentPages { $0.count = count }
    }

    private func getPage(_ input: API.GetDocumentPage, _ call: APICall) async throws -> Response {
        let content = try await document(input.id, input.version, call)
        let tag = "\"\(Thumbnails.name(of: content, page: input.number))\""
        let validators = [HeaderField("ETag", tag), HeaderField.privateCaching]
        if input.ifNoneMatch?.contains(tag) == true {
            return Response(status: 304, headers: validators)
        }
        let image = try await thumbnails.image(ofPage: input.number, of: content, for: call.caller)
        let headers = [
            HeaderField("Content-Type", "image/jpeg"),
            HeaderField("X-Content-Type-Options", "nosniff"),
        ]
        return .stream(headers: validators + headers, byteCount: image.bytes.count) { writer in
            defer { image.memory.release() }
            try await writer.write(image.bytes)
        }
    }

    private func getPageText(_ input: API.GetDocumentPageText, _ call: APICall) async throws
        -> API.PageText
    {
        let content = try await document(input.id, input.version, call)
        let page = try await thumbnails.layout(ofPage: input.number, of: content, for: call.caller)
        return API.PageText {
            ($0.text, $0.width, $0.height) = (page.text, page.width, page.height)
            $0.words = page.words.map { word in
                API.PageWord {
                    ($0.text, $0.x, $0.y) = (word.text, word.x, word.y)
                    ($0.width, $0.height) = (word.width, word.height)
                }
            }
        }
    }

    private func listPageTexts(_ input: API.ListDocumentPageTexts, _ call: APICall) async throws
        -> API.PageTexts
    {
        let content = try await document(input.id, input.version, call)
        let texts = try await thumbnails.pageTexts(of: content, for: call.caller)
        return API.PageTexts { $0.texts = texts }
    }

    private func document(_ id: String, _ version: Int?, _ call: APICall) async throws
        -> FileContent
    {
        try await files.content(
            of: call.item(id), version: version.map { UInt64($0) }, for: call.caller)
    }
}

extension API.TextStatus {
    init?(of item: Item) {
        guard let status = TextStatus(of: item) else { return nil }
        self.init()
        reason = status.reason
        state =
            switch status.state {
            case .searchable: .searchable
            case .pending: .pending
            case .unsupported: .unsupported
            case .empty: .empty
            case .encrypted: .encrypted
            case .damaged: .damaged
            case .tooLarge: .tooLarge
            case .tooSlow: .tooSlow
            }
    }
}
