internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import Synchronization
internal import World

// Scrubbing: reading every chunk again to detect silent corruption. A scrub is spread over
// `scrubInterval`, unless an operator has requested one. It resumes after a restart.
extension StorageMaintenance {
    enum ScrubPace { case usual, begin, fast }

    /// Starts a scrub at full speed, which is throttled only under user load.
    package func verify() {
        scrubPace = .begin
        isSearchDue = true
    }

    /// Verifies one page of chunks.
    func scrub() async -> Next {
        if scrubPace == .begin {
            // On a disk that can't be written, the scrub continues from where it is.
            _ = await saveScrubProgress(nil, since: 0)
            scrubPace = .fast
        }
        guard let progress = await attempt(.scrubResuming, { try await node.verification() }),
            let page = await attempt(
                .scrubListing,
                { try await scrubbedPieces(after: progress.last) })
        else { return .retry() }
        for (id, kind, byteCount) in page where !isStopped && scrubPace != .begin {
            await verify(id, kind)
            await pauseWhileUsual(time(for: byteCount))
            if scrubPace == .fast, await client.isBusy { await pace(byteCount, isThrottled: true) }
        }
        guard !isStopped, scrubPace != .begin else { return .after(.zero) }
        if page.isEmpty {
            statistics.verified = progress.began
            scrubPace = .usual
            await pauseWhileUsual(.seconds(60))
        }
        let isSaved = await saveScrubProgress(page.last?.0, since: progress.began)
        return isSaved ? .after(.zero) : .retry()
    }

    /// The next page of pieces. All kinds are merged in hash order, so a hash marks the progress.
    private func scrubbedPieces(
        after last: Digest?
    ) async throws(StorageError) -> [(Digest, PieceKind, Int)] {
        var pieces: [(Digest, PieceKind, Int)] = []
        for kind in node.kinds {
            _ = try await node.query(kind, for: .maintenance) { $0.closeFiles() }
            let page = try await node.list(
                after: last, countMax: limits.scrubbedCountMax, kind: kind)
            pieces += page.map { ($0, kind, $1) }
        }
        pieces.sort { $0 < $1 }
        guard let end = pieces.prefix(limits.scrubbedCountMax).last?.0 else { return [] }
        return pieces.filter { $0.0 <= end }
    }

    /// If `last` is nil, a new scrub begins.
    private func saveScrubProgress(_ last: Digest?, since began: UInt64) async -> Bool {
        await attempt(.scrubProgress) { try await node.verified(through: last, since: began) }
            != nil
    }

    private func pauseWhileUsual(_ duration: Duration) async {
        let clock = client.lane.clock
        let end = clock.now() + duration
        while !isStopped, scrubPace == .usual, clock.now() < end {
            await pause(min(end - clock.now(), .seconds(1)))
            await compressNewReplicas()
        }
    }

    /// Scrubs the new replicas that will shrink, for as long as the node is quiet.
    private func compressNewReplicas() async {
        while !isStopped, scrubPace == .usual, !node.demand.isBusy,
            let id = node.uncompressed.withLock({ $0.popLast() })
        {
            // The replica may be gone. Damage is recorded by the read, and repaired like any other.
            try? await node.scrub(id, .replica)
        }
    }

    private func verify(_ id: Digest, _ kind: PieceKind) async {
        statistics.verifiedCount += 1
        do throws(StorageError) {
            try await node.scrub(id, kind)
        } catch {
            guard error.kind == .refused(.damaged), let view = await client.view else { return }
            statistics.damagedCount += 1
            await repairDamaged(view)
        }
    }

    private func time(for byteCount: Int) async -> Duration {
        var all = 0.0
        for kind in node.kinds { all += Double(await node.digests(of: kind).byteCount) }
        let seconds = Double(settings.scrubInterval.components.seconds)
        let rate = max(all / seconds, Double(settings.scrubRateMin))
        return .seconds(Double(byteCount) / rate)
    }
}
