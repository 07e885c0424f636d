internal import Reconcile
internal import World

/// The person at a device. Each action is atomic and durable, ignores permissions, and does nothing
/// if it is impossible. Missing folders are created.
package struct User {
    let device: Device
    private var disk: VirtualFileSystem { device.disk }
    private var isDurable: Bool { disk.flushesUsersChanges }

    /// How a write tries to escape the scanner.
    package enum Stealth { case none, keepsModificationTime, keepsAllTimes, sendsNoEvent }

    /// A file that a program holds open for writing. It follows the inode, not the name.
    package final class OpenFile {
        private let user: User
        private(set) var inode: Inode?
        /// The content that a save is writing, while the file has only its beginning.
        private var rest: [UInt8]?

        fileprivate init(_ inode: Inode, by user: User) {
            self.user = user
            self.inode = inode
            inode.openCount += 1
            inode.writerCount += 1
        }

        package func append(_ text: String) {
            guard let inode, !inode.wasDeletedByUser else { return }
            let name = inode.isLinked ? inode.path : "an unlinked file"
            user.act("appends \(summary(of: Array(text.utf8))) to \(name) through an open file") {
                user.replaceBytes(of: inode, with: inode.bytes + text.utf8)
            }
        }

        /// Replaces the content with the first half of `bytes`, which no other device may ever see.
        package func beginSave(_ bytes: [UInt8]) {
            guard let inode else { return }
            user.act("begins to save \(summary(of: bytes)) in \(inode.path)") {
                user.device.world.ledger.record(nil, replacing: inode.bytes)
                user.device.world.ledger.announce(bytes)
                user.disk.modify(inode, isDurable: true) {
                    (inode.bytes, inode.modified) = (
                        Array(bytes.prefix(bytes.count / 2)), user.disk.now
                    )
                }
            }
            rest = bytes
        }

        /// Closes the file, and first completes a save.
        package func close() {
            if let inode, let bytes = rest.take(), !inode.wasDeletedByUser {
                user.act("completes the save of \(inode.path)") {
                    user.replaceBytes(of: inode, with: bytes)
                }
            }
            guard let inode = inode.take() else { return }
            inode.openCount -= 1
            inode.writerCount -= 1
            user.device.note("user closes \(inode.path)")
            user.disk.notifyClose(of: inode)
        }
    }

    package func write(_ path: String, _ text: String, _ stealth: Stealth = .none) {
        write(path, bytes: Array(text.utf8), stealth)
    }

    /// Creates a file, or overwrites it in place.
    package func write(_ path: String, bytes: [UInt8], _ stealth: Stealth = .none) {
        let manner = stealth == .none ? "" : " (\(stealth))"
        act("writes \(path) \(summary(of: bytes))\(manner)") {
            guard let inode = disk.inode(at: path) ?? create(path, .file, mode: 0o644),
                inode.kind == .file
            else { return }
            replaceBytes(of: inode, with: bytes, stealth)
        }
    }

    /// Saves as most editors do: it writes a temporary file and renames it.
    package func save(_ path: String, _ text: String) {
        write(path + ".tmp", text)
        move(path + ".tmp", to: path)
    }

    package func open(_ path: String) -> OpenFile? {
        guard let inode = disk.inode(at: path), inode.kind == .file else { return nil }
        device.note("user opens \(path)")
        let file = OpenFile(inode, by: self)
        device.openFiles.append(file)
        return file
    }

    package func makeFolder(_ path: String) {
        act("creates the folder \(path)") { _ = folder(at: path) }
    }

    package func makeLink(_ path: String, to target: String) {
        act("links \(path) to \(target)") {
            guard let inode = create(path, .symlink, mode: 0o777) else { return }
            replaceBytes(of: inode, with: Array(target.utf8))
        }
    }

    package func makeFIFO(_ path: String) {
        act("creates the FIFO \(path)") { _ = create(path, nil, mode: 0o644) }
    }

    /// Creates a file at the top whose name needn't be UTF-8.
    package func write(rawName: [UInt8], _ text: String) {
        act("writes \(rawName)") {
            let inode = disk.makeInode(.file, mode: 0o644)
            disk.apply([.link(inode, in: disk.top, as: rawName)], isDurable: isDurable)
            replaceBytes(of: inode, with: Array(text.utf8))
        }
    }

    package func delete(_ path: String) {
        guard let inode = disk.inode(at: path) else { return }
        act("deletes \(path) \(summary(of: inode.bytes))") {
            for inode in inode.descendants.reversed() + [inode] { unlink(inode, for: nil) }
        }
    }

    /// Renames an item. A file or symbolic link replaces another one.
    package func move(_ path: String, to target: String) {
        guard let inode = disk.inode(at: path), !(target + "/").hasPrefix(path + "/") else {
            return
        }
        let old = disk.inode(at: target).flatMap { $0 === inode ? nil : $0 }
        guard old == nil || (old?.kind != .folder && inode.kind != .folder) else { return }
        act("moves \(path) to \(target)\(old.map { " over " + summary(of: $0.bytes) } ?? "")") {
            let (parent, name) = target.parentAndName
            guard let folder = folder(at: parent) else { return }
            // A move over an equal file leaves one of two copies, just as a deletion would.
            if let old { unlink(old, for: old.bytes == inode.bytes ? nil : inode.bytes) }
            device.world.moveTargets.insert(target)
            if old != nil { device.world.movers[inode.bytes, default: []].insert(device.name) }
            disk.apply(
                [.unlink(inode), .link(inode, in: folder, as: name.utf8)], isDurable: isDurable)
        }
    }

    package func swap(_ first: String, _ second: String) {
        guard let one = disk.inode(at: first), let other = disk.inode(at: second),
            !one.lineage.contains(where: { $0 === other }),
            !other.lineage.contains(where: { $0 === one })
        else { return }
        act("swaps \(first) and \(second)") {
            device.world.moveTargets.formUnion([first, second])
            device.world.ledger.recordSwap(
                of: [(first, one.bytes), (second, other.bytes)], by: device.name)
            disk.apply(
                [
                    .unlink(one), .unlink(other), .link(one, in: other.parent!, as: other.name),
                    .link(other, in: one.parent!, as: one.name),
                ], isDurable: isDurable)
        }
    }

    package func setMode(_ path: String, _ mode: UInt16) {
        guard let inode = disk.inode(at: path), inode.kind != .symlink else { return }
        act("sets the mode of \(path) to \(String(mode, radix: 8))") {
            disk.modify(inode, isDurable: isDurable) { inode.mode = mode }
        }
    }

    /// Sets the modification time to the present, plus `offset`.
    package func touch(_ path: String, offset: Duration = .zero) {
        guard let inode = disk.inode(at: path) else { return }
        act("touches \(path)") {
            disk.modify(inode, isDurable: isDurable) {
                inode.modified = disk.now
                inode.modified.nanosecondsSince1970 += offset.nanoseconds
            }
        }
    }

    private func act(_ text: String, _ action: () -> Void) {
        device.checkOwnItems()
        device.note("user \(text)")
        action()
        device.rememberOwnItems()
    }

    private func replaceBytes(of inode: Inode, with bytes: [UInt8], _ stealth: Stealth = .none) {
        device.world.ledger.record(bytes, replacing: inode.bytes)
        device.written.insert(bytes)
        guard stealth != .keepsAllTimes else { return inode.bytes = bytes }
        disk.modify(inode, isDurable: isDurable, isSilent: stealth == .sendsNoEvent) {
            inode.bytes = bytes
            if stealth != .keepsModificationTime { inode.modified = disk.now }
        }
    }

    private func unlink(_ inode: Inode, for replacement: [UInt8]?) {
        device.world.ledger.record(replacement, replacing: inode.bytes)
        inode.wasDeletedByUser = true
        disk.apply([.unlink(inode)], isDurable: isDurable)
    }

    private func folder(at path: String) -> Inode? {
        let inode = disk.inode(at: path) ?? create(path, .folder, mode: 0o755)
        return inode?.kind == .folder ? inode : nil
    }

    private func create(_ path: String, _ kind: SyncItem.Kind?, mode: UInt16) -> Inode? {
        let (parent, name) = path.parentAndName
        guard disk.inode(at: path) == nil, let folder = folder(at: parent) else { return nil }
        let inode = disk.makeInode(kind, mode: mode)
        disk.apply([.link(inode, in: folder, as: name.utf8)], isDurable: isDurable)
        return inode
    }
}
