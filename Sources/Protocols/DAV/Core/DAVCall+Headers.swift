internal import Coding
internal import Crypto
internal import Files
internal import HTTP
internal import World

/// How far below a folder a request reaches.
enum Depth {
    case zero, one, infinity
}

// Parses the headers of WebDAV and of the ownCloud dialect.
extension DAVCall {
    func depth() throws -> Depth? {
        switch request.header("Depth")?.lowercased() {
        case nil: nil
        case "0": .zero
        case "1": .one
        case "infinity": .infinity
        default: throw Self.badHeader("Depth", "0, 1 or infinity")
        }
    }

    func overwrites() throws -> Bool {
        switch request.header("Overwrite") {
        case nil, "T", "t": true
        case "F", "f": false
        default: throw Self.badHeader("Overwrite", "T or F")
        }
    }

    /// The modification time that the client wants the item to have.
    func modified() throws -> WallTime? {
        guard let text = request.header("X-OC-Mtime") else { return nil }
        guard let time = WallTime(secondsText: text) else {
            throw Self.badHeader("X-OC-Mtime", "a time in seconds since 1970")
        }
        return time
    }

    /// The time at which the phone has created the file. Android compares it to recognize its uploads.
    var statedProperties: [ItemProperty] {
        request.header("X-OC-Ctime").flatMap { WallTime(secondsText: $0) }
            .map { [LiveProperty.creationTime.stored($0.secondsSince1970)] } ?? []
    }

    /// The size that the client states for the whole file.
    func totalByteCount() throws -> Int? {
        guard let text = request.header("OC-Total-Length") else { return nil }
        guard let count = Int(text), count >= 0 else {
            throw Self.badHeader("OC-Total-Length", "a number of bytes")
        }
        return count
    }

    /// The checksums of `OC-Checksum` and `Content-MD5`. An unknown algorithm is
    /// accepted only beside a known one.
    func checksums() throws -> (sha256: Digest?, others: ContentHashes) {
        let bad = Self.badHeader("OC-Checksum", "ALGORITHM:HEX, with SHA1, MD5 or SHA256")
        func required<Value>(_ value: Value?) throws -> Value {
            guard let value else { throw bad }
            return value
        }
        var (sha256, others) = (nil as Digest?, ContentHashes())
        let checksums = request.header("OC-Checksum")?.split(separator: " ") ?? []
        for checksum in checksums {
            let algorithm = checksum.prefix { $0 != ":" }
            let hex = String(checksum.dropFirst(algorithm.count + 1))
            switch algorithm.uppercased() {
            case "SHA1": others.sha1 = try required(SHA1.Digest(hex: hex))
            case "MD5": others.md5 = try required(MD5.Digest(hex: hex))
            case "SHA256": sha256 = try required(Digest(hex: hex))
            default: break
            }
        }
        guard checksums.isEmpty || sha256 != nil || others != ContentHashes() else { throw bad }
        if request.method == "PUT", let text = request.header("Content-MD5") {
            guard let md5 = Base64.decode(text).flatMap({ MD5.Digest(array: $0) }),
                others.md5 ?? md5 == md5
            else { throw Self.badHeader("Content-MD5", "the body's MD5 in Base64") }
            others.md5 = md5
        }
        return (sha256, others)
    }

    /// The date in a conditional header. HTTP says to ignore an invalid one.
    func date(in header: String) -> WallTime? {
        request.header(header).flatMap { WallTime(httpText: $0) }
    }

    private static func badHeader(_ name: String, _ expected: String) -> DAVError {
        DAVError(400, "bad_header", "`\(name)` must be \(expected)")
    }
}

extension WallTime {
    /// Parses seconds since 1970, and drops their fraction. An earlier time becomes 1970.
    init?(secondsText text: String) {
        guard let seconds = Int64(text.prefix { $0 != "." }), seconds < .max / 1_000_000_000
        else { return nil }
        self.init(nanosecondsSince1970: max(0, seconds) * 1_000_000_000)
    }
}
