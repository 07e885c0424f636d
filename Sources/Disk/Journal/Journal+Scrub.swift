internal import World

/// The progress of scrubbing a segment.
struct ScrubProgress {
    struct ScrubTarget {
        let group: UInt64
        let index: UInt64
        let location: EntryLocation
    }

    let segment: UInt32
    /// The entries that remain to be checked, with the next one last.
    var places: [ScrubTarget]
}

/// An entry with bit rot: it is corrupt now, but was intact when it was written or last read.
package struct CorruptEntry: Equatable, Sendable {
    package let group: UInt64
    package let index: UInt64

    package init(group: UInt64, index: UInt64) {
        self.group = group
        self.index = index
    }
}

/// Scrubbing rereads old entries, so that corruption is found while other nodes still have intact
/// copies. It checks the live entries of one segment at a time. The newest segment was just written
/// and is left out.
extension Journal {
    /// Scrubs about `byteCountMax` more bytes, and returns the entries that turned out to be lost.
    package func scrub(byteCountMax: Int) throws(JournalError) -> [CorruptEntry] {
        try checkUsable()
        guard var progress = scrubbing ?? startNextScrub() else { return [] }
        var rotten: [CorruptEntry] = []
        if let segment = segments.first(where: { $0.number == progress.segment }) {
            var reader = SectorReader(segment, window: windowForReads, block: block)
            var byteCount = 0
            while byteCount < byteCountMax, let place = progress.places.popLast() {
                // The entry may have been released or moved meanwhile.
                guard catalog.groups[place.group]?.location(at: place.index) == place.location
                else { continue }
                byteCount += place.location.byteCount + Sector.byteCount
                guard try payload(at: place.location, &reader) == nil else { continue }
                counters.corruptEntryCount += 1
                catalog.lose(group: place.group, index: place.index)
                rotten.append(CorruptEntry(group: place.group, index: place.index))
            }
        } else {
            progress.places = []
        }
        scrubbedLast = progress.segment
        scrubbing = progress.places.isEmpty ? nil : progress
        return rotten
    }

    /// Collects the entries of the next segment. This scans all entries once per segment, which
    /// takes a few milliseconds per million.
    private func startNextScrub() -> ScrubProgress? {
        let cold = segments.dropLast()
        guard let segment = cold.first(where: { $0.number > scrubbedLast }) ?? cold.first else {
            return nil
        }
        var places: [ScrubProgress.ScrubTarget] = []
        for (group, log) in catalog.groups {
            log.forEachLocation { index, location in
                guard location.segment == segment.number else { return }
                places.append(
                    ScrubProgress.ScrubTarget(group: group, index: index, location: location))
            }
        }
        places.sort { ($0.location.offset, $0.group) > ($1.location.offset, $1.group) }
        return ScrubProgress(segment: segment.number, places: places)
    }
}
