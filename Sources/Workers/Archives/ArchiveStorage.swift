package import Backup
internal import Crypto
package import Encryption
internal import Platform
internal import World

/// Opens and locks the archive at a location. All calls block.
///
/// An encrypted archive has a `Keyring` in the objects `keyring` and `keyring.copy`. The caller's
/// key alone decides whether objects are encrypted, so the store's owner can't turn that off.
package final class ArchiveStorage: Sendable {
    package let location: ArchiveLocation
    private let bucket: S3BackupStore?

    /// The copy is written first and read last, so a change takes effect at one moment.
    private static let keyringNames = ["keyring", "keyring.copy"]

    package init(_ location: ArchiveLocation) {
        self.location = location
        if case .s3(let place) = location { bucket = S3BackupStore(place) } else { bucket = nil }
    }

    /// Takes the lock that writers and pruning need. Returns nil if another process has it. A
    /// read-only archive gives a lock that holds nothing, and refuses changes.
    package func lock() throws(ArchiveError) -> ArchiveLock? {
        do throws(FileError) {
            guard let bucket else {
                return ArchiveLock(.folder(try FolderLock(folder: "\(location)")))
            }
            return try bucket.takeLock().map { ArchiveLock(.bucket($0)) }
        } catch {
            if error.kind == .readOnly || error.kind == S3Client.denied { return ArchiveLock(nil) }
            guard FolderLock.isTaken(error) else { throw .store(error) }
            return nil
        }
    }

    /// Opens the archive, which is encrypted if and only if there is a key. With `mayCreate`, an
    /// empty location becomes an encrypted archive under that key; this needs the lock. A plain
    /// archive needs no creation, so it may be empty.
    package func open(key: UnlockKey?, mayCreate: Bool = false) throws(ArchiveError)
        -> BackupArchive
    {
        let store = try store()
        let found = try keyring(in: store)
        guard let key else {
            guard found == nil else { throw .needsKey(location) }
            return BackupArchive(store)
        }
        let keyring: Keyring
        if let found {
            keyring = found
        } else {
            try requireEmpty(store)
            guard mayCreate else { throw .empty(location) }
            keyring = try keyed { () throws(KeyError) in try Keyring(unlockKey: key) }
            try write(keyring, to: store)
        }
        let keys = try keyed { () throws(KeyError) in try keyring.unlock(with: key) }
        do throws(CryptoError) {
            return BackupArchive(try SealedBackupStore(store, key: keys.current.secret))
        } catch { throw .invalid("\(error)") }
    }

    /// Throws if the location has backups of another format. Call it before `lock`, which writes.
    package func requireFormat(key: UnlockKey?) throws {
        do {
            try open(key: key).requireFormat()
        } catch ArchiveError.empty {
        } catch ArchiveError.store(let error) where error.kind == .notFound {}
    }

    /// Returns nil if the archive isn't encrypted.
    package func keyring() throws(ArchiveError) -> Keyring? { try keyring(in: store()) }

    /// Replaces the keyring, to add or remove an unlock key. This needs the lock.
    package func write(_ keyring: Keyring) throws(ArchiveError) { try write(keyring, to: store()) }

    /// Writes the keyring again if one of its two objects is damaged, missing or stale, and returns
    /// whether it did. This needs the lock.
    package func repairKeyring() throws(ArchiveError) -> Bool {
        let store = try store()
        guard let keyring = try keyring(in: store),
            !Self.keyringNames.allSatisfy({ (try? store.read($0)) == keyring.encoded })
        else { return false }
        try write(keyring, to: store)
        return true
    }

    private func store() throws(ArchiveError) -> any BackupStore {
        if let bucket { return bucket }
        return try stored { () throws(FileError) in
            FolderBackupStore(try OSFileSystem(root: "\(location)"))
        }
    }

    private func keyring(in store: any BackupStore) throws(ArchiveError) -> Keyring? {
        var failure: ArchiveError?
        for name in Self.keyringNames {
            let bytes: [UInt8]?
            do throws(FileError) { bytes = try store.readIfPresent(name) } catch {
                guard error.kind == .inputOutput || error.kind == .corrupt else {
                    throw .store(error)
                }
                failure = .store(error)
                continue
            }
            guard let bytes else { continue }
            do throws(KeyError) { return try Keyring(decoding: bytes) } catch {
                failure = .key(error, location)
            }
        }
        if let failure { throw failure }
        return nil
    }

    /// A new keyring must never replace the one that existing objects need.
    private func requireEmpty(_ store: any BackupStore) throws(ArchiveError) {
        for folder in [BackupArchive.backups, BackupArchive.blobs] {
            var isEmpty = true
            try stored { () throws(FileError) in
                try store.forEachName(in: folder) { _ in isEmpty = false }
            }
            guard isEmpty else {
                throw .notEncrypted(location)
            }
        }
    }

    private func write(_ keyring: Keyring, to store: any BackupStore) throws(ArchiveError) {
        for name in Self.keyringNames.reversed() {
            let found = try stored { () throws(FileError) in
                try bucket?.requireLock()
                try store.write(name, keyring.encoded)
                try store.sync()
                return try store.read(name)
            }
            guard found == keyring.encoded else {
                throw .invalid("\(location) accepted the keyring, but returns another; try again")
            }
        }
    }

    private func stored<Value>(_ body: () throws(FileError) -> Value) throws(ArchiveError) -> Value
    {
        do throws(FileError) { return try body() } catch { throw .store(error) }
    }

    private func keyed<Value>(_ body: () throws(KeyError) -> Value) throws(ArchiveError) -> Value {
        do throws(KeyError) { return try body() } catch { throw .key(error, location) }
    }
}
