internal import APIModel
package import Vault

/// An unlocked vault, whose folder on the server was verified.
package struct VaultTree: Sendable {
    package let key: VaultKey
    package let names: VaultNames
    /// The id of the folder that holds `vault.cryptomator`.
    package let folderID: String
}

/// A folder in a vault, which is open for listing and writing.
package struct VaultFolder: Sendable {
    package let tree: VaultTree
    /// The id of the server's folder that holds the entries.
    package let storageID: String
    /// The directory ids from the vault's root down to this folder.
    let lineage: [[UInt8]]

    package var directoryID: [UInt8] { lineage.last ?? VaultNames.rootID }
}

/// How a vault stores the item that a `RemoteItem` describes in plain.
package struct VaultItem: Sendable {
    package let tree: VaultTree
    /// Nil for the vault's root.
    package let parent: VaultFolder?
    /// The file or folder with the encrypted name.
    let entry: API.Item
    /// The file with the content, the directory id or the link's target. It may be `entry` itself.
    var payload: API.Item?
    /// Set if the item can only be removed.
    var damage: VaultError?

    package var isRoot: Bool { parent == nil }
}

/// The content of a folder.
package struct FolderListing: Sendable {
    package var items: [RemoteItem] = []
    /// The entries of a vault's folder that can't be read. The caller must report them.
    package var problems: [VaultAccessError] = []
}
