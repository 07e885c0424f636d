package import Cluster
package import Schema
package import Storage
package import World

/// File operations, independent of the protocol: the REST API, WebDAV and others share this
/// implementation.
///
/// The drive's shard checks permissions. All methods run on the lane of their caller. They throw a
/// `DriveError` or `ControlError` for a refusal, a `Failure` if a group didn't answer, a
/// `StorageError` for chunks, and a `FilesError` for the rest.
package struct Files: Sendable {
    package struct Settings: Sendable {
        /// A file up to this size is stored inline, in the command that saves it. Larger files are
        /// split into chunks. Inlining saves 16 kB files 10% faster. At 60 kB the gain is gone, and
        /// the 99th percentile latency is four times as high.
        package var smallByteCountMax = 16 << 10
        package var chunkByteCount = 4 << 20
        /// The number of chunks that one upload sends to storage nodes concurrently.
        package var chunkCountAtOnce = 4
        /// The timeout for a request to a group.
        package var answerTime = Duration.seconds(10)
        /// The timeout for storing or reading a chunk.
        package var chunkTime = Duration.seconds(60)

        package init() {}
    }

    let groups: LocalClient
    let storage: StorageClient
    let hashing: ChunkHasher
    let clock: any Clock
    let settings: Settings

    package init(
        _ groups: LocalClient, _ storage: StorageClient, _ hashing: ChunkHasher, clock: any Clock,
        _ settings: Settings = Settings()
    ) {
        self.groups = groups
        self.storage = storage
        self.hashing = hashing
        self.clock = clock
        self.settings = settings
    }

    var deadline: Instant { clock.now() + settings.answerTime }

    // MARK: Asking a drive

    package func ask(
        _ question: DriveQueryQuestion, in drive: UInt64, _ person: Requester
    ) async throws -> DriveQueryAnswerAnswer {
        do { return try await queryOnce(question, in: drive, person) } catch let error as DriveError
        {
            guard try await makeDrive(drive, of: person, after: error) else { throw error }
            return try await queryOnce(question, in: drive, person)
        }
    }

    private func queryOnce(
        _ question: DriveQueryQuestion, in drive: UInt64, _ person: Requester
    ) async throws -> DriveQueryAnswerAnswer {
        let answer = try await groups.query(
            drive: drive, by: person.actor, question, until: deadline)
        if case .refused(let refused) = answer { throw refused }
        return answer
    }

    /// Applies the operations atomically, unless they are independent. The same `request` is
    /// applied only once, even if it is retried through another gateway.
    package func change(
        _ operations: [DriveOperation], in drive: UInt64, _ person: Requester,
        request: IdempotencyKey? = nil, checked: UInt64? = nil, isIndependent: Bool = false
    ) async throws -> DriveAnswer {
        if person.isReadOnly { throw FilesError.readOnly }
        let transaction = DriveTransaction(
            drive: drive, actor: person.actor, operations: operations, request: request?.id,
            checked: checked, isIndependent: isIndependent ? true : nil,
            requestDigest: request?.digest, memo: request?.memo)
        do { return try await changeOnce(transaction) } catch let error as DriveError {
            guard try await makeDrive(drive, of: person, after: error) else { throw error }
            return try await changeOnce(transaction)
        }
    }

    private func changeOnce(_ transaction: DriveTransaction) async throws -> DriveAnswer {
        let answer = try await groups.command(
            drive: transaction.drive, .transaction(transaction), until: deadline)
        if let refused = answer.refused { throw refused }
        return answer
    }

    /// Applies one operation and returns its result.
    package func change(
        _ action: DriveOperationAction, expecting expectations: [Expectation] = [],
        in drive: UInt64, _ person: Requester, request: IdempotencyKey? = nil,
        checked: UInt64? = nil
    ) async throws -> DriveResult {
        let operation = DriveOperation(
            expectations: expectations, wantsOutcome: action.showsItem ? true : nil, action: action)
        let answer = try await change(
            [operation], in: drive, person, request: request, checked: checked)
        return answer.results.first ?? DriveResult()
    }

    /// An account's own drive is created when it is first used.
    private func makeDrive(
        _ drive: UInt64, of person: Requester, after error: DriveError
    ) async throws -> Bool {
        guard error.code == .noDrive, drive == person.drive, drive != 0 else { return false }
        let create = CreateDrive(
            drive: drive, owner: person.account, byteCountMax: person.byteCountMax)
        let answer = try await groups.command(drive: drive, .createDrive(create), until: deadline)
        if let refused = answer.refused, refused.code != .driveExists { throw refused }
        return true
    }
}

/// The authenticated caller of an operation.
package struct Requester: Sendable {
    package let account: UInt64
    package let name: String
    /// The account's own drive, and its quota.
    package let drive: UInt64
    package let byteCountMax: UInt64
    package let isAdministrator: Bool
    /// Whether the caller uses a read-only token.
    package let isReadOnly: Bool
    package var actor: Schema.Actor

    /// The owner of a drive.
    package init(account: UInt64, name: String, drive: UInt64, byteCountMax: UInt64) {
        self.account = account
        self.name = name
        self.drive = drive
        self.byteCountMax = byteCountMax
        isAdministrator = false
        isReadOnly = false
        actor = Schema.Actor(user: account)
    }

    /// A guest, who has a link instead of an account.
    package init(guestFrom address: String) {
        self.init(account: 0, name: "", drive: 0, byteCountMax: 0)
        actor.address = address
    }

    package init(
        _ answer: AccountAnswer, isReadOnly: Bool, address: String?
    ) {
        account = answer.account.account
        name = answer.account.row.name
        drive = answer.drive
        byteCountMax = answer.byteCountMax
        isAdministrator = answer.account.row.isAdministrator
        self.isReadOnly = isReadOnly
        actor = Schema.Actor(
            user: account, groups: answer.groups.map { ActorGroup(group: $0.group) },
            domain: answer.domain, address: address)
    }
}

/// An error in a request that the gateway itself detects, rather than a group or a storage node.
package struct FilesError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        case readOnly
        /// The content differs from what the client declared.
        case otherContent
        case noMemory
        case noChunk
    }

    package let kind: Kind
    package let description: String

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }

    static let noMemory = FilesError(
        .noMemory, "too many uploads are in progress on this gateway; try again soon")
    package static let readOnly = FilesError(
        .readOnly, "this token is read-only; use another one to change files")
}
