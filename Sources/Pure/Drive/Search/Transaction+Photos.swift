internal import KeyValue
package import Schema
internal import World

// The timeline of photos and videos.
//
// 1. Each such file has a row under its date. So a page costs the same at any date, however many
//    photos the drive has.
// 2. The date is when it was taken. Until its header has been read, or if that has no date, it is the
//    time of modification.
extension Transaction {
    /// Updates a file's row in the timeline. An entry is nil for a new or a removed file.
    func indexPhoto(_ before: EntryRow?, _ after: EntryRow?) throws(Failure) {
        let (old, new) = (before?.photoPosition, after?.photoPosition)
        guard old != new else { return }
        if let old { try remove(keys.table(.photo) + old.bytes) }
        if let new { try put(bytes: [], at: keys.table(.photo) + new.bytes, isNew: true) }
    }

    func photos(_ query: PhotosQuery) throws(Failure) -> SearchAnswer {
        if let folder = query.folder { _ = try visible(folder) }
        let filter = SearchQuery(countMax: 0, folder: query.folder)
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let table = keys.table(.photo)
        var answer = SearchAnswer()
        var (reached, seenCount) = (query.cursor, 0)
        var skipsMonth: Bool
        repeat {
            skipsMonth = false
            let start = reached
            try scan(table, after: start?[...], descending: query.order != .oldestFirst) {
                (rest, _) throws(Failure) in
                guard answer.items.count < countMax, seenCount < limits.searchedRowCountMax,
                    seenCount == 0 || hasPageBudget
                else {
                    answer.cursor = reached
                    return false
                }
                guard let position = PhotoPosition(bytes: rest),
                    let item = try row(ItemRow.self, at: keys.item(position.item))
                else { throw damaged("a photo's row", table + rest) }
                if let info = try found(position.item, item, filter) {
                    answer.items.append(info)
                    skipsMonth = query.order == .monthly
                }
                reached = (skipsMonth ? position.startOfMonth : position).bytes
                seenCount += 1
                return !skipsMonth
            }
        } while skipsMonth
        // The rows that follow may be those of hidden photos.
        if !isOwner, answer.items.count == countMax { answer.cursor = reached }
        return answer
    }
}

/// A place in the timeline of photos.
package struct PhotoPosition: Comparable, Sendable {
    let date: UInt64
    let item: UInt64

    /// The place before all photos of this date.
    package init(before date: UInt64) { self.init(date: date, item: 0) }

    package init?(bytes: ArraySlice<UInt8>) {
        var reader = KeyReader(bytes)
        guard let date = reader.fixed(), let item = reader.fixed() else { return nil }
        self.init(date: date, item: item)
    }

    fileprivate init(date: UInt64, item: UInt64) { (self.date, self.item) = (date, item) }

    package var bytes: [UInt8] { [UInt8](fixed: date) + [UInt8](fixed: item) }

    package var startOfMonth: PhotoPosition {
        let day: UInt64 = 86_400_000_000_000
        let earlierDayCount = UInt64(CalendarDate(nanosecondsSince1970: date).day - 1)
        return PhotoPosition(before: (date / day - earlierDayCount) * day)
    }

    package static func < (left: PhotoPosition, right: PhotoPosition) -> Bool {
        (left.date, left.item) < (right.date, right.item)
    }
}

extension EntryRow {
    /// Whether the file is an image or a video, and isn't empty.
    var isMedia: Bool {
        guard byteCount != nil, let type = type?.utf8 else { return false }
        return type.starts(with: "image/".utf8) || type.starts(with: "video/".utf8)
    }

    /// Nil unless the file is in the timeline.
    package var photoPosition: PhotoPosition? {
        isMedia ? PhotoPosition(date: media?.taken ?? modified, item: item) : nil
    }
}
