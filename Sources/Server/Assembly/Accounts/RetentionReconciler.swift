internal import Cluster
internal import Control
internal import Replication
internal import Schema
internal import Storage
internal import Supervisor
internal import World

/// Tells drives about `rewind.time`, legal holds, purges, erased accounts and full disks.
struct RetentionReconciler {
    private static let spaceInterval = Duration.seconds(10)

    let replicas: Replicas

    private var control: LocalControlClient { LocalControlClient(replicas) }
    private var deadline: Instant { replicas.now + .seconds(10) }

    func settle(_ wanted: AccountAnswer, _ sender: DriveSender) async throws {
        let (account, quota, rewindTime) = (wanted.account, wanted.byteCountMax, wanted.rewindTime)
        let id = SharedWithMeDrives.drive(ofAccount: account.account)
        if let drive = try await drive(of: account.account) {
            // Any command makes a drive notice that the date was set back.
            let offset = await replicas.look { $0.clockState.offset }
            if let known = drive.retention, known.time == rewindTime,
                drive.clockResets.offset >= offset,
                known.holdChanged >= account.row.holds?.changed ?? 0,
                known.purged == account.row.purged
                    || known.purgedThrough ?? 0 >= account.row.purged ?? 0
            {
                return
            }
        } else {
            guard account.row.isOnHold else { return }
            let create = CreateDrive(drive: id, owner: account.account, byteCountMax: quota)
            try await sender.send(.createDrive(create), tolerating: .driveExists)
        }
        let set = SetRetention(
            drive: id, time: rewindTime, hold: account.row.driveHold, purged: account.row.purged)
        try await sender.send(.setRetention(set))
    }

    /// Tells all drives about erased accounts, and then finishes the erasures.
    func erase(_ erased: [UInt64]) async throws {
        var pass = try await DrivePass(replicas)
        for account in try await control.allAccounts().map(\.account) {
            await pass.attempt(account) {
                let row = try await drive(of: account)
                guard row?.auditNext != nil || row?.downloadNext != nil else { return }
                let id = SharedWithMeDrives.drive(ofAccount: account)
                for user in erased { try await send(SetRetention(drive: id, erased: user)) }
            }
        }
        if let failure = pass.failure { throw failure }
        try await erased.attemptEach { account in
            let advance = EraseData(step: .advance, account: account)
            while try await control.command(.eraseData(advance)).count == 1 {}
        }
    }

    // MARK: Full disks

    /// Shortens the retention of the region's drives while this node's disk is nearly full. It takes two
    /// measurements in a row, so that a passing shortage drops nothing.
    func watchSpace(of storage: NodeStorage, under supervisor: Supervisor) async {
        var previous = 1.0
        await supervisor.run("freeing space") {
            let share = await storage.report().retainedShare
            defer { previous = share }
            if max(share, previous) < 1 {
                try await evict(keeping: max(share, previous), in: storage.regions.own)
            }
        } pause: {
            await replicas.pause(Self.spaceInterval, hasWork: previous < 1)
        }
    }

    private func evict(keeping share: Double, in region: UInt32?) async throws {
        let (now, proven) = await replicas.look { ($0.timeAgreed, $0.clockState.proven) }
        let rewindTime = UInt64(try await control.settings()[.rewindTime].nanoseconds)
        // Data is kept for the unproven time too.
        let keptTime = rewindTime + now - min(now, proven)
        let cut = now - min(now, UInt64(Double(keptTime) * share))
        let shards = try await control.shards().filter {
            $0.row.slotCount > 0 && $0.row.region == region
        }
        try await shards.attemptEach { shard in
            var next: UInt64? = 0
            while let first = next {
                let query = JobsQuery(
                    question: .drives(JobDrivesQuery(first: first, countMax: 500)))
                let bytes = try await replicas.client.query(
                    group: shard.shard, encoded(ShardQuery(question: .jobs(query))), until: deadline
                )
                guard case .jobs(let page) = try ShardQueryAnswer(decoding: bytes).answer else {
                    throw DriveError(code: .malformed)
                }
                for found in page.drives where found.retainedSince ?? .max <= cut {
                    try await send(SetRetention(drive: found.drive, evicted: cut), read: now)
                }
                next = page.next
            }
        }
    }

    // MARK: Drives

    /// Nil if the drive doesn't exist yet, or was deleted.
    private func drive(of account: UInt64) async throws -> DriveRow? {
        let answer = try await replicas.client.query(
            drive: SharedWithMeDrives.drive(ofAccount: account), by: Actor(user: account),
            .driveStat(DriveStatQuery()), until: deadline)
        if case .refused(let refused) = answer, refused.code != .noDrive { throw refused }
        return if case .driveStat(let found) = answer { found.drive } else { nil }
    }

    private func send(_ set: SetRetention, read: UInt64? = nil) async throws {
        let answer = try await replicas.client.command(
            drive: set.drive, .setRetention(set), read: read, until: deadline)
        if let refused = answer.refused, refused.code != .noDrive { throw refused }
    }
}
