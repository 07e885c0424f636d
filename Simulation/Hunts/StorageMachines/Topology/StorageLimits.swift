package import Storage
package import VirtualWorld

/// The settings of storage clients and of maintenance in one run.
package struct StorageLimits {
    package var maintenance = StorageMaintenance.Settings()
    package var client = StorageClient.Limits()
    /// The memory of a maintenance client.
    var maintenanceByteCountMax = 32 << 20
    /// The number of unsent bytes at which a connection pauses its sender. Nil keeps the default.
    var highWatermark: Int?
    /// How often a node learns of a placement up to two seconds late.
    var lateNewsProbability = 0.2

    /// Creates settings that suit a run of a few seconds.
    package init() {
        maintenance.comparisonInterval = .seconds(5)
        maintenance.comparisonIntervalShort = .seconds(1)
        maintenance.scrubInterval = .seconds(60)
        maintenance.garbageCollectionInterval = .seconds(2)
        maintenance.condemnedTime = .seconds(5)
        maintenance.deletedTime = .seconds(30)
        maintenance.purgeInterval = .seconds(2)
        maintenance.lossInterval = .seconds(10)
        // In most runs every download reads the disks, so that no cache hides a lost chunk.
        client.cacheByteCountMax = 0
        client.cacheTime = .seconds(1)
    }

    /// Lets garbage be found, deleted and purged within ten seconds.
    mutating func hurry() {
        maintenance.garbageCollectionInterval = .milliseconds(500)
        maintenance.condemnedTime = .milliseconds(1_500)
        maintenance.deletedTime = .seconds(6)
        maintenance.purgeInterval = .seconds(1)
    }

    /// Makes each page or batch so small in half of the runs that a few chunks fill several.
    package mutating func shrink(using random: inout SeededGenerator) {
        func draw(_ limit: inout Int, _ range: ClosedRange<Int>) {
            if random.chance(0.5) { limit = Int.random(in: range, using: &random) }
        }
        draw(&maintenance.limits.confirmedCountMax, 100...1_000)
        draw(&maintenance.limits.comparedCountMax, 1...4)
        draw(&maintenance.limits.owedCountMax, 1...4)
        draw(&maintenance.limits.droppedCountMax, 1...3)
        draw(&maintenance.limits.askedCountMax, 4...12)
        draw(&maintenance.limits.searchedCountMax, 8...30)
        draw(&maintenance.limits.scrubbedCountMax, 1...10)
        draw(&maintenance.limits.fetchedByteCountMax, 100...10_000)
        draw(&maintenance.limits.fetchedCountMax, 1...3)
        draw(&maintenance.limits.fetchedCountMaxBusy, 1...2)
        draw(&client.pieceByteCount, 1_000...4_000)
        draw(&client.answeredByteCountMax, 3_000...12_000)
        if random.chance(0.2) {
            // Some of the concurrent transfers get no buffer.
            (maintenanceByteCountMax, maintenance.limits.fetchedCountMax) = (40 << 10, 6)
        }
        if random.chance(0.5) { lateNewsProbability = 0.7 }
        if random.chance(0.3) { highWatermark = 2_000 }
        if random.chance(0.3) { client.cacheByteCountMax = random.chance(0.5) ? 20_000 : 200_000 }
    }
}
