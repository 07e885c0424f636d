/// The cursor of a `CombinedServer`, and the page of its listings.
struct CombinedPosition: Equatable {
    struct Feed: Equatable {
        var drive: UInt64
        /// The id of the share, and its name in the tree. Both are empty for the own drive.
        var id: String
        var name: String
        /// Nil if the share can't be opened, or a listing hasn't reached it yet.
        var cursor: String?
        /// Whether the share has ended during a listing. It must be listed again if it returns.
        var isPartlyListed = false
    }

    /// The first feed is that of the own drive.
    var feeds: [Feed]
    var folderName = ""
    var fingerprint: String?
    /// In a listing, the feed that is being listed, and its next page.
    var index = 0
    var page: String?
}

extension CombinedPosition {
    /// Any other text is a cursor of the own drive, from before the folder held the shares.
    init(_ text: String) throws {
        self.init(feeds: [Feed(drive: 0, id: "", name: "", cursor: text)])
        guard text.hasPrefix("+") else { return }
        let digits = text.utf8.dropFirst().map { $0 &- UInt8(ascii: "a") }
        let bytes = stride(from: 1, to: digits.count, by: 2).map {
            digits[$0 - 1] << 4 | digits[$0]
        }
        guard let position = try? Self(decoding: bytes),
            position.feeds.indices.contains(position.index)
        else {
            throw ServerError(.resync, "the cursor is damaged")
        }
        self = position
    }

    /// This position, but with some drives as they were earlier.
    func resetting(_ drives: Set<UInt64>, to earlier: CombinedPosition) -> CombinedPosition {
        var position = self
        position.feeds.removeAll { drives.contains($0.drive) }
        position.feeds += earlier.feeds.filter { drives.contains($0.drive) }
        // No list has this fingerprint, so a share that is left out counts as new.
        position.fingerprint = ""
        return position
    }

    var text: String {
        "+"
            + String(
                decoding: encoded.flatMap { [$0 >> 4, $0 & 15] }.map { $0 + UInt8(ascii: "a") },
                as: UTF8.self)
    }
}

extension CombinedPosition: StateValue {
    init(from reader: inout StateReader) throws {
        feeds = try reader.take()
        folderName = try reader.take()
        fingerprint = try reader.take()
        index = try reader.takeNumber()
        page = try reader.take()
    }

    func write(to writer: inout StateWriter) {
        writer.put(feeds)
        writer.put(folderName)
        writer.put(fingerprint)
        writer.put(number: UInt64(index))
        writer.put(page)
    }
}

extension CombinedPosition.Feed: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(
            drive: reader.takeNumber(), id: reader.take(), name: reader.take(),
            cursor: reader.take(), isPartlyListed: reader.takeNumber() != 0)
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: drive)
        writer.put(id)
        writer.put(name)
        writer.put(cursor)
        writer.put(number: isPartlyListed ? 1 : 0)
    }
}
