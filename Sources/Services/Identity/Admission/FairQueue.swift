internal import World

enum FairQueueOutcome: Sendable {
    case granted
    /// The request is blocked by the same client's other requests.
    case overShare
    /// The request is blocked by other clients' requests.
    case overloaded
}

/// The bookkeeping of a `FairShare`, without locks or timers.
struct FairQueue<Waiter: Sendable>: Sendable {
    private struct Request {
        let waiter: Waiter
        let amount: Int
        let deadline: Instant
        /// Orders requests by their arrival, so that no decision depends on a dictionary's order.
        let ticket: UInt64
        /// Breaks ties between clients that hold the same amount of the resource. A client that was
        /// served goes to the back.
        var turn: UInt64
    }

    private let limits: FairShare.Limits
    private var heldBy: [ClientID: Int] = [:]
    /// For each drive, the total amount of the resource that the clients of its public links hold.
    private var heldByLinks: [UInt64: Int] = [:]
    /// The waiting requests of each client. Empty queues are removed.
    private var queues: [ClientID: [Request]] = [:]
    private var finished: [(Waiter, FairQueueOutcome)] = []
    private var ticketNext: UInt64 = 0
    private(set) var held = 0
    private(set) var waitingCount = 0
    private(set) var refusedCount = 0

    init(_ limits: FairShare.Limits) { self.limits = limits }

    /// Acquires an amount of the resource if it is within the limits, and no waiting request has
    /// precedence.
    mutating func take(_ amount: Int, for client: ClientID) -> Bool {
        guard queues[client] == nil, isWithinShare(amount, of: client),
            amount <= limits.total - held, nextClient() == nil
        else { return false }
        add(amount, to: client)
        return true
    }

    mutating func enqueue(_ waiter: Waiter, _ amount: Int, for client: ClientID, until: Instant) {
        let request = Request(
            waiter: waiter, amount: amount, deadline: until, ticket: ticketNext, turn: ticketNext)
        ticketNext += 1
        queues[client, default: []].append(request)
        waitingCount += 1
        grant()
        guard let queue = queues[client], queue.last?.ticket == request.ticket else { return }
        if amount > limits.perClient || queue.count > limits.waitingPerClient {
            refuse(at: queue.count - 1, of: client)
        } else if waitingCount > limits.waitingTotal {
            // The longest queue drops a request. A tie goes to the queue with the latest arrival.
            let longest = queues.max {
                ($0.value.count, $0.value.last?.ticket ?? 0)
                    < ($1.value.count, $1.value.last?.ticket ?? 0)
            }
            if let longest { refuse(at: longest.value.count - 1, of: longest.key) }
        }
    }

    mutating func release(_ amount: Int, of client: ClientID) {
        add(-amount, to: client)
        grant()
    }

    mutating func expire(at now: Instant) {
        for (client, _) in queues.sorted(by: { $0.value[0].ticket < $1.value[0].ticket }) {
            while let first = queues[client]?.first, first.deadline <= now {
                refuse(at: 0, of: client)
            }
        }
        grant()
    }

    /// Returns the requests whose wait has ended since the last call.
    mutating func takeFinished() -> [(Waiter, FairQueueOutcome)] {
        defer { finished = [] }
        return finished
    }

    func held(by client: ClientID) -> Int { heldBy[client, default: 0] }

    func waitingCount(of client: ClientID) -> Int { queues[client]?.count ?? 0 }

    private func isWithinShare(_ amount: Int, of client: ClientID) -> Bool {
        guard amount <= limits.perClient - heldBy[client, default: 0] else { return false }
        guard case .link(_, let drive) = client else { return true }
        return amount <= limits.perClient + limits.perClient / 2 - heldByLinks[drive, default: 0]
    }

    /// Returns the waiting client that holds the least of the resource, among those whose first
    /// request is within their limit.
    private func nextClient() -> ClientID? {
        guard waitingCount > 0 else { return nil }
        return queues.lazy.filter { isWithinShare($0.value[0].amount, of: $0.key) }
            .min {
                (heldBy[$0.key, default: 0], $0.value[0].turn)
                    < (heldBy[$1.key, default: 0], $1.value[0].turn)
            }?.key
    }

    private mutating func grant() {
        while let client = nextClient(), let first = queues[client]?.first,
            first.amount <= limits.total - held
        {
            add(first.amount, to: client)
            finished.append((remove(at: 0, of: client).waiter, .granted))
            queues[client]?[0].turn = ticketNext
            ticketNext += 1
        }
    }

    private mutating func refuse(at index: Int, of client: ClientID) {
        let request = remove(at: index, of: client)
        let isOwnFault =
            !isWithinShare(request.amount, of: client) || heldBy[client] != nil
            || queues[client] != nil
        refusedCount += 1
        finished.append((request.waiter, isOwnFault ? .overShare : .overloaded))
    }

    private mutating func remove(at index: Int, of client: ClientID) -> Request {
        let request = queues[client, default: []].remove(at: index)
        if queues[client]?.isEmpty == true { queues[client] = nil }
        waitingCount -= 1
        return request
    }

    private mutating func add(_ amount: Int, to client: ClientID) {
        let sum = heldBy[client, default: 0] + amount
        heldBy[client] = sum == 0 ? nil : sum
        held += amount
        guard case .link(_, let drive) = client else { return }
        let sumOfLinks = heldByLinks[drive, default: 0] + amount
        heldByLinks[drive] = sumOfLinks == 0 ? nil : sumOfLinks
    }
}
