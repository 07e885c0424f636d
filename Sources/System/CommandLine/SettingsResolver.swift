internal import JSON

/// Finds the value of each option of a command. The precedence is flag, environment variable,
/// configuration file, default. Overridden values are validated too, or they would fail on the day
/// the override is removed.
struct SettingsResolver<Action: Sendable> {
    /// Settings files are small, so a larger file is probably the wrong one.
    private let fileByteCountMax = 1 << 20
    private let fileDepthMax = 16

    private let path: CommandPath<Action>
    private let keys: [KeyDeclaration]
    private let keysByName: [String: KeyDeclaration]
    private let variablePrefix: String?
    /// The environment variables that any command of the program accepts.
    private let variablesKnown: Set<String>

    /// The usage errors, in this order: unknown flags, bad flag values, errors in environment
    /// variables, errors in the configuration file, missing options, and conflicts.
    private(set) var problems: [String] = []
    private var warnings: [String] = []
    private var fromFlags: [String: ResolvedValue] = [:]
    private var fromVariables: [String: ResolvedValue] = [:]
    private var fromFile: [String: ResolvedValue] = [:]

    private struct ResolvedValue {
        /// The parsed value, or nil if it was invalid.
        let stored: KeyDeclaration.FormattedValue?
        let source: Source
    }

    private var command: Command<Action> { path.command }

    init(_ path: CommandPath<Action>, variablePrefix: String?, variablesKnown: Set<String>) {
        self.path = path
        self.variablePrefix = variablePrefix
        self.variablesKnown = variablesKnown
        keys = path.command.keys + path.command.arguments
        keysByName = Dictionary(uniqueKeysWithValues: keys.map { ($0.name, $0) })
    }

    /// Resolves the values of all options. The result is complete only if `problems` stays empty.
    mutating func resolve(
        _ words: ArraySlice<String>, _ environment: Environment
    ) -> Settings {
        readWords(words)
        readVariables(environment.variables)
        readFile(environment)
        var entries: [Settings.Entry] = []
        for key in keys {
            if let entry = entry(for: key) { entries.append(entry) }
        }
        let settings = Settings(entries, of: path.text, warnings: warnings)
        for rule in command.rules {
            let entries = rule.names.compactMap { settings.entry(of: $0) }
            // An invalid option was already reported, and constraints that involve it can't be
            // checked.
            guard entries.count == rule.names.count,
                !rule.holds(Settings(entries, of: path.text))
            else { continue }
            let facts = entries.map(\.shownText).joined(separator: ", ")
            problems.append("\(facts): \(rule.sentence)")
        }
        return settings
    }

    private mutating func entry(for key: KeyDeclaration) -> Settings.Entry? {
        let found = fromFlags[key.name] ?? fromVariables[key.name] ?? fromFile[key.name]
        if let found {
            guard let stored = found.stored else { return nil }
            return Settings.Entry(declaration: key, stored: stored, source: found.source)
        }
        switch key.fallback {
        case .value(let stored):
            return Settings.Entry(declaration: key, stored: stored, source: .default)
        case .absent:
            return Settings.Entry(declaration: key, stored: nil, source: .default)
        case .required:
            problems.append("\(name(of: key)) is missing: \(key.help)")
            return nil
        }
    }

    private func name(of key: KeyDeclaration) -> String {
        if isArgument(key) { return "the argument \(key.name.uppercased())" }
        let flag = "\(key.flag) \(key.placeholder)"
        guard let variablePrefix, key.reach != .flag else { return flag }
        return "\(flag) (or \(key.variable(prefix: variablePrefix)))"
    }

    private func isArgument(_ key: KeyDeclaration) -> Bool {
        command.arguments.contains { $0.name == key.name }
    }
}

// MARK: Flags and arguments

extension SettingsResolver {
    private struct Flags {
        /// The options given as flags, in the order of their first occurrence. A list option has
        /// one text per occurrence.
        var given: [(key: KeyDeclaration, texts: [String], written: String)] = []
        var arguments: [String] = []
        var hasUnknown = false
    }

    private mutating func readWords(_ words: ArraySlice<String>) {
        var flags = Flags()
        var rest = words
        while let word = rest.popFirst() {
            if word == "--" {
                flags.arguments += rest
                break
            }
            guard word.hasPrefix("-"), word != "-" else {
                flags.arguments.append(word)
                continue
            }
            if word.hasPrefix("--") {
                readFlag(word, &rest, into: &flags)
            } else {
                readShortFlags(word, into: &flags)
            }
        }
        for (key, texts, written) in flags.given {
            fromFlags[key.name] = read(
                .text(texts.joined(separator: ",")), of: key, from: .flag(key.flag),
                place: key.isSwitch ? written : "\(key.flag) ", shows: !key.isSwitch)
        }
        readArguments(flags)
    }

