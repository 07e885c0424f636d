// Made from drive_jobs.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum JobCommandStep: Equatable, Sendable {
    case enable(EnableJobs)
    case put(PutJob)
    case lease(LeaseJobs)
    case renew(RenewJob)
    case fail(FailJob)
    case release(ReleaseJob)
    case retry(RetryJobs)
    case drop(DropJobs)
    case review(ReviewVersion)
}

/// Changes a drive's jobs of one kind.
package struct JobCommand: Message {
    package var drive: UInt64
    package var kind: JobKind
    package var step: JobCommandStep

    package init(drive: UInt64, kind: JobKind, step: JobCommandStep) {
        self.drive = drive
        self.kind = kind
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__job_command__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobCommand.self)
        drive = unsafe c.pointee.drive
        kind = unsafe try readValue(c.pointee.kind.rawValue, "JobCommand.kind")
        switch unsafe c.pointee.step_case.rawValue {
        case 3:
            step = unsafe try .enable(EnableJobs(Native(c.pointee.enable)))
        case 4:
            step = unsafe try .put(PutJob(Native(c.pointee.put)))
        case 5:
            step = unsafe try .lease(LeaseJobs(Native(c.pointee.lease)))
        case 6:
            step = unsafe try .renew(RenewJob(Native(c.pointee.renew)))
        case 7:
            step = unsafe try .fail(FailJob(Native(c.pointee.fail)))
        case 8:
            step = unsafe try .release(ReleaseJob(Native(c.pointee.release)))
        case 9:
            step = unsafe try .retry(RetryJobs(Native(c.pointee.retry)))
        case 10:
            step = unsafe try .drop(DropJobs(Native(c.pointee.drop)))
        case 60:
            step = unsafe try .review(ReviewVersion(Native(c.pointee.review)))
        default: throw .missing(field: "JobCommand.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_command__init, for: "JobCommand")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.kind = Cairn__JobKind(rawValue: kind.rawValue)
        switch step {
        case .enable(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.enable = try value.fill(arena).bound(to: Cairn__EnableJobs.self)
        case .put(let value):
            unsafe c.pointee.step_case = .init(rawValue: 4)
            unsafe c.pointee.put = try value.fill(arena).bound(to: Cairn__PutJob.self)
        case .lease(let value):
            unsafe c.pointee.step_case = .init(rawValue: 5)
            unsafe c.pointee.lease = try value.fill(arena).bound(to: Cairn__LeaseJobs.self)
        case .renew(let value):
            unsafe c.pointee.step_case = .init(rawValue: 6)
            unsafe c.pointee.renew = try value.fill(arena).bound(to: Cairn__RenewJob.self)
        case .fail(let value):
            unsafe c.pointee.step_case = .init(rawValue: 7)
            unsafe c.pointee.fail = try value.fill(arena).bound(to: Cairn__FailJob.self)
        case .release(let value):
            unsafe c.pointee.step_case = .init(rawValue: 8)
            unsafe c.pointee.release = try value.fill(arena).bound(to: Cairn__ReleaseJob.self)
        case .retry(let value):
            unsafe c.pointee.step_case = .init(rawValue: 9)
            unsafe c.pointee.retry = try value.fill(arena).bound(to: Cairn__RetryJobs.self)
        case .drop(let value):
            unsafe c.pointee.step_case = .init(rawValue: 10)
            unsafe c.pointee.drop = try value.fill(arena).bound(to: Cairn__DropJobs.self)
        case .review(let value):
            unsafe c.pointee.step_case = .init(rawValue: 60)
            unsafe c.pointee.review = try value.fill(arena).bound(to: Cairn__ReviewVersion.self)
        }
        return unsafe Native(c)
    }
}

/// Decides whether saves create jobs of the kind. Enabling it also starts a backfill.
package struct EnableJobs: Message {
    package var isEnabled: Bool
    /// The queue's new `generation`. A change starts a backfill too.
    package var generation: UInt64?

    package init(isEnabled: Bool, generation: UInt64? = nil) {
        self.isEnabled = isEnabled
        self.generation = generation
    }

    package static let layout = unsafe Layout(cairn__enable_jobs__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EnableJobs.self)
        isEnabled = unsafe c.pointee.is_enabled != 0
        generation = unsafe c.pointee.has_generation != 0 ? c.pointee.generation : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__enable_jobs__init, for: "EnableJobs")
        unsafe c.pointee.is_enabled = isEnabled ? 1 : 0
        if let generation {
            unsafe c.pointee.has_generation = 1
            unsafe c.pointee.generation = generation
        }
        return unsafe Native(c)
    }
}

