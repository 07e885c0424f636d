internal import Coding
package import JSON

/// A file or folder in the cluster.
package struct RemoteItem: Sendable {
    package let id: String
    package let name: String
    package let isFolder: Bool
    package let byteCount: Int
    /// RFC 3339, to the second.
    package let modified: String
    package let version: Int
    package let json: JSONValue

    package init(_ json: JSONValue) throws {
        guard let id = json["file_id"]?.string, let name = json["name"]?.string,
            let type = json["type"]?.string
        else { throw CloudClient.Refused.malformed }
        self.id = id
        self.name = name
        isFolder = type == "folder"
        byteCount = json["size"]?.integer ?? 0
        modified = secondsText(json["modified_at"]?.string ?? "")
        version = json["version"]?.integer ?? 0
        self.json = json
    }
}

/// A time of the API without its fraction of a second.
package func secondsText(_ time: String) -> String {
    guard let dot = time.firstIndex(of: ".") else { return time }
    return time[..<dot] + "Z"
}

extension CloudClient {
    package func item(at path: String) throws -> RemoteItem {
        try RemoteItem(ask("GET", "files?path=\(percentEncoded(path))"))
    }

    /// By words of its name.
    package func search(for words: String) throws -> JSONValue {
        try ask("GET", "search?q=\(percentEncoded(words))")
    }

    /// Nil if there is none.
    package func itemIfThere(at path: String) throws -> RemoteItem? {
        do { return try item(at: path) } catch let error as Refused where error.status == 404 {
            return nil
        }
    }

    /// `list` is `folders/ID/contents` or `trash`.
    package func items(of list: String) throws -> [RemoteItem] {
        var items: [RemoteItem] = []
        var cursor: String?
        var cursors: Set<String> = []
        repeat {
            let page = try ask(
                "GET", "\(list)?limit=1000" + (cursor.map { "&cursor=\($0)" } ?? ""))
            guard case .array(let found)? = page["items"]?.content else { throw Refused.malformed }
            items += try found.map { try RemoteItem($0) }
            cursor = page["cursor"]?.string.map(percentEncoded)
            if let cursor, !cursors.insert(cursor).inserted { throw Refused.malformed }
        } while cursor != nil
        return items
    }

    package func items(in folder: RemoteItem) throws -> [RemoteItem] {
        try items(inFolder: folder.id)
    }

    func items(inFolder id: String) throws -> [RemoteItem] {
        try items(of: "folders/\(percentEncoded(id))/contents")
    }

    /// With all folders above it that don't exist yet.
    package func makeFolders(at path: String) throws -> RemoteItem {
        var folder = try item(at: "/")
        var isNew = false
        var done = ""
        for name in path.split(separator: "/") {
            done += "/" + name
            if !isNew, let known = try itemIfThere(at: done) {
                guard known.isFolder else {
                    throw Refused(
                        status: 409, code: "name_taken",
                        description: "\(done) is a file; choose another folder")
                }
                folder = known
                continue
            }
            folder = try makeFolder(String(name), inFolder: folder.id)
            isNew = true
        }
        return folder
    }

    func makeFolder(_ name: String, inFolder id: String) throws -> RemoteItem {
        let body = object([("name", .string(name)), ("parent_folder_id", .string(id))])
        return try RemoteItem(ask("POST", "folders", body))
    }
}

extension CloudClient.Refused {
    static let malformed = Self(
        status: 200, code: "malformed",
        description: "the server's answer is no answer of Cairn; check the address")

    /// Reads the `error` member of an answer.
    init(_ error: JSONValue?, status: Int) {
        self.init(
            status: status, code: error?["code"]?.string ?? "http_\(status)",
            description: error?["message"]?.string ?? "the server answers \(status)")
    }
}
