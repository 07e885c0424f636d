package import World

/// The scarce resources of one gateway. Each account, link and address has a share of each, so
/// that no caller can starve the others.
package struct Admission: Sendable {
    /// The limits that operators can change.
    package struct Settings: Sendable {
        /// The memory for bodies and transfer buffers, for all clients together and for each.
        package var memory = 256 << 20
        package var memoryPerClient = 48 << 20
        package var requestsPerClient = 32
        package var watchersPerClient = 64
        /// The gateway's limit on connections. Each open request needs one.
        package var connections = 16_384

        package init() {}
    }

    /// Limits the open requests, counted from arrival to the end of the response, whether they are
    /// running or waiting.
    package let openRequests: FairShare
    /// Limits the requests that the gateway is actively working on. `RequestGate` assigns these
    /// slots.
    package let requests: FairShare
    /// Limits long polls and WebSockets, which cost little but last long.
    package let watchers: FairShare
    /// Limits the bytes of request bodies, upload buffers and download buffers.
    package let memory: FairShare
    /// Limits the bytes of listings and other responses that clients haven't read yet. This is
    /// separate from the memory for file transfers, so that a client's transfers don't block its
    /// listings.
    package let responses: FairShare
    /// Limits concurrent password checks. Each check occupies a thread for about 20 ms.
    package let passwordChecks: FairShare
    /// Limits concurrent thumbnail rendering. Cached thumbnails don't count.
    package let thumbnails: FairShare
    /// Limits the chunks that copies and saves bring back from the cold store. It counts chunks,
    /// because a client may have declared false lengths.
    package let coldReads: FairShare
    /// Limits the bodies that are queued for the one thread that decompresses them. A client has
    /// one at most, so clients take turns.
    package let decompressions: FairShare
    /// Limits the error responses that are being delayed to slow a client down. Each keeps a
    /// connection busy.
    let delayedRefusals: FairShare
    package let lane: any Lane

    /// Creates the limits. Their timeouts fire on the serial executor `lane`.
    package init(_ settings: Settings = Settings(), on lane: any Lane) {
        func share(
            _ name: String, total: Int, perClient: Int, waiting: Int = 0, for time: Duration = .zero
        ) -> FairShare {
            let limits = FairShare.Limits(
                total: total, perClient: perClient, waitingPerClient: waiting, waitTime: time)
            return FairShare(name, limits, on: lane)
        }
        self.lane = lane
        let (connections, patience) = (settings.connections, Duration.seconds(30))
        openRequests = share(
            "open requests", total: 2 * connections,
            perClient: min(
                max(connections / 8, 16),
                12 * settings.requestsPerClient + 2 * settings.watchersPerClient))
        requests = share(
            "requests", total: 256 * settings.requestsPerClient,
            perClient: settings.requestsPerClient, waiting: 8 * settings.requestsPerClient,
            for: patience)
        watchers = share("watchers", total: connections, perClient: settings.watchersPerClient)
        memory = share(
            "memory", total: settings.memory, perClient: settings.memoryPerClient, waiting: 64,
            for: patience)
        responses = share(
            "response buffers", total: 64 << 20, perClient: 8 << 20, waiting: 64, for: patience)
        passwordChecks = share(
            "password checks", total: 1, perClient: 1, waiting: 16, for: .seconds(10))
        thumbnails = share("thumbnails", total: 4, perClient: 1, waiting: 64, for: patience)
        coldReads = share(
            "cold reads", total: 6, perClient: 2, waiting: 8 * settings.requestsPerClient,
            for: patience)
        decompressions = share(
            "decompressions", total: 4, perClient: 1, waiting: 8 * settings.requestsPerClient,
            for: patience)
        delayedRefusals = share(
            "delayed refusals", total: connections / 2, perClient: connections / 4)
    }

    package var shares: [FairShare] {
        [
            openRequests, requests, watchers, memory, responses, passwordChecks, thumbnails,
            coldReads, decompressions, delayedRefusals,
        ]
    }
}
