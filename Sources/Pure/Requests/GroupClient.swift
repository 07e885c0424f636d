package import Schema

/// Sends requests to the groups of a cluster, and retries until they answer. It has no clock and no
/// network: events go in through `step`, and `Effects` say what the caller must do.
///
/// # The caller's manual
///
/// Give each request a number of your own, counting from 1, and never reuse one. After each `step`:
/// 1. `sends`: send each request to its node. Nodes are numbered from 0 up to `Settings.nodeCount`;
///    you decide which machine has which number. Pass `answered` with the node's answer. Pass
///    `lost` if the connection has closed, so that no answer will come.
/// 2. `answers`: pass each to its caller. A caller gets exactly one answer.
/// 3. Pass `timePassed` at `dueAt`. Passing it earlier does no harm.
///
/// If connections to nodes are opened on demand, set `needsLinks`, and:
/// 4. `nodesWanted`: open a connection to each of these nodes, unless one is being opened. Pass
///    `linked`, or `notLinked` with the reason. `lost` ends a connection.
/// 5. `nodesLeft`: these nodes could not serve a group. If you have only one connection, close it
///    and connect to another machine.
///
/// Times come from a monotonic clock with any origin.
///
/// # Rules
///
/// 1. A command keeps its session and number through all retries, so the group applies it once. Up
///    to 64 commands of a session are in flight at a time; further commands use further sessions.
/// 2. A failure whose outcome is `notDone` had no effect and won't have any. If an attempt may have
///    had an effect, the outcome is `unknown`. Reads have no effects.
/// 3. An unavailable group gets one request at a time, with growing delays, until it answers. Its
///    other requests wait in the client. Requests to other groups are unaffected.
/// 4. Requests to a group use one node for as long as that node serves the group. Then the next
///    node is tried. A node that has known no leader for `leaderlessMax` may be cut off, so the
///    client switches away from it too.
/// 5. A group may have at most as many requests as there is capacity left for all other groups. So
///    groups that don't answer never take all the capacity.
/// 6. A drive's requests go to the shard that has its slot. A shard that no longer has the slot
///    does nothing, and its refusal names the next shard. Otherwise the control group's table names
///    it.
/// 7. A command with an id can be submitted again under that id if its outcome is unknown. The
///    command keeps its sequence number, so it is still applied only once.
/// 8. No command is sent after its deadline, even if `timePassed` comes late. So a process that wakes
///    from a freeze sends no overdue commands.
package struct GroupClient: Sendable {
    package struct Settings: Sendable {
        package var nodeCount = 1
        /// Whether connections are opened on demand, so that no node has a connection at first.
        package var needsLinks = false
        package var requestCountMax = 16_384
        /// The limit on the total size of pending operations and queries.
        package var byteCountMax = 256 << 20
        /// The time after which an unanswered attempt counts as lost.
        package var answerMax: Duration = .seconds(60)

        package init() {}
    }

    package enum Target: Hashable, Sendable {
        case group(UInt64)
        case drive(UInt64)
        /// The request is for whichever node receives it, not for a group.
        case node
    }

    package enum Question: Equatable, Sendable {
        case command([UInt8], trace: RequestTrace? = nil)
        /// A linearizable read.
        case read([UInt8], wait: ClientWait? = nil)
        /// A request that is neither a command nor a read. It must be safe to repeat.
        case other(ClientRequestBody)
    }

    package struct Request: Equatable, Sendable {
        package var target: Target
        package var question: Question
        /// The time at which the caller gets a failure instead of an answer.
        package var deadline: Duration
        /// A random idempotency ID that the original requester generates. Rule 7: a command that is
        /// resubmitted under its ID is applied once.
        package var id: UInt128?

        package init(
            _ question: Question, to target: Target, until deadline: Duration, id: UInt128? = nil
        ) {
            self.question = question
            self.target = target
            self.deadline = deadline
            self.id = id
        }
    }

    package enum Input: Sendable {
        case ask(UInt64, Request)
        /// Cancels a request. The caller's answer says what is known about the outcome.
        case cancel(UInt64)
        case answered(ticket: UInt64, ClientAnswerBody)
        /// The node won't answer the requests that it was sent so far.
        case lost(node: Int, reason: String)
        case linked(node: Int)
        case notLinked(node: Int, Failure)
        case timePassed
        /// Shuts the client down. All pending and later requests get the failure.
        case end(Failure)
    }

    /// The work that `step` produces. The caller empties and reuses this value.
    package struct Effects: Equatable, Sendable {
        package struct Send: Equatable, Sendable {
            package let node: Int
            package let request: ClientRequest

            package init(_ request: ClientRequest, to node: Int) {
                self.request = request
                self.node = node
            }
        }

        package struct Answer: Equatable, Sendable {
            package let caller: UInt64
            package let body: ClientAnswerBody

            package init(_ body: ClientAnswerBody, to caller: UInt64) {
                self.body = body
                self.caller = caller
            }
        }

        package var sends: [Send] = []
        package var answers: [Answer] = []
        package var nodesWanted: [Int] = []
        package var nodesLeft: [Int] = []

        package init() {}

        package mutating func removeAll() {
            sends.removeAll(keepingCapacity: true)
            answers.removeAll(keepingCapacity: true)
            nodesWanted.removeAll(keepingCapacity: true)
            nodesLeft.removeAll(keepingCapacity: true)
        }
    }

    let settings: Settings
    package var slots: SlotMap
    var now = Duration.zero
    /// Pending requests, by the number that the caller gave them. Requests that the client makes
    /// itself are numbered from `ownFirst`.
    var requests: [UInt64: PendingRequest] = [:]
    var byteCount = 0
    var groups: [UInt64: GroupRequestQueue] = [:]
    /// Nodes without a connection.
    var unlinked: Set<Int> = []
    var ownNext = Self.ownFirst
    var isReadingSlots = false
    /// The random state for the jitter of the next delay.
    var seed: UInt64
    /// Commands with an idempotency ID that are under way, or whose outcome is unknown.
    var commands: [UInt128: IdempotentCommand] = [:]
    /// The idempotency IDs of the commands whose outcome is unknown, oldest first.
    var unsettled: [UInt128] = []

    /// The failure that shut the client down.
    var ending: Failure?

    // The next times to check deadlines and delays. Both may be too early, but never too late.
    var deadlineNext = Self.never
    var delayNext = Self.never
    /// Groups that can't serve now, in the order in which that was noticed.
    var groupsInBackoff: [UInt64] = []
    /// Requests that are delayed individually, not because their group is unavailable.
    var delayed: [(due: Duration, caller: UInt64)] = []

    /// The number of retries so far.
    package internal(set) var retryCount = 0
    package var requestCount: Int { requests.count }
    /// The send time of the oldest unanswered request.
    package var owedSince: Duration? { requests.values.lazy.compactMap(\.sentAt).min() }

    /// The group that has the slot table.
    static let controlGroup: UInt64 = 0
    static let ownFirst: UInt64 = 1 << 51
    static let never = Duration.seconds(Int64.max)
    /// The timeout of the client's own requests to the control group.
    static let ownTimeout = Duration.seconds(10)

    /// `seed` spreads the retries of different clients.
    package init(_ settings: Settings = Settings(), slots: SlotMap, seed: UInt64) {
        self.settings = settings
        self.slots = slots
        self.seed = seed
        if settings.needsLinks { unlinked = Set(0..<settings.nodeCount) }
    }

    package mutating func step(_ input: Input, at now: Duration, into effects: inout Effects) {
        self.now = max(now, self.now)
        switch input {
        case .ask(let caller, let request): ask(caller, request, into: &effects)
        case .cancel(let caller):
            giveUp(caller, .notDone(.cancelled, "the caller has given up"), into: &effects)
        case .answered(let ticket, let answer): take(answer, to: ticket, into: &effects)
        case .lost(let node, let reason): lose(node, reason, into: &effects)
        case .linked(let node): linked(node, into: &effects)
        case .notLinked(let node, let failure): notLinked(node, failure, into: &effects)
        case .timePassed: timePassed(into: &effects)
        case .end(let failure):
            ending = failure
            for caller in requests.keys.sorted() { giveUp(caller, failure, into: &effects) }
        }
    }

    /// The time at which `timePassed` is due; nil if no timer is running.
    package var dueAt: Duration? {
        var due = min(deadlineNext, delayNext)
        for group in groupsInBackoff {
            guard let group = groups[group], let backoff = group.backoff, group.hasWaiting else {
                continue
            }
            due = min(due, backoff.until)
        }
        return due == Self.never ? nil : due
    }
}
