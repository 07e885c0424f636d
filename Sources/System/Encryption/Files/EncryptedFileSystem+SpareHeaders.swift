internal import World

// A file can't be read without the salt in its first block. A spare header is a copy of that block in
// a file of its own, so that one bad sector doesn't destroy all of the content.
extension EncryptedFileSystem {
    package static let spareHeaderSuffix = ".header"

    /// Returns nil unless the file has a spare header that is intact.
    func spareHeader(of path: String) -> FileHeader? {
        guard keepsSpareHeaders else { return nil }
        let block = AlignedBuffer(capacity: FileHeader.byteCount)
        try? base.open(path + Self.spareHeaderSuffix, OpenMode(.mustExist, isReadOnly: true))
            .read(into: block, at: 0)
        let finding = FileHeader.examine(block, fileByteCount: .max, keys: keys, mayBePlain: false)
        guard case .header(let header) = finding else { return nil }
        return header
    }

    func writeSpare(_ header: FileHeader, of path: String) throws(FileError) {
        guard keepsSpareHeaders else { return }
        let spare = try base.open(path + Self.spareHeaderSuffix, OpenMode(.createIfMissing))
        try spare.write([header.block], at: 0)
        try spare.syncData()
        try base.syncFolder(parentFolder(of: path))
    }

    func removeSpareHeader(of path: String) throws(FileError) {
        guard keepsSpareHeaders else { return }
        do { try base.remove(path + Self.spareHeaderSuffix) } catch {
            guard error.kind == .notFound else { throw error }
        }
    }
}
