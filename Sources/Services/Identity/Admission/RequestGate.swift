internal import Caches
internal import Synchronization
internal import World

/// Decides when the gateway works on each request, whatever its protocol.
///
/// 1. A request counts as open until its response is sent. It holds a slot only while the gateway
///    works on it, and not while it waits for its client or for another resource. So slow
///    transfers never block the same client's listings.
/// 2. Credentials that were valid before are charged to their account or link at once. Others are
///    charged to their address until they prove valid. So a flood from a shared address doesn't
///    delay the users who are logged in there.
/// 3. A client that is alone may use all of its slots. While others are active it gets an eighth,
///    because their requests queue behind its requests on the cluster's threads.
/// 4. While others are active, a client's slots cool down after each request in two cases: the
///    client floods the gateway, or it sends requests in parallel while the node is congested. The
///    cooldown grows with the request's duration, so that expensive requests gain nothing.
/// 5. Error responses to a client that causes many of them are delayed, which limits their rate.
package final class RequestGate: Sendable {
    private struct State {
        /// The owners of recently valid credentials, by the credentials' hash.
        var owners = BoundedCache<Int, ClientID>(sizeMax: 16_384)
        /// For each client, when its token bucket for undelayed error responses is full again.
        var refusalsPaidAt = BoundedCache<ClientID, Instant>(sizeMax: 16_384)
        /// When each client last had many requests open.
        var busyAt = BoundedCache<ClientID, Instant>(sizeMax: 4_096)
        var latest: (client: ClientID, time: Instant)?
        /// When any client other than the most recently active one was last active.
        var previous: Instant?
        /// The number of each client's requests that have a slot or wait for one.
        var demand: [ClientID: Int] = [:]
        var congestion = CongestionGauge()
    }

    /// The time for which a client counts as active after a request.
    private static let activeTime = Duration.milliseconds(500)
    /// The time for which a client counts as busy after it had many requests open.
    private static let lullTime = Duration.seconds(1)
    /// A client with more waiting requests than this counts as flooding the gateway. Cairn's own
    /// clients send far fewer at a time.
    private static let backlogMax = 32
    private static let restMax = Duration.seconds(10)
    /// A busy client's request slot is withheld for a cooldown after use. The cooldown is
    /// recomputed at this interval, so that it ends soon after the congestion does.
    private static let cooldownStep = Duration.milliseconds(100)
    /// A client gets a burst of 100 error responses without delay, and then 50 a second.
    private static let refusalInterval = Duration.milliseconds(20)
    private static let refusalBurst = 100
    private static let refusalDelayMax = Duration.seconds(2)

    private let admission: Admission
    private let lane: any Lane
    private let state = Mutex(State())

    package init(_ admission: Admission) {
        self.admission = admission
        lane = admission.lane
    }

    /// The client that a request is charged to until it is authenticated (invariant 2).
    package func presumedClient(of credentials: Credentials) -> ClientID {
        let fingerprint = credentials.fingerprint
        return state.withLock { $0.owners[fingerprint] }
            ?? .address(network(of: credentials.address))
    }

    /// Records whom the credentials belong to. Nil means that they are invalid.
    package func remember(_ credentials: Credentials, as client: ClientID?) {
        let fingerprint = credentials.fingerprint
        state.withLock { $0.owners[fingerprint] = client }
    }

    /// Registers a new open request. Throws if the client has too many.
    package func open(for client: ClientID) async throws -> AdmissionTicket {
        AdmissionTicket(client, try await admission.openRequests.acquire(for: client), self)
    }

    /// Waits before an error response is sent to a client that causes many errors (invariant 5).
    package func delayRefusal(to client: ClientID) async {
        let delay = chargeRefusal(to: client)
        guard delay > .zero, let lease = admission.delayedRefusals.tryAcquire(for: client) else {
            return
        }
        await Task(executorPreference: lane) { [lane] in await lane.sleep(delay) }.value
        lease.release()
    }

    private func chargeRefusal(to client: ClientID) -> Duration {
        let now = lane.clock.now()
        let allowance = Self.refusalInterval * Self.refusalBurst
        return state.withLock { state in
            let paidAt = min(
                max(state.refusalsPaidAt[client] ?? now, now) + Self.refusalInterval,
                now + allowance + Self.refusalDelayMax)
            state.refusalsPaidAt[client] = paidAt
            return paidAt - now - allowance
        }
    }

    // MARK: Slots

    struct Slot {
        let lease: FairShare.Lease
        let began: Instant
    }

    func takeSlot(for client: ClientID) async throws -> Slot {
        let requests = admission.requests
        let amount = areOthersActive(than: client) ? min(8, requests.limits.perClient) : 1
        changeDemand(of: client, by: 1)
        do {
            let lease = try await requests.acquire(amount, for: client)
            return Slot(lease: lease, began: lane.clock.now())
        } catch {
            changeDemand(of: client, by: -1)
            throw error
        }
    }

    /// Frees a request's concurrency slot, after a cooldown if the client is being throttled
    /// (invariant 4).
    func release(_ slot: Slot, of client: ClientID) {
        let isParallel = changeDemand(of: client, by: -1) > 0
        let ended = lane.clock.now()
        let work = ended - slot.began
        guard isParallel, cooldown(of: client, after: work) > .zero else {
            return slot.lease.release()
        }
        Task(executorPreference: lane) { [self] in
            while case let left = cooldown(of: client, after: work) - (lane.clock.now() - ended),
                left > .zero
            {
                await lane.sleep(min(left, Self.cooldownStep))
            }
            slot.lease.release()
        }
    }

    private func cooldown(of client: ClientID, after work: Duration) -> Duration {
        guard areOthersActive(than: client) else { return .zero }
        let excess = admission.requests.waitingCount(of: client) - Self.backlogMax
        let forFlood = work * min((excess + 3) / 4, CongestionGauge.pressureMax)
        let congestion = state.withLock { $0.congestion }
        // Congestion doesn't throttle cheap requests, which take no longer than a few
        // authentications.
        let forCongestion =
            (work - congestion.baseline * 4) * congestion.pressure(at: lane.clock.now())
        return min(max(forFlood, forCongestion), Self.restMax)
    }

    /// Records that a request has been authenticated. `began` is when it got its concurrency slot.
    func noteActivity(of client: ClientID, since began: Instant?) {
        let now = lane.clock.now()
        // Only low-traffic clients provide latency samples, because a busy client's requests queue
        // behind each other. Such a client has this request and at most one other, such as a long
        // poll. A lull doesn't make a busy client light, or equally busy ones would throttle each other.
        let isBusy = admission.openRequests.held(by: client) > 2
        state.withLock { state in
            if isBusy { state.busyAt[client] = now }
            let isLight = state.busyAt[client].map { now - $0 > Self.lullTime } ?? true
            if let latest = state.latest, latest.client != client { state.previous = latest.time }
            state.latest = (client, now)
            if let began, case .account = client, isLight {
                state.congestion.add(probe: now - began, at: now)
            }
        }
    }

    /// Adjusts the number of the client's requests that hold or await a slot, and returns the new
    /// number.
    @discardableResult private func changeDemand(of client: ClientID, by change: Int) -> Int {
        state.withLock { state in
            let demand = state.demand[client, default: 0] + change
            state.demand[client] = demand == 0 ? nil : demand
            return demand
        }
    }

    private func areOthersActive(than client: ClientID) -> Bool {
        let now = lane.clock.now()
        return state.withLock { state in
            if state.demand.count > (state.demand[client] == nil ? 0 : 1) { return true }
            let time = state.latest?.client == client ? state.previous : state.latest?.time
            return time.map { now - $0 < Self.activeTime } ?? false
        }
    }
}

