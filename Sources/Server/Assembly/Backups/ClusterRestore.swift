internal import Accounts
package import Backup
package import Cluster
internal import Control
internal import Drive
package import KeyValue
package import Raft
package import Replication
package import Schema
package import Storage
package import World

/// Restores a backup into an empty folder, as a single-node cluster.
///
/// The result is a new cluster with its own CA and nodes, and with all accounts, drives and
/// settings. As after `ClusterBootstrap`, it is complete and stopped, and more nodes can join it.
package struct ClusterRestore {
    package var nodeName: String
    /// The addresses for other nodes and for clients.
    package var addresses: [Endpoint]
    package var limits = NodeLimits()

    package init(nodeName: String, addresses: [Endpoint]) {
        self.nodeName = nodeName
        self.addresses = addresses
    }

    /// The new cluster, whose node hasn't run yet.
    package struct Restored: Sendable {
        package let node: UInt64
        package let administrator: (account: UInt64, name: String)
        package let certificate: String
        /// The groups that the node has to found.
        package fileprivate(set) var groups: [UInt64] = []
        package fileprivate(set) var lost = LostFiles()
        package fileprivate(set) var blocked: [BlockedDrive] = []
    }

    /// Restores the groups through `applier`, and the chunks that `disk` lacks. This blocks.
    /// `sign` makes the node's certificate, and `secret` becomes an administrator's token.
    package func restore(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64,
        as cluster: ClusterID,
        _ identity: Schema.NodeIdentity, secret: [UInt8], into applier: isolated Applier,
        _ store: any Store, _ disk: StorageNode.Disk, clock: any Clock,
        sign: (NodeID) throws -> NodeRegistry.SignedCertificate
    ) throws -> Restored {
        try Self.restoreGroups(archive, manifest, at: time, into: applier)
        let empty = try Self.addEmptyShards(to: manifest, applier)
        var restored = try settle(applier, cluster, identity, manifest.region, secret: secret, sign)
        restored.groups = manifest.groups.map(\.group) + empty
        restored.blocked = try blockDrives(in: empty, applier)
        let member = Member(NodeID(restored.node), incarnation: Incarnation(identity.incarnation))
        var chunks = try RestoredChunkWriter(archive, to: disk, clock: clock, limits)
        try chunks.restore(manifest, in: store)
        // Opening the drives aborts slot moves, so it is done only to search for lost files.
        let drives =
            try chunks.missing.isEmpty ? [] : RestoredUserDriveReader.all(at: time, in: applier)
        for group in restored.groups { try applier.found(group, Membership(voters: [member])) }
        restored.lost = try LostFiles(lacking: chunks.missing, in: drives, applier)
        return restored
    }

    /// Restores the groups that `isWanted`, which must include the control group, and checks that
    /// the backup has all shards. Returns the cluster's regions.
    @discardableResult
    package static func restoreGroups(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64,
        into applier: isolated Applier, where isWanted: (UInt64) -> Bool = { _ in true }
    ) throws -> RegionTable {
        for group in manifest.groups where isWanted(group.group) {
            try archive.restore(group, at: time, into: applier)
        }
        try requireShards(of: manifest, applier)
        return try slots(applier).regions ?? .empty
    }

    /// Creates an `Applier`, which runs the state machines, to restore the backup's Raft groups
    /// into `store`.
    package static func applier(
        on store: any Store, _ files: any FileSystem, folder: String = Node.snapshotFolder,
        _ lane: any Lane, _ limits: NodeLimits = NodeLimits()
    ) -> Applier {
        Applier(
            store: store,
            machine: StateMachineFactory(
                control: Control(limits: limits.control), drive: Drive(limits: limits.drive)),
            files: files, folder: folder,
            digestInterval: limits.host.digestInterval,
            byteCountMaxAtOnce: limits.host.snapshotByteCountPerTick, lane: lane)
    }

    /// Throws unless the backup has all shards that the restored control group names for its region.
    private static func requireShards(
        of manifest: BackupManifest, _ applier: isolated Applier
    ) throws {
        let regions = try slots(applier).regions ?? .empty
        let named = Set(try shards(applier).backedUp(by: manifest.region, regions))
        let had = Set(manifest.groups.map(\.group)).subtracting([StateMachineFactory.map])
        guard had == named else {
            throw RestoreError.otherShards(
                missing: named.subtracting(had).sorted(), unknown: had.subtracting(named).sorted())
        }
    }

    /// Adapts the restored control group to the new cluster: registers its node and gives an
    /// administrator access.
    private func settle(
        _ applier: isolated Applier, _ cluster: ClusterID, _ identity: Schema.NodeIdentity,
        _ region: UInt32?,
        secret: [UInt8], _ sign: (NodeID) throws -> NodeRegistry.SignedCertificate
    ) throws -> Restored {
        let joined = try perform(
            .restoreCluster(
                RestoreCluster(cluster: cluster.bytes16, node: identity, region: region)), applier)
        guard let number = joined.number else { throw ControlError(code: .malformed) }
        var (certificate, row) = try sign(NodeID(number))
        // A clock that was ahead may have taken the backup's date past the certificate's end.
        row.expires = max(row.expires, (applier.time(of: StateMachineFactory.control) ?? 0) + 1)
        try perform(.addCertificate(AddCertificate(node: number, certificate: row)), applier)
        try perform(
            .setNodeState(SetNodeState(node: number, state: .active, isForced: false)), applier)
        let account = try administrator(applier)
        try perform(
            .administratorToken(secret, of: account.account, "cairn admin backup restore"), applier)
        return Restored(
            node: number, administrator: (account.account, account.row.name),
            certificate: certificate)
    }

    @discardableResult
    func perform(
        _ body: ControlCommandBody, _ applier: isolated Applier
    ) throws -> ControlAnswer {
        let command = ControlCommand(actor: 0, origin: "restored from a backup", body: body)
        let bytes = try applier.perform(StateMachineFactory.control, encoded(command))
        let answer = try ControlAnswer(decoding: bytes)
        if let refused = answer.refused { throw RestoreError.refused("\(refused)") }
        return answer
    }

    /// The first active administrator account.
    private func administrator(_ applier: isolated Applier) throws -> AccountInfo {
        var after: UInt64 = 0
        while true {
            let query = AccountsQuery(after: after, countMax: 1000)
            guard
                case .accounts(let page) = try RestoredUserDriveReader.control(
                    .accounts(query), applier)
            else { throw RestoreError.refused("its accounts can't be read") }
            let found = page.accounts.first {
                $0.row.isAdministrator && $0.row.status == .active
            }
            if let found { return found }
            guard page.hasMore, let last = page.accounts.last else {
                throw RestoreError.refused("it has no active administrator")
            }
            after = last.account
        }
    }
}
