/// A pattern of `like`: `%` stands for any text, `_` for one character, and `\` escapes.
struct LikePattern: Equatable {
    private enum Part: Equatable {
        case anyText
        case anyCharacter
        case literal(Unicode.Scalar)
    }

    private var parts: [Part] = []

    init(_ text: String) {
        var rest = text.unicodeScalars[...]
        while let scalar = rest.popFirst() {
            switch scalar {
            case "%": parts.append(.anyText)
            case "_": parts.append(.anyCharacter)
            case "\\": parts.append(.literal(rest.popFirst() ?? scalar))
            default: parts.append(.literal(scalar))
            }
        }
    }

    /// The text with which every match begins.
    var prefix: String {
        Self.text(of: parts.prefix { $0 != .anyText && $0 != .anyCharacter })
    }

    /// The pattern's text, with spaces in place of the wildcards.
    var words: String { Self.text(of: parts[...]) }

    private static func text(of parts: ArraySlice<Part>) -> String {
        let scalars = parts.map { part -> Unicode.Scalar in
            if case .literal(let scalar) = part { scalar } else { " " }
        }
        return String(String.UnicodeScalarView(scalars))
    }

    /// After a mismatch, only the last `%` takes more text. So the time is at most the product of
    /// both lengths.
    func matches(_ text: String) -> Bool {
        let scalars = Array(text.unicodeScalars)
        var (part, place) = (0, 0)
        var retry: (part: Int, place: Int)?
        while place < scalars.count {
            switch part < parts.count ? parts[part] : nil {
            case .anyText:
                part += 1
                retry = (part, place)
            case .anyCharacter, .literal(scalars[place]):
                (part, place) = (part + 1, place + 1)
            default:
                guard let last = retry else { return false }
                (part, place) = (last.part, last.place + 1)
                retry = (part, place)
            }
        }
        return parts[part...].allSatisfy { $0 == .anyText }
    }
}
