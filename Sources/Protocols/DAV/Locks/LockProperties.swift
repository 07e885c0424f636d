internal import Files
internal import XML

extension LockToken {
    private static let scheme = "opaquelocktoken:"

    var uri: String { Self.scheme + description }

    /// Returns nil for a URI that this server never issues, such as `DAV:no-lock`.
    init?(uri: String) {
        guard uri.prefix(Self.scheme.count).lowercased() == Self.scheme else { return nil }
        self.init(uri.dropFirst(Self.scheme.count))
    }
}

extension TreeEntry {
    /// The content of the property `supportedlock`.
    var supportedLocks: StaticString {
        guard place != .sharedWithMe else { return "" }
        return """
            <d:lockentry><d:lockscope><d:exclusive/></d:lockscope>\
            <d:locktype><d:write/></d:locktype></d:lockentry>\
            <d:lockentry><d:lockscope><d:shared/></d:lockscope>\
            <d:locktype><d:write/></d:locktype></d:lockentry>
            """
    }
}

/// Writes the property `lockdiscovery` for the target of a PROPFIND, and for its children.
struct LockDiscovery {
    fileprivate let locks: EntryLocks
    fileprivate let call: DAVCall

    func write(_ entry: TreeEntry, to xml: inout XMLWriter) {
        guard !locks.isEmpty else { return xml.empty("d:lockdiscovery") }
        let path = entry.item.id == locks.item ? call.path : call.path + [entry.item.name]
        xml.lockDiscovery(
            locks.covering(entry, at: path), at: path, isFolder: entry.item.isFolder, call)
    }
}

extension DAVService {
    /// Finds the locks for a PROPFIND of `entry`. Nil if the request doesn't ask for them.
    func lockDiscovery(
        of entry: TreeEntry, _ depth: Depth, _ selection: PropertySelection, _ call: DAVCall
    ) async throws -> LockDiscovery? {
        guard selection.live.contains(.lockDiscovery) else { return nil }
        let locks = try await files.locks(
            of: entry, at: call.path, includingChildren: depth == .one, for: call.caller)
        return LockDiscovery(locks: locks, call: call)
    }
}

extension XMLWriter {
    /// Writes the property `lockdiscovery` of the item at `path`.
    mutating func lockDiscovery(
        _ locks: [ItemLock], at path: [String], isFolder: Bool, _ call: DAVCall
    ) {
        open("d:lockdiscovery")
        for lock in locks {
            let root = call.href(of: lock.root, isFolder: isFolder || lock.root.count < path.count)
            activeLock(lock, root: root)
        }
        close("d:lockdiscovery")
    }

    private mutating func activeLock(_ lock: ItemLock, root: String) {
        markup("<d:activelock><d:locktype><d:write/></d:locktype>")
        element("d:lockscope") { $0.empty(lock.isShared ? "d:shared" : "d:exclusive") }
        element("d:depth", lock.isDeep ? "infinity" : "0")
        // Only `LockRequest.init(lockInfo:)` stores an owner, so it is well-formed XML.
        if let owner = lock.owner { markup(bytes: Array(owner.utf8)) }
        element("d:timeout", "Second-\(max(1, lock.remaining.components.seconds))")
        if let token = lock.token { element("d:locktoken") { $0.element("d:href", token.uri) } }
        element("d:lockroot") { $0.element("d:href", root) }
        close("d:activelock")
    }
}
