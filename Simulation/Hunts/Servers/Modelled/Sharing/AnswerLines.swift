internal import Files
internal import Identity
internal import World

// Writes the file service's answers as lines of text, for comparison with a `DriveView`.

func joined(_ fields: [Any?]) -> String {
    var line = ""
    for field in fields {
        switch field {
        case nil: line += "-"
        case let text as String: line += text
        case let number as UInt64: line += String(number)
        case let other?: line += String(describing: other)
        }
        line += "|"
    }
    return line
}

extension Item {
    var line: String {
        let file: [Any?]? = file.map { [$0.byteCount, $0.mediaType, $0.tag] }
        return joined(
            [
                id, name, parent, created.stored, modified.stored, modifiedBy.rawValue, revision,
                childCount, mode, isShared, commentCount, trashed?.time.stored,
                trashed?.from.number, isStarred,
            ] + (file ?? []))
    }

    var lineWithPath: String { line + " " + (path ?? "") }

    var lines: [String] {
        let people = collaborators?.list.map { joined([$0.kind, $0.id, $0.name, $0.role]) }
        return [line, joined([details?.description, details?.tags, details?.role])]
            + (ancestors ?? []).map { joined([$0.id, $0.name]) } + (people ?? []).sorted()
    }
}

extension ShareAccess {
    var text: String { if case .role(let role) = self { "\(role)" } else { "upload" } }
}

extension Share {
    var line: String {
        let kind =
            if case .user(let account) = recipient { "user \(account)" } else { "\(recipient)" }
        let limits: [Any?]? = link.map {
            [
                $0.hasPassword, $0.downloadLimit, $0.downloadCount, $0.isDisabled, $0.uploadLimit,
                $0.uploadFileLimit, $0.uploadedByteCount, $0.uploadedFileCount,
            ]
        }
        return joined(
            [
                id, itemName, kind, recipientName, access.text, effectiveRole, expires?.stored,
                grantedByName, granted.stored,
            ] + (limits ?? []))
    }
}

extension ItemChange {
    var line: String {
        joined([kind, item, parent, name, path, version, time.stored, user.rawValue])
    }
}

extension AuditEvent {
    var line: String {
        joined([
            action, time.stored, user.rawValue, userName, address, device, item, itemName, share,
            recipientName, access?.text, number,
        ])
    }
}

extension ShareID {
    /// Parses an id as the API does.
    init(parsing text: String) throws {
        let parts = text.split(separator: ".", maxSplits: 1)
        guard let item = ItemID(String(parts[0])), let id = ShareID(item, recipient: parts[1])
        else {
            throw SharingTeam.Flaw(text: "the share's id \(text) isn't understood")
        }
        self = id
    }
}
