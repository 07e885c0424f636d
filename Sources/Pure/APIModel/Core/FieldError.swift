/// A field or parameter that doesn't fit its definition.
package struct FieldError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The field's name, such as `chunk_sizes[3]`. Empty for the value as a whole.
    package var name: String
    package var location: FieldLocation
    /// The part of the error message that follows the field's name, such as "must be a string".
    package let problem: String

    package init(_ problem: String, name: String = "", in location: FieldLocation = .body) {
        self.name = name
        self.location = location
        self.problem = problem
    }

    package var description: String {
        switch location {
        case .body: name.isEmpty ? "the body \(problem)" : "the field `\(name)` \(problem)"
        case .path, .query: "the parameter `\(name)` \(problem)"
        case .header: "the header `\(name)` \(problem)"
        }
    }

    /// Runs `read`, and adds the name of the enclosing field to its error.
    static func prefixing<Result>(
        _ name: @autoclosure () -> String, in location: FieldLocation = .body,
        _ read: () throws -> Result
    ) throws -> Result {
        do { return try read() } catch var error as FieldError {
            let needsDot = !error.name.isEmpty && !error.name.hasPrefix("[")
            error.name = name() + (needsDot ? "." : "") + error.name
            error.location = location
            throw error
        }
    }
}
