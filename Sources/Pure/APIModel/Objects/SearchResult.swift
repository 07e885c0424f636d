package import JSON

extension API {
    package enum SearchTarget: String, APIEnumeration {
        case all, names
    }

    package struct SearchResult: APIObject {
        package var item = Item()
        package var score: Score?
        package var snippet: String?
        package var highlights: [Highlight]?
        package var page: Int?

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.item, Item.fields) + [
                .nullable("score", \.score, "How well the content matches, if it does."),
                .nullable("snippet", \.snippet, "The best passage, as plain text."),
                .optional("highlights", \.highlights, "The matching words in `snippet`."),
                .optional("page", \.page, "The page that has the snippet, counted from 1."),
            ]
    }

    package struct Highlight: APIObject {
        package var start = 0
        package var end = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("start", \.start, "An offset in UTF-16 code units."),
            .required("end", \.end, "The offset after the word."),
        ]
    }

    package struct SearchFacets: APIObject {
        package var types: [Facet] = []
        package var owners: [Facet] = []
        package var years: [Facet] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("type", \.types, "Media types, and `folder`."),
            .required("owner", \.owners, "The ids of users."),
            .required("year", \.years, "The years of the last modification, in UTC."),
        ]
    }

    package struct Facet: APIObject {
        package var value = ""
        package var label: String?
        package var count = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("value", \.value), .optional("label", \.label, "An owner's name."),
            .required("count", \.count),
        ]
    }

    /// The relevance of a search result.
    package struct Score: APIValue {
        private let thousandths: Int

        package static var schema: ValueSchema { .decimal }

        package init(_ value: Double) {
            thousandths = value > 0 ? Int((min(value, 1e9) * 1_000).rounded()) : 0
        }

        package init(json: JSONValue, _: UnknownFields) throws {
            guard case .number(let number) = json.content, let value = Double(number.text) else {
                throw FieldError("must be a number")
            }
            self.init(value)
        }

        package var json: JSONValue { JSONValue(.number(JSONNumber(milli: thousandths))) }
    }
}
