extension StorageReport {
    /// Whether less than a tenth of the space for chunks is free.
    package var isNearlyFull: Bool { byteCountFree < (byteCount + byteCountFree) / 10 }

    package var hasDiskOutOfService: Bool {
        diskFailure != nil || disks.contains { $0.failure != nil }
    }

    /// The part of `rewind.time` for which this disk has space. It falls from 1 to 0 as the free
    /// space falls from 10% to 5%.
    package var retainedShare: Double {
        guard isNearlyFull, !hasDiskOutOfService else { return 1 }
        return max(0, Double(byteCountFree) / Double(byteCount + byteCountFree) * 20 - 1)
    }
}

extension DiskReport {
    /// Whether the disk works, but has no space for a chunk of the largest size.
    package var isFull: Bool { failure == nil && byteCountFree < 16 << 20 }
}
