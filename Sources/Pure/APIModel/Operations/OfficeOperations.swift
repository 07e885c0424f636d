// Editing office files in an editor that speaks WOPI, such as Collabora Online.
extension API {
    package struct OfficeFormats: APIObject {
        package var editable: [String] = []
        package var viewable: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required(
                "edit", \.editable, "The extensions of the files that the editor can change."),
            .required("view", \.viewable, "The extensions of those that it can only show."),
        ]
    }

    package struct GetOfficeFormats: APIOperation {
        package typealias Output = OfficeFormats
        package static let definition = OperationDefinition(
            .get, "office", "List the office editor's formats. There are none while it is down.",
            access: .readOrLink)

        package init() {}
    }

    package struct OfficeSession: APIObject {
        package var url = ""
        package var token = ""
        package var expires = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("url", \.url, "Post the other two fields there, as a form."),
            .required("access_token", \.token, "Opens this file to the editor, with your rights."),
            .required("access_token_ttl", \.expires, "The expiry, in milliseconds since 1970."),
        ]
    }

    package struct OpenOffice: APIOperation {
        package typealias Output = OfficeSession
        package static let definition = OperationDefinition(
            .post, "files/{file_id}/office", "Open a file in the office editor.",
            access: .readOrLink, retryWithoutKey: OperationDefinition.changesNothing)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("file_id", \.id)]
    }

    package struct SetOfficeServer: APIOperation {
        package static let definition = OperationDefinition(
            .put, "admin/office", "Test an office editor, and use it from now on.",
            access: .administrator)

        package var url = ""
        package var callback: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("url", \.url, "Where browsers and nodes reach the editor."),
            .optional(
                "callback_url", \.callback,
                "Where the editor reaches Cairn, if not at `cluster.url`."),
        ]
    }

    package struct RemoveOfficeServer: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/office", "Stop using the office editor.", access: .administrator)

        package init() {}
    }

    package struct OfficeCheck: APIObject {
        package var summary = ""
        package var isComplete = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("summary", \.summary),
            .required("is_complete", \.isComplete, "False if the editor can't test its way back."),
        ]
    }

    package struct TestOfficeServer: APIOperation {
        package typealias Output = OfficeCheck
        package static let definition = OperationDefinition(
            .post, "admin/office/test", "Test the connection to the office editor, and back.",
            access: .administrator, retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }
}
