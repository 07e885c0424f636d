internal import Crypto
internal import Identity
internal import KeyValue
internal import Schema

/// What a client knows: a position in the feed of each drive that it follows.
///
/// 1. A sequence alone would mean another position after a rollback of the cluster, and the client
///    would skip changes. So a position has the time of its change, which the shard compares. The
///    cursor's text begins with the cluster's epoch, which a restore renews.
/// 2. Shares also begin and end without a change in any feed: they expire, and accounts join and
///    leave groups. So the cursor remembers what was shared, to be compared with the current shares.
/// 3. The text is shorter than 5 kB, so that it passes through proxies as part of a URL.
/// 4. Positions have a fixed width, so that the length tells nothing about a drive's activity.
struct FeedCursor {
    /// The items of one drive that are shared with the caller (invariant 2).
    enum Shares: Equatable {
        /// The ids of the shared items, in ascending order.
        case listed([UInt64])
        /// A hash of the shared items' ids, if there are too many to list in the cursor.
        case digest(UInt64)

        init(digestOf numbers: [UInt64]) {
            let bytes: [UInt8] = numbers.reduce(into: []) { $0.append(fixed: $1) }
            let hash = unsafe SHA256.digest(of: bytes.span.bytes)
            self = .digest((0..<8).reduce(0) { $0 << 8 | UInt64(hash.bytes[$1]) })
        }

        var numbers: [UInt64] {
            if case .listed(let numbers) = self { numbers } else { [] }
        }

        func matches(_ current: [UInt64]) -> Bool {
            self == .listed(current) || self == Shares(digestOf: current)
        }
    }

    struct Entry {
        let drive: DriveID
        var position: FeedPosition
        var shares = Shares.listed([])
    }

    /// The first entry is the caller's own drive, or the one drive that the client has asked for.
    var entries: [Entry]

    // These limits keep the cursor's text under 5 kB, so that it fits in a URL (invariant 3).
    static let sharedDriveCountMax = 64
    private static let listedCountMax = 128
    private static let digestMark: UInt8 = 255

    /// Whether the cursor has space to list this many shared items for the drive at index `place`.
    func canList(_ count: Int, at place: Int, _ settings: Files.Settings) -> Bool {
        let total = entries.reduce(0) { $0 + $1.shares.numbers.count }
        let others = total - entries[place].shares.numbers.count
        return count <= settings.listedShareCountMax && others + count <= Self.listedCountMax
    }

    mutating func remember(_ numbers: [UInt64], at place: Int, _ settings: Files.Settings) {
        entries[place].shares =
            canList(numbers.count, at: place, settings)
            ? .listed(numbers) : Shares(digestOf: numbers)
    }

    fileprivate var bytes: [UInt8] {
        var bytes: [UInt8] = []
        for entry in entries {
            bytes.append(fixed: entry.drive.rawValue)
            bytes.append(fixed: entry.position.sequence)
            bytes.append(fixed: entry.position.time ?? 0)
            switch entry.shares {
            case .listed(let numbers):
                bytes.append(UInt8(numbers.count))
                for number in numbers { bytes.append(fixed: number) }
            case .digest(let digest):
                bytes.append(Self.digestMark)
                bytes.append(fixed: digest)
            }
        }
        return bytes
    }
}

extension FeedCursor {
    fileprivate init(_ bytes: [UInt8]) throws {
        var reader = KeyReader(bytes[...])
        func number() throws -> UInt64 {
            guard let number = reader.fixed() else { throw DriveError(code: .cursorInvalid) }
            return number
        }
        entries = []
        repeat {
            let (drive, sequence, time) = (try number(), try number(), try number())
            guard let count = reader.byte() else { throw DriveError(code: .cursorInvalid) }
            let shares: Shares =
                count == Self.digestMark
                ? .digest(try number()) : .listed(try (0..<count).map { _ in try number() })
            let position = FeedPosition(sequence: sequence, time: time == 0 ? nil : time)
            entries.append(
                Entry(drive: DriveID(rawValue: drive), position: position, shares: shares))
        } while !reader.isAtEnd
    }
}

extension Files {
    /// Encodes a cursor as text. `drive` is nil for the combined feed of the caller's own drive and
    /// all items shared with the caller.
    func text(of cursor: FeedCursor, drive: DriveID?, for caller: Caller) async throws -> String {
        let sealed = try await self.cursor(at: cursor.bytes, in: Self.feedScope(drive, caller))
        return try await withHistory(sealed ?? "")
    }

    func feedCursor(_ text: String, drive: DriveID?, for caller: Caller) async throws -> FeedCursor
    {
        try FeedCursor(
            await position(of: withoutHistory(text), in: Self.feedScope(drive, caller)) ?? [])
    }

    private static func feedScope(_ drive: DriveID?, _ caller: Caller) -> CursorScope {
        CursorScope("changes", [drive?.description ?? "all"], for: caller)
    }

    /// Identifies the cluster's history. A restore changes the epoch, and a rollback may lose the
    /// key that encrypts cursors. Both must give the error `rewound`, so this value is in the
    /// cursor's unencrypted part.
    private func history() async throws -> UInt64 {
        try await authenticator.sealer().fingerprint ^ epoch
    }

    func withHistory(_ text: String) async throws -> String {
        "\(String(try await history(), radix: 16)).\(text)"
    }

    func withoutHistory(_ text: String) async throws -> String {
        let parts = text.split(separator: ".")
        guard parts.count == 2, let written = UInt64(parts[0], radix: 16) else {
            throw DriveError(code: .cursorInvalid)
        }
        guard try await history() == written else { throw DriveError(code: .rewound) }
        return String(parts[1])
    }
}
