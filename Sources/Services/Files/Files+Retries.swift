internal import Identity
internal import Schema

extension Files {
    /// Runs a change that has to read or check something first. A retry gets the first answer even
    /// if `prepare` fails now, for example because the first attempt deleted the file.
    func change(
        in drive: DriveID, _ caller: Caller, request: IdempotencyKey?,
        preparing prepare: () async throws -> [DriveOperation]
    ) async throws -> DriveAnswer {
        let operations: [DriveOperation]
        do { operations = try await prepare() } catch {
            guard let first = try await firstAnswer(to: request, in: drive, caller) else {
                throw error
            }
            return first
        }
        return try await change(operations, in: drive, caller, request: request)
    }

    /// Whether the drive has stored an answer under this idempotency key, even for a request with
    /// other content.
    func isUsed(_ request: IdempotencyKey?, in drive: DriveID, _ caller: Caller) async throws
        -> Bool
    {
        do { return try await firstAnswer(to: request, in: drive, caller) != nil } catch let error
            as DriveError where error.code == .requestReused
        { return true }
    }

    /// Returns the stored answer to an earlier attempt of this request, or nil if the drive has
    /// none.
    func firstAnswer(
        to request: IdempotencyKey?, in drive: DriveID, _ caller: Caller
    ) async throws -> DriveAnswer? {
        guard let request else { return nil }
        let question = RequestQuery(request: request.id, digest: request.digest)
        do {
            return try await query(question, in: drive, caller).answer
        } catch let error as DriveError where error.code == .noDrive { return nil }
    }
}

extension DriveResult {
    /// The item as it was right after the operation. Nil unless the operation asked for it and the
    /// actor may see the item.
    var stat: StatAnswer? {
        guard case .stat(let stat) = decodedOutcome else { return nil }
        return stat
    }

    /// The grant or link right after the operation, if the operation asked for its outcome.
    var access: AccessAnswer? {
        guard case .access(let access) = decodedOutcome else { return nil }
        return access
    }

    private var decodedOutcome: DriveQueryAnswerAnswer? {
        outcome.flatMap { decoded(DriveQueryAnswer.self, $0)?.answer }
    }
}

extension DriveOperationAction {
    /// Whether the response to this operation describes the changed item.
    var showsItem: Bool {
        switch self {
        case .create, .copy, .restore, .restoreVersion: true
        default: false
        }
    }
}
