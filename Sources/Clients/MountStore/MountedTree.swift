internal import Glibc
package import World

/// The files and folders that a mount shows. `MountStore` shows them as the server has them, and
/// describes each call. `MountedVault` shows the plaintext of a vault.
package protocol MountedTree: AnyObject, Sendable {
    var invalidations: InvalidationQueue { get }

    /// Returns what the kernel must drop from its caches. If there is nothing, it waits first.
    func takeInvalidations(waitingAtMost duration: Duration) -> [Invalidation]
    func maintain() throws

    /// Waits until `lookUp` or `list` can answer at once.
    func awaitItems(of folder: UInt64, or name: [UInt8]?, isAbandoned: () -> Bool) throws
    func lookUp(_ name: [UInt8], in folder: UInt64) throws -> Attributes?
    func forget(_ number: UInt64, count: UInt64)
    func attributes(of number: UInt64) throws -> Attributes
    func target(ofLink number: UInt64) throws -> [UInt8]
    func list(
        _ number: UInt64, after position: Int,
        add: (_ name: [UInt8], Attributes, _ position: Int) -> Bool) throws

    func create(_ name: [UInt8], in folder: UInt64, mode: UInt32, target: [UInt8]) throws
        -> Attributes
    func createAndOpen(_ name: [UInt8], in folder: UInt64, mode: UInt32, flags: Int32) throws
        -> (Attributes, OpenFile)
    func remove(_ name: [UInt8], in folder: UInt64, isFolder: Bool) throws
    func rename(
        _ name: [UInt8], in folder: UInt64, to newName: [UInt8], in newFolder: UInt64,
        mode: RenameMode) throws
    func setAttributes(
        of number: UInt64, mode: UInt32?, modified: WallTime?, byteCount: Int?,
        isAbandoned: () -> Bool
    ) throws -> Attributes

    func open(_ number: UInt64, flags: Int32) throws -> OpenFile
    func read(
        _ handle: OpenFile, into buffer: UnsafeMutableRawBufferPointer, at offset: Int,
        isAbandoned: () -> Bool
    ) throws -> Int
    func write(
        _ handle: OpenFile, _ bytes: UnsafeRawBufferPointer, at offset: Int, isAbandoned: () -> Bool
    ) throws -> Int
    /// Runs while a program waits in `close`, whereas the kernel releases the handle later.
    func flush(_ handle: OpenFile) throws
    func close(_ handle: OpenFile)
    func closeAllFiles()
    func sync(_ number: UInt64) throws

    func space() throws -> DiskSpace
    func setKeepMode(_ mode: KeepMode, of number: UInt64) throws
    func keepMode(of number: UInt64) throws -> KeepMode
    func keepProgress(of number: UInt64) throws -> KeepProgress
}

extension MountStore: MountedTree {
    package func takeInvalidations(waitingAtMost duration: Duration) -> [Invalidation] {
        invalidations.take(waitingAtMost: duration)
    }

    /// After this error, the kernel closes files without asking.
    package func flush(_ handle: OpenFile) throws { throw Errno(ENOSYS) }
}
