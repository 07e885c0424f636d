package import HuntRunner
internal import VirtualWorld

extension Hunt {
    /// Without `memberCount`, the clusters have 3, 5 and 7 members in turn.
    package static func raft(memberCount: Int?) -> Hunt {
        Hunt("raft" + (memberCount.map { " --members \($0)" } ?? "")) { run in
            do throws(RandomizedRaftRun.Failure) {
                let done = try RandomizedRaftRun.check(
                    seed: run.seed, memberCount: memberCount ?? [3, 5, 7][Int(run.seed % 3)],
                    stepCount: run.steps(of: 1_200))
                return Outcome(
                    flaw: nil, counts: counts { done.cluster.checker.coverage[$0] }, timeline: [])
            } catch {
                return Outcome(flaw: error.rule, counts: [:], timeline: error.timeline)
            }
        }
    }
}
