// The operation that tells users what they could delete.
extension API {
    package struct GetStorageAdvice: APIOperation {
        package typealias Output = StorageAdvice
        package static let definition = OperationDefinition(
            .get, "storage/advice",
            "List your duplicates, large files, old versions and trash, and what deleting would free.",
            access: .read)

        package var limit = 20

        package init() {}
        package static let fields: [Field<Self>] = [
            .defaulted("limit", \.limit, in: .query, "The length of each list. Defaults to 20.")
                .limited(to: 1...100)
        ]
    }

    package struct StorageAdvice: APIObject {
        package var duplicates: [DuplicateSet] = []
        package var largeFiles: [AdvisedFile] = []
        package var oldVersions: [OldVersions] = []
        package var totals = AdviceTotals()
        package var omissions: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("duplicates", \.duplicates, "Each list begins with what frees the most."),
            .required("large_files", \.largeFiles), .required("old_versions", \.oldVersions),
            .required("totals", \.totals, "They include what isn't listed, and they may overlap."),
            .required(
                "partial", \.omissions,
                "Why more could be freed than is stated: `too_many_files`, "
                    + "`small_files_not_compared` or `too_many_versions`."),
        ]
    }

    package struct AdvisedFile: APIObject {
        package var item = Item()
        package var freed = 0

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.item, Item.fields) + [
                .required(
                    "frees", \.freed,
                    "The bytes of `quota.used` that deleting the file permanently frees, with "
                        + "all its versions.")
            ]
    }

    package struct DuplicateSet: APIObject {
        package var files: [AdvisedFile] = []
        package var count = 0
        package var freed = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("files", \.files, "Up to ten files with the same content, oldest first."),
            .required("count", \.count, "The number of all such files."),
            .required("frees", \.freed, "The bytes that deleting all but the oldest frees."),
        ]
    }

    package struct OldVersions: APIObject {
        package var item = Item()
        package var count = 0
        package var freed = 0

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.item, Item.fields) + [
                .required("count", \.count, "The earlier versions that aren't kept forever."),
                .required("frees", \.freed, "The bytes that deleting all of them frees."),
            ]
    }

    package struct AdviceTotals: APIObject {
        package var duplicates = AdviceTotal()
        package var oldVersions = AdviceTotal()
        package var trash = AdviceTotal()

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("duplicates", \.duplicates, "All files but the oldest of each set."),
            .required("old_versions", \.oldVersions), .required("trash", \.trash),
        ]
    }

    package struct AdviceTotal: APIObject {
        package var count = 0
        package var freed = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("count", \.count, "The number of files, or of versions."),
            .required("frees", \.freed),
        ]
    }
}
