@testable import Chaos
import Synchronization
import Testing
import TestSupport
import World

/// Tests the checks of a chaos run, on handwritten histories and times.
@Suite struct JudgementTests {
    struct Story: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let isFlawed: Bool
        let happens: @Sendable (inout KeyHistory) -> Void
    }

    static let stories = [
        Story(testDescription: "each read sees the last write", isFlawed: false) { record in
            record.does(.write(1), .done)
            record.does(.read, .read(1))
            record.does(.compareAndSet(from: 1, to: 2), .done)
            record.does(.read, .read(2))
        },
        Story(testDescription: "an acknowledged write is lost", isFlawed: true) { record in
            record.does(.write(1), .done)
            record.does(.read, .read(0))
        },
        Story(testDescription: "a read is stale", isFlawed: true) { record in
            record.does(.write(1), .done)
            record.does(.write(2), .done)
            record.does(.read, .read(1))
        },
        Story(testDescription: "a write is done a second time", isFlawed: true) { record in
            record.does(.write(1), .done)
            record.does(.write(2), .done)
            record.does(.read, .read(2))
            record.does(.read, .read(1))
        },
        Story(testDescription: "two callers win the same comparison", isFlawed: true) { record in
            record.does(.write(1), .done)
            record.does(.compareAndSet(from: 1, to: 2), .done)
            record.does(.compareAndSet(from: 1, to: 3), .done)
        },
        Story(testDescription: "a refused write is done after all", isFlawed: true) { record in
            record.does(.write(1), .refused)
            record.does(.read, .read(1))
        },
        Story(testDescription: "an unanswered write takes effect late", isFlawed: false) { record in
            record.does(.write(1), .unknown)
            record.does(.read, .read(0), by: 2)
            record.does(.read, .read(1), by: 2)
        },
        Story(testDescription: "an unanswered write appears and vanishes", isFlawed: true) {
            record in
            record.does(.write(1), .unknown)
            record.does(.read, .read(1), by: 2)
            record.does(.read, .read(0), by: 2)
        },
    ]

    @Test(arguments: stories) func `a history gets the expected verdict`(_ story: Story) {
        var record = KeyHistory("register")
        record.does(.write(0), .done)
        story.happens(&record)
        #expect((record.flaw() != nil) == story.isFlawed, "\(record.text)")
    }

    @Test func `a run says which faults are possible, and why others are not`() {
        #expect(
            RandomFaults.summary(at: .lab(network: "10.77.0"))
                == "faults: kill, stop, pause, wipe, kill-all, part, deafen, mute, split\n")
        #expect(
            RandomFaults.summary(at: .plain(reason: "needs nft"))
                == "faults: kill, stop, pause, wipe, kill-all; not part, deafen, mute, split "
                + "(needs nft)\n")
    }

    @Test func `a gap between writes counts only while a majority is healthy`() {
        let clock = ManualClock()
        let progress = WriteOutageTracker(by: clock)
        clock.advance(by: .seconds(60))
        progress.wrote()
        #expect(progress.longestGap == .zero)
        progress.count(true)
        clock.advance(by: .seconds(2))
        progress.wrote()
        clock.advance(by: .seconds(1))
        progress.count(false)
        clock.advance(by: .seconds(60))
        progress.count(true)
        #expect(progress.gaps.map(\.time) == [.seconds(2), .seconds(1)])
        // A gap is visible before the next write ends it.
        clock.advance(by: .seconds(7))
        #expect(progress.longestGap == .seconds(7))
        #expect(progress.gaps.first?.end == clock.now())
    }

    /// A script stands in for `cairn`, and its server never becomes ready.
    @Test(arguments: [
        ("exec sleep 60", "node 1 is not ready after 1.0 seconds"),
        ("exit 3", "node 1 ended by itself, with code 3"),
    ])
    @MainActor func `a node that does not come up is found`(_ server: String, _ finding: String)
        async throws
    {
        let folder = "/tmp/cairn-chaos-tests-\(UInt64.random(in: 1...(.max)))"
        _ = try await ExternalCommand.run(["mkdir", folder], outputFile: folder + "-notes")
        let script = "case $1 in init) echo cairn-admin-none ;; server) \(server) ;; esac"
        _ = try await ExternalCommand.run(
            ["sh", "-c", "printf '#!/bin/sh\\n%s\\n' \"$0\" > \(folder)/cairn", script],
            outputFile: folder + "-notes")
        _ = try await ExternalCommand.run(
            ["chmod", "+x", folder + "/cairn"], outputFile: folder + "-notes")
        var order = ChaosRun.Options()
        order.folder = folder + "/run"
        order.cairn = folder + "/cairn"
        order.recoveryTimeout = .seconds(1)
        let said = Mutex("")
        let trial = try await ChaosRun(order) { line in said.withLock { $0 += line } }
        let isPassed = try await trial.run(startingWith: 1) {}
        #expect(!isPassed)
        #expect(said.withLock { $0 }.contains(finding), "\(said.withLock { $0 })")
        _ = try await ExternalCommand.run(["rm", "-r", folder], outputFile: folder + "-notes")
    }
}

extension KeyHistory {
    fileprivate mutating func does(_ operation: Operation, _ answer: Answer, by process: Int = 1) {
        call(operation, by: process)
        self.answer(answer, to: operation, by: process)
    }
}
