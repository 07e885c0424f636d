internal import Crypto

/// Joins the page's ES modules into a few bundles, which saves a browser dozens of requests.
///
/// 1. A bundle contains a module and everything that it imports. Each module is wrapped in a
///    function, which gives it a scope of its own and returns its exports.
/// 2. So imports must be named (`import { a, b } from "./c.js"`) and free of cycles, and exports must
///    be constants, functions or classes. `Tests/EndToEnd/web/test_sources.py` checks that.
/// 3. Comment lines and indentation are removed, so a string literal must not span lines.
/// 4. Any other relative path in double quotes names a file that the page loads later. A bundle that
///    `import()` loads shares the modules of `main.js`. It has separate copies of its other modules, and
///    a worker has copies of all. So such modules must be stateless.
/// 5. URLs contain a hash of the content, so browsers can cache the files forever.
/// 6. Libraries are served unchanged, with their licence notices.
struct Bundler {
    private let sources: [String: String]
    /// The bundles and style sheets, by their URLs.
    private(set) var files: [String: String] = [:]
    private var urls: [String: String] = [:]

    /// The global constant with the exports of each module of the main bundle, by the module's path.
    private var shared: [String: String] = [:]

    private static let main = "main.js"

    init(sources: [String: String]) {
        self.sources = sources
        var bundle = Bundle(resolvesPaths: false)
        _ = add(Self.main, to: &bundle)
        shared = bundle.constants
    }

    static func isLibrary(_ path: String) -> Bool { path.hasPrefix("vendor/") }

    /// Returns an HTML file with the URLs of the files that it refers to, and adds these to `files`.
    mutating func html(_ path: String) -> String {
        replacingPaths(in: sources[path] ?? "", of: path)
    }

    private mutating func url(of path: String, isImported: Bool) -> String {
        if let known = urls[path] { return known }
        var text = sources[path] ?? ""
        let isLibrary = Self.isLibrary(path)
        if path.hasSuffix(".js"), !isLibrary {
            var bundle = Bundle(isGlobal: path == Self.main, constants: isImported ? shared : [:])
            _ = add(path, to: &bundle)
            text = bundle.text
        } else if path.hasSuffix(".css"), !isLibrary {
            let lines = text.split(separator: "\n").map { $0.drop { $0 == " " } }
            text = lines.filter { !($0.hasPrefix("/*") && $0.hasSuffix("*/")) }.joined(
                separator: "\n")
        }
        let digest = unsafe SHA256.digest(of: Array(text.utf8).span.bytes)
        let name = (path.split(separator: "/").last ?? "").split(separator: ".")
        let folder = isLibrary ? "/web/vendor" : "/web"
        let url = "\(folder)/\(name[0])-\(digest.description.prefix(16)).\(name[name.count - 1])"
        urls[path] = url
        files[url] = text
        return url
    }

    private struct Bundle {
        var resolvesPaths = true
        /// Whether other bundles can see the constants.
        var isGlobal = false
        var text = ""
        /// The name of the constant that holds each module's exports, by the module's path.
        var constants: [String: String] = [:]
    }

    /// Appends a module after its imports, and returns the constant that holds its exports.
    private mutating func add(_ path: String, to bundle: inout Bundle) -> String {
        if let known = bundle.constants[path] { return known }
        let constant = "$\(bundle.constants.count)"
        bundle.constants[path] = constant
        let source = sources[path] ?? "throw new Error('The module \(path) is missing.');"
        var body = ""
        var exports: [Substring] = []
        var importStatement = ""  // may span several lines
        for line in source.split(separator: "\n") {
            let code = line.drop { $0 == " " }
            if line.hasPrefix("import ") || !importStatement.isEmpty {
                importStatement += code
                let parts = importStatement.split(separator: "\"")
                guard parts.count > 1 else { continue }
                let names = parts[0].drop { $0 != "{" }.prefix { $0 != "}" }
                let imported = add(Self.resolve(parts[1], from: path), to: &bundle)
                body += "const \(names)} = \(imported);\n"
                importStatement = ""
            } else if line.hasPrefix("export ") {
                let declaration = line.dropFirst("export ".count)
                let words = declaration.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
                exports += words.drop { $0 == "async" }.dropFirst().prefix(1)
                body += declaration + "\n"
            } else if !code.hasPrefix("//") {
                // A line with a slash may end in a comment.
                let mayJoin = ";{,([".contains(code.last ?? " ") && !code.contains("/")
                body += mayJoin ? code : code + "\n"
            }
        }
        if bundle.resolvesPaths { body = replacingPaths(in: body, of: path) }
        bundle.text +=
            "\(bundle.isGlobal ? "globalThis." : "const ")\(constant) = (() => {\n\(body)"
        bundle.text += "return { \(exports.joined(separator: ", ")) };\n})();\n"
        return constant
    }

    private mutating func replacingPaths(in text: String, of path: String) -> String {
        var parts = text.split(separator: "\"", omittingEmptySubsequences: false)
        for index in parts.indices where ["./", "../"].contains(where: parts[index].hasPrefix) {
            let target = Self.resolve(parts[index], from: path)
            guard sources[target] != nil else { continue }
            let isImported = parts[..<index].last?.hasSuffix("import(") == true
            parts[index] = url(of: target, isImported: isImported)[...]
        }
        return parts.joined(separator: "\"")
    }

    /// Resolves a relative import: `../base/dom.js` in `list/grid.js` gives `base/dom.js`.
    private static func resolve(_ relative: Substring, from path: String) -> String {
        var names = Array(path.split(separator: "/").dropLast())
        for name in relative.split(separator: "/") where name != "." {
            if name == ".." { _ = names.popLast() } else { names.append(name) }
        }
        return names.joined(separator: "/")
    }
}
