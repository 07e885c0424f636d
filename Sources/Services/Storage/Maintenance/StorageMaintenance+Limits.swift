extension StorageMaintenance {
    /// The sizes of the pages and batches in which maintenance works.
    package struct Limits: Sendable {
        /// The number of partitions in one confirmation to the control group.
        package var confirmedCountMax = 64
        /// The number of partitions whose chunk lists are in memory together.
        package var comparedCountMax = 256
        /// The number of owed replicas that one round sends.
        package var owedCountMax = 100
        /// The number of handed-off replicas that are dropped together.
        package var droppedCountMax = 16
        /// The number of chunks per query that asks a shard whether files refer to them. Each query
        /// takes the shard a few milliseconds.
        package var askedCountMax = 64
        /// The number of chunks in one page of a search for garbage.
        package var searchedCountMax = 1_000
        /// The number of chunks after which a scrub saves its progress.
        package var scrubbedCountMax = 100
        /// The bytes in concurrent transfers. Few are allowed, because user requests come first.
        package var fetchedByteCountMax = 4 << 20
        /// The number of concurrent transfers. Many are allowed, because each waits for a disk sync.
        package var fetchedCountMax = 64
        /// The number of concurrent transfers under user load.
        package var fetchedCountMaxBusy = 8
        /// Smaller chunks stay replicas: their fragments would waste most of a block each.
        package var codedByteCountMin = 256 << 10
        /// The number and total size of the chunks that go through a conversion together.
        package var convertedCountMax = 64
        package var convertedByteCountMax = 32 << 20
        /// The number of pieces whose lists are merged together, unless one partition has more.
        package var surveyedCountMax = 4_000

        package init() {}
    }
}
