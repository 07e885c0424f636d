internal import Crypto
internal import KeyValue
package import Schema

/// Lets a group recognise a request that a client sends again, through whatever gateway.
package struct IdempotencyKey: Sendable {
    /// The group keeps the first answer under this id.
    package private(set) var id: FixedBytes<16>
    /// Identifies the request's content. The group refuses the same id with another digest.
    package private(set) var digest: FixedBytes<32>
    /// The group keeps these bytes with the first answer, and returns them to each retry.
    package var memo: [UInt8]?

    package init(id: FixedBytes<16>, digest: FixedBytes<32> = FixedBytes { _ in 0 }) {
        self.id = id
        self.digest = digest
    }

    /// Adds something to the digest that wasn't known at first, such as the checksum of a body.
    package func including(_ bytes: [UInt8]) -> IdempotencyKey {
        var sha = SHA256()
        digest.withBytes { sha.update($0) }
        unsafe sha.update(bytes.span.bytes)
        let hash = sha.finish()
        var key = self
        key.digest = FixedBytes(bytes: hash.bytes)
        return key
    }

    /// The key of one command of a request that needs several. Part 0 has the request's own id.
    package func part(_ number: Int) -> IdempotencyKey {
        guard number > 0 else { return self }
        let input = [UInt8](id) + [UInt8](fixed: UInt64(number))
        let hash = unsafe SHA256.digest(of: input.span.bytes)
        var key = self
        key.id = FixedBytes { hash.bytes[$0] }
        return key
    }
}

extension Files {
    /// Runs a change that has to read or check something first. A retry gets the first answer even
    /// if `prepare` fails now, for example because the first attempt deleted the file.
    package func change(
        in drive: UInt64, _ person: Requester, request: IdempotencyKey?,
        preparing prepare: () async throws -> [DriveOperation]
    ) async throws -> DriveAnswer {
        let operations: [DriveOperation]
        do { operations = try await prepare() } catch {
            guard let first = try await firstAnswer(to: request, in: drive, person) else {
                throw error
            }
            return first
        }
        return try await change(operations, in: drive, person, request: request)
    }

    /// Whether the drive has an answer under the key's id, whatever its digest.
    func isUsed(_ request: IdempotencyKey?, in drive: UInt64, _ person: Requester) async throws
        -> Bool
    {
        do { return try await firstAnswer(to: request, in: drive, person) != nil } catch let error
            as DriveError where error.code == .requestReused
        { return true }
    }

    /// Returns nil if the drive doesn't know the request.
    func firstAnswer(
        to request: IdempotencyKey?, in drive: UInt64, _ person: Requester
    ) async throws -> DriveAnswer? {
        guard let request else { return nil }
        let query = RequestQuery(request: request.id, digest: request.digest)
        do {
            guard case .request(let found) = try await ask(.request(query), in: drive, person)
            else { throw DriveError(code: .malformed) }
            return found.answer
        } catch let error as DriveError where error.code == .noDrive { return nil }
    }
}

extension DriveResult {
    /// The item right after the operation. Nil unless the operation requested its outcome and the
    /// actor may see the item.
    package var stat: StatAnswer? {
        guard case .stat(let stat) = decodedOutcome else { return nil }
        return stat
    }

    /// The grant or link right after the operation, if the operation asked for its outcome.
    package var access: AccessAnswer? {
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