/// Adds a job that belongs to no file. An existing job with this subject starts over, unless it is
/// the same schedule.
package struct PutJob: Message {
    /// Tells the jobs of one kind apart, such as by an account's number.
    package var subject: UInt64
    /// The job's arguments. At most 4 KiB.
    package var payload: [UInt8]?
    /// The nanoseconds until the job is due.
    package var delay: UInt64
    /// Makes the job a schedule, which is due again after this many nanoseconds.
    package var interval: UInt64?

    package init(subject: UInt64, payload: [UInt8]? = nil, delay: UInt64, interval: UInt64? = nil) {
        self.subject = subject
        self.payload = payload
        self.delay = delay
        self.interval = interval
    }

    package static let layout = unsafe Layout(cairn__put_job__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutJob.self)
        subject = unsafe c.pointee.subject
        payload =
            unsafe try c.pointee.has_payload != 0
            ? readBytes(c.pointee.payload, max: 4096, "PutJob.payload") : nil
        delay = unsafe c.pointee.delay
        interval = unsafe c.pointee.has_interval != 0 ? c.pointee.interval : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_job__init, for: "PutJob")
        unsafe c.pointee.subject = subject
        if let payload {
            unsafe c.pointee.has_payload = 1
            unsafe c.pointee.payload = try arena.bytes(payload, max: 4096, "PutJob.payload")
        }
        unsafe c.pointee.delay = delay
        if let interval {
            unsafe c.pointee.has_interval = 1
            unsafe c.pointee.interval = interval
        }
        return unsafe Native(c)
    }
}

/// Leases the jobs that have been due longest.
package struct LeaseJobs: Message {
    package var countMax: UInt32

    package init(countMax: UInt32) {
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__lease_jobs__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LeaseJobs.self)
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__lease_jobs__init, for: "LeaseJobs")
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

/// A worker's right to finish a job.
package struct JobLease: Message {
    package var kind: JobKind
    package var subject: UInt64
    package var number: UInt64

    package init(kind: JobKind, subject: UInt64, number: UInt64) {
        self.kind = kind
        self.subject = subject
        self.number = number
    }

    package static let layout = unsafe Layout(cairn__job_lease__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobLease.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "JobLease.kind")
        subject = unsafe c.pointee.subject
        number = unsafe c.pointee.number
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_lease__init, for: "JobLease")
        unsafe c.pointee.kind = Cairn__JobKind(rawValue: kind.rawValue)
        unsafe c.pointee.subject = subject
        unsafe c.pointee.number = number
        return unsafe Native(c)
    }
}

package struct RenewJob: Message {
    package var lease: JobLease

    package init(lease: JobLease) {
        self.lease = lease
    }

    package static let layout = unsafe Layout(cairn__renew_job__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RenewJob.self)
        lease = unsafe try JobLease(Native(c.pointee.lease))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__renew_job__init, for: "RenewJob")
        unsafe c.pointee.lease = try lease.fill(arena).bound(to: Cairn__JobLease.self)
        return unsafe Native(c)
    }
}

/// Ends a lease, and counts a failed attempt.
package struct FailJob: Message {
    package var lease: JobLease
    /// At most 512 bytes.
    package var error: String

    package init(lease: JobLease, error: String) {
        self.lease = lease
        self.error = error
    }

    package static let layout = unsafe Layout(cairn__fail_job__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FailJob.self)
        lease = unsafe try JobLease(Native(c.pointee.lease))
        error = unsafe try readText(c.pointee.error, max: 512, "FailJob.error")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__fail_job__init, for: "FailJob")
        unsafe c.pointee.lease = try lease.fill(arena).bound(to: Cairn__JobLease.self)
        unsafe c.pointee.error = try arena.text(error, max: 512, "FailJob.error")
        return unsafe Native(c)
    }
}

