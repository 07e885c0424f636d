internal import Names
internal import Sync
internal import Vault

/// Recognizes the parts of a vault among the inodes. None of this needs a key.
///
///     d/XX/YYY…/NAME.c9r               a file
///     d/XX/YYY…/NAME.c9r/dir.c9r       a folder, with the id that leads to its own `d/XX/YYY…`
///     d/XX/YYY…/NAME.c9r/symlink.c9r   a symbolic link
///     d/XX/YYY…/HASH.c9s/name.c9s      a long name, beside `contents.c9r` or one of the two above
///
/// `d/XX/YYY…` is a folder's *storage*, and `XX` and `YYY…` together are its *location*. A *wrapper*
/// is a folder in a storage, and a *payload* is the file that stands for an item.
enum VaultLayout {
    static let dataFolder = Array(VaultNames.dataFolder.utf8)
    static let longNameFile = Array(VaultNames.longNameFile.utf8)
    static let backupFile = Array(VaultNames.backupFile.utf8)
    static let configurationFile = Array(VaultConfiguration.name.utf8)

    enum Kind: CaseIterable {
        case folder, link, file

        /// The payload's name inside a wrapper.
        var payloadName: String {
            switch self {
            case .folder: VaultNames.directoryFile
            case .link: VaultNames.symbolicLinkFile
            case .file: VaultNames.contentsFile
            }
        }
    }

    /// A stored name, split into the name that a vault's client gave, and the text that was added
    /// to tell a conflicted copy from it.
    struct Name {
        let original: String
        let mark: String?

        /// Returns nil unless the name has one of the vault's extensions.
        init?(_ bytes: [UInt8]) {
            let ending = bytes.suffix(4)
            guard ending.elementsEqual(".c9r".utf8) || ending.elementsEqual(".c9s".utf8) else {
                return nil
            }
            let stem = bytes.dropLast(4)
            let space = stem.firstIndex(of: UInt8(ascii: " "))
            original = String(decoding: stem[..<(space ?? stem.endIndex)] + ending, as: UTF8.self)
            // Two marks and an extension must fit into a name.
            mark = space.map { String(decoding: stem[($0 + 1)...].prefix(100), as: UTF8.self) }
        }
    }

    struct Payload {
        let inode: Inode
        let kind: Kind
        /// Set if the payload is a conflicted copy inside its wrapper.
        var mark: String?
    }

    /// The items that an entry of a storage stands for. Conflicts can put several into a wrapper.
    static func payloads(of stored: Inode) -> [Payload] {
        guard let name = Name(stored.name), name.original != VaultNames.backupFile else {
            return []
        }
        guard let entries = stored.entries else {
            return stored.data == nil ? [] : [Payload(inode: stored, kind: .file)]
        }
        // If two computers gave one name to items of different kinds, the first kind keeps it.
        let first = Kind.allCases.first { entries[Array($0.payloadName.utf8)] != nil }
        return entries.inodes.compactMap { inode in
            guard inode.data != nil, let name = Name(inode.name),
                let kind = Kind.allCases.first(where: { $0.payloadName == name.original })
            else { return nil }
            return Payload(
                inode: inode, kind: kind, mark: name.mark ?? (kind == first ? nil : "(2)"))
        }
    }

    static func isNeededForListing(_ inode: Inode) -> Bool {
        guard let data = inode.data, data.byteCount <= MountStore.smallFileByteCountMax else {
            return false
        }
        return inode.name == longNameFile || inode.name == configurationFile
            || Name(inode.name)?.original == VaultNames.directoryFile
    }

    static func isVault(_ folder: Inode) -> Bool {
        folder.entries?[configurationFile]?.data != nil
            && folder.entries?[dataFolder]?.entries != nil
    }

    /// The vault that a new name would put plaintext into.
    static func vault(refusing name: String, in folder: Inode) -> Inode? {
        guard let vault = folder.lineage.first(where: isVault) else { return nil }
        let names =
            folder.lineage.prefix { $0 !== vault }.reversed()
            .map { String(decoding: $0.name, as: UTF8.self) } + [name]
        return VaultContents.isCiphertext(names) ? nil : vault
    }
}
