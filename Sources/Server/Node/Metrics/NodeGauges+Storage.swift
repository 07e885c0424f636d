internal import Cluster
internal import Schema
internal import Storage

extension GaugeList {
    /// Each partition is counted by one node, so sums over all nodes describe the cluster.
    mutating func addStorage() {
        storageGauge("cairn_storage_chunks", "Chunks stored on this node.") { $0.chunkCount }
        storageGauge("cairn_storage_bytes", "Size of the chunks on this node.") { $0.byteCount }
        storageGauge("cairn_storage_fragment_bytes", "Size of the fragments among them.") {
            $0.fragmentByteCount
        }
        storageGauge("cairn_storage_compression_saved_bytes", "Space that compression saves.") {
            $0.byteCountSaved ?? 0
        }
        storageGauge("cairn_storage_cold_bytes", "Size of the cold objects that this node counts.")
        { $0.coldByteCount ?? 0 }
        storageGauge("cairn_storage_tiers_blocked", "1 while chunks can't move to their tiers.") {
            $0.tierObstacle == nil ? 0 : 1
        }
        storageCounter(
            "cairn_storage_converted_bytes_total", "Size of the chunks that changed tiers."
        ) { $0.convertedByteCount ?? 0 }
        storageGauge("cairn_storage_free_bytes", "Free space for chunks.") { $0.byteCountFree }
        storageGauge("cairn_storage_disk_failed", "1 while a disk for chunks is out of service.") {
            $0.hasDiskOutOfService ? 1 : 0
        }
        addDisks()
        storageGauge(
            "cairn_storage_chunks_below_target",
            "Chunks with too few replicas, in the partitions that this node counts."
        ) { $0.belowTargetCount }
        storageGauge(
            "cairn_storage_chunks_lost", "Chunks known to have no readable replica, up to 100."
        ) { UInt64($0.lost.count) }
        storageGauge(
            "cairn_storage_repair_pending_chunks",
            "Estimated chunks that this node must still fetch."
        ) { $0.missingCount ?? 0 }
        storageGauge(
            "cairn_storage_repair_remaining_seconds", "Estimated time until it has fetched them."
        ) { $0.secondsLeft ?? 0 }
        storageGauge(
            "cairn_storage_partitions_pending", "Partitions that this node has yet to take over."
        ) { UInt64($0.awaitedCount) }
        storageCounter("cairn_storage_repaired_chunks_total", "Replicas repaired by this node.") {
            $0.repairedCount
        }
        storageCounter("cairn_storage_repaired_bytes_total", "Size of the repaired replicas.") {
            $0.repairedByteCount
        }
        storageCounter("cairn_storage_scrubbed_chunks_total", "Chunks verified by the scrub.") {
            $0.verifiedCount
        }
        storageCounter("cairn_storage_damaged_chunks_total", "Replicas found damaged.") {
            $0.damagedCount
        }
        counter("cairn_storage_maintenance_failures_total", "Failed steps of background tasks.") {
            Int(clamping: $0.maintenanceFailureCount)
        }
        gauge("cairn_edge_cache_bytes", "Size of the edge cache.") { $0.edgeCache?.byteCount ?? 0 }
        counter("cairn_edge_cache_hits_total", "Chunk reads that the edge cache has served.") {
            $0.edgeCache?.hitCount ?? 0
        }
        counter("cairn_edge_cache_misses_total", "Chunk reads that the edge cache has missed.") {
            $0.edgeCache?.missCount ?? 0
        }
        gauge("cairn_encrypted", "1 if all of the node's files use its current data key.") {
            $0.encryption?.isConverting == false ? 1 : 0
        }
        gauge("cairn_encryption_pending_bytes", "Size of the chunks that must still be encrypted.")
        {
            Int(clamping: $0.encryption?.byteCountLeft ?? 0)
        }
    }

    /// Only a node with several disks has these series.
    private mutating func addDisks() {
        gauges("cairn_storage_disk_in_service", "1 if the node uses the disk.", by: "disk") {
            $0.disks.map { ($0.path, $0.failure == nil ? 1 : 0) }
        }
        gauges("cairn_storage_disk_bytes", "Size of the chunks on the disk.", by: "disk") {
            $0.disks.map { ($0.path, Int(clamping: $0.byteCount)) }
        }
        gauges("cairn_storage_disk_free_bytes", "Free space for chunks on the disk.", by: "disk") {
            $0.disks.map { ($0.path, Int(clamping: $0.byteCountFree)) }
        }
    }

    private mutating func storageGauge(
        _ name: String, _ help: String, _ value: @escaping @Sendable (StorageReport) -> UInt64
    ) {
        gauge(name, help) { $0.storage.map { Int(clamping: value($0)) } }
    }

    private mutating func storageCounter(
        _ name: String, _ help: String, _ value: @escaping @Sendable (StorageReport) -> UInt64
    ) {
        counter(name, help) { $0.storage.map { Int(clamping: value($0)) } }
    }
}
