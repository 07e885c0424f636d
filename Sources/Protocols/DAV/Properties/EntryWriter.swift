internal import Files
internal import Identity
internal import World
internal import XML

/// Writes the `response` elements of files and folders, with the selected properties.
struct EntryWriter {
    let selection: PropertySelection
    let caller: Caller
    /// Changes when the cluster is restored from a backup.
    let epoch: UInt64
    /// The address of the web page, without a path.
    let site: String
    /// The usage of the caller's drive, if the selection needs it.
    var usage: DriveUsage?
    /// The locks, if the selection needs them. Search results have none.
    var locks: LockDiscovery?
    private let marks = ShareMarks()

    init(selection: PropertySelection, caller: Caller, epoch: UInt64, site: String) {
        (self.selection, self.caller, self.epoch, self.site) = (selection, caller, epoch, site)
    }

    /// Reads the shares of the entries that are written next, if the selection needs them.
    func prepare(_ entries: [TreeEntry], _ files: Files) async throws {
        guard selection.kind != .names,
            selection.live.contains(where: { $0 == .shareTypes || $0 == .sharees })
        else { return }
        let shared = entries.filter { $0.place == .own && $0.item.isShared }.map(\.item.id)
        marks.shares = try await files.sharing.ownShares(of: shared, for: caller)
    }

    /// `href` is the entry's encoded URL, or that of its folder if `appendsName` is set.
    func write(
        _ entry: TreeEntry, href: String, appendsName: Bool = false, to xml: inout XMLWriter
    ) {
        xml.markup("<d:response><d:href>")
        xml.text(href)
        if appendsName {
            xml.percentEncoded(entry.item.name)
            if entry.item.isFolder { xml.markup("/") }
        }
        xml.markup("</d:href>")
        xml.openPropertyGroup()
        if selection.kind == .names {
            writeNames(of: entry, to: &xml)
        } else {
            writeValues(of: entry, to: &xml)
        }
        xml.markup("</d:response>")
    }

    private func writeNames(of entry: TreeEntry, to xml: inout XMLWriter) {
        var scratch = XMLWriter()
        for property in selection.live where write(property, of: entry, to: &scratch) {
            xml.empty(property.tag)
        }
        for name in entry.properties.compactMap(\.xmlName) { xml.prefixed(XMLElement(name)) }
        xml.closePropertyGroup(status: 200)
    }

    private func writeValues(of entry: TreeEntry, to xml: inout XMLWriter) {
        // Each bit stands for an index of `selection.live`, which has fewer than 64 elements.
        var missing: UInt64 = 0
        for (index, property) in selection.live.enumerated()
        where !write(property, of: entry, to: &xml) && selection.kind == .listed {
            missing |= 1 << index
        }
        for property in entry.properties
        where selection.kind == .all
            ? property.xmlName != nil
            : selection.dead.contains(where: { $0.key.isIdentical(inBytesTo: property.name) })
        {
            xml.markup(bytes: Array(property.value.utf8))
        }
        xml.closePropertyGroup(status: 200)

        let absent = selection.dead.filter { dead in
            !entry.properties.contains { $0.name.isIdentical(inBytesTo: dead.key) }
        }
        guard missing != 0 || !absent.isEmpty || !selection.unknownMarkup.isEmpty else { return }
        xml.openPropertyGroup()
        for (index, property) in selection.live.enumerated() where missing & (1 << index) != 0 {
            xml.empty(property.tag)
        }
        for dead in absent { xml.markup(bytes: dead.markup) }
        xml.markup(bytes: selection.unknownMarkup)
        xml.closePropertyGroup(status: 404)
    }

