package import CommandLine
package import Control
internal import Identity
package import Schema
internal import World

package import struct CommandLine.Kind
package import struct CommandLine.Refusal

/// Values are written as those of flags. The alias avoids a clash with `SettingDefinition.Kind`.
private typealias FlagKind<Value: Sendable> = Kind<Value>

extension SettingDefinition {
    package init(named name: String) throws {
        guard let setting = Self.named(name) else {
            throw ServiceError(
                .notFound, "no_setting",
                "there is no setting \(name.prefix(100))"
                    + didYouMean(name, among: Self.all.map(\.name))
                    + "; `cairn admin settings list` lists them")
        }
        self = setting
    }

    /// Formats a value for display. `value` parses the result.
    package func text(_ value: SettingValue) -> String {
        switch kind {
        case .count: "\(value.number ?? 0)"
        case .byteCount:
            FlagKind<Int>.byteCount(0...Int.max).text(Int(clamping: value.number ?? 0))
        case .duration:
            FlagKind<Duration>.duration(.zero ... .seconds(1 << 32)).text(
                .nanoseconds(Int64(clamping: value.number ?? 0)))
        case .flag: value.flag == true ? "true" : "false"
        case .text where isSecret: value.text?.isEmpty == false ? Self.hiddenText : ""
        case .text, .choice: value.text ?? ""
        }
    }

    package func value(_ text: String) throws -> SettingValue {
        do {
            switch kind {
            case .count(let bounds):
                let number = try FlagKind<Int>.integer(Self.clamped(bounds)).read(.text(text))
                return SettingValue(number: UInt64(number))
            case .byteCount(let bounds):
                let number = try FlagKind<Int>.byteCount(Self.clamped(bounds)).read(.text(text))
                return SettingValue(number: UInt64(number))
            case .duration(let bounds):
                let range = Self.clamped(bounds)
                let time = try FlagKind<Duration>.duration(
                    .nanoseconds(range.lowerBound) ... .nanoseconds(range.upperBound)
                ).read(.text(text))
                return SettingValue(number: UInt64(time.nanoseconds))
            case .flag: return SettingValue(flag: try FlagKind<Bool>.boolean.read(.text(text)))
            case .choice(let words):
                guard words.contains(text) else {
                    throw Refusal("must be one of \(words.joined(separator: ", "))")
                }
                return SettingValue(text: text)
            case .text(let byteCountMax):
                guard text.utf8.count <= byteCountMax else {
                    throw Refusal("must be \(byteCountMax) bytes or shorter")
                }
                return SettingValue(text: text)
            }
        } catch let refusal as Refusal {
            throw ServiceError.badField("\(name) \(text.prefix(100)): \(refusal.reason)")
        }
    }

    private static func clamped(_ bounds: ClosedRange<UInt64>) -> ClosedRange<Int> {
        Int(clamping: bounds.lowerBound)...Int(clamping: bounds.upperBound)
    }
}

extension Kind {
    package func text(_ value: Value) -> String { write(value).plainText }
}
