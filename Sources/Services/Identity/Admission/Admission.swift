package import World

/// The scarce resources of one gateway. Each account, link and address has a share of each, so
/// that no caller can starve the others.
package struct Admission: Sendable {
    /// Requests that the gateway is working on.
    package let requests: FairShare
    /// Long polls and WebSockets. They cost little, but last long.
    package let watchers: FairShare
    /// Bytes of request bodies, upload buffers and download buffers.
    package let memory: FairShare
    /// Each check takes a thread for about 20 ms.
    package let passwordChecks: FairShare
    /// Thumbnails that are being rendered. Cached thumbnails don't count.
    package let thumbnails: FairShare

    /// Timeouts fire on `lane`.
    package init(on lane: any Lane) {
        func share(
            _ name: String, total: Int, perClient: Int, waiting: Int, for time: Duration
        ) -> FairShare {
            let limits = FairShare.Limits(
                total: total, perClient: perClient, waitingPerClient: waiting, waitTime: time)
            return FairShare(name, limits, on: lane)
        }
        requests = share("requests", total: 1_024, perClient: 32, waiting: 256, for: .seconds(30))
        watchers = share("watchers", total: 16_384, perClient: 64, waiting: 0, for: .zero)
        memory = share(
            "memory", total: 256 << 20, perClient: 48 << 20, waiting: 64, for: .seconds(30))
        passwordChecks = share(
            "password checks", total: 1, perClient: 1, waiting: 8, for: .seconds(10))
        thumbnails = share("thumbnails", total: 2, perClient: 1, waiting: 64, for: .seconds(30))
    }

    package var shares: [FairShare] { [requests, watchers, memory, passwordChecks, thumbnails] }
}
