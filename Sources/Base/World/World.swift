/// The external dependencies of a node's engine: clock, files, network, randomness and threads.
/// Byte streams aren't included: only client-facing code and the platform's message connections use
/// them. Production builds the world from the operating system, the simulator from virtual time.
/// The engine can't tell them apart.
package struct World: Sendable {
    package let clock: any Clock
    package let files: any FileSystem
    package let messages: any MessageNetwork
    package let random: any RandomSource
    /// Creates a lane, which has its own real or virtual thread.
    package let makeLane: LaneFactory

    package typealias LaneFactory =
        @Sendable (_ name: String, _ mayBlock: Bool) throws(NetworkError) -> any Lane

    package init(
        clock: any Clock, files: any FileSystem, messages: any MessageNetwork,
        random: any RandomSource,
        makeLane: @escaping LaneFactory
    ) {
        self.clock = clock
        self.files = files
        self.messages = messages
        self.random = random
        self.makeLane = makeLane
    }
}
