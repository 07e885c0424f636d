internal import Raft
internal import Schema
internal import World

/// Writes a group's second copy, reads it back, and then lets it replace the previous one.
struct SecondCopyWrite: SnapshotTask {
    private let folder: SnapshotFolder
    private var build: SnapshotBuild
    private var verification: SnapshotVerification?

    init(_ source: GroupStateSnapshot, in folder: SnapshotFolder, blockByteCount: Int) {
        self.folder = folder
        build = SnapshotBuild(
            source, path: folder.copyDraft(source.group), folder.files,
            blockByteCount: blockByteCount)
    }

    var group: UInt64 { build.group }

    mutating func goOn(byteCountMax: Int) -> SnapshotOutcome? {
        let outcome =
            verification == nil
            ? build.goOn(byteCountMax: byteCountMax)
            : verification?.goOn(byteCountMax: byteCountMax)
        switch outcome {
        case nil: return nil
        case .built(let byteCount, _):
            let description = SnapshotDescription(base: build.source.base, byteCount: byteCount)
            verification = SnapshotVerification(group, description, path: build.path, folder.files)
            return nil
        case .verified(let description) where (try? publish()) != nil: return .copied(description)
        case .damaged:
            folder.remove(build.path)
            return outcome
        default:
            folder.remove(build.path)
            return .copied(nil)
        }
    }

    private func publish() throws(FileError) {
        try folder.files.rename(build.path, to: folder.copy(group))
        try folder.files.syncFolder(folder.path)
    }
}

/// Reads a group's second copy to find damage.
struct SecondCopyCheck: SnapshotTask {
    private var verification: SnapshotVerification

    init(_ group: UInt64, _ description: SnapshotDescription, in folder: SnapshotFolder) {
        verification = SnapshotVerification(
            group, description, path: folder.copy(group), folder.files)
    }

    var group: UInt64 { verification.group }

    mutating func goOn(byteCountMax: Int) -> SnapshotOutcome? {
        verification.goOn(byteCountMax: byteCountMax).map { outcome in
            if case .refused(let copy) = outcome {
                .copyChecked(damaged: copy)
            } else {
                .copyChecked(damaged: nil)
            }
        }
    }
}

extension SnapshotFolder {
    func copy(_ group: UInt64) -> String { "\(path)/\(group).copy" }
    func copyDraft(_ group: UInt64) -> String { copy(group) + ".new" }

    var groupsWithCopies: [UInt64] {
        ((try? files.list(path)) ?? []).filter { $0.hasSuffix(".copy") }
            .compactMap { UInt64($0.prefix { $0 != "." }) }
    }

    /// What the first block of a group's second copy says. Nil if that can't be read.
    func describeCopy(_ group: UInt64) -> SnapshotDescription? {
        guard let body = try? SnapshotFile.body(at: 0, of: copy(group), in: files),
            let base = decoded(AppliedState.self, body).flatMap({ LogBase($0.start) }),
            let byteCount = try? files.open(copy(group), OpenMode(.mustExist, isReadOnly: true))
                .byteCount()
        else { return nil }
        return SnapshotDescription(base: base, byteCount: UInt64(byteCount))
    }

    /// Reads the whole copy.
    func isIntact(_ description: SnapshotDescription, copyOf group: UInt64) -> Bool {
        var check = SnapshotVerification(group, description, path: copy(group), files)
        while true {
            guard let outcome = check.goOn(byteCountMax: 64 << 20) else { continue }
            if case .verified = outcome { return true } else { return false }
        }
    }
}
