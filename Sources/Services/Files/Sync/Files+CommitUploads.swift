package import Crypto
package import Identity
internal import Schema

// Uploads that a commit completes. Their chunks are declared and sent as for any resumable upload.
//
// 1. An upload's label names its device, its synced folder, the file that it replaces and its
//    content. So a device that was restarted finds it again, without remembering anything.
// 2. A device has one upload for each file that it replaces. A newer one cancels the older.
// 3. A device that runs out of quota cancels the uploads that its earlier runs have left.
extension Files {
    private static let commitLabelPrefix = "sync/"

    /// Begins or resumes an upload, before its file's name and folder are known. `digest` identifies
    /// the whole chunk list, and `chunks` is its first page.
    package func beginUpload(
        forCommitIn folder: ItemID, replacing file: ItemID?, byteCount: Int, digest: Digest,
        chunks: DeclaredChunks, for caller: Caller
    ) async throws -> ResumableUpload {
        _ = try chunks.list(
            rest: byteCount, hasMore: nil, perPage: settings.uploads.chunkCountPerPage)
        let replaced = file?.drive == folder.drive ? file?.number : nil
        let label =
            Self.commitLabel(in: folder, caller) + "\(replaced ?? 0)/\(byteCount)/\(digest.hex)"
        let begin = BeginUpload(
            byteCount: UInt64(byteCount), item: folder.reference, label: label,
            declaresChunks: true, replaced: replaced)
        func attempt() async throws -> ResumableUpload {
            let id = UploadID(drive: folder.drive, number: try await resume(begin, folder, caller))
            guard byteCount > 0 else { return ResumableUpload(id: id, missing: []) }
            return try await uploads.declare(chunks, page: 0, of: id, for: caller)
        }
        // The commit of an equal file may complete the upload right after it was found.
        do { return try await attempt() } catch let error as DriveError
            where error.code == .noUpload
        {
            return try await attempt()
        }
    }

    /// Cancels the uploads of the caller's device for a folder (invariant 3). Returns their number.
    package func cancelUploads(
        forCommitsIn folder: ItemID, except kept: Set<UploadID>, for caller: Caller
    ) async throws -> Int {
        let left = try await commitUploads(in: folder, caller).filter {
            !kept.contains(UploadID(drive: folder.drive, number: $0.number))
        }
        _ = try await concurrently(left) {
            await uploads.cancel($0.number, in: folder.drive, caller)
        }
        return left.count
    }

    /// The beginning of the labels of a device's uploads for a folder (invariant 1).
    static func commitLabel(in folder: ItemID, _ caller: Caller) -> String {
        "\(commitLabelPrefix)\(caller.device ?? 0)/\(folder.number)/"
    }

    static func isForCommit(_ mark: UploadMark) -> Bool {
        mark.label?.hasPrefix(commitLabelPrefix) == true
    }

    /// Returns the number of the upload with this label, which is begun if it doesn't exist.
    private func resume(
        _ begin: BeginUpload, _ folder: ItemID, _ caller: Caller
    ) async throws -> UInt64 {
        let drive = folder.drive
        let running = try await commitUploads(in: folder, caller)
        if let found = running.first(where: { $0.mark.label == begin.label }) {
            let renewal = ReserveSpace(upload: found.number, byteCount: 0)
            _ = try await change(.reserveSpace(renewal), in: drive, caller)
            return found.number
        }
        if let replaced = begin.replaced, caller.device != nil {
            for older in running where older.mark.replaced == replaced {
                await uploads.cancel(older.number, in: drive, caller)
            }
        }
        do { return try await change(.beginUpload(begin), in: drive, caller).upload ?? 0 } catch let
            error as DriveError
        {
            if error.code == .noItem || error.code == .noDrive {
                throw DriveError(code: .folderGone, item: folder.number)
            }
            // A viewer of the synced folder may still be an editor of an item in it.
            guard error.code == .forbidden, let replaced = begin.replaced, replaced != folder.number
            else { throw error }
            var narrower = begin
            narrower.item = ItemReference(number: replaced)
            return try await change(.beginUpload(narrower), in: drive, caller).upload ?? 0
        }
    }

    private func commitUploads(
        in folder: ItemID, _ caller: Caller
    ) async throws -> [(number: UInt64, mark: UploadMark)] {
        if caller.isReadOnly { throw ServiceError.readOnly }
        let prefix = Self.commitLabel(in: folder, caller)
        var found: [(UInt64, UploadMark)] = []
        var question = UploadsQuery(countMax: 500)
        repeat {
            let page = try await query(question, on: folder, caller)
            for info in page.uploads {
                guard let mark = info.upload.upload, mark.user == caller.account.rawValue,
                    mark.label?.hasPrefix(prefix) == true
                else { continue }
                found.append((info.number, mark))
            }
            question.cursor = page.cursor
        } while question.cursor != nil
        return found
    }
}
