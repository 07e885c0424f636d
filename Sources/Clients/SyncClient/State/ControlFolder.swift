internal import CLinuxFiles
internal import Glibc

/// The folder `.cairn` at the top of a synced folder, as far as commands need it.
///
/// An extended attribute on it repeats the id of the remote folder. So a folder whose state is
/// lost, or that was moved, isn't merged with the whole drive because `--remote` was left out.
struct ControlFolder {
    private let path: String
    private static let attribute = "user.cairn.remote"
    private static let sharesMark = " --shared"

    init(in folder: RealPath) { path = "\(folder)/.cairn" }

    var hasMarker: Bool { unsafe access(path + "/marker", F_OK) == 0 }

    var remote: String? { value.map { $0.replacing(Self.sharesMark, with: "") } }

    func hasShares(beside remoteID: String) -> Bool { value == "id:" + remoteID + Self.sharesMark }

    private var value: String? {
        var buffer = [UInt8](repeating: 0, count: 4096)
        let count = unsafe lgetxattr(path, Self.attribute, &buffer, 4096)
        return count > 0 ? String(decoding: buffer[..<count], as: UTF8.self) : nil
    }

    /// Does nothing on file systems without extended attributes.
    func remember(_ pairing: Pairing) {
        let remote = "id:" + pairing.remoteID + (pairing.hasShares ? Self.sharesMark : "")
        _ = unsafe mkdir(path, 0o700)
        _ = unsafe lsetxattr(path, Self.attribute, remote, remote.utf8.count, 0)
    }

    /// Removes the folder, unless it holds more than the marker: an interrupted run may have left a
    /// user's file in it. Returns its path in that case.
    func remove() -> String? {
        let folder = unsafe open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
        guard folder >= 0 else { return nil }
        defer { close(folder) }
        _ = unsafe unlinkat(folder, "marker", 0)
        _ = unsafe lremovexattr(path, Self.attribute)
        return unsafe rmdir(path) == 0 ? nil : path
    }
}
