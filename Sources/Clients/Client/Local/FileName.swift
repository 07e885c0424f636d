/// The name of one file or folder, safe to use both in a local folder and in the cluster.
///
/// This is the only place where names are checked. `LocalPath` accepts no other type, so a name
/// from the server can't leave the target folder or overwrite a partial download.
///
/// Two names are equal if they differ only in Unicode normalization, as in the cluster.
struct FileName: Hashable, Sendable {
    /// Names with this prefix are reserved for partial downloads.
    static let partialPrefix = ".cairn-partial-"

    let text: String

    init(_ text: String) throws {
        let hasSeparator = text.utf8.contains { $0 == UInt8(ascii: "/") || $0 == 0 }
        guard !text.isEmpty, text != ".", text != "..", !hasSeparator else {
            throw TransferError("\"\(text)\" is not a valid file name")
        }
        // Compare with the reserved prefix in lower case, because some file systems ignore case.
        guard !text.lowercased().utf8.starts(with: Self.partialPrefix.utf8) else {
            throw TransferError(
                "names that begin with \(Self.partialPrefix) are reserved for partial downloads; "
                    + "finish the download, or rename or delete the file")
        }
        self.text = text
    }
}

extension String {
    /// The parts of a path. Splits bytes, because a slash and a combining mark after it are one
    /// `Character`.
    var pathComponents: [String] {
        utf8.split(separator: UInt8(ascii: "/")).map { String(decoding: $0, as: UTF8.self) }
    }

    var hasLeadingSlash: Bool { utf8.first == UInt8(ascii: "/") }
    var hasTrailingSlash: Bool { utf8.last == UInt8(ascii: "/") }

    /// The last part of a path. Nil for `/` and for paths that end in `.` or `..`.
    var lastName: String? {
        pathComponents.last.flatMap { $0 == "." || $0 == ".." ? nil : $0 }
    }
}
