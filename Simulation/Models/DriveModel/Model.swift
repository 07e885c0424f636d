package import Drive
internal import Names
package import Schema

/// A naive reference model of a drive, which keeps everything in one dictionary and searches it
/// linearly. It shares only the messages and the limits with the real implementation. Tests compare
/// it with one drive, and the simulator with all drives of a run.
package struct Model {
    package struct Item: Equatable {
        package var parent: UInt64
        package var name: String
        package var kind: ItemKind
        package var created: UInt64
        package var modified: UInt64
        package var user: UInt64
        package var revision: UInt64 = 0
        package var type: String?
        package var mode: UInt32?
        package var blurHash: String?
        /// The greatest depth of the folder's subtree since it was last empty.
        package var height = 0
        package var details = DetailsRow()
        package var stars: Set<UInt64> = []
        /// The file's versions. The last one is the current version.
        package var versions: [ModelFileVersion] = []
        package var versionLast: UInt64 = 0
        package var trashed: TrashMark?
        package var grants: [GrantRow] = []
        /// For a conflicted copy: the original.
        package var accessOf: UInt64?
        /// For a folder: the latest change below it.
        package var changeLast: UInt64?
        package var comments: [UInt64: CommentRow] = [:]

        package var byteCount: UInt64 { versions.last?.byteCount ?? 0 }
    }

    package struct ModelFileVersion: Equatable {
        package var number: UInt64
        package var byteCount: UInt64
        package var chunks: [[UInt8]]
        /// The bytes of a small file.
        package var data: [UInt8]?
        package var created: UInt64
        package var modified: UInt64
        package var isKept = false
        package var checksum: FixedBytes<32>?
        var hashes: VersionHashes?
        var headers: [VersionHeader] = []
        var pieces: [ContentSegment] = []
        /// The encoded chunk list, page by page.
        var pages: [[UInt8]] = []
        /// The charge of a deleted file's version, once a sweep has begun to remove the file.
        var fixedCharge: UInt64?
        var chargedChunkCount = 0
        /// The length of each of `chunks`.
        package var lengths: [UInt64] = []
        var isByOwner = false
        var user: UInt64 = 0
        var hasManifest = false
        var isSymlink = false
        /// The upload's number, user and file, if a commit made the content from an upload.
        var committedUpload: [UInt64] = []
    }

    /// The messages that a drive received from other drives before it was created.
    package struct PreCreationDeliveries {
        package var heard: [UInt64: DeliveryPlace] = [:]
        package var told: [ForeignItemID: DeliveryRow] = [:]

        package init() {}
    }

    package struct Upload: Equatable {
        package let user: UInt64
        package let link: FixedBytes<32>?
        package let item: UInt64
        package var expires: UInt64
        package var reserved: UInt64 = 0
        /// The file's size, or nil if it isn't known.
        package let size: UInt64?
        package let label: String?
        package let limitingLink: FixedBytes<32>?
        package var stored: UInt64 = 0
        package var lapses: UInt64?
        /// The uploader, as of the upload's last progress.
        package var actor: Actor
        package var pages: [[UInt8]] = []
        var isIncremental = false
        /// The file that the upload will replace.
        var replaced: UInt64?
        /// For each page of the upload's chunk list, the chunks that haven't arrived yet.
        package var missing: [Set<Int>] = []
        var multipart: Multipart?
    }

    package struct Request: Hashable {
        package let user: UInt64
        package let id: FixedBytes<16>
    }

    struct Refusal: Error {
        let code: DriveErrorCode
    }

    /// Identifies an item of another drive.
    package struct ForeignItemID: Hashable {
        package let drive: UInt64
        package let item: UInt64

        package init(drive: UInt64, item: UInt64) {
            self.drive = drive
            self.item = item
        }
    }

    package let limits: Limits
    package let owner: UInt64
    package var items: [UInt64: Item] = [:]
    package var changes: [ChangeRow] = []
    package var audits: [DriveAuditRow] = []
    package var isOnHold = false
    /// The audit rows that a hold has kept beyond the limit: of downloads, and of other events.
    var surplusAuditCounts: [Bool: Int] = [:]
    /// The notifications, except those about the quota.
    package var notices: [NoticeRow] = []
    /// The notifications that files which came through links may have caused.
    var linkUploads: [NoticeRow] = []
    /// How long the drive retains removed versions, in nanoseconds.
    package var rewindTime: UInt64 = 0
    /// The chunks of retained versions, each with the time of its latest removal.
    var retained: [[UInt8]: UInt64] = [:]
    /// Whether the drive has dropped retained data early.
    var hasDroppedEarly = false
    package var uploads: [UInt64: Upload] = [:]
    /// The bytes that await garbage collection, for the owner (key true) and for all other users
    /// (key false).
    var abandoned: [Bool: AbandonedBytes] = [:]
    /// Removed versions with a manifest, whose chunks the next sweep counts as abandoned.
    var unswept: [ModelFileVersion] = []
    /// The parts of multipart uploads that have ended since the last complete sweep.
    var unsweptParts: [Part] = []
    /// Whether the next cleanup checks that the users with unfinished uploads still have access.
    var isUploadCheckDue = false
    /// The time of the first sweep of that check, while the check is unfinished.
    var uploadCheckStart: UInt64?
    /// The groups and the domain with which each user has last shared something.
    package internal(set) var delegators: [UInt64: Actor] = [:]
    var isDelegationCheckDue = false
    var hasHadDenial: Bool?
    /// What disabled accounts would be if they were enabled.
    var disabledDelegators: [UInt64: Actor] = [:]
    var endedSharesNoticed: UInt64?
    /// Whether the last sweep has left due work to the next.
    var isSweepUnfinished = false
    /// The answers stored to deduplicate retried requests, oldest first.
    package var requests:
        [(request: Request, digest: FixedBytes<32>?, time: UInt64, answer: DriveAnswer)] = []
    package var links: [FixedBytes<32>: LinkRow] = [:]
    package var devices: [UInt64: DeviceRow] = [:]
    /// The locks, including the expired ones that aren't swept yet.
    package var locks: [Lock] = []
    /// Whether the current operation has made a change that a lock forbids.
    var hasViolatedLock = false
    /// The number of messages sent to each other drive, and the number cleared from the outbox.
    package var sentCounts: [UInt64: UInt64] = [:]
    package var clearedCounts: [UInt64: UInt64] = [:]
    /// The last message received from each other drive, and the items that those drives currently
    /// share with this one.
    package var heard: [UInt64: DeliveryPlace] = [:]
    package var shared: [ForeignItemID: SharedRow] = [:]
    package var byteCountMax: UInt64
    /// Deleted items that aren't swept yet. They still count towards the item limit and the quota.
    package var deleted: [UInt64: Item] = [:]
    /// The grants of deleted files whose conflicted copies still exist.
    var leftGrants: [UInt64: [GrantRow]] = [:]
    var numberNext: UInt64 = 16
    package var actor = Actor(user: 0)
    package var time: UInt64 = 0
    var checked: UInt64?
    var made: [UInt64?] = []
    /// Normalises names to form C with an independent implementation.
    let normalised: @Sendable (String) -> String
    /// The real drive's results. The model takes from them the item names that the drive is free to
    /// choose.
    var answered: [DriveResult] = []

    package init(
        limits: Limits, owner: UInt64, time: UInt64, byteCountMax: UInt64 = 1 << 30,
        _ unmade: PreCreationDeliveries = PreCreationDeliveries(),
        normalised: @escaping @Sendable (String) -> String = Workload.composed
    ) {
        self.normalised = normalised
        self.limits = limits
        self.byteCountMax = byteCountMax
        self.owner = owner
        for (number, name) in [(1 as UInt64, "root"), (2, "trash")] {
            items[number] = Item(
                parent: 0, name: name, kind: .folder, created: time, modified: time, user: owner)
        }
        heard = unmade.heard
        let told = unmade.told.sorted { ($0.key.drive, $0.key.item) < ($1.key.drive, $1.key.item) }
        for (place, delivery) in told { take(delivery, from: place.drive, time: time) }
    }

    /// Applies a transaction, and returns the answer that the drive must give.
    package mutating func apply(
        _ transaction: DriveTransaction, time: UInt64, answered: DriveAnswer
    ) -> DriveAnswer {
        let answer = run(transaction, time: time, answered: answered)
        if isDelegationCheckDue { endDelegations() }
        return answer
    }

    /// Leaves out the ending of the grants that the transaction has left without a backing.
    package mutating func run(_ transaction: DriveTransaction, time: UInt64, answered: DriveAnswer)
        -> DriveAnswer
    {
        let before = self
        self.time = time
        actor = transaction.actor
        checked = transaction.checked
        let request = transaction.request.map { Request(user: actor.user, id: $0) }
        made = []
        self.answered = answered.results
        if let part = transaction.commit, let request {
            do throws(Refusal) { return try commit(part, request, transaction.requestDigest) } catch
            {
                self = before
                return DriveAnswer(refused: DriveError(code: error.code))
            }
        }
        if let known = requests.last(where: { $0.request == request }),
            time <= known.time + limits.requestTime
        {
            return known.digest == transaction.requestDigest
                ? known.answer : DriveAnswer(refused: DriveError(code: .requestReused))
        }
        var results: [DriveResult] = []
        // The model doesn't count work. A batch that exceeds its budget may refuse any operation.
        let isOverBudget = answered.results.contains { exceedsBudget($0.refused) }
        for (place, operation) in transaction.operations.enumerated() {
            let previous = self
            do throws(Refusal) {
                if isOverBudget, let refused = answered.results[place].refused {
                    throw Refusal(code: refused.code)
                }
                var result = try obeyingLocks { (model) throws(Refusal) in
                    try model.carryOut(operation)
                }
                try checkMetadata(after: operation.action, since: previous)
                // Copy `outcome` from the real drive's result: it is the answer to a query, and
                // queries are checked separately.
                if operation.wantsOutcome == true, place < answered.results.count {
                    result.outcome = answered.results[place].outcome
                }
                note(operation, result, since: previous)
                made.append(result.item)
                results.append(result)
            } catch {
                if transaction.isIndependent == true {
                    self = previous
                    made.append(nil)
                    // The model predicts the code of a refusal, and not its details.
                    let told = answered.results.dropFirst(place).first?.refused
                    let refused = told?.code == error.code ? told : DriveError(code: error.code)
                    results.append(DriveResult(refused: refused))
                    continue
                }
                self = before
                return DriveAnswer(
                    refused: DriveError(code: error.code, operation: UInt32(place)))
            }
        }
        if transaction.isIndependent == true, results.allSatisfy({ $0.refused != nil }) {
            return DriveAnswer(results: results)
        }
        let answer = DriveAnswer(
            results: results, changeLast: UInt64(changes.count), memo: transaction.memo)
        if let request { keep(answer, to: request, transaction.requestDigest) }
        return answer
    }

    /// Whether the refusal is for too much work, and the limits are low enough to explain that.
    package func exceedsBudget(_ refusal: DriveError?) -> Bool {
        limits.hasLowWorkBudgets
            && (refusal?.code == .transactionTooLarge || refusal?.code == .readLimit)
    }

    mutating func keep(
        _ answer: DriveAnswer, to request: Request, _ digest: FixedBytes<32>?
    ) {
        requests.removeAll { $0.request == request }
        requests.append((request, digest, time, answer))
        func weight(_ answer: DriveAnswer) -> Int {
            1 + ((try? answer.encoded())?.count ?? 0) / Limits.byteCountPerAnswer
        }
        var freed = 0
        while freed <= weight(answer) {
            let own = requests.indices.filter { requests[$0].request.user == request.user }
            guard let oldest = own.dropLast().first,
                own.reduce(0, { $0 + weight(requests[$1].answer) }) > limits.requestCountMax
                    || time > requests[oldest].time + limits.requestTime
            else { break }
            freed += weight(requests.remove(at: oldest).answer)
        }
    }

    private mutating func carryOut(_ operation: DriveOperation) throws(Refusal) -> DriveResult {
        for expectation in operation.expectations {
            let number = try visible(expectation.item)
            if let revision = expectation.revision, items[number]?.revision != revision {
                throw Refusal(code: .changed)
            }
            if let version = expectation.version, version != items[number]?.versionLast ?? 0 {
                throw Refusal(code: .changed)
            }
            if let change = expectation.changeLast, change != items[number]?.changeLast ?? 0 {
                throw Refusal(code: .changed)
            }
            if !holds(expectation.conditions, for: number) { throw Refusal(code: .changed) }
        }
        switch operation.action {
        case .create(let create): return try self.create(create)
        case .move(let move): return try self.move(move)
        case .copy(let copy): return try self.copy(copy)
        case .place(let place): return try self.place(place)
        case .setDetails(let set): return try setDetails(set)
        case .setStar(let set): return try setStar(set)
        case .setBlurHash(let set):
            let number = try visible(set.item)
            if way(up: number).contains(2) { throw Refusal(code: .noItem) }
            if items[number]?.versionLast == set.version, items[number]?.blurHash == nil {
                items[number]?.blurHash = set.blurHash
            }
            return result(number)
        case .beginUpload(let begin): return try self.begin(begin)
        case .addChunks(let add): return try self.add(add)
        case .multipart(let multipart): return try change(multipart)
        case .receiveChunk(let receive): return try self.receive(receive)
        case .reserveSpace(let request): return try reserve(request)
        case .cancelUpload(let cancel):
            if actor.user != owner { _ = try upload(cancel.upload) }
            if uploads[cancel.upload] == nil { throw Refusal(code: .noUpload) }
            endUpload(cancel.upload, isSaved: cancel.isSaved == true)
            return DriveResult(upload: cancel.upload)
        case .save(let save): return try self.save(save)
        case .write(let write): return try self.write(write)
        case .restoreVersion(let restore): return try self.restore(restore)
        case .keepVersion(let keep): return try self.keep(keep)
        // `RewindSimulation` has a model of its own.
        case .rewind: throw Refusal(code: .malformed)
        case .deleteVersion(let delete): return try self.delete(delete)
        case .trash(let trash): return try self.trash(trash)
        // `ObjectTests` compares these operations with a model of their own.
        case .putFolderMarker, .deleteObject, .deleteBucket, .buildKeyIndex:
            throw Refusal(code: .malformed)
        // `TextTests` covers this operation.
        case .setScan: throw Refusal(code: .forbidden)
        case .editing: throw Refusal(code: .malformed)
        case .setText, .discardText, .setVectors: throw Refusal(code: .malformed)
        case .restore(let restore): return try self.restore(restore)
        case .deleteItem(let delete): return try self.delete(delete)
        case .emptyTrash: return try emptyTrash()
        case .grantAccess(let grant): return try self.grant(grant)
        case .revokeAccess(let revoke): return try self.revoke(revoke)
        case .putLink(let put): return try self.put(put)
        case .removeLink(let remove): return try self.remove(remove)
        case .updateGrant(let update): return try self.update(update)
        case .updateLink(let update): return try self.update(update)
        case .countDownload: return try countDownload()
        case .lock(let lock): return try self.lock(lock)
        case .refreshLock(let refresh): return try self.refresh(refresh)
        case .unlock(let unlock): return try self.unlock(unlock)
        case .putComment(let put): return try self.put(put)
        case .removeComment(let remove): return try self.remove(remove)
        case .putDevice(let put): return try self.put(put)
        case .recordSync(let sync): return try record(sync)
        case .removeDevice(let remove): return try self.remove(remove)
        case .appointManager: throw Refusal(code: .noDrive)  // The model has no team drives.
        case .requestAccess: return DriveResult()
        case .carry(let history): return try carry(history)
        // `NoticeJobTests` covers this operation.
        case .recordReads, .recordTakeout, .setPolicy, .setRetention, .setSearchLanguage:
            throw Refusal(code: .malformed)
        // These operations change no item and no access.
        case .changeIncomingShares, .changeNotices:
            return made.count < answered.count ? answered[made.count] : DriveResult()
        case .seeNotices:
            if actor.user != owner { throw Refusal(code: .noDrive) }
            return DriveResult()
        }
    }

    // MARK: The tree

    package func children(of folder: UInt64) -> [(number: UInt64, item: Item)] {
        items.filter { $0.value.parent == folder }.sorted { $0.key < $1.key }
            .map { ($0.key, $0.value) }
    }

    package func way(up number: UInt64) -> [UInt64] {
        var way: [UInt64] = []
        var next = number
        while let item = items[next] {
            way.append(next)
            next = item.parent
        }
        return way
    }

    func visible(_ reference: ItemReference) throws(Refusal) -> UInt64 {
        let number: UInt64
        if let given = reference.number {
            number =
                try reference.path.map { (path) throws(Refusal) in try resolve(path, from: given) }
                ?? given
        } else {
            guard let operation = reference.operation, operation < made.count,
                let earlier = made[Int(operation)]
            else { throw Refusal(code: .noReference) }
            number = earlier
        }
        guard role(at: number) != nil else { throw Refusal(code: .noItem) }
        return number
    }

    func inTree(
        _ reference: ItemReference, as role: AccessRole = .editor
    ) throws(Refusal) -> UInt64 {
        let number = try visible(reference)
        if number <= 2 { throw Refusal(code: .root) }
        if way(up: number).contains(2) { throw Refusal(code: .noItem) }
        try require(role, at: number)
        return number
    }

    func folder(_ reference: ItemReference) throws(Refusal) -> UInt64 {
        let number = try visible(reference)
        if way(up: number).contains(2) { throw Refusal(code: .noItem) }
        if items[number]?.kind != .folder { throw Refusal(code: .notAFolder) }
        try require(.editor, at: number)
        return number
    }

    func checked(_ name: String) throws(Refusal) -> String {
        for scalar in name.unicodeScalars where scalar.properties.age == nil {
            throw Refusal(code: .nameTooNew)
        }
        let normal = normalised(name)
        if normal.isEmpty { throw Refusal(code: .nameEmpty) }
        if normal.utf8.count > 255 { throw Refusal(code: .nameTooLong) }
        if normal.utf8.contains(47) { throw Refusal(code: .nameSlash) }
        if normal == "." || normal == ".." { throw Refusal(code: .nameReserved) }
        return normal
    }

    func isFree(_ name: String, in folder: UInt64, for number: UInt64?) -> Bool {
        !children(of: folder).contains {
            $0.number != number && Array($0.item.name.utf8) == Array(name.utf8)
        }
    }

    func free(
        _ name: String, in folder: UInt64, _ onClash: OnClash, for number: UInt64? = nil
    ) throws(Refusal) -> String {
        if isFree(name, in: folder, for: number) { return name }
        if onClash == .refuse { throw Refusal(code: .nameTaken) }
        // Accept any free name that is derived from the original name.
        guard made.count < answered.count, let chosen = answered[made.count].name else {
            // A refused transaction doesn't report the name that the drive chose, so repeat the
            // drive's search: double the name's numeric suffix until it is free, then bisect. This
            // may arrive at the item's current name.
            func isTaken(_ count: Int) -> Bool {
                !isFree(Self.marked(name, "\(count)"), in: folder, for: number)
            }
            var (low, high) = (0, 1)
            while isTaken(high) { (low, high) = (high, 2 * high) }
            while low + 1 < high {
                let middle = (low + high) / 2
                if isTaken(middle) { low = middle } else { high = middle }
            }
            return Self.marked(name, "\(high)")
        }
        let isNumbered = chosen.contains(/\s\(\d+\)/) && chosen.prefix(1) == name.prefix(1)
        return isNumbered && isFree(chosen, in: folder, for: number) ? chosen : name
    }

    /// Inserts a mark before the name's extension.
    static func marked(_ name: String, _ mark: String) -> String {
        let dot = name.lastIndex(of: ".") ?? name.endIndex
        let tail = " (\(mark))" + name[dot...]
        var stem = String(name[..<dot])
        while stem.utf8.count + tail.utf8.count > 255 { stem.unicodeScalars.removeLast() }
        return stem + tail
    }

    func checkDepth(_ folder: UInt64, _ height: Int) throws(Refusal) {
        if way(up: folder).count + height > Int(limits.depthMax) { throw Refusal(code: .tooDeep) }
    }

    mutating func place(_ number: UInt64, _ item: Item) throws(Refusal) {
        let parentBefore = items[number]?.parent
        let stays = parentBefore == item.parent
        if !stays, item.parent != 2, children(of: item.parent).count >= Int(limits.childCountMax) {
            throw Refusal(code: .folderFull)
        }
        items[number] = item
        if let parentBefore, children(of: parentBefore).isEmpty { items[parentBefore]?.height = 0 }
        var height = item.height
        for above in way(up: number).dropFirst() where above != 2 {
            height += 1
            if let known = items[above]?.height, known < height { items[above]?.height = height }
        }
    }

    mutating func record(
        _ kind: ChangeKind, _ number: UInt64, _ item: Item, parentBefore: UInt64? = nil,
        principal: Principal? = nil
    ) -> UInt64 {
        checkLocks(on: kind, of: number, item)
        changes.append(
            ChangeRow(
                kind: kind, item: number, parent: item.parent, name: item.name, time: time,
                user: actor.user, device: actor.device, parentBefore: parentBefore,
                version: item.versionLast == 0 || kind == .commented ? nil : item.versionLast,
                principal: principal))
        if [.access, .moved, .trashed, .deleted].contains(kind), !uploads.isEmpty {
            (isUploadCheckDue, uploadCheckStart) = (true, nil)
        }
        if kind == .restored || kind == .moved && parentBefore != item.parent,
            item.kind == .folder || !item.grants.isEmpty || item.accessOf != nil
                || links.values.contains(where: { $0.item == number })
        {
            isDelegationCheckDue = true
        }
        let sequence = UInt64(changes.count)
        for start in [item.parent, parentBefore ?? 0] {
            for folder in way(up: start) where folder != 2 || kind != .access {
                items[folder]?.changeLast = sequence
            }
        }
        return sequence
    }

    func result(_ number: UInt64) -> DriveResult {
        let version = items[number]?.versionLast ?? 0
        return DriveResult(
            item: number, name: items[number]?.name, revision: items[number]?.revision,
            version: version == 0 ? nil : version)
    }

    mutating func add(
        _ item: Item, as taken: UInt64? = nil
    ) throws(Refusal) -> DriveResult {
        if items.count + deleted.count - 2 >= Int(limits.itemCountMax) {
            throw Refusal(code: .driveFull)
        }
        if item.grants.contains(where: { $0.isForCopier == true }) { noteDelegator() }
        if !item.grants.isEmpty { isDelegationCheckDue = true }
        let number = taken ?? takeNumber()
        var item = item
        item.created = time
        item.user = actor.user
        item.revision = record(.created, number, item)
        try place(number, item)
        return result(number)
    }

    mutating func create(_ create: CreateItem) throws(Refusal) -> DriveResult {
        let parent =
            try create.kind == .file && hasUploadLink(to: create.parent)
            ? create.parent.number ?? 0 : folder(create.parent)
        let name = try free(checked(create.name), in: parent, create.onClash)
        try checkDepth(parent, 0)
        let number = takeNumber()
        var item = Item(
            parent: parent, name: name, kind: create.kind, created: time,
            modified: create.modified ?? time, user: actor.user,
            type: create.kind == .file ? create.type : nil, mode: create.mode.map { $0 % 512 })
        if let content = create.content {
            if create.kind != .file { throw Refusal(code: .notAFile) }
            item.versionLast = (create.moved?.number ?? 1) - 1
            append(try take(content, modified: item.modified), to: &item)
        }
        if create.kind == .file, actor.link != nil, actor.user != owner {
            linkUploads.append(
                NoticeRow(kind: .linkUpload, time: time, item: parent, name: items[parent]?.name))
        }
        return try add(item, as: number)
    }

    mutating func move(_ move: MoveItem) throws(Refusal) -> DriveResult {
        let number = try inTree(move.item)
        var parent: UInt64?
        if let reference = move.parent { parent = try folder(reference) }
        guard let before = items[number] else { throw Refusal(code: .noItem) }
        var item = before
        item.parent = parent ?? before.parent
        if let name = move.name { item.name = try checked(name) }
        if item.parent != before.parent {
            if way(up: item.parent).contains(number) { throw Refusal(code: .cycle) }
            try checkDepth(item.parent, item.height)
            try requireMayMove(from: way(up: number), to: item.parent)
        } else if item.name != before.name, hasRestriction(below: number) {
            throw Refusal(code: .forbidden)
        }
        item.name = try free(item.name, in: item.parent, move.onClash, for: number)
        if item.parent == before.parent, Array(item.name.utf8) == Array(before.name.utf8) {
            return result(number)
        }
        item.user = actor.user
        item.revision = record(.moved, number, item, parentBefore: before.parent)
        try place(number, item)
        if item.parent != before.parent {
            try requireOwnersSharesStand(above: number, from: way(up: before.parent))
        }
        return result(number)
    }

    mutating func copy(_ copy: CopyItem) throws(Refusal) -> DriveResult {
        let number = try inTree(copy.item, as: .viewer)
        let parent = try folder(copy.parent)
        if way(up: parent).contains(number) { throw Refusal(code: .cycle) }
        guard let original = items[number] else { throw Refusal(code: .noItem) }
        let name = try free(
            checked(copy.name ?? original.name), in: parent, copy.onClash)
        try checkDepth(parent, original.height)
        return try copyTree(original, number, to: parent, name, copy)
    }

    /// Copies a folder tree. Item numbers are allocated folder by folder, starting with the last
    /// folder seen. Children are numbered in name order.
    private mutating func copyTree(
        _ original: Item, _ number: UInt64, to parent: UInt64, _ name: String, _ request: CopyItem
    ) throws(Refusal) -> DriveResult {
        func plain(_ item: Item, in parent: UInt64, _ name: String) throws(Refusal) -> Item {
            var copy = Item(
                parent: parent, name: name, kind: item.kind, created: 0, modified: item.modified,
                user: 0, type: item.type, mode: item.mode)
            try charge(limitingLink, byteCount: item.byteCount, isFile: true)
            if var version = item.versions.last {
                try requireRoom(version.byteCount)
                version.isKept = false
                append(version, to: &copy)
                copy.blurHash = item.blurHash
            }
            copy.grants = inheritedDenials(of: item)
            if request.keepsProperties == true { copy.details.properties = item.details.properties }
            return copy
        }
        let first = try addCopy(try plain(original, in: parent, name))
        var copiedCount = 1
        var waiting = request.isShallow == true ? [] : [(number, first.item ?? 0)]
        while let (from, to) = waiting.popLast() {
            copiedCount += children(of: from).count
            if copiedCount > limits.copiedCountMax { throw Refusal(code: .copyTooLarge) }
            for child in sorted(visibleChildren(of: from), by: .name) {
                let made = try addCopy(try plain(child.item, in: to, child.item.name))
                if child.item.kind == .folder { waiting.append((child.number, made.item ?? 0)) }
            }
        }
        return first
    }

    private mutating func addCopy(_ item: Item) throws(Refusal) -> DriveResult {
        let made = try add(item)
        if !item.grants.isEmpty { try requireOwnersSharesStand(above: made.item ?? 0, from: []) }
        return made
    }

    /// The grants that a copy of the item gets.
    func inheritedDenials(of item: Item) -> [GrantRow] {
        var grants = live(item.grants)
        for grant in item.accessOf.map({ live($0) }) ?? []
        where !grants.contains(where: { Self.isSame($0.principal, grant.principal) }) {
            grants.append(grant)
        }
        var kept = grants.filter { $0.role == .denied }
        guard actor.user != owner, kept.contains(where: { isActors($0.principal) }) else {
            return kept
        }
        for own in grants
        where own.role != .denied && own.isEnded != true && own.principal.kind == .user
            && isActors(own.principal)
        {
            kept.append(
                GrantRow(
                    principal: own.principal, role: own.role == .owner ? .editor : own.role,
                    expires: own.expires,
                    grantedBy: actor.user, granted: time, isFirm: own.isFirm, isForCopier: true))
        }
        return kept
    }

    // MARK: Details

    mutating func setDetails(_ set: SetDetails) throws(Refusal) -> DriveResult {
        let number = try inTree(set.item)
        if isLocked(number) { throw Refusal(code: .locked) }
        guard var item = items[number] else { throw Refusal(code: .noItem) }
        var properties: [String: String] = [:]
        for property in item.details.properties { properties[property.name] = property.value }
        for name in set.propertiesRemoved { properties[name] = nil }
        for property in set.properties { properties[property.name] = property.value }
        var tags: [String: String] = [:]
        for tag in item.details.tags where set.replacesTags != true { tags[tag.lowercased()] = tag }
        for tag in set.tagsRemoved { tags[tag.lowercased()] = nil }
        var isNew: Set<String> = []
        for tag in set.tags where isNew.insert(tag.lowercased()).inserted {
            tags[tag.lowercased()] = tag
        }
        if let description = set.description {
            item.details.description = description.isEmpty ? nil : description
        }
        item.details.properties = properties.sorted { $0.key < $1.key }
            .map { Property(name: $0.key, value: $0.value) }
        item.details.tags = tags.values.sorted()
        if properties.count > limits.propertyCountMax || tags.count > limits.tagCountMax {
            throw Refusal(code: .detailsTooLarge)
        }
        if let modified = set.modified { item.modified = modified }
        if let mode = set.mode { item.mode = mode % 512 }
        if let type = set.type {
            if item.kind != .file { throw Refusal(code: .notAFile) }
            item.type = type.isEmpty ? nil : type
        }
        if item == items[number] { return result(number) }
        item.user = actor.user
        item.revision = record(.details, number, item)
        items[number] = item
        return result(number)
    }

    private mutating func setStar(_ set: SetStar) throws(Refusal) -> DriveResult {
        let number = try visible(set.item)
        if way(up: number).contains(2) { throw Refusal(code: .noItem) }
        if actor.user == 0 { throw Refusal(code: .forbidden) }
        if set.isStarred {
            items[number]?.stars.insert(actor.user)
        } else {
            items[number]?.stars.remove(actor.user)
        }
        return result(number)
    }

    // MARK: Listing

    package func sorted(
        _ children: [(number: UInt64, item: Item)], by order: ListOrder
    ) -> [(number: UInt64, item: Item)] {
        func key(_ item: Item) -> [[UInt8]] {
            let folded = Names.sortKey(item.name)
            let own = Array(item.name.utf8)
            let name = [folded, own == folded ? [] : own]
            switch order {
            case .name: return name
            case .size:
                return [(0..<8).map { UInt8(truncatingIfNeeded: item.byteCount >> (56 - 8 * $0)) }]
                    + name
            case .time:
                return [(0..<8).map { UInt8(truncatingIfNeeded: item.modified >> (56 - 8 * $0)) }]
                    + name
            case .type: return [Array((item.type ?? "").utf8)] + name
            }
        }
        return children.sorted { left, right in
            for (left, right) in zip(key(left.item), key(right.item)) where left != right {
                return left.lexicographicallyPrecedes(right)
            }
            return false
        }
    }
}