/// Tracks the gateway resources that one open request holds.
package final class AdmissionTicket: Sendable {
    private struct State {
        var client: ClientID
        var open: FairShare.Lease
        var slot: RequestGate.Slot?
    }

    /// The request that the current task works on. It gives up its concurrency slot when it has to
    /// wait for a `FairShare`.
    @TaskLocal package static var current: AdmissionTicket?

    private let gate: RequestGate
    private let state: Mutex<State>

    fileprivate init(_ client: ClientID, _ open: FairShare.Lease, _ gate: RequestGate) {
        self.gate = gate
        state = Mutex(State(client: client, open: open))
    }

    package var client: ClientID { state.withLock { $0.client } }

    /// Waits for a concurrency slot, unless the request already has one.
    package func beginWork() async throws {
        guard state.withLock({ $0.slot == nil }) else { return }
        let slot = try await gate.takeSlot(for: client)
        state.withLock { $0.slot = slot }
    }

    package func endWork() {
        guard let slot = state.withLock({ $0.slot.take() }) else { return }
        gate.release(slot, of: client)
    }

    /// Charges the request to its real client, once authentication has found out who that is.
    package func confirm(_ client: ClientID) async throws {
        gate.noteActivity(of: client, since: state.withLock { $0.slot?.began })
        guard client != self.client else { return }
        endWork()
        let open = try await gate.open(for: client).state.withLock { $0.open }
        state.withLock { $0 = State(client: client, open: open) }
        try await beginWork()
    }

    package func close() {
        endWork()
        state.withLock { $0.open }.release()
    }
}

extension Credentials {
    /// A hash of the credentials with the process's secret seed, so that `RequestGate` stores no
    /// secrets.
    fileprivate var fingerprint: Int {
        var hasher = Hasher()
        hasher.combine(token)
        hasher.combine(accessKey)
        hasher.combine(link?.code)
        hasher.combine(link?.key)
        return hasher.finalize()
    }
}
