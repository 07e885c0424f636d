package import Journal
package import Raft
package import World

/// An event that a node reports for logs, metrics and operators. The caller needn't react to it. An
/// operator should look into notices for which `isAlarming` is true.
package enum NodeEvent: Sendable, CustomStringConvertible {
    /// A problem or other observation that the journal reported when it was opened.
    case found(RecoveryFinding)
    /// The data folder's identity file was damaged or missing, and has been rewritten.
    case identityRestored
    /// The journal has lost its list of groups, or parts of their logs. The replicas restart as
    /// members that don't count until they have caught up.
    case journalLost
    /// The disk was rolled back: a peer remembers a later batch than this node's journal had at
    /// startup. The replicas restart as members that don't count until they have caught up.
    case rolledBack(found: UInt64, remembered: UInt64, by: NodeID)
    /// The whole store was damaged, and was moved to `folder`. The node continues with an empty
    /// store, and recovers its states from its log and from other nodes.
    case storeSetAside(folder: String, byteCount: Int, reason: String)
    /// The node's state store was missing. The groups' states are recovered from the log and from
    /// other nodes.
    case storeMissing
    /// A group's state was damaged or gone, and was replaced by its second copy. The log has the rest.
    case rebuiltFromCopy(group: UInt64)
    case secondCopyDamaged(group: UInt64)
    /// An event from a group's Raft core.
    case core(group: UInt64, Raft.Notice)
    /// This node's clock is ahead of or behind the cluster's date. This has no other effect,
    /// because commands carry the cluster's date.
    case clockDiffers(ahead: Duration)
    /// This node's clock agrees with the cluster's date again.
    case clockAgrees
    /// Scrubbing the journal found damaged entries of a group.
    case logRotted(group: UInt64, from: LogIndex)
    /// A replica on this node is out of service, and is being rebuilt from good data.
    case fenced(group: UInt64, ReplicaDamage)
    /// A replica is damaged and can't be rebuilt, because no other node has a copy. If a command
    /// has hit the damage, the replica is abandoned and out of service.
    case onlyCopyDamaged(group: UInt64, ReplicaDamage, isGivenUp: Bool)
    /// A command or a query found rows that contradict each other, and had no effect.
    case inconsistent(group: UInt64, reason: String)
    /// The replica is back in service with all entries up to `applied`. If `missingThrough` isn't
    /// zero, the replica doesn't vote until it has all entries through that index.
    case reopened(group: UInt64, applied: LogIndex, missingThrough: LogIndex)
    /// The node has crashed repeatedly at an entry, and its replica applies nothing from there on.
    case halted(group: UInt64, at: LogIndex)
    /// A halted replica is past the entry that crashed it, and is back in service.
    case resumed(group: UInt64, after: LogIndex)
    /// The node can't start until a disk has space. It keeps retrying.
    case waitsForRoom(reason: String)
    /// The state of this node's disks has changed. With a bad disk, the node leads no group that
    /// another node can lead. With a full disk, its leaders refuse writes but answer reads.
    case diskIs(DiskState)
    /// The replica has recovered all entries that this node may have acknowledged.
    case healed(group: UInt64)
    /// An incoming connection on the peer port was rejected before its handshake. It had a
    /// certificate from another CA, no certificate, or a different protocol.
    case linkRefused(Endpoint, NetworkError)
    /// A node of the cluster runs a release with no format version in common with this one.
    case versionsDiffer(NodeID, reason: String)
    /// A log message about an action of the layer above the replicas, such as a background task
    /// (`ReplicaHostHooks`).
    case done(String)

    package var description: String {
        switch self {
        case .found(let finding): "journal: \(finding)"
        case .identityRestored:
            "the file `identity` in this node's data folder was damaged or missing, and was "
                + "rewritten; check the disk, and who has access to the folder"
        case .journalLost:
            "the journal has lost this node's votes and acknowledgements; its replicas "
                + "rejoin once their leaders have caught them up; check the disk"
        case .rolledBack(let found, let remembered, let node):
            "this node's disk was rolled back: its journal ended at batch \(found), but node "
                + "\(node) has seen batch \(remembered); its replicas rejoin once "
                + "their leaders have caught them up; do not start a node on a copy of its files, "
                + "and if you didn't, replace the disk"
        case .storeSetAside(let folder, let byteCount, let reason):
            "this node's state store is damaged (\(reason)); it was moved to \(folder), "
                + "\(byteCount) bytes, and is rebuilt automatically; check the disk, and "
                + "delete \(folder) once all groups on this node have recovered"
        case .storeMissing:
            "this node's state folder was missing; its data is recovered automatically; if the "
                + "folder was moved, it is no longer needed"
        case .rebuiltFromCopy(let group):
            "the state of group \(group) was rebuilt from its second copy and its log"
        case .secondCopyDamaged(let group):
            "the second copy of group \(group) is damaged, and is written again; check the disk"
        case .core(let group, let notice): "group \(group): \(notice)"
        case .clockDiffers(let ahead):
            "this node's clock is \(ahead < .zero ? .zero - ahead : ahead) "
                + "\(ahead < .zero ? "behind" : "ahead of") most other nodes; synchronise it"
        case .clockAgrees: "this node's clock agrees with most other nodes"
        case .logRotted(let group, let index):
            "journal: entries of group \(group) are damaged, starting at index \(index); "
                + "check the disk (dmesg, smartctl)"
        case .fenced(let group, let damage):
            "group \(group) is out of service on this node: \(damage); it is rebuilt automatically"
        case .onlyCopyDamaged(let group, let damage, let isGivenUp):
            "group \(group) is \(isGivenUp ? "out of service" : "damaged"), and no other node has a "
                + "copy: \(damage). Its remaining data was kept. "
                + (isGivenUp
                    ? "Restart the node once the disk is repaired, or restore a backup"
                    : "Export what can still be read, and restore a backup on a good disk")
        case .inconsistent(let group, let reason):
            "group \(group): \(reason); the request was not executed, and others are not affected. "
                + "This is a bug in Cairn: report it with the output of `cairn admin doctor`"
        case .reopened(let group, let applied, .zero):
            "group \(group) is back in service at index \(applied)"
        case .reopened(let group, let applied, let missing):
            "group \(group) is at index \(applied), and doesn't vote until it has received "
                + "index \(missing) from its other members"
        case .halted(let group, let index):
            "group \(group) is halted, because entry \(index) has crashed this node repeatedly; "
                + "other groups are not affected. This is a bug in Cairn. Run `cairn admin status`"
        case .resumed(let group, let index): "group \(group) has resumed after entry \(index)"
        case .waitsForRoom(let reason): "the node is waiting to start: \(reason)"
        case .diskIs(let state): "this node's disk \(state)"
        case .healed(let group): "group \(group) has fully recovered on this node"
        case .linkRefused(let remote, let reason): "connection from \(remote) rejected: \(reason)"
        case .versionsDiffer(_, let reason): reason
        case .done(let text): text
        }
    }

    package var isAlarming: Bool {
        switch self {
        case .found(let finding): finding.isAlarming
        case .identityRestored, .journalLost, .rolledBack, .logRotted, .storeSetAside,
            .storeMissing, .fenced, .onlyCopyDamaged, .inconsistent, .clockDiffers, .waitsForRoom,
            .versionsDiffer, .halted, .rebuiltFromCopy, .secondCopyDamaged:
            true
        case .diskIs(let state): state != .well
        case .core(_, .memberDistrusted), .core(_, .rebuildNeeded): true
        case .core(_, .leadershipGivenUp(.diskStalled)), .core(_, .leadershipGivenUp(.diskFull)):
            true
        case .core, .reopened, .healed, .clockAgrees, .linkRefused, .done, .resumed: false
        }
    }
}

