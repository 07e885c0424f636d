package import World

/// The reason why a journal operation failed. After `failed` it is unknown whether a batch will be
/// found later. After any other error the batch was not written.
package enum JournalError: Error, Equatable, Sendable, CustomStringConvertible {
    /// A file error while opening or reading. No data is lost.
    case file(FileError)
    /// A write or sync failed. The contents of the disk are unknown until the process restarts and
    /// reads its files again. Every later call throws the same error.
    case failed(FileError)
    /// All segments are in use. Batches that only release entries, remove groups or save terms and
    /// votes are still accepted.
    case full(segmentCount: Int, byteCount: Int)
    /// The disk has no space for another segment. A copy-on-write file system may have no space for
    /// a batch either. If the process then dies before it writes or seals again, that batch may be
    /// recovered completely.
    case diskFull(FileError)
    case tooManyEntries(max: Int)
    /// The groups' logs have too many terms in total to fit into a segment's checkpoint. Handle
    /// this error like a full journal.
    case checkpointFull(byteCount: Int, max: Int)
    case checkpointTooLarge(byteCount: Int, max: Int)

    case batchFull(byteCountMax: Int)
    case entryTooLarge(byteCount: Int, byteCountMax: Int)
    case opaqueTooLarge(byteCount: Int, max: Int)

    case absent(folder: String)
    case exists(folder: String)
    case unknownVersion(file: String, version: UInt32, known: UInt32)
    case foreign(file: String, store: StoreID, expected: StoreID)
    case misnamed(file: String, id: UInt32)
    case duplicate(file: String, other: String)
    case unsteady(file: String)

    case unknownGroup(UInt64)
    case released(group: UInt64, index: UInt64, indexFirst: UInt64)

    /// Whether the error is a lack of space. Nothing was written, and the call can be retried once
    /// there is space.
    package var isOutOfSpace: Bool {
        switch self {
        case .full, .diskFull, .tooManyEntries, .checkpointFull: true
        default: false
        }
    }

    package var description: String {
        switch self {
        case .file(let error): "\(error)"
        case .failed(let error):
            "the journal has stopped: \(error); restart this process: the disk's contents are "
                + "unknown until then"
        case .full(let count, let byteCount):
            "the journal is full: \(count) segments, \(byteCount) bytes, are in use; wait for the "
                + "slowest group's state to be flushed, remove a group, or allow more segments"
        case .diskFull(let error): "the journal is full: \(error)"
        case .tooManyEntries(let max):
            "the journal is full: it holds \(max) entries; wait for state to be flushed, or allow "
                + "more entries"
        case .checkpointFull(let byteCount, let max):
            "the journal is full: its checkpoint of groups and terms needs \(byteCount) bytes, and "
                + "\(max) are allowed; wait for state to be flushed, or move groups to other nodes"
        case .checkpointTooLarge(let byteCount, let max):
            "too many groups for one journal: its checkpoint needs \(byteCount) bytes, and "
                + "\(max) are allowed; create the group on another node, or move some there"
        case .batchFull(let max):
            "the batch is full at \(max) bytes; write it first"
        case .entryTooLarge(let byteCount, let max):
            "an entry of \(byteCount) bytes does not fit into a batch of \(max); split it, or "
                + "allow larger batches"
        case .opaqueTooLarge(let byteCount, let max):
            "a hard state may carry \(max) bytes, not \(byteCount)"
        case .absent(let folder):
            "there is no journal in \(folder); if this node had one, its disk is missing or was "
                + "wiped: mount it, or let the node rejoin"
        case .exists(let folder):
            "a journal already exists in \(folder); open it, or choose another folder"
        case .unknownVersion(let file, let version, let known):
            "\(file) has format version \(version), and this program knows \(known) only; start "
                + "the newer program that wrote it"
        case .foreign(let file, let store, let expected):
            "\(file) belongs to store \(store), and this node's is \(expected); return the files "
                + "to the node that they came from"
        case .misnamed(let file, let id):
            "\(file) is file \(hexadecimal(id, digits: 8)) under the wrong name; restore the "
                + "original file names, whose last part is the file's number"
        case .duplicate(let file, let other):
            "\(file) and \(other) have the same segment number; move the copy out of the folder"
        case .unsteady(let file):
            "\(file) was read twice, with different results; check the disk and memory of this "
                + "machine before using it again"
        case .unknownGroup(let group): "the journal knows no group \(group)"
        case .released(let group, let index, let indexFirst):
            "entry \(index) of group \(group) was released; the log begins at \(indexFirst): send a "
                + "snapshot instead"
        }
    }
}
