internal import Cluster
internal import Control
internal import Requests
internal import Schema
internal import World

/// One pass over the drives of many accounts. A drive that fails holds up no other, and a shard
/// that doesn't answer is waited for once.
struct DrivePass {
    /// A request that fails after this long has timed out.
    private static let silentTime = Duration.seconds(5)

    private let replicas: Replicas
    private var slots = SlotMap.initial
    private var silentShards: Set<UInt64> = []
    private var failedDrives: Set<UInt64> = []
    private(set) var failure: (any Error)?

    init(_ replicas: Replicas) async throws {
        self.replicas = replicas
        if case .slots(let table) = try await LocalControlClient(replicas).ask(.slots(SlotsQuery()))
        {
            slots.take(table)
        }
    }

    mutating func attempt(_ account: UInt64, _ body: () async throws -> Void) async {
        let drive = SharedWithMeDrives.drive(ofAccount: account)
        let (shard, start) = (slots.shard(of: drive), replicas.now)
        guard !silentShards.contains(shard), !failedDrives.contains(drive) else { return }
        do { try await body() } catch {
            failure = error
            failedDrives.insert(drive)
            if error is Schema.Failure, replicas.now - start >= Self.silentTime {
                silentShards.insert(shard)
            }
        }
    }
}
