internal import Accounts
internal import Cluster
internal import Control
internal import Drive
internal import NativeClient
internal import Raft
internal import Replication
internal import Schema
internal import Storage
internal import Supervisor
internal import Synchronization
internal import World

/// Serves the command line and joining nodes. Requests arrive in frames over TLS.
///
/// 1. A connection first presents an account's secret, or else is limited to the requests that
///    nodes make. The account has to be an active administrator for as long as the connection is
///    open: `recheck` closes the connections of all other accounts. Account 0 is the cluster
///    itself. The owner of this node's folder may act as it, and so may the node that holds the
///    lease for scheduled backups.
/// 2. A request to the control group runs as the connection's account, whichever actor it names.
/// 3. A client that doesn't read its answers is disconnected. A client with more than `waitingMax`
///    pending requests gets a refusal.
/// 4. An unauthenticated request may become a command of the control group, and continues after its
///    connection closes. So all connections together have at most `unauthenticatedRequestCountMax` of them
///    pending.
/// 5. Connections without an account get only a few of the slots, and a new one evicts the
///    oldest. So unauthenticated clients that hold connections open can't keep administrators out.
final class NativeService: Sendable {
    static let version: UInt32 = 1
    static let waitingMax = 4096
    private static let linkCountMax = 1024
    static let unauthenticatedRequestCountMax = 64

    let replicas: Replicas
    let control: LocalControlClient
    let admission: NodeCertificateIssuer
    let storage: NodeStorage
    let record: NodeRecord
    let monitor: any NodeMonitor
    let supervisor: Supervisor
    let jobs = JobReports()
    let administration = GatewayAccess<AdminCall>()
    let backups = GatewayAccess<ClientTestBackups>()
    private let parts: NodeParts
    private let software: String
    private let listener = Mutex<(any Listener)?>(nil)
    /// The authenticated connections, including those checked only against this node's local data.
    private let links = Mutex<[(link: NativeConnection, secret: AccountSecret)]>([])
    /// The connections without an account, oldest first, and their limit. Each may buffer 4 MiB.
    let strangers = Mutex<(links: [NativeConnection], countMax: Int)>(([], 64))
    private let isChecking = Atomic(false)
    private let unauthenticatedRequestCount = Mutex(0)

    init(_ record: NodeRecord, _ parts: NodeParts, _ monitor: any NodeMonitor, software: String) {
        self.record = record
        self.parts = parts
        self.monitor = monitor
        self.software = software
        (replicas, storage, supervisor) = (parts.replicas, parts.storage, parts.supervisor)
        admission = NodeCertificateIssuer(parts.replicas)
        control = LocalControlClient(parts.replicas)
    }

