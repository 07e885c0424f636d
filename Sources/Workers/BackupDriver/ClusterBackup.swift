package import Backup
internal import Cluster
internal import NativeClient
package import Schema
internal import World

/// Performs the requests of a `BackupRun` while the cluster keeps serving.
package struct ClusterBackup: Sendable {
    private let cluster: BackupConnection
    private let archive: BackupArchive
    /// The backup has the control group, and this region's shards and chunks.
    private let region: UInt32?
    /// Whether new data is read back and verified before the backup is published.
    private let isVerified: Bool
    /// Receives sentences about the progress.
    private let say: @Sendable (String) -> Void

    /// The maximum number of backup attempts. A backup restarts if a node stopped or a Raft log was
    /// truncated, and reuses the data that is already stored.
    private static let attemptCountMax = 3
    /// How long a backup starts again while the cluster adds or removes one shard after another.
    private static let shardsPatience = Duration.seconds(120)
    /// The limit on concurrent requests. Each returns at most 8 MiB.
    private static let askCountMax = 8

    package init(
        _ cluster: BackupConnection, _ archive: BackupArchive, region: UInt32? = nil,
        isVerified: Bool,
        say: @escaping @Sendable (String) -> Void
    ) {
        self.say = say
        self.region = region
        self.cluster = cluster
        self.archive = archive
        self.isVerified = isVerified
    }

    package struct CreatedBackup: Sendable {
        package let name: String
        package let manifest: BackupManifest
        /// The bytes that this backup added to the archive, not counting file contents.
        package fileprivate(set) var byteCountNew: Int
        package fileprivate(set) var chunks: ChunkBackup.ChunkCopyResult
    }

    /// With `fallsBack`, a log that can't be continued leads to a full backup, and not to an error.
    /// Throws `StandbyPromoted` if the archive has a promotion's mark; see `fencingIfPromoted`.
    package func make(isLogOnly: Bool, fallsBack: Bool = false) async throws -> CreatedBackup {
        var (attempt, isFallback) = (1, false)
        let deadline = cluster.lane.clock.now() + Self.shardsPatience
        while true {
            do {
                return try await makeOnce(
                    isLogOnly: isLogOnly && !isFallback, isFallback: isFallback, attempt: attempt)
            } catch BackupRun.Failure.otherShards {
                say("The shards have changed, so this is a full backup.")
                isFallback = true
                continue
            } catch BackupRun.Failure.needsStates where fallsBack && !isFallback {
                say("The last backup can't be continued, so this is a full backup.")
                isFallback = true
                continue
            } catch BackupRun.Failure.groupsChanged where cluster.lane.clock.now() < deadline {
                try await cluster.pause(.seconds(2))
                continue
            } catch  where attempt < Self.attemptCountMax && Self.isRetryable(error) {
                // Wait before retrying: a node that is busy, or has just started, is ready a moment
                // later.
                if error is NoReplicaError { try await cluster.pause(.seconds(1)) }
            }
            attempt += 1
        }
    }

    private static func isRetryable(_ error: any Error) -> Bool {
        switch error {
        case let failure as BackupRun.Failure: failure.isRetryable
        case is ClientError, is NoReplicaError, BackupError.damaged: true
        default: false
        }
    }

    private func makeOnce(
        isLogOnly: Bool, isFallback: Bool, attempt: Int
    ) async throws -> CreatedBackup {
        let members = BackupReplicaPreference(try await candidates(), attempt: attempt - 1)
        guard let id = await cluster.client.cluster else {
            throw ClientError.refused(.notDone(.notNow, "no node has reported its cluster ID"))
        }
        if let promotion = try archive.promotion(of: id) { throw promotion }
        let fetched = try await carryOut(nextRun(of: id, isLogOnly: isLogOnly), members)
        let log =
            isLogOnly || isFallback ? nil : try await closeGap(before: fetched.manifest, members)
        var created = try await finish(fetched, isFallback: isFallback)
        if let log {
            created.byteCountNew += log.byteCountNew
            created.chunks.addCounts(of: log.chunks)
        }
        return created
    }

    /// Continues the last backup's logs up to a full backup that isn't published yet, so that the
    /// moments between them can be restored. After a failure, the full backup is still tried.
    private func closeGap(
        before full: BackupManifest, _ members: BackupReplicaPreference<Endpoint>
    ) async throws -> CreatedBackup? {
        guard let last = try archive.lastReadable(), last.time + 1 < full.time else { return nil }
        do {
            var log = try await carryOut(nextRun(of: full.cluster, isLogOnly: true), members)
            // Any earlier cut is consistent too. This one leaves the full backup as the newest.
            log.manifest.time = min(log.manifest.time, full.time - 1)
            let created = try await finish(log, isFallback: false)
            if !created.chunks.lost.isEmpty {
                say("The moments since the last backup lack chunks that no node can read.")
            }
            return created
        } catch BackupRun.Failure.needsStates, BackupRun.Failure.otherShards {
            say("The last backup can't be continued, so the moments since then can't be restored.")
        } catch {
            try Task.checkCancellation()
            say("The moments since the last backup can't be restored: \(error)")
        }
        return nil
    }

    private func nextRun(of id: FixedBytes<16>, isLogOnly: Bool) async throws -> BackupRun {
        let groupNext = try await cluster.cluster().shardNext
        return try archive.next(
            of: id, try await groups(), groupNext: groupNext, isLogOnly: isLogOnly,
            made: cluster.lane.clock.wallTime().stored, region: region
        )
    }

    /// A backup whose states and logs are stored, but not yet its chunks or its manifest.
    private struct FetchedBackup {
        var manifest: BackupManifest
        let written: [[UInt8]]
        let byteCountNew: Int
    }

    private func finish(_ fetched: FetchedBackup, isFallback: Bool) async throws -> CreatedBackup {
        var manifest = fetched.manifest
        let chunks = try await copyChunks(for: &manifest)
        let name = try publish(manifest, fetched.written, isFallback: isFallback)
        return CreatedBackup(
            name: name, manifest: manifest, byteCountNew: fetched.byteCountNew, chunks: chunks)
    }

    private func carryOut(
        _ run: BackupRun, _ members: BackupReplicaPreference<Endpoint>
    ) async throws -> FetchedBackup {
        try await withThrowingTaskGroup {
            (asking: inout ThrowingTaskGroup<CompletedRequest, any Error>) in
            var run = run
            var effects = BackupRun.Effects()
            run.begin(into: &effects)
            var asks: [BackupRun.BackupRequest] = []
            var askCount = 0
            var written: [[UInt8]] = []
            var byteCountNew = 0
            while true {
                written += try archive.put(all: effects.blobs)
                byteCountNew += effects.blobs.reduce(0) { $0 + $1.count }
                if let failure = effects.failure { throw failure }
                if let manifest = effects.manifest {
                    return FetchedBackup(
                        manifest: manifest, written: written, byteCountNew: byteCountNew)
                }
                // Send requests in FIFO order, so that a node doesn't have to keep a group's
                // snapshot open for long.
                asks += effects.asks
                while askCount < Self.askCountMax, !asks.isEmpty {
                    let ask = asks.removeFirst()
                    askCount += 1
                    asking.addTask {
                        CompletedRequest(ask: ask, answer: try await answer(ask, members))
                    }
                }
                guard let asked = try await asking.next() else {
                    preconditionFailure("an unfinished run has a pending request")
                }
                askCount -= 1
                effects = BackupRun.Effects()
                run.take(asked.answer, to: asked.ask, into: &effects)
            }
        }
    }

    private func copyChunks(
        for manifest: inout BackupManifest
    ) async throws -> ChunkBackup.ChunkCopyResult {
        let nodes = try await cluster.nodes().inRegion(region).filter {
            ![.drained, .removed].contains($0.row.state)
        }
        let source = ClusterChunkSource(
            cluster: cluster, region: region, nodes: nodes.compactMap(\.row.addressForClients))
        var told = cluster.lane.clock.now()
        return try await ChunkBackup(from: source, to: archive, isVerified: isVerified)
            .copy(for: &manifest) { copiedCount, count in
                guard cluster.lane.clock.now() - told > .seconds(10) else { return }
                say("copied \(copiedCount) of \(count) new chunks")
                told = cluster.lane.clock.now()
            }
    }

    private struct CompletedRequest: Sendable {
        let ask: BackupRun.BackupRequest
        let answer: BackupRun.Answer
    }

    private func publish(
        _ manifest: BackupManifest, _ written: [[UInt8]], isFallback: Bool
    ) throws -> String {
        if isVerified { try archive.readBack(all: written) }
        let name = try archive.publish(manifest, isFallback: isFallback)
        if isVerified { _ = try archive.manifest(name) }
        return name
    }

    private func answer(
        _ ask: BackupRun.BackupRequest, _ members: BackupReplicaPreference<Endpoint>
    ) async throws -> BackupRun.Answer {
        switch ask {
        case .groups:
            return .groups(try await groups(), next: try await cluster.cluster().shardNext)
        case .mark(let group, let time):
            let answer = try await cluster.client.ask(
                .mark(ClientMark(group: group, after: time)))
            guard case .done(let done) = answer else { break }
            return .marked(try ClientMarked(decoding: done.answer))
        case .open(let group):
            guard
                case .exported(let state) = try await askFirst(
                    members, group, .export(ClientExport(group: group)))
            else { break }
            return .opened(state)
        case .page(let group, let page):
            guard case .page(let page) = try await askFirst(members, group, .page(page))
            else { break }
            return .page(page)
        case .log(let group, let first, let through):
            let question = ClientExportLog(group: group, first: first, through: through)
            let found = try await members.log(of: group, in: cluster.preferringResponsive) {
                member in
                let answer = try await cluster.ask(.log(question), of: member)
                guard case .log(let log) = answer else { throw ClientError.malformed(member) }
                return log
            }
            guard let log = found else { throw NoReplicaError(group: group) }
            if log.entries.isEmpty, !log.isReleased { try await cluster.pause(BackupRun.pause) }
            return .log(log)
        }
        let member = ask.group.flatMap { members.first(of: $0) }
        throw ClientError.malformed(member ?? Endpoint(host: "?", port: 0))
    }

    private func askFirst(
        _ members: BackupReplicaPreference<Endpoint>, _ group: UInt64, _ body: ClientRequestBody
    ) async throws -> ClientAnswerBody {
        guard let member = members.first(of: group) else { throw NoReplicaError(group: group) }
        return try await cluster.ask(body, of: member)
    }

    private struct NoReplicaError: Error, CustomStringConvertible {
        let group: UInt64
        var description: String {
            "no reachable node has a replica of group \(group); see `cairn admin status`"
        }
    }

    // MARK: The cluster

    private func groups() async throws -> [UInt64] {
        let (shards, regions) = try await (cluster.shards(), cluster.regions())
        if let row = regions[region], !row.isReady {
            throw ControlError(code: .regionNotReady, name: row.name)
        }
        return (shards.backedUp(by: region, regions) + [StateMachineFactory.map]).sorted()
    }

    /// The members that each group can be read from.
    private func candidates() async throws -> [UInt64: [(leads: Bool, member: Endpoint)]] {
        var candidates: [UInt64: [(leads: Bool, member: Endpoint)]] = [:]
        for node in try await cluster.nodes() where node.row.state != .removed {
            guard let address = node.row.addressForClients,
                let status = await cluster.status(of: address), status.isReady
            else { continue }
            for group in status.groups where group.voters.contains(where: { $0.id == status.node })
            {
                candidates[group.group, default: []].append((group.role == .leader, address))
            }
        }
        return candidates
    }
}

extension BackupRun.Failure {
    fileprivate var isRetryable: Bool {
        switch self {
        case .needsStates, .otherShards: false
        case .tooSlow, .groupsChanged, .logChanged, .damagedOnTheWay, .damagedState: true
        }
    }
}
