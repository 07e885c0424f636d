package import Schema

/// A setting that operators may change while the cluster runs, with the type of its value.
package struct Setting<Value>: Sendable {
    package let definition: SettingDefinition
    let read: @Sendable (SettingValue) -> Value

    package var name: String { definition.name }
}

extension Setting<Bool> {
    init(_ name: String, default value: Bool, _ summary: String) {
        self.init(definition: .init(name, .flag, SettingValue(flag: value), summary)) {
            $0.flag == true
        }
    }
}

extension Setting<UInt64> {
    init(
        _ name: String, count bounds: ClosedRange<UInt64>, default value: UInt64,
        setBy: String? = nil, _ summary: String
    ) {
        var definition = SettingDefinition(
            name, .count(bounds), SettingValue(number: value), summary)
        definition.setBy = setBy
        self.init(definition: definition) { $0.number ?? value }
    }

    init(
        _ name: String, byteCount bounds: ClosedRange<UInt64>, default value: UInt64,
        _ summary: String
    ) {
        self.init(definition: .init(name, .byteCount(bounds), SettingValue(number: value), summary))
        { $0.number ?? value }
    }
}

extension Setting<Duration> {
    /// The bounds and the default are in nanoseconds.
    init(
        _ name: String, duration bounds: ClosedRange<UInt64>, default value: UInt64,
        _ summary: String
    ) {
        self.init(definition: .init(name, .duration(bounds), SettingValue(number: value), summary))
        { .nanoseconds($0.number ?? value) }
    }
}

extension Setting<String> {
    init(
        _ name: String, byteCountMax: Int, default value: String,
        format: SettingDefinition.Format? = nil, isSecret: Bool = false, setBy: String? = nil,
        _ summary: String
    ) {
        var definition = SettingDefinition(
            name, .text(byteCountMax: byteCountMax), SettingValue(text: value), summary)
        (definition.format, definition.isSecret, definition.setBy) = (format, isSecret, setBy)
        self.init(definition: definition) { $0.text ?? value }
    }

    init(_ name: String, choice words: [String], default value: String, _ summary: String) {
        self.init(definition: .init(name, .choice(words), SettingValue(text: value), summary)) {
            $0.text ?? value
        }
    }
}

/// Describes a setting of any type.
package struct SettingDefinition: Sendable {
    package enum Kind: Sendable {
        case count(ClosedRange<UInt64>)
        case byteCount(ClosedRange<UInt64>)
        /// A duration in nanoseconds.
        case duration(ClosedRange<UInt64>)
        case flag
        case text(byteCountMax: Int)
        /// One of a few words.
        case choice([String])
    }

    /// The node that receives a change checks a text's format. The state machine can't, because
    /// the parsers and the languages may differ between its replicas.
    package enum Format: Sendable {
        case origin, mailAddress, price, networks, language
    }

    package let name: String
    package let kind: Kind
    package let defaultValue: SettingValue
    /// One sentence that explains the setting to operators.
    package let summary: String
    package fileprivate(set) var format: Format?
    /// Only the cluster itself reads the value of a secret. Accounts get `hiddenText`.
    package fileprivate(set) var isSecret = false
    /// The NOUN of `cairn admin NOUN set`, if only that command may change the setting.
    package fileprivate(set) var setBy: String?

    fileprivate init(_ name: String, _ kind: Kind, _ value: SettingValue, _ summary: String) {
        (self.name, self.kind, defaultValue, self.summary) = (name, kind, value, summary)
    }

    package static let hiddenText = "(hidden)"

    /// All settings, sorted by name.
    package static let all: [Self] = [
        Setting<Bool>.all.map(\.definition), Setting<UInt64>.all.map(\.definition),
        Setting<Duration>.all.map(\.definition), Setting<String>.all.map(\.definition),
    ].joined().sorted { $0.name < $1.name }

    package static func named(_ name: String) -> Self? { all.first { $0.name == name } }

    /// Whether the value has the setting's type, and is within its bounds.
    package func admits(_ value: SettingValue) -> Bool {
        switch kind {
        case .count(let bounds), .byteCount(let bounds), .duration(let bounds):
            value.number.map { value == SettingValue(number: $0) && bounds.contains($0) } ?? false
        case .flag: value.flag.map { value == SettingValue(flag: $0) } ?? false
        case .text(let byteCountMax):
            value.text.map { value == SettingValue(text: $0) && $0.utf8.count <= byteCountMax }
                ?? false
        case .choice(let words): words.contains { value == SettingValue(text: $0) }
        }
    }
}

extension SettingsAnswer {
    package var sendsMail: Bool { self[.mailServer] != "" }

    package subscript<Value>(setting: Setting<Value>) -> Value {
        setting.read(value(of: setting.definition))
    }

    /// Returns a setting's value, or its default if the cluster doesn't have the setting yet.
    package func value(of setting: SettingDefinition) -> SettingValue {
        settings.first { $0.name == setting.name }?.value ?? setting.defaultValue
    }
}
