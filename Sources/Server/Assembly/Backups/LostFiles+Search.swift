internal import Backup
internal import Crypto
internal import Drive
internal import Replication
internal import Schema
internal import Storage

extension LostFiles {
    /// Finds the file versions that need one of the lost chunks, including those in the trash.
    /// Chunks of unfinished uploads belong to no version, and so don't count as lost.
    init(
        lacking missing: Set<Digest>, in drives: [RestoredUserDriveReader],
        _ applier: isolated Applier
    ) throws {
        self.init()
        for drive in drives where !missing.isEmpty {
            for root in [WellKnownItem.root, WellKnownItem.trash] {
                do {
                    try search(root, of: drive, for: missing, applier)
                } catch let error as DriveError {
                    unsearched.append("\(drive.ownerName): \(error)")
                }
            }
        }
    }

    private mutating func search(
        _ root: UInt64, of drive: RestoredUserDriveReader, for missing: Set<Digest>,
        _ applier: isolated Applier
    ) throws {
        try drive.forEachFile(below: root, applier) { path, info in
            for version in try drive.versions(of: info.entry.item, applier) {
                let lacking = try drive.chunks(of: info.entry.item, version, applier)
                    .filter(missing.contains)
                guard !lacking.isEmpty else { continue }
                add(
                    Version(
                        owner: drive.ownerName, path: path, number: version,
                        isCurrent: version == info.entry.version,
                        isInTrash: root == WellKnownItem.trash), lacking: lacking)
            }
        }
    }
}

extension RestoredUserDriveReader {
    fileprivate func versions(of file: UInt64, _ applier: isolated Applier) throws -> [UInt64] {
        var numbers: [UInt64] = []
        while true {
            let query = VersionsQuery(item: file, before: numbers.last, countMax: 1000)
            guard case .versions(let answer) = try ask(.versions(query), applier) else {
                throw DriveError(code: .malformed)
            }
            numbers += answer.versions.map(\.number)
            guard answer.hasMore else { return numbers }
        }
    }

    fileprivate func chunks(
        of file: UInt64, _ version: UInt64, _ applier: isolated Applier
    ) throws -> [Digest] {
        var ids: [Digest] = []
        var page: UInt32 = 0
        while true {
            let query = ManifestQuery(item: file, version: version, page: page)
            guard case .manifest(let answer) = try ask(.manifest(query), applier) else {
                throw DriveError(code: .malformed)
            }
            ids += ChunkList.decoded(answer.chunks).map(\.id)
            page += 1
            guard page < answer.pageCount else { return ids }
        }
    }
}