    /// Reads `-l` or `-lR`. A switch that is already on may be given again.
    private mutating func readShortFlags(_ word: String, into flags: inout Flags) {
        for letter in word.dropFirst() {
            guard let key = command.keys.first(where: { $0.short.contains(letter) }) else {
                let hint =
                    word.count > 2 ? didYouMean("-" + word, among: command.keys.map(\.flag)) : ""
                let unknown = hint.isEmpty ? "-\(letter)" : word
                problems.append("unknown flag \(shown(unknown))" + hint)
                flags.hasUnknown = true
                return
            }
            if let known = flags.given.first(where: { $0.key.name == key.name }) {
                if known.texts != ["true"] {
                    problems.append("\(key.flag) is given twice; keep one")
                }
            } else {
                flags.given.append((key, ["true"], word))
            }
        }
    }

    private mutating func readFlag(
        _ word: String, _ rest: inout ArraySlice<String>, into flags: inout Flags
    ) {
        let equals = word.firstIndex(of: "=")
        let flag = String(word[..<(equals ?? word.endIndex)])
        var value = equals.map { String(word[word.index(after: $0)...]) }

        guard let (key, isNegated) = key(for: flag) else {
            let known = command.keys.map(\.flag) + ["--help"]
            problems.append("unknown flag \(shown(flag))" + didYouMean(flag, among: known))
            flags.hasUnknown = true
            return
        }
        if key.isSwitch {
            if isNegated, value != nil {
                problems.append("\(flag) takes no value; write \(key.flag) or \(flag)")
                return
            }
            value = value ?? (isNegated ? "false" : "true")
        } else if value == nil {
            guard let next = rest.first, !next.hasPrefix("--") else {
                problems.append(
                    "\(flag) needs a value: \(flag) \(key.placeholder)"
                        + (rest.first.map { "; for a value such as \(shown($0)) write \(flag)=..." }
                            ?? ""))
                fromFlags[key.name] = ResolvedValue(stored: nil, source: .flag(key.flag))
                return
            }
            value = next
            rest.removeFirst()
        }
        let text = value ?? ""
        guard let index = flags.given.firstIndex(where: { $0.key.name == key.name }) else {
            flags.given.append((key, [text], word))
            return
        }
        if key.isList {
            flags.given[index].texts.append(text)
        } else {
            problems.append("\(key.flag) is given twice; keep one")
        }
    }

    private func key(for flag: String) -> (key: KeyDeclaration, isNegated: Bool)? {
        guard flag.hasPrefix("--") else { return nil }
        let name = String(flag.dropFirst(2))
        if let key = keysByName[name], !isArgument(key) { return (key, false) }
        guard name.hasPrefix("no-"), let key = keysByName[String(name.dropFirst(3))], key.isSwitch
        else { return nil }
        return (key, true)
    }

    private mutating func readArguments(_ flags: Flags) {
        var rest = flags.arguments[...]
        for (index, key) in command.arguments.enumerated() {
            guard let first = rest.first else { break }
            // A positional argument of list type takes at least one word, and leaves one for each
            // argument after it.
            let laterCount = command.arguments.count - index - 1
            let count = key.isList ? max(1, rest.count - laterCount) : 1
            let raw = key.isList ? RawValue.words(Array(rest.prefix(count))) : .text(first)
            rest = rest.dropFirst(count)
            fromFlags[key.name] = read(
                raw, of: key, from: .argument(key.name.uppercased()),
                place: "\(key.name.uppercased()) ")
        }
        // After an unknown flag, an extra word is taken to be its value.
        for word in rest where !flags.hasUnknown {
            let takes = command.arguments.isEmpty ? "takes no arguments" : "takes no more arguments"
            let known = command.keys.map(\.flag)
            problems.append(
                "unexpected \(shown(word)): \(command.name) \(takes)"
                    + didYouMean("--" + word, among: known))
        }
    }

