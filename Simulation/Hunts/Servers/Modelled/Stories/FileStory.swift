internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import StorageMachines
internal import VirtualWorld
internal import World

/// A few steps in a new folder of each of a user's two drives, with limits that are drawn small.
///
/// 1. Nobody else changes the folders, so the story knows what each request must answer and do.
///    Races are part of the story: a second request runs in the middle of the first.
/// 2. After each request, the folders have exactly the expected items and versions.
/// 3. A change is sent twice at once, or repeated after its answer or at the end of the story. Each
///    repetition gets the same answer, and changes nothing.
/// 4. A story ends undecided if a limit or an expiry refuses a request.
///
/// A path begins with its side, which is the index of its drive and of that drive's owner: `0/a`.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class FileStory: @unchecked Sendable {
    enum Step: CaseIterable {
        case save, batch, slowSave
        case read, listChunks, tree
        case versions, trash, emptyTrash
        case copy, move
        case stolenHashes, wrongBytes, wrongLengths, wrongChecksum, wrongPages, foreignUpload
        case brokenBody, reusedKey, reusedBatchKey, wrongTransfer, guestUpload, endlessPages
        case multipart, copyContent

        /// The steps of plans that have `hasParts`.
        static let ofParts: [Step] = [.multipart, .multipart, .copyContent]

        /// The steps that take little time. Those with many variants come more often.
        static let brisk =
            allCases.filter { $0 != .slowSave && !ofParts.contains($0) }
            + [.save, .read, .copy, .move, .move]
    }

    /// When a change is sent again (invariant 3).
    enum Repetition {
        case anyTime
        /// The request has several commands, so later changes or limits may alter its answer.
        case atOnce
    }

    struct Undecided: Error, CustomStringConvertible {
        let description: String

        init(_ description: String) { self.description = description }
    }

    struct Flaw: Error, CustomStringConvertible {
        let description: String

        init(_ description: String) { self.description = description }
    }

    /// Stands for an account in requests of a guest, who presents `linkCode`.
    static let guest = 2

    let name: String
    let user: StoryUser
    var settings: Files.Settings
    var expected: [String: ExpectedItem] = [:]
    /// The paths that only their drive's owner may see.
    var hidden: Set<String> = []
    /// Whether any request had several attempts, whose commands may overtake each other.
    var hasRetried = false
    /// The code of an upload-only link to the folder of side 0, once there is one.
    var linkCode = ""
    var acknowledged: Set<String> = []
    private var sharedSides: Set<Int> = []
    /// Each drive's time when its folder was created.
    private var startTimes: [Int: UInt64] = [:]
    private var nameCount = 0
    private var interruptions: [Interruption] = []
    private var lateRepetitions: [() async throws -> Void] = []

    init(_ name: String, of user: StoryUser) {
        self.name = name
        self.user = user
        settings = Files.Settings(drawnWith: &user.random)
    }

    func play(_ steps: [Step]) async throws {
        // These closures refer to the story.
        defer { (lateRepetitions, interruptions) = ([], []) }
        do {
            try await cleanUp()
            for _ in 0..<number(in: 3...6) {
                let step = pick(steps)
                user.simulator.note("\(user.name): \(name): \(step)")
                try await play(step)
                user.count("story step \(step)")
                await user.pause(upTo: .milliseconds(150))
            }
            for repetition in lateRepetitions { try await repetition() }
            try verify()
        } catch {
            for interruption in interruptions { try await interruption.finish() }
            throw error
        }
    }

    private func play(_ step: Step) async throws {
        switch step {
        case .save: try await saveConditionally()
        case .batch: try await saveBatch()
        case .slowSave: try await saveSlowly()
        case .read: try await read(existingFile())
        case .listChunks: try await listChunks()
        case .tree: try await downloadTree()
        case .versions: try await changeVersions()
        case .trash: try await trashAndRestore()
        case .emptyTrash: try await emptyTrash()
        case .copy: try await StoryTransfer(in: self, isMove: false).play()
        case .move: try await StoryTransfer(in: self, isMove: true).play()
        case .stolenHashes: try await declareStolenHashes()
        case .wrongBytes: try await sendWrongBytes()
        case .wrongLengths: try await declareWrongLengths()
        case .wrongChecksum: try await stateWrongChecksum()
        case .wrongPages: try await declareWrongPages()
        case .endlessPages: try await declareWithoutEnd()
        case .foreignUpload: try await useForeignUpload()
        case .brokenBody: try await breakBody()
        case .reusedKey: try await reuseKey()
        case .reusedBatchKey: try await reuseBatchKey()
        case .wrongTransfer: try await requestWrongTransfer()
        case .guestUpload: try await uploadAsGuest()
        case .multipart: try await uploadInParts()
        case .copyContent: try await copyContent()
        }
    }

    /// Removes what earlier stories have left, so that the drives stay within their limits.
    private func cleanUp() async throws {
        for side in 0...1 {
            guard let model = model(side) else { continue }
            let drive = user.accounts[side].drive
            if !model.uploads.isEmpty {
                for id in try await uploads(in: side, as: side) {
                    _ = try await send("cancel", as: side) {
                        try await $0.uploads.cancelUpload(id, for: $1)
                    }
                }
            }
            let tops = [WellKnownItem.root, WellKnownItem.trash].flatMap(model.children)
            for id in tops.map({ ItemID(drive: drive, number: $0.number) }) {
                _ = try await send("clean up", as: side) { try await $0.delete(id, for: $1) }
            }
        }
    }

    // MARK: Drawing

    func chance(_ probability: Double) -> Bool { user.random.chance(probability) }

    func number(in range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &user.random) }

    func pick<Value>(_ values: [Value]) -> Value { values[number(in: 0...values.count - 1)] }

    func uniqueName(_ prefix: String) -> String {
        nameCount += 1
        return "\(prefix) \(nameCount)"
    }

    /// Draws one of a few paths for a file, which may exist already.
    func drawPath() async throws -> String {
        let side = chance(0.8) ? 0 : 1
        try await open(side, to: side)
        return "\(side)/\(pick(["a", "b.txt", "c"]))"
    }

    /// Draws the owner of the path, or the other account as an editor.
    func drawAccount(for path: String) async throws -> Int {
        let account = chance(0.65) ? path.side : 1 - path.side
        try await open(path.side, to: account)
        return account
    }

    func existingFile() async throws -> String {
        let path = try await drawPath()
        if expected[path] == nil { try await put(path) }
        return path
    }

    /// Creates the side's folder if necessary, and lets the account edit it.
    func open(_ side: Int, to account: Int) async throws {
        if expected["\(side)"] == nil {
            try await createFolder("\(side)")
            startTimes[side] = model(side)?.time
        }
        guard account != side, sharedSides.insert(side).inserted else { return }
        try await share("\(side)", as: .editor)
    }

    func share(_ path: String, as role: Role) async throws {
        let (id, other) = (try id(of: path), user.accounts[1 - path.side].name)
        try await require("share \(path)", as: path.side) {
            _ = try await $0.sharing.share(id, with: [other], as: role, for: $1)
        }
    }

    func createFolder(_ path: String) async throws {
        let isTop = path.parent.isEmpty
        let parent = isTop ? .root(of: user.accounts[path.side].drive) : try id(of: path.parent)
        let name = isTop ? name : path.name
        let result = try await change("create \(path)", as: path.side) {
            try await $0.createFolder(name, in: parent, for: $1).id
        }
        expected[path] = ExpectedItem(id: try value(of: result))
    }

    func interruption(_ action: @escaping @Sendable () async throws -> Void) -> Interruption {
        let interruption = Interruption(of: user, action)
        interruptions.append(interruption)
        return interruption
    }

    // MARK: Requests

    func newKey(_ text: String) -> String { uniqueName("\(name): \(text), request") }

    func send<Answer: Sendable>(
        _ text: String, key: String? = nil, as account: Int,
        _ body: @escaping StoryUser.Body<Answer>
    ) async throws -> Result<Answer, ServiceError> {
        try await user.send(key ?? newKey(text), as: account, in: self, body)
    }

    /// Sends a request that must succeed.
    @discardableResult
    func require<Answer: Sendable>(
        _ text: String, as account: Int, _ body: @escaping StoryUser.Body<Answer>
    ) async throws -> Answer {
        try value(of: await send(text, as: account, body))
    }

    /// Sends a request that must be refused with one of these codes, and must change no file.
    func refuse<Answer: Sendable>(
        _ text: String, as account: Int, with codes: String...,
        body: @escaping StoryUser.Body<Answer>
    ) async throws {
        let result = try await leavingNoUpload { try await send(text, as: account, body) }
        try expect(result, toBe: codes, text)
    }

    /// Sends a change, and may repeat it (invariant 3).
    func change<Answer: Equatable & Sendable>(
        _ text: String, as account: Int, repeating repetition: Repetition = .anyTime,
        _ body: @escaping StoryUser.Body<Answer>
    ) async throws -> Result<Answer, ServiceError> {
        let key = newKey(text)
        let again: @Sendable () async throws -> Result<Answer, ServiceError> = { [self] in
            try await leavingNoUpload { try await send(text, key: key, as: account, body) }
        }
        let result = chance(0.1) ? try await sendTwice(key, again) : try await again()
        guard case .success = result else { return result }
        func repeatChange() async throws {
            let second = try await again()
            if case .failure(let refusal) = second, repetition == .atOnce, isExcused(refusal) {
                return
            }
            try check(second == result, "\(key) got \(result), and its retry \(second)")
            user.count("change repeated")
        }
        if chance(0.15) { try await repeatChange() }
        if repetition == .anyTime, chance(0.15) { lateRepetitions.append(repeatChange) }
        return result
    }

    func sendTwice<Answer: Equatable & Sendable>(
        _ key: String, _ send: @escaping @Sendable () async throws -> Result<Answer, ServiceError>
    ) async throws -> Result<Answer, ServiceError> {
        hasRetried = true
        let twin = Task(executorPreference: user.lane) { try await send() }
        let other = Task(executorPreference: user.lane) { [user] in
            await user.pause(upTo: .milliseconds(5))
            return try await send()
        }
        let ends = [await twin.result, await other.result]
        let results = try ends.map { try $0.get() }
        for case .failure(let refusal) in results where isExcused(refusal) {
            throw Undecided(refusal.code)
        }
        try check(
            (try? results[0].get()) == (try? results[1].get()), "\(key) got both of \(results)")
        return results[0]
    }

    // MARK: Judging answers

    /// Checks that a request ends the upload that holds its quota, whatever its answer. Only a fault
    /// may keep it from doing so.
    func leavingNoUpload<Answer>(_ request: () async throws -> Answer) async throws -> Answer {
        func uploads() -> Set<UInt64> { Set((0...1).compactMap(model).flatMap(\.uploads.keys)) }
        let (before, start) = (uploads(), user.simulator.now)
        let answer = try await request()
        let isCalm = user.cluster.healed.map { $0 + .seconds(4) < start } == true
        try check(
            !isCalm || hasRetried || user.office.hasMoves || uploads().isSubset(of: before),
            "a request has left its upload behind")
        return answer
    }

    func check(_ condition: Bool, _ flaw: @autoclosure () -> String) throws {
        if !condition { throw Flaw(flaw()) }
    }

    func value<Answer>(of result: Result<Answer, ServiceError>) throws -> Answer {
        switch result {
        case .success(let answer): return answer
        case .failure(let refusal):
            if isExcused(refusal) { throw Undecided(refusal.code) }
            throw Flaw("a valid request is refused with \(refusal.code): \(refusal)")
        }
    }

    func expect<Answer>(
        _ result: Result<Answer, ServiceError>, toBe codes: [String], _ text: String
    ) throws {
        guard case .failure(let refusal) = result else { throw Flaw("\(text) is accepted") }
        if !codes.contains(refusal.code) {
            if isExcused(refusal) { throw Undecided(refusal.code) }
            throw Flaw("\(text) is refused with \(refusal.code), not \(codes): \(refusal)")
        }
        try verify()
    }

    /// Whether a limit or an expiry explains the refusal (invariant 4).
    func isExcused(_ refusal: ServiceError) -> Bool {
        switch refusal.code {
        case "folder_full", "drive_full", "too_deep", "too_many_uploads", "too_many_kept",
            "too_many_grants", "too_many_items", "transaction_too_large", "read_limit":
            true
        case "no_upload": hasRetried || mayHaveExpired
        case "no_version": mayHaveExpired
        default: refusal.kind == .quotaExceeded
        }
    }

    /// Whether the story has lasted so long that its uploads, old versions or trash may be gone.
    var mayHaveExpired: Bool {
        let limits = user.shards.limits
        let lifetime = min(limits.uploadTime / 24 * 23, limits.versionAge, limits.trashTime)
        return startTimes.values.contains { user.shards.timeLatest >= $0 + lifetime }
    }
}

