package import Crypto
package import KeyValue
package import World

/// Why a chunk could not be stored, read or removed.
package enum ChunkError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The disk is full, except for the space that is reserved for the log and the state store.
    case full(byteCountFree: Int)
    case disk(FileError)
    case index(StoreError)
    /// The chunk's checksum is wrong. Another replica must replace it.
    case damaged(Digest)

    /// A lack of space or of file descriptors is not the fault of the disk.
    var isDiskFault: Bool {
        switch self {
        case .disk(let error): error.kind != .full && error.kind != .tooManyOpenFiles
        case .index(let error): error.kind != .full
        case .full, .damaged: false
        }
    }

    package var description: String {
        switch self {
        case .full(let byteCountFree):
            "the disk is full: \(byteCountFree) bytes are free, which are reserved for metadata; "
                + "delete files or add a storage node"
        case .disk(let error): "\(error)"
        case .index(let error): "chunk index: \(error)"
        case .damaged(let id):
            "the local replica of chunk \(id) is damaged"
        }
    }
}
