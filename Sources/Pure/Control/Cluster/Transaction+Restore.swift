internal import KeyValue
internal import Schema

// Prepares a cluster that was restored from a backup, before it is used.
//
// 1. It has a new name, so nodes, certificates and tokens of the original cluster don't fit it.
// 2. The restored cluster has one node, which is a member of all shards. The node gets its
//    certificate once its number is known. The other nodes are removed, and may join again.
// 3. All earlier tokens are revoked: those of users, administrators and joining nodes. Passwords
//    stay.
// 4. It has no placement, because the backup has no chunks.
// 5. It has no backup schedule and no cold store, because both belong to the original cluster.
// 6. It is writable, even if the original cluster was fenced.
extension Transaction {
    func restoreCluster(_ restore: RestoreCluster) throws(Failure) -> ControlAnswer {
        guard restore.cluster != cluster.cluster else { throw refusal(.clusterExists) }
        cluster.cluster = restore.cluster
        var nodes: [(UInt64, ClusterNodeRow)] = []
        try forEach(in: .node) { (number, node: ClusterNodeRow) throws(Failure) in
            nodes.append((number, node))
        }
        for (number, before) in nodes where before.state != .removed {
            var node = before
            node.state = .removed
            node.zone = nil
            node.certificates = []
            try replace(before, with: node, number)
        }
        for epoch in [cluster.placementEpoch, cluster.placementNext ?? 0] where epoch != 0 {
            remove(ControlKeys.placement(epoch))
        }
        if cluster.placementNext != nil { remove(ControlKeys.placementChange) }
        cluster.placementEpoch = 0
        cluster.placementNext = nil
        if try bytes(at: ControlKeys.backupSchedule) != nil { remove(ControlKeys.backupSchedule) }
        if try bytes(at: ControlKeys.coldStore) != nil { remove(ControlKeys.coldStore) }
        remove(ControlKeys.setting(Setting.readOnlyReason.name))
        try revokeAllTokens()
        try mergeRegions(keeping: restore.region)
        let identity = try checked(restore.node)
        guard identity.roles.metadata else { throw refusal(.roleMissing) }
        let node = try add(identity, state: .joining, token: nil)
        var shards: [(UInt64, ShardRow)] = []
        try forEach(in: .shard) { (number, shard: ShardRow) throws(Failure) in
            shards.append((number, shard))
        }
        for (number, before) in shards {
            var shard = before
            shard.members = [ShardMember(node: node, role: .voter)]
            shard.homes = []
            shard.region = nil
            try put(shard, number)
        }
        return try record(.clusterRestored, node, name: identity.name)
    }

    /// Revokes all tokens (invariant 3).
    private func revokeAllTokens() throws(Failure) {
        var tokens: [UInt64] = []
        try forEach(in: .token) { (number, _: JoinTokenRow) throws(Failure) in
            tokens.append(number)
        }
        for token in tokens { try removeToken(token) }
        remove(ControlKeys.provisioningToken)
        var accounts: [UInt64] = []
        // Lift the limit on rows read: a restore runs once, before the cluster serves requests, and
        // has to visit every account.
        hasBudget = false
        try forEach(in: .account) { (number, _: AccountRow) throws(Failure) in
            accounts.append(number)
        }
        for number in accounts { try removeTokens(of: number) { _ in true } }
    }
}
