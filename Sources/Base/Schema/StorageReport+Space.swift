extension StorageReport {
    /// Whether less than a tenth of the space for chunks is free.
    package var isNearlyFull: Bool { byteCountFree < (byteCount + byteCountFree) / 10 }
}
