package import Schema

extension StorageReport {
    /// The space that the node's pieces take after compression.
    package var byteCountOnDisk: UInt64 { byteCount - min(byteCount, byteCountSaved ?? 0) }
}
