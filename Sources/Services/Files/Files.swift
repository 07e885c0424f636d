package import Cluster
package import Identity
internal import Schema
package import Storage
package import World

/// The file service, which implements every operation on files. Protocols such as the REST API only
/// translate, and the simulator's users call the same methods.
///
/// The drive's shard checks permissions. All methods run on the lane of their caller. Their errors
/// convert to a `ServiceError`.
package struct Files: Sendable {
    package struct Settings: Sendable {
        /// A file up to this size is stored inline, in the command that saves it. Larger files are
        /// split into chunks. Inlining saves 16 kB files 10% faster. At 60 kB the gain is gone, and
        /// the 99th percentile latency is four times as high.
        package var smallByteCountMax = 16 << 10
        package var chunkByteCount = 4 << 20
        /// The number of chunks that one upload sends to storage nodes concurrently.
        package var chunkCountAtOnce = 4
        /// A part of a commit has to fit into a log entry of 512 KiB, together with its actor.
        package var commitPartByteCountMax = 448 << 10
        /// The most bytes of small contents in one group of joined changes, which can't be split.
        package var commitGroupByteCountMax = 96 << 10
        /// The most manifest pages that one request reads to compute digests. The largest file has
        /// this many.
        package var hashedPageCountMax = 65_536
        /// The timeout for a request to a Raft group.
        package var answerTime = Duration.seconds(10)
        /// The time after which a list does without another region. An election ends sooner.
        package var otherRegionAnswerTime = Duration.seconds(3)
        /// The timeout for storing or reading a chunk.
        package var chunkTime = Duration.seconds(60)
        /// The time after which a search does without an index.
        package var indexAnswerTime = Duration.seconds(1)
        package var uploads = UploadLimits()
        package var downloads = DownloadLimits()
        package var transfers = TransferLimits()
        package var tree = TreeLimits()
        package var advice = AdviceLimits()
        /// The maximum number of one drive's shared items that a feed's cursor lists. With more, a
        /// change of these shares is reported as a `rescan`.
        package var listedShareCountMax = 32
        /// The maximum number of accounts whose links are in one page of `allLinks`.
        package var accountCountPerPage = 100

        package init() {}
    }

    let groups: LocalClient
    /// The client of this node's region. A drive's chunks need `storage(of:)`.
    let localStorage: StorageClient
    /// If nil, all drives are in this node's region.
    package var regions: RegionalClients?
    let hashing: ChunkHasher
    let pendingReads = PendingReads()
    let credit = UploadCredit()
    package let downloadCounter = DownloadCounter()
    let folderSizes = FolderSizeCache()
    let adviceAdmission = AdviceAdmission()
    let indexLayout = CurrentIndexLayout()
    /// Sends a request to a node's search indexes, until a deadline.
    package var askIndex: @Sendable (UInt64, [UInt8], Instant) async -> [UInt8]?
    /// Without it, searches use only words.
    package var embedder: (any QueryEmbedder)?
    package let authenticator: Authenticator
    let notifier: DriveChangeNotifier
    let fanOut: FeedFanOut
    package var clock: any Clock
    /// The cluster's epoch, which changes when the cluster is restored from a backup.
    package var epoch: UInt64
    package var settings: Settings

    package init(
        _ groups: LocalClient, _ storage: StorageClient, _ hashing: ChunkHasher,
        _ authenticator: Authenticator, _ notifier: DriveChangeNotifier, epoch: UInt64,
        _ settings: Settings = Settings()
    ) {
        self.groups = groups
        localStorage = storage
        askIndex = { await storage.askIndex(at: $0, $1, until: $2) }
        self.hashing = hashing
        self.authenticator = authenticator
        self.notifier = notifier
        fanOut = FeedFanOut(groups, authenticator, notifier)
        clock = groups.clock
        self.epoch = epoch
        self.settings = settings
    }

    var directory: UserDirectory { authenticator.directory }
    package var admission: Admission { authenticator.admission }
    var deadline: Instant { clock.now() + settings.answerTime }

    // MARK: Queries and commands

    func query(
        _ question: DriveQueryQuestion, in drive: DriveID, _ caller: Caller
    ) async throws -> DriveQueryAnswerAnswer {
        do { return try await queryOnce(question, in: drive, caller) } catch let error as DriveError
        {
            guard try await makeDrive(drive, of: caller, after: error) else { throw error }
            return try await queryOnce(question, in: drive, caller)
        }
    }

    func query<Question: DriveQuestion>(
        _ asked: Question, in drive: DriveID, _ caller: Caller
    ) async throws -> Question.Answer {
        guard let answer = Question.answer(in: try await query(asked.question, in: drive, caller))
        else { throw ServiceError.unexpectedAnswer }
        return answer
    }

    private func queryOnce(
        _ question: DriveQueryQuestion, in drive: DriveID, _ caller: Caller
    ) async throws -> DriveQueryAnswerAnswer {
        let skipped = caller.skippedRegions.flatMap {
            areInSameRegion(drive, caller.drive) ? nil : $0
        }
        var region: UInt32? { regions?.table?.region(ofAccount: drive.owner.rawValue) }
        if skipped?.contains(region) == true { throw DriveError(code: .noDrive) }
        // The request may have waited for memory or a slot, as long as its client wanted.
        let caller = try await authenticator.rechecked(caller)
        let answer: DriveQueryAnswerAnswer
        do {
            answer = try await groups.query(
                drive: drive.rawValue, by: caller.actor, question,
                after: caller.takeReadPoint(for: drive),
                until: skipped == nil ? deadline : clock.now() + settings.otherRegionAnswerTime)
        } catch {
            guard let skipped else { throw error }
            skipped.insert(region)
            throw DriveError(code: .noDrive)
        }
        if case .refused(let refused) = answer { throw refused }
        return answer
    }

    /// Applies the operations atomically, unless they are independent. The same `request` is
    /// applied only once, even if it is retried through another gateway.
    func change(
        _ operations: [DriveOperation], in drive: DriveID, _ caller: Caller,
        request: IdempotencyKey? = nil, checked: UInt64? = nil, isIndependent: Bool = false
    ) async throws -> DriveAnswer {
        if caller.isReadOnly { throw ServiceError.readOnly }
        let givesAccess = operations.contains(where: \.givesAccess)
        if caller.isDevice, givesAccess { throw ServiceError.deviceToken }
        // A later query of this request must see the change, so it needs a new barrier.
        _ = caller.takeReadPoint(for: drive)
        let caller =
            try await givesAccess ? authenticator.current(caller) : authenticator.rechecked(caller)
        let transaction = DriveTransaction(
            drive: drive.rawValue, actor: caller.actor, operations: operations,
            request: request?.id,
            checked: checked, isIndependent: isIndependent ? true : nil,
            requestDigest: request?.digest, memo: request?.memo)
        do { return try await changeOnce(transaction) } catch let error as DriveError {
            guard try await makeDrive(drive, of: caller, after: error) else { throw error }
            return try await changeOnce(transaction)
        }
    }

    /// Sends a transaction directly to the shard, without rejecting read-only callers or creating a
    /// missing drive.
    func changeOnce(_ transaction: DriveTransaction) async throws -> DriveAnswer {
        let answer = try await groups.command(
            drive: transaction.drive, .transaction(transaction), until: deadline)
        if let refused = answer.refused { throw refused }
        return answer
    }

    /// Applies one operation and returns its result.
    func change(
        _ action: DriveOperationAction, expecting expectations: [Expectation] = [],
        in drive: DriveID, _ caller: Caller, request: IdempotencyKey? = nil,
        checked: UInt64? = nil
    ) async throws -> DriveResult {
        let operation = DriveOperation(
            expectations: expectations, wantsOutcome: action.showsItem ? true : nil, action: action)
        let answer = try await change(
            [operation], in: drive, caller, request: request, checked: checked)
        return answer.results.first ?? DriveResult()
    }

    /// An account's own drive is created when it is first used.
    private func makeDrive(
        _ drive: DriveID, of caller: Caller, after error: DriveError
    ) async throws -> Bool {
        guard error.code == .noDrive, drive == caller.drive, !caller.isInTeamDrive,
            caller.account != .guest
        else {
            return false
        }
        let create = CreateDrive(
            drive: drive.rawValue, owner: caller.account.rawValue, rewindTime: caller.rewindTime,
            byteCountMax: caller.quota)
        let answer = try await groups.command(
            drive: drive.rawValue, .createDrive(create), until: deadline)
        if let refused = answer.refused, refused.code != .driveExists { throw refused }
        return true
    }
}

extension DriveOperation {
    fileprivate var givesAccess: Bool {
        switch action {
        // Revoking a denial gives access too.
        case .grantAccess, .updateGrant, .revokeAccess, .putLink, .updateLink: true
        default: false
        }
    }
}
