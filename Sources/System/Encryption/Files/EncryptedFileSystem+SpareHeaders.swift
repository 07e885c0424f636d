package import World

// A file can't be read without the salt in its first block. A spare header is a copy of that block in
// a file of its own, so that one bad sector doesn't destroy all of the content.
extension EncryptedFileSystem {
    package enum SpareHeaders: Sendable {
        case ignored
        /// Existing spares stand in for damaged headers.
        case read
        /// New files get a spare, and opening a file repairs either header from the other. The
        /// files must never be renamed or converted. Removing a file reports both as `notFound`.
        case maintained(afterRepair: @Sendable (_ path: String, _ failure: FileError?) -> Void)
    }

    package static let spareHeaderSuffix = ".header"

    /// Returns what a file's own header says, or else what its spare says.
    func reconcile(
        _ own: Result<FileHeader.Finding, FileError>, withSpareOf path: String
    ) throws(FileError) -> FileHeader.Finding {
        if case .ignored = spareHeaders { return try own.get() }
        let sparePath = path + Self.spareHeaderSuffix
        switch own {
        case .success(.header(let header)):
            if intactHeader(in: sparePath) != header { repair(header, sparePath, .createIfMissing) }
        case .success(.damaged), .success(.plain), .failure:
            guard let spare = intactHeader(in: sparePath) else { break }
            repair(spare, path, .mustExist)
            return .header(spare)
        case .success: break
        }
        return try own.get()
    }

    func writeSpare(_ header: FileHeader, of path: String) throws(FileError) {
        guard case .maintained = spareHeaders else { return }
        try write(header, to: path + Self.spareHeaderSuffix, .createIfMissing)
    }

    func removeSpareHeader(of path: String) throws(FileError) {
        guard case .maintained(let afterRepair) = spareHeaders else { return }
        let sparePath = path + Self.spareHeaderSuffix
        do { try base.remove(sparePath) } catch {
            guard error.kind == .notFound else { throw error }
        }
        for name in [path, sparePath] {
            afterRepair(
                name,
                FileError(
                    kind: .notFound, operation: "repair", path: name, reason: "it was removed"))
        }
    }

    private func intactHeader(in path: String) -> FileHeader? {
        let block = AlignedBuffer(capacity: FileHeader.byteCount)
        try? base.open(path, OpenMode(.mustExist, isReadOnly: true)).read(into: block, at: 0)
        let finding = FileHeader.examine(block, fileByteCount: .max, keys: keys, mayBePlain: false)
        guard case .header(let header) = finding else { return nil }
        return header
    }

    /// The file stays readable if this fails, and its next opening tries again.
    private func repair(_ header: FileHeader, _ path: String, _ existence: OpenMode.CreationPolicy)
    {
        guard case .maintained(let afterRepair) = spareHeaders else { return }
        do { try write(header, to: path, existence) } catch { return afterRepair(path, error) }
        afterRepair(path, nil)
    }

    private func write(
        _ header: FileHeader, to path: String, _ existence: OpenMode.CreationPolicy
    ) throws(FileError) {
        let file = try base.open(path, OpenMode(existence, isDirect: true))
        try file.write([header.block], at: 0)
        try file.syncData()
        try base.syncFolder(parentFolder(of: path))
    }
}
