internal import Schema

/// The position of this node's journal, which peers remember in order to detect a rollback.
struct JournalPosition {
    /// The journal's position when this process opened it.
    private(set) var found: JournalMark?
    /// The sequence number of the last batch that is known to be durable, or 0 if unknown.
    private(set) var sequence: UInt64 = 0
    /// After a disk rollback: the last batch that the journal has lost, until the journal has
    /// recorded the loss.
    private(set) var disownedThrough: UInt64?

    /// The journal's sequence number to send to peers. After a disk rollback there is none: peers
    /// must remember the lost position until the journal has durably recorded the loss.
    var sequenceToReport: UInt64? { sequence > 0 && disownedThrough == nil ? sequence : nil }

    mutating func open(at mark: JournalMark) {
        found = mark
        sequence = mark.sequence == .max ? 0 : mark.sequence
    }

    mutating func advance(to sequence: UInt64) { self.sequence = sequence }

    /// Compares the journal with the position that a peer remembers. After a rollback, records the
    /// loss and returns the sequence number at which the journal ends.
    mutating func detectRollback(_ remembered: JournalMark) -> UInt64? {
        guard let found, remembered.incarnation == found.incarnation else { return nil }
        let own = remembered.life == found.life ? max(sequence, found.sequence) : found.sequence
        // No journal reaches 2^47 batches, so such a position is invalid.
        guard remembered.sequence > own, remembered.sequence < 1 << 47 else { return nil }
        self.found?.sequence = remembered.sequence
        disownedThrough = remembered.sequence
        return own
    }

    mutating func lossWasRecorded() { disownedThrough = nil }
}
