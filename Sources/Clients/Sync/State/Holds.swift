internal import Reconcile

/// The local items that stay on this device until the user decides about them.
///
/// A hold names a place and not a file, so it outlasts an editor that replaces the file.
struct Holds: Equatable {
    enum Cause: UInt8 {
        /// The item was ignored until a change came from the server.
        case ignored
        /// The user may not upload the item.
        case refused
        /// A rejoin has found that the server has deleted or moved the item.
        case removed
        /// The item may have been hidden from people who can read its folder.
        case doubtful
    }

    struct Hold: Equatable {
        /// Lets the hold follow the moves of the folders above the item.
        var folder: FileIdentity
        /// The names as they are on disk. The path finds the item if the folder's identity changes.
        var path: String
        var cause = Cause.ignored
        var reason = "it was ignored until a change came from the server"

        var names: [String] {
            path.utf8.split(separator: UInt8(ascii: "/")).map {
                String(decoding: $0, as: UTF8.self)
            }
        }
    }

    let all: [Hold]
    // Strings are equal if they are equal in NFC, so these also find normalized names.
    private let paths: Set<String>
    private var names: [FileIdentity: Set<String>] = [:]
    private var rawNames: [FileIdentity: Set<[UInt8]>] = [:]

    init(_ all: [Hold] = []) {
        self.all = all
        paths = Set(all.map(\.path))
        for hold in all {
            let name = hold.names.last ?? ""
            names[hold.folder, default: []].insert(name)
            rawNames[hold.folder, default: []].insert(Array(name.utf8))
        }
    }

    var isEmpty: Bool { all.isEmpty }

    func contains(_ path: String, named name: String, in folder: FileIdentity?) -> Bool {
        !isEmpty && (paths.contains(path) || folder.flatMap { names[$0]?.contains(name) } == true)
    }

    /// Whether a hold has the entry's name in the same Unicode form.
    func hasExactName(of entry: ScannedEntry, in folder: FileIdentity) -> Bool {
        rawNames[folder]?.contains(entry.rawName ?? Array(entry.place.name.utf8)) == true
    }

    static func == (left: Holds, right: Holds) -> Bool { left.all == right.all }
}

extension Holds.Hold: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(
            folder: reader.take(), path: reader.take(), cause: reader.takeCase(),
            reason: reader.take())
        guard !names.isEmpty, names.allSatisfy({ FolderPath.isValid(name: $0.utf8) }) else {
            throw StateError.malformed
        }
    }

    func write(to writer: inout StateWriter) {
        writer.put(folder)
        writer.put(path)
        writer.put(number: UInt64(cause.rawValue))
        writer.put(reason)
    }
}
