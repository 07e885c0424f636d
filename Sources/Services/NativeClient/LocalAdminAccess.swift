internal import Platform
package import World

/// The two files in a data folder that let `cairn admin --data FOLDER` work without other flags.
/// Only the folder's owner can read them. All methods block.
package struct LocalAdminAccess: Sendable {
    package static let tokenName = "admin-token"
    /// The file that marks a folder as encrypted.
    package static let keyringName = "keyring"

    private let folder: String
    private let addressPath: String

    package init(in folder: String) {
        self.folder = folder
        addressPath = folder + "/admin-address"
    }

    /// If the folder is encrypted, only its running node can hand out tokens (`AdminSocket`).
    package var isEncrypted: Bool {
        (try? SmallFile.names(in: folder))?.contains(Self.keyringName) == true
    }

    /// Only the node that created the cluster has a token.
    package func readToken() throws -> String {
        let path = folder + "/" + Self.tokenName
        guard isEncrypted else {
            return String(try SmallFile.text(at: path).prefix { !$0.isNewline })
        }
        guard let token = try AdminSocket.tokens(in: folder).admin else {
            throw FileError(kind: .notFound, operation: "read", path: path, reason: "it is missing")
        }
        return token
    }

    /// The address at which the node last listened for admin commands, or nil if it is unknown.
    package var address: Endpoint? {
        let words = (try? SmallFile.text(at: addressPath))?.split(whereSeparator: \.isWhitespace)
        guard let words, words.count == 2, let port = UInt16(words[1]) else { return nil }
        return Endpoint(host: String(words[0]), port: port)
    }

    package func write(address new: Endpoint) throws(FileError) {
        guard new != address else { return }
        try SmallFile.write("\(new.host) \(new.port)\n", to: addressPath)
    }
}
