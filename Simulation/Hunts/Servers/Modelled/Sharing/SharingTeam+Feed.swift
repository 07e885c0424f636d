internal import Assembly
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import World

// Following change feeds, and waiting for changes. `FeedFollower` has the rules.
extension SharingTeam {
    private static let followerCountMax = 3

    private func views(of follower: FeedFollower) -> [DriveView] {
        drives.compactMap { try? view(of: $0, for: follower.visitor) }
    }

    func follow() async throws {
        let isNew = followers.count < Self.followerCountMax || chance(0.15)
        let old = followers.count < Self.followerCountMax ? nil : followers.remove(at: draw(0...2))
        await settle()
        guard let follower = isNew ? drawFollower() : old else { return }
        if let follower = try await catchUp(follower) { followers.append(follower) }
    }

    private func drawFollower() -> FeedFollower? {
        var follower = FeedFollower(visitor: anyUser(), start: .now)
        if let link = maybe(0.1, links) {
            follower = FeedFollower(
                visitor: Visitor(account: 0, link: link), drive: link.drive, start: .now)
        } else {
            follower.drive = maybe(0.2, drives)
        }
        guard let first = shards.model(of: follower.firstDrive) else { return nil }
        follower.device = maybe(0.7, first.devices.keys.sorted())
        switch draw(0...3) {
        case 0: (follower.start, follower.positions) = (.beginning, [follower.firstDrive: 0])
        case 1:
            let since = pickIfAny(first.changes.suffix(6))?.time ?? now
            // A gateway starts two seconds earlier than it is asked to.
            follower.start = .time(WallTime(stored: since + 2_000_000_000))
            follower.advance(views(of: follower))
            for view in views(of: follower) where follower.positions[view.drive] != nil {
                follower.positions[view.drive] = view.model.changes.count { $0.time < since }
                let known = view.incomingShares.filter { $0.grant.granted < since }.map(\.number)
                follower.shares[view.drive] = follower.drive == nil ? known : []
                // A shared drive whose feed doesn't reach back so far joins at its end.
                if view.drive != follower.firstDrive, follower.isTrimmed(view) { return nil }
            }
        default: follower.advance(views(of: follower))
        }
        return follower
    }

    /// Reads a feed to its end, and checks all that was read since the follower's last check.
    /// Returns nil if the follower can't continue.
    private func catchUp(_ follower: FeedFollower, after first: ChangePage? = nil) async throws
        -> FeedFollower?
    {
        var (next, told) = (follower, first?.changes ?? [])
        if let first { next.start = .cursor(first.cursor) }
        let (before, limit) = (fingerprint, pick([1, 2, 3, 500]))
        let text = "the feed of \(follower.visitor)"
        for count in 1... {
            let request = next.request(limit: limit)
            // A wait that begins now only returns the cursor.
            let isWaiting = if case .now = request.start { chance(0.5) } else { false }
            let result = try await send(as: follower.visitor) {
                files, caller in
                guard isWaiting else { return try await files.feed.changes(request, for: caller) }
                return try await files.feed.waitForChanges(
                    request, timeout: .seconds(99), for: caller
                ) {
                    caller
                }
            }
            guard fingerprint == before else { return nil }
            guard try isAccepted(result, for: follower), let page = try? result.get() else {
                return nil
            }
            guard count < 400, page.changes.count <= limit else {
                throw Flaw(text: "\(text): page \(count) has \(page.changes.count) changes")
            }
            told += page.changes
            next.start = .cursor(page.cursor)
            if page.isPartial { throw Flaw(text: "\(text) claims to be partial") }
            if !page.hasMore { break }
        }
        let views = views(of: follower)
        for view in views {
            let own = told.filter { $0.item.drive.rawValue == view.drive }
            let countMax = cluster.limits.files.listedShareCountMax
            if let flaw = follower.flaw(of: own, view, listedCountMax: countMax) {
                throw Flaw(text: "\(text): \(flaw)")
            }
        }
        cluster.count("change of a feed checked", told.count)
        if chance(0.1) { try await checkForeignCursor(next) }
        next.advance(views)
        return next
    }

