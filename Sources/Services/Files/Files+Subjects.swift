// The larger subjects have types of their own, on top of `Files`.
extension Files {
    package var uploads: Uploads { Uploads(files: self) }
    package var sharing: Sharing { Sharing(files: self) }
    package var feed: Feed { Feed(files: self) }
    package var search: Search { Search(files: self) }
}

/// Receives the content of files: streamed, in batches, resumable, or in parts.
package struct Uploads: Sendable { let files: Files }

/// Shares, links and the policies that limit them.
package struct Sharing: Sendable { let files: Files }

/// Tells users and their devices what has changed.
package struct Feed: Sendable { let files: Files }

/// Finds items by their names, their text and their meaning, across drives.
package struct Search: Sendable { let files: Files }
