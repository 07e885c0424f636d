package import Raft
internal import Schema
internal import World

/// Detects a disk that was rolled back: restored from a copy, replaced by an old disk, or missing
/// writes that it had reported as durable.
///
/// A node can't detect that itself, because its files are consistent. So each round reports the
/// last durable batch of its journal to the peers, which remember the latest one (the journal's
/// **mark**). When the node returns, each peer sends that mark in the handshake, before anything
/// else. If the journal ends earlier, the node has lost acknowledged writes. The node compares the
/// mark with the journal's end at startup, and with its current end too, since a virtual machine
/// may be reset together with its memory. The node then proceeds as with a damaged journal, and its
/// replicas get new incarnations. These don't count until their leaders have caught them up and
/// reinstated them. The journal continues after the remembered batch, so this happens once.
///
/// Peers save these marks every minute (`PeerJournalPositionsFile`), in case all nodes go down. An old mark never
/// causes a false alarm, because a journal only grows.
///
/// A torn tail doesn't count as a rollback, because only durable batches are reported.
extension ReplicaHost {
    /// The last known position of a peer's journal.
    func remembered(of node: NodeID) -> JournalMark? { peers[node]?.mark }

    /// The sequence number of the last journal batch that a peer has reported, or 0 if there is
    /// none.
    package func lastReportedSequence(from node: NodeID) -> UInt64 {
        peers[node]?.mark?.sequence ?? 0
    }

    /// Records the identity of the store and of the process at the other end of a peer's new
    /// connection.
    func meet(_ node: NodeID, _ found: JournalMark?) {
        peers[node]?.life = found.map { ($0.incarnation, $0.life) }
    }

    /// Records the journal position that a peer reports with its Raft messages. The handshake
    /// doesn't update the position, because a restarted peer must first receive the old one.
    func hear(_ sequence: UInt64?, from node: NodeID) {
        guard let sequence, let life = peers[node]?.life else { return }
        if let mark = peers[node]?.mark, mark.life == life.life, mark.sequence > sequence { return }
        peers[node]?.mark = JournalMark(
            incarnation: life.incarnation, life: life.life, sequence: sequence)
    }

    /// Checks for a rollback, given the position of this node's journal that a peer remembers.
    func take(_ remembered: JournalMark?, from node: NodeID) {
        guard let remembered, let own = journalPosition.detectRollback(remembered) else { return }
        tell(.rolledBack(found: own, remembered: remembered.sequence, by: node))
        for group in groupNumbers { fence(group, .logWentBack) }
        scheduleRound()
    }

    // MARK: Saving the peers' journal positions

    /// Saves the peers' journal positions when they are due and have changed. Called on every tick.
    func saveMarks() {
        guard savedMarks.startIfDue(at: tick, every: settings.markTicks) else { return }
        // If the file has no space for all peers, those that share a group with this node matter.
        let marks = peers.compactMapValues(\.mark).filter { node, _ in
            peers.count <= PeerJournalPositionsFile.nodeCountMax
                || groups.values.contains { $0.core.membership[node] != nil }
        }
        guard savedMarks.beginSaving(marks) else { return }
        snapshotLane.run { [files = world.files, host = self] in
            // A failed write, as on a full disk, is retried next time.
            let isKept = (try? PeerJournalPositionsFile.write(marks, to: files)) != nil
            host.enter { $0.savedMarks.endSaving(isKept ? marks : nil) }
        }
    }

    /// The last batch of a peer's journal that this node has saved, and so still knows after a
    /// crash.
    package func lastSavedSequence(from node: NodeID) -> UInt64 { savedMarks[node]?.sequence ?? 0 }
}

/// Stores the last known positions of the peers' journals.
enum PeerJournalPositionsFile {
    static let nodeCountMax = 64
    private static let file = ChecksummedNumbersFile(
        name: "peers", magic: "cairn-mk", wordCount: 4 * nodeCountMax)

    static func write(_ marks: [NodeID: JournalMark], to files: any FileSystem) throws(FileError) {
        var words = marks.sorted { $0.key < $1.key }.prefix(nodeCountMax).flatMap { node, mark in
            [node.rawValue + 1, mark.incarnation, mark.life, mark.sequence]
        }
        words += [UInt64](repeating: 0, count: 4 * nodeCountMax - words.count)
        try file.write(words, to: files)
    }

    /// Returns no positions if the file is missing, damaged or of another version. They are only an
    /// extra safeguard.
    static func read(from files: any FileSystem) throws(FileError) -> [NodeID: JournalMark] {
        guard case .words(let words) = try file.read(from: files) else { return [:] }
        var marks: [NodeID: JournalMark] = [:]
        for place in stride(from: 0, to: words.count, by: 4) where words[place] > 0 {
            marks[NodeID(words[place] - 1)] = JournalMark(
                incarnation: words[place + 1], life: words[place + 2], sequence: words[place + 3])
        }
        return marks
    }
}
