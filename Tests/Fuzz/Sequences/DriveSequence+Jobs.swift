internal import Schema

// Turns the choices of a step into the commands and queries of workers and operators.
extension DriveSequence {
    func jobCommand(_ step: inout Step) -> DriveCommandBody {
        let kind = kind(&step)
        let chosen: JobCommandStep =
            switch step.below(17) {
            case 0..<5: .lease(LeaseJobs(countMax: UInt32(truncatingIfNeeded: step.number())))
            case 5..<7:
                .put(
                    PutJob(
                        subject: subject(&step), payload: step.pick([nil, [1]]),
                        delay: step.optionalNumber() ?? 0,
                        interval: step.oneIn(3) ? step.number() : nil))
            case 7..<10: .fail(FailJob(lease: lease(&step), error: step.text()))
            case 10: .renew(RenewJob(lease: lease(&step)))
            case 11: .release(ReleaseJob(lease: lease(&step), delay: step.number()))
            case 12, 13: .retry(RetryJobs(subject: step.oneIn(2) ? subject(&step) : nil))
            case 14: .drop(DropJobs(subject: step.oneIn(2) ? subject(&step) : nil))
            case 15:
                .review(
                    ReviewVersion(
                        action: step.pick(QuarantineAction.allCases), item: subject(&step),
                        version: step.number(), administrator: 1))
            default: .enable(EnableJobs(isEnabled: step.oneIn(2)))
            }
        return .job(JobCommand(drive: Self.drive, kind: kind, step: chosen))
    }

    /// A transaction that finishes a job, with a worker's usual result or with any operation.
    func jobResult(_ step: inout Step) -> DriveCommandBody {
        let lease = lease(&step)
        let file = items.first { $0.item == lease.subject } ?? itemResult(&step)
        let tag = FileTag(
            item: file.item ?? 0, version: file.version ?? 0, saved: file.written?.saved ?? 0)
        let actions: [DriveOperationAction] =
            switch step.below(6) {
            case 0: []
            case 1:
                [
                    .setBlurHash(
                        SetBlurHash(
                            item: ItemReference(number: tag.item), version: tag.version,
                            blurHash: "b"))
                ]
            case 2..<5: [.setText(text(of: tag, &step))]
            default: [action(&step)]
            }
        var transaction = DriveTransaction(
            drive: Self.drive, actor: actor(&step),
            operations: actions.map { DriveOperation(action: $0) }, checked: time)
        transaction.job = lease
        return .transaction(transaction)
    }

    /// A verdict of the virus scan, or an administrator's decision about one.
    func scanCommand(_ step: inout Step) -> DriveCommandBody {
        let file = itemResult(&step)
        let (item, version) = (file.item ?? 0, step.oneIn(3) ? step.number() : file.version ?? 0)
        guard step.oneIn(2) else {
            let review = ReviewVersion(
                action: step.pick([.delete, .release, .rescan]), item: item, version: version,
                administrator: 1)
            return .job(JobCommand(drive: Self.drive, kind: .scan, step: .review(review)))
        }
        let scan = VersionScan(state: step.pick([.infected, .clean, .notScanned, .pending]))
        let set = SetScan(
            item: item, verdicts: [ScanVerdict(version: version, scan: scan)],
            through: step.optionalNumber())
        return .transaction(
            DriveTransaction(
                drive: Self.drive, actor: Actor(user: Self.owner, ignoresScan: true),
                operations: [DriveOperation(action: .setScan(set))]))
    }

    func jobsQuery(_ step: inout Step) -> JobsQuery {
        let (kind, countMax) = (kind(&step), UInt32(truncatingIfNeeded: step.number()))
        let question: JobsQueryQuestion =
            switch step.below(3) {
            case 0: .queues(JobQueuesQuery(kind: kind, countMax: countMax, cursor: cursor))
            case 1: .drives(JobDrivesQuery(first: step.number() &- 1, countMax: countMax))
            default:
                .dead(DeadJobsQuery(drive: Self.drive, kind: kind, after: step.optionalNumber()))
            }
        return JobsQuery(question: question)
    }

    private func text(of file: FileTag, _ step: inout Step) -> SetText {
        var set = SetText(
            file: file,
            summary: TextSummary(
                problem: step.pick([nil, nil, .damaged]), awaitsRecognition: step.oneIn(2)))
        if step.oneIn(3) {
            set.chunks = chunks(1, &step)
        } else {
            set.data = step.pick([[97], nil])
        }
        return set
    }

    /// Most steps choose the same few kinds, so that they meet each other's jobs.
    private func kind(_ step: inout Step) -> JobKind {
        step.oneIn(4) ? step.pick(JobKind.allCases) : step.pick([.thumbnail, .thumbnail, .text])
    }

    private func subject(_ step: inout Step) -> UInt64 {
        step.oneIn(2) ? itemResult(&step).item ?? 0 : step.number()
    }

    /// One of the latest leases, which may have ended.
    private func lease(_ step: inout Step) -> JobLease {
        leases[max(0, leases.count - 1 - step.pick([0, 0, 1, 2, 7]))]
    }
}
