internal import Cluster
internal import Identity
internal import Requests
internal import Schema
internal import World

// Running a leased job: renewing its lease, and reporting how it has ended.
extension JobWorker {
    struct RunningJob {
        let job: Job
        let work: Task<JobResult, any Error>
        let renewal: any LaneTimer
    }

    /// The bounds for the delay of a job that waits for an operator. In between, the delay is the
    /// job's age, so that many such jobs cause few commands.
    private static let hindranceTimes = Duration.seconds(60)...Duration.seconds(3_600)
    private static let slowJobTime = Duration.seconds(10)

    func start(_ job: Job, _ kind: KindState) {
        let handler = kind.handler
        let work = Task(executorPreference: lane) { try await handler.run(job) }
        let renewal = lane.makeTimer { [weak self, lane] in
            Task(executorPreference: lane) { [weak self] in await self?.renew(job) }
        }
        renewal.arm(after: settings.renewalInterval)
        running.append(RunningJob(job: job, work: work, renewal: renewal))
        kind.runningCount += 1
        if isStopped { work.cancel() }
        Task(executorPreference: lane) { await self.supervise(job, work) }
    }

    private func place(of job: Job) -> Int? {
        running.firstIndex { $0.job.drive == job.drive && $0.job.lease == job.lease }
    }

    private func state(of job: Job) -> KindState? { kinds.first { $0.handler.kind == job.kind } }

    private func renew(_ job: Job) async {
        var isLost = false
        do {
            try await send(.renew(RenewJob(lease: job.lease)), job.kind, to: job.drive.rawValue)
        } catch {
            isLost = Self.isLeaseLost(error)
        }
        guard let place = place(of: job) else { return }
        if isLost {
            running[place].work.cancel()
        } else {
            running[place].renewal.arm(after: settings.renewalInterval)
        }
    }

    private func supervise(_ job: Job, _ work: Task<JobResult, any Error>) async {
        let began = now
        var outcome = Outcome.done
        do {
            try await finish(job, with: work.value)
        } catch let pause as JobPaused {
            await putBack(job, pause)
            outcome = .paused(pause.reason)
        } catch let postponed as JobPostponed {
            let release = ReleaseJob(lease: job.lease, delay: postponed.nanoseconds)
            _ = try? await send(.release(release), job.kind, to: job.drive.rawValue)
            outcome = .paused("the job isn't due yet")
        } catch {
            outcome = work.isCancelled ? .abandoned : await fail(job, error)
        }
        if let place = place(of: job) { running.remove(at: place).renewal.disarm() }
        noteDuration(now - began, of: job)
        state(of: job)?.runningCount -= 1
        state(of: job)?.staleShards.insert(discovery.slots.shard(of: job.drive.rawValue))
        observer(job, outcome, now - began)
        wake()
    }

    private func noteDuration(_ duration: Duration, of job: Job) {
        guard duration >= Self.slowJobTime, let kind = state(of: job) else { return }
        let drive = job.drive.rawValue
        kind.slowDrives[drive] = max(kind.slowDrives[drive] ?? now, now + duration)
    }

    private func finish(_ job: Job, with result: JobResult) async throws {
        var transaction = DriveTransaction(
            drive: job.drive.rawValue, actor: job.owner.actor,
            operations: result.actions.map { DriveOperation(action: $0) }, checked: result.checked)
        transaction.job = job.lease
        let answer = try await groups.command(
            drive: transaction.drive, .transaction(transaction), until: deadline)
        if let refused = answer.refused { throw refused }
    }

    /// If the shard doesn't learn of the failure, the lease lapses, which has the same effect.
    private func fail(_ job: Job, _ error: any Error) async -> Outcome {
        guard !Self.isLeaseLost(error) else { return .abandoned }
        let reason = (ServiceError(error)?.description ?? "\(error)").shortened
        do {
            let fail = FailJob(lease: job.lease, error: reason)
            try await send(.fail(fail), job.kind, to: job.drive.rawValue)
        } catch {
            if Self.isLeaseLost(error) { return .abandoned }
        }
        return .failed(reason)
    }

    private func putBack(_ job: Job, _ pause: JobPaused) async {
        var delay = Duration.zero
        if pause.pausesKind {
            state(of: job)?.obstacle = pause.reason
            state(of: job)?.obstacleCheck = now + settings.obstacleInterval
        } else {
            let date = await groups.timeAgreed()
            let age = Duration.nanoseconds(date - min(date, job.created))
            delay = min(max(age, Self.hindranceTimes.lowerBound), Self.hindranceTimes.upperBound)
            state(of: job)?.hindrance = (pause.reason, now + delay + .seconds(60))
        }
        let release = ReleaseJob(lease: job.lease, delay: UInt64(delay.nanoseconds))
        _ = try? await send(.release(release), job.kind, to: job.drive.rawValue)
    }

    func abandonJobs() async {
        let abandoned = running
        running = []
        for entry in abandoned {
            entry.work.cancel()
            entry.renewal.disarm()
        }
        for job in abandoned.map(\.job) {
            let release = ReleaseJob(lease: job.lease, delay: 0)
            let answer = try? await send(
                .release(release), job.kind, to: job.drive.rawValue, within: .milliseconds(500))
            // A node that stops doesn't wait for an unreachable shard more than once.
            if answer == nil { return }
        }
    }

    private static func isLeaseLost(_ error: any Error) -> Bool {
        [.leaseLost, .noDrive].contains((error as? DriveError)?.code)
    }
}
