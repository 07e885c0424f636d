internal import Reconcile

extension SyncID: StateValue {
    init(from reader: inout StateReader) throws { self.init(try reader.takeNumber()) }
    func write(to writer: inout StateWriter) { writer.put(number: rawValue) }

    /// The key of the item's row. Keys sort like ids.
    var key: [UInt8] { (0..<8).map { UInt8(truncatingIfNeeded: rawValue >> (56 - 8 * $0)) } }

    init(key: [UInt8]) { self.init(key.reduce(0) { $0 << 8 | UInt64($1) }) }
}

extension FileIdentity: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(inode: reader.takeNumber(), birthTime: reader.take())
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: inode)
        writer.put(birthTime)
    }
}

extension SyncItem: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(
            kind: reader.takeCase(), place: Place(parent: reader.take(), name: reader.take()),
            content: Content(digest: reader.take(), byteCount: reader.takeNumber()),
            mode: reader.takeNumber(), modified: reader.take())
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: UInt64(kind.rawValue))
        writer.put(place.parent)
        writer.put(place.name)
        writer.put(content.digest)
        writer.put(number: UInt64(clamping: content.byteCount))
        writer.put(number: UInt64(mode))
        writer.put(modified)
    }
}

/// The local and the remote item are left out where they equal the synced one, as they mostly do.
extension SyncRecord: StateValue {
    private enum Presence: UInt8 { case absent, synced, different }

    private static let writableFlag: UInt8 = 1
    private static let savedFlag: UInt8 = 2
    private static let driveHidesFlag: UInt8 = 4

    init(from reader: inout StateReader) throws {
        self.init(synced: try reader.take())
        if let item = try takeItem(from: &reader) {
            guard FolderPath.isValid(name: item.place.name.utf8) else { throw StateError.malformed }
            local = try LocalItem(item: item, identity: reader.take(), changeTime: reader.take())
            let rawName = try reader.takeBytes()
            if FolderPath.isValid(name: rawName) { local?.rawName = Array(rawName) }
        }
        if let item = try takeItem(from: &reader) {
            remote = try ServerItem(
                id: reader.take(), item: item, revision: reader.takeNumber(),
                version: reader.takeNumber(), isWritable: false)
            let flags: UInt8 = try reader.takeNumber()
            remote?.isWritable = flags & Self.writableFlag != 0
            remote?.driveHides = flags & Self.driveHidesFlag != 0
            if flags & Self.savedFlag != 0 { remote?.saved = try reader.take() }
        }
    }

    func write(to writer: inout StateWriter) {
        writer.put(synced)
        put(local?.item, to: &writer)
        if let local {
            writer.put(local.identity)
            writer.put(local.changeTime)
            writer.put(bytes: local.rawName ?? [])
        }
        put(remote?.item, to: &writer)
        if let remote {
            writer.put(remote.id)
            writer.put(number: remote.revision)
            writer.put(number: remote.version)
            var flags = Self.savedFlag
            if remote.isWritable { flags |= Self.writableFlag }
            if remote.driveHides { flags |= Self.driveHidesFlag }
            writer.put(number: UInt64(flags))
            writer.put(remote.saved)
        }
    }

    private func takeItem(from reader: inout StateReader) throws -> SyncItem? {
        switch try reader.takeCase() as Presence {
        case .absent: nil
        case .synced: synced
        case .different: try SyncItem(from: &reader)
        }
    }

    private func put(_ item: SyncItem?, to writer: inout StateWriter) {
        let presence: Presence = item == nil ? .absent : item == synced ? .synced : .different
        writer.put(number: UInt64(presence.rawValue))
        if let item, presence == .different { writer.put(item) }
    }
}

extension SyncOperation: StateValue {
    init(from reader: inout StateReader) throws {
        let record: SyncRecord = try reader.take()
        guard let target = record.synced else { throw StateError.malformed }
        try self.init(
            action: reader.takeCase(), id: reader.take(), local: record.local,
            remote: record.remote, target: target, advances: reader.takeCase())
    }

    func write(to writer: inout StateWriter) {
        writer.put(SyncRecord(remote: remote, local: local, synced: target))
        writer.put(number: UInt64(action.rawValue))
        writer.put(id)
        writer.put(number: UInt64(advances.rawValue))
    }
}
