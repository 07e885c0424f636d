internal import World

/// A file of the journal that is in use. Its batches follow each other from `Sector.first` on, and
/// the first is a checkpoint.
struct Segment {
    let number: UInt32
    /// A lower bound on the sequence numbers of batches written since the file was last recycled.
    let sequenceFirst: UInt64
    let fileID: UInt32
    let file: any File
    let seeds: SectorChecksumSeeds
    let sectorCount: Int
    /// A file whose header is damaged, or that is too short, is not used again.
    var isReusable = true

    /// The number of sectors available to batches. The last block is reserved, so that the empty
    /// batch that seals the segment always fits.
    var sectorCountForBatches: Int { sectorCount - Sector.countInBlock }

    var name: String {
        SegmentName.segment(number: number, sequenceFirst: sequenceFirst, file: fileID).text
    }
}

/// A file that is ready to become a segment: it has the full size, and is completely written and
/// synced.
struct SpareSegment {
    let fileID: UInt32
    let file: any File
    let sectorCount: Int

    var name: String { SegmentName.spare(file: fileID).text }
}
