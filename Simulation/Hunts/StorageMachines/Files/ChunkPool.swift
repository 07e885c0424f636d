internal import Crypto
internal import VirtualWorld

/// The chunks that the files of one run consist of.
struct ChunkPool {
    private(set) var contents: [Digest: [UInt8]] = [:]
    private(set) var names: [Digest] = []
    /// Chunks that share a few partitions, so that a partition's list has several pages.
    private(set) var crowded: [Digest] = []

    /// Short contents in the first and last partitions, and where the first byte of a hash changes.
    private static let crowdedContents: [[UInt8]] = {
        var found: [[UInt8]] = []
        var number: UInt32 = 0
        while found.count < 40 {
            number += 1
            let bytes = Array("chunk \(number)".utf8)
            let partition = hash(of: bytes).partitionNumber
            if partition < 2 || partition == 15 || partition == 16 || partition == 4_095 {
                found.append(bytes)
            }
        }
        return found
    }()

    init(using random: inout SeededGenerator) {
        // With few distinct chunks, each is saved again before garbage collection deletes it.
        for _ in 0..<Int.random(in: random.chance(0.4) ? 10...60 : 100...200, using: &random) {
            let word = Array("\(random.next()) ".utf8)
            let byteCount = Int.random(
                in: 1...(random.chance(0.1) ? 13_000 : 6_000), using: &random)
            var bytes = word
            while bytes.count < byteCount { bytes += bytes + [UInt8(bytes.count % 251)] }
            add(Array(bytes.prefix(byteCount)))
        }
        if random.chance(0.7) { crowded = Self.crowdedContents.map { add($0) } }
        names = contents.keys.sorted()
    }

    static func hash(of bytes: [UInt8]) -> Digest { unsafe SHA256.digest(of: bytes.span.bytes) }

    @discardableResult private mutating func add(_ bytes: [UInt8]) -> Digest {
        let id = Self.hash(of: bytes)
        contents[id] = bytes
        return id
    }

    subscript(id: Digest) -> [UInt8] { contents[id] ?? [] }

    func draw(using random: inout SeededGenerator) -> Digest {
        let names = !crowded.isEmpty && random.chance(0.3) ? crowded : names
        return names[Int.random(in: names.indices, using: &random)]
    }
}
