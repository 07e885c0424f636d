package import Identity
internal import Schema
package import TextMerge

/// Identifies a text in the history of a file that is being edited.
package struct RevisionID: Equatable, Sendable, LosslessStringConvertible {
    let stored: TextRevision

    init(_ stored: TextRevision) { self.stored = stored }

    package init?(_ text: String) {
        let parts = text.split(separator: "-")
        guard parts.count == 2, let number = UInt64(parts[0]),
            let stamp = UInt64(parts[1], radix: 16)
        else { return nil }
        stored = TextRevision(number: number, stamp: stamp)
    }

    package var description: String { "\(stored.number)-\(String(stored.stamp, radix: 16))" }
}

/// A file's text, including the edits that aren't in a version yet.
package struct EditableText: Sendable {
    package let text: String
    package let revision: RevisionID
    package let canEdit: Bool
    /// The memory that is reserved for the text.
    package let memory: FairShare.Lease
    let version: UInt64
}

/// What a client sends: its selection, and usually an edit that comes before the selection.
package struct EditRequest: Sendable {
    package var base: RevisionID
    package var client: UInt64
    /// The counter tells a client's edits apart, so that a repeated edit counts once.
    package var edit: (counter: UInt64, steps: TextEdit)?
    package var selection = (anchor: 0, head: 0)

    package init(base: RevisionID, client: UInt64) {
        self.base = base
        self.client = client
    }
}

/// What has happened to a text since a client last heard of it.
package struct EditingUpdate: Equatable, Sendable {
    package struct Edit: Equatable, Sendable {
        package let revision: RevisionID
        package let steps: TextEdit
        /// Set if the client has made this edit, which is hereby acknowledged.
        package let counter: UInt64?
    }

    package struct Editor: Equatable, Sendable {
        package let user: AccountID
        package let anchor: Int
        package let head: Int
    }

    package var edits: [Edit]
    /// The other editors. Nil if more edits follow at once.
    package let editors: [Editor]?
    package let canEdit: Bool
    /// Whether all edits are in a version of the file.
    package let isSaved: Bool
}