    /// Checks that a read of the feed is refused exactly if there is a reason.
    private func isAccepted(_ result: Result<ChangePage, ServiceError>, for follower: FeedFollower)
        throws -> Bool
    {
        let view = try view(of: follower.firstDrive, for: follower.visitor)
        let refusal = refusal(of: follower.visitor) ?? (view.model.isFeedOpen ? nil : "no_drive")
        let told = lines { try result.map { _ in [] }.get() }
        if refusal == nil, told == [Self.refused("resync")], follower.isTrimmed(view) {
            return false
        }
        try compare(
            "the feed of \(follower.visitor)", told, refusal.map { [Self.refused($0)] } ?? [])
        return refusal == nil
    }

    /// A cursor works neither for another caller, nor for another drive, nor after a restore.
    private func checkForeignCursor(_ follower: FeedFollower) async throws {
        let (visitor, own) = (anyUser(), follower.request(limit: 9))
        let restored = try await retry { [self] running in
            let caller = try await running.services.authenticator.admit(
                credentials(of: visitor, from: newAddress()), needing: Self.anyone)
            var files = running.services.files
            files.epoch &+= 1
            return try await files.feed.changes(own, for: caller).changes.map(\.line)
        }
        try compare(
            "a cursor from before a restore", lines(restored.get), [Self.refused("rewound")])
        var request = own
        if visitor.account == follower.visitor.account {
            request.drive = DriveID(rawValue: pick(drives.filter { $0 != follower.drive }))
        }
        try await check("another feed's cursor", as: visitor) {
            [Self.refused("cursor_invalid")]
        } _: { [request] in
            try await $0.feed.changes(request, for: $1).changes.map(\.line)
        }
    }

    /// Lists a user's devices, and reads on from where one of them has synced to.
    func listDevices() async throws {
        await settle()
        let visitor = anyUser()
        guard let rows = (try? ownView(visitor))?.model.devices else { return }
        let devices = try await send(as: visitor) { try await $0.feed.devices(for: $1) }.get()
        guard try ownView(visitor).model.devices == rows else { return }
        try compare(
            "the devices of \(visitor)",
            devices.map {
                joined([$0.id, $0.name, $0.kind, $0.system, $0.lastSeen.stored, $0.lastSync != nil])
            },
            rows.sorted { $0.key < $1.key }.map {
                joined([$0, $1.name, $1.kind, $1.system, $1.seen, $1.synced != nil])
            })
        guard let device = pickIfAny(devices), let cursor = device.lastSync?.cursor else { return }
        var follower = FeedFollower(visitor: visitor, start: .cursor(cursor))
        follower.positions = [follower.firstDrive: Int(rows[device.id]?.synced?.sequence ?? 0)]
        await settle()
        _ = try await catchUp(follower)
    }

    // MARK: Waiting

    /// A long poll or a watcher that runs beside the team's steps.
    ///
    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class Listener: @unchecked Sendable {
        let follower: FeedFollower
        let isWatcher: Bool
        let timeout: Duration
        var attemptCount = 0
        /// The result has no page if the listener is a watcher.
        var result: Result<ChangePage?, any Error>?

        init(_ follower: FeedFollower, isWatcher: Bool, timeout: Duration) {
            (self.follower, self.isWatcher, self.timeout) = (follower, isWatcher, timeout)
        }
    }

