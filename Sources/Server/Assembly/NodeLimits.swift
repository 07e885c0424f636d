package import Accounts
internal import Cluster
package import Control
package import Drive
package import Files
package import Jobs
internal import Journal
internal import Raft
package import Replication
package import Storage

/// The sizes and times of a node. The server uses the defaults, and the simulator draws small ones.
package struct NodeLimits: Sendable {
    package var host = HostSettings()
    package var journal = JournalSettings()
    package var control = ControlLimits()
    package var drive = Limits()
    package var storageNode = StorageNode.Settings()
    package var storageClient = StorageClient.Limits()
    package var maintenance = StorageMaintenance.Settings()
    /// Shortens the setting `gc.interval`, whose minimum is a minute.
    package var garbageIntervalMax: Duration?
    package var files = Files.Settings()
    package var jobs = JobWorker.Settings()
    package var passwordCost = PasswordHash.Cost.recommended
    /// The memory for cached rows and for the store's blocks.
    package var cacheByteCount = 512 << 20

    package init() {
        host.raft.memberCountMax = MembershipPlanner.memberCountMax
    }
}
