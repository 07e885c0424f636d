internal import Coding
internal import KeyValue
internal import Raft
internal import World

/// Counts how often the process has died inside the state machine at the same log entry.
///
/// An entry is durable before it is applied, so an entry that crashes the node is in the log at the
/// next start. Only the entries found at startup are watched, so later entries cost nothing.
///
/// 1. Before the state machine gets a watched entry, the file counts a crash at that entry. The
///    count is reverted when the state machine returns. Neither write is synced, because the kernel
///    outlives a crash of the process.
/// 2. A group is halted after `crashCountMax` consecutive crashes at one entry. Crashes at any other
///    moment don't count.
/// 3. A clean stop allows one more attempt. So a restart or an upgrade tries the entry again.
/// 4. The file is only a hint, and its errors are ignored. If it is lost, counting begins again.
///
/// The file has little-endian numbers of 8 bytes: the number of suspect entries, then the group,
/// index and crash count of each. A CRC-32C of these numbers follows.
struct CrashLoopDetector {
    private struct SuspectEntry {
        let index: LogIndex
        var crashCount: UInt64
    }

    private static let fileName = "crashes"
    private static let crashCountMax: UInt64 = 3
    private static let suspectByteCount = 24
    /// The file's size limit: enough for a suspect entry in each of 5,000 groups.
    private static let byteCountMax = 128 << 10

    private let file: (any File)?
    private let buffer = AlignedBuffer(capacity: byteCountMax)
    private var suspects: [UInt64: SuspectEntry] = [:]
    /// For each group, the last log entry found at startup. Crashes are counted only up to that
    /// entry.
    private var watched: [UInt64: LogIndex] = [:]
    private var isWatching = false
    private var needsSync = false

    init(in files: any FileSystem, _ restarts: [UInt64: InitialState]) {
        file = try? files.open(Self.fileName, OpenMode(.createIfMissing))
        let found = read()
        for (group, restart) in restarts where restart.applied.index < restart.lastIndex {
            watched[group] = restart.lastIndex
            guard let suspect = found[group], suspect.index > restart.applied.index,
                suspect.index <= restart.lastIndex
            else { continue }
            suspects[group] = suspect
        }
        // Writing the crash counts now also allocates the file's space, which a full disk would
        // refuse later.
        write(suspects)
    }

    /// For each group that has crashed the node repeatedly, the log entry at which it must stop
    /// applying (invariant 2).
    var halts: [UInt64: LogIndex] {
        suspects.filter { $0.value.crashCount >= Self.crashCountMax }.mapValues(\.index)
    }

    mutating func willApply(_ index: LogIndex, of group: UInt64) {
        guard let last = watched[group] else { return }
        if index >= last { watched[group] = nil }
        guard index <= last else { return }
        var crashCount: UInt64 = 0
        if let suspect = suspects[group], suspect.index <= index {
            suspects[group] = nil
            if suspect.index == index { crashCount = suspect.crashCount }
        }
        var afterCrash = suspects
        afterCrash[group] = SuspectEntry(index: index, crashCount: crashCount + 1)
        write(afterCrash)
        isWatching = true
    }

    mutating func didApply() {
        guard isWatching else { return }
        write(suspects)
        (isWatching, needsSync) = (false, true)
    }

    /// Syncs the file after each batch, so that a later power cut can't bring back a reverted crash
    /// count (invariant 1).
    mutating func sync() {
        guard needsSync else { return }
        needsSync = false
        try? file?.syncData()
    }

    /// Lets each halted group try once more to apply the entry that crashed it. Called at a clean
    /// stop (invariant 3).
    mutating func allowRetry() {
        guard !suspects.isEmpty else { return }
        suspects = suspects.mapValues {
            SuspectEntry(index: $0.index, crashCount: min($0.crashCount, Self.crashCountMax - 1))
        }
        write(suspects)
        try? file?.syncData()
    }

    private func write(_ suspects: [UInt64: SuspectEntry]) {
        var bytes: [UInt8] = []
        bytes.append(littleEndian: UInt64(suspects.count))
        for (group, suspect) in suspects.sorted(by: { $0.key < $1.key }) {
            bytes.append(littleEndian: group)
            bytes.append(littleEndian: suspect.index.rawValue)
            bytes.append(littleEndian: suspect.crashCount)
        }
        bytes.append(littleEndian: UInt64(unsafe CRC32C.checksum(of: bytes.span.bytes)))
        buffer.removeAll()
        _ = unsafe buffer.append(bytes.span.bytes)
        try? file?.write([buffer], at: 0)
    }

    private func read() -> [UInt64: SuspectEntry] {
        try? file?.read(into: buffer, at: 0)
        let bytes = buffer.withBytes { [UInt8](copying: $0) }
        guard bytes.count >= 16,
            bytes.littleEndian(at: 0) <= UInt64((bytes.count - 16) / Self.suspectByteCount)
        else { return [:] }
        let end = 8 + Int(bytes.littleEndian(at: 0)) * Self.suspectByteCount
        let checksum = unsafe CRC32C.checksum(of: bytes.span.bytes.extracting(0..<end))
        guard bytes.littleEndian(at: end) == UInt64(checksum) else { return [:] }
        var found: [UInt64: SuspectEntry] = [:]
        for offset in stride(from: 8, to: end, by: Self.suspectByteCount) {
            found[bytes.littleEndian(at: offset)] = SuspectEntry(
                index: LogIndex(bytes.littleEndian(at: offset + 8)),
                crashCount: bytes.littleEndian(at: offset + 16))
        }
        return found
    }
}

extension Applier {
    /// Starts to count crashes at the log entries that are replayed at startup. Returns the groups
    /// that are halted after repeated crashes.
    func watchReplay(of restarts: [UInt64: InitialState]) -> [UInt64: LogIndex] {
        let record = CrashLoopDetector(in: folder.files, restarts)
        crashes = record
        return record.halts
    }
}