    /// Makes one change while a follower waits. Without faults, the wait ends soon after a change
    /// that the follower may see. The follower's credentials are checked again after the change.
    func listen() async throws {
        guard !followers.isEmpty else { return try await follow() }
        await settle()
        let old = followers.remove(at: draw(0...followers.count - 1))
        guard let follower = try await catchUp(old) else { return }
        let isBrief = chance(0.15)
        let listener = Listener(
            follower, isWatcher: chance(0.3), timeout: isBrief ? .milliseconds(70) : .seconds(3))
        let task = Task(executorPreference: lane) { await self.run(listener) }
        await lane.sleep(.milliseconds(isCalm ? 30 : draw(0...10)))
        // Under faults, the first read of a request may be so late that it still has old groups.
        let isRegrouped = isCalm && !isBrief && follower.visitor.account != 0 && chance(0.25)
        let requestCount = requestCount
        if isRegrouped, let group = directory.memberships[follower.visitor.account]?.last {
            let before = fingerprint
            try await directory.toggle(follower.visitor.account, in: group)
            await settle()
            // Shares that have ended with the membership would be a second change.
            guard fingerprint == before else { return task.cancel() }
        }
        try await makeAnyChange()
        await settle()
        let isDue = views(of: follower).contains {
            !follower.unread(in: $0).isEmpty || !follower.unreadShares(in: $0).isEmpty
        }
        let mustWake = isDue && isCalm && !isBrief && !isRegrouped
        for _ in 0..<(mustWake ? 100 : isBrief ? 8 : 2) where listener.result == nil {
            await lane.sleep(.milliseconds(10))
        }
        if mustWake, listener.result == nil {
            throw Flaw(text: "\(follower.visitor) still waits a second after a visible change")
        }
        task.cancel()
        await task.value
        if case .failure(let flaw as Flaw) = listener.result { throw flaw }
        guard self.requestCount <= requestCount + 1 else { return }
        let page: ChangePage? = if case .success(let page) = listener.result { page } else { nil }
        if let next = try await catchUp(follower, after: page) { followers.append(next) }
    }

    private var requestCount: Int {
        drives.compactMap(shards.model).reduce(0) { $0 + $1.requests.count }
    }

    private func makeAnyChange() async throws {
        switch draw(0...9) {
        case 0..<3: try await share(mayExpire: false)
        case 3..<5: try await revoke(anyGrant())
        case 5: try await trash(mayDelete: false)
        case 6..<8: try await create()
        default: try await update()
        }
    }

    private func run(_ listener: Listener) async {
        let follower = listener.follower
        let (request, credentials) = (
            follower.request(limit: pick([1, 500])),
            credentials(of: follower.visitor, from: newAddress())
        )
        do {
            let result = try await retry { [self] running -> ChangePage? in
                listener.attemptCount += 1
                let (authenticator, files) = (
                    running.services.authenticator, running.services.files
                )
                let caller = try await authenticator.admit(credentials, needing: Self.anyone)
                let renewal: CallerRenewal = {
                    try await authenticator.renew(credentials, needing: Self.anyone)
                }
                guard listener.isWatcher else {
                    return try await files.feed.waitForChanges(
                        request, timeout: listener.timeout, for: caller, renewal: renewal)
                }
                var watcher = try await files.feed.watchChanges(
                    in: request.drive, for: caller, renewal: renewal)
                // A watcher reports only changes after its start. So a client that has connected
                // again reads its feed, as the web page does.
                if listener.attemptCount > 1, try await isBehind(follower, files, caller) {
                    cluster.count("change found between two watchers")
                    return nil
                }
                try await watcher.next()
                return nil
            }
            listener.result = result.mapError { $0 }
        } catch { listener.result = .failure(error) }
    }

    /// Whether the feed has a change after the follower's cursor.
    private func isBehind(_ follower: FeedFollower, _ files: Files, _ caller: Caller) async throws
        -> Bool
    {
        var follower = follower
        // Recording a device's sync is a command, which would wake the watcher.
        follower.device = nil
        while true {
            let page = try await files.feed.changes(follower.request(limit: 500), for: caller)
            guard page.changes.isEmpty, page.hasMore else { return !page.changes.isEmpty }
            follower.start = .cursor(page.cursor)
        }
    }
}
