internal import KeyValue
internal import World

/// The folder of a node's store. Opens it, or moves it aside if it is damaged.
///
/// A store that is damaged as a whole doesn't open, or has damage that can't be attributed to a
/// group. The node doesn't need it: each state comes back from the log, from its second copy or
/// from other members. So the folder is **set aside** under another name for inspection, and the node begins with an empty
/// one. After a complete start only the latest such folder is kept, to save space. Before that all
/// are kept, because an operator may want to put one back.
///
/// 1. The loss of the store is recorded before an empty one is created. The record stays until the
///    node has started completely, which may take several attempts.
/// 2. Only a damaged store is set aside. A store that is locked, unreadable because of permissions
///    or out of space is left as it is.
/// 3. So is a store with the only copy of a group. It stays in use for as long as it opens.
struct StateFolder: Sendable {
    static let name = "state"
    /// The name prefix of stores that are set aside.
    static let asideName = "state-damaged"
    private static let lossName = "state-lost"
    /// The name of the file that marks a store as damaged. The file is in the store's folder, so
    /// that it moves along when the folder is set aside.
    private static let damageMarkerName = "condemned"

    let files: any FileSystem
    /// Opens the store in the folder called `name`, and creates it if it is missing.
    let openStore: @Sendable () throws(StoreError) -> any Store

    struct OpenedStore {
        let store: any Store
        var notice: NodeEvent?
        /// Whether the store has lost, or may have lost, the node's earlier data.
        let isLost: Bool
        /// Whether the store is damaged, and in use all the same (invariant 3).
        var isDamaged = false
    }

    /// Opens the store. A missing store counts as lost unless the node is new.
    func open(isNew: Bool, canDoWithoutStore: @escaping () -> Bool) throws -> OpenedStore {
        let names = try files.list(".")
        let isMissing = !names.contains(Self.name) && !isNew
        if isMissing { try createMarker(Self.lossName) }
        lazy var maySetAside = canDoWithoutStore()
        do throws(StoreError) {
            let reason = try damageReason()
            if let reason, maySetAside { throw StoreError(.corrupt, reason) }
            if reason != nil { removeDamageMark() }
            return OpenedStore(
                store: try openStore(), notice: isMissing ? .storeMissing : nil,
                isLost: isMissing || names.contains(Self.lossName), isDamaged: reason != nil)
        } catch {
            // Invariant 2: only a damaged store is set aside, not a locked or full one.
            guard error.kind == .corrupt else { throw error }
            guard maySetAside else { throw LogOpenError.storeKept(reason: error.reason) }
            try createMarker(Self.lossName)  // Invariant 1: record the loss first.
            let (folder, byteCount) = try setAside()
            let notice = NodeEvent.storeSetAside(
                folder: folder, byteCount: byteCount, reason: error.reason)
            return OpenedStore(store: try openStore(), notice: notice, isLost: true)
        }
    }

    /// Called once the node has started without the lost store. Deletes the record of the loss, and
    /// all but the latest folder that was set aside.
    func finishRecovery() {
        do throws(FileError) {
            for number in try asideNumbers().dropLast() { try remove(Self.asideName(number)) }
            try remove(Self.lossName)
            try files.syncFolder(".")
        } catch {}  // If the cleanup fails, the next start tries again.
    }

    private func createMarker(_ path: String) throws(FileError) {
        _ = try files.open(path, OpenMode(.createIfMissing))
        try files.syncFolder(".")
    }

    /// Called when an error stops the node. If the error is damage, marks the store to be set aside
    /// at the next start, which might otherwise notice it only while serving. If the mark can't be
    /// written, the node will hit the damage again. Returns whether the store is marked.
    func markDamaged(after error: any Error) -> Bool {
        guard let error = error as? StoreError, error.kind == .corrupt else { return false }
        let bytes = Array(error.reason.utf8.prefix(AlignedBuffer.alignment))
        let buffer = AlignedBuffer(capacity: AlignedBuffer.alignment)
        _ = unsafe buffer.append(bytes.span.bytes)
        do throws(FileError) {
            let file = try files.open(
                "\(Self.name)/\(Self.damageMarkerName)", OpenMode(.createIfMissing))
            try file.write([buffer], at: 0)
            try file.syncData()
            try files.syncFolder(Self.name)
            return true
        } catch { return false }
    }

    /// If the mark stays, the next start checks again whether it can do without the store.
    func removeDamageMark() { try? remove("\(Self.name)/\(Self.damageMarkerName)") }

    /// The reason why the store was marked as damaged, or nil if it wasn't.
    private func damageReason() throws(StoreError) -> String? {
        let buffer = AlignedBuffer(capacity: AlignedBuffer.alignment)
        do throws(FileError) {
            let file = try files.open(
                "\(Self.name)/\(Self.damageMarkerName)", OpenMode(.mustExist, isReadOnly: true))
            try file.read(into: buffer, at: 0)
        } catch {
            switch error.kind {
            case .notFound: return nil
            case .inputOutput, .corrupt: return "\(error)"
            default: throw StoreError(.failed, "\(error)")
            }
        }
        return buffer.withBytes { String(decoding: [UInt8](copying: $0), as: UTF8.self) }
    }

    /// Moves the store's folder aside. Returns its new name and its size.
    private func setAside() throws(FileError) -> (folder: String, byteCount: Int) {
        let byteCount = (try? byteCount(of: Self.name)) ?? 0
        let folder = Self.asideName((try asideNumbers().last ?? 0) + 1)
        try files.rename(Self.name, to: folder)
        try files.syncFolder(".")
        // If the folder is put back, it is checked again.
        try? remove("\(folder)/\(Self.damageMarkerName)")
        return (folder, byteCount)
    }

    private static func asideName(_ number: Int) -> String {
        number == 1 ? asideName : "\(asideName)-\(number)"
    }

    private func asideNumbers() throws(FileError) -> [Int] {
        try files.list(".").compactMap { name in
            guard name.hasPrefix(Self.asideName) else { return nil }
            let rest = name.dropFirst(Self.asideName.count)
            return rest.isEmpty ? 1 : Int(rest.dropFirst())
        }.sorted()
    }

    private func remove(_ path: String) throws(FileError) {
        do throws(FileError) { try files.remove(path) } catch {
            switch error.kind {
            case .notFound: return
            case .folderNotEmpty:
                for name in try files.list(path) { try remove("\(path)/\(name)") }
                try files.remove(path)
            default: throw error
            }
        }
    }

    private func byteCount(of folder: String) throws(FileError) -> Int {
        var byteCount = 0
        for name in try files.list(folder) {
            let path = "\(folder)/\(name)"
            do throws(FileError) {
                byteCount += try files.open(path, OpenMode(.mustExist, isReadOnly: true))
                    .byteCount()
            } catch {
                guard error.kind == .isFolder else { throw error }
                byteCount += try self.byteCount(of: path)
            }
        }
        return byteCount
    }
}
