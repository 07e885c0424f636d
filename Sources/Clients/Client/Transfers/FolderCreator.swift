internal import APIModel
internal import JSON

/// Creates the folders that uploads need at the same time in one request.
///
/// It only saves time. The caller creates a folder by itself if this fails, and so learns the reason.
actor FolderCreator {
    private static let countMax = 1_000

    private var waiting: [(entry: API.BatchEntry, caller: CheckedContinuation<String?, Never>)] = []
    private var isSending = false

    /// Returns the new folder's ID, or nil after any failure.
    func create(_ name: String, in parent: String, like status: FileStatus?, _ transfers: Transfers)
        async -> String?
    {
        var entry = API.BatchEntry { $0.kind = .folder }
        (entry.file.name, entry.file.parent, entry.file.modified) = (name, parent, status?.modified)
        entry.file.mode = status.map { API.Mode($0.permissions) }
        return await withCheckedContinuation { caller in
            waiting.append((entry, caller))
            guard !isSending else { return }
            isSending = true
            Task { await send(transfers) }
        }
    }

    private func send(_ transfers: Transfers) async {
        while !waiting.isEmpty {
            let batch = waiting.prefix(Self.countMax)
            waiting.removeFirst(batch.count)
            let body = Array(batch.map { $0.entry.body.text + "\n" }.joined().utf8)
            let results = await transfers.send(batch: body, count: batch.count)
            for (folder, result) in zip(batch, results) {
                folder.caller.resume(returning: try? result.get().id)
            }
            // The subfolders of these folders are about to follow.
            try? await Task.sleep(for: .milliseconds(2))
        }
        isSending = false
    }
}
