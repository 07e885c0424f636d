package import JSON

/// Where a value came from.
package enum Source: Equatable, Sendable, CustomStringConvertible {
    case `default`
    case flag(String)
    case argument(String)
    case variable(String)
    case file(path: String, TextPosition)

    package var description: String {
        switch self {
        case .default: "default"
        case .flag(let flag): "flag \(flag)"
        case .argument(let name): "argument \(name)"
        case .variable(let name): "environment \(name)"
        case .file(let path, let position): "\(path):\(position.line):\(position.column)"
        }
    }
}

/// The values of all options of a command, validated individually and against the command's rules.
package struct Settings: Sendable {
    struct Entry: Sendable {
        let declaration: KeyDeclaration
        let stored: KeyDeclaration.FormattedValue?
        let source: Source
    }

    /// The command without flags and arguments: `cairn admin node list`.
    package let command: String
    /// Problems that don't stop the command.
    package let warnings: [String]
    /// What the command destroys.
    var consequence: String?
    /// The options' values, in the order in which the help lists them.
    private let entries: [Entry]
    private let entriesByName: [String: Entry]

    init(_ entries: [Entry], of command: String, warnings: [String] = []) {
        self.warnings = warnings
        self.command = command
        self.entries = entries
        entriesByName = Dictionary(
            uniqueKeysWithValues: entries.map { ($0.declaration.name, $0) })
    }

    func entry(of name: String) -> Entry? {
        entriesByName[name]
    }

    package subscript<Value>(key: Key<Value>) -> Value {
        key.extract(existing(key.declaration).stored)
    }

    package func source(of key: some AnyKey) -> Source {
        existing(key.declaration).source
    }

    var secretFlags: [String] { entries.filter(\.declaration.isSecret).map(\.declaration.flag) }

    private func existing(_ key: KeyDeclaration) -> Entry {
        guard let entry = entry(of: key.name) else {
            preconditionFailure("the command has no key \(key.name)")
        }
        return entry
    }

    /// The effective configuration in JSON, with each option's value and source.
    package var effective: String {
        let members = entries.filter { $0.declaration.reach == .everywhere }.map { entry in
            JSONMember(
                entry.declaration.name,
                JSONValue(
                    .object([
                        JSONMember("value", entry.shownJSON),
                        JSONMember("from", JSONValue(.string(entry.source.description))),
                    ])))
        }
        return JSONValue(.object(members)).indentedText + "\n"
    }
}

extension Settings.Entry {
    fileprivate var shownJSON: JSONValue {
        guard let stored else { return JSONValue(.null) }
        return declaration.isSecret ? JSONValue(.string(mask)) : stored.json
    }

    /// The option and its value, as shown in an error message about several options.
    var shownText: String {
        guard let stored else { return "\(declaration.name) is not set" }
        let text = declaration.isSecret ? mask : shown(stored.json.plainText)
        return "\(declaration.name) is \(text) (\(source))"
    }
}

/// The placeholder that is shown instead of a secret. Its length is fixed, so it reveals nothing.
let mask = "***"

/// Shortens a value for use in a message.
func shown(_ text: String) -> String {
    let countMax = 60
    let scalars = text.unicodeScalars
    guard
        let end = scalars.index(
            scalars.startIndex, offsetBy: countMax, limitedBy: scalars.endIndex),
        end < scalars.endIndex
    else { return printable(text) }
    return printable(String(scalars[..<end])) + "..."
}

/// Makes text fit on one line, without terminal control characters.
func printable(_ text: String) -> String {
    var printable = ""
    for scalar in text.unicodeScalars {
        switch scalar.properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator:
            printable += "\\u{\(String(scalar.value, radix: 16))}"
        default: printable.unicodeScalars.append(scalar)
        }
    }
    return printable
}