    func listen(
        at endpoint: Endpoint, on loop: any Lane,
        refused: @escaping @Sendable (Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> Endpoint {
        let network = replicas.platform.adminNetwork
        var settings = ConnectionSettings()
        settings.stream.connectionCountMax = Self.linkCountMax
        settings.byteCountMessageMax = ClusterClient.byteCountMessageMax
        let listening = try network.listen(
            at: endpoint, settings: settings, on: loop,
            accept: { [self] link in admit(NativeConnection(self, link, on: loop)) },
            refused: refused)
        listener.withLock { $0 = listening }
        return listening.endpoint
    }

    func stop() {
        listener.withLock { $0 }?.close()
    }

    private func admit(_ link: NativeConnection) -> NativeConnection {
        strangers.withLock { strangers in
            strangers.links.append(link)
            return strangers.links.count > strangers.countMax ? strangers.links.removeFirst() : nil
        }?.end()
        return link
    }

    func removeStranger(_ link: NativeConnection) {
        strangers.withLock { $0.links.removeAll { $0 === link } }
    }

    func opened(_ link: NativeConnection, by secret: AccountSecret) {
        links.withLock { $0.append((link, secret)) }
    }

    func closed(_ link: NativeConnection) {
        removeStranger(link)
        links.withLock { $0.removeAll { $0.link === link } }
    }

    /// Reserves capacity for an unauthenticated request (invariant 4). If this returns true, call
    /// `endUnauthenticatedRequest`.
    func beginUnauthenticatedRequest() -> Bool {
        unauthenticatedRequestCount.withLock { count in
            guard count < Self.unauthenticatedRequestCountMax else { return false }
            count += 1
            return true
        }
    }

    func endUnauthenticatedRequest() {
        unauthenticatedRequestCount.withLock { $0 -= 1 }
    }

    /// Checks the accounts of open connections again (invariant 1). Call it when the control group
    /// has changed. Returns false if a lookup failed for lack of a leader and has to be repeated.
    func recheck() async -> Bool {
        let open = links.withLock { $0 }
        var looks: [Login: Schema.Failure?] = [:]
        var isDone = true
        for (link, secret) in open {
            let login = Login(account: secret.account, secret: secret.secret)
            if looks[login] == nil { looks[login] = .some(await refusal(of: secret)) }
            guard let refusal = looks[login] ?? nil else { continue }
            if refusal.retryAfter == nil { link.end() } else { isDone = false }
        }
        return isDone
    }

    private struct Login: Hashable {
        let account: UInt64
        let secret: FixedBytes<32>
    }

    /// Returns nil if the secret belongs to an active administrator (invariant 1).
    func refusal(of secret: AccountSecret, byItself: Bool = false) async -> Schema.Failure? {
        let refusal = Schema.Failure.notDone(
            .unauthorized,
            "this token was revoked, or its account is no longer an active administrator; use "
                + "another token")
        let shown = secret.secret.array
        let query = AccountQuery(token: FixedBytes(array: Secrets.hash(shown)))
        if secret.account == 0, admission.signer?.isOwners(shown) == true { return nil }
        do {
            if secret.account == 0 {
                for region in storage.regions.table?.numbers ?? [nil] where !byItself {
                    if case .backupSchedule(let schedule) = try await control.ask(
                        .backupSchedule(BackupScheduleQuery(region: region)),
                        within: .milliseconds(750)),
                        let lease = schedule.row.lease,
                        Secrets.matches(shown, hash: lease.secretHash.array)
                    {
                        return nil
                    }
                }
                return refusal
            }
            // The timeout for the account lookup is longer than an election, and shorter than the
            // client's timeout for authentication.
            let answer =
                byItself
                ? try await control.queryLocal(.account(query))
                : try await control.ask(.account(query), within: .milliseconds(750))
            guard case .account(let found) = answer, found.account.account == secret.account,
                found.account.row.isAdministrator, found.account.row.status == .active,
                let token = found.token?.row, token.kind == .administrator, isGood(token)
            else { return refusal }
            return nil
        } catch is ControlError {
            return refusal
        } catch  where byItself {
            return .notDone(
                .noCopy,
                "this node has no replica of the control group to check the token (\(error))")
        } catch let failure as Schema.Failure where failure.reason == .halted {
            // On `noLeader` the client tries other nodes, and then queries each node's local data.
            return .notDone(.noLeader, failure.message, retryAfter: .milliseconds(200))
        } catch {
            if let reason = await absence() {
                return .notDone(.drained, reason, retryAfter: .milliseconds(200))
            }
            let cause = (error as? Schema.Failure)?.message ?? "\(error)"
            return .notDone(
                .noLeader, "the control group has no reachable leader (\(cause))",
                retryAfter: .milliseconds(200))
        }
    }

    /// Takes an administrator's word that the clocks are right, and adds it to the audit trail.
    func confirm(
        _ confirmation: ClockConfirmation, by account: UInt64, from origin: String
    ) async -> Schema.Failure? {
        let (isTaken, date) = await replicas.look { ($0.confirmClock(confirmation), $0.date) }
        guard isTaken else {
            return RequestRefusal.refused(
                reason: "the nodes' clocks show \(date?.text ?? "no common date"), but this "
                    + "machine's doesn't; set them first (timedatectl)"
            ).failure
        }
        do throws(Schema.Failure) {
            let record = RecordClockConfirmation(isForced: confirmation.isForced)
            let answer = try await replicas.client.command(
                control: .recordClockConfirmation(record), by: account, from: origin,
                until: replicas.now + .seconds(5))
            return answer.refused.map { .unknown(.noAccess, "\($0)") }
        } catch { return error }
    }

    private func isGood(_ token: AccountTokenRow) -> Bool {
        token.expires.map { $0 > max(replicas.date, replicas.client.dateReached) } ?? true
    }

    /// The reason why this node can't query the control group, even a healthy one. Nil if the node
    /// is a member of it, or follows it from outside.
    private func absence() async -> String? {
        let own = record.node
        let isThere = await replicas.look { host in
            host.isOutside
                || host.status(of: StateMachineFactory.control)?.membership.configuration.members
                    .contains(own) == true
        }
        if isThere { return nil }
        let others = await replicas.tasks.reconciler?.map?.nodes.filter {
            $0.row.state == .active && $0.node != record.node.rawValue
        }
        let other =
            others?.lazy.compactMap(\.row.addressForClients).first
            ?? record.clientAddresses.sorted { $0.key < $1.key }.first { $0.key != record.node }?
            .value
        return
            "node \(record.node) can't reach the control group yet; try another node"
            + (other.map { ", such as \($0)" } ?? "")
    }

    /// The work for a request that no replica answers. Nil for the others.
    func work(for body: ClientRequestBody) -> (@Sendable () async -> ClientAnswerBody)? {
        switch body {
        case .report(let asked):
            return { .report(await self.report(withMetrics: asked.withMetrics)) }
        case .locate(let asked): return { .located(await self.storage.locate(asked.chunk)) }
        case .readChunks(let asked):
            return {
                .contents(await self.storage.client.contents(of: asked, within: .seconds(30)))
            }
        case .searchIndexes(let asked): return { await self.storage.answer(asked) }
        case .testBackups(let asked): return { await self.backups.answer(asked) }
        case .check(let asked): return { await self.check(asked.group) }
        default:
            guard let start = storage.backgroundTask(for: body) else { return nil }
            return {
                await start()
                return .done(ClientDone(answer: []))
            }
        }
    }

    /// Walks all rows of a group in a snapshot, on a thread of its own. A node runs one check at a time.
    private func check(_ group: UInt64) async -> ClientAnswerBody {
        // Only a leader is sure to have all rows, and none of a snapshot that is being installed.
        guard await replicas.look({ $0.leads(group) }) else {
            return .refused(
                .notDone(.refused, "this node no longer leads group \(group); try again"))
        }
        guard !isChecking.exchange(true, ordering: .relaxed) else {
            return .refused(.notDone(.refused, "another check is running; try again later"))
        }
        defer { isChecking.store(false, ordering: .relaxed) }
        do {
            let state: GroupStateSnapshot = try await withCheckedThrowingContinuation { taken in
                replicas.host.enter { $0.takeSnapshot(of: group) { taken.resume(with: $0) } }
            }
            let problems = try await replicas.platform.withLane("check") { [replicas] _ in
                let (rows, limits) = (state.rows, replicas.limits)
                return try group == StateMachineFactory.control
                    ? ControlConsistencyChecker.problems(in: rows, limits: limits.control)
                    : ConsistencyChecker.problems(in: rows, limits: limits.drive)
            }
            let lines = problems.prefix(100).map { $0.prefix(1_000).filter { !$0.isNewline } }
            return .done(ClientDone(answer: Array(lines.joined(separator: "\n").utf8)))
        } catch {
            return .refused(.notDone(.refused, String("\(error)".prefix(250))))
        }
    }

    /// Builds the node's report. Don't call this on the event loop: it reads files.
    func report(withMetrics: Bool) async -> NodeReport {
        var report = NodeReport(
            status: await replicas.look { self.status($0) }, problems: [],
            storage: await storage.report(),
            loads: await replicas.look { self.replicas.client.loads(on: $0) },
            jobs: await jobs.take())
        await monitor.complete(&report, of: parts, withMetrics: withMetrics)
        if let pause = await replicas.tasks.shardPause { report.problems.append(pause) }
        return report
    }

    func status(_ host: isolated ReplicaHost) -> NodeStatus {
        NodeStatus(
            node: record.node.rawValue, software: software,
            isReady: parts.readiness.obstacle == nil,
            disk: host.ownDisk,
            groups: host.localGroups.compactMap { host.status(of: $0).map(NodeGroupStatus.init) })
    }
}

extension NodeGroupStatus {
    fileprivate init(_ status: GroupStatus) {
        let configuration = status.membership.configuration
        let role: GroupRole =
            switch status.role {
            case .leader: .leader
            case .candidate, .preCandidate: .candidate
            case .follower: .follower
            }
        self.init(
            group: status.group, role: role, term: status.term.rawValue,
            leader: status.leader?.rawValue, commit: status.commit.rawValue,
            applied: status.applied.rawValue, last: status.last.rawValue,
            isSettled: status.isSettled,
            voters: configuration.incoming.voters.map { NodeName(id: $0.rawValue) },
            learners: configuration.learners.map { NodeName(id: $0.rawValue) },
            members: status.members.map {
                GroupMemberStatus(
                    node: $0.id.rawValue, match: $0.match.rawValue, isHeard: $0.silentTicks < 20)
            }, haltedAt: status.haltedAt?.rawValue)
    }
}
