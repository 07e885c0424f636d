internal import Accounts
internal import Schema
internal import World

/// Computes every password hash of a gateway, on an executor that may block. Clients take turns.
actor PasswordChecker {
    private let share: FairShare
    private let cost: PasswordHash.Cost
    private let random: any RandomSource
    private let lane: any Lane

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(
        _ share: FairShare, _ cost: PasswordHash.Cost, _ random: any RandomSource, on lane: any Lane
    ) {
        self.share = share
        self.cost = cost
        self.random = random
        self.lane = lane
    }

    /// Checks a password. The check takes the same time if there is no stored hash (`verifier` is
    /// nil).
    nonisolated func matches(
        _ password: String, _ verifier: PasswordVerifier?, for client: ClientID
    )
        async throws -> Bool
    {
        guard let verifier else {
            _ = try await hash(password, for: client)
            return false
        }
        let lease = try await share.acquire(for: client)
        defer { lease.release() }
        return await verify(password, verifier)
    }

    nonisolated func hash(_ password: String, isTemporary: Bool = false, for client: ClientID)
        async throws -> PasswordVerifier
    {
        let lease = try await share.acquire(for: client)
        defer { lease.release() }
        return try await make(password, isTemporary: isTemporary)
    }

    func sleep(until end: Instant) async {
        let time = end - lane.clock.now()
        if time > .zero { await lane.sleep(time) }
    }

    private func verify(_ password: String, _ verifier: PasswordVerifier) -> Bool {
        PasswordHash.matches(password, verifier)
    }

    private func make(_ password: String, isTemporary: Bool) throws -> PasswordVerifier {
        try PasswordHash.make(
            password, isTemporary: isTemporary, cost: cost, saltFrom: random.bytes)
    }
}
