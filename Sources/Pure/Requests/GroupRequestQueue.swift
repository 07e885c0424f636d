internal import Schema

/// A request that has no final answer yet.
struct PendingRequest: Sendable {
    let request: GroupClient.Request
    var group: UInt64
    /// The command's session and sequence number; both are zero until they are assigned.
    var command = CommandID(session: 0, number: 0)
    var attemptCount: UInt64 = 0
    /// When the current attempt was sent; nil while the request isn't in flight.
    var sentAt: Duration?
    var node = 0
    /// Whether an attempt may have had an effect. This is never true for a read.
    var mayBeDone = false
    var failure: Failure?
    /// The number of retries of this request alone, which sets the length of its next backoff.
    var delayCount = 0

    var isCommand: Bool {
        if case .command = request.question { true } else { false }
    }

    var isRead: Bool {
        if case .read = request.question { true } else { false }
    }

    /// Whether this is a command that needs a sequence number before it can be sent.
    var isUnnumbered: Bool { isCommand && command.number == 0 }

    var byteCount: Int {
        switch request.question {
        case .command(let operation, _): operation.count
        case .read(let query, let wait): query.count + (wait?.known.count ?? 0)
        case .other: 0
        }
    }

    var body: ClientRequestBody {
        switch request.question {
        case .command(let operation, let trace):
            .command(
                ClientCommand(
                    group: group, session: command.session, number: command.number,
                    operation: operation, trace: trace))
        case .read(let query, let wait):
            .read(ClientRead(group: group, query: query, wait: wait))
        case .other(let body): body
        }
    }
}

/// The session and number that identify a command to its group.
struct CommandID: Hashable, Sendable {
    var session: UInt64
    var number: UInt64
}

/// The state of a command that has an idempotency ID.
enum IdempotentCommand: Sendable {
    case underWay(caller: UInt64)
    case unsettled(group: UInt64, CommandID)
}

struct GroupRequestQueue: Sendable {
    /// The reason why requests are held back, and the time of the next attempt.
    struct Backoff: Sendable {
        var failure: Failure
        /// When the failures began at the current node.
        var since: Duration
        var until: Duration
        /// The number of requests to send when the backoff ends.
        var sendCount = 1
        var tryCount = 0
    }

    var node = 0
    /// The number of times that the client has switched to another node since the group last
    /// answered.
    var leftCount = 0
    var backoff: Backoff?
    var sessions: [CommandSession] = []
    var openingCount = 0
    /// Waiting commands that have no sequence number yet.
    var unnumbered = CallerIDQueue()
    /// Requests that are ready to be sent to the group: all except commands without a sequence
    /// number.
    var ready = CallerIDQueue()
    var requestCount = 0
    var byteCount = 0

    var hasWaiting: Bool { ready.count + unnumbered.count > 0 }

    /// Records that the group has answered a request. Returns whether that ends its backoff.
    mutating func recover(at now: Duration) -> Bool {
        leftCount = 0
        guard let backoff else { return false }
        if backoff.failure.reason == .overloaded, hasWaiting {
            // Sending all requests at once would overload the group again.
            self.backoff?.sendCount = 2
            self.backoff?.until = now
            return false
        }
        self.backoff = nil
        return true
    }

    mutating func takeNumber(at now: Duration) -> CommandID? {
        sessions.removeAll { now - $0.usedAt > CommandSession.idleMax }
        for place in sessions.indices {
            if let number = sessions[place].takeNumber(at: now) {
                return CommandID(session: sessions[place].name, number: number)
            }
        }
        return nil
    }

    mutating func end(_ command: CommandID) {
        guard let place = sessions.firstIndex(where: { $0.name == command.session }) else { return }
        sessions[place].end(command.number)
    }
}

/// A FIFO queue of caller numbers.
struct CallerIDQueue: Sendable {
    private var callers: [UInt64] = []
    private var head = 0

    var all: ArraySlice<UInt64> { callers[head...] }
    var count: Int { callers.count - head }
    var first: UInt64? { head < callers.count ? callers[head] : nil }

    mutating func append(_ caller: UInt64) { callers.append(caller) }

    mutating func removeFirst() {
        head += 1
        guard 2 * head >= callers.count else { return }
        callers.removeFirst(head)
        head = 0
    }
}
