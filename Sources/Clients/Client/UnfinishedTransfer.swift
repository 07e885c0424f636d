internal import Crypto
internal import Glibc
internal import JSON
internal import Platform
internal import World

/// A copy or move that has begun. It is kept in the user's configuration folder until it ends, so that
/// the same command can continue it by sending the same request with the same idempotency key.
package struct UnfinishedTransfer {
    /// The destination folder and name of the copy.
    package let folder: String
    package let name: String
    /// The copy's path, as the user has named it.
    package let path: RemotePath
    package let key: String
    private let began: Int
    private let file: String

    /// Whether the transfer is too old to continue. The server remembers an idempotency key for
    /// only a day.
    package var isExpired: Bool { Self.now - began > 23 * 3_600 }

    /// Records a new transfer. `command` holds the values by which a later run recognizes the same
    /// CLI command.
    package init(beginning command: [String], folder: String, name: String, path: RemotePath) {
        (self.folder, self.name, self.path) = (folder, name, path)
        (key, began, file) = (APIClient.newIdempotencyKey(), Self.now, Self.file(of: command))
        // If the configuration folder isn't writable, the transfer still works, but can't be
        // resumed.
        try? UserConfigFolder().write(
            object([
                ("folder", .string(folder)), ("name", .string(name)), ("key", .string(key)),
                ("began", number(began)), ("path", .string(path.text)),
            ]), to: file)
    }

    package init?(of command: [String]) {
        file = Self.file(of: command)
        guard let text = try? UserConfigFolder().textIfPresent(of: file),
            let value = try? JSONValue(
                parsing: Array(text.utf8), limits: JSONLimits(byteCountMax: 1 << 16, depthMax: 4)),
            let folder = value["folder"]?.string, let name = value["name"]?.string,
            let key = value["key"]?.string, let began = value["began"]?.integer,
            let path = value["path"]?.string
        else { return nil }
        (self.folder, self.name, self.key, self.began) = (folder, name, key, max(0, began))
        self.path = RemotePath(path)
    }

    package func forget() { _ = unsafe unlink(UserConfigFolder().path(file)) }

    private static var now: Int {
        Int(SystemClock.shared.wallTime().nanosecondsSince1970 / 1_000_000_000)
    }

    private static func file(of command: [String]) -> String {
        let digest = SHA256.digest(array: Array(command.joined(separator: "\0").utf8))
        return "transfer-\(digest.hex.prefix(32)).json"
    }
}
