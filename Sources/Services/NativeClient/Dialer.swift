package import Platform
package import World

/// The network and the lane on which clients connect to nodes.
package struct Dialer: Sendable {
    package let lane: any Lane
    let network: any MessageNetwork
    let random: any RandomSource

    package init(over network: any MessageNetwork, on lane: any Lane, random: any RandomSource) {
        self.network = network
        self.lane = lane
        self.random = random
    }

    /// Trusts only the nodes of the certificate authority that has this fingerprint.
    package init(
        pinning authority: [UInt8], on lane: any Lane, clock: any Clock = SystemClock.shared
    ) throws(TLSError) {
        self.init(
            over: FramedNetwork(over: TCPNetwork(tls: try TLS(pinning: authority, clock: clock))),
            on: lane,
            random: SystemRandom())
    }
}
