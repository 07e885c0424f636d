internal import Platform
package import World

/// The two files in a data folder that let `cairn admin --data FOLDER` work without other flags.
/// Only the folder's owner can read them. All methods block.
package struct LocalAdminAccess: Sendable {
    package static let tokenName = "admin-token"

    private let tokenPath: String
    private let addressPath: String

    package init(in folder: String) {
        tokenPath = folder + "/" + Self.tokenName
        addressPath = folder + "/admin-address"
    }

    /// Only the node that created the cluster has a token.
    package func readToken() throws(FileError) -> String {
        String(try SmallFile.text(at: tokenPath).prefix { !$0.isNewline })
    }

    package func write(_ token: AccessToken) throws(FileError) {
        try SmallFile.write(token.text + "\n", to: tokenPath)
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
