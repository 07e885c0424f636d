internal import Cluster
internal import Drive
internal import Identity
internal import Schema
internal import Synchronization
internal import World

/// Passes the changes of each drive to its listeners on this gateway.
///
/// 1. A drive with few listeners wakes them at once, and each reads the feed itself.
/// 2. A drive with many has *rounds*. One query reads the feed for a batch of listeners, and checks
///    the rights of each. Changes during a round cause one more round.
/// 3. Tokens are confirmed before each query. A listener is woken to read for itself if anything is
///    in doubt, so a failure costs only time.
/// 4. All rounds together wake at most 2,000 listeners a second, because each answers with requests.
final class FeedFanOut: Sendable {
    private struct Member {
        weak var listener: DriveListener?
    }

    private struct Audience {
        let subscription: DriveChangeNotifier.Subscription
        var members: [UInt64: Member] = [:]
    }

    private struct State {
        var audiences: [DriveID: Audience] = [:]
        /// The drives that are in a round, and whether each needs another one.
        var rounds: [DriveID: Bool] = [:]
        var idLast: UInt64 = 0
        var nextRelease = Instant(nanoseconds: 0)
    }

    /// A listener's subscription to a drive, which ends when it is released.
    final class Subscription: Sendable {
        private let end: @Sendable () -> Void
        fileprivate init(end: @escaping @Sendable () -> Void) { self.end = end }
        deinit { end() }
    }

    private static let listenerCountMin = 32
    private static let batchCount = 250
    private static let timePerListener = Duration.microseconds(500)
    private static let timeBetweenRounds = Duration.milliseconds(100)

    private let groups: LocalClient
    private let authenticator: Authenticator
    private let notifier: DriveChangeNotifier
    private let state = Mutex(State())
    private var lane: any Lane { authenticator.admission.watchers.lane }

    init(_ groups: LocalClient, _ authenticator: Authenticator, _ notifier: DriveChangeNotifier) {
        self.groups = groups
        self.authenticator = authenticator
        self.notifier = notifier
    }

    func listenerCount(of drive: DriveID) -> Int {
        state.withLock { $0.audiences[drive]?.members.count ?? 0 }
    }

    func subscribe(_ listener: DriveListener, to drive: DriveID) -> Subscription {
        let id = state.withLock { state in
            if state.audiences[drive] == nil {
                let own = notifier.listen(to: drive.rawValue) { [weak self] in self?.changed(drive)
                }
                state.audiences[drive] = Audience(subscription: own)
            }
            state.idLast += 1
            state.audiences[drive]?.members[state.idLast] = Member(listener: listener)
            return state.idLast
        }
        return Subscription { [self] in
            state.withLock { state in
                state.audiences[drive]?.members[id] = nil
                if state.audiences[drive]?.members.isEmpty == true { state.audiences[drive] = nil }
            }
        }
    }

    /// The listeners in the order of their subscription, so that a simulated run can be repeated.
    private func members(of drive: DriveID) -> [Member] {
        let members = state.withLock { $0.audiences[drive]?.members } ?? [:]
        return members.keys.sorted().compactMap { members[$0] }
    }

    /// Called on the lane that applies commands, so its cost must not grow with the audience.
    private func changed(_ drive: DriveID) {
        guard listenerCount(of: drive) >= Self.listenerCountMin else {
            for member in members(of: drive) { member.listener?.notify(of: drive) }
            return
        }
        guard state.withLock({ $0.rounds.updateValue(true, forKey: drive) }) == nil else { return }
        Task(executorPreference: lane) { [self] in
            while beginRound(of: drive) {
                await runRound(of: drive)
                await lane.sleep(Self.timeBetweenRounds)
            }
        }
    }

    private func beginRound(of drive: DriveID) -> Bool {
        state.withLock { state in
            let isNeeded = state.rounds[drive] == true
            state.rounds[drive] = isNeeded ? false : nil
            return isNeeded
        }
    }

    private func runRound(of drive: DriveID) async {
        let head = await ask(AudienceQuery(), in: drive)?.head
        var rest = members(of: drive)[...]
        while !rest.isEmpty {
            var unchecked: [DriveListener] = []
            var byPosition: [UInt64: [DriveListener.Wait]] = [:]
            for listener in rest.prefix(Self.batchCount).compactMap(\.listener) {
                guard head != nil, let wait = listener.wait(in: drive) else {
                    unchecked.append(listener)
                    continue
                }
                // Many commands, such as those of jobs, add nothing to the feed.
                if wait.position != head {
                    byPosition[wait.position.sequence, default: []].append(wait)
                }
            }
            rest = rest.dropFirst(Self.batchCount)
            await waitForTurn(of: byPosition.values.reduce(unchecked.count) { $0 + $1.count })
            for listener in unchecked { listener.notify(of: drive) }
            for (_, waits) in byPosition.sorted(by: { $0.key < $1.key }) {
                await check(waits, in: drive)
            }
        }
    }

    /// Reserves the time for a batch (invariant 4).
    private func waitForTurn(of count: Int) async {
        guard count > 0 else { return }
        let now = lane.clock.now()
        let start = state.withLock { state in
            let start = max(state.nextRelease, now)
            state.nextRelease = start + Self.timePerListener * count
            return start
        }
        if start > now { await lane.sleep(start - now) }
    }

    /// Checks listeners that have read the feed up to the same sequence.
    private func check(_ waits: [DriveListener.Wait], in drive: DriveID) async {
        let position = waits[0].position
        let confirmed = await authenticator.confirm(waits.map(\.caller))
        let query = AudienceQuery(after: position, actors: waits.map { $0.caller.caller.actor })
        let answer = await ask(query, in: drive)
        for (index, wait) in waits.enumerated() {
            if let answer, index < answer.visibilities.count, confirmed[index],
                wait.position == position,
                let visibility = ChangeVisibility(rawValue: answer.visibilities[index])
            {
                wait.listener.notify(of: drive, visibility, from: position, to: answer.head)
            } else {
                wait.listener.notify(of: drive)
            }
        }
    }

    private func ask(_ query: AudienceQuery, in drive: DriveID) async -> AudienceAnswer? {
        guard
            case .audience(let answer)? = try? await groups.query(
                drive: drive.rawValue, by: Schema.Actor(user: 0), .audience(query),
                until: lane.clock.now() + .seconds(2))
        else { return nil }
        return answer
    }
}
