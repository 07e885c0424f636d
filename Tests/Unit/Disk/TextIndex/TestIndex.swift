import TextIndex
import VirtualWorld
import World

/// A store on a simulated disk. Item 1 is the root of each drive.
final class TestIndex {
    static let path = "search/7.db"
    let simulator: Simulator
    let machine: Machine
    private(set) var store: TextIndexStore
    private var language: String

    init(seed: UInt64 = 1, language: String = "english") {
        simulator = Simulator(seed: seed)
        machine = Machine(name: "node", simulator: simulator)
        machine.boot { _ in }
        self.language = language
        store = TextIndexStore(
            files: machine.disk, folder: "search", clock: machine.clock, language: language)
    }

    /// Creates a drive whose texts are the items from 10 on.
    convenience init(_ texts: [String], language: String = "english") throws {
        self.init(language: language)
        try apply(texts.enumerated().flatMap { file(10 + UInt64($0.offset), $0.element) })
    }

    var disk: VirtualDisk { machine.disk }

    func reopen(
        language: String? = nil, clock: (any Clock)? = nil, openCountMax: Int = 32,
        byteCountFreeMin: Int = 0
    ) {
        self.language = language ?? self.language
        store = TextIndexStore(
            files: disk, folder: "search", clock: clock ?? machine.clock, language: self.language,
            openCountMax: openCountMax, byteCountFreeMin: byteCountFreeMin)
    }

    /// The cursor counts the batches.
    func apply(_ changes: [IndexChange], to drive: UInt64 = 7) throws {
        let previous = try store.cursor(of: drive)
        try store.apply(changes, cursor: [(previous?[0] ?? 0) &+ 1], after: previous, to: drive)
    }

    func matches(
        _ text: String, in drive: UInt64 = 7, roots: [UInt64] = [1], excluded: [UInt64] = [],
        hitCountMax: Int = 1000
    ) throws -> DriveMatches {
        try store.search(
            TextQuery(text, language: language), in: drive,
            scope: IndexScope(roots: roots, excluded: excluded), hitCountMax: hitCountMax)
    }

    /// The items that are found, best first.
    func find(_ text: String, roots: [UInt64] = [1], excluded: [UInt64] = []) throws -> [UInt64] {
        try matches(text, roots: roots, excluded: excluded).hits.map(\.item)
    }

    func snippet(_ text: String, of item: UInt64 = 10) throws -> Snippet? {
        try store.snippet(for: TextQuery(text, language: language), item: item, version: 1, in: 7)
    }

    /// Moves the log of drive 7 into its database, and closes it.
    func checkpoint() throws {
        reopen(openCountMax: 1)
        _ = try store.cursor(of: 7)
        try apply([], to: 8)
    }
}

func file(_ id: UInt64, _ text: String, in parent: UInt64 = 1, version: UInt64 = 1) -> [IndexChange]
{
    [
        .put(IndexedItem(id: id, parent: parent, isFolder: false, version: version)),
        .text(item: id, version: version, Array(text.utf8)),
    ]
}

func folder(_ id: UInt64, in parent: UInt64?) -> [IndexChange] {
    [.put(IndexedItem(id: id, parent: parent, isFolder: true))]
}

/// The kind of the error that `body` throws, if any.
func failure<Result>(_ body: () throws -> Result) -> TextIndexError.Kind? {
    do {
        _ = try body()
        return nil
    } catch {
        guard let error = error as? TextIndexError else { preconditionFailure("\(error)") }
        return error.kind
    }
}

extension Snippet {
    var highlighted: [String] {
        highlights.map { String(decoding: Array(text.utf16)[$0], as: UTF16.self) }
    }
}
