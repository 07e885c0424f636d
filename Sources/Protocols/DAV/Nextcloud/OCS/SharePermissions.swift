internal import Files
internal import World

/// The bits with which OCS describes what a share allows.
struct SharePermissions: OptionSet {
    let rawValue: Int

    static let read = SharePermissions(rawValue: 1)
    static let update = SharePermissions(rawValue: 2)
    static let create = SharePermissions(rawValue: 4)
    static let delete = SharePermissions(rawValue: 8)
    static let share = SharePermissions(rawValue: 16)

    private static func editing(isFolder: Bool) -> SharePermissions {
        isFolder ? [.update, .create, .delete] : .update
    }

    /// Refuses a mix that no role has, because the nearest role would allow more than was asked.
    func access(isFolder: Bool) throws -> ShareAccess {
        let editing = Self.editing(isFolder: isFolder)
        if (0..<32).contains(rawValue) {
            if isFolder, subtracting(.share) == .create { return .uploadOnly }
            if contains(.read), isDisjoint(with: editing) { return .role(.viewer) }
            if contains(.read), isSuperset(of: editing) { return .role(.editor) }
        }
        throw DAVError(
            400, "bad_field",
            "custom permissions are not supported; choose viewing, editing or, for a link to a "
                + "folder, uploading only")
    }
}

extension SharePermissions {
    init(_ access: ShareAccess, isFolder: Bool) {
        switch access {
        case .uploadOnly: self = .create
        case .role(let role):
            self = role >= .editor ? Self.editing(isFolder: isFolder).union(.read) : .read
        }
    }
}

extension ShareSettings {
    /// Reads the settings that a request states, and leaves the others unset.
    init(_ fields: FormFields, isFolder: Bool) throws {
        self.init()
        // Some apps send -1 for the default.
        if let bits = try fields.number("permissions"), bits != -1 {
            access = try SharePermissions(rawValue: bits).access(isFolder: isFolder)
        } else if let allowsUploads = fields.flag("publicUpload") {
            access = .role(allowsUploads ? .editor : .viewer)
        }
        if let text = fields["password"] { password = .some(text.isEmpty ? nil : text) }
        if let text = fields["expireDate"] {
            expires = .some(text.isEmpty ? nil : try Self.end(ofDay: text))
        }
        // The user must not believe in a restriction that doesn't exist.
        if fields.flag("sendPasswordByTalk") == true {
            throw DAVError(400, "bad_field", "video verification is not supported; turn it off")
        }
        if fields["note"] ?? "" != "" {
            throw DAVError(
                400, "bad_field", "a share can't have a note; comment on the file instead")
        }
        let attributes = fields["attributes"]?.filter { !$0.isWhitespace } ?? ""
        if fields.flag("hideDownload") == true || attributes.contains(":false") {
            throw DAVError(
                400, "bad_field", "downloads can't be disabled; everyone who can view can download")
        }
    }

    /// A share lasts through the day of its expiry, in UTC. A time after the date is ignored.
    private static func end(ofDay text: String) throws -> WallTime {
        guard let time = WallTime(text: text.prefix(10) + "T23:59:59Z") else {
            throw DAVError(400, "bad_field", "`expireDate` must be a date such as 2027-01-31")
        }
        return time
    }
}
