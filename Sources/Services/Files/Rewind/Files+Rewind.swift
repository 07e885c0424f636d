internal import Drive
package import Identity
internal import Schema
package import World

// Rewinding a folder to an earlier time. The drive's shard does the work in the background.
extension Files {
    /// Plans a rewind, and carries it out unless it is a preview. `author` names the account or
    /// the device whose changes are undone; without it, all changes are.
    package func rewind(
        _ folder: ItemID, to time: WallTime, by author: String? = nil, isPreview: Bool = false,
        for caller: Caller
    ) async throws -> FolderRewind {
        do {
            let answer = try await change(in: folder.drive, caller, request: caller.request) {
                var target = RewindTarget(folder: folder.number, time: time.stored)
                if let author { (target.user, target.device) = try await resolve(author, caller) }
                let begin = BeginRewind(target: target, isConfirmed: !isPreview)
                return [DriveOperation(action: .rewind(RewindChange(step: .begin(begin))))]
            }
            return try FolderRewind(answer.results.first?.rewind)
        } catch let error as DriveError where error.code == .rewindTooFar {
            let earliest = WallTime(stored: (error.limit ?? 0) + 1_000_000_000)
            throw ServiceError(
                .invalid, error.code.name,
                "the drive's history goes back only to \(earliest.text); choose a later time")
        }
    }

    /// Carries out a rewind that was begun as a preview.
    package func confirmRewind(
        _ id: UInt64, of folder: ItemID, for caller: Caller
    ) async throws -> FolderRewind {
        try await send(.confirm(RewindReference(folder: folder.number, number: id)), folder, caller)
    }

    /// Stops a rewind. The changes that it has made stay.
    package func cancelRewind(
        _ id: UInt64, of folder: ItemID, for caller: Caller
    ) async throws -> FolderRewind {
        try await send(.cancel(RewindReference(folder: folder.number, number: id)), folder, caller)
    }

    /// How far a folder can be rewound, and its recent rewinds, newest first.
    package func rewinds(
        of folder: ItemID, for caller: Caller
    ) async throws -> (earliest: WallTime, rewinds: [FolderRewind]) {
        let answer = try await read(RewindsQuery(folder: folder.number), folder, caller)
        return (WallTime(stored: answer.earliest), try answer.rewinds.map(FolderRewind.init))
    }

    package func rewindStatus(
        _ id: UInt64, of folder: ItemID, for caller: Caller
    ) async throws -> FolderRewind {
        let question = RewindsQuery(folder: folder.number, number: id)
        return try await FolderRewind(read(question, folder, caller).rewinds.first)
    }

    package func rewoundItems(
        _ id: UInt64, of folder: ItemID, onlySkipped: Bool, _ page: PageRequest, for caller: Caller
    ) async throws -> ResultPage<RewoundItem> {
        let scope = CursorScope("rewind", [folder, id, onlySkipped], for: caller)
        let question = RewindsQuery(
            folder: folder.number, number: id, countMax: UInt32(clamping: page.limit),
            after: try await number(of: page.cursor, in: scope), onlySkipped: onlySkipped)
        let answer = try await read(question, folder, caller)
        return ResultPage(
            elements: answer.items.map { RewoundItem($0, in: folder.drive) },
            cursor: try await cursor(atNumber: answer.cursor, in: scope))
    }

    private func send(
        _ step: RewindChangeStep, _ folder: ItemID, _ caller: Caller
    ) async throws -> FolderRewind {
        let result = try await change(
            .rewind(RewindChange(step: step)), in: folder.drive, caller, request: caller.request)
        return try FolderRewind(result.rewind)
    }

    private func read(
        _ question: RewindsQuery, _ folder: ItemID, _ caller: Caller
    ) async throws -> RewindsAnswer {
        try await query(question, in: folder.drive, caller)
    }

    /// Finds an account, which may be disabled by now, or one of the caller's devices.
    private func resolve(
        _ author: String, _ caller: Caller
    ) async throws -> (user: UInt64?, device: UInt64?) {
        try Feed.require(author, "the name of the user or device", byteCountMax: 64)
        if author.hasPrefix("user:"), let id = UInt64(author.dropFirst(5)) { return (id, nil) }
        if author.hasPrefix("device:"), let id = UInt64(author.dropFirst(7), radix: 16) {
            return (nil, id)
        }
        let question = AccountQuery(name: author.lowercased())
        if case .account(let found) = try await directory.ask(.account(question)) {
            return (found.account.account, nil)
        }
        // A sync client registers as "DEVICE: FOLDER".
        let devices = try await feed.deviceRows(of: caller.account).filter {
            $0.row.name == author || $0.row.name.hasPrefix(author + ": ")
        }
        guard let device = devices.first else {
            throw ServiceError(
                .notFound, "no_account",
                "there is no user or device named \(author); check the name")
        }
        guard devices.count == 1 else {
            let ids = devices.prefix(10).map {
                "device:\(String($0.device, radix: 16)) (\($0.row.name))"
            }
            throw ServiceError(
                .invalid, "ambiguous_device",
                "several devices are named \(author); use " + ids.joined(separator: " or "))
        }
        return (caller.account.rawValue, device.device)
    }
}
