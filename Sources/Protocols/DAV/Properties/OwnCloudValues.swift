internal import Crypto
internal import Files
internal import Identity
internal import World

// The forms that ids, rights and checksums have in the ownCloud dialect.

extension ItemID {
    /// The value of `oc:id` and `OC-FileId`: the number of `oc:fileid`, followed by the drive.
    var ownCloudID: String { ownCloudShortText.string }

    var ownCloudShortText: ShortText {
        var text = ShortText()
        if number < 10_000_000 {
            text.append(decimal: number, digitCount: 8)
        } else {
            text.append(decimal: number)
        }
        text.append("o")
        text.append("c")
        text.append(hexadecimal: drive.rawValue)
        return text
    }

    /// The item's number in a value of `oc:fileid` or `oc:id`.
    static func number(inFileID text: String) -> UInt64? { UInt64(text.prefix { $0 != "o" }) }
}

extension TreeEntry {
    var isSharedWithCaller: Bool { place != .root && place != .own }

    /// Where the web page shows the entry. The address itself gives no access.
    var pagePath: String {
        if place == .sharedWithMe { return "/drive/shared" }
        if item.isFolder { return "/drive/folder/\(item.id)" }
        guard place == .own || place == .insideShare, let parent = item.parent else {
            return "/drive/shared?view=\(item.id)"
        }
        return "/drive/folder/\(parent)?view=\(item.id)"
    }

    /// The letters of `oc:permissions`. The apps don't try what the letters don't allow.
    func permissions(isReadOnly: Bool) -> String {
        // S: shared with the caller. R: may be shared. G: readable.
        var letters = isSharedWithCaller ? "SG" : place == .own && !isReadOnly ? "RG" : "G"
        guard role >= .editor, !isReadOnly else { return letters }
        // D: may be deleted. N: may be renamed. V: may be moved.
        if place == .own || place == .insideShare { letters += "DNV" }
        // C and K: files and folders may be created in it. W: writable.
        return letters + (item.isFolder ? "CK" : "W")
    }
}

extension Item {
    var hasPreview: Bool {
        guard let type = file?.mediaType, file?.byteCount != 0 else { return false }
        return type.hasPrefix("image/") || type.hasPrefix("video/")
    }
}

extension ContentHashes {
    /// The checksums in the form `SHA1:HEX`, with the strongest first. An app compares the strongest
    /// with the SHA-1 that it has stored, so the SHA-256 is left out if there is a SHA-1.
    func ownCloudChecksums(sha256: Digest?) -> [String] {
        var checksums: [String] = []
        if let sha1 {
            checksums.append("SHA1:" + sha1.hex)
        } else if let sha256 {
            checksums.append("SHA256:" + sha256.description)
        }
        if let contentMD5 { checksums.append("MD5:" + contentMD5.hex) }
        return checksums
    }
}

extension DriveUsage {
    var available: UInt64 { quota - min(quota, used + reserved + metadata) }
}
