internal import Crypto
internal import Files
internal import Identity
internal import VirtualWorld
internal import World

/// The content of a file, as the chunks in which a resumable upload sends it.
struct Sample: Sendable {
    var parts: [[UInt8]]

    /// The capacity of the smallest upload buffer. Streamed uploads cut their chunks there.
    static let blockByteCount = 4_024

    var bytes: [UInt8] { parts.flatMap { $0 } }
    var byteCount: Int { parts.reduce(0) { $0 + $1.count } }
    var hashes: [Digest] { parts.map(Self.hash) }
    var checksum: Digest { Self.hash(bytes) }

    static func hash(_ bytes: [UInt8]) -> Digest { unsafe SHA256.digest(of: bytes.span.bytes) }
}

extension Sample {
    /// Makes a content that shares no chunk with any other.
    init(lengths: [Int], _ random: inout SeededGenerator) {
        parts = lengths.map { length in
            let words = (0...length / 8).map { _ in random.next() }
            return unsafe words.withUnsafeBytes { unsafe Array($0.prefix(length)) }
        }
    }
}

extension StoryUser {
    /// Draws a new content with several chunks, which is too large to be stored inline.
    func drawUniqueSample() -> Sample {
        let (count, isAligned) = (Int.random(in: 2...7, using: &random), random.chance(0.4))
        let lengths = (0..<count).map { _ in
            isAligned ? Sample.blockByteCount : Int.random(in: 160...5_000, using: &random)
        }
        return Sample(lengths: lengths, &random)
    }

    /// Draws a content. Sizes at the limits, repeated chunks and known chunks are common.
    func drawSample() -> Sample {
        var sample: Sample
        switch Int.random(in: 0..<10, using: &random) {
        case 0..<2: sample = Sample(lengths: [Int.random(in: 20...300, using: &random)], &random)
        case 2..<4:
            let block = Sample.blockByteCount
            let edges = [[], [300], [301], [block - 1], [block], [block, 1], [block, block]]
            sample = Sample(lengths: edges.randomElement(using: &random) ?? [], &random)
        case 4..<6: sample = samples.randomElement(using: &random) ?? drawUniqueSample()
        default:
            sample = drawUniqueSample()
            let known = sample.parts + (samples.last?.parts.filter { $0.count >= 20 } ?? [])
            for place in sample.parts.indices where random.chance(0.2) {
                sample.parts[place] = known.randomElement(using: &random) ?? []
            }
        }
        samples = samples.suffix(11) + [sample]
        return sample
    }
}

/// Something that happens in the middle of a request. It happens once, however many attempts reach
/// it, and it survives their gateways.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class Interruption: @unchecked Sendable {
    private let user: StoryUser
    private let action: @Sendable () async throws -> Void
    private var task: Task<Void, any Error>?

    init(of user: StoryUser, _ action: @escaping @Sendable () async throws -> Void) {
        self.user = user
        self.action = action
    }

    func begin() {
        guard task == nil else { return }
        task = Task(executorPreference: user.lane) { [action] in try await action() }
    }

    /// Begins the action if necessary, and waits for its end.
    func happen() async {
        begin()
        _ = await task?.result
    }

    /// Waits for the action if it has begun, and throws its error.
    func finish() async throws { try await task?.value }
}

/// A request body that can be interrupted, or break off, before the byte at `offset`.
final class StoryBody: ByteSource {
    private let source: InMemoryByteSource
    private let interruption: Interruption?
    private let isBroken: Bool
    private var byteCountAhead: Int

    static let broken = ServiceError(.invalid, "broken_body", "the connection was closed")

    init(_ bytes: [UInt8], at offset: Int, _ interruption: Interruption?, isBroken: Bool = false) {
        source = InMemoryByteSource(bytes)
        self.interruption = interruption
        self.isBroken = isBroken
        byteCountAhead = offset
    }

    nonisolated(nonsending) func read(into buffer: AlignedBuffer) async throws {
        byteCountAhead -= buffer.byteCountFree
        if byteCountAhead < 0 {
            await interruption?.happen()
            if isBroken { throw Self.broken }
        }
        try await source.read(into: buffer)
    }
}
