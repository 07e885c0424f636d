internal import Coding
internal import KeyValue
internal import Schema

/// A position in a drive's change feed or notifications, in the form that clients keep.
///
/// A sequence number alone would mean a different position after a rollback of the cluster, and the
/// client would skip changes. So a cursor also has the time of its row, which the shard compares,
/// and the cluster's epoch, which a restore renews.
struct FeedCursor {
    var sequence: UInt64
    /// The time of the cursor's row. Nil for the start of the feed, which is the same in every
    /// history.
    var time: UInt64?

    init(sequence: UInt64, time: UInt64?) {
        self.sequence = sequence
        self.time = time
    }

    /// Parses a client's cursor. `0` is the start of the feed.
    init(_ text: String, epoch: UInt64) throws(DriveError) {
        self.init(sequence: 0, time: nil)
        if text == "0" { return }
        var reader = KeyReader((Base64URL.decode(text) ?? [])[...])
        guard let written = reader.fixed(), let time = reader.fixed(),
            let sequence = reader.ordered(), reader.isAtEnd
        else { throw DriveError(code: .cursorInvalid) }
        guard written == epoch else { throw DriveError(code: .rewound) }
        self.init(sequence: sequence, time: time)
    }

    func text(epoch: UInt64) -> String {
        var bytes = [UInt8](fixed: epoch)
        bytes.append(fixed: time ?? 0)
        bytes.append(ordered: sequence)
        return Base64URL.encode(bytes)
    }
}
