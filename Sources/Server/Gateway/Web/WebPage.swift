internal import CZlib
internal import Coding
internal import Crypto
package import HTTP
package import Platform
internal import Web

/// The web page at `/`: one HTML, one CSS and one JavaScript file, plus bundles that load on demand.
///
/// The files are served below `/web/VERSION/`, where the version is a hash of them all, so browsers
/// can cache them forever.
package struct WebPage: Sendable {
    private struct Item {
        var type: String
        var bytes: [UInt8]
        var compressed: [(encoding: String, bytes: [UInt8])]
    }

    private var items: [String: Item] = [:]
    private let index: Item
    private let notFound: Item

    /// The page that was embedded when the program was built.
    package static let builtIn = WebPage(WebFiles.all, compresses: true)

    /// Reads the page from a folder of sources, for development. They are not bundled. Blocks.
    package init(folder: String) throws {
        var sources = WebFiles.all.filter { $0.key.hasPrefix("vendor/") }
        var prefixes = [""]
        while let prefix = prefixes.popLast() {
            for name in try SmallFile.names(in: "\(folder)/\(prefix)") {
                let path = prefix + name
                if name.hasSuffix(".html") || Self.type(of: name) != nil {
                    sources[path] = try SmallFile.text(at: "\(folder)/\(path)")
                } else if !name.contains(".") {
                    prefixes.append(path + "/")
                }
            }
        }
        self.init(sources, compresses: false)
    }

    private init(_ files: [String: String], compresses: Bool) {
        let sorted = files.sorted { $0.key < $1.key }
        let all = Array(sorted.map { $0.key + $0.value }.joined().utf8)
        let folder = "/web/\(unsafe SHA256.digest(of: all.span.bytes).description.prefix(16))/"
        func item(_ type: String, _ text: String) -> Item {
            let bytes = Array(text.utf8)
            return Item(
                type: type + "; charset=utf-8", bytes: bytes,
                compressed: compresses ? Self.compress(bytes) : [])
        }
        func document(_ name: String) -> Item {
            let parts = files[name, default: ""].split(separator: "\"./")
            return item("text/html", parts.joined(separator: "\"" + folder))
        }
        index = document("index.html")
        notFound = document("not-found.html")
        let assets = sorted.filter { !$0.key.hasSuffix(".html") }
        for (name, text) in assets {
            items[folder + name] = item(Self.type(of: name) ?? "text/plain", text)
        }
        // The service worker caches these files.
        let own = assets.map(\.key).filter {
            !$0.hasPrefix("vendor/") && !$0.hasPrefix("languages/")
        }
        items[folder + "contents.txt"] = item("text/plain", own.joined(separator: "\n"))
    }

    private static func type(of name: String) -> String? {
        [
            "css": "text/css", "js": "text/javascript", "json": "application/json",
            "svg": "image/svg+xml",
        ][name.split(separator: ".").dropFirst().last ?? ""]
    }

    private static func compress(_ bytes: [UInt8]) -> [(encoding: String, bytes: [UInt8])] {
        var compressed = gzip(bytes).map { [(encoding: "gzip", bytes: $0)] } ?? []
        if var compressor = try? Compressor(level: 19) {
            // zstd is smaller than gzip, and browsers accept it over TLS.
            compressed.insert(("zstd", unsafe compressor.compress(bytes.span.bytes)), at: 0)
        }
        return compressed
    }

    /// The files are compressed only once, so this uses zlib, which is slower than `Gzip` and saves
    /// more. Returns nil if nothing is saved.
    private static func gzip(_ bytes: [UInt8]) -> [UInt8]? {
        var output = [UInt8](repeating: 0, count: bytes.count)
        let count = unsafe czlib_gzip(bytes, UInt32(bytes.count), &output, UInt32(bytes.count))
        return count > 0 ? Array(output[..<Int(count)]) : nil
    }

    // MARK: Requests

    /// Whether the path is one of the page's files, or an address that the page shows for a view, a
    /// folder or a public link.
    package static func has(_ path: Substring) -> Bool {
        path.hasPrefix("/web/") || isView(path)
    }

    /// The page's views. They match the kinds in `navigation/places.js`, except for folders.
    private static let views: Set<Substring> = [
        "photos", "recent", "starred", "shared", "shares", "trash", "search", "notifications",
        "storage", "teams", "settings", "holds", "admin",
    ]

    private static func isView(_ path: Substring) -> Bool {
        let names = path.split(separator: "/")
        return switch (names.first ?? "", names.count) {
        case (_, 0), ("welcome", 1), ("authorize", 1), ("drive", 1), ("s", 2): true
        case ("drive", 2): views.contains(names[1])
        case ("drive", 3): names[1] == "folder" || names[1] == "admin"
        case ("drive", 4): names[1] == "teams" && names[3] == "trash"
        case ("login", 2): names[1] == "sso"
        case ("s", 4): names[2] == "folder"
        default: false
        }
    }

    /// Whether an unknown address gets the "Page not found" page. Scripts and the API get JSON.
    package static func wantsHTML(_ request: Request) -> Bool {
        (request.method == "GET" || request.method == "HEAD")
            && request.header("Accept")?.contains("text/html") == true
            && !request.target.path.hasPrefix("/api/")
    }

    package func answer(_ request: Request, editor: WebOrigin? = nil) throws(HTTPError) -> Response
    {
        guard request.method == "GET" || request.method == "HEAD" else {
            throw HTTPError(
                status: 405, code: "method_not_allowed", message: "the web page takes GET and HEAD")
        }
        let path = request.target.path
        if Self.isView(path) { return response(index, Self.documentHeaders(editor), request) }
        if let item = items[String(path)] { return response(item, Self.assetHeaders, request) }
        guard Self.wantsHTML(request) else {
            throw HTTPError(
                status: 404, code: "not_found",
                message: "this file belongs to another version of the web page; reload the page")
        }
        return response(notFound, Self.documentHeaders(nil), request, status: 404)
    }

    private static func documentHeaders(_ editor: WebOrigin?) -> [HeaderField] {
        let frames = editor.map { "form-action \($0); frame-src \($0)" } ?? "form-action 'none'"
        return [
            HeaderField("Cache-Control", "no-cache"),
            HeaderField("Content-Security-Policy", "\(policy); \(frames)"),
            HeaderField("Referrer-Policy", "no-referrer"), HeaderField("X-Frame-Options", "DENY"),
        ]
    }

    private static let assetHeaders = [
        HeaderField("Cache-Control", "public, max-age=31536000, immutable"),
        // The service worker controls the whole site, and not only `/web/`.
        HeaderField("Service-Worker-Allowed", "/"),
    ]

    private func response(
        _ item: Item, _ headers: [HeaderField], _ request: Request, status: Int = 200
    ) -> Response {
        let accepted = request.header("Accept-Encoding") ?? ""
        let compressed = item.compressed.first { accepted.contains($0.encoding) }
        var headers =
            headers + [
                HeaderField("Content-Type", item.type), HeaderField("Vary", "Accept-Encoding"),
                HeaderField("X-Content-Type-Options", "nosniff"),
            ]
        if let compressed {
            headers.append(HeaderField("Content-Encoding", compressed.encoding))
        }
        return Response(
            status: status, headers: headers, body: .bytes(compressed?.bytes ?? item.bytes))
    }

    private static let policy = [
        "default-src 'none'", "script-src 'self'", "style-src 'self'", "worker-src 'self'",
        "img-src 'self' blob: data:", "media-src 'self' blob:", "connect-src 'self'",
        "manifest-src 'self'", "base-uri 'none'", "frame-ancestors 'none'",
        "require-trusted-types-for 'script'",
    ].joined(separator: "; ")
}
