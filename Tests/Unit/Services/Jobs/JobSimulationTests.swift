import JobWorkers
import Testing

@Suite struct JobSimulationTests {
    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `each job and schedule takes effect once and all text is found, whatever happens`(
        seed: UInt64
    ) {
        let run = JobSimulation(seed: seed)
        #expect(run.run() == nil)
        #expect(run.counts["jobs checked"] ?? 0 > 0 && run.counts["texts found"] ?? 0 > 0)
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `editors converge and lose no acknowledged edit`(seed: UInt64) {
        let run = JobSimulation(seed: seed, hasEditors: true)
        #expect(run.run() == nil)
        #expect(run.counts["concurrent edit"] ?? 0 > 0)
    }

    @Test func `a drive's slow jobs don't hold up each job of another drive`() {
        #expect(JobSimulation(seed: 1, mayHaveShortQueues: false).runBesideSlowJobs() == nil)
    }

    @Test func `a seed repeats its run`() {
        let runs = [JobSimulation(seed: 5), JobSimulation(seed: 5)]
        for run in runs { _ = run.run() }
        #expect(runs[0].digest == runs[1].digest)
    }
}
