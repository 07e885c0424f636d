package import JSON

/// A setting, described once. Parsers, help and error messages all use this description.
///
/// Its name is written `--the-name` as a flag, `PREFIX_THE_NAME` as a variable and `"the-name"` in
/// a file.
package struct Key<Value: Sendable>: AnyKey {
    package let declaration: KeyDeclaration
    let extract: @Sendable (KeyDeclaration.FormattedValue?) -> Value

    package init(
        _ name: String, _ kind: Kind<Value>, default: Value, help: String,
        reach: KeyDeclaration.AllowedSources = .everywhere, isSecret: Bool = false,
        short: String = ""
    ) {
        declaration = KeyDeclaration(
            name, kind, fallback: .value(KeyDeclaration.FormattedValue(`default`, as: kind)),
            help: help,
            reach: reach, isSecret: isSecret, short: short)
        extract = { KeyDeclaration.value(in: $0) }
    }

    /// Creates an option that must be given.
    package init(
        required name: String, _ kind: Kind<Value>, help: String,
        reach: KeyDeclaration.AllowedSources = .everywhere, isSecret: Bool = false
    ) {
        declaration = KeyDeclaration(
            name, kind, fallback: .required, help: help, reach: reach, isSecret: isSecret)
        extract = { KeyDeclaration.value(in: $0) }
    }

    /// Creates an option that may be left out, and has no default.
    package init<Present>(
        optional name: String, _ kind: Kind<Present>, help: String,
        reach: KeyDeclaration.AllowedSources = .everywhere, isSecret: Bool = false
    ) where Value == Present? {
        declaration = KeyDeclaration(
            name, kind, fallback: .absent, help: help, reach: reach, isSecret: isSecret)
        extract = { stored in stored.map { KeyDeclaration.value(in: $0) } }
    }
}

extension Key<Bool> {
    /// A flag without a value, which is off unless it is given. Each letter of `short` is a short
    /// form of it.
    package init(flag name: String, short: String = "", help: String) {
        self.init(name, .boolean, default: false, help: help, reach: .flag, short: short)
    }
}

/// A command-line option, regardless of its value type.
package protocol AnyKey: Sendable {
    var declaration: KeyDeclaration { get }
}

/// The description of a command-line option, independent of its value type.
package struct KeyDeclaration: AnyKey {
    package enum AllowedSources: Sendable {
        /// The option can be set by a flag, an environment variable or the configuration file.
        case everywhere
        /// The option can be set by a flag or an environment variable. This suits options that
        /// locate the configuration file.
        case outsideFile
        /// The option can be set only by a flag. This suits options that request an action.
        case flag
    }

    package enum Fallback: Sendable {
        case value(FormattedValue)
        case absent
        case required
    }

    /// An option's parsed value, together with its text form.
    package struct FormattedValue: Sendable {
        let value: any Sendable
        package let json: JSONValue

        init<Value: Sendable>(_ value: Value, as kind: Kind<Value>) {
            self.value = value
            json = kind.write(value)
        }
    }

    package let name: String
    package let placeholder: String
    package let noun: String
    package let allowed: String
    package let isSwitch: Bool
    package let isList: Bool
    package let fallback: Fallback
    package let help: String
    package let reach: AllowedSources
    /// A secret's value is never shown, neither in messages nor in the effective configuration.
    package let isSecret: Bool
    /// The letters of a switch's short forms, such as the `l` of `-l`.
    let short: String
    let read: @Sendable (RawValue) throws(Refusal) -> FormattedValue

    package var declaration: KeyDeclaration { self }

    init<Value: Sendable>(
        _ name: String, _ kind: Kind<Value>, fallback: Fallback, help: String,
        reach: AllowedSources,
        isSecret: Bool, short: String = ""
    ) {
        precondition(short.isEmpty || kind.shape == .switch, "only a switch has a short form")
        precondition(
            name.utf8.allSatisfy {
                UInt8(ascii: "a")...UInt8(ascii: "z") ~= $0
                    || UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 || $0 == UInt8(ascii: "-")
            } && !name.hasPrefix("-") && !name.hasPrefix("no-"),
            "names are lower case words with hyphens; --no- is taken")
        self.name = name
        placeholder = kind.placeholder
        noun = kind.noun
        allowed = kind.allowed
        isSwitch = kind.shape == .switch
        isList = kind.shape == .list
        self.fallback = fallback
        self.help = help
        self.reach = reach
        self.isSecret = isSecret
        self.short = short
        read = { raw throws(Refusal) in FormattedValue(try kind.read(raw), as: kind) }
        if case .value(let stored) = fallback {
            precondition(
                (try? read(.json(stored.json))) != nil, "the default of \(name) is not allowed")
        }
    }

    static func value<Value>(in stored: FormattedValue?) -> Value {
        guard let value = stored?.value as? Value else {
            preconditionFailure("a key has a value of its own type, or was refused")
        }
        return value
    }

    var flag: String { "--" + name }

    var shortFlags: [String] { short.map { "-\($0)" } }

    func variable(prefix: String) -> String {
        prefix + name.uppercased().split(separator: "-").joined(separator: "_")
    }
}
