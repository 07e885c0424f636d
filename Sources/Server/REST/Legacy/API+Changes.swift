internal import Accounts
internal import Cluster
internal import Crypto
internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Platform
internal import Schema
internal import Synchronization
internal import World

// Handlers for the change feed, which sync clients follow, and for the activity log.
extension API {
    /// Returns the drive that a request refers to: the caller's own, or the one in `?drive=` (the
    /// first part of a file's id).
    private func drive(_ call: APICall) throws(HTTPError) -> UInt64 {
        guard let text = try call.query("drive"), !text.isEmpty else { return call.person.drive }
        guard let drive = UInt64(text, radix: 16) else {
            throw HTTPError(status: 400, code: "bad_query", message: "\(text) is no drive")
        }
        return drive
    }

    func listChanges(_ call: APICall) async throws -> Response {
        .json(try await changes(after: cursor(call), drive(call), call))
    }

    /// Answers as soon as there is a change, or after `timeout`.
    func waitForChanges(_ call: APICall) async throws -> Response {
        let drive = try drive(call)
        guard let cursor = try cursor(call) else {
            return .json(try await changes(after: nil, drive, call))
        }
        let seconds = try call.count("timeout").map { min(max($0, 1), 480) } ?? 60
        if try await hasChanges(after: cursor, drive, call.person) {
            return .json(try await changes(after: cursor, drive, call))
        }
        // Jitter keeps clients that were disconnected together from reconnecting together.
        let time = Duration.seconds(Double(seconds) * Double.random(in: 0.8...1))
        let listenerCount = watch.listenerCount(of: drive)
        await DriveChangeWaiter.next(of: drive, watch, for: time) {
            (try? await hasChanges(after: cursor, drive, call.person)) ?? false
        }
        // The session may have ended meanwhile, or the account may have left a group.
        try requireService()
        let renewed = APICall(call.request, try await logins.session(of: call.request), call.names)
        // A change wakes all clients of the drive together. The backoff spreads their next requests
        // to a hundred per second.
        let backoff = Int.random(in: 0...min(listenerCount / 100, 60))
        return .json(try await changes(after: cursor, drive, renewed, backoff: backoff))
    }

    private func cursor(_ call: APICall) throws -> FeedCursor? {
        guard let text = try call.query("cursor") ?? call.query("since"), !text.isEmpty else {
            return nil
        }
        return try FeedCursor(text, epoch: epoch)
    }

    /// Throws if the drive refuses the cursor.
    private func hasChanges(after cursor: FeedCursor, _ drive: UInt64, _ person: Requester)
        async throws -> Bool
    {
        let query = ChangesQuery(after: cursor.sequence, countMax: 0, timeSeen: cursor.time)
        return try await feed(query, of: drive, person).sequenceLast > cursor.sequence
    }

    private func feed(_ query: ChangesQuery, of drive: UInt64, _ person: Requester) async throws
        -> ChangesAnswer
    {
        guard case .changes(let page) = try await files.ask(.changes(query), in: drive, person)
        else { throw DriveError(code: .malformed) }
        return page
    }

    /// Without a cursor, returns no changes and the current cursor.
    private func changes(
        after cursor: FeedCursor?, _ drive: UInt64, _ call: APICall, backoff: Int = 0
    ) async throws -> JSONValue {
        let countMax = try call.limit(500)
        let query = cursor.map {
            ChangesQuery(after: $0.sequence, countMax: countMax, timeSeen: $0.time)
        }
        let page = try await feed(query ?? .end, of: drive, call.person)
        let own = try call.query("device_id").flatMap { UInt64($0, radix: 16) }
        let items = page.changes.filter { own == nil || $0.change.device != own }
        let next = FeedCursor(sequence: page.sequenceSeen, time: page.timeSeen)
        return object([
            ("changes", array(items.map { described($0, drive) })),
            ("cursor", .string(next.text(epoch: epoch))),
            ("has_more", .boolean(page.sequenceSeen < page.sequenceLast)),
            ("backoff", number(backoff)),
        ])
    }

    private func described(_ change: Change, _ drive: UInt64) -> JSONValue {
        let row = change.change
        return object([
            ("type", .string(row.kind.name)),
            ("file_id", .string(ItemID(drive: drive, number: row.item).text)),
            ("parent_folder_id", .string(ItemID(drive: drive, number: row.parent).text)),
            ("name", .string(row.name)), ("version", row.version.map { number($0) } ?? .null),
            ("timestamp", .string(time(row.time))), ("user_id", .string("\(row.user)")),
        ])
    }

    // MARK: For people

    func listActivity(_ call: APICall) async throws -> Response {
        let id = call.names.count > 1 ? try call.item(call.names[1]) : nil
        let query = ActivityQuery(
            item: id?.number, before: try call.count("cursor"), countMax: try call.limit(50))
        let drive = id?.drive ?? call.person.drive
        guard
            case .activity(let page) = try await files.ask(.activity(query), in: drive, call.person)
        else { throw DriveError(code: .malformed) }
        var items: [JSONValue] = []
        for change in page.changes {
            let row = change.change
            items.append(
                object([
                    ("type", .string(row.kind.name)),
                    ("file_id", .string(ItemID(drive: drive, number: row.item).text)),
                    ("name", .string(row.name)), ("time", .string(time(row.time))),
                    ("user_id", .string("\(row.user)")),
                    ("user_name", .string(await directory.name(of: row.user))),
                ]))
        }
        return .page(items, cursor: page.before.map { "\($0)" })
    }

    // MARK: Devices

