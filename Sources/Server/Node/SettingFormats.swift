package import Control
internal import Outbound
internal import Platform
internal import TextIndex
internal import Usage

extension SettingDefinition.Format {
    /// Says what a text must be, unless it has this format.
    package func problem(with text: String) -> String? {
        switch self {
        case .origin where !text.isEmpty && WebOrigin(text) == nil:
            "must be a URL without a path, such as https://cairn.example.org"
        case .mailAddress where MailAddress(text) == nil:
            "must be an address, such as cairn@example.org"
        case .price where Price(text) == nil:
            "must be a number with at most six decimals, such as 0.02"
        case .networks where IPNetwork.list(text) == nil:
            "must be IP addresses or networks, such as 127.0.0.1,10.0.0.0/8"
        case .language where !TextIndexStore.languages.contains(text):
            "must be one of " + TextIndexStore.languages.joined(separator: ", ")
        default: nil
        }
    }
}
