extension StorageReport {
    /// Less than a tenth of the room for chunks is free.
    package var isNearlyFull: Bool { byteCountFree < (byteCount + byteCountFree) / 10 }
}