    /// Returns false, and writes nothing, if the entry doesn't have the property.
    private func write(_ property: LiveProperty, of entry: TreeEntry, to xml: inout XMLWriter)
        -> Bool
    {
        let tag = property.tag
        return switch property {
        case .resourceType: xml.put(tag, markup: entry.item.isFolder ? "<d:collection/>" : "")
        case .entityTag: xml.put(tag, entry.tag.description)
        case .modified: xml.put(tag, modified(entry).httpShortText)
        case .created: xml.put(tag, entry.item.created.text)
        case .displayName: xml.put(tag, entry.place == .root ? caller.name : entry.item.name)
        case .contentLength: xml.put(tag, entry.item.file?.byteCount)
        case .contentType: xml.put(tag, entry.item.file?.mediaType)
        case .quotaUsed: xml.put(tag, usage(at: entry)?.used)
        case .quotaAvailable: xml.put(tag, usage(at: entry)?.available)
        case .lockDiscovery: locks?.write(entry, to: &xml) != nil
        case .supportedLock: xml.put(tag, markup: entry.supportedLocks)
        case .id: xml.put(tag, entry.item.id.ownCloudShortText)
        case .fileID: xml.put(tag, entry.item.id.number)
        case .permissions: xml.put(tag, entry.permissions(isReadOnly: caller.isReadOnly))
        case .size: xml.put(tag, entry.byteCount)
        case .checksums: xml.put(tag, checksumsOf: entry.item)
        // After a restore, the apps keep their newer files instead of taking the older ones.
        case .dataFingerprint: xml.put(tag, entry.place == .root ? "\(epoch)" : nil)
        case .favorite: xml.put(tag, markup: entry.item.isStarred ? "1" : "0")
        case .ownerID, .ownerName:
            xml.put(tag, entry.item.id.drive == caller.drive ? caller.name : nil)
        case .commentCount: xml.put(tag, UInt64(entry.item.commentCount))
        case .privateLink: xml.put(tag, site + entry.pagePath)
        case .hasPreview: xml.put(tag, markup: entry.item.hasPreview ? "true" : "false")
        case .mountType: xml.put(tag, markup: entry.isSharedWithCaller ? "shared" : "")
        case .isEncrypted: xml.put(tag, markup: "0")
        case .creationTime:
            xml.put(
                tag,
                property.storedNumber(of: entry)
                    ?? UInt64(clamping: entry.item.created.secondsSince1970))
        case .livePhoto: xml.put(tag, property.storedNumber(of: entry))
        case .photoSize: xml.put(tag, sizeOf: entry.item)
        case .sharePermissions: xml.put(tag, UInt64(sharePermissions(of: entry).rawValue))
        case .shareTypes, .sharees: xml.put(property, marks.shares[entry.item.id] ?? [])
        case .uploadTime:
            xml.put(tag, entry.item.file.map { UInt64(clamping: $0.saved.secondsSince1970) })
        }
    }

    /// The most that a share of the entry may allow. These apps can share only the user's own items.
    private func sharePermissions(of entry: TreeEntry) -> SharePermissions {
        let all = SharePermissions(.role(entry.role), isFolder: entry.item.isFolder)
        return entry.place == .own && !caller.isReadOnly ? all.union(.share) : all
    }

    /// The sync apps, which ask for `oc:id`, refuse to download a file whose time is 0.
    private func modified(_ entry: TreeEntry) -> WallTime {
        let time = entry.item.modified
        guard time.secondsSince1970 < 1, selection.live.contains(.id) else { return time }
        return WallTime(nanosecondsSince1970: 1_000_000_000)
    }

    /// Only the folders of the caller's own drive have a quota that the caller may know.
    private func usage(at entry: TreeEntry) -> DriveUsage? {
        entry.item.isFolder && !entry.isSharedWithCaller ? usage : nil
    }
}

private final class ShareMarks {
    var shares: [ItemID: [Share]] = [:]
}

// Each of these writes an element if there is a value, and returns whether there is one.
extension XMLWriter {
    fileprivate mutating func put(_ tag: StaticString, _ text: String?) -> Bool {
        if let text { element(tag, text) }
        return text != nil
    }

    fileprivate mutating func put(_ tag: StaticString, _ number: UInt64?) -> Bool {
        if let number { element(tag, Int(clamping: number)) }
        return number != nil
    }

    fileprivate mutating func put(_ tag: StaticString, _ text: ShortText) -> Bool {
        open(tag)
        text.withBytes { markup(ascii: $0) }
        close(tag)
        return true
    }

    fileprivate mutating func put(_ tag: StaticString, markup content: StaticString) -> Bool {
        if content.utf8CodeUnitCount == 0 {
            empty(tag)
        } else {
            element(tag) { $0.markup(content) }
        }
        return true
    }

    /// The apps look for these children without a prefix.
    fileprivate mutating func put(_ tag: StaticString, sizeOf item: Item) -> Bool {
        guard let media = item.file?.media else { return false }
        element(tag) {
            $0.element("width", media.width)
            $0.element("height", media.height)
        }
        return true
    }

    /// Android finds an item's links among its sharees.
    fileprivate mutating func put(_ property: LiveProperty, _ all: [Share]) -> Bool {
        let shares = all.filter { $0.access != .role(.denied) && !$0.isEnded }
        guard !shares.isEmpty else { return put(property.tag, markup: "") }
        open(property.tag)
        if property == .shareTypes {
            for kind in Set(shares.map { OCSShare.Kind($0.recipient).rawValue }).sorted() {
                element("oc:share-type", kind)
            }
        } else {
            for share in shares {
                element("nc:sharee") {
                    $0.element("nc:id", "")
                    $0.element("nc:display-name", share.recipientName)
                    $0.element("nc:type", OCSShare.Kind(share.recipient).rawValue)
                }
            }
        }
        close(property.tag)
        return true
    }

    fileprivate mutating func put(_ tag: StaticString, checksumsOf item: Item) -> Bool {
        let checksums = item.file.map { $0.hashes.ownCloudChecksums(sha256: $0.checksum) } ?? []
        guard !checksums.isEmpty else { return false }
        element(tag) { $0.element("oc:checksum", checksums.joined(separator: " ")) }
        return true
    }
}
