internal import CommandLine
internal import JSON
internal import Platform

extension Kind<String> {
    /// A URL without a path. It fits into the 253 bytes that a node's row has for an address.
    static var origin: Kind {
        Kind(
            "URL", noun: "a URL",
            parse: { text throws(Refusal) in
                guard let url = WebOrigin(text)?.description, url.utf8.count <= 253 else {
                    throw Refusal("must be a URL without a path, such as https://n3.example.org")
                }
                return url
            }, write: { JSONValue(.string($0)) })
    }
}
