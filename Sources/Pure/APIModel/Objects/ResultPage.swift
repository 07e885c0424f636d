extension API {
    /// One page of a list.
    package struct ResultPage<Element: APIObject>: APIObject {
        package var items: [Element] = []
        package var total: Int?
        package var hasMore = false
        package var cursor: String?
        package var page: Int?

        package init() {}

        package init(_ items: [Element], cursor: String? = nil, total: Int? = nil) {
            self.items = items
            self.total = total
            hasMore = cursor != nil
            self.cursor = cursor
        }

        package static var schemaName: String { Element.schemaName + "Page" }

        package static var fields: [Field<Self>] {
            GenericFieldTables.table {
                [
                    .required("items", \.items),
                    .optional("total", \.total, "The length of the whole list, if it is known."),
                    .required(
                        "has_more", \.hasMore, "A page can be short, or empty, and not the last."),
                    .nullable("cursor", \.cursor, "Requests the next page. Null on the last page."),
                    .optional("page", \.page, "The page number, if the request had one."),
                ]
            }
        }
    }

    /// The parameters that select a page of a list.
    package struct Paging: FieldTable {
        package var limit = 100
        package var cursor: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .defaulted("limit", \.limit, in: .query, "Items per page. Defaults to 100.")
                .limited(to: 1...1_000),
            .optional("cursor", \.cursor, in: .query, "The cursor from the previous page."),
        ]
    }

    /// The parameters that sort a list of items.
    package struct Sorting: FieldTable {
        package enum Key: String, APIEnumeration { case name, size, time, type }
        package enum Order: String, APIEnumeration { case asc, desc }

        package var key: Key?
        package var order = Order.asc

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("sort", \.key, in: .query), .defaulted("order", \.order, in: .query),
        ]
    }

    /// The conditions of a request that changes a file (RFC 9110, section 13).
    package struct PreconditionHeaders: FieldTable {
        package var ifMatch: String?
        package var ifNoneMatch: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional(
                "If-Match", \.ifMatch, in: .header,
                "`*`, or up to 16 ETags. Status 412 unless the file has one."),
            .optional(
                "If-None-Match", \.ifNoneMatch, in: .header,
                "`*`, or up to 16 ETags. Status 412 if the file has one."),
        ]
    }
}

/// An operation that returns a list in pages.
package protocol PagedOperation: APIOperation {
    var paging: API.Paging { get set }
}
