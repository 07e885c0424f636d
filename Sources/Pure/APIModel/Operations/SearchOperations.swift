package import World

// Operations that find items in the caller's drive and in all that is shared with the caller.
extension API {
    package struct Search: APIOperation {
        package typealias Output = SearchResults
        package static let definition = OperationDefinition(
            .get, "search",
            "Find files by name, content and more, including those shared with you.",
            access: .read)

        package var text: String?
        package var target = SearchTarget.all
        package var type: String?
        package var mediaType: String?
        package var owner: String?
        package var modifiedBy: String?
        package var tag: String?
        package var modifiedAfter: WallTime?
        package var modifiedBefore: WallTime?
        package var sizeMin: Int?
        package var sizeMax: Int?
        package var folder: String?
        package var limit = 50
        package var cursor: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional(
                "q", \.text, in: .query,
                "Words of the content, or beginnings of words of the name. A phrase in quotes is "
                    + "required, and `-word` excludes."),
            .defaulted("in", \.target, in: .query, "With `names`, content isn't searched."),
            .optional(
                "type", \.type, in: .query,
                "`file`, `folder`, a media type such as `image` or `image/png`, or an extension "
                    + "such as `pdf`."),
            .optional("mime", \.mediaType, in: .query, "The start of a media type."),
            .optional("owner", \.owner, in: .query, "`me`, or a user's name, email address or id."),
            .optional(
                "modified_by", \.modifiedBy, in: .query, "The user who last modified the item."),
            .optional("tag", \.tag, in: .query),
            .optional("modified_after", \.modifiedAfter, in: .query),
            .optional("modified_before", \.modifiedBefore, in: .query),
            .optional("min_size", \.sizeMin, in: .query),
            .optional("max_size", \.sizeMax, in: .query),
            .optional("folder_id", \.folder, in: .query, "Searches only below this folder."),
            .defaulted("limit", \.limit, in: .query, "Defaults to 50.").limited(to: 1...1_000),
            .optional("cursor", \.cursor, in: .query, "The cursor from the previous page."),
        ]
    }

    package struct SearchResults: APIObject {
        package var results: [SearchResult] = []
        package var total = 0
        package var isTotalExact = true
        package var hasMore = false
        package var cursor: String?
        package var page: Int?
        package var facets: SearchFacets?
        package var pendingCount = 0
        package var omissions: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("results", \.results),
            .required("total", \.total, "The number of results so far, over all pages."),
            .required("total_is_exact", \.isTotalExact, "If false, `total` is a lower bound."),
            .required("has_more", \.hasMore, "A page can be short, or empty, and not the last."),
            .nullable("cursor", \.cursor, "Requests the next page. Null on the last page."),
            .optional("page", \.page, "The page number, if the request had one."),
            .optional(
                "facets", \.facets,
                "Counts among the first 1000 results, on the first page of a search in content."),
            .defaulted(
                "pending", \.pendingCount,
                "The changes and texts that aren't indexed yet. Another user's drive counts as 1."),
            .defaulted(
                "partial", \.omissions,
                "Why results may be missing: `index_unavailable`, `meaning_unavailable`, "
                    + "`too_many_drives` or `too_many_hits`."),
        ]
    }

    package struct SuggestTags: APIOperation {
        package typealias Output = SuggestedTags
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/suggested-tags",
            "List the tags that a file lacks, and that similar files have.", access: .read)

        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("file_id", \.id)]
    }

    package struct SuggestedTags: APIObject {
        package var tags: [String] = []
        package var reason: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("tags", \.tags, "At most five tags, the best one first."),
            .optional("reason", \.reason, "Why files couldn't be compared, as a sentence."),
        ]
    }

    package struct ListPhotos: PagedOperation {
        package typealias Output = ResultPage<Item>
        package static let definition = OperationDefinition(
            .get, "photos", "List photos and videos by `taken_at`, or else by `modified_at`.",
            access: .readOrLink)

        package enum Order: String, APIEnumeration { case desc, asc, monthly }

        package var order = Order.desc
        package var start: WallTime?
        package var folder: String?
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .defaulted(
                    "order", \.order, in: .query,
                    "`monthly` lists only the newest photo of each month."),
                .optional(
                    "start", \.start, in: .query,
                    "Lists the photos before this time or, with `asc`, from this time on."),
                .optional(
                    "folder_id", \.folder, in: .query,
                    "Only below this folder. Defaults to all photos that you can see."),
            ] + Field.embedding(\.paging, Paging.fields)
    }

    package struct SearchLanguage: APIObject {
        package var language: String?
        package var standard = ""
        package var choices: [String] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .nullable("language", \.language, "Null if the drive has the cluster's language."),
            .required("default", \.standard), .required("choices", \.choices),
        ]
    }

    package struct GetSearchLanguage: APIOperation {
        package typealias Output = SearchLanguage
        package static let definition = OperationDefinition(
            .get, "search/language", "Get the language in which search matches word forms.",
            access: .read)

        package var team: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("team", \.team, in: .query, "A team that you manage. Defaults to your drive.")
        ]
    }

    package struct SetSearchLanguage: APIOperation {
        package static let definition = OperationDefinition(
            .put, "search/language", "Set a drive's language. Its index is built again.",
            access: .write)

        package var language: String?
        package var team: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("language", \.language, "Defaults to the cluster's language."),
            .optional("team", \.team, "A team that you manage. Defaults to your drive."),
        ]
    }

    package struct ListStarred: PagedOperation {
        package typealias Output = ResultPage<Item>
        package static let definition = OperationDefinition(
            .get, "starred", "List your starred items.", access: .read)

        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(\.paging, Paging.fields)
    }

    package struct ListRecent: APIOperation {
        package typealias Output = ResultPage<RecentFile>
        package static let definition = OperationDefinition(
            .get, "recent", "List the files that you saved recently.", access: .read)

        package var limit = 20

        package init() {}
        package static let fields: [Field<Self>] = [
            .defaulted("limit", \.limit, in: .query, "Defaults to 20.").limited(to: 1...1_000)
        ]
    }

    package struct RecentFile: APIObject {
        package var file = Item()
        package var saved = WallTime.zero

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.file, Item.fields) + [
                .required("saved_at", \.saved, "When you saved the file.")
            ]
    }
}
