internal import Descriptors
internal import Glibc

/// An open file or folder of a transfer.
typealias OwnedFileDescriptor = OwnedDescriptor<TransferError>

extension OwnedFileDescriptor {
    func status() throws -> FileStatus {
        var status = stat()
        try call(orCannot: "read") { unsafe fstat($0, &status) }
        return FileStatus(status)
    }

    func sync() throws {
        // Some file systems can't sync folders, and answer EINVAL.
        guard use({ fsync($0) }) == 0 || errno == EINVAL else {
            throw TransferError(cannot: "sync")
        }
    }
}
