internal import Files
internal import HTTP
internal import XML

/// What the server has verified about a version's content. It is stored among the version's headers,
/// and stays with the content when that is copied.
struct ContentFacts {
    static let algorithmName = "x-amz-checksum-algorithm"
    static let typeName = "x-amz-checksum-type"
    private static let partsName = "cairn-parts"

    /// A field such as `x-amz-checksum-crc32`. A checksum of the parts' checksums ends in their number.
    var checksum: HeaderField?
    /// The sizes of the parts. Empty for content that was put at once.
    var partSizes: [UInt64] = []

    init(checksum: HeaderField?, partSizes: [UInt64] = []) {
        (self.checksum, self.partSizes) = (checksum, partSizes)
    }

    init(of content: FileContent?) {
        for header in content?.headers ?? [] where Self.isFact(header) {
            guard header.name == Self.partsName else {
                checksum = HeaderField(header.name, header.value)
                continue
            }
            for run in header.value.split(separator: ",") {
                let numbers = run.split(separator: "x").compactMap { UInt64($0) }
                guard numbers.count == 2, numbers[0] <= 10_000 else { continue }
                partSizes += repeatElement(numbers[1], count: Int(numbers[0]))
            }
        }
        if partSizes.reduce(0, &+) != content?.byteCount { partSizes = [] }
    }

    static func isFact(_ header: ContentHeader) -> Bool {
        header.name.hasPrefix(BodyChecksum.prefix) || header.name == partsName
    }

    /// The checksum comes first, because the list of uneven parts may not fit.
    func add(to headers: inout [ContentHeader]) {
        headers.append(
            ifTheyFit: checksum.map { [ContentHeader(name: $0.name, value: $0.value)] } ?? [])
        var runs: [(count: Int, size: UInt64)] = []
        for size in partSizes {
            if runs.last?.size == size {
                runs[runs.count - 1].count += 1
            } else {
                runs.append((1, size))
            }
        }
        let list = runs.map { "\($0.count)x\($0.size)" }.joined(separator: ",")
        guard !list.isEmpty, list.utf8.count <= 1 << 10 else { return }
        headers.append(ifTheyFit: [ContentHeader(name: Self.partsName, value: list)])
    }

    var checksumHeaders: [HeaderField] {
        checksum.map { [$0, HeaderField(Self.typeName, checksumType)] } ?? []
    }

    private var checksumType: String {
        checksum?.value.contains("-") == true ? "COMPOSITE" : "FULL_OBJECT"
    }

    func writeChecksum(to xml: inout XMLWriter, withPartCount: Bool = true) {
        guard let checksum else { return }
        let value = withPartCount ? checksum.value : String(checksum.value.prefix { $0 != "-" })
        xml.write(checksum: checksum.name.dropFirst(BodyChecksum.prefix.count), value)
        xml.element("ChecksumType", checksumType)
    }

    /// The bytes of a part. Content whose parts aren't known is one part.
    func range(ofPart number: Int, in byteCount: UInt64) throws -> Range<UInt64> {
        let sizes = partSizes.isEmpty ? [byteCount] : partSizes
        guard (1...sizes.count).contains(number) else {
            throw S3Error(.invalidPart, "the object has the parts 1 to \(sizes.count)")
        }
        let start = sizes[..<(number - 1)].reduce(0, +)
        return start..<start + sizes[number - 1]
    }
}

extension XMLWriter {
    /// Writes an element such as `ChecksumCRC32`.
    mutating func write(checksum algorithm: Substring, _ value: String) {
        let name = "Checksum" + algorithm.uppercased()
        markup("<")
        text(name)
        markup(">")
        text(value)
        markup("</")
        text(name)
        markup(">")
    }
}
