internal import CRocksDB
package import KeyValue

extension StoreError {
    /// Wraps RocksDB's error message and adds advice. `operation` names the failed operation and
    /// its path. The C API gives the status only as text: the code's name, a colon, an optional
    /// subcode's name, and details.
    package init(operation: String, status: String) {
        let (kind, advice) = Self.meaning(of: status)
        self.init(kind, "cannot \(operation): \(status)\(advice)")
    }

    private static func meaning(of status: String) -> (kind: Kind, advice: String) {
        // Only the caller knows where another copy is.
        let damaged = (Kind.corrupt, "")
        switch status.prefix(while: { $0 != ":" }) {
        case "Corruption": return damaged
        case "Resource busy", "Result incomplete", "Operation timed out", "Operation expired",
            "Operation failed. Try again.", "Merge in progress":
            return (.failed, "; try again")
        case "IO error":
            func says(_ words: String...) -> Bool { words.contains { status.contains($0) } }
            if says("No space left on device", "Disk quota exceeded") {
                return (.full, "; free space on this disk or move data off it")
            }
            if says("lock hold by current process", "While lock file") {
                return (.failed, "; stop the other process that uses this folder")
            }
            // The store refers to a file that is gone.
            if says("No such file or directory"), says(".sst:", ".blob:") { return damaged }
            // A failed read means that the disk has lost a block. A failed write doesn't mean that
            // stored data is damaged.
            if says("Input/output error"), says("While pread", "While reading") { return damaged }
            return (.failed, "; check the disk and the folder's permissions")
        default: return (.failed, "")
        }
    }
}

/// Runs a call that reports errors through `char **errptr`, and frees the error text.
func checked<Result>(
    _ operation: @autoclosure () -> String,
    _ call: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> Result
) throws(StoreError) -> Result {
    var message: UnsafeMutablePointer<CChar>?
    let result = unsafe call(&message)
    guard let text = unsafe message else { return result }
    defer { unsafe rocksdb_free(text) }
    throw unsafe StoreError(operation: operation(), status: String(cString: text))
}
