internal import Coding
internal import Crypto
package import Placement
package import World

/// Erasure-codes a chunk into fragments, and decodes it from them. Both take about a millisecond
/// for each megabyte, so they don't belong on an event loop.
///
/// A fragment is a `ChunkBuffer` with the chunk's `id` and this content:
///
///      0              4                    8          64
///      +--------------+--------------------+----------+------
///      | chunk length | `PieceKind.number` | 0        | part
///      | u32          | u32                | 56 bytes |
///      +--------------+--------------------+----------+------
///
/// The data fragments hold consecutive parts of the chunk, padded with zeros to equal multiples of
/// 64 bytes. Every node computes the same bytes, so fragments from different encoders fit together.
package enum Fragments {
    package static let headerByteCount = 64
    private static let alignment = 64

    /// The size of each fragment of a chunk, without its header.
    package static func partByteCount(ofChunk byteCount: Int, _ code: ErasureCode) -> Int {
        let stripe = code.dataCount * alignment
        return (byteCount + stripe - 1) / stripe * alignment
    }

    /// Returns nil if the fragment is malformed.
    package static func chunkByteCount(of fragment: ChunkBuffer) -> Int? {
        header(of: fragment)?.chunkByteCount
    }

    /// Returns nil if the fragment is malformed.
    package static func kind(of fragment: ChunkBuffer) -> PieceKind? { header(of: fragment)?.kind }

    /// Reads only the header, with which `bytes` must begin. Returns nil if it is malformed.
    package static func chunkByteCount(inHeader bytes: RawSpan) -> Int? {
        guard bytes.byteCount >= headerByteCount else { return nil }
        let byteCount = Int(bytes.uint32(at: 0))
        return 1...ChunkBuffer.byteCountMax ~= byteCount ? byteCount : nil
    }

    private static func header(of fragment: ChunkBuffer) -> (chunkByteCount: Int, kind: PieceKind)?
    {
        guard fragment.byteCount >= headerByteCount else { return nil }
        let (byteCount, number) = fragment.withBytes { (Int($0.uint32(at: 0)), $0.uint32(at: 4)) }
        guard let kind = PieceKind(number: number), case .fragment(let code, _) = kind,
            byteCount <= ChunkBuffer.byteCountMax,
            fragment.byteCount == headerByteCount + partByteCount(ofChunk: byteCount, code)
        else { return nil }
        return (byteCount, kind)
    }

    /// Returns all fragments of a chunk, frozen and in the order of their indexes. The caller must
    /// have checked the chunk's hash.
    package static func encode(
        _ chunk: ChunkBuffer, _ code: ErasureCode,
        into makeBuffer: (_ capacity: Int) -> AlignedBuffer = { AlignedBuffer(capacity: $0) }
    ) -> [ChunkBuffer] {
        let size = partByteCount(ofChunk: chunk.byteCount, code)
        var fragments: [ChunkBuffer] = []
        for (index, kind) in code.kinds.enumerated() {
            let capacity = ChunkBuffer.capacity(for: headerByteCount + size)
            let fragment = ChunkBuffer(chunk.id, in: makeBuffer(capacity))
            fragment.appendZeros(byteCount: headerByteCount) { bytes, start in
                bytes.store(UInt32(chunk.byteCount), at: start)
                bytes.store(kind.number, at: start + 4)
            }
            if index < code.dataCount {
                let range = (index * size..<(index + 1) * size).clamped(to: 0..<chunk.byteCount)
                _ = chunk.withBytes { fragment.append($0.extracting(range)) }
                fragment.appendZeros(byteCount: size - range.count)
            } else {
                let data = Array(fragments.enumerated().prefix(code.dataCount))
                appendPart(index, byteCount: size, from: data, to: fragment)
            }
            fragment.lastUse = chunk.lastUse
            fragment.freeze()
            fragments.append(fragment)
        }
        // A wrong parity would otherwise stay unnoticed until the chunk depends on it.
        let sources = Array(fragments.enumerated().dropFirst(ErasureCode.parityCount))
        precondition(
            join(sources, byteCount: chunk.byteCount, into: makeBuffer).checksum == chunk.checksum,
            "new fragments don't decode to their chunk; test this machine's memory")
        return fragments
    }

    /// Returns the chunk, or nil unless some of the fragments give bytes that match its hash. The
    /// keys are the fragments' indexes.
    package static func decode(
        _ fragments: [Int: ChunkBuffer], _ code: ErasureCode,
        into makeBuffer: (_ capacity: Int) -> AlignedBuffer = { AlignedBuffer(capacity: $0) }
    ) -> ChunkBuffer? {
        let usable: [Source] = code.kinds.enumerated().compactMap { index, expected in
            fragments[index].flatMap { kind(of: $0) == expected ? (index, $0) : nil }
        }
        // The first subset has the most data fragments, and so is the cheapest.
        for subset in 0..<1 << usable.count where subset.nonzeroBitCount == code.dataCount {
            let sources = usable.indices.filter { subset >> $0 & 1 == 1 }.map { usable[$0] }
            guard let byteCount = chunkByteCount(of: sources[0].element),
                sources.allSatisfy({ chunkByteCount(of: $0.element) == byteCount })
            else { continue }
            let chunk = join(sources, byteCount: byteCount, into: makeBuffer)
            guard chunk.matchesHash else { continue }
            chunk.lastUse = usable.compactMap(\.element.lastUse).max()
            return chunk
        }
        return nil
    }

    /// A fragment and its index.
    private typealias Source = (offset: Int, element: ChunkBuffer)

    private static func join(
        _ sources: [Source], byteCount: Int, into makeBuffer: (Int) -> AlignedBuffer
    ) -> ChunkBuffer {
        let first = sources[0].element
        let chunk = ChunkBuffer(first.id, in: makeBuffer(ChunkBuffer.capacity(for: byteCount)))
        for index in sources.indices where chunk.byteCount < byteCount {
            let count = min(first.byteCount - headerByteCount, byteCount - chunk.byteCount)
            appendPart(index, byteCount: count, from: sources, to: chunk)
        }
        return chunk
    }

    /// Appends the first `byteCount` bytes of a part.
    private static func appendPart(
        _ index: Int, byteCount: Int, from sources: [Source], to output: ChunkBuffer
    ) {
        let range = headerByteCount..<headerByteCount + byteCount
        if let source = sources.first(where: { $0.offset == index }) {
            _ = source.element.withBytes { output.append($0.extracting(range)) }
            return
        }
        let factors = ReedSolomon(dataCount: sources.count, parityCount: ErasureCode.parityCount)
            .factors(of: index, from: sources.map(\.offset))
        output.appendZeros(byteCount: byteCount) { sum, start in
            for (source, factor) in zip(sources, factors) {
                source.element.withBytes {
                    ReedSolomon.add($0.extracting(range), times: factor, to: &sum, at: start)
                }
            }
        }
    }
}
