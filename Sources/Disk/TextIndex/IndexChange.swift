/// What an index knows about a file or folder.
package struct IndexedItem: Equatable, Sendable {
    package var id: UInt64
    /// The item's folder, or nil for the root and for an item in the trash.
    package var parent: UInt64?
    package var isFolder: Bool
    /// Identifies the file's content.
    package var version: UInt64
    /// Whether the index has the text of this version.
    package var hasText: Bool
    /// The model whose vectors of that text the index has.
    package var model: UInt64?

    package init(
        id: UInt64, parent: UInt64?, isFolder: Bool, version: UInt64 = 0, hasText: Bool = false,
        model: UInt64? = nil
    ) {
        self.id = id
        self.parent = parent
        self.isFolder = isFolder
        self.version = version
        self.hasText = hasText
        self.model = model
    }
}

package enum IndexChange: Equatable, Sendable {
    /// Adds or moves an item. Its text and vectors stay if the version is the same. `hasText` and
    /// `model` are ignored.
    case put(IndexedItem)
    /// Sets the text of a file, unless the index has another version of it, or none. The text is
    /// UTF-8, and a form feed ends a page.
    case text(item: UInt64, version: UInt64, [UInt8])
    /// Sets the vectors of a file, if the index has the text of this version. They have one signed
    /// byte for each dimension of each passage.
    case vectors(item: UInt64, version: UInt64, model: UInt64, [UInt8])
    /// Removes one item. The items below it stay, but no search from above reaches them.
    case remove(item: UInt64)
}

package struct IndexSize: Equatable, Sendable {
    package var itemCount: Int
    package var textCount: Int
    package var byteCount: Int

    package init(itemCount: Int, textCount: Int, byteCount: Int) {
        self.itemCount = itemCount
        self.textCount = textCount
        self.byteCount = byteCount
    }
}
