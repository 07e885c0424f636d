extension StorageReport {
    /// Whether the node has counted its partitions, under a placement with at least so many replicas.
    /// A count from before other nodes joined proves too little.
    package func isCounted(forReplicas count: Int) -> Bool {
        checked != 0 && Int(replicaCount ?? 0) >= count
    }
}