    func registerDevice(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let device = try Random.bytes(count: 8).reduce(0 as UInt64) { $0 << 8 | UInt64($1) }
        let put = PutDevice(
            device: device, name: try fields.required("device_name"),
            kind: try fields.text("device_type") ?? "unknown", system: try fields.text("os"))
        let drawn = String(device, radix: 16)
        let answer = try await files.change(
            [DriveOperation(action: .putDevice(put))], in: call.person.drive, call.person,
            request: call.requestID(keeping: drawn))
        let id = try call.secret(in: answer.memo) ?? drawn
        return .json(object([("device_id", .string(id))]), status: 201)
    }

    func listDevices(_ call: APICall) async throws -> Response {
        let answer = try await files.ask(
            .devices(DevicesQuery()), in: call.person.drive, call.person)
        guard case .devices(let found) = answer else { throw DriveError(code: .malformed) }
        let items = found.devices.map { item in
            object([
                ("device_id", .string(String(item.device, radix: 16))),
                ("device_name", .string(item.row.name)), ("device_type", .string(item.row.kind)),
                ("os", item.row.system.map { .string($0) } ?? .null),
                ("last_seen_at", .string(time(item.row.seen))),
            ])
        }
        return .json(object([("items", array(items))]))
    }

    func removeDevice(_ call: APICall) async throws -> Response {
        guard let device = UInt64(call.names[1], radix: 16) else {
            throw DriveError(code: .noDevice)
        }
        _ = try await files.change(
            .removeDevice(RemoveDevice(device: device)), in: call.person.drive, call.person,
            request: call.requestID)
        return .noContent
    }

    // MARK: Events

    func openEvents(_ call: APICall) async throws -> Response {
        let drive = try drive(call)
        let seen = Mutex(try await feed(.end, of: drive, call.person).sequenceLast)
        let host = call.request.header("Host") ?? ""
        let (token, address) = (try Authenticator.token(of: call.request), call.request.remote.host)
        let socket = EventSocket(drive, watch) {
            try requireService()
            let person = try await logins.session(of: token, from: address).person
            guard person.drive != drive else { return true }
            // Callers other than the owner get only the changes that they may see.
            while true {
                let query = ChangesQuery(after: seen.withLock { $0 }, countMax: 1)
                let page = try await feed(query, of: drive, person)
                let isVisible = !page.changes.isEmpty
                seen.withLock { $0 = isVisible ? page.sequenceLast : page.sequenceSeen }
                if isVisible || page.sequenceSeen == page.sequenceLast { return isVisible }
            }
        }
        return try .webSocket(
            for: call.request, origin: { $0.hasSuffix("://" + host) }, handler: socket)
    }
}

/// Waits for the next change of a drive.
private enum DriveChangeWaiter {
    /// Returns after a change of the drive, or after `time`. `hasHappened` is called after subscribing,
    /// so that no change is missed.
    nonisolated(nonsending) static func next(
        of drive: UInt64, _ watch: DriveChangeNotifier, for time: Duration,
        unless hasHappened: nonisolated(nonsending) () async -> Bool
    ) async {
        let (events, tell) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let listening = watch.listen(to: drive) { tell.yield() }
        let timer = Task {
            try? await Task.sleep(for: time)
            tell.finish()
        }
        if await !hasHappened() {
            for await _ in events { break }
        }
        timer.cancel()
        withExtendedLifetime(listening) {}
    }
}

/// A WebSocket that sends a message whenever the drive has changed. The client fetches the changes
/// with `sync/changes`. `checkAccess` is called before each message. The socket closes if it throws, as
/// after a revocation.
///
/// `@unchecked Sendable`: used on the socket's loop only.
private final class EventSocket: WebSocketHandler, @unchecked Sendable {
    private let drive: UInt64
    private let watch: DriveChangeNotifier
    private var listening: DriveChangeNotifier.Subscription?
    private weak var socket: WebSocket?
    private let checkAccess: @Sendable () async throws -> Bool
    private var sending: Task<Void, Never>?
    /// Changes during a check lead to one more message.
    private var hasPendingChange = false

    init(
        _ drive: UInt64, _ watch: DriveChangeNotifier,
        checkAccess: @escaping @Sendable () async throws -> Bool
    ) {
        self.checkAccess = checkAccess
        self.drive = drive
        self.watch = watch
    }

    func webSocketOpened(_ socket: WebSocket) {
        self.socket = socket
        let loop = socket.eventLoop
        listening = watch.listen(to: drive) { [weak self] in self?.changed(loop) }
    }

    /// Called on the lane that applies commands.
    private func changed(_ loop: EventLoop) {
        loop.run { [self] in
            hasPendingChange = true
            sendChangeEvent(on: loop)
        }
    }

    private func sendChangeEvent(on loop: EventLoop) {
        guard hasPendingChange, sending == nil, listening != nil else { return }
        hasPendingChange = false
        sending = Task(executorPreference: loop) { [self] in
            let isTold = try? await checkAccess()
            loop.run { [self] in
                guard let socket, listening != nil else { return }
                guard let isTold else { return socket.close(.goingAway, reason: "connect again") }
                if isTold, socket.send("{\"type\":\"change\"}") == .refused {
                    return socket.abort()
                }
                sending = nil
                sendChangeEvent(on: loop)
            }
        }
    }

    func webSocket(_ socket: WebSocket, received text: String) {}
    func webSocket(_ socket: WebSocket, received bytes: RawSpan) {}
    func webSocketDrained(_ socket: WebSocket) {}

    func webSocketClosed(_ socket: WebSocket, _ code: WebSocketCloseCode, reason: String) {
        listening = nil
        sending?.cancel()
    }
}

extension ChangeKind {
    fileprivate var name: String {
        switch self {
        case .created: "created"
        case .moved: "moved"
        case .content: "content"
        case .details: "details"
        case .trashed: "trashed"
        case .restored: "restored"
        case .deleted: "deleted"
        case .access: "access"
        case .commented: "commented"
        }
    }
}
