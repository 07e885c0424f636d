internal import Chunking
internal import World

/// The reason why one item couldn't be synced. The other items aren't affected.
struct ItemFailure: Error, Equatable {
    enum Kind {
        /// The local tree is out of date. A scan and a new plan are likely to succeed.
        case localRace
        /// The remote tree is out of date, or the server didn't answer.
        case remoteRace
        /// A program is writing the file.
        case busy
        /// The cause remains until a user removes it.
        case lasting
    }

    var kind: Kind
    var reason: String
    var remedy: String

    static let changedLocally = ItemFailure(
        kind: .localRace, reason: "it keeps changing while it is synced",
        remedy: "Sync again when programs have finished changing it.")
    static let openForWriting = ItemFailure(
        kind: .busy, reason: "a program has it open for writing",
        remedy: "Close the file in that program.")
    static let damagedDownload = ItemFailure(
        kind: .remoteRace, reason: "the server sent content that doesn't match its checksum",
        remedy: "Sync again. If this remains, tell the server's administrator.")
    static let malformedAnswer = ItemFailure(
        kind: .remoteRace, reason: "the server's answer makes no sense",
        remedy: "Sync again. If this remains, tell the server's administrator.")
    static let nameTaken = ItemFailure(
        kind: .localRace,
        reason: "another local item has this name, or one that differs only in case",
        remedy: "Rename one of the two.")
    static let hiddenByMount = ItemFailure(
        kind: .lasting, reason: "a mount hides this file",
        remedy: "Unmount it, or add it to .cairnignore.")
    static let invalidRemoteItem = ItemFailure(
        kind: .lasting, reason: "the server lists it with an invalid name or place",
        remedy: "Rename or move it on the server.")

    init(kind: Kind, reason: String, remedy: String) {
        self.kind = kind
        self.reason = reason
        self.remedy = remedy
    }

    init(_ error: any Error) {
        switch error {
        case let failure as ItemFailure: self = failure
        case let error as FolderError: self.init(folderError: error)
        case let error as ServerError: self.init(serverError: error)
        case is Chunker.FileShrank: self = .changedLocally
        default:
            self.init(
                kind: .lasting, reason: "\(error)",
                remedy: "Check the disk that holds the sync state.")
        }
    }

    private init(folderError error: FolderError) {
        self.init(kind: .lasting, reason: error.description, remedy: "")
        switch error.kind {
        case .notFound, .wrongKind, .notEmpty: self = .changedLocally
        case .exists: self = .nameTaken
        case .denied: remedy = "Give your user access to it and to its folder."
        case .noSpace: remedy = "Free space on this disk, or exclude a folder."
        case .badName: remedy = "Rename it on another device. This disk can't store its name."
        case .unsupported: remedy = "Use a file system that supports it, or ignore the item."
        case .tooManyWatches, .other:
            kind = .localRace
            remedy = "Check the disk, and sync again."
        }
    }

    private init(serverError error: ServerError) {
        self.init(kind: .lasting, reason: error.description, remedy: "")
        switch error.kind {
        case .forbidden:
            reason = String(reason.prefix { $0 != ";" })
            remedy = "Ask the folder's owner for access."
        case .locked:
            reason = String(reason.prefix { $0 != ";" })
            remedy = "Wait until the other program has closed it, or run `cairn file unlock`."
        case .noSpace:
            remedy = "Empty the trash, delete files, or ask for a larger quota."
            // The server's own advice also fits full disks and unfinished uploads.
            if let separator = reason.firstRange(of: "; ") {
                let advice = reason[separator.upperBound...]
                remedy = advice.prefix(1).uppercased() + advice.dropFirst() + "."
                reason = String(reason[..<separator.lowerBound])
            }
        case .infected:
            reason = "the server has found a virus in it"
            remedy = "Delete it on the server, or ask an administrator to release it."
        case .scanPending:
            // Most scans end within the quick attempts.
            kind = .remoteRace
            reason = "the server hasn't scanned it for viruses yet"
            remedy = "Sync again later."
        case .invalid: remedy = "Rename or move it, or add it to .cairnignore."
        case .conflict, .notFound, .unavailable, .unauthenticated, .folderGone, .rewound, .resync:
            kind = .remoteRace
            remedy = "Sync again later."
        }
    }

    func problem(at path: String) -> SyncProblem {
        SyncProblem(path: path, reason: reason, remedy: remedy)
    }
}

/// An item's latest failure, and when to try again.
struct Backoff {
    static let quickAttemptCount = 8

    var failure: ItemFailure
    var count: Int
    var retryAt: Instant

    /// Whether the user is told. Until then, the engine doesn't count as settled.
    var isProblem: Bool {
        switch failure.kind {
        case .lasting, .busy: true
        case .localRace, .remoteRace: count >= Self.quickAttemptCount
        }
    }
}

extension SyncEngine {
    func backoff(after previous: Backoff?, for failure: ItemFailure) -> Backoff {
        let count = (previous?.count ?? 0) + 1
        let delay: Duration =
            switch failure.kind {
            case .lasting: jittered(.seconds(5), doublings: count - 1, max: .seconds(300))
            case .busy: jittered(.milliseconds(100), doublings: count - 1, max: .seconds(2))
            case .localRace, .remoteRace:
                count == 1 ? .zero : jittered(.milliseconds(8), doublings: count, max: .seconds(60))
            }
        return Backoff(failure: failure, count: count, retryAt: now + delay)
    }

    /// Whether an item must still wait. If so, a pass is scheduled for the end of the wait.
    func isWaiting(_ backoff: Backoff) -> Bool {
        if backoff.isProblem, !isWatching { return true }
        guard backoff.retryAt > now else { return false }
        if backoff.isProblem { wake(at: backoff.retryAt) } else { expectWork(at: backoff.retryAt) }
        return true
    }

    /// A random delay in the upper half of an exponentially growing limit.
    func jittered(_ first: Duration, doublings: Int, max limit: Duration) -> Duration {
        let half = min(first * (1 << min(doublings, 20)), limit).nanoseconds / 2
        return .nanoseconds(half + Int64(random.next() % UInt64(half + 1)))
    }
}
