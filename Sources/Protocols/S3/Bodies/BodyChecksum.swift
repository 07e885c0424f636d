internal import Coding
internal import Crypto
internal import HTTP

/// A checksum that a request declares for its body, in a header or in the trailer.
final class BodyChecksum {
    static let prefix = "x-amz-checksum-"
    /// These headers have the prefix, but no checksum.
    private static let settings = ["algorithm", "mode", "type"].map { prefix + $0 }

    /// The name of the field, in lower case.
    let name: String
    /// The field's value. That of a trailer is known only after the body.
    var declared: String?
    private var crc32: CRC32?
    private var crc32c: CRC32C?
    private var crc64: CRC64NVME?
    private var md5: MD5?
    private var sha1: SHA1?
    private var sha256: SHA256?

    init(_ name: String, declared: String?) throws {
        self.name = name
        self.declared = declared
        switch name {
        case "x-amz-checksum-crc32": crc32 = CRC32()
        case "x-amz-checksum-crc32c": crc32c = CRC32C()
        case "x-amz-checksum-crc64nvme": crc64 = CRC64NVME()
        case "x-amz-checksum-md5": md5 = MD5()
        case "x-amz-checksum-sha1": sha1 = SHA1()
        case "x-amz-checksum-sha256": sha256 = SHA256()
        default:
            throw S3Error(
                .invalidRequest,
                "\(name) is not supported; use CRC32, CRC32C, CRC64NVME, SHA1 or SHA256")
        }
    }

    /// Returns the `x-amz-checksum-` field of the head, the trailer or the query. S3 allows only one.
    static func declared(by head: RequestHead) throws -> BodyChecksum? {
        var fields: [(name: String, value: String?)] = head.headers
            .filter { $0.name.hasPrefix(prefix) && !settings.contains($0.name) }
            .map { ($0.name, $0.value) }
        if let trailer = head.header("x-amz-trailer") { fields.append((trailer.lowercased(), nil)) }
        if fields.isEmpty {
            // Amazon's presigner for JavaScript adds the CRC32 of an empty body to every URL.
            fields = head.query.map { (name: $0.name.lowercased(), value: $0.value) }.filter {
                $0.name.hasPrefix(prefix) && !settings.contains($0.name) && $0.value != "AAAAAA=="
            }
        }
        guard fields.count <= 1 else {
            throw S3Error(.invalidRequest, "a request may have only one x-amz-checksum- field")
        }
        return try fields.first.map { try BodyChecksum($0.name, declared: $0.value) }
    }

    func add(_ bytes: RawSpan) {
        crc32?.update(bytes)
        crc32c?.update(bytes)
        crc64?.update(bytes)
        md5?.update(bytes)
        sha1?.update(bytes)
        sha256?.update(bytes)
    }

    /// Compares the declared value with that of all added bytes, and returns the field.
    func verify() throws -> HeaderField {
        guard let declared else {
            throw S3Error(.invalidRequest, "the body lacks its announced trailer \(name)")
        }
        let found = finish()
        guard Base64.decode(declared) == found else {
            throw S3Error(
                .badDigest, "the body's \(name) is \(Base64.encode(found)), not as declared")
        }
        return HeaderField(name, Base64.encode(found))
    }

    func finish() -> [UInt8] {
        func bytes(_ number: some FixedWidthInteger) -> [UInt8] {
            (0..<number.bitWidth / 8).reversed().map {
                UInt8(truncatingIfNeeded: number >> (8 * $0))
            }
        }
        if let crc = crc32?.value ?? crc32c?.value { return bytes(crc) }
        if let crc64 { return bytes(crc64.value) }
        if let digest = md5?.finish() { return digest.array }
        if let digest = sha1?.finish() { return digest.array }
        return sha256?.finish().array ?? []
    }
}
