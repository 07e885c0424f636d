/// Remembers what users wrote, line by line. Binary files and the targets of symbolic links count
/// as lines too, and the random users never write the same new line twice.
///
/// 1. A line is owed from when it is first written until any user deletes or overwrites a file that
///    holds it. That user had the line, because it was in their folder.
/// 2. A content is whole if a user wrote it, or if it could be a merge of such contents.
struct Ledger {
    typealias Line = ArraySlice<UInt8>

    private(set) var owed: Set<Line> = []
    private(set) var mergeCount = 0
    /// The contents that users have swapped with others.
    private(set) var swapped: Set<[UInt8]> = []
    /// The contents that swaps have taken from each path since the devices last converged.
    var swappedAway: [String: [(device: String, bytes: [UInt8])]] = [:]
    private var lines: Set<Line> = []
    private var repeatedLines: Set<Line> = []
    /// The last lines of the texts from which a user has removed the end. A merge may end there too.
    private var shortenedEnds: Set<Line> = []
    private var contents: Set<[UInt8]> = []

    static func lines(of bytes: [UInt8]) -> [Line] { bytes.split(separator: UInt8(ascii: "\n")) }

    static func lines(in items: FolderSnapshot) -> Set<Line> {
        Set(items.values.flatMap { lines(of: $0.bytes) })
    }

    mutating func record(_ new: [UInt8]?, replacing old: [UInt8]) {
        var written: Set<Line> = []
        for line in Self.lines(of: new ?? []) {
            if !written.insert(line).inserted { repeatedLines.insert(line) }
            if lines.insert(line).inserted {
                owed.insert(line)
            } else if !old.isEmpty, !Self.lines(of: old).contains(line) {
                // Two users have added this line, and a merge may keep both, as git's would.
                repeatedLines.insert(line)
            }
        }
        for line in Self.lines(of: old) where !written.contains(line) { owed.remove(line) }
        // An old content in a new file may take the name of a longer one that was just deleted.
        if let new, !contents.insert(new).inserted, old.isEmpty, let end = Self.lines(of: new).last
        {
            shortenedEnds.insert(end)
        }
        noteEnd(of: new ?? [], replacing: old)
    }

    /// To the engine, a swap of two files is an edit of each.
    mutating func recordSwap(of files: [(path: String, bytes: [UInt8])], by device: String) {
        let (first, second) = (files[0].bytes, files[1].bytes)
        for (file, arriving) in zip(files, [second, first]) {
            // This swap undoes another user's. The file then looks unchanged to that user's engine,
            // which may overwrite it.
            if swappedAway[file.path]?.contains(where: { $0 != device && $1 == arriving }) == true {
                record(nil, replacing: arriving)
            }
            swappedAway[file.path, default: []].append((device, file.bytes))
        }
        swapped.formUnion([first, second])
        noteEnd(of: first, replacing: second)
        noteEnd(of: second, replacing: first)
    }

    private mutating func noteEnd(of new: [UInt8], replacing old: [UInt8]) {
        if let end = Self.lines(of: new).last, Self.lines(of: old).dropLast().contains(end) {
            shortenedEnds.insert(end)
        }
    }

    /// Makes the beginnings of a content that is being saved count as partial.
    mutating func announce(_ bytes: [UInt8]) { contents.insert(bytes) }

    /// Gives up the lines that a disaster has destroyed.
    mutating func writeOff(allBut surviving: Set<Line>) {
        owed.formIntersection(surviving)
    }

    mutating func isWhole(_ bytes: [UInt8]) -> Bool {
        if contents.contains(bytes) { return true }
        let merged = Self.lines(of: bytes)
        let unique = merged.filter { !repeatedLines.contains($0) }
        guard !bytes.contains(0), merged.allSatisfy(lines.contains),
            Set(unique).count == unique.count,
            bytes.last == UInt8(ascii: "\n") && merged.last.map(shortenedEnds.contains) == true
                || !contents.contains(where: { $0.starts(with: bytes) })
        else { return false }
        contents.insert(bytes)
        mergeCount += 1
        return true
    }
}

/// A short form of a content for a run's history. It leaves out the filler of generated files.
func summary(of bytes: [UInt8]) -> String {
    let all = Ledger.lines(of: bytes)
    let written = all.filter { $0.first != UInt8(ascii: ".") }
    let lines = (written.isEmpty ? all : written).prefix(12)
        .map { String(decoding: $0.prefix(24).map { $0 < 32 ? 94 : $0 }, as: UTF8.self) }
    return "[\(lines.joined(separator: " "))]"
}
