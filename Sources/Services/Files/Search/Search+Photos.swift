internal import Drive
package import Identity
internal import Schema
package import World

/// A part of the timeline of photos and videos.
package struct PhotoSelection: Sendable {
    package enum Order: Sendable {
        case newestFirst, oldestFirst
        /// Only the newest photo of each month, newest first.
        case monthly
    }

    package var order = Order.newestFirst
    /// The list has the photos before this date or, if the oldest come first, from this date on.
    package var start: WallTime?
    /// If nil, the list covers the caller's drive, their teams, and all that is shared with them.
    package var folder: ItemID?

    package init() {}
}

extension Search {
    /// Merges the timelines of the drives. Each drive says up to where its answer is complete, and
    /// the page ends where the first of them does.
    package func photos(_ selection: PhotoSelection, _ page: PageRequest, for caller: Caller)
        async throws -> ResultPage<Item>
    {
        let order = PhotoOrder(selection.order)
        let scope = CursorScope(
            "photos", [order.rawValue, selection.folder?.description ?? ""], for: caller)
        let start =
            try await files.position(of: page.cursor, in: scope)
            ?? selection.start.map { PhotoPosition(before: $0.stored).bytes }
        var drives = [selection.folder?.drive ?? caller.drive]
        if selection.folder == nil {
            guard caller.account != .guest else { throw DriveError(code: .forbidden) }
            drives += try await files.sharedDrives(for: caller).drives.filter { $0 != caller.drive }
        }
        let question = PhotosQuery(
            countMax: UInt32(min(page.limit, max(20, 4 * page.limit / drives.count))),
            cursor: start, folder: selection.folder?.number, order: order)
        let answers = try await concurrently(drives) { [self] drive in
            try await found(.photos(question), in: drive, mayBeGone: question.folder == nil, caller)
        }
        func precedes(_ left: PhotoPosition, _ right: PhotoPosition) -> Bool {
            order == .oldestFirst ? left < right : right < left
        }
        var end = answers.compactMap { $0.cursor.flatMap { PhotoPosition(bytes: $0[...]) } }
            .min(by: precedes)
        let photos = zip(drives, answers).flatMap { drive, answer in
            answer.items.compactMap { info in
                info.entry.photoPosition.map { (position: $0, item: Item(info, in: drive)) }
            }
        }
        var items: [Item] = []
        var reached: PhotoPosition?
        for (position, item) in photos.sorted(by: { precedes($0.position, $1.position) }) {
            if let end, precedes(end, position) { break }
            if order == .monthly, position.startOfMonth == reached { continue }
            // Two drives may have photos at the same position, which a cursor can't separate.
            if items.count >= page.limit, position != reached {
                end = reached
                break
            }
            items.append(item)
            reached = order == .monthly ? position.startOfMonth : position
        }
        if let last = reached, let cut = end, precedes(cut, last) { end = last }
        return ResultPage(
            elements: items, cursor: try await files.cursor(at: end?.bytes, in: scope))
    }
}

extension PhotoOrder {
    fileprivate init(_ order: PhotoSelection.Order) {
        self =
            switch order {
            case .newestFirst: .newestFirst
            case .oldestFirst: .oldestFirst
            case .monthly: .monthly
            }
    }
}
