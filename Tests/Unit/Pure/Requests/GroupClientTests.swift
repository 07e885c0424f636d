import Requests
import Schema
import Testing

/// Tests how a client handles answers, refusals and timeouts.
@Suite struct GroupClientTests {
    // MARK: Sessions

    @Test func `a command waits for a session, and further ones share it`() {
        var harness = ClientHarness()
        #expect(harness.command(1, group: 5) == ["open 5"])
        #expect(harness.command(2, group: 5) == [])
        #expect(harness.opened("open 5", 9) == ["command 1 of 9 in 5", "command 2 of 9 in 5"])
        #expect(harness.command(3, group: 5) == ["command 3 of 9 in 5"])
        #expect(harness.done("command 2 of 9 in 5") == ["2: done"])
    }

    @Test func `a session has 64 commands in flight, and another session takes the rest`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        for caller in 2...64 {
            #expect(harness.command(caller, group: 5) == ["command \(caller) of 9 in 5"])
        }
        #expect(harness.command(65, group: 5) == ["open 5"])
        // The window begins with the lowest number that has no answer.
        #expect(harness.done("command 2 of 9 in 5") == ["2: done"])
        #expect(harness.done("command 1 of 9 in 5") == ["1: done", "command 65 of 9 in 5"])
        #expect(harness.opened("open 5", 10) == [])
        #expect(harness.command(66, group: 5) == ["command 66 of 9 in 5"])
        #expect(harness.command(67, group: 5) == ["command 1 of 10 in 5"])
    }

    @Test func `sessions are opened for all commands that wait, and no more`() {
        var harness = ClientHarness()
        let sent = (1...200).flatMap { harness.command($0, group: 5) }
        #expect(sent == Array(repeating: "open 5", count: 4))
    }

    @Test func `an expired session is replaced by a new one if nothing can have been done`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        #expect(harness.refused("command 1 of 9 in 5", .sessionExpired, .unknown) == ["open 5"])
        #expect(harness.opened("open 5", 10) == ["command 1 of 10 in 5"])
        #expect(harness.refused("command 1 of 10 in 5", .unknown) == ["command 1 of 10 in 5"])
        #expect(
            harness.refused("command 1 of 10 in 5", .sessionExpired, .unknown)
                == ["1: session_expired, unknown"])
    }

    @Test func `a session that was idle for long is not used again`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        _ = harness.done("command 1 of 9 in 5")
        harness.now = .seconds(300)
        #expect(harness.command(2, group: 5) == ["open 5"])
    }

    @Test func `commands are refused if a group has no capacity for a session`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.command(2, group: 5)
        #expect(
            harness.refused("open 5", .tooManySessions)
                == ["1: too_many_sessions, not done", "2: too_many_sessions, not done"])
    }

    // MARK: Retries

    @Test func `a command whose outcome is unknown keeps its number`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        #expect(harness.refused("command 1 of 9 in 5", .unknown) == ["command 1 of 9 in 5"])
        // Further retries come after growing delays.
        #expect(harness.refused("command 1 of 9 in 5", .unknown) == [])
        #expect(harness.pass(.milliseconds(20)) == ["command 1 of 9 in 5"])
        #expect(harness.done("command 1 of 9 in 5") == ["1: done"])
    }

    @Test func `a closed connection leaves the outcome unknown`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        _ = harness.read(2, group: 6)
        #expect(
            harness.step(.lost(node: 0, reason: "the link was closed"))
                == ["command 1 of 9 in 5", "read 6"])
    }

    @Test func `an answer to an earlier attempt is ignored`() {
        var harness = ClientHarness()
        _ = harness.read(1, group: 5)
        let early = harness.ticket(of: "read 5")
        #expect(harness.refused("read 5", .unknown) == ["read 5"])
        let refusal = ClientAnswerBody.refused(.notDone(.malformed, ""))
        #expect(harness.step(.answered(ticket: early, refusal)) == [])
        #expect(harness.done("read 5") == ["1: done"])
    }

    // MARK: Unavailable groups

    @Test(arguments: 0..<20) func `a retry delay ends on a whole nanosecond`(tryCount: Int) {
        var harness = ClientHarness()
        _ = harness.read(1, group: 5)
        _ = harness.refused("read 5", .noLeader)
        for _ in 0..<tryCount {
            _ = harness.pass(.seconds(1))
            _ = harness.refused("read 5", .noLeader)
        }
        let due = harness.client.dueAt ?? .zero
        #expect(due > harness.now && due.components.attoseconds % 1_000_000_000 == 0)
    }

    @Test func `a group without a leader gets one request at a time, and others don't notice`() {
        var harness = ClientHarness()
        _ = harness.read(1, group: 5)
        #expect(harness.refused("read 5", .noLeader) == [])
        for caller in 2...1000 { #expect(harness.read(caller, group: 5) == []) }
        #expect(harness.read(1001, group: 6) == ["read 6"])
        #expect(harness.done("read 6") == ["1001: done"])
        for _ in 0..<5 {
            #expect(harness.pass(.milliseconds(200)) == ["read 5"])
            #expect(harness.refused("read 5", .noLeader) == [])
        }
        #expect(harness.pass(.milliseconds(200)) == ["read 5"])
        let sent = harness.done("read 5")
        #expect(sent.count == 1000 && sent.dropFirst().allSatisfy { $0 == "read 5" })
    }

    @Test func `an overloaded group gets two requests for each one that it answers`() {
        var harness = ClientHarness()
        for caller in 1...100 { _ = harness.read(caller, group: 5) }
        for _ in 1...50 { #expect(harness.refused("read 5", .overloaded) == []) }
        for _ in 1...25 { #expect(harness.done("read 5").filter { $0 == "read 5" }.count == 2) }
    }

    @Test func `a request that gets no answer does not hold up the others of its group`() {
        var harness = ClientHarness()
        for caller in 1...2 { _ = harness.read(caller, group: 5) }
        for _ in 1...2 { _ = harness.refused("read 5", .noLeader) }
        #expect(harness.pass(.milliseconds(50)) == ["read 5"])
        #expect(harness.pass(.milliseconds(50)) == ["read 5"])
    }

    @Test func `the client switches away from a node that has long had no leader`() {
        var harness = ClientHarness(nodeCount: 3)
        _ = harness.read(1, group: 5)
        #expect(harness.refused("read 5", .noLeader) == [])
        var sent: [String] = []
        while harness.now < .seconds(3), sent.first != "leave node 0" {
            #expect(harness.pass(.milliseconds(100)).count <= 1)
            if harness.isUnderWay("read 5") { sent = harness.refused("read 5", .noLeader) }
        }
        #expect(sent == ["leave node 0", "read 5 at node 1"])
        #expect(harness.now >= .milliseconds(1500) && harness.now < .seconds(2))
    }

    @Test func `the client tries each node for a group, and pauses after the last`() {
        var harness = ClientHarness(nodeCount: 2)
        _ = harness.read(1, group: 5)
        #expect(harness.refused("read 5", .noGroup) == ["leave node 0", "read 5 at node 1"])
        #expect(harness.refused("read 5 at node 1", .witness) == ["leave node 1"])
        #expect(harness.pass(.milliseconds(20)) == ["read 5"])
        #expect(harness.read(2, group: 6) == ["read 6"])
    }

    @Test func `the client switches away from a node that does not answer`() {
        var harness = ClientHarness(nodeCount: 2)
        _ = harness.read(1, group: 5)
        #expect(harness.pass(.seconds(59)) == [])
        #expect(harness.pass(.seconds(1)) == ["leave node 0", "read 5 at node 1"])
    }

    // MARK: Failed or unknown outcomes

    @Test func `failures say whether something may have been done`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        _ = harness.command(2, group: 5)
        _ = harness.read(3, group: 5)
        _ = harness.refused("command 1 of 9 in 5", .noLeader)
        _ = harness.command(4, group: 5)
        // The first was refused, the second and third have no answer, the fourth was never sent.
        #expect(harness.step(.cancel(1)) == ["1: cancelled, not done"])
        #expect(harness.step(.cancel(2)) == ["2: cancelled, unknown"])
        #expect(harness.step(.cancel(3)) == ["3: cancelled, not done"])
        #expect(harness.step(.cancel(4)) == ["4: cancelled, not done"])
    }

    @Test func `a deadline ends a request with its last failure`() {
        var harness = ClientHarness()
        _ = harness.read(1, group: 5)
        _ = harness.refused("read 5", .noLeader)
        _ = harness.read(2, group: 5)
        _ = harness.read(3, group: 6)
        harness.now = .seconds(100)
        #expect(
            harness.step(.timePassed).filter { $0.contains(":") }
                == ["1: no_leader, not done", "2: no_leader, not done", "3: timed_out, not done"])
        #expect(harness.client.requestCount == 0)
    }

    @Test func `a client that was frozen sends no command after its deadline`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        _ = harness.refused("command 1 of 9 in 5", .noLeader)
        _ = harness.command(2, group: 6)
        harness.now = .seconds(100)
        #expect(harness.opened("open 6", 8) == [])
        let late = GroupClient.Request(.command([1]), to: .group(6), until: .seconds(90))
        #expect(harness.step(.ask(3, late)) == [])
        #expect(
            harness.step(.timePassed)
                == ["1: no_leader, not done", "2: timed_out, not done", "3: timed_out, not done"])
        #expect(harness.client.requestCount == 0)
    }

    @Test func `a permanent refusal can't undo an earlier attempt`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5)
        _ = harness.opened("open 5", 9)
        _ = harness.refused("command 1 of 9 in 5", .unknown)
        #expect(
            harness.refused("command 1 of 9 in 5", .unauthorized) == ["1: unauthorized, unknown"])
    }

    @Test func `a command can be resubmitted under its id, and keeps its number`() {
        var harness = ClientHarness()
        _ = harness.command(1, group: 5, id: 7)
        _ = harness.opened("open 5", 9)
        #expect(harness.step(.cancel(1)) == ["1: cancelled, unknown"])
        #expect(harness.command(2, group: 5, id: 7) == ["command 1 of 9 in 5"])
        // The later caller replaces the earlier one.
        #expect(
            harness.command(3, group: 5, id: 7) == ["2: cancelled, unknown", "command 1 of 9 in 5"])
        #expect(harness.done("command 1 of 9 in 5") == ["3: done"])
        // The command's session gets no new commands, so that the group keeps the answer.
        #expect(harness.command(4, group: 5) == ["open 5"])
    }

    // MARK: Limits

    @Test func `groups that don't answer leave capacity for others`() {
        var harness = ClientHarness(requestCountMax: 120)
        var caller = 0
        for group in 1...4 {
            var count = 0
            while true {
                caller += 1
                let refused = harness.read(caller, group: UInt64(group)).last { $0.contains(":") }
                if let refused {
                    #expect(refused == "\(caller): overloaded, not done")
                    break
                }
                count += 1
            }
            #expect(count == [60, 30, 15, 8][group - 1])
        }
    }

    @Test func `large requests are limited by their bytes`() {
        var harness = ClientHarness()
        let large = GroupClient.Question.read([UInt8](repeating: 0, count: 100 << 20))
        #expect(harness.ask(1, .group(5), large) == ["read 5"])
        #expect(harness.ask(2, .group(5), large) == ["2: overloaded, not done"])
        #expect(harness.ask(3, .group(6), large) == ["read 6"])
    }

    // MARK: Drives

    private static let drive = HashSlots.firstDrive(of: 7) + 1

    @Test func `a drive's command follows its slot, under a new number`() {
        var harness = ClientHarness()
        _ = harness.ask(1, .drive(Self.drive), .command([1]))
        _ = harness.opened("open 1", 9)
        #expect(harness.refused("command 1 of 9 in 1", .unknown) == ["command 1 of 9 in 1"])
        #expect(harness.done("command 1 of 9 in 1", refusing: .slotMoved, 3) == ["open 3"])
        #expect(harness.opened("open 3", 10) == ["command 1 of 10 in 3"])
        #expect(harness.done("command 1 of 10 in 3", refusing: .nameTaken) == ["1: done"])
        #expect(harness.ask(2, .drive(Self.drive), .command([1])) == ["command 2 of 10 in 3"])
    }

    @Test func `a request for a drive that is being moved is retried after a delay`() {
        var harness = ClientHarness()
        _ = harness.ask(1, .drive(Self.drive), .command([1]))
        _ = harness.opened("open 1", 9)
        #expect(harness.done("command 1 of 9 in 1", refusing: .slotFrozen, 7) == [])
        #expect(harness.pass(.milliseconds(20)) == ["command 2 of 9 in 1"])
        _ = harness.done("command 2 of 9 in 1", refusing: .slotFrozen, 7)
        #expect(harness.step(.cancel(1)) == ["1: cancelled, not done"])
    }

    @Test func `the slot table is read if a shard doesn't know a drive's new shard`() {
        var harness = ClientHarness()
        _ = harness.ask(1, .drive(Self.drive), .read([]))
        #expect(harness.done("read 1", refusing: .slotElsewhere, 7) == ["read 0"])
        let runs = [SlotRun(slotCount: 4096, shard: 4)]
        let table = ControlQueryAnswer(answer: .slots(SlotsAnswer(epoch: 3, runs: runs)))
        #expect(harness.done("read 0", encoded(table)) == ["read 4"])
        #expect(harness.done("read 4") == ["1: done"])
    }

    @Test func `the slot table is read if no node has the shard any more`() {
        var harness = ClientHarness()
        _ = harness.ask(1, .drive(Self.drive), .read([]))
        #expect(harness.refused("read 1", .noGroup) == ["leave node 0", "read 0"])
        let runs = [SlotRun(slotCount: 4096, shard: 4)]
        let table = ControlQueryAnswer(answer: .slots(SlotsAnswer(epoch: 3, runs: runs)))
        #expect(harness.done("read 0", encoded(table)) == ["read 4"])
    }

    /// The command's session can't be opened, so the shard never gets to refuse the command.
    @Test func `a command for a shard that is gone finds the next one too`() {
        var harness = ClientHarness()
        #expect(harness.ask(1, .drive(Self.drive), .command([1])) == ["open 1"])
        #expect(harness.refused("open 1", .noGroup) == ["leave node 0", "read 0"])
        let runs = [SlotRun(slotCount: 4096, shard: 4)]
        let table = ControlQueryAnswer(answer: .slots(SlotsAnswer(epoch: 3, runs: runs)))
        #expect(harness.done("read 0", encoded(table)) == ["open 4"])
    }
}
