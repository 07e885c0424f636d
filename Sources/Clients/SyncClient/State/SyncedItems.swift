package import Client
internal import Commands
internal import Glibc
internal import Reconcile
internal import Sync
internal import SyncDisk

/// The `LocalItemFinder` for synced folders and mounts. It reads the saved state, so no client has to run.
package func syncedItemID(at path: String, _ login: Login) throws -> String? {
    let folders = (try? StateFolder.all()) ?? []
    for case let item? in [try? RealPath(ofItem: path), try? RealPath(path)] {
        for (state, pairing) in folders {
            guard let below = item.relative(to: pairing.folder) else { continue }
            guard let id = try pairing.remoteID(at: below, in: state) else {
                guard isExplicitlyLocal(path) else { return nil }
                throw SyncClientError("\(item) doesn't exist")
            }
            // In another cluster, the same id names another item.
            if login.digest != pairing.loginDigest { try pairing.verify(login) }
            return id
        }
    }
    return nil
}

extension Pairing {
    /// Nil if there is no local item at `below`. Throws if there is one, but it isn't synced.
    fileprivate func remoteID(at below: String, in state: StateFolder) throws -> String? {
        guard !below.isEmpty else { return remoteID }
        guard let remote = RemoteFolderID(remoteID) else { return nil }
        guard vault == nil else {
            throw SyncClientError("this command doesn't work inside the vault \(currentRemote)")
        }
        let item = "\(path)/\(below)"
        var status = stat()
        let exists = unsafe lstat(item, &status) == 0
        // A mount that isn't mounted has its items only in its state.
        guard exists || kind == .mount else { return nil }
        let record = try SQLiteStateStore(path: state.databasePath).record(
            at: below, below: remote.root)
        guard exists || record != nil else { return nil }
        // Another item may have taken the name since the last run. A link must not reveal the old one.
        guard let record, let id = record.remote?.id, record.synced != nil,
            !exists || record.local?.identity.inode == UInt64(status.st_ino)
        else {
            throw SyncClientError(
                "it isn't uploaded yet; `cairn sync status \(shellWord(item))` says why")
        }
        guard id.drive != 0 else { return remote.text(id) }
        guard let share = try state.shareNumbers().id(of: id.drive).flatMap(RemoteFolderID.init)
        else {
            throw SyncClientError("it only lists your shares; name one of them")
        }
        return share.text(id.withoutDrive)
    }
}
