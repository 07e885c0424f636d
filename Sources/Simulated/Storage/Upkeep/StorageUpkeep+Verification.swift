internal import Chunks
internal import Crypto
internal import Schema
internal import World

// Scrubbing: reading every chunk again to detect silent corruption. A scrub is spread over
// `verificationTime`, unless an operator has requested one. It resumes after a restart.
extension StorageUpkeep {
    enum VerificationPace { case usual, begin, fast }

    /// Starts a scrub at full speed, which is throttled only under user load.
    package func verify() {
        verificationPace = .begin
        isSearchDue = true
    }

    func keepVerifying() async {
        guard var progress = try? await node.verification() else { return }
        while !isOver {
            if verificationPace == .begin {
                try? await node.verified(through: nil, since: progress.began)
                progress = (try? await node.verification()) ?? progress
                verificationPace = .fast
            }
            guard let page = try? await node.list(after: progress.last, countMax: 100) else {
                await pause(.seconds(60))
                continue
            }
            for (id, byteCount) in page where !isOver && verificationPace != .begin {
                await verify(id)
                await pauseWhileUsual(time(for: byteCount))
                if verificationPace == .fast, await client.isBusy {
                    await pace(byteCount, givesWay: true)
                }
            }
            guard !isOver, verificationPace != .begin else { continue }
            if page.isEmpty {
                figures.verified = progress.began
                verificationPace = .usual
                await pauseWhileUsual(.seconds(60))
            }
            try? await node.verified(through: page.last?.0, since: progress.began)
            progress = (try? await node.verification()) ?? progress
        }
    }

    private func pauseWhileUsual(_ duration: Duration) async {
        let end = await client.now + duration
        while !isOver, verificationPace == .usual, await client.now < end {
            await pause(min(end - client.now, .seconds(1)))
        }
    }

    private func verify(_ id: Digest) async {
        figures.verifiedCount += 1
        do throws(StorageError) {
            _ = try await node.read(id, revives: false, for: .upkeep)
        } catch {
            guard error.kind == .refused(.damaged), let view = await client.view else { return }
            figures.damagedCount += 1
            await repairDamaged(view)
        }
    }

    private func time(for byteCount: Int) async -> Duration {
        let all = Double(await node.digests.byteCount)
        let seconds = Double(settings.verificationTime.components.seconds)
        let rate = max(all / seconds, Double(settings.verificationRateMin))
        return .seconds(Double(byteCount) / rate)
    }
}
