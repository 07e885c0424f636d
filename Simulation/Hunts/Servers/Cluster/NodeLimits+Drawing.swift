internal import Accounts
internal import Assembly
internal import Chunks
internal import Drive
internal import Files
internal import Jobs
internal import Journal
internal import Raft
internal import Replication
internal import Storage
internal import StorageMachines
internal import VirtualWorld

extension NodeLimits {
    /// Draws limits that a few small files and a minute of work reach.
    init(for features: Set<Feature>, drawing random: inout SeededGenerator) {
        self.init()
        precondition(
            maintenance.condemnedTime > .nanoseconds(drive.checkTimeMax + drive.clockSkewMax),
            "by default, chunks are deleted while a save may rely on its check")
        drive.runGap = random.pick(0, drive.runGap)
        (drive.uploadTime, drive.sweptItemCount) = (30_000_000_000, random.pick(2, 500))
        if let feature = Feature.modelled.first(where: features.contains) {
            drive = Limits(for: feature, hasDevices: features.contains(.sync), &random)
        }
        passwordCost = .negligible
        files.smallByteCountMax = 300
        files.chunkByteCount = 4_000
        files.uploads.averageChunkByteCountMin = 1
        (files.answerTime, files.chunkTime) = (.seconds(3), .seconds(4))
        if features.contains(.commits) { files.drawForSync(&random) }
        if features.contains(.collaboration) {
            files.tree.namedShareCountPerCommand = 3
            if random.chance(0.3) { files.listedShareCountMax = 2 }
            if random.chance(0.5) { files.accountCountPerPage = 2 }
        }
        storageNode = StorageNode.Settings(drawing: &random)
        storageNode.listCountMax = 1_000
        var storage = StorageLimits()
        if random.chance(0.5) { storage.shrink(using: &random) }
        (maintenance, storageClient) = (storage.maintenance, storage.client)
        // Each confirmation makes the control group decode the placement.
        maintenance.limits.confirmedCountMax = 1_000
        maintenance.deletedTime = .seconds(random.pick(2, 20))
        maintenance.limits.codedByteCountMin = 1_000
        garbageIntervalMax = .seconds(random.pick(2, 5))
        // Together these must be shorter than `condemnedTime`.
        (drive.checkTimeMax, drive.clockSkewMax) = (3_000_000_000, 1_000_000_000)
        drive.rewind.batchCount = random.pick(2, 1_000)
        drive.exportedRowCount = random.pick(10, 2_000)
        (drive.jobs.leaseTime, drive.jobs.retryTime) = (3_000_000_000, 200_000_000)
        (drive.jobs.attemptCountMax, drive.jobs.countMax) = (3, random.pick(3, 1_000))
        (drive.jobs.backfillItemCount, drive.jobs.backfillJobCount) = (5, 2)
        (jobs.renewalInterval, jobs.retryInterval) = (.seconds(1), .milliseconds(500))
        (jobs.obstacleInterval, jobs.answerTime) = (.seconds(2), .seconds(2))
        jobs.sweepInterval = .seconds(10)
        (drive.editing.quietTime, drive.editing.unsavedTimeMax) = (500_000_000, 2_000_000_000)
        if random.chance(0.5) {
            (drive.editing.editCountMax, drive.editing.idleTime) = (25, 2_000_000_000)
        }
        journal.segmentByteCount = 4 << 20
        journal.batchByteCountMax = 2 << 20
        // The control group then has three voters, and no learners.
        if features.contains(.outsiders), random.chance(0.5) { host.raft.memberCountMax = 5 }
        if features.contains(.zones) {
            // With the drawn intervals, hundreds of nodes would do little but compare replicas.
            (storageNode, maintenance) = (StorageNode.Settings(), StorageMaintenance.Settings())
            storageNode.chunks.preallocationByteCount = 64 << 10
            (storageClient, garbageIntervalMax) = (StorageClient.Limits(), nil)
        }
        host.flushTicks = random.pick(10, host.flushTicks)
        host.raft.keptByteCount = random.pick(4 << 10, host.raft.keptByteCount)
        host.raft.stragglerByteCountMax = random.pick(16 << 10, host.raft.stragglerByteCountMax)
    }
}
