package import Crypto
package import Schema

/// Keeps a copy of one backup's metadata in a second archive, and tells which chunks it needs. A
/// standby uses it, and so can be promoted even if the archive is out of reach.
///
///     fetch → the caller stores the `wanted` chunks → commit
///
/// 1. The copy has a complete backup at all times after the first `commit`.
/// 2. A backup that continues the previous one costs only its new blobs.
package struct BackupMirror: Sendable {
    package let copy: BackupArchive
    /// The chunks that the fetched backup needs. The caller removes those that it has.
    package var wanted: Set<Digest> = []
    private var fetched: BackupManifest?
    /// The blobs that were written to the copy, or were read from it intact.
    private var intact: Set<[UInt8]> = []
    /// The blobs whose chunks were added to `wanted`.
    private var scanned = BackupArchive.ChunkSet()

    package init(_ copy: BackupArchive) {
        self.copy = copy
    }

    /// The committed backup. Nil if there is none, or if its manifest is damaged.
    package func committed() throws(BackupError) -> BackupManifest? {
        try copy.list().backups.last?.manifest
    }

    /// Copies the blobs of a backup that the copy lacks or that are damaged there.
    package mutating func fetch(
        _ manifest: BackupManifest, from archive: BackupArchive
    ) throws(BackupError) {
        if fetched?.sharesStates(with: manifest) != true { self = BackupMirror(copy) }
        fetched = manifest
        let named = manifest.groups.flatMap { $0.logs + $0.chunks + $0.lists }
        try fetch((named + [manifest.absent].compactMap { $0 }).map { $0.sum.array }, from: archive)
        for group in manifest.groups {
            try fetch(copy.blocks(of: group).map { $0.sum.array }, from: archive)
        }
        var chunks = scanned
        try copy.add(manifest, to: &chunks)
        wanted.formUnion(chunks.ids)
        chunks.ids = []
        scanned = chunks
    }

    private mutating func fetch(_ sums: [[UInt8]], from archive: BackupArchive) throws(BackupError)
    {
        let lacking = Set(sums).subtracting(intact).sorted { $0.lexicographicallyPrecedes($1) }
            .filter { (try? copy.blob($0)) == nil }
        for blob in archive.blobs(lacking) { _ = try copy.put(try blob.bytes.get()) }
        intact.formUnion(sums)
    }

    /// Makes the fetched backup the only one in the copy. Returns whether it begins with other
    /// states than the previous one. Only then may blobs and chunks have become unneeded.
    package func commit(_ manifest: BackupManifest) throws(BackupError) -> Bool {
        let (backups, damaged) = try copy.list()
        let name = try copy.publish(manifest)
        for old in backups.map(\.name) + damaged where old != name { try copy.remove(old) }
        return backups.last?.manifest.sharesStates(with: manifest) != true
    }

    /// Removes the blobs that the committed backup doesn't name.
    package mutating func sweep() throws(BackupError) {
        // The next `fetch` must not rely on a blob or chunk that is gone.
        self = BackupMirror(copy)
        _ = try copy.sweep()
    }
}
