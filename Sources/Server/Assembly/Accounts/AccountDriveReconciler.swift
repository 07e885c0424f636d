internal import Cluster
internal import Control
internal import Raft
internal import Replication
internal import Requests
internal import Schema
internal import Supervisor
internal import World

/// Applies accounts' quotas to their drives, and deletes the drives of deleted accounts. Runs on
/// the leader of the control group.
///
/// 1. Each account change adds a row to the audit log, which is read within two seconds.
/// 2. A new leader checks all accounts, and again every hour. So a change that was missed in the
///    audit log is only delayed.
/// 3. A team's drive is created, closed and reopened here too, in case a gateway has failed to.
///    Only an administrator opens a drive that a restore has blocked.
/// 4. An account that fails is tried again, and holds up no other. A shard that doesn't answer is
///    waited for once in a pass.
/// 5. A former leader must not undo its successor's work. It stops once it has read a drive, and
///    its commands time out ten seconds after it has read their values. The successor checks all
///    accounts again after that. If the former leader's clocks stood still, the shard refuses the
///    commands once they are half an hour old. The hourly check corrects values that came sooner.
actor AccountDriveReconciler {
    private static let interval = Duration.seconds(2)
    private static let intervalOfAll = Duration.seconds(3_600)
    private static let intervalAfterElection = Duration.seconds(60)

    private let replicas: Replicas
    private let control: LocalControlClient
    /// The last audit row that was processed. Nil if all accounts have to be checked.
    private var seen: UInt64?
    /// The control group's index before the last complete pass.
    private var checkedIndex: UInt64?
    private var unsettled: Set<UInt64> = []
    /// The unfinished erasures that this pass has found. They come last, because they need all shards.
    private var erasing: Set<UInt64> = []
    /// The shards that haven't answered in this pass.
    private var silentShards: Set<UInt64> = []
    private var slots = SlotMap.initial
    private var failure: (any Error)?
    private var clockOffset: UInt64 = 0
    private var nextFullCheck = Instant(nanoseconds: 0)

    init(_ replicas: Replicas) {
        self.replicas = replicas
        control = LocalControlClient(replicas)
    }

    func run(under supervisor: Supervisor) async {
        await supervisor.run("applying accounts to drives", every: Self.interval) {
            if await isLeading { try await lookIfChanged() } else { (seen, unsettled) = (nil, []) }
        }
    }

    private var isLeading: Bool {
        get async {
            await replicas.look { $0.status(of: StateMachineFactory.control)?.role == .leader }
        }
    }

    private var retention: RetentionReconciler { RetentionReconciler(replicas: replicas) }
    private var now: Instant { replicas.now }

    private func lookIfChanged() async throws {
        let offset = await replicas.look { $0.clockState.offset }
        if offset != clockOffset {
            // The control group and all drives have to notice that the date was set back.
            try await control.command(.sweep(SweepControl()))
            (seen, clockOffset) = (nil, offset)
        }
        let index = await replicas.controlIndex
        guard seen == nil || index != checkedIndex || now >= nextFullCheck else { return }
        if case .slots(let table) = try await control.ask(.slots(SlotsQuery())) {
            slots.take(table)
        }
        (silentShards, failure, checkedIndex) = ([], nil, nil)
        try await look()
        for account in unsettled.sorted() { await attempt(account) }
        try await finishErasures()
        if let failure { throw failure }
        checkedIndex = index
    }

    private func look() async throws {
        guard let seen, now < nextFullCheck else {
            let latest = try await audit(before: nil).first?.sequence ?? 0
            try await unsettleAll()
            nextFullCheck = now + (seen == nil ? Self.intervalAfterElection : Self.intervalOfAll)
            seen = latest
            return
        }
        var changes: [AuditRowInfo] = []
        var page = try await audit(before: nil)
        while let last = page.last {
            changes += page.prefix { $0.sequence > seen }
            guard last.sequence > seen else { break }
            page = try await audit(before: last.sequence)
        }
        guard let latest = changes.first else { return }
        // A changed setting may be the default quota, so check all accounts.
        if changes.contains(where: {
            [.settingSet, .settingReset, .versionRaised].contains($0.row.kind)
        }) {
            try await unsettleAll()
        }
        let kinds: [AuditKind] = [
            .accountUpdated, .accountStatus, .teamCreated, .teamDeleted, .teamRestored,
            .holdAdded, .holdReleased, .deletedDataPurged, .accountErased,
        ]
        let accounts = changes.filter { kinds.contains($0.row.kind) }
        unsettled.formUnion(accounts.compactMap(\.row.subject))
        self.seen = latest.sequence
    }

    private func finishErasures() async throws {
        let accounts = exchange(&erasing, with: [])
        guard !accounts.isEmpty else { return }
        do { try await retention.erase(accounts.sorted()) } catch {
            unsettled.formUnion(accounts)
            throw error
        }
    }

    private func shard(of account: UInt64) -> UInt64 {
        slots.shard(of: SharedWithMeDrives.drive(ofAccount: account))
    }

    /// Invariant 4: the account stays unsettled if this fails.
    private func attempt(_ account: UInt64) async {
        guard !silentShards.contains(shard(of: account)) else { return }
        do {
            try await settle(account)
            unsettled.remove(account)
        } catch {
            failure = failure ?? AccountFailure(account: account, cause: error)
        }
    }

    private struct AccountFailure: Error, CustomStringConvertible {
        let account: UInt64
        let cause: any Error
        var description: String { "account \(account): \(cause)" }
    }

    private struct LeadershipLost: Error, CustomStringConvertible {
        var description: String { "another node leads now" }
    }

    private func audit(before: UInt64?) async throws -> [AuditRowInfo] {
        let query = AuditQuery(before: before, countMax: 100)
        let answer = try await control.ask(query)
        return answer.changes
    }

    private func unsettleAll() async throws {
        unsettled.formUnion(try await control.allAccounts().map(\.account))
    }

    private func settleTeam(
        _ team: AccountInfo, _ quota: UInt64, _ stat: DriveQueryAnswerAnswer,
        _ sender: DriveSender
    ) async throws {
        guard let changed = team.row.team?.changed else { return }
        if case .driveStat(let found) = stat, found.drive.isBlockedByRestore,
            team.row.status == .active
        {
            return
        }
        guard case .driveStat(let found) = stat, found.drive.team?.changed ?? 0 >= changed else {
            for command in team.teamDriveCommands(quota: quota) {
                try await sender.send(command, tolerating: .driveExists)
            }
            return
        }
        guard team.row.status == .disabled, !team.row.isOnHold else { return }
        // The control group refuses this until the team's time is over, by its own clock.
        let delete = SetAccountStatus(
            account: team.account, revision: team.row.revision, status: .deleted)
        do { try await control.command(.setAccountStatus(delete)) } catch let error as ControlError
            where error.code == .isTeam
        {}
    }

    private func settle(_ number: UInt64) async throws {
        let drive = SharedWithMeDrives.drive(ofAccount: number)
        // The shard counts as silent unless it answers.
        silentShards.insert(shard(of: number))
        let answer = try await replicas.client.query(
            drive: drive, by: Actor(user: number), .driveStat(DriveStatQuery()),
            until: now + .seconds(10))
        let sender = await DriveSender(to: drive, replicas)
        let wanted = try await control.ask(AccountQuery(account: number))
        let times = wanted.policy?.retention ?? DrivePolicy()
        guard await isLeading else { throw LeadershipLost() }
        silentShards.remove(shard(of: number))
        let (account, quota) = (wanted.account, wanted.byteCountMax)
        if account.row.erasure?.examined != nil { erasing.insert(number) }
        if account.row.team != nil { try await settleTeam(account, quota, answer, sender) }
        // A drive refuses its deletion until it has learned that a hold was released.
        try await retention.settle(wanted, sender)
        // The query is refused if the drive doesn't exist yet, or was deleted.
        guard case .driveStat(let found) = answer else { return }
        if found.drive.clusterRetention ?? DrivePolicy() != times {
            let set = DriveOperation(action: .setRetention(SetRetentionTimes(policy: times)))
            let transaction = DriveTransaction(
                drive: drive, actor: Actor(user: number), operations: [set])
            try await sender.send(.transaction(transaction))
        }
        if account.row.status == .deleted {
            guard !account.row.isOnHold else { return }
            try await sender.send(.deleteDrive(DeleteDrive(drive: drive)))
        } else if found.drive.byteCountMax != quota {
            try await sender.send(.setQuota(SetQuota(drive: drive, byteCountMax: quota)))
        }
    }
}
