internal import JSON

/// A list operation that accepts `limit`, `cursor`, `page`, `sort` and `order`. The gateway
/// implements those parameters that the operation's own handler lacks.
package protocol ListOperation: APIOperation {
    static var order: API.ListOrder { get }
}

extension API {
    package enum ListOrder: Sendable {
        /// The gateway sorts the whole list by one of these keys.
        case sortable([Sorting.Key])
        /// The list has a fixed order. In its documentation, `text` completes the sentence "This
        /// list is always ordered".
        case fixed(Sorting.Key?, Sorting.Order, text: String)

        static let items = sortable(Sorting.Key.allCases)
        static let newestFirst = fixed(.time, .desc, text: "by time, newest first")
        static let byID = fixed(nil, .asc, text: "by id")
    }

    /// The parameters that all lists take.
    package struct ListParameters: APIOperation {
        package typealias Output = NoContent
        package static let definition = OperationDefinition(.get, "", "", access: .read)

        package var limit: Int?
        package var cursor: String?
        package var page: Int?
        package var key: Sorting.Key?
        package var order: Sorting.Order?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("limit", \.limit, in: .query, "Items per page.").limited(to: 1...1_000),
            .optional("cursor", \.cursor, in: .query, "The cursor from the previous page."),
            .optional("page", \.page, in: .query, "A page number, from 1. Slower than a cursor.")
                .limited(to: 1...10_000),
            .optional("sort", \.key, in: .query, "A list with a fixed order accepts only that."),
            .optional("order", \.order, in: .query),
        ]
    }
}

extension ListOperation {
    /// The list parameters that the operation's handler doesn't know.
    package static var addedParameters: [FieldDescription] {
        let own = descriptions.map(\.name)
        return API.ListParameters.descriptions.filter { !own.contains($0.name) }
    }

    /// The default page size. Nil if the handler returns the whole list.
    package static var defaultLimit: Int? {
        fields.first { $0.description.name == "limit" }?.write(Self())?.integer
    }
}
