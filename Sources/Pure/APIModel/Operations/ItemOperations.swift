package import World

// Operations on files and folders.
extension API {
    package struct CreateFolder: APIOperation {
        package typealias Output = Item
        package static let definition = OperationDefinition(
            .post, "folders", "Create a folder.", access: .write, status: 201)

        package var name = ""
        package var parent = "root"
        package var modified: WallTime?
        package var mode: Mode?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name),
            .defaulted("parent_folder_id", \.parent, "Defaults to your root folder."),
            .optional("modified_at", \.modified), .optional("mode", \.mode),
        ]
    }
}
