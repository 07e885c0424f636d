// Operations that preview the pages of documents.
extension API {
    package struct CountDocumentPages: APIOperation {
        package typealias Output = DocumentPages
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/pages",
            "Count the pages of a PDF or office document. 404 `no_preview` says why it has none.",
            access: .readOrLink)

        package var id = ""
        package var version: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
        ]
    }

    package struct GetDocumentPage: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/pages/{number}", "Get a page of a document as a JPEG image.",
            access: .readOrLink, otherResponses: [.init(304, "The ETag is current.")])

        package var id = ""
        package var number = 0
        package var version: Int?
        package var ifNoneMatch: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id), .path("number", \.number, "The page, counted from 1."),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
            .optional("If-None-Match", \.ifNoneMatch, in: .header),
        ]
    }

    package struct GetDocumentPageText: APIOperation {
        package typealias Output = PageText
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/pages/{number}/text",
            "Get the text of a document's page, and the positions of its words.",
            access: .readOrLink)

        package var id = ""
        package var number = 0
        package var version: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id), .path("number", \.number, "The page, counted from 1."),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
        ]
    }

    package struct ListDocumentPageTexts: APIOperation {
        package typealias Output = PageTexts
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/pages/texts",
            "Get the text of each page of a document, such as to find the page of a search result.",
            access: .readOrLink)

        package var id = ""
        package var version: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.id),
            .optional("version", \.version, in: .query, "Defaults to the current version."),
        ]
    }

    package struct PageTexts: APIObject {
        package var texts: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("texts", \.texts, "Up to 10,000 pages and 2 MiB, without scanned text.")
        ]
    }

    package struct DocumentPages: APIObject {
        package var count = 0

        package init() {}
        package static let fields: [Field<Self>] = [.required("count", \.count)]
    }

    package struct PageText: APIObject {
        package var text = ""
        package var width = 0
        package var height = 0
        package var words: [PageWord] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("text", \.text), .required("width", \.width, "In points."),
            .required("height", \.height, "In points."),
            .required("words", \.words, "Empty for a scanned page."),
        ]
    }

    package struct PageWord: APIObject {
        package var text = ""
        package var x = 0
        package var y = 0
        package var width = 0
        package var height = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("text", \.text),
            .required("x", \.x, "From the left, in ten-thousandths of the page's width."),
            .required("y", \.y, "From the top, in ten-thousandths of the page's height."),
            .required("width", \.width), .required("height", \.height),
        ]
    }

    package struct TextStatus: APIObject {
        package enum State: String, APIEnumeration {
            case searchable, pending, unsupported, empty, encrypted, damaged
            case tooLarge = "too_large"
            case tooSlow = "too_slow"
        }

        package var state = State.pending
        package var reason: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("state", \.state),
            .optional("reason", \.reason, "Why the file, or a part of it, can't be searched."),
        ]
    }
}
