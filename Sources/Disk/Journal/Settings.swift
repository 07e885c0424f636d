/// The size limits of a journal and its files.
package struct Settings: Sendable, Equatable {
    /// The size of each file. Must be a multiple of 4096.
    package var segmentByteCount = 64 << 20
    /// The largest number of files, including spare ones. One is reserved, so that a full journal
    /// can still record which entries are no longer needed.
    package var segmentCountMax = 64
    /// The size limit of one batch.
    package var batchByteCountMax = 4 << 20
    /// The limit on log entries that aren't released yet. Each takes 16 bytes of memory.
    package var entryCountMax = 32 << 20
    /// Bypass the page cache, so that the next start reads the actual contents of the disk.
    package var isDirect = true

    package init() {}

    var sectorCountInSegment: Int { segmentByteCount / Sector.byteCount }
    /// New groups are accepted while the checkpoint (the summary of all groups) is within this
    /// size. Each segment begins with two copies of it, and half of the segment must remain for
    /// batches.
    var checkpointByteCountMax: Int {
        min(segmentByteCount / 8, Sector.countInBatchMax * Sector.byteCount / 4)
    }
    /// The largest checkpoint (summary of all groups) that fits into a segment. Up to this size,
    /// existing groups may write records other than entries. If a term, a vote or a release were
    /// rejected, the node would have to stop, and again after each restart.
    var checkpointByteCountHeld: Int {
        let sectorCount = min(
            sectorCountInSegment / 2 - Sector.first - Sector.countInBlock, Sector.countInBatchMax)
        return sectorCount / Sector.countInBlock * Sector.countInBlock / 2
            * Sector.payloadByteCount - BatchDirectory.fixedByteCount
    }
    /// Log entries are accepted while the checkpoint (the summary of all groups) is within this
    /// size, since each may add a term to it. The size is halfway between the limit for new groups
    /// and the hard limit.
    var checkpointByteCountWithEntries: Int {
        (checkpointByteCountMax + checkpointByteCountHeld) / 2
    }
    /// The segment count from which segments are scarce, and are freed even if that takes much
    /// copying.
    var segmentCountScarce: Int { max(2, segmentCountMax * 3 / 4) }

    func check() {
        precondition(segmentByteCount % 4096 == 0 && sectorCountInSegment <= Int(UInt32.max / 512))
        precondition(segmentCountMax >= 3, "one segment to write, one to free, one in reserve")
        precondition(
            batchByteCountMax >= 4096 && batchByteCountMax <= segmentByteCount / 2,
            "a batch must fit after a checkpoint")
    }
}
