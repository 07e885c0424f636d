internal import Files
internal import HTTP
internal import World
internal import XML

// Describes resources outside the tree of files: pieces of uploads, the trash and versions.
extension [XMLElement] {
    static var folderProperties: [XMLElement] {
        [XMLElement(.dav("resourcetype"), children: [XMLElement(.dav("collection"))])]
    }

    static func fileProperties(byteCount: UInt64, type: String?, modified: WallTime) -> [XMLElement]
    {
        [
            XMLElement(.dav("resourcetype")),
            XMLElement(.dav("getcontentlength"), text: "\(byteCount)"),
            XMLElement(.ownCloud("size"), text: "\(byteCount)"),
            XMLElement(.dav("getcontenttype"), text: type ?? "application/octet-stream"),
            XMLElement(.dav("getlastmodified"), text: modified.httpText),
        ]
    }
}

/// A member of a folder outside the tree of files.
struct Member {
    let name: String
    var isFolder = false
    let properties: [XMLElement]
}

extension DAVService {
    /// Answers PROPFIND with the resource itself, and with the members that `next` returns in pages
    /// until nil. A file has no `next`.
    func describe(
        _ properties: [XMLElement], _ call: DAVCall,
        members next: (() async throws -> [Member]?)? = nil
    ) async throws -> Response {
        let selection = try PropertySelection(propfind: try await readXML(call))
        let own = href(call.names, isFolder: next != nil)
        let wantsMembers = try call.depth() != .zero
        var first: [Member]? = [Member(name: "", properties: properties)]
        return try await multistatus(call) {
            if let page = first.take() { return page }
            guard wantsMembers, let next else { return nil }
            return try await next()
        } write: { (member: Member, body) in
            // The URL may be long, so a page doesn't hold a copy of it for each member.
            let url = own + href([member.name], isFolder: member.isFolder).dropFirst()
            body.add(href: url, member.properties, selection)
        }
    }
}

/// Reads a list of `Files` one page after another.
final class Pages<Element: Sendable> {
    private let read: (PageRequest) async throws -> ResultPage<Element>
    private var request: PageRequest?

    init(_ read: @escaping (PageRequest) async throws -> ResultPage<Element>) {
        self.read = read
        request = PageRequest(limit: 200)
    }

    /// Returns nil after the last page.
    func next() async throws -> [Element]? {
        guard let current = request else { return nil }
        let page = try await read(current)
        request = page.cursor.map { PageRequest(limit: current.limit, cursor: $0) }
        return page.elements
    }
}