    /// - Parameter place: the text that precedes the value in an error message.
    private mutating func read(
        _ raw: RawValue, of key: KeyDeclaration, from source: Source, place: String,
        shows: Bool = true
    ) -> ResolvedValue {
        do throws(Refusal) {
            return ResolvedValue(stored: try key.read(raw), source: source)
        } catch {
            // A wrong secret isn't shown, so the message only says which values are allowed.
            let value = !shows ? "" : key.isSecret ? mask : shown(raw.shownText)
            let reason = key.isSecret ? requirement(key.noun, key.allowed) : error.reason
            problems.append("\(place)\(value): \(reason)")
            return ResolvedValue(stored: nil, source: source)
        }
    }
}

// MARK: Variables

extension SettingsResolver {
    private mutating func readVariables(_ variables: [String: String]) {
        guard let variablePrefix else { return }
        let readable = command.keys.filter { $0.reach != .flag }
        let keysByVariable = Dictionary(
            uniqueKeysWithValues: readable.map { ($0.variable(prefix: variablePrefix), $0) })
        let found = variables.filter { $0.key.hasPrefix(variablePrefix) }
        for (name, text) in found.sorted(by: { $0.key < $1.key }) {
            if let key = keysByVariable[name] {
                fromVariables[key.name] = read(
                    .text(text), of: key, from: .variable(name), place: "\(name)=")
            } else if !variablesKnown.contains(name) {
                // A typo in an environment variable's name must not leave a configured service
                // running with a default value.
                let message = unknownVariable(name, prefix: variablePrefix)
                if command.file == nil {
                    warnings.append(message)
                } else {
                    problems.append(message)
                }
            }
        }
    }

    private func unknownVariable(_ name: String, prefix: String) -> String {
        let start = "unknown variable \(shown(name))"
        let flagOnly = command.keys.first {
            $0.reach == .flag && $0.variable(prefix: prefix) == name
        }
        if let flagOnly { return "\(start): \(flagOnly.flag) is only a flag" }
        // Compare the variables' names without their common prefix, which would make all names look
        // similar.
        let known = variablesKnown.sorted().map { String($0.dropFirst(prefix.count)) }
        if let nearest = nearest(to: String(name.dropFirst(prefix.count)), among: known) {
            return "\(start); did you mean \(prefix)\(nearest)?"
        }
        // Kubernetes sets environment variables with such names in every pod of a namespace with a
        // service named "cairn".
        if name.contains("_SERVICE_") || name.contains("_PORT") {
            return "\(start); if Kubernetes set it, put `enableServiceLinks: false` into the pod"
        }
        return "\(start); names that begin with \(prefix) are reserved for options"
    }
}

// MARK: The file

extension SettingsResolver {
    private mutating func readFile(_ environment: Environment) {
        guard let key = command.file else { return }
        let found = fromFlags[key.declaration.name] ?? fromVariables[key.declaration.name]
        guard let found, let path = key.extract(found.stored) else { return }
        let bytes: [UInt8]
        do throws(Refusal) {
            bytes = try environment.readFile(path, fileByteCountMax)
        } catch {
            problems.append(
                "\(found.source): cannot read \(printable(path)): \(error.reason)")
            return
        }
        readMembers(of: bytes, path: path)
    }

    private mutating func readMembers(of bytes: [UInt8], path: String) {
        let json: JSONValue
        do throws(JSONError) {
            let limits = JSONLimits(byteCountMax: fileByteCountMax, depthMax: fileDepthMax)
            json = try JSONValue(parsing: bytes, limits: limits)
        } catch {
            problems.append("\(place(path, error.position))\(error)")
            return
        }
        guard case .object(let members) = json.content else {
            let start = place(path, json.position)
            problems.append("\(start)must be an object, not \(json.noun)")
            return
        }
        for member in members {
            let start = place(path, member.position)
            guard let key = keysByName[member.name], key.reach == .everywhere, !isArgument(key)
            else {
                problems.append(start + unknownMember(member.name))
                continue
            }
            fromFile[key.name] = read(
                .json(member.value), of: key, from: .file(path: path, member.value.position),
                place: "\(place(path, member.value.position))\"\(key.name)\": ")
        }
    }

    private func place(_ path: String, _ position: TextPosition) -> String {
        "\(printable(path)):\(position.line):\(position.column): "
    }

    private func unknownMember(_ name: String) -> String {
        if let key = keysByName[name], key.reach != .everywhere, !isArgument(key) {
            let others = key.reach == .flag ? "a flag" : "a flag or a variable"
            return "\"\(name)\" cannot be set in a file, only as \(others)"
        }
        let known = command.keys.filter { $0.reach == .everywhere }.map(\.name)
        return "unknown key \"\(shown(name))\"" + didYouMean(name, among: known) { "\"\($0)\"" }
    }
}
