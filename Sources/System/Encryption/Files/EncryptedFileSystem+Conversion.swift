package import World

extension EncryptedFileSystem {
    /// The outcome of converting a folder tree.
    package struct Conversion: Equatable, Sendable {
        package var fileCount = 0
        package var byteCount = 0
        /// The files with a damaged header. No key can read them, so they were left as they are.
        package var damaged: [String] = []
    }

    /// Converts every file below `folder`, which nothing else may be using. After a crash or an
    /// error, the next call resumes. The disk needs free space for the largest file.
    ///
    /// `mode` returns the mode for a file, or nil to skip a file or a whole folder. When this
    /// returns, all conversions are durable, including those of earlier calls.
    @discardableResult
    package func convertTree(
        _ folder: String = ".", mode: (_ path: String) -> CipherMode? = { _ in .xts }
    ) throws(FileError) -> Conversion {
        var conversion = Conversion()
        var folders = [folder]
        while let folder = folders.popLast() {
            let paths = try list(folder).map { folder == "." ? $0 : "\(folder)/\($0)" }
            for path in paths where path.hasSuffix(draftSuffix) { try remove(path) }
            for path in paths where !path.hasSuffix(draftSuffix) {
                guard let mode = mode(path) else { continue }
                let source: EncryptedFile
                do { source = try openToConvert(path) } catch {
                    guard error.kind == .isFolder else { throw error }
                    folders.append(path)
                    continue
                }
                if case .damaged = try source.content() {
                    conversion.damaged.append(path)
                } else if let byteCount = try convert(source, at: path, to: mode) {
                    conversion.fileCount += 1
                    conversion.byteCount += byteCount
                }
            }
            // A killed process may have renamed a file, which a power cut could still undo.
            try syncFolder(folder)
        }
        return conversion
    }

    /// Rewrites a file under the current key, unless it uses that key already. Nothing else may be
    /// using the file. A crash or an error leaves either the old file or the new one.
    package func convert(_ path: String, to mode: CipherMode = .xts) throws(FileError) {
        if try convert(openToConvert(path), at: path, to: mode) == nil {
            try syncFolder(parentFolder(of: path))
        }
    }

    private func openToConvert(_ path: String) throws(FileError) -> EncryptedFile {
        try EncryptedFile(path, OpenMode(.mustExist, isReadOnly: true), in: self)
    }

    /// Returns the size of the content, or nil if the file needs no conversion.
    private func convert(
        _ file: EncryptedFile, at path: String, to mode: CipherMode
    ) throws(FileError) -> Int? {
        var source: any File = file
        var zeroTail: Int?
        switch try file.content() {
        case .damaged: throw file.damage("convert")
        case .encrypted(let cipher):
            if cipher.header.keyID == keys.current.id { return nil }
            if cipher.header.mode == .ctr {
                zeroTail = try AppendOnlyFile.zeroTail(of: file.stored)
            }
        case .plain: break
        case .empty:
            // A short plain file of zeros looks like a header that a crash has lost.
            guard mayBePlain(path), try file.stored.byteCount() > 0 else { return nil }
            source = file.stored
        }
        let byteCount = try source.byteCount()
        let header = FileHeader(mode: mode, keyID: keys.current.id, random: random)
        try base.replace(path) { draft throws(FileError) in
            let target = try base.open(draft, OpenMode(.mustBeNew))
            try target.write([header.block], at: 0)
            try copy(
                byteCount, zerosFrom: zeroTail ?? byteCount, from: source, to: target,
                FileCipher(header, keys.current))
            try target.syncData()
        }
        return byteCount
    }

    private func copy(
        _ byteCount: Int, zerosFrom end: Int, from source: any File, to target: any File,
        _ cipher: FileCipher
    ) throws(FileError) {
        let capacity = min(1 << 20, (byteCount + 1).rounded(upTo: FileCipher.pageByteCount))
        let content = AlignedBuffer(capacity: capacity)
        let ciphertext = AlignedBuffer(capacity: capacity + FileCipher.pageByteCount)
        for offset in stride(from: 0, to: byteCount, by: capacity) {
            content.removeAll()
            ciphertext.removeAll()
            try content.withCapacityLimit(max(0, end - offset)) { () throws(FileError) in
                try source.read(into: content, at: offset)
            }
            content.appendZeros(byteCount: min(capacity, byteCount - offset) - content.byteCount)
            let rest =
                cipher.header.mode == .xts ? content.byteCount % FileCipher.sectorByteCount : 0
            if rest > 0 { content.appendZeros(byteCount: FileCipher.sectorByteCount - rest) }
            content.withBytes { cipher.encrypt($0, at: offset, into: ciphertext) }
            ciphertext.appendZeros(byteCount: rest)
            try target.write([ciphertext], at: FileHeader.byteCount + offset)
        }
    }
}
