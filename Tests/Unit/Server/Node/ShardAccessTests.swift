import Schema
import Testing

@testable import Assembly

@Suite struct ShardAccessTests {
    @Test func `an administrator may manage a shard's dead jobs, but can't reach its files`() {
        func allows(_ body: DriveCommandBody) -> Bool {
            AdminSession.jobCommand(encoded(DriveCommand(body: body)), by: 7) != nil
        }
        func job(_ step: JobCommandStep) -> DriveCommandBody {
            .job(JobCommand(drive: 1, kind: .text, step: step))
        }
        #expect(allows(job(.retry(RetryJobs()))) && allows(job(.drop(DropJobs()))))
        #expect(!allows(job(.lease(LeaseJobs(countMax: 1)))))
        #expect(!allows(.deleteDrive(DeleteDrive(drive: 1))))
        #expect(AdminSession.jobCommand([255], by: 7) == nil)

        func review(by account: UInt64) -> DriveCommand {
            let review = ReviewVersion(action: .delete, item: 9, version: 1, administrator: account)
            return DriveCommand(body: job(.review(review)))
        }
        #expect(AdminSession.jobCommand(encoded(review(by: 1)), by: 7) == review(by: 7))

        let dead = JobsQuery(question: .dead(DeadJobsQuery(drive: 1, kind: .text)))
        let stat = DriveQuery(
            drive: 1, actor: Actor(user: 1), time: 0, question: .stat(StatQuery()))
        #expect(AdminSession.isForAdministrators(encoded(ShardQuery(question: .jobs(dead)))))
        #expect(!AdminSession.isForAdministrators(encoded(ShardQuery(question: .drive(stat)))))
    }
}
