internal import Files
internal import XML

/// The properties that a request asks for, prepared once for all entries of its response.
struct PropertySelection {
    enum Kind {
        case listed
        /// The standard and the dead properties, and those that are listed.
        case all
        /// The names of all properties, without values.
        case names
    }

    /// The limit on the properties in one request. Nextcloud's apps ask for about 50.
    static let countMax = 256

    let kind: Kind
    /// The listed names, without repetitions.
    private(set) var names: [XMLName] = []
    private(set) var live: [LiveProperty] = []
    /// The listed dead properties, each with its stored name and its empty element.
    private(set) var dead: [(key: String, markup: [UInt8])] = []
    /// The empty elements of the listed properties that no file or folder has.
    private(set) var unknownMarkup: [UInt8] = []

    /// What `Files` has to read besides the entries themselves.
    var details: TreeDetails {
        var details: TreeDetails = []
        if kind != .listed || !dead.isEmpty || live.contains(.creationTime)
            || live.contains(.livePhoto)
        {
            details.insert(.properties)
        }
        if kind != .names, live.contains(.size) { details.insert(.folderSizes) }
        return details
    }

    /// Parses the body of PROPFIND. No body means `allprop`.
    init(propfind root: XMLElement?) throws {
        guard let root else {
            try self.init(.all, listing: nil)
            return
        }
        let malformed = DAVError(
            400, "bad_xml", "the body must be a `propfind` with `prop`, `allprop` or `propname`")
        guard root.name == .dav("propfind") else { throw malformed }
        if let prop = root.child(.dav("prop")) {
            try self.init(prop: prop)
        } else if root.child(.dav("allprop")) != nil {
            try self.init(.all, listing: root.child(.dav("include")))
        } else if root.child(.dav("propname")) != nil {
            try self.init(.names, listing: nil)
        } else {
            throw malformed
        }
    }

    init(prop: XMLElement) throws { try self.init(.listed, listing: prop) }

    private init(_ kind: Kind, listing parent: XMLElement?) throws {
        self.kind = kind
        live = kind == .listed ? [] : kind == .all ? LiveProperty.standard : LiveProperty.allCases
        let elements = parent?.children ?? []
        try Self.check(count: elements.count)
        var xml = XMLWriter()
        for element in elements where !names.contains(element.name) {
            let name = element.name
            names.append(name)
            if let property = LiveProperty(name) {
                if !live.contains(property) { live.append(property) }
                continue
            }
            xml.prefixed(XMLElement(name))
            if name.isDeadProperty {
                dead.append((name.description, xml.takeBytes()))
            } else {
                unknownMarkup += xml.takeBytes()
            }
        }
    }

    static func check(count: Int) throws {
        guard count > countMax else { return }
        throw DAVError(
            413, "too_many_properties", "a request may name at most \(countMax) properties")
    }
}
