internal import Identity
internal import Schema

// What a move to another drive takes along: versions, comments, addresses and links.
// `Transaction+MovedHistory` has the drives' side.
//
// 1. Versions and comments are copied before the source goes to the trash. Only an infected version
//    stays behind.
// 2. The caller creates their own links again in the target, so its rights and rules decide which
//    survive. Links that others have created or widened end, as shares do.
extension CopyOrMoveExecutor {
    private static let versionCountPerStep: UInt32 = 20
    private static let commentCountPerStep: UInt32 = 16
    /// The links are forwarded in the command that trashes the source.
    private static let linkCountMax = 100

    /// Queues the history of a folder's children, and forwards their addresses.
    mutating func noteMoved(_ children: [ItemInfo], as copies: [UInt64?]) async throws {
        var forwards: [DriveOperation] = []
        for case (let entry, let copy?) in zip(children.map(\.entry), copies) {
            let history = TransferHistory(source: entry.item, target: copy, version: entry.version)
            if entry.version ?? 0 > 1 || entry.commentCount != nil {
                state.histories.append(history)
            }
            if entry.hasAccess == true, state.linked.count < Self.linkCountMax {
                state.linked.append(history)
            }
            let row = ForwardRow(
                drive: state.targetDrive, item: copy, folder: state.source, folderCopy: state.copy)
            forwards.append(forward(entry.item, to: row))
        }
        guard !forwards.isEmpty else { return }
        // If one is refused, the source has changed, and the move's last command says so.
        _ = try await files.change(forwards, in: sourceDrive, caller, isIndependent: true)
    }

    func forward(_ item: UInt64, to row: ForwardRow, link: FixedBytes<32>? = nil) -> DriveOperation
    {
        let forward = ForwardItem(to: row, link: link)
        return DriveOperation(action: .carry(CarryHistory(item: item, step: .forward(forward))))
    }

    /// Copies the next versions or comments of one item.
    mutating func carryHistory() async throws {
        guard var history = state.histories.popLast() else { return }
        // A step that began with a spent budget might never get anywhere.
        defer { work += 1 }
        do {
            if history.version ?? 0 > 1 {
                try await carryVersions(&history)
            } else if try await !carryComments(&history) {
                return
            }
            state.histories.append(history)
        } catch is SourceItemDeleted {
            state.skippedCount += 1
        }
    }

    private mutating func carryVersions(_ history: inout TransferHistory) async throws {
        let file = try await read(StatQuery(item: history.source))
        guard let current = file.info.entry.version else { return history.version = nil }
        let question = VersionsQuery(
            item: history.source, before: min(current, history.version ?? current),
            countMax: Self.versionCountPerStep)
        let page = try await read(question)
        for (place, version) in page.versions.enumerated() {
            if place > 0, isSpent { return }
            if version.version.scan?.state != .infected {
                guard try await carry(version, of: file.info, to: history.target) else { return }
            }
            history.version = version.number
        }
        if !page.hasMore { history.version = nil }
    }

    /// Returns false if the request's budget runs out in the middle of a large version.
    private mutating func carry(_ version: Version, of file: ItemInfo, to target: UInt64)
        async throws -> Bool
    {
        let draft = try await draft(
            PreparedItem(info: file), ofVersion: version.number, into: target)
        guard let draft, let content = draft.content else { return false }
        let earlier = EarlierVersion(
            number: version.number, content: content, modified: version.version.modified,
            isKept: version.isKept, isSymlink: version.version.isSymlink == true)
        do {
            _ = try await files.change(
                .carry(CarryHistory(item: target, step: .version(earlier))), in: targetDrive,
                caller, checked: draft.checked)
        } catch let error as DriveError {
            if let upload = draft.upload {
                await files.uploads.cancel(upload, in: targetDrive, caller)
            }
            // An earlier attempt has added the version.
            guard error.code == .changed else { throw error }
        }
        work += 1
        return true
    }

    /// Returns whether more comments follow.
    private func carryComments(_ history: inout TransferHistory) async throws -> Bool {
        let question = CommentsQuery(
            item: history.source, after: history.comment, countMax: Self.commentCountPerStep)
        let page = try await read(question)
        guard let last = page.comments.last else { return false }
        let comments = EarlierComments(comments: page.comments)
        _ = try await files.change(
            .carry(CarryHistory(item: history.target, step: .comments(comments))), in: targetDrive,
            caller)
        history.comment = last.number
        return page.hasMore
    }

    // MARK: Links

    /// Creates the links in the target, and passes the operations that forward them to `finish`.
    func forwardingLinks(_ finish: ([DriveOperation]) async throws -> Void) async throws {
        var created: [(item: TransferHistory, token: FixedBytes<32>)] = []
        // A device's token gives nobody access.
        for item in state.linked where !caller.isDevice {
            for put in try await links(of: item) where created.count < Self.linkCountMax {
                do {
                    _ = try await files.change(.putLink(put), in: targetDrive, caller)
                    created.append((item, put.token))
                } catch let error as DriveError where error.serviceError.kind != .unavailable {
                    // The link ends with the move (invariant 2).
                }
            }
        }
        do {
            try await finish(
                created.map { item, token in
                    let row = ForwardRow(drive: state.targetDrive, item: item.target)
                    return forward(item.source, to: row, link: token)
                })
        } catch let error as DriveError where error.serviceError.kind != .unavailable {
            // The link's address may name the target, if the item has come from there. So the new
            // link is forwarded back. If that fails too, it stays a link of the copy.
            for (item, token) in created {
                let row = ForwardRow(drive: state.sourceDrive, item: item.source)
                _ = try? await files.change(
                    [forward(item.target, to: row, link: token)], in: targetDrive, caller)
            }
            throw error
        }
    }

    /// The caller's working links to an item, with what is left of their limits.
    private func links(of item: TransferHistory) async throws -> [PutLink] {
        let access = try await files.query(AccessQuery(item: item.source), in: sourceDrive, caller)
        var links: [PutLink] = []
        for info in access.links
        where info.link.item == item.source && info.link.grantedBy == caller.account.rawValue
            && info.isEnded != true && info.link.isAdopted != true && info.link.widenedBy == nil
        {
            guard let row = try await files.authenticator.workingLink(info.token, in: sourceDrive)
            else { continue }
            func left(_ limit: UInt64?, _ used: UInt64?) -> UInt64? {
                limit.map { $0 - min($0, used ?? 0) }
            }
            links.append(
                PutLink(
                    item: ItemReference(number: item.target), token: info.token, role: row.role,
                    expires: info.link.expires, password: row.password,
                    downloadCountMax: left(row.downloadCountMax, row.downloadCount),
                    isDisabled: false, isUploadOnly: row.isUploadOnly,
                    uploadByteCountMax: left(row.uploadByteCountMax, row.uploadedByteCount),
                    uploadFileCountMax: left(row.uploadFileCountMax, row.uploadedFileCount),
                    sealedCode: row.sealedCode, isMoved: true))
        }
        return links
    }
}
