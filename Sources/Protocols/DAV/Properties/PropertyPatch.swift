internal import Files
internal import World
internal import XML

/// The instructions of PROPPATCH, as one update of an item.
struct PropertyPatch {
    private static let language = XMLName("lang", in: XMLName.reservedNamespace)
    /// Windows states a file's modification time in this property, and expects to read it back.
    private static let windowsModified = XMLName(
        "Win32LastModifiedTime", in: "urn:schemas-microsoft-com:")

    private(set) var update = TreeUpdate()
    /// The properties that the request names, each with the status of its instruction.
    private(set) var statuses: [(name: XMLName, status: Int)] = []

    var isValid: Bool { statuses.allSatisfy { $0.status == 200 } }

    var isEmpty: Bool {
        update.properties.isEmpty && update.removedProperties.isEmpty && update.modified == nil
            && update.isStarred == nil
    }

    init(_ root: XMLElement?) throws {
        let malformed = DAVError(
            400, "bad_xml", "the body must be a `propertyupdate` that sets or removes properties")
        guard let root, root.name == .dav("propertyupdate") else { throw malformed }
        var count = 0
        for instruction in root.children {
            let isSet = instruction.name == .dav("set")
            guard isSet || instruction.name == .dav("remove") else { continue }
            for prop in instruction.children where prop.name == .dav("prop") {
                let inherited = [prop, instruction, root].compactMap { $0.attribute(Self.language) }
                for var property in prop.children {
                    count += 1
                    try PropertySelection.check(count: count)
                    if let language = inherited.first, property.attribute(Self.language) == nil {
                        property.attributes.append(XMLElement.Attribute(Self.language, language))
                    }
                    let status = isSet ? set(property) : remove(property.name)
                    note(status, of: property.name)
                }
            }
        }
        guard count > 0 else { throw malformed }
    }

    /// Marks the dead properties that were to be set as having found no space.
    mutating func refuseStoredProperties() {
        for name in update.properties.compactMap(\.xmlName) { note(507, of: name) }
    }

    /// The properties grouped by status. If one has failed, the others fail with it.
    var groups: [(status: Int, properties: [XMLElement])] {
        let success = isValid ? 200 : 424
        return [403, 409, 507, 200].compactMap { status in
            let properties = statuses.filter { $0.status == status }.map { XMLElement($0.name) }
            return properties.isEmpty ? nil : (status == 200 ? success : status, properties)
        }
    }

    private mutating func note(_ status: Int, of name: XMLName) {
        guard let index = statuses.firstIndex(where: { $0.name == name }) else {
            return statuses.append((name, status))
        }
        statuses[index].status = max(statuses[index].status, status)
    }

    private mutating func set(_ property: XMLElement) -> Int {
        let text = property.trimmedText
        switch property.name {
        case .dav("lastmodified"), .dav("getlastmodified"):
            guard let time = WallTime(secondsText: text) ?? WallTime(httpText: text) else {
                return 409
            }
            update.modified = time
        case .ownCloud("favorite"): update.isStarred = text == "1" || text == "true"
        case .nextcloud("metadata-files-live-photo"):
            // The value is the `oc:fileid` of the photo's video, or of the video's photo.
            guard !text.isEmpty else { return remove(property.name) }
            guard let partner = ItemID.number(inFileID: text) else { return 409 }
            update.properties.append(LiveProperty.livePhoto.stored(partner))
        // rclone repeats the checksum when it sets a time. The stored checksum stays anyway.
        case .ownCloud("checksums"): break
        case let name:
            guard name.isDeadProperty else { return 403 }
            if name == Self.windowsModified, let time = WallTime(httpText: text) {
                update.modified = time
            }
            forget(name)
            update.properties.append(ItemProperty(property))
        }
        return 200
    }

    private mutating func remove(_ name: XMLName) -> Int {
        if name == .ownCloud("favorite") {
            update.isStarred = false
            return 200
        }
        if LiveProperty(name) == .livePhoto {
            update.removedProperties.append("\(LiveProperty.livePhoto.tag)")
            return 200
        }
        guard name.isDeadProperty else { return 403 }
        forget(name)
        update.removedProperties.append(name.description)
        return 200
    }

    /// The last instruction for a property decides.
    private mutating func forget(_ name: XMLName) {
        let key = name.description
        update.properties.removeAll { $0.name.isIdentical(inBytesTo: key) }
        update.removedProperties.removeAll { $0.isIdentical(inBytesTo: key) }
    }
}
