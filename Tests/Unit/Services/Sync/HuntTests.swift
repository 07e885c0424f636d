import Glibc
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
        let isClean = SyncHuntCommand.run(
            seeds: bounds[0]...bounds.last!, logsCalls: environment("SYNC_CALLS") != nil
        ) { lines.append($0) }
        if !isClean || environment("SYNC_SEEDS") != nil { print(lines.joined(separator: "\n")) }
        #expect(isClean)
    }

    /// These seeds once failed. A change of the engine or of the hunt may lead them elsewhere.
    @Test(
        arguments: [
            8_000_003_604, 8_000_004_800, 8_000_024_208, 9_000_012_166, 9_000_016_092,
            9_000_016_980,
        ] as [UInt64])
    func aSeedThatOnceFailedIsClean(seed: UInt64) {
        let isClean = SyncHuntCommand.run(seeds: seed...seed, logsCalls: false) { _ in }
        #expect(isClean)
    }

    @Test(arguments: 1...5 as ClosedRange<UInt64>)
    func aSeedGivesTheSameRunEachTime(seed: UInt64) {
        let digests = (0..<2).map { _ in
            SyncHunt.run(seed: seed, logsCalls: true).world.simulator.trace.digest
        }
        #expect(digests[0] == digests[1])
    }
}
