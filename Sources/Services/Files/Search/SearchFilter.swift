internal import Identity
package import World

/// The conditions of a search. An item must meet all of them.
package struct SearchFilter: Sendable, Equatable {
    /// Words, or prefixes of words, that the item's name must contain.
    package var text: String?
    package var tag: String?
    /// `file`, `folder`, a media type or its beginning, or an extension such as `pdf`.
    package var type: String?
    /// The beginning of a media type.
    package var mediaType: String?
    /// The required owner: `me`, or a user's name, email address or id.
    package var owner: String?
    package var modifiedBy: String?
    package var modifiedAfter: WallTime?
    package var modifiedBefore: WallTime?
    package var byteCountMin: UInt64?
    package var byteCountMax: UInt64?
    /// Without a folder, the search covers the caller's drive and all that is shared with the caller.
    package var folder: ItemID?

    package init() {}

    /// The filter's values. A page cursor is valid only with the same values.
    var parameters: [String] {
        let numbers = [modifiedAfter?.stored, modifiedBefore?.stored, byteCountMin, byteCountMax]
        return [text, tag, type, mediaType, owner, modifiedBy, folder?.description].map { $0 ?? "" }
            + numbers.map { $0?.description ?? "" }
    }
}

package struct SearchResults: Sendable {
    package let items: [Item]
    /// The cursor for requesting the next page. Nil on the last page.
    package let cursor: String?
    /// The number of results in this page and all earlier ones.
    package let countSoFar: Int
}