/// Ends a lease without counting an attempt.
package struct ReleaseJob: Message {
    package var lease: JobLease
    /// The nanoseconds until the job is due again.
    package var delay: UInt64

    package init(lease: JobLease, delay: UInt64) {
        self.lease = lease
        self.delay = delay
    }

    package static let layout = unsafe Layout(cairn__release_job__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReleaseJob.self)
        lease = unsafe try JobLease(Native(c.pointee.lease))
        delay = unsafe c.pointee.delay
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__release_job__init, for: "ReleaseJob")
        unsafe c.pointee.lease = try lease.fill(arena).bound(to: Cairn__JobLease.self)
        unsafe c.pointee.delay = delay
        return unsafe Native(c)
    }
}

/// Makes a batch of dead jobs due again.
package struct RetryJobs: Message {
    /// Limits the command to this job.
    package var subject: UInt64?

    package init(subject: UInt64? = nil) {
        self.subject = subject
    }

    package static let layout = unsafe Layout(cairn__retry_jobs__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RetryJobs.self)
        subject = unsafe c.pointee.has_subject != 0 ? c.pointee.subject : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__retry_jobs__init, for: "RetryJobs")
        if let subject {
            unsafe c.pointee.has_subject = 1
            unsafe c.pointee.subject = subject
        }
        return unsafe Native(c)
    }
}

/// Removes a batch of dead jobs.
package struct DropJobs: Message {
    /// Removes only this job, even if it isn't dead.
    package var subject: UInt64?

    package init(subject: UInt64? = nil) {
        self.subject = subject
    }

    package static let layout = unsafe Layout(cairn__drop_jobs__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DropJobs.self)
        subject = unsafe c.pointee.has_subject != 0 ? c.pointee.subject : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drop_jobs__init, for: "DropJobs")
        if let subject {
            unsafe c.pointee.has_subject = 1
            unsafe c.pointee.subject = subject
        }
        return unsafe Native(c)
    }
}

package struct JobAnswer: Message {
    /// The drive's owner.
    package var owner: UInt64
    /// The jobs that were leased. At most 64 items.
    package var jobs: [JobInfo]
    /// The number of jobs that were retried or dropped.
    package var count: UInt32

    package init(owner: UInt64, jobs: [JobInfo] = [], count: UInt32) {
        self.owner = owner
        self.jobs = jobs
        self.count = count
    }

    package static let layout = unsafe Layout(cairn__job_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobAnswer.self)
        owner = unsafe c.pointee.owner
        jobs = unsafe try readList(
            c.pointee.jobs, count: c.pointee.n_jobs, max: 64, "JobAnswer.jobs"
        ) { item throws(SchemaError) in unsafe try JobInfo(Native(item)) }
        count = unsafe c.pointee.count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_answer__init, for: "JobAnswer")
        unsafe c.pointee.owner = owner
        unsafe (c.pointee.jobs, c.pointee.n_jobs) = try arena.list(jobs, max: 64, "JobAnswer.jobs")
        { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__JobInfo.self) }
        unsafe c.pointee.count = count
        return unsafe Native(c)
    }
}

package struct JobInfo: Message {
    package var subject: UInt64
    package var row: JobRow

    package init(subject: UInt64, row: JobRow) {
        self.subject = subject
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__job_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobInfo.self)
        subject = unsafe c.pointee.subject
        row = unsafe try JobRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_info__init, for: "JobInfo")
        unsafe c.pointee.subject = subject
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__JobRow.self)
        return unsafe Native(c)
    }
}

package enum JobsQueryQuestion: Equatable, Sendable {
    case queues(JobQueuesQuery)
    case drives(JobDrivesQuery)
    case dead(DeadJobsQuery)
    case quarantine(QuarantineQuery)
}

