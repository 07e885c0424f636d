// Copies, and moves between drives.
extension API {
    /// A copy or move that takes several requests.
    package struct Transfer: APIObject {
        package var token: String?
        package var itemCount = 0
        package var itemCountTotal = 0
        package var byteCount = 0
        package var byteCountTotal = 0
        package var item: Item?

        /// The response of an operation that has begun a transfer.
        package static let accepted = OperationDefinition.AlternativeResponse(
            202, "There is more to do. Send the token to `POST transfers/continue`.", schema)

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("token", \.token, "Continues the transfer. Null when it is complete."),
            .required("items_done", \.itemCount),
            .required("items_total", \.itemCountTotal, "Grows while `items_done` is 0."),
            .required("bytes_done", \.byteCount), .required("bytes_total", \.byteCountTotal),
            .optional("item", \.item, "The new item, when the transfer is complete."),
        ]
    }

    package struct CopyItem: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .post, "files/{file_id}/copy", "Copy a file or folder, also to another drive.",
            access: .writeOrLink, status: 201, otherResponses: [Transfer.accepted])

        package var item = ""
        package var name: String?
        package var parent = "root"

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.item),
            .optional("name", \.name, "A name that is taken gets a number."),
            .defaulted("parent_folder_id", \.parent, "Defaults to your root folder."),
        ]
    }

    package struct ContinueTransfer: APIOperation {
        package typealias Output = Transfer
        package static let definition = OperationDefinition(
            .post, "transfers/continue", "Continue a large copy, or a move to another drive.",
            access: .writeOrLink, otherResponses: [Transfer.accepted],
            retryWithoutKey: "The same token can be sent again, and copies nothing twice.")

        package var token = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("token", \.token, "The token from the previous response.")
        ]
    }
}
