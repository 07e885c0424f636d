package import Identity

/// Why a version's content is read. Each function that hands out content states a purpose, which
/// decides whether the audit log records the read.
package enum ReadPurpose: Sendable {
    /// The caller gets the bytes or the text.
    case download
    /// The caller gets an image or a page in which the content is legible.
    case preview
    /// The caller gets a small image, as listings show it.
    case thumbnail
    /// The content becomes a file in that drive.
    case copy(to: DriveID)
    /// The server itself uses the content. Whatever it hands out afterwards is a read of its own.
    case processing

    func isRecorded(in drive: DriveID) -> Bool {
        switch self {
        case .download, .preview: true
        case .copy(let target): target != drive
        case .thumbnail, .processing: false
        }
    }
}
