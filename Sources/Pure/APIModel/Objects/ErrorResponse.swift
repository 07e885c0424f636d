package import JSON

extension API {
    /// The body of every error response.
    package struct ErrorResponse: APIObject {
        package var error = ErrorInfo()

        package init() {}
        package static let fields: [Field<Self>] = [.required("error", \.error)]
    }

    package struct ErrorInfo: APIObject {
        package var code = ""
        package var message = ""
        package var details = FreeFormObject()

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("code", \.code, "A stable name for programs, such as `name_taken`."),
            .required("message", \.message, "What failed, and what to do."),
            .defaulted("details", \.details),
        ]
    }

    /// A JSON object with arbitrary members.
    package struct FreeFormObject: APIValue {
        package let json: JSONValue

        package static var schema: ValueSchema { .freeForm }

        package init(_ json: JSONValue = object([])) { self.json = json }

        package init(json: JSONValue, _: UnknownFields) throws {
            guard case .object = json.content else { throw FieldError("must be a JSON object") }
            self.json = json
        }
    }
}
