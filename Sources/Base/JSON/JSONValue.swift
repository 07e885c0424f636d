/// A line and column in a text, as editors and compilers count them.
package struct TextPosition: Comparable, Hashable, Sendable {
    /// The line number, starting at 1.
    package let line: Int
    /// The column in UTF-8 bytes, starting at 1.
    package let column: Int

    package static let start = TextPosition(line: 1, column: 1)

    package init(line: Int, column: Int) {
        self.line = line
        self.column = column
    }

    package static func < (left: TextPosition, right: TextPosition) -> Bool {
        (left.line, left.column) < (right.line, right.column)
    }
}

/// A JSON value that remembers its position in the text, for error messages.
package struct JSONValue: Sendable {
    package enum Content: Sendable {
        case null
        case boolean(Bool)
        case number(JSONNumber)
        case string(String)
        case array([JSONValue])
        /// An object. Its members are in source order, and have unique names.
        case object([JSONMember])
    }

    package let content: Content
    /// The position in the source text, or `.start` if the value wasn't parsed.
    package let position: TextPosition

    package init(_ content: Content, at position: TextPosition = .start) {
        self.content = content
        self.position = position
    }
}

package struct JSONMember: Sendable {
    package let name: String
    package let value: JSONValue
    /// The position of the member's name in the source text.
    package let position: TextPosition

    package init(_ name: String, _ value: JSONValue, at position: TextPosition = .start) {
        self.name = name
        self.value = value
        self.position = position
    }
}

/// A number in its original text form, so that nothing is rounded before the caller picks a type.
package struct JSONNumber: Sendable {
    package let text: String

    package init(_ integer: Int) {
        text = String(integer)
    }

    /// Creates a decimal number from a count of thousandths.
    package init(milli: Int) {
        let digits = String(abs(milli) % 1000 + 1000).dropFirst()
        text = "\(milli < 0 ? "-" : "")\(abs(milli) / 1000).\(digits)"
    }

    init(text: String) {
        self.text = text
    }

    /// The number as an integer. Nil if it has a fraction or an exponent, or exceeds 64 bits.
    package var integer: Int? { Int(text) }
}
