extension StorageReport {
    /// Whether the node has counted the chunk replicas of its partitions, under a placement that
    /// requires at least `count` replicas. A count from before other nodes joined proves too
    /// little.
    package func isCounted(forReplicas count: Int) -> Bool {
        checked != 0 && Int(replicaCount ?? 0) >= count
    }
}
