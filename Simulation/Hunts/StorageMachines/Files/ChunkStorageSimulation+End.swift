internal import Crypto
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

// The checks after all faults have ended (invariants 1 and 4).
extension ChunkStorageSimulation {
    func checkEnd() {
        // Let uploads end, and late calls arrive.
        simulator.run(for: .seconds(16))
        // A first scrub may find damage, and repairs it.
        if hasDamage { scrub() }
        let began = simulator.now
        wait {
            forgetPurgedFiles(isLate: simulator.now - began > .seconds(45))
            return machines.flaw(chunksOfFiles) ?? ledger.strayFlaw ?? reportFlaw(lost: [])
        }
        guard flaw == nil else { return }
        let before = repairCount
        let lost = loseChunks()
        scrub()
        readEveryReplica()
        if repairCount != before { ledger.fail("a damaged replica wasn't found or replaced") }
        checkLosses(lost)
        if let leak = machines.leak() { ledger.fail(leak) }
        for node in machines.numbers {
            if let flaw = machines.machine(node)?.plaintextFlaw { ledger.fail(flaw) }
        }
    }

    /// Runs until `findFlaw` finds nothing, and fails if that takes too long.
    private func wait(until findFlaw: () -> String?) {
        let end = simulator.now + .seconds(150)
        while flaw == nil, let found = findFlaw() {
            guard simulator.now < end else { return ledger.fail(found) }
            simulator.run(for: .seconds(2))
        }
    }

    /// Drops the files that were restored too late, because their chunks were rightly purged. A
    /// damaged disk may also have had the only retained bytes.
    private func forgetPurgedFiles(isLate: Bool) {
        files = files.filter { _, file in
            !file.chunks.contains { id in
                returned.contains(id) && (!ledger.hasBytes(of: id) || hasDamage && isLate)
            }
        }
    }

    private func reportFlaw(lost: [Digest]) -> String? {
        let reports = machines.reports().sorted { $0.key < $1.key }
        for (node, report) in reports {
            guard report.belowTargetCount == 0, report.awaitedCount == 0, report.deletedCount == 0,
                report.epoch == machines.view.epoch, report.searched != nil
            else { return "storage node \(node) still has work: \(report)" }
        }
        let countedCount = reports.reduce(0) { $0 + Int($1.value.partitionCount) }
        guard countedCount == PlacementTable.partitionCount else {
            return "the storage nodes count the replicas of \(countedCount) partitions"
        }
        let reported = Set(reports.flatMap(\.value.lost))
        return reported == Set(lost.map(\.hex))
            ? nil : "the chunks \(lost) are lost, and \(reported.sorted()) are reported"
    }

    private var repairCount: UInt64 {
        machines.reports().values.reduce(0) { $0 + $1.repairedCount + $1.damagedCount }
    }

    /// Scrubs all nodes. Each scrub must read all chunks that its node has had throughout.
    private func scrub() {
        let (before, began) = (machines.reports(), simulator.now)
        var dates: [UInt64: Int64] = [:]
        for node in machines.numbers {
            dates[node] = machines.machine(node)?.clock.wallTime().nanosecondsSince1970
            machines.host(node)?.run { await $0.maintenance?.verify() }
        }
        wait {
            for (node, report) in machines.reports().sorted(by: { $0.key < $1.key }) {
                guard report.verified >= dates[node] ?? 0 else {
                    return "the scrub of storage node \(node) doesn't end"
                }
                let count = ledger.chunks.values.count { $0[node].held.wasAlways(since: began) }
                if Int(report.verifiedCount) - Int(before[node]?.verifiedCount ?? 0) < count {
                    ledger.fail("the scrub of storage node \(node) skips chunks")
                }
            }
            return nil
        }
    }

    /// Reads each chunk through each of its owners, which try their own replicas first.
    private func readEveryReplica() {
        let (chunks, table) = (chunksOfFiles.sorted(), machines.view.current)
        for node in machines.numbers {
            runSomewhere(at: node) { run, client in
                for id in chunks where table.owners(of: id).contains(node) && !run.pool[id].isEmpty
                {
                    do { try await client.read(id, run.pool[id].indices) } catch {
                        run.ledger.fail("chunk \(id) of a file can't be read: \(error)")
                    }
                }
            }
        }
        simulator.run(for: .seconds(2))
    }

    /// Adds a file whose chunks no node has, and returns them. Also adds such an upload, whose
    /// chunks are still to come.
    private func loseChunks() -> [Digest] {
        let chunks = (0..<4).map { _ in ChunkPool.hash(of: Array("lost \(random.next())".utf8)) }
        returned.formUnion(chunks)
        files[0] = File(shard: 0, chunks: Array(chunks[1...]))
        uploads[0] = File(shard: 1, chunks: [chunks[0]])
        return Array(chunks[1...])
    }

    private func checkLosses(_ lost: [Digest]) {
        wait { reportFlaw(lost: lost) }
        runSomewhere { run, client in
            guard await !client.findsLoss(among: lost) else {
                return run.coverage.note(.lossReported)
            }
            run.ledger.fail("a download of a lost chunk may begin")
        }
        simulator.run(for: .seconds(1))
        files[0] = nil
        scrub()
        wait { reportFlaw(lost: []) }
    }
}
