internal import Coding
internal import Identity
internal import KeyValue
internal import Schema

/// One page of a list. A page can be short, or even empty, without being the last.
package struct ResultPage<Element: Sendable>: Sendable {
    package var elements: [Element]
    /// The cursor for requesting the next page. Nil on the last page.
    package var cursor: String?
    /// The length of the whole list, if it is known.
    package var total: Int?
}

package struct PageRequest: Sendable {
    package var limit: Int
    /// The cursor from the previous page.
    package var cursor: String?

    package init(limit: Int = 100, cursor: String? = nil) {
        self.limit = limit
        self.cursor = cursor
    }
}

/// The list that a cursor belongs to.
///
/// A shard's position in a list may name an item that the caller can't see, and a forged position
/// would test for hidden names. So clients get positions only encrypted, and bound to the caller and
/// the query.
struct CursorScope {
    fileprivate let context: [UInt8]

    /// `parameters` are all values that select or order the list, such as the drive and the folder.
    init(_ list: String, _ parameters: [any CustomStringConvertible], for caller: Caller) {
        // A guest's cursors are valid only with the same public link. A logged-in user's cursors
        // are valid with or without a link.
        let link = caller.account == .guest ? caller.actor.link.map { [UInt8]($0.token) } : nil
        context = lengthPrefixed(
            [Array(list.utf8), [UInt8](fixed: caller.account.rawValue), link ?? []]
                + parameters.map { Array($0.description.utf8) })
    }
}

extension Files {
    /// Makes a cursor from a position. The position is padded, since its length could tell the
    /// length of a hidden name.
    func cursor(at position: [UInt8]?, in scope: CursorScope) async throws -> String? {
        guard var bytes = position else { return nil }
        bytes.append(1)
        bytes += [UInt8](repeating: 0, count: (64 - bytes.count % 64) % 64)
        return Base64URL.encode(
            try await authenticator.sealer().seal(bytes, context: scope.context))
    }

    func position(of cursor: String?, in scope: CursorScope) async throws -> [UInt8]? {
        guard let cursor, !cursor.isEmpty else { return nil }
        guard let sealed = Base64URL.decode(cursor),
            let bytes = try await authenticator.sealer().open(sealed, context: scope.context),
            let end = bytes.lastIndex(of: 1)
        else { throw DriveError(code: .cursorInvalid) }
        return Array(bytes[..<end])
    }

    /// Makes a cursor for a list whose position is a number.
    func cursor(atNumber number: UInt64?, in scope: CursorScope) async throws -> String? {
        try await cursor(at: number.map { [UInt8](fixed: $0) }, in: scope)
    }

    func number(of cursor: String?, in scope: CursorScope) async throws -> UInt64? {
        guard let bytes = try await position(of: cursor, in: scope) else { return nil }
        var reader = KeyReader(bytes[...])
        return reader.fixed()
    }
}
