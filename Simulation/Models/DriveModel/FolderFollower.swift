internal import RandomDraws
package import Schema

/// A sync client that follows a random folder of one drive in tiny pages, between the commands of a
/// workload. Each page must be current, and a complete replica must equal the model.
package struct FolderFollower {
    package typealias Ask = (Actor, DriveQueryQuestion) throws -> DriveQueryAnswerAnswer

    private var replica = FolderReplica<FolderCursor, SubtreePosition>(of: 1)
    private var actor: Actor?
    private var draws: SeededRandom

    /// A replica is complete after this many requests, if the drive doesn't change meanwhile.
    private static let requestCountMax = 2_000

    package init(seed: UInt64) { draws = SeededRandom(seed: seed) }

    /// Sends a few requests, or as many as it takes to catch up. Returns a wrong answer, if any.
    package mutating func follow(_ model: Model, at time: UInt64, _ ask: Ask) throws -> String? {
        let isBlind = actor.map { view(of: replica.root, model, $0, time).isGone } ?? true
        if isBlind && draws.chance(50) || draws.chance(1) { choose(in: model, at: time) }
        guard let actor else { return nil }
        let catchesUp = draws.chance(15)
        for _ in 0..<(catchesUp ? Self.requestCountMax : 1 + draws.below(2)) {
            switch try step(model, actor, time, ask) {
            case .continues: continue
            case .rests: return nil
            case .failed(let reason): return "\(actor) follows folder \(replica.root): \(reason)"
            }
        }
        return catchesUp ? "\(actor) never catches up with folder \(replica.root)" : nil
    }

    private enum Progress {
        case continues, rests
        case failed(String)
    }

    /// Prefers a folder that is shared with another user, because rights make most of the work.
    private mutating func choose(in model: Model, at time: UInt64) {
        let folders = model.items.filter { $0.value.kind == .folder }.keys.sorted()
        for _ in 0..<8 {
            let actor = draws.chance(8) ? Actor(user: model.owner) : draws.pick(Workload.others)
            let root = draws.chance(40) ? 1 : draws.pick(folders)
            guard actor.link == nil, !view(of: root, model, actor, time).isGone else { continue }
            (self.actor, replica) = (actor, FolderReplica(of: root))
            return
        }
    }

    private func view(of folder: UInt64, _ model: Model, _ actor: Actor, _ time: UInt64)
        -> FolderView
    {
        FolderView(of: folder, in: model, as: actor, at: time)
    }

    private mutating func step(
        _ model: Model, _ actor: Actor, _ time: UInt64, _ ask: Ask
    ) throws -> Progress {
        let countMax: UInt32 = draws.pick([1, 1, 2, 3, 100])
        var folder = replica.root
        let question: DriveQueryQuestion
        switch replica.next {
        case .list(let listed, let position):
            folder = listed
            question = .subtree(
                SubtreeQuery(folder: listed, countMax: countMax, position: position))
        case .changes(let cursor):
            question = .folderChanges(
                FolderChangesQuery(folder: folder, cursor: cursor, countMax: countMax))
        }
        let (view, answer) = (view(of: folder, model, actor, time), try ask(actor, question))
        switch answer {
        case .subtree(let page):
            let states = page.items.map(SyncedState.init)
            guard states.count <= countMax, view.allows(states) else { break }
            replica.take(listed: states, next: page.position, cursor: page.cursor)
            return .continues
        case .folderChanges(let page):
            let (states, gone) = (page.items.map(SyncedState.init), page.gone.map(\.item))
            guard view.allows(states, gone: gone) else { break }
            let isComplete = replica.take(
                changed: states, gone: gone, relist: page.relist.map(\.item), cursor: page.cursor,
                hasMore: page.cursor.sequence < page.cursor.head.sequence)
            guard isComplete else { return .continues }
            return view.difference(from: replica.items).map(Progress.failed) ?? .rests
        case .refused(let error) where Self.isJustified(error.code, view):
            replica.takeRefusal(isGone: error.code == .folderGone)
            return .rests
        default: break
        }
        return .failed("\(question) got \(answer)")
    }

    private static func isJustified(_ code: DriveErrorCode, _ view: FolderView) -> Bool {
        code == .folderGone ? view.isGone : code == .resync || code == .readLimit
    }
}
