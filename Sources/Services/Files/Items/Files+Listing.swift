internal import Drive
package import Identity
internal import Schema

/// The order of a folder's listing.
package struct ItemOrder: Hashable, Sendable {
    package enum Key: Sendable { case name, size, time, type }

    package var key: Key
    package var isDescending: Bool

    package init(_ key: Key = .name, isDescending: Bool = false) {
        self.key = key
        self.isDescending = isDescending
    }

    var stored: ListOrder {
        switch key {
        case .name: .name
        case .size: .size
        case .time: .time
        case .type: .type
        }
    }
}

// Listing folders.
extension Files {
    /// Lists the children that the caller can see. `pageNumber` counts from 1, and selects a page
    /// without a cursor. It takes a query for every 10,000 children before that page.
    package func list(
        _ folder: ItemID, by order: ItemOrder = ItemOrder(), _ page: PageRequest = PageRequest(),
        pageNumber: Int = 1, for caller: Caller
    ) async throws -> ResultPage<Item> {
        let scope = Self.scope(of: folder, order, caller)
        guard page.cursor == nil || pageNumber == 1 else { throw DriveError(code: .cursorInvalid) }
        let question = ListQuery(
            folder: folder.number, order: order.stored, isDescending: order.isDescending,
            countMax: UInt32(clamping: page.limit),
            cursor: try await position(of: page.cursor, in: scope))
        let answer = try await list(
            question, skipping: (pageNumber - 1) * page.limit, in: folder.drive, caller)
        return ResultPage(
            elements: answer.items.map { Item($0, in: folder.drive) },
            cursor: try await cursor(at: answer.cursor, in: scope),
            total: answer.visibleCount.map { Int($0) })
    }

    /// Lists a folder's first page, but leaves out its items if its fingerprint is one of `known`.
    /// The fingerprint is nil if the page can't be cached.
    package func firstPage(
        of folder: ItemID, by order: ItemOrder, limit: Int, unless known: [[UInt8]],
        for caller: Caller
    ) async throws -> (page: ResultPage<Item>, fingerprint: [UInt8]?) {
        var question = ListQuery(
            folder: folder.number, order: order.stored, isDescending: order.isDescending,
            countMax: UInt32(clamping: limit))
        question.knownFingerprints = Array(known.joined())
        let answer = try await list(question, skipping: 0, in: folder.drive, caller)
        let page = ResultPage(
            elements: answer.items.map { Item($0, in: folder.drive) },
            cursor: try await cursor(at: answer.cursor, in: Self.scope(of: folder, order, caller)),
            total: answer.visibleCount.map { Int($0) })
        return (page, answer.fingerprint?.array)
    }

    private static func scope(of folder: ItemID, _ order: ItemOrder, _ caller: Caller)
        -> CursorScope
    {
        CursorScope("list", [folder, order.stored.rawValue, order.isDescending], for: caller)
    }

    /// Lists a folder from an offset. It skips entries with several bounded queries, each of which
    /// returns the position for the next.
    private func list(
        _ question: ListQuery, skipping offset: Int, in drive: DriveID, _ caller: Caller
    ) async throws -> ListAnswer {
        var (question, rest) = (question, offset)
        while rest > Limits.skippedCountMax {
            var step = question
            (step.skippedCount, step.countMax) = (Limits.skippedCountMax - 1, 1)
            let answer = try await query(step, in: drive, caller)
            guard let position = answer.cursor, offset < answer.childCount else {
                return ListAnswer(childCount: answer.childCount, visibleCount: answer.visibleCount)
            }
            question.cursor = position
            rest -= Int(Limits.skippedCountMax)
        }
        if rest > 0 { question.skippedCount = UInt32(rest) }
        return try await query(question, in: drive, caller)
    }
}
