import Glibc
import HuntRunner
import SyncDevices
import Testing
import VirtualWorld

func environment(_ name: String) -> String? {
    unsafe getenv(name).map { unsafe String(cString: $0) }
}

@Suite struct HuntTests {
    /// `SYNC_SEEDS=100..2000` picks other seeds, and `SYNC_CALLS=1` shows every call of the engines.
    @Test func randomUsersAndFaultsBreakNoInvariant() {
        let bounds = (environment("SYNC_SEEDS") ?? "1..60").split(separator: ".").map {
            UInt64($0)!
        }
        var lines: [String] = []
        let isClean = Hunt.devices(logsCalls: environment("SYNC_CALLS") != nil)
            .run(seeds: bounds[0]...bounds.last!) { lines.append($0) }
        if !isClean || environment("SYNC_SEEDS") != nil { print(lines.joined(separator: "\n")) }
        #expect(isClean)
    }

    /// These seeds found bugs that need too many coincidences for a story.
    @Test(
        arguments: [
            9_001_206_444, 9_001_411_308, 9_001_607_034, 9_001_703_540, 9_001_804_987,
            9_001_842_554, 9_001_846_597, 9_002_004_026, 9_002_105_732, 9_002_307_469,
            9_002_409_447, 9_002_501_293, 9_002_608_194, 9_002_609_579, 9_020_027_319,
            9_020_032_790, 9_022_003_875,
        ]
            as [UInt64])
    func aSeedThatOnceFailedIsClean(seed: UInt64) {
        #expect(SyncHunt.run(seed: seed).world.flaw == nil)
    }

    @Test(arguments: 1...5 as ClosedRange<UInt64>)
    func aSeedGivesTheSameRunEachTime(seed: UInt64) {
        let digests = (0..<2).map { _ in
            SyncHunt.run(seed: seed, logsCalls: true).world.simulator.trace.digest
        }
        #expect(digests[0] == digests[1])
    }

    @Test func theRunnerShortensTheFirstRunThatFails() {
        let hunt = Hunt("toy") { run in
            let flaw = run.steps(of: 200) > 61 ? "step 62 breaks" : run.length < 9 ? "other" : nil
            return Hunt.Outcome(flaw: run.seed == 2 ? flaw : nil, counts: [:], timeline: [])
        }
        var lines: [String] = []
        let isClean = hunt.run(seeds: 1...3) { lines.append($0) }
        #expect(!isClean)
        #expect(lines.contains("To replay it: cairn-sim toy --seeds 2 --length 31"))
    }
}
