internal import Coding
internal import Files
internal import HTTP
internal import XML

/// The checksums that the completion of a multipart upload declares. They are compared with those
/// that were verified when the parts arrived, so no content is read again.
struct PartChecksums {
    /// The polynomials of the CRCs, with their bits reversed.
    private static let polynomials: [String: UInt64] = [
        "crc32": 0xEDB8_8320, "crc32c": 0x82F6_3B78, "crc64nvme": 0x9A6C_9329_AC4B_C9B5,
    ]

    /// The checksums of each listed part, in their stored form.
    private let listed: [[String]]
    private let whole: BodyChecksum?

    init(of head: RequestHead, parts: [XMLElement]) throws {
        whole = try BodyChecksum.declared(by: head)
        listed = parts.map { part in
            part.children.filter { $0.name.local.hasPrefix("Checksum") && !$0.trimmedText.isEmpty }
                .map {
                    "\($0.name.local.dropFirst("Checksum".count).lowercased()):\($0.trimmedText)"
                }
        }
    }

    /// The form in which a part keeps its checksum, such as `crc32:AAAAAA==`.
    static func stored(_ field: HeaderField) -> String {
        "\(field.name.dropFirst(BodyChecksum.prefix.count)):\(field.value)"
    }

    /// `parts` are the stored parts, in the order of the list. `headers` are those of the upload's
    /// start, and become those of the object.
    func verify(_ parts: [UploadPart], _ headers: inout [ContentHeader]) throws {
        for (part, checksums) in zip(parts, listed)
        where checksums.contains(where: { $0 != part.verifiedChecksum }) {
            throw S3Error(
                .invalidPart,
                "part \(part.number) wasn't uploaded with the listed checksum; send it again")
        }
        let type = headers.first { $0.name == ContentFacts.typeName }?.value
        headers.removeAll(where: ContentFacts.isFact)
        let checksum = try checksum(of: parts, isFull: type == "FULL_OBJECT")
        ContentFacts(checksum: checksum, partSizes: parts.map(\.byteCount)).add(to: &headers)
    }

    /// The checksum of the object, if all parts have one of the same kind.
    private func checksum(of parts: [UploadPart], isFull: Bool) throws -> HeaderField? {
        let stated = whole?.name.dropFirst(BodyChecksum.prefix.count)
        let algorithm = String(stated ?? parts.first?.verifiedChecksum?.prefix { $0 != ":" } ?? "")
        let values = parts.compactMap { part in
            part.verifiedChecksum.flatMap {
                $0.hasPrefix(algorithm + ":")
                    ? Base64.decode($0.dropFirst(algorithm.count + 1)) : nil
            }
        }
        guard values.count == parts.count else {
            guard let whole else { return nil }
            throw S3Error(
                .invalidRequest,
                "to have \(whole.name) verified, upload each part with that kind of checksum")
        }
        let hasher = try BodyChecksum(BodyChecksum.prefix + algorithm, declared: nil)
        let joined = values.flatMap { $0 }
        hasher.add(unsafe joined.span.bytes)
        let ofParts = Base64.encode(hasher.finish())
        let composite = "\(ofParts)-\(parts.count)"
        let full = Self.polynomials[algorithm].map {
            Base64.encode(Self.crc(joining: values, of: parts, $0))
        }
        guard let declared = whole?.declared else {
            let usesFull = isFull || algorithm == "crc64nvme"
            return HeaderField(hasher.name, usesFull ? full ?? composite : composite)
        }
        // Clients declare the CRC of the content, or the checksum of the parts' checksums. Not all
        // of them say which, or append the number of parts to the latter.
        guard [ofParts, composite, full].contains(declared) else {
            throw S3Error(
                .badDigest, "the parts don't have the declared \(hasher.name); check their list")
        }
        return HeaderField(hasher.name, declared == full ? declared : composite)
    }

    /// Computes the CRC of the joined parts. Appending n bytes multiplies a CRC by x^(8n), modulo
    /// the polynomial, and adds the CRC of those bytes.
    private static func crc(joining values: [[UInt8]], of parts: [UploadPart], _ polynomial: UInt64)
        -> [UInt8]
    {
        let byteCount = polynomial > UInt32.max ? 8 : 4
        // The highest bit stands for x^0.
        let one: UInt64 = 1 << (8 * byteCount - 1)
        func product(_ left: UInt64, _ right: UInt64) -> UInt64 {
            var (sum, term): (UInt64, UInt64) = (0, right)
            for power in 0..<8 * byteCount {
                if left & (one >> power) != 0 { sum ^= term }
                term = term & 1 == 0 ? term >> 1 : (term >> 1) ^ polynomial
            }
            return sum
        }
        // Element i is x^(8 * 2^i).
        let factors = Array(sequence(first: one >> 8) { product($0, $0) }.prefix(64))
        var crc: UInt64 = 0
        for (value, part) in zip(values, parts) {
            for bit in 0..<64 where (part.byteCount >> bit) & 1 == 1 {
                crc = product(crc, factors[bit])
            }
            crc ^= value.reduce(0) { $0 << 8 | UInt64($1) }
        }
        return (0..<byteCount).reversed().map { UInt8(truncatingIfNeeded: crc >> (8 * $0)) }
    }
}
