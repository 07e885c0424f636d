internal import Reconcile
internal import World

/// The changes that carry out one operation. The outcome of the last is that of the operation.
struct CommitRequest {
    var operation: SyncOperation
    var changes: [ServerChange]
    /// How the operation is reported, if it resolves a conflict.
    var resolution: SyncChange.Action?

    var byteCount: Int {
        changes.reduce(0) { total, change in
            switch change.action {
            case .create(_, .bytes(let bytes, _), _), .update(_, _, _, .bytes(let bytes, _)):
                total + bytes.count
            default: total
            }
        }
    }
}

/// A commit that may have been sent.
struct CommitIntent: StateValue {
    struct Entry: StateValue {
        var operation: SyncOperation
        var changeCount: Int
        var resolution: SyncChange.Action?

        init(_ request: CommitRequest) {
            operation = request.operation
            changeCount = request.changes.count
            resolution = request.resolution
        }

        init(from reader: inout StateReader) throws {
            operation = try reader.take()
            changeCount = max(1, Int(try reader.takeNumber() as UInt8))
            resolution = SyncChange.Action(rawValue: try reader.take())
        }

        func write(to writer: inout StateWriter) {
            writer.put(operation)
            writer.put(number: UInt64(changeCount))
            writer.put(resolution?.rawValue ?? "")
        }
    }

    var key: String
    var cursor: String
    var entries: [Entry]

    var rowKey: [UInt8] { Array("commit \(key)".utf8) }
    var changeCount: Int { entries.reduce(0) { $0 + $1.changeCount } }

    init(key: String, cursor: String, entries: [Entry]) {
        self.key = key
        self.cursor = cursor
        self.entries = entries
    }

    init(from reader: inout StateReader) throws {
        try self.init(key: reader.take(), cursor: reader.take(), entries: reader.take())
    }

    func write(to writer: inout StateWriter) {
        writer.put(key)
        writer.put(cursor)
        writer.put(entries)
    }
}

extension SyncEngine {
    /// Sends requests in as few commits as possible, and records the outcomes.
    func commit(_ requests: [CommitRequest]) async throws {
        guard !requests.isEmpty, let cursor = saved.cursor else { return }
        try flushSources(of: requests.map(\.operation))
        // A commit is for one drive, which its key names.
        let groups = Dictionary(grouping: requests) { drive(of: $0.operation.id) }.sorted {
            $0.key < $1.key
        }
        let commits = groups.flatMap { batches(of: $0.value) { ($0.changes.count, $0.byteCount) } }
            .map { batch in
                let drive = drive(of: batch[0].operation.id)
                let key =
                    random.next().paddedHex + random.next().paddedHex
                    + (drive == 0 ? "" : "-\(drive)")
                let entries = batch.map(CommitIntent.Entry.init)
                return (
                    intent: CommitIntent(key: key, cursor: cursor, entries: entries), batch: batch
                )
            }
        for (intent, _) in commits {
            work.commits.append(intent)
            setIntent(intent.encoded, for: intent.rowKey)
        }
        try save()
        feed.generation += 1
        feed.needsRead = true
        var outage: (any Error)?
        try await runRequests(for: commits) { [server] intent, batch in
            let (changes, key, error) = (batch.flatMap(\.changes), intent.key, outage)
            return { @Sendable in
                if let error { throw error }
                return try await server.commit(changes, key: key, cursor: cursor)
            }
        } finish: { commit, result in
            do {
                let outcomes = try result.get()
                guard outcomes.count == commit.intent.changeCount else {
                    throw ItemFailure.malformedAnswer
                }
                totals.uploadedByteCount += commit.batch.reduce(0) { $0 + $1.byteCount }
                record(outcomes, of: commit.intent)
            } catch let error as ServerError where error.affectsAllItems {
                outage = outage ?? error
            } catch {
                // The intent stays, because a part of the commit may have been applied.
                for request in commit.batch { fail(request.operation.id, error) }
            }
        }
        if let outage { throw outage }
    }

    /// Makes a user's changes durable before the server gets them. Otherwise a power cut could
    /// leave an empty or missing file, which would then sync as a change.
    private func flushSources(of operations: [SyncOperation]) throws {
        var ids: [SyncID] = []
        for operation in operations {
            if let local = operation.local {
                ids.append(local.item.place.parent)
                if local.item.kind != .symlink { ids.append(operation.id) }
            }
            if let remote = operation.remote { ids.append(remote.item.place.parent) }
        }
        try flush(ids)
    }