package struct JobsQuery: Message {
    package var question: JobsQueryQuestion

    package init(question: JobsQueryQuestion) {
        self.question = question
    }

    package static let layout = unsafe Layout(cairn__jobs_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobsQuery.self)
        switch unsafe c.pointee.question_case.rawValue {
        case 1:
            question = unsafe try .queues(JobQueuesQuery(Native(c.pointee.queues)))
        case 2:
            question = unsafe try .drives(JobDrivesQuery(Native(c.pointee.drives)))
        case 3:
            question = unsafe try .dead(DeadJobsQuery(Native(c.pointee.dead)))
        case 60:
            question = unsafe try .quarantine(QuarantineQuery(Native(c.pointee.quarantine)))
        default: throw .missing(field: "JobsQuery.question")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__jobs_query__init, for: "JobsQuery")
        switch question {
        case .queues(let value):
            unsafe c.pointee.question_case = .init(rawValue: 1)
            unsafe c.pointee.queues = try value.fill(arena).bound(to: Cairn__JobQueuesQuery.self)
        case .drives(let value):
            unsafe c.pointee.question_case = .init(rawValue: 2)
            unsafe c.pointee.drives = try value.fill(arena).bound(to: Cairn__JobDrivesQuery.self)
        case .dead(let value):
            unsafe c.pointee.question_case = .init(rawValue: 3)
            unsafe c.pointee.dead = try value.fill(arena).bound(to: Cairn__DeadJobsQuery.self)
        case .quarantine(let value):
            unsafe c.pointee.question_case = .init(rawValue: 60)
            unsafe c.pointee.quarantine = try value.fill(arena).bound(
                to: Cairn__QuarantineQuery.self)
        }
        return unsafe Native(c)
    }
}

/// Lists the shard's queues of one kind that have work or dead jobs, by the time they are due.
package struct JobQueuesQuery: Message {
    package var kind: JobKind
    package var countMax: UInt32
    /// The cursor from the previous page. At most 16 bytes.
    package var cursor: [UInt8]?

    package init(kind: JobKind, countMax: UInt32, cursor: [UInt8]? = nil) {
        self.kind = kind
        self.countMax = countMax
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__job_queues_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobQueuesQuery.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "JobQueuesQuery.kind")
        countMax = unsafe c.pointee.count_max
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 16, "JobQueuesQuery.cursor") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_queues_query__init, for: "JobQueuesQuery")
        unsafe c.pointee.kind = Cairn__JobKind(rawValue: kind.rawValue)
        unsafe c.pointee.count_max = countMax
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 16, "JobQueuesQuery.cursor")
        }
        return unsafe Native(c)
    }
}

/// Lists the shard's drives by their ids, with all their queues.
package struct JobDrivesQuery: Message {
    /// The lowest id to list.
    package var first: UInt64
    package var countMax: UInt32

    package init(first: UInt64, countMax: UInt32) {
        self.first = first
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__job_drives_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobDrivesQuery.self)
        first = unsafe c.pointee.first
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_drives_query__init, for: "JobDrivesQuery")
        unsafe c.pointee.first = first
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

/// Lists a drive's dead jobs of one kind, by subject and without their payloads.
package struct DeadJobsQuery: Message {
    package var drive: UInt64
    package var kind: JobKind
    /// The last subject of the previous page. The list ends with an empty page.
    package var after: UInt64?

    package init(drive: UInt64, kind: JobKind, after: UInt64? = nil) {
        self.drive = drive
        self.kind = kind
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__dead_jobs_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeadJobsQuery.self)
        drive = unsafe c.pointee.drive
        kind = unsafe try readValue(c.pointee.kind.rawValue, "DeadJobsQuery.kind")
        after = unsafe c.pointee.has_after != 0 ? c.pointee.after : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__dead_jobs_query__init, for: "DeadJobsQuery")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.kind = Cairn__JobKind(rawValue: kind.rawValue)
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = after
        }
        return unsafe Native(c)
    }
}

