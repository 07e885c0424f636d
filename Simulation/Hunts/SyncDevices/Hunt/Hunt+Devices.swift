package import HuntRunner
internal import VirtualWorld

extension Hunt {
    package static func devices(logsCalls: Bool) -> Hunt {
        Hunt("devices") { run in
            var plan = HuntPlan(seed: run.seed)
            plan.stepCount = run.steps(of: plan.stepCount)
            let hunt = SyncHunt.run(seed: run.seed, plan, logsCalls: logsCalls)
            return Outcome(
                flaw: hunt.world.flaw.map { "sync: \($0)" }, counts: counts { hunt.coverage[$0] },
                timeline: hunt.world.history)
        }
    }
}