    private func record(_ outcomes: [ChangeOutcome], of intent: CommitIntent) {
        let confirmed = Set(saved.confirmedDeletions)
        var index = -1
        var receipt: CommitReceipt?
        for entry in intent.entries {
            index += entry.changeCount
            let operation = entry.operation
            if case .applied(let item) = outcomes[index] {
                receipt = CommitReceipt(key: intent.key, id: operation.id, item)
                noteReplaced(operation.remote)
            }
            switch outcomes[index] {
            case .applied where operation.action == .deleteRemote:
                noteRemoteDeletion(of: operation.id, confirmed: confirmed)
                noteCompletion(of: operation)
                trees.complete(operation, remote: nil)
            case .applied(let received):
                guard let item = received.flatMap(sanitized),
                    item.item.kind == operation.target.kind,
                    item.id == operation.id
                        || (operation.action == .createRemote && trees[item.id].local == nil)
                else {
                    fail(operation.id, ItemFailure.malformedAnswer)
                    continue
                }
                complete(entry, item)
                // If the server is restored before the next read, only this tells of the copy.
                if entry.resolution == .keepBoth, entry.changeCount > 1,
                    case .applied(let received?) = outcomes[index - 1],
                    let copy = sanitized(received), trees[copy.id].remote == nil
                {
                    trees.setRemote(copy)
                }
            case .refused(let error):
                if error.kind == .notFound {
                    work.uploaded[operation.id] = nil
                    work.largeFiles[operation.target.content.digest] = nil
                }
                if isLostPlaceholder(operation, error) {
                    announce(
                        "The server had lost a version of \(displayPath(of: operation.id)), and this computer has no copy. "
                            + "Another device may bring it back."
                    )
                    trees.revert(operation.id)
                    continue
                }
                fail(operation.id, error)
            }
        }
        if let receipt { saved.receipts.append(receipt) }
        forget(intent)
    }

    private func complete(_ entry: CommitIntent.Entry, _ item: ServerItem) {
        noteCompletion(of: entry.operation, as: entry.resolution)
        work.uploaded[entry.operation.id] = nil
        if isWatching, entry.operation.action == .updateRemote {
            scanner.streaks[item.id] = ((scanner.streaks[item.id]?.count ?? 0) + 1, now)
        }
        trees.complete(entry.operation, remote: item)
        noteLargeFile(item)
    }

    private func forget(_ intent: CommitIntent) {
        work.commits.removeAll { $0.key == intent.key }
        setIntent(nil, for: intent.rowKey)
    }

    // MARK: Recovery

    /// Learns the outcomes of the commits that got no answer.
    func recoverCommits() async throws {
        guard !work.commits.isEmpty else { return }
        feed.needsRead = true
        for intent in work.commits {
            do {
                let outcomes = try await server.outcomes(
                    ofCommit: intent.key, cursor: intent.cursor)
                if let outcomes, outcomes.count == intent.changeCount {
                    record(outcomes, of: intent)
                    // The reason for an old refusal may be gone, so its items get a new attempt.
                    for entry in intent.entries { work.failures[entry.operation.id] = nil }
                }
            } catch let error as ServerError where !error.affectsAllItems {
                continue
            }
        }
        // The server never applied the remaining commits, or has forgotten their keys.
        if !work.commits.isEmpty { try await readFeed() }
        for intent in work.commits {
            var applied: [(CommitIntent.Entry, ServerItem)] = []
            for entry in intent.entries {
                if let item = try await evidence(of: entry.operation) {
                    applied.append((entry, item))
                }
            }
            for (entry, item) in applied { complete(entry, item) }
            forget(intent)
        }
        try save()
    }

    /// The remote file, if its versions show that this device has saved the operation's content.
    /// Other operations need no evidence, since equal changes on both sides count once.
    private func evidence(of operation: SyncOperation) async throws -> ServerItem? {
        guard operation.action != .deleteRemote, operation.changesContent else { return nil }
        var record = trees[operation.id]
        if operation.action == .createRemote, record.remote == nil {
            let place = operation.target.place
            guard let id = trees.child(named: place.name, in: place.parent, on: .remote),
                trees[id].local == nil, trees[id].synced == nil
            else { return nil }
            record = trees[id]
        }
        let known = operation.remote?.version ?? 0
        guard let remote = record.remote, remote.version > known,
            remote.item.kind == operation.target.kind
        else { return nil }
        do {
            let isSaved = try await server.versions(of: remote.id).contains {
                $0.number > known && $0.content == operation.target.content
                    && $0.device.id == settings.device.id
            }
            return isSaved ? remote : nil
        } catch let error as ServerError where !error.affectsAllItems {
            return nil
        }
    }
}

extension ServerError {
    /// Whether the error concerns the connection or the folder, rather than one request.
    var affectsAllItems: Bool {
        [.unavailable, .unauthenticated, .folderGone, .rewound].contains(kind)
    }
}
