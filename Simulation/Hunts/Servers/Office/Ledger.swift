internal import Files
internal import Identity
internal import VirtualWorld
internal import World

// What the people of a run know from the answers that they got. A request without an answer may have
// taken effect, so many facts are only possible.

enum Fact { case no, maybe, yes }

struct Content: Equatable, Sendable {
    let seed: UInt64
    let byteCount: Int

    /// Half of the contents can be compressed.
    var bytes: [UInt8] {
        var generator = SeededGenerator(seed: seed)
        let mask: UInt64 = seed % 2 == 0 ? .max : 0x0101_0101_0101_0101
        let words = (0...byteCount / 8).map { _ in (generator.next() & mask).littleEndian }
        return unsafe words.withUnsafeBytes { unsafe Array($0.prefix(byteCount)) }
    }
}

/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class Person: @unchecked Sendable {
    let name: String
    let id: AccountID
    var token: String?
    var revokedTokens: [String] = []
    var isActive = Fact.yes
    var isInGroup = Fact.no
    var isDeleted = false
    var drive: DriveID { id.drive }
    var password: String { "correct horse \(name)" }

    init(_ name: String, _ id: AccountID) { (self.name, self.id) = (name, id) }
}

/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class KnownFolder: @unchecked Sendable {
    struct Grant {
        var exists = Fact.maybe
        var mayWrite = false
        var share: ShareID?
        var expires: Instant?
        /// The editor who has passed the right on. It ends when that editor loses the own right.
        var giver: Person?
        var endsWithMembership = false
        /// The code, if this is a link.
        var code: String?
    }

    static let group = "group:staff"

    let id: ItemID
    /// The grants by their recipients. A link's key is its code.
    var grants: [String: Grant] = [:]

    /// The folders that may hold this one. There are several if a move got no answer.
    var parents: [KnownFolder]

    init(_ id: ItemID, in parent: KnownFolder?) {
        self.id = id
        parents = parent.map { [$0] } ?? []
    }

    /// This folder, and all that may be above it.
    var lineage: [KnownFolder] { [self] + parents.flatMap(\.lineage) }
}

struct KnownFile {
    enum State: Equatable {
        case live
        case trashed(at: Instant)
        /// The file was deleted, or a change got no answer.
        case unknown
    }

    let name: String
    var id: ItemID
    /// Nil if a move got no answer.
    var folder: KnownFolder?
    var state = State.live
    var version: UInt64
    /// The content of each version that was acknowledged.
    var contents: [UInt64: Content]
    var changed: Instant
    /// The versions that are kept forever.
    var kept: Set<UInt64> = []

    var content: Content? { contents[version] }
}

/// A drive has one change at a time, so its files are known while it isn't busy.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class KnownDrive: @unchecked Sendable {
    struct Version {
        let file: ItemID
        let number: UInt64
        let content: Content
    }

    /// The files at a moment to which the drive can be rewound.
    struct Mark {
        let date: WallTime
        let time: Instant
        let files: [KnownFile]
        let parents: [KnownFolder]
    }

    /// The name of the user or the team.
    let name: String
    let root: KnownFolder
    /// The owner, or the team's manager.
    let keeper: Person
    /// The folders `a`, `b`, `c` and `c/d`. The folder `c` moves between the first two.
    var folders: [KnownFolder] = []
    var files: [KnownFile] = []
    /// The other users who may be managers.
    var managers: Set<String> = []
    /// A team's drive is closed while the team is deleted.
    var isOpen = Fact.yes
    var isMembersOnly = Fact.no
    /// When the administrator began to delete the team.
    var lastOpen = Instant(nanoseconds: 0)
    var holds = ["first": Fact.no, "second": .no]
    /// The versions that the current holds must keep.
    var held: [Version] = []
    var mark: Mark?
    var quota: UInt64?
    var isBusy = false
    /// When the drive's account or team last changed.
    var accountChanged = Instant(nanoseconds: 0)
    /// Counts the changes that have begun.
    var changeCount = 0

    init(_ name: String, _ id: DriveID, keeper: Person) {
        self.name = name
        self.keeper = keeper
        root = KnownFolder(.root(of: id), in: nil)
    }

    var id: DriveID { root.id.drive }
    var isTeam: Bool { id != keeper.id.drive }
    /// Whether the keeper's requests have to succeed.
    var isUsable: Bool { isOpen == .yes && keeper.isActive == .yes }

    var isHeld: Bool { holds.values.contains(.yes) }

    /// Whether any right may let the person into the folder. Nil stands for all folders.
    ///
    /// What a disabled account or a former member of the group has passed on ends only `atRest`.
    func mayAdmit(
        _ person: Person, to folder: KnownFolder?, writing: Bool = false, atRest: Bool = false
    ) -> Bool {
        guard person.isActive != .no, isOpen != .no else { return false }
        if isMembersOnly == .yes,
            self.grants(to: person, on: root, isInGroup: person.isInGroup != .no).isEmpty
        {
            return person === keeper
        }
        let grants = (folder.map { [$0] } ?? folders).flatMap(\.lineage).flatMap { folder in
            self.grants(to: person, on: folder, isInGroup: person.isInGroup != .no).filter {
                grant in
                guard let giver = grant.giver else { return true }
                return !(atRest && giver.isActive == .no)
                    && mayPassOn(giver, folder, isInGroup: !atRest || giver.isInGroup != .no)
            }
        }
        return person === keeper || grants.contains { $0.mayWrite || !writing }
    }

    func mayPassOn(_ person: Person, _ folder: KnownFolder, isInGroup: Bool) -> Bool {
        folder.lineage.flatMap { grants(to: person, on: $0, isInGroup: isInGroup) }.contains(
            where: \.mayWrite)
    }

    private func grants(to person: Person, on folder: KnownFolder, isInGroup: Bool) -> [KnownFolder
        .Grant]
    {
        [folder.grants[person.name], isInGroup ? folder.grants[KnownFolder.group] : nil]
            .compactMap { $0?.exists == .no ? nil : $0 }
    }
}
