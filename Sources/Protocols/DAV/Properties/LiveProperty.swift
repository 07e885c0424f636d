internal import Files
internal import XML

/// A property whose value the server computes. Clients may store any other property, which WebDAV
/// calls a dead property.
enum LiveProperty: CaseIterable {
    case resourceType, entityTag, modified, created, displayName, contentLength, contentType
    case quotaUsed, quotaAvailable, lockDiscovery, supportedLock
    case id, fileID, permissions, size, checksums, dataFingerprint, favorite
    case ownerID, ownerName, commentCount, privateLink
    case hasPreview, mountType, isEncrypted, creationTime, uploadTime
    case sharePermissions, shareTypes, sharees, livePhoto, photoSize

    /// The properties of `allprop`, which are those of RFC 4918.
    static let standard: [LiveProperty] = [
        .resourceType, .entityTag, .modified, .created, .displayName, .contentLength, .contentType,
        .lockDiscovery, .supportedLock,
    ]

    init?(_ name: XMLName) {
        guard let namespace = Namespace(rawValue: name.namespace),
            let property = Self.byTag[namespace.prefix + name.local]
        else { return nil }
        self = property
    }

    private static let byTag = Dictionary(uniqueKeysWithValues: allCases.map { ("\($0.tag)", $0) })

    var tag: StaticString {
        switch self {
        case .resourceType: "d:resourcetype"
        case .entityTag: "d:getetag"
        case .modified: "d:getlastmodified"
        case .created: "d:creationdate"
        case .displayName: "d:displayname"
        case .contentLength: "d:getcontentlength"
        case .contentType: "d:getcontenttype"
        case .quotaUsed: "d:quota-used-bytes"
        case .quotaAvailable: "d:quota-available-bytes"
        case .lockDiscovery: "d:lockdiscovery"
        case .supportedLock: "d:supportedlock"
        case .id: "oc:id"
        case .fileID: "oc:fileid"
        case .permissions: "oc:permissions"
        case .size: "oc:size"
        case .checksums: "oc:checksums"
        case .dataFingerprint: "oc:data-fingerprint"
        case .favorite: "oc:favorite"
        case .ownerID: "oc:owner-id"
        case .ownerName: "oc:owner-display-name"
        case .commentCount: "oc:comments-count"
        case .privateLink: "oc:privatelink"
        case .hasPreview: "nc:has-preview"
        case .mountType: "nc:mount-type"
        case .isEncrypted: "nc:is-encrypted"
        case .creationTime: "nc:creation_time"
        case .uploadTime: "nc:upload_time"
        case .sharePermissions: "x1:share-permissions"
        case .shareTypes: "oc:share-types"
        case .sharees: "nc:sharees"
        case .livePhoto: "nc:metadata-files-live-photo"
        case .photoSize: "nc:metadata-photos-size"
        }
    }

    /// The phone apps state `creationTime` and `livePhoto`. These numbers are stored under their tags.
    func stored(_ number: some BinaryInteger) -> ItemProperty {
        ItemProperty(name: "\(tag)", value: "\(number)")
    }

    func storedNumber(of entry: TreeEntry) -> UInt64? {
        entry.properties.first { $0.name == "\(tag)" }.flatMap { UInt64($0.value) }
    }
}
