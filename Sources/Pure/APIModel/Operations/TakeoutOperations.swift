// Exporting all of a user's data.
extension API {
    package struct DownloadTakeout: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "takeout",
            "Download your drive with its trash, versions, shares, comments and audit trail, as a "
                + "zipped BagIt folder. For drives of up to 20,000 items.", access: .read)

        package init() {}
    }
}