extension Files.Settings {
    /// Draws limits that files of a few chunks, and folders of a few files, can reach.
    init(drawnWith random: inout SeededGenerator) {
        self.init()
        smallByteCountMax = 300
        chunkByteCount = random.pick(4_000, 4_000, 12_000)
        chunkCountAtOnce = random.pick(1, 2, 8)
        answerTime = .seconds(3)
        chunkTime = .seconds(4)
        uploads.chunkCountPerPage = random.pick(2, 2, 3, 1_024)
        uploads.listedChunkCountMax = random.pick(1, 3, 8)
        uploads.progressInterval = .milliseconds(500)
        uploads.undeclaredTimeMax = .milliseconds(1_500)
        uploads.freePageCount = random.pick(2, 16)
        uploads.averageChunkByteCountMin = 20
        uploads.checkedPageCounts = random.pick(1...1, 1...2, 16...32)
        uploads.readBackByteCountMax = random.pick(10_000, 1 << 30, 1 << 30)
        uploads.readBackPageCountMax = random.pick(2, 8)
        uploads.firstBufferByteCount = 4_000
        uploads.secondBufferByteCount = 8_000
        uploads.splitBufferByteCount = random.pick(4_096, 16_384)
        uploads.heldByteCountMax = random.pick(3_000, 8 << 20)
        uploads.batchFileCountMax = random.pick(2, 128)
        uploads.batchByteCountMax = random.pick(700, 2_500)
        downloads.earlyPageCountMax = random.pick(1, 2, 64)
        downloads.treePageItemCount = random.pick(1, 2, 250)
        downloads.treeByteCountMax = random.pick(1_000, 16 << 20, 16 << 20, 16 << 20)
        transfers.workMax = random.pick(1, 1, 3, 1_000)
        transfers.pageWork = random.pick(1, 50)
        transfers.stepItemCount = random.pick(1, 2, 5)
        transfers.commandByteCountMax = random.pick(200, 1_500)
        uploads.hashedInPlaceByteCountMax = random.pick(0, 2_000, 1 << 20)
        uploads.creditByteCount = random.pick(0, 16_000, 1 << 20)
        uploads.creditInterval = random.pick(.milliseconds(50), .seconds(60))
    }
}
