internal import Coding
package import HTTP
internal import Platform
internal import Web

/// The web page at `/`: one HTML, one CSS and one JavaScript file, and what they load when it is needed.
package struct WebPage: Sendable {
    private struct Item {
        var type: String
        var bytes: [UInt8]
        var compressed: [(encoding: String, bytes: [UInt8])]
    }

    private var items: [String: Item] = [:]
    private var index: Item

    /// The page that was embedded when the program was built.
    package static let builtIn = WebPage(WebFiles.all)

    /// Reads the page from a folder of sources, for development. Blocks.
    package init(folder: String) throws {
        var sources = WebFiles.all.filter { Bundler.isLibrary($0.key) }
        var prefixes = [""]
        while let prefix = prefixes.popLast() {
            for name in try SmallFile.names(in: "\(folder)/\(prefix)") {
                let path = prefix + name
                if [".html", ".css", ".js"].contains(where: name.hasSuffix) {
                    sources[path] = try SmallFile.text(at: "\(folder)/\(path)")
                } else if !name.contains(".") {
                    prefixes.append(path + "/")
                }
            }
        }
        self.init(sources)
    }

    private init(_ sources: [String: String]) {
        var bundler = Bundler(sources: sources)
        index = Self.item("text/html; charset=utf-8", bundler.html("index.html"))
        for (url, text) in bundler.files {
            let type = url.hasSuffix(".css") ? "text/css" : "text/javascript"
            items[url] = Self.item(type + "; charset=utf-8", text)
        }
    }

    private static func item(_ type: String, _ text: String) -> Item {
        let bytes = Array(text.utf8)
        var compressed = [(encoding: "gzip", bytes: Gzip.compressed(bytes))]
        if var compressor = try? Compressor(level: 15) {
            // A fifth shorter, and browsers take it over TLS.
            compressed.insert(("zstd", unsafe compressor.compress(bytes.span.bytes)), at: 0)
        }
        return Item(type: type, bytes: bytes, compressed: compressed)
    }

    // MARK: Requests

    /// Whether the page answers requests for this path. The page itself is also at the addresses that it
    /// shows for folders and links.
    package static func has(_ path: Substring) -> Bool {
        path == "/" || path == "/welcome"
            || ["/web/", "/drive", "/s/"].contains { path.hasPrefix($0) }
    }

    package func answer(_ request: Request) throws(HTTPError) -> Response {
        guard request.method == "GET" || request.method == "HEAD" else {
            throw HTTPError(
                status: 405, code: "method_not_allowed", message: "the web page takes GET and HEAD")
        }
        let path = request.target.path
        guard path.hasPrefix("/web/") else {
            let headers = [
                HeaderField("Cache-Control", "no-cache"),
                HeaderField("Content-Security-Policy", Self.policy),
                HeaderField("Referrer-Policy", "no-referrer"),
                HeaderField("X-Frame-Options", "DENY"),
            ]
            return response(index, headers, request)
        }
        guard let item = items[String(path)] else {
            throw HTTPError(
                status: 404, code: "not_found",
                message: "this file of the web page is of another version; load the page again")
        }
        let headers = [
            HeaderField("Cache-Control", "public, max-age=31536000, immutable"),
            // The service worker opens the whole page, and not only what is below `/web/`.
            HeaderField("Service-Worker-Allowed", "/"),
        ]
        return response(item, headers, request)
    }

    private func response(
        _ item: Item, _ headers: [HeaderField], _ request: Request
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
        return Response(headers: headers, body: .bytes(compressed?.bytes ?? item.bytes))
    }

    private static let policy = [
        "default-src 'none'", "script-src 'self'", "style-src 'self'", "worker-src 'self'",
        "img-src 'self' blob: data:", "media-src 'self' blob:", "connect-src 'self'",
        "manifest-src 'self'", "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'",
        "require-trusted-types-for 'script'",
    ].joined(separator: "; ")
}