/// The kind of damage that a replica on this node has.
package enum ReplicaDamage: Equatable, Sendable, CustomStringConvertible {
    /// The state after this index differs from that of most other replicas.
    case stateDiffers(at: LogIndex)
    /// The store can't read the state, or returns invalid data.
    case stateUnreadable(reason: String)
    /// A received snapshot doesn't match its checksums. The state is unchanged.
    case snapshotDamaged(SnapshotDescription)
    /// A committed entry can't be read from the journal. The state is unchanged.
    case logUnreadable(from: LogIndex)
    /// The disk was rolled back, so the log has lost promises that this node made.
    case logWentBack
    /// The replica was a witness and never received the commands, so it has no state.
    case withheld(from: LogIndex)
    /// The replica has executed an entry that the other replicas have skipped.
    case appliedSkippedEntry(LogIndex)

    /// Whether the damage was found in data from this node's own disk.
    var isDiskFault: Bool {
        switch self {
        case .snapshotDamaged, .withheld, .appliedSkippedEntry: false
        case .stateDiffers, .stateUnreadable, .logUnreadable, .logWentBack: true
        }
    }

    var affectsState: Bool {
        switch self {
        case .stateDiffers, .stateUnreadable, .withheld, .appliedSkippedEntry: true
        case .snapshotDamaged, .logUnreadable, .logWentBack: false
        }
    }

    package var description: String {
        switch self {
        case .stateDiffers(let index):
            "its state at index \(index) differs from most replicas'; keep this node's logs, and "
                + "check its memory and disk"
        case .stateUnreadable(let reason): "its state is damaged (\(reason)); check the disk"
        case .snapshotDamaged(let description):
            "the received snapshot \(description) is damaged"
        case .logUnreadable(let index):
            "its log can't be read from index \(index) on; check the disk"
        case .logWentBack: "its log was rolled back"
        case .withheld(let index): "it was a witness at index \(index), and has no data"
        case .appliedSkippedEntry(let index):
            "it has applied entry \(index), which the other replicas have skipped"
        }
    }
}
