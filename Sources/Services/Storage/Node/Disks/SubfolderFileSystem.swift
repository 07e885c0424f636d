internal import World

/// A folder of another file system.
final class SubfolderFileSystem: FileSystem {
    private let base: any FileSystem
    private let folder: String

    /// Creates the folder durably, if it is missing.
    init(_ folder: String, in base: any FileSystem) throws(FileError) {
        self.base = base
        self.folder = folder
        try base.makeFolderIfMissing(folder)
        try base.syncFolder(".")
    }

    private func full(_ path: String) -> String { path == "." ? folder : "\(folder)/\(path)" }

    func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        try base.open(full(path), mode)
    }

    func rename(_ source: String, to target: String) throws(FileError) {
        try base.rename(full(source), to: full(target))
    }

    func makeFolder(_ path: String) throws(FileError) { try base.makeFolder(full(path)) }
    func list(_ folder: String) throws(FileError) -> [String] { try base.list(full(folder)) }
    func remove(_ path: String) throws(FileError) { try base.remove(full(path)) }
    func syncFolder(_ path: String) throws(FileError) { try base.syncFolder(full(path)) }
    func byteCountFree() throws(FileError) -> Int { try base.byteCountFree() }
}
