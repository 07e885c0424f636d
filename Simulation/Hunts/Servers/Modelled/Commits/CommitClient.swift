internal import Crypto
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Sends random commits to the team's folder, repeats them, and closes them while they run.
///
/// 1. A change with a defect is refused, and so are the changes that are joined to it.
/// 2. An applied change has taken effect once, with exactly its state and its bytes.
/// 3. Each chunk of an applied change has two replicas when the commit is answered.
/// 4. A refused change never takes effect.
/// 5. All answers for one key are equal, and other changes with that key are refused.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class CommitClient: @unchecked Sendable {
    private struct Commit: Sendable {
        let changes: [DrawnChange]
        let key: String
        let cursor: String
        /// The drive's step, and the number of rollbacks, before the first attempt.
        let since: UInt64
        let setBackCount: Int
    }

    let account: UInt64
    let team: TeamFolder
    var random: SeededGenerator
    /// Counts keys, names and modification times, so that each is unique.
    var count: UInt64 = 0
    var isQuotaLow = false
    /// The probabilities that the seed has drawn for a defect and for a joined change.
    let defectRate: Double
    let joinRate: Double
    private var cursor: String?

    init(_ account: UInt64, in team: TeamFolder) {
        (self.account, self.team) = (account, team)
        random = team.simulator.draws(for: "commit client \(account)")
        defectRate = [0.05, 0.15, 0.3].randomElement(using: &random)!
        joinRate = [0.1, 0.4].randomElement(using: &random)!
    }

    func run() async {
        while team.isWorking {
            do {
                switch Int.random(in: 0..<100, using: &random) {
                case 0..<35 where account == team.owner: try await interfere()
                case 35..<41 where account == team.owner: try await trashUnseenItem()
                case 41..<46: try await sendInvalidRequest()
                default: _ = try await commit(drawChanges(), at: knownCursor())
                }
            } catch {
                cursor = nil
            }
            team.actionCount += 1
            await team.rest(count: 1, random.duration(in: .zero...(.milliseconds(2))))
        }
    }

    func call<Answer: Sendable>(
        key: String? = nil, _ request: @escaping TeamFolder.Request<Answer>
    ) async throws -> Answer {
        try await team.call(as: account, key: key, request)
    }

    func knownCursor(isFresh: Bool = false) async throws -> String {
        if let cursor, !isFresh, random.chance(0.7) { return cursor }
        let fresh = try await call { [root = team.root] in
            try await $0.files.subtree(of: root, limit: 1, for: $1).cursor
        }
        cursor = fresh
        return fresh
    }

    /// Sends a commit until it has outcomes. Returns nil if it was closed before it arrived.
    func commit(_ changes: [DrawnChange], at cursor: String) async throws -> [CommitOutcome]? {
        count += 1
        let commit = Commit(
            changes: changes, key: "commit \(count)", cursor: cursor, since: team.shards.step,
            setBackCount: team.setBackCount)
        if random.chance(0.25) { race(with: commit) }
        var (outcomes, attempt): ([CommitOutcome]?, Int) = (nil, 0)
        while true {
            attempt += 1
            do {
                let closes = attempt > 1 && random.chance(0.4)
                outcomes = try await closes ? close(commit) : send(commit)
                break
            } catch {
                guard attempt < 4, ServiceError(error)?.isTransient != false else { throw error }
            }
        }
        check(outcomes, of: commit)
        if let outcomes, random.chance(0.2) { try await repeatKey(of: commit, expecting: outcomes) }
        return outcomes
    }

    private func send(_ commit: Commit, _ changes: [DrawnChange]? = nil) async throws
        -> [CommitOutcome]
    {
        let changes = (changes ?? commit.changes).map(\.conditional)
        return try await call(key: commit.key) { [root = team.root] in
            try await $0.files.commit(changes, in: root, cursor: commit.cursor, for: $1)
        }
    }

    private func close(_ commit: Commit) async throws -> [CommitOutcome]? {
        try await call(key: commit.key) { [root = team.root] in
            try await $0.files.closeCommit(in: root, cursor: commit.cursor, for: $1)
        }
    }

    /// Closes or repeats a commit before, between or after its parts, as a restarted device does.
    private func race(with commit: Commit) {
        let (delay, closes) = (random.duration(in: .zero...(.milliseconds(3))), random.chance(0.5))
        Task(executorPreference: team.lane) { [self] in
            await team.lane.sleep(delay)
            do { check(try await closes ? close(commit) : send(commit), of: commit) } catch {}
        }
    }

    /// Checks invariant 5.
    private func repeatKey(of commit: Commit, expecting first: [CommitOutcome]) async throws {
        var other = commit.changes
        let isOther = random.chance(0.3)
        if isOther { other[0].isJoined.toggle() }
        let closes = !isOther && random.chance(0.5)
        let second = try await closes ? close(commit) ?? [] : send(commit, other)
        guard commit.setBackCount == team.setBackCount else { return }
        // A digest is lost with its version.
        func summary(_ outcomes: [CommitOutcome]) -> [[UInt64]?] {
            outcomes.map {
                guard case .success(let item) = $0 else { return nil }
                return item.map { [$0.id.number, $0.revision, $0.version] } ?? []
            }
        }
        let expected = summary(first).map { isOther ? nil : $0 }
        let isUnknown = closes && second.isEmpty && expected.allSatisfy { $0 == nil }
        if summary(second) != expected, !isUnknown {
            team.fail(account, "\(commit.key) got \(first), and then \(second)")
        }
    }

    // MARK: Checks

    private func check(_ outcomes: [CommitOutcome]?, of commit: Commit) {
        team.simulator.annotate("team: \(commit.key): \(commit.changes): \(outcomes ?? [])")
        guard commit.setBackCount == team.setBackCount else { return }
        let closed = ServiceError(.unavailable, "commit_closed", "the commit has never arrived")
        let outcomes = outcomes ?? commit.changes.map { _ in .failure(closed) }
        guard outcomes.count == commit.changes.count else {
            return team.fail(account, "\(commit.key) has \(outcomes.count) outcomes")
        }
        let states = team.states(since: commit.since)
        var group = 0..<0
        for (index, change) in commit.changes.enumerated() {
            if index == group.upperBound {
                group =
                    index..<(index + 1
                    + commit.changes[(index + 1)...].prefix(while: \.isJoined).count)
            }
            let defect = commit.changes[group].compactMap(\.defect).first
            var flaw: String?
            switch outcomes[index] {
            case .failure(let reason):
                if let state = change.state { team.refusedTimes.insert(state.modified) }
                if defect == nil, ["checksum_mismatch", "chunks_missing"].contains(reason.code) {
                    flaw = "is refused without a cause: \(reason)"
                }
            case .success(let item):
                let isPartial = outcomes[group].contains {
                    if case .failure = $0 { true } else { false }
                }
                flaw =
                    defect.map { "is applied in spite of \($0)" }
                    ?? (isPartial ? "is applied without its group" : nil)
                    ?? self.flaw(of: change, appliedAs: item, states, isAlone: outcomes.count == 1)
            }
            if let flaw { team.fail(account, "in \(commit.key), \(change) \(flaw)") }
        }
        if let latest = states.first { team.checkRefusals(in: latest) }
    }

    /// Checks invariants 2 and 3.
    private func flaw(
        of change: DrawnChange, appliedAs item: SyncedItem?, _ states: [Model], isAlone: Bool
    )
        -> String?
    {
        guard let state = change.state else {
            let number = change.item?.number ?? 0
            return item == nil && states.contains { $0.way(up: number).last != 1 }
                ? nil : "leaves its item where it was"
        }
        guard let item, state.describes(item), change.revision == nil || item.id == change.item,
            item.id != team.secrets[team.owner]?.id
        else { return "results in \(String(describing: item))" }
        guard let bytes = change.bytes else { return nil }
        var saved: [[UInt64]: Model.ModelFileVersion] = [:]
        for model in states {
            for (number, file) in [model.items, model.deleted].joined() {
                for version in file.versions where version.modified == state.modified {
                    saved[[number, version.number]] = version
                }
            }
        }
        guard saved.count == 1, let version = saved[[item.id.number, item.version]] else {
            return "is reported as version \(item.version), and saved \(saved.count) times"
        }
        let checksum = unsafe SHA256.digest(of: bytes.span.bytes).fixed
        guard team.bytes(of: version) == bytes, item.byteCount == bytes.count,
            version.checksum ?? checksum == checksum
        else { return "is saved with other bytes, or with a wrong checksum" }
        let view = states.first.map { FolderView(of: 1, in: $0, as: Actor(user: team.owner)) }
        // The gateway gives up on a digest beyond its budget, or if the version is hidden by now.
        let mayLackDigest = !isAlone || states.contains { isHidden(item, $0) }
        guard
            item.digest?.fixed == version.digest
                || mayLackDigest && item.digest == Digest(bytes: .init { _ in 0 })
        else { return "is reported with a wrong digest" }
        guard view?.version(item.version, of: item.id.number) != nil else { return nil }
        return team.office.cluster.replicasFlaw(of: version.chunks)
    }

    private func isHidden(_ item: SyncedItem, _ model: Model) -> Bool {
        model.changes.count >= item.revision
            && FolderView(of: 1, in: model, as: Actor(user: account))
                .version(item.version, of: item.id.number) == nil
    }
}
