internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

/// Follows the team's folder in tiny pages, and fetches ranges of its files.
///
/// 1. A page and a fetched range are right at some moment of their request, for this account.
/// 2. A complete replica equals the folder at the moment of its last page.
/// 3. A long poll without news lasts for its time, and is right at its end.
/// 4. A cursor is refused as rewound only after a rollback.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class FeedClient: @unchecked Sendable {
    private let account: UInt64
    private let team: TeamFolder
    private var random: SeededGenerator
    private var replica: FolderReplica<String, String>
    private var isComplete = false
    /// The first step of the drive at which the current request may take effect.
    private var since: UInt64 = 0
    private var requestCount = 0
    private var setBackCount = 0

    init(_ account: UInt64, in team: TeamFolder) {
        (self.account, self.team) = (account, team)
        random = team.simulator.draws(for: "feed client \(account)")
        replica = FolderReplica(of: team.root.number)
    }

    func run() async {
        let limits = random.chance(0.7) ? [1, 2, 3, 100] : [3, 100]
        while team.isWorking {
            // Only a cursor can reveal a rollback, and a listing isn't covered by one yet.
            if setBackCount != team.setBackCount, !isComplete { replica.takeRefusal(isGone: false) }
            setBackCount = team.setBackCount
            await step(limit: limits.randomElement(using: &random)!)
            if random.chance(isComplete ? 0.8 : 0.1) { _ = await fetch(drawRanges()) }
            if random.chance(0.03) { await sendInvalidRequest() }
            let jitter = random.duration(in: .zero...(.milliseconds(1)))
            if isComplete || random.chance(0.25) {
                // A long pause lets the cursor fall behind the feed.
                await team.rest(count: isComplete && random.chance(0.15) ? 8 : 1, jitter)
            } else {
                await team.lane.sleep(jitter)
            }
        }
    }

    private func step(limit: Int) async {
        var folder = replica.root
        requestCount += 1
        since = team.shards.step
        do {
            switch replica.next {
            case .list(let listed, let page):
                folder = listed
                try await list(listed, from: page, limit)
            case .changes(let cursor): try await readChanges(since: cursor, limit)
            }
        } catch {
            guard let refusal = ServiceError(error), !refusal.isTransient else {
                return await team.lane.sleep(.milliseconds(50))
            }
            let isGone = refusal.code == "folder_gone"
            let isJustified =
                isGone
                ? views(of: folder).contains { $0.isGone }
                : refusal.code == "resync" || refusal.code == "rewound" && team.setBackCount > 0
            if !isJustified { team.fail(account, "folder \(folder) is refused: \(refusal)") }
            if refusal.code == "rewound" { team.office.cluster.count("cursors refused as rewound") }
            replica.takeRefusal(isGone: isGone)
            isComplete = false
            await team.lane.sleep(team.pause)
        }
    }

    private func views(of folder: UInt64) -> [FolderView] {
        team.states(since: since).map { FolderView(of: folder, in: $0, as: Actor(user: account)) }
    }

    private func list(_ folder: UInt64, from position: String?, _ limit: Int) async throws {
        let id = team.id(folder)
        let (states, next, cursor) = try await team.call(as: account) {
            let page = try await $0.files.subtree(of: id, page: position, limit: limit, for: $1)
            return (page.items.map(SyncedState.init), page.nextPage, page.cursor)
        }
        if states.count > limit || !views(of: folder).contains(where: { $0.allows(states) }) {
            team.fail(account, "folder \(folder) is listed with \(states), which was never right")
        }
        replica.take(listed: states, next: next, cursor: cursor)
    }

    private func readChanges(since cursor: String, _ limit: Int) async throws {
        let wait = random.chance(0.5) ? random.duration(in: team.pause...(team.pause * 4)) : .zero
        let isLoggedOut = wait > .zero && random.chance(0.1)
        // The gateway shortens a wait by up to a tenth.
        let (request, end) = (requestCount, team.simulator.time + wait * 0.89)
        let stepAtEnd = MutableBox<UInt64?>(nil)
        team.simulator.schedule(at: end) { [team] in stepAtEnd.value = team.shards.step }
        let page = try await team.call(as: account) { [root = team.root] gateway, caller in
            try await gateway.files.changes(
                below: root, since: cursor, limit: limit, wait: wait, for: caller
            ) {
                if isLoggedOut { throw ServiceError(.unavailable, "unavailable", "logged out") }
                return caller
            }
        }
        if wait > .zero, page.items.isEmpty, page.gone.isEmpty, page.relist.isEmpty {
            guard let step = stepAtEnd.value, !isLoggedOut else {
                return team.fail(account, "poll \(request) ends early, or outlasts its session")
            }
            since = step
        }
        let (states, gone) = (page.items.map(SyncedState.init), page.gone.map(\.number))
        let views = views(of: replica.root).lazy.filter { $0.allows(states, gone: gone) }
        guard let latest = views.first else {
            return team.fail(
                account, "the feed has \(states) without \(gone), which was never right")
        }
        isComplete = replica.take(
            changed: states, gone: gone, relist: page.relist.map(\.number), cursor: page.cursor,
            hasMore: page.hasMore)
        guard isComplete, let difference = latest.difference(from: replica.items),
            views.dropFirst().allSatisfy({ $0.difference(from: replica.items) != nil })
        else { return }
        team.fail(account, "after the last page of the feed, \(difference)")
    }

    // MARK: Fetching

    /// Most ranges are of current versions. Others are of old, future or forbidden ones.
    private func drawRanges() -> [FileRange] {
        let items = team.model?.items ?? [:]
        let files = items.keys.sorted().filter { items[$0]?.kind == .file }
        return (0..<Int.random(in: 1...6, using: &random)).map { _ in
            let number = random.chance(0.95) ? files.randomElement(using: &random) ?? 1 : 1
            let versions = items[number]?.versions ?? []
            let version =
                random.chance(0.7) ? versions.last : versions.randomElement(using: &random)
            let size = version?.byteCount ?? 0
            let start = random.chance(0.4) ? 0 : UInt64.random(in: 0...(size + 1), using: &random)
            let length = random.chance(0.4) ? size : UInt64.random(in: 0...size, using: &random)
            return FileRange(
                file: team.id(number),
                version: random.chance(0.9)
                    ? version?.number ?? 0 : .random(in: 0...3, using: &random),
                range: start..<(start + length))
        }
    }

    /// Checks invariant 1 for each range. Returns whether all of them got a final answer.
    func fetch(_ ranges: [FileRange]) async -> Bool {
        since = team.shards.step
        let found = try? await team.call(as: account) {
            try await $0.files.fetch(ranges, for: $1).results
        }
        guard let found else { return false }
        if found.count != ranges.count { team.fail(account, "a fetch has \(found.count) results") }
        let views = views(of: replica.root)
        var isAnswered = true
        for (range, result) in zip(ranges, found) {
            if case .failure(let error) = result, error.isTransient {
                isAnswered = false
            } else if !views.contains(where: { bytes(of: range, in: $0) == (try? result.get()) }) {
                team.fail(account, "\(range) is fetched as \(result), which was never right")
            }
        }
        return isAnswered
    }

    private func bytes(of range: FileRange, in view: FolderView) -> [UInt8]? {
        view.version(range.version, of: range.file.number).map {
            Array(
                team.bytes(of: $0).dropFirst(Int(range.range.lowerBound)).prefix(range.range.count))
        }
    }

    // MARK: Invalid requests

    private func sendInvalidRequest() async {
        guard case .changes(let cursor) = replica.next, let secret = team.secrets[team.member]
        else { return }
        let (root, choice) = (team.root, Int.random(in: 0..<7, using: &random))
        let nowhere = ItemID.root(of: DriveID(rawValue: team.drive.rawValue + 99))
        let other = team.tokens[account == team.owner ? team.member : team.owner] ?? ""
        let isServed = try? await team.call(as: account) { gateway, caller in
            func fetch(_ files: [ItemID], byteCount: UInt64 = 1) async throws -> Bool {
                let ranges = files.map { FileRange(file: $0, version: 0, range: 0..<byteCount) }
                return try await gateway.files.fetch(ranges, for: caller).results
                    .contains { (try? $0.get()) != nil }
            }
            let files = gateway.files
            switch choice {
            case 0:
                _ = try await files.changes(
                    below: root, since: cursor, for: gateway.running.admit(other))
            case 1:
                _ = try await files.changes(
                    below: .root(of: root.drive), since: cursor, for: caller)
            case 2: _ = try await files.subtree(of: root, page: cursor, for: caller)
            case 3: _ = try await files.subtree(of: nowhere, for: caller)
            case 4: return try await fetch([nowhere])
            case 5: return try await fetch([root, secret.id])
            default: return try await fetch([root], byteCount: 1 << 40)
            }
            return true
        }
        if isServed == true { team.fail(account, "invalid request \(choice) is served") }
    }
}

extension ServiceError {
    /// Whether the request may succeed if it is repeated.
    var isTransient: Bool { [.unavailable, .tooManyRequests, .storageFull].contains(kind) }
}

extension SyncedState {
    init(_ item: SyncedItem) {
        self.init(
            SyncedItemInfo(
                item: item.id.number, parent: item.parent.number, name: item.name,
                kind: item.kind == .folder ? .folder : .file, revision: item.revision,
                modified: item.modified.stored, isWritable: item.isWritable,
                isSymlink: item.kind == .symlink, mode: item.mode, version: item.version,
                byteCount: item.byteCount, digest: item.digest?.fixed, saved: item.saved.stored))
    }
}