/// A page can be short, or empty.
package struct JobsAnswer: Message {
    /// At most 1000 items.
    package var drives: [DriveJobQueues]
    /// Set if more queues may follow. At most 16 bytes.
    package var cursor: [UInt8]?
    /// Set if more drives may follow: the `first` of the next page.
    package var next: UInt64?
    /// At most 1000 items.
    package var dead: [JobInfo]
    /// At most 1000 items.
    package var quarantined: [QuarantinedVersion]

    package init(
        drives: [DriveJobQueues] = [], cursor: [UInt8]? = nil, next: UInt64? = nil,
        dead: [JobInfo] = [], quarantined: [QuarantinedVersion] = []
    ) {
        self.drives = drives
        self.cursor = cursor
        self.next = next
        self.dead = dead
        self.quarantined = quarantined
    }

    package static let layout = unsafe Layout(cairn__jobs_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobsAnswer.self)
        drives = unsafe try readList(
            c.pointee.drives, count: c.pointee.n_drives, max: 1000, "JobsAnswer.drives"
        ) { item throws(SchemaError) in unsafe try DriveJobQueues(Native(item)) }
        cursor =
            unsafe try c.pointee.has_cursor != 0
            ? readBytes(c.pointee.cursor, max: 16, "JobsAnswer.cursor") : nil
        next = unsafe c.pointee.has_next != 0 ? c.pointee.next : nil
        dead = unsafe try readList(
            c.pointee.dead, count: c.pointee.n_dead, max: 1000, "JobsAnswer.dead"
        ) { item throws(SchemaError) in unsafe try JobInfo(Native(item)) }
        quarantined = unsafe try readList(
            c.pointee.quarantined, count: c.pointee.n_quarantined, max: 1000,
            "JobsAnswer.quarantined"
        ) { item throws(SchemaError) in unsafe try QuarantinedVersion(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__jobs_answer__init, for: "JobsAnswer")
        unsafe (c.pointee.drives, c.pointee.n_drives) = try arena.list(
            drives, max: 1000, "JobsAnswer.drives"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__DriveJobQueues.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = try arena.bytes(cursor, max: 16, "JobsAnswer.cursor")
        }
        if let next {
            unsafe c.pointee.has_next = 1
            unsafe c.pointee.next = next
        }
        unsafe (c.pointee.dead, c.pointee.n_dead) = try arena.list(
            dead, max: 1000, "JobsAnswer.dead"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__JobInfo.self) }
        unsafe (c.pointee.quarantined, c.pointee.n_quarantined) = try arena.list(
            quarantined, max: 1000, "JobsAnswer.quarantined"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__QuarantinedVersion.self)
        }
        return unsafe Native(c)
    }
}

package struct DriveJobQueues: Message {
    package var drive: UInt64
    package var owner: UInt64
    /// When the oldest retained data was deleted. Absent if there is none that may be dropped.
    package var retainedSince: UInt64?
    /// At most 32 items.
    package var queues: [JobQueue]
    /// The number of infected versions; absent if there are none.
    package var infectedCount: UInt64?

    package init(
        drive: UInt64, owner: UInt64, retainedSince: UInt64? = nil, queues: [JobQueue] = [],
        infectedCount: UInt64? = nil
    ) {
        self.drive = drive
        self.owner = owner
        self.retainedSince = retainedSince
        self.queues = queues
        self.infectedCount = infectedCount
    }

    package static let layout = unsafe Layout(cairn__drive_job_queues__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveJobQueues.self)
        drive = unsafe c.pointee.drive
        owner = unsafe c.pointee.owner
        retainedSince = unsafe c.pointee.has_retained_since != 0 ? c.pointee.retained_since : nil
        queues = unsafe try readList(
            c.pointee.queues, count: c.pointee.n_queues, max: 32, "DriveJobQueues.queues"
        ) { item throws(SchemaError) in unsafe try JobQueue(Native(item)) }
        infectedCount = unsafe c.pointee.has_infected_count != 0 ? c.pointee.infected_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_job_queues__init, for: "DriveJobQueues")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.owner = owner
        if let retainedSince {
            unsafe c.pointee.has_retained_since = 1
            unsafe c.pointee.retained_since = retainedSince
        }
        unsafe (c.pointee.queues, c.pointee.n_queues) = try arena.list(
            queues, max: 32, "DriveJobQueues.queues"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__JobQueue.self)
        }
        if let infectedCount {
            unsafe c.pointee.has_infected_count = 1
            unsafe c.pointee.infected_count = infectedCount
        }
        return unsafe Native(c)
    }
}
