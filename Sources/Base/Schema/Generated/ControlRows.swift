// Made from control_rows.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum NodeState: UInt32, CaseIterable, Sendable {
    /// The node is registered, but holds no data yet.
    case joining = 1
    case active = 2
    /// The node gets no new data, and its data is being moved away.
    case draining = 3
    /// The node holds no data.
    case drained = 4
    /// The node has left the cluster. Its key is refused from now on.
    case removed = 5
}

package enum MemberRole: UInt32, CaseIterable, Sendable {
    case voter = 1
    case learner = 2
    /// The member votes, but holds no data.
    case witness = 3
}

package enum ShardState: UInt32, CaseIterable, Sendable {
    /// The shard's replicas are being created.
    case starting = 1
    case serving = 2
    /// The shard is being emptied: no hash slot may move to it.
    case emptying = 3
}

/// The state of a hash slot's move between shards. A move passes through the first six states in
/// order, or is aborted before the slot table is switched. Each state names a completed step. A
/// finished move's row is removed.
package enum MoveState: UInt32, CaseIterable, Sendable {
    case planned = 1
    case begun = 2
    /// The source shard no longer accepts writes to the slot.
    case frozen = 3
    /// The destination shard has all of the slot's rows.
    case copied = 4
    /// The slot table assigns the slot to the destination shard.
    case switched = 5
    /// The source shard has removed the slot's rows.
    case done = 6
    /// The move is being aborted: the source shard must accept writes again, and the destination shard
    /// must drop its copy of the slot.
    case aborting = 7
    case aborted = 8
}

package enum AccountStatus: UInt32, CaseIterable, Sendable {
    case active = 1
    /// The account can't log in.
    case disabled = 2
    /// The account is permanently deleted. Its row keeps only the name, to show in old records.
    case deleted = 3
}

package enum AccountTokenKind: UInt32, CaseIterable, Sendable {
    /// A session, created by a login.
    case session = 1
    /// An API token, for a script that can't log in.
    case program = 2
    /// A token for `cairn admin`.
    case administrator = 3
    /// An access key for S3, from format version 4 on. The row has the hash of the key's id.
    case accessKey = 4
}

package enum AuditKind: UInt32, CaseIterable, Sendable {
    case clusterMade = 1
    case versionRaised = 2
    case settingSet = 3
    case settingReset = 4
    case nodeRegistered = 5
    case nodeUpdated = 6
    case nodeReported = 7
    case nodeState = 8
    case nodeForgotten = 9
    case certificateAdded = 10
    case certificateRemoved = 11
    case tokenCreated = 12
    case tokenRevoked = 13
    case zonePut = 14
    case zoneRemoved = 15
    case regionAdded = 820
    case shardAdded = 16
    case shardState = 17
    case shardMembers = 18
    case shardRemoved = 19
    case movesPlanned = 20
    case moveAdvanced = 21
    case codingChanged = 740
    case nodeDeclaredDead = 741
    case placementBegun = 22
    case placementFinished = 23
    case coldStoreAdded = 800
    case coldCredentialsChanged = 801
    case coldRemovalBegun = 802
    case coldRemovalCancelled = 803
    case coldStoreRemoved = 804
    case coldStoreAbandoned = 805
    case coldLossFound = 806
    case coldVerificationBegun = 807
    case coldVerificationFinished = 808
    case accountCreated = 24
    case accountUpdated = 25
    case accountStatus = 26
    case accountForgotten = 27
    case accountLocked = 28
    case accountErased = 560
    case deletedDataPurged = 561
    case auditorAdded = 562
    case auditorRemoved = 563
    case holdAdded = 564
    case holdReleased = 565
    case holdRead = 566
    case passwordSet = 29
    case secondFactorSet = 30
    case recoveryCodeUsed = 31
    case sessionsRevoked = 32
    case groupCreated = 33
    case groupUpdated = 34
    case groupRemoved = 35
    case membersAdded = 36
    case membersRemoved = 37
    case domainPut = 38
    case domainRemoved = 39
    case teamCreated = 500
    case teamDeleted = 501
    case teamRestored = 502
    case clusterRestored = 40
    case shardPlaced = 41
    case zonePreferred = 780
    case accountTokenCreated = 42
    case accountTokenRevoked = 43
    case quarantineReleased = 60
    case quarantineDeleted = 61
    case accountContained = 620
    case scimTokenCreated = 621
    case scimTokenRevoked = 622
    case backupsScheduled = 110
    case backupsOff = 111
    case ssoSet = 600
    case ssoOff = 601
    case ssoLogout = 602
    case identityLinked = 603
    case identityUnlinked = 604
    case passkeyAdded = 605
    case passkeyRemoved = 606
    case sessionTokenReused = 607
}

/// The cluster as a whole.
package struct ClusterRow: Message {
    /// The cluster ID, chosen at random when the cluster was created. Exactly 16 bytes.
    package var cluster: FixedBytes<16>
    package var created: UInt64
    /// The version of all disk and wire formats. It never decreases.
    package var formatVersion: UInt32
    /// The sequence numbers of the next audit row, and of the oldest one that is kept.
    package var changeNext: UInt64
    package var changeFirst: UInt64
    /// The next number for each kind of object. Numbers are never reused.
    package var nodeNext: UInt64
    package var tokenNext: UInt64
    package var shardNext: UInt64
    package var moveNext: UInt64
    package var accountNext: UInt64
    package var groupNext: UInt64
    /// The number of rows of each kind, including removed nodes and deleted accounts.
    package var nodeCount: UInt32
    package var tokenCount: UInt32
    package var zoneCount: UInt32
    /// The number of shards, including the control group.
    package var shardCount: UInt32
    package var accountCount: UInt64
    package var groupCount: UInt32
    package var domainCount: UInt32
    /// The number of active administrators.
    package var administratorCount: UInt32
    /// The number of slot moves in progress.
    package var moveActiveCount: UInt32
    /// The hash slot table's current epoch (version number), and the epoch of its oldest stored
    /// change.
    package var slotEpoch: UInt64
    package var slotEpochFirst: UInt64
    /// The epoch (version number) of the current chunk placement; 0 if there is no placement yet.
    package var placementEpoch: UInt64
    /// The epoch of the pending chunk placement, while the placement is changing.
    package var placementNext: UInt64?
    /// A lower bound for the next account token's number: greater than those of all existing tokens.
    package var accountTokenNext: UInt64?
    /// The number of command answers that are stored for idempotent retries.
    package var requestCount: UInt64?
    /// The number of audit rows that users have added by logging in or managing their own credentials.
    package var selfServiceCount: UInt64?
    /// The number of gaps in the audit trail: rows after the oldest kept one (`change_first`) that
    /// were removed early.
    package var changeGapCount: UInt64?

    package init(
        cluster: FixedBytes<16>, created: UInt64, formatVersion: UInt32, changeNext: UInt64,
        changeFirst: UInt64, nodeNext: UInt64, tokenNext: UInt64, shardNext: UInt64,
        moveNext: UInt64, accountNext: UInt64, groupNext: UInt64, nodeCount: UInt32,
        tokenCount: UInt32, zoneCount: UInt32, shardCount: UInt32, accountCount: UInt64,
        groupCount: UInt32, domainCount: UInt32, administratorCount: UInt32,
        moveActiveCount: UInt32, slotEpoch: UInt64, slotEpochFirst: UInt64, placementEpoch: UInt64,
        placementNext: UInt64? = nil, accountTokenNext: UInt64? = nil, requestCount: UInt64? = nil,
        selfServiceCount: UInt64? = nil, changeGapCount: UInt64? = nil
    ) {
        self.cluster = cluster
        self.created = created
        self.formatVersion = formatVersion
        self.changeNext = changeNext
        self.changeFirst = changeFirst
        self.nodeNext = nodeNext
        self.tokenNext = tokenNext
        self.shardNext = shardNext
        self.moveNext = moveNext
        self.accountNext = accountNext
        self.groupNext = groupNext
        self.nodeCount = nodeCount
        self.tokenCount = tokenCount
        self.zoneCount = zoneCount
        self.shardCount = shardCount
        self.accountCount = accountCount
        self.groupCount = groupCount
        self.domainCount = domainCount
        self.administratorCount = administratorCount
        self.moveActiveCount = moveActiveCount
        self.slotEpoch = slotEpoch
        self.slotEpochFirst = slotEpochFirst
        self.placementEpoch = placementEpoch
        self.placementNext = placementNext
        self.accountTokenNext = accountTokenNext
        self.requestCount = requestCount
        self.selfServiceCount = selfServiceCount
        self.changeGapCount = changeGapCount
    }

    package static let layout = unsafe Layout(cairn__cluster_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterRow.self)
        cluster = unsafe try readFixedBytes(c.pointee.cluster, "ClusterRow.cluster")
        created = unsafe c.pointee.created
        formatVersion = unsafe c.pointee.format_version
        changeNext = unsafe c.pointee.change_next
        changeFirst = unsafe c.pointee.change_first
        nodeNext = unsafe c.pointee.node_next
        tokenNext = unsafe c.pointee.token_next
        shardNext = unsafe c.pointee.shard_next
        moveNext = unsafe c.pointee.move_next
        accountNext = unsafe c.pointee.account_next
        groupNext = unsafe c.pointee.group_next
        nodeCount = unsafe c.pointee.node_count
        tokenCount = unsafe c.pointee.token_count
        zoneCount = unsafe c.pointee.zone_count
        shardCount = unsafe c.pointee.shard_count
        accountCount = unsafe c.pointee.account_count
        groupCount = unsafe c.pointee.group_count
        domainCount = unsafe c.pointee.domain_count
        administratorCount = unsafe c.pointee.administrator_count
        moveActiveCount = unsafe c.pointee.move_active_count
        slotEpoch = unsafe c.pointee.slot_epoch
        slotEpochFirst = unsafe c.pointee.slot_epoch_first
        placementEpoch = unsafe c.pointee.placement_epoch
        placementNext = unsafe c.pointee.has_placement_next != 0 ? c.pointee.placement_next : nil
        accountTokenNext =
            unsafe c.pointee.has_account_token_next != 0 ? c.pointee.account_token_next : nil
        requestCount = unsafe c.pointee.has_request_count != 0 ? c.pointee.request_count : nil
        selfServiceCount =
            unsafe c.pointee.has_self_service_count != 0 ? c.pointee.self_service_count : nil
        changeGapCount =
            unsafe c.pointee.has_change_gap_count != 0 ? c.pointee.change_gap_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_row__init, for: "ClusterRow")
        unsafe c.pointee.cluster = try arena.bytes(cluster, "ClusterRow.cluster")
        unsafe c.pointee.created = created
        unsafe c.pointee.format_version = formatVersion
        unsafe c.pointee.change_next = changeNext
        unsafe c.pointee.change_first = changeFirst
        unsafe c.pointee.node_next = nodeNext
        unsafe c.pointee.token_next = tokenNext
        unsafe c.pointee.shard_next = shardNext
        unsafe c.pointee.move_next = moveNext
        unsafe c.pointee.account_next = accountNext
        unsafe c.pointee.group_next = groupNext
        unsafe c.pointee.node_count = nodeCount
        unsafe c.pointee.token_count = tokenCount
        unsafe c.pointee.zone_count = zoneCount
        unsafe c.pointee.shard_count = shardCount
        unsafe c.pointee.account_count = accountCount
        unsafe c.pointee.group_count = groupCount
        unsafe c.pointee.domain_count = domainCount
        unsafe c.pointee.administrator_count = administratorCount
        unsafe c.pointee.move_active_count = moveActiveCount
        unsafe c.pointee.slot_epoch = slotEpoch
        unsafe c.pointee.slot_epoch_first = slotEpochFirst
        unsafe c.pointee.placement_epoch = placementEpoch
        if let placementNext {
            unsafe c.pointee.has_placement_next = 1
            unsafe c.pointee.placement_next = placementNext
        }
        if let accountTokenNext {
            unsafe c.pointee.has_account_token_next = 1
            unsafe c.pointee.account_token_next = accountTokenNext
        }
        if let requestCount {
            unsafe c.pointee.has_request_count = 1
            unsafe c.pointee.request_count = requestCount
        }
        if let selfServiceCount {
            unsafe c.pointee.has_self_service_count = 1
            unsafe c.pointee.self_service_count = selfServiceCount
        }
        if let changeGapCount {
            unsafe c.pointee.has_change_gap_count = 1
            unsafe c.pointee.change_gap_count = changeGapCount
        }
        return unsafe Native(c)
    }
}

/// The secret key of the cluster's gateways.
package struct ClusterKeyRow: Message {
    /// Exactly 32 bytes.
    package var key: FixedBytes<32>

    package init(key: FixedBytes<32>) {
        self.key = key
    }

    package static let layout = unsafe Layout(cairn__cluster_key_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterKeyRow.self)
        key = unsafe try readFixedBytes(c.pointee.key, "ClusterKeyRow.key")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_key_row__init, for: "ClusterKeyRow")
        unsafe c.pointee.key = try arena.bytes(key, "ClusterKeyRow.key")
        return unsafe Native(c)
    }
}

/// The stored answer to a command with an idempotency key, for retries.
package struct ControlRequestRow: Message {
    package var time: UInt64
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>
    /// A `ControlAnswer`. At most 1 KiB.
    package var answer: [UInt8]

    package init(time: UInt64, digest: FixedBytes<32>, answer: [UInt8]) {
        self.time = time
        self.digest = digest
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__control_request_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlRequestRow.self)
        time = unsafe c.pointee.time
        digest = unsafe try readFixedBytes(c.pointee.digest, "ControlRequestRow.digest")
        answer = unsafe try readBytes(c.pointee.answer, max: 1024, "ControlRequestRow.answer")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_request_row__init, for: "ControlRequestRow")
        unsafe c.pointee.time = time
        unsafe c.pointee.digest = try arena.bytes(digest, "ControlRequestRow.digest")
        unsafe c.pointee.answer = try arena.bytes(answer, max: 1024, "ControlRequestRow.answer")
        return unsafe Native(c)
    }
}

/// The roles of a node. Each node has at least one.
package struct NodeRoles: Message {
    /// The node hosts replicas of Raft groups.
    package var metadata: Bool
    /// The node stores chunks.
    package var storage: Bool
    /// The node serves HTTP.
    package var gateway: Bool

    package init(metadata: Bool, storage: Bool, gateway: Bool) {
        self.metadata = metadata
        self.storage = storage
        self.gateway = gateway
    }

    package static let layout = unsafe Layout(cairn__node_roles__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeRoles.self)
        metadata = unsafe c.pointee.metadata != 0
        storage = unsafe c.pointee.storage != 0
        gateway = unsafe c.pointee.gateway != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_roles__init, for: "NodeRoles")
        unsafe c.pointee.metadata = metadata ? 1 : 0
        unsafe c.pointee.storage = storage ? 1 : 0
        unsafe c.pointee.gateway = gateway ? 1 : 0
        return unsafe Native(c)
    }
}

package struct NodeAddress: Message {
    /// A host name or an IP address. At most 253 bytes.
    package var host: String
    package var port: UInt32

    package init(host: String, port: UInt32) {
        self.host = host
        self.port = port
    }

    package static let layout = unsafe Layout(cairn__node_address__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeAddress.self)
        host = unsafe try readText(c.pointee.host, max: 253, "NodeAddress.host")
        port = unsafe c.pointee.port
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_address__init, for: "NodeAddress")
        unsafe c.pointee.host = try arena.text(host, max: 253, "NodeAddress.host")
        unsafe c.pointee.port = port
        return unsafe Native(c)
    }
}

/// A certificate with which a node authenticates to its peers.
package struct NodeCertificate: Message {
    /// SHA-256 of the certificate. Exactly 32 bytes.
    package var fingerprint: FixedBytes<32>
    package var expires: UInt64

    package init(fingerprint: FixedBytes<32>, expires: UInt64) {
        self.fingerprint = fingerprint
        self.expires = expires
    }

    package static let layout = unsafe Layout(cairn__node_certificate__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeCertificate.self)
        fingerprint = unsafe try readFixedBytes(
            c.pointee.fingerprint, "NodeCertificate.fingerprint")
        expires = unsafe c.pointee.expires
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_certificate__init, for: "NodeCertificate")
        unsafe c.pointee.fingerprint = try arena.bytes(fingerprint, "NodeCertificate.fingerprint")
        unsafe c.pointee.expires = expires
        return unsafe Native(c)
    }
}

package struct ClusterNodeRow: Message {
    /// The unique, lowercase name. At most 63 bytes.
    package var name: String
    package var state: NodeState
    /// An operator has declared that this draining node is permanently lost.
    package var isDead: Bool?
    package var roles: NodeRoles
    /// The addresses at which peers reach the node. At most 8 items.
    package var addresses: [NodeAddress]
    /// The zone's name. If absent, the node is a zone of its own. At most 63 bytes.
    package var zone: String?
    /// The node's relative share of the chunks; 0 for none.
    package var weight: UInt32
    /// The incarnation of the node's store, as last reported.
    package var incarnation: UInt64
    /// The range of format versions that the node supports.
    package var versionMin: UInt32
    package var versionMax: UInt32
    /// SHA-256 of the node's public key, which stays the same when certificates change.
    /// Exactly 32 bytes.
    package var key: FixedBytes<32>
    /// A node has several certificates during a rotation. At most 4 items.
    package var certificates: [NodeCertificate]
    /// The hash of the node's join token; absent for the first node. Exactly 32 bytes.
    package var token: FixedBytes<32>?
    package var joined: UInt64
    package var revision: UInt64
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        name: String, state: NodeState, isDead: Bool? = nil, roles: NodeRoles,
        addresses: [NodeAddress] = [], zone: String? = nil, weight: UInt32, incarnation: UInt64,
        versionMin: UInt32, versionMax: UInt32, key: FixedBytes<32>,
        certificates: [NodeCertificate] = [], token: FixedBytes<32>? = nil, joined: UInt64,
        revision: UInt64, region: UInt32? = nil
    ) {
        self.name = name
        self.state = state
        self.isDead = isDead
        self.roles = roles
        self.addresses = addresses
        self.zone = zone
        self.weight = weight
        self.incarnation = incarnation
        self.versionMin = versionMin
        self.versionMax = versionMax
        self.key = key
        self.certificates = certificates
        self.token = token
        self.joined = joined
        self.revision = revision
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__cluster_node_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterNodeRow.self)
        name = unsafe try readText(c.pointee.name, max: 63, "ClusterNodeRow.name")
        state = unsafe try readValue(c.pointee.state.rawValue, "ClusterNodeRow.state")
        isDead = unsafe c.pointee.has_is_dead != 0 ? c.pointee.is_dead != 0 : nil
        roles = unsafe try NodeRoles(Native(c.pointee.roles))
        addresses = unsafe try readList(
            c.pointee.addresses, count: c.pointee.n_addresses, max: 8, "ClusterNodeRow.addresses"
        ) { item throws(SchemaError) in unsafe try NodeAddress(Native(item)) }
        zone =
            unsafe try c.pointee.zone != nil
            ? readText(c.pointee.zone, max: 63, "ClusterNodeRow.zone") : nil
        weight = unsafe c.pointee.weight
        incarnation = unsafe c.pointee.incarnation
        versionMin = unsafe c.pointee.version_min
        versionMax = unsafe c.pointee.version_max
        key = unsafe try readFixedBytes(c.pointee.key, "ClusterNodeRow.key")
        certificates = unsafe try readList(
            c.pointee.certificates, count: c.pointee.n_certificates, max: 4,
            "ClusterNodeRow.certificates"
        ) { item throws(SchemaError) in unsafe try NodeCertificate(Native(item)) }
        token =
            unsafe try c.pointee.has_token != 0
            ? readFixedBytes(c.pointee.token, "ClusterNodeRow.token") : nil
        joined = unsafe c.pointee.joined
        revision = unsafe c.pointee.revision
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_node_row__init, for: "ClusterNodeRow")
        unsafe c.pointee.name = try arena.text(name, max: 63, "ClusterNodeRow.name")
        unsafe c.pointee.state = Cairn__NodeState(rawValue: state.rawValue)
        if let isDead {
            unsafe c.pointee.has_is_dead = 1
            unsafe c.pointee.is_dead = isDead ? 1 : 0
        }
        unsafe c.pointee.roles = try roles.fill(arena).bound(to: Cairn__NodeRoles.self)
        unsafe (c.pointee.addresses, c.pointee.n_addresses) = try arena.list(
            addresses, max: 8, "ClusterNodeRow.addresses"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeAddress.self)
        }
        if let zone {
            unsafe c.pointee.zone = try arena.text(zone, max: 63, "ClusterNodeRow.zone")
        }
        unsafe c.pointee.weight = weight
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.version_min = versionMin
        unsafe c.pointee.version_max = versionMax
        unsafe c.pointee.key = try arena.bytes(key, "ClusterNodeRow.key")
        unsafe (c.pointee.certificates, c.pointee.n_certificates) = try arena.list(
            certificates, max: 4, "ClusterNodeRow.certificates"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeCertificate.self)
        }
        if let token {
            unsafe c.pointee.has_token = 1
            unsafe c.pointee.token = try arena.bytes(token, "ClusterNodeRow.token")
        }
        unsafe c.pointee.joined = joined
        unsafe c.pointee.revision = revision
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct ZoneRow: Message {
    /// At most 1 KiB.
    package var notes: String
    /// The number of nodes in the zone.
    package var nodeCount: UInt32
    package var revision: UInt64

    package init(notes: String, nodeCount: UInt32, revision: UInt64) {
        self.notes = notes
        self.nodeCount = nodeCount
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__zone_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ZoneRow.self)
        notes = unsafe try readText(c.pointee.notes, max: 1024, "ZoneRow.notes")
        nodeCount = unsafe c.pointee.node_count
        revision = unsafe c.pointee.revision
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__zone_row__init, for: "ZoneRow")
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "ZoneRow.notes")
        unsafe c.pointee.node_count = nodeCount
        unsafe c.pointee.revision = revision
        return unsafe Native(c)
    }
}

package struct JoinTokenRow: Message {
    /// SHA-256 of the token. The token itself isn't stored. Exactly 32 bytes.
    package var hash: FixedBytes<32>
    /// The roles that a joining node may have.
    package var roles: NodeRoles
    package var useCountLeft: UInt32
    /// The time at which the token expires and is removed.
    package var expires: UInt64
    package var isRevoked: Bool
    /// At most 1 KiB.
    package var notes: String
    /// The account that created the join token; 0 for the cluster itself.
    package var createdBy: UInt64
    package var created: UInt64
    package var revision: UInt64
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        hash: FixedBytes<32>, roles: NodeRoles, useCountLeft: UInt32, expires: UInt64,
        isRevoked: Bool, notes: String, createdBy: UInt64, created: UInt64, revision: UInt64,
        region: UInt32? = nil
    ) {
        self.hash = hash
        self.roles = roles
        self.useCountLeft = useCountLeft
        self.expires = expires
        self.isRevoked = isRevoked
        self.notes = notes
        self.createdBy = createdBy
        self.created = created
        self.revision = revision
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__join_token_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JoinTokenRow.self)
        hash = unsafe try readFixedBytes(c.pointee.hash, "JoinTokenRow.hash")
        roles = unsafe try NodeRoles(Native(c.pointee.roles))
        useCountLeft = unsafe c.pointee.use_count_left
        expires = unsafe c.pointee.expires
        isRevoked = unsafe c.pointee.is_revoked != 0
        notes = unsafe try readText(c.pointee.notes, max: 1024, "JoinTokenRow.notes")
        createdBy = unsafe c.pointee.created_by
        created = unsafe c.pointee.created
        revision = unsafe c.pointee.revision
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__join_token_row__init, for: "JoinTokenRow")
        unsafe c.pointee.hash = try arena.bytes(hash, "JoinTokenRow.hash")
        unsafe c.pointee.roles = try roles.fill(arena).bound(to: Cairn__NodeRoles.self)
        unsafe c.pointee.use_count_left = useCountLeft
        unsafe c.pointee.expires = expires
        unsafe c.pointee.is_revoked = isRevoked ? 1 : 0
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "JoinTokenRow.notes")
        unsafe c.pointee.created_by = createdBy
        unsafe c.pointee.created = created
        unsafe c.pointee.revision = revision
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct ShardMember: Message {
    package var node: UInt64
    package var role: MemberRole

    package init(node: UInt64, role: MemberRole) {
        self.node = node
        self.role = role
    }

    package static let layout = unsafe Layout(cairn__shard_member__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardMember.self)
        node = unsafe c.pointee.node
        role = unsafe try readValue(c.pointee.role.rawValue, "ShardMember.role")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shard_member__init, for: "ShardMember")
        unsafe c.pointee.node = node
        unsafe c.pointee.role = Cairn__MemberRole(rawValue: role.rawValue)
        return unsafe Native(c)
    }
}

package struct ChosenNode: Message {
    package var node: UInt64

    package init(node: UInt64) {
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__chosen_node__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChosenNode.self)
        node = unsafe c.pointee.node
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chosen_node__init, for: "ChosenNode")
        unsafe c.pointee.node = node
        return unsafe Native(c)
    }
}

/// A shard, which is one Raft group. Number 0 is the control group, which never has hash slots.
package struct ShardRow: Message {
    package var state: ShardState
    /// The members, sorted by node. At most 9 items.
    package var members: [ShardMember]
    package var slotCount: UInt32
    package var revision: UInt64
    /// The node's store in which the shard's first replica is created. Creating it in another store
    /// would start a second group with the same number. Absent once the first replica exists.
    package var founder: UInt64?
    /// The nodes that an operator has chosen for the shard's replicas, in order. At most 9 items.
    package var homes: [ChosenNode]
    /// The zone to which the leadership returns. At most 63 bytes.
    package var preferredZone: String?
    /// The index of the `members` configuration in the shard's own Raft log. Absent until a membership
    /// is first recorded.
    package var membershipIndex: UInt64?
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        state: ShardState, members: [ShardMember] = [], slotCount: UInt32, revision: UInt64,
        founder: UInt64? = nil, homes: [ChosenNode] = [], preferredZone: String? = nil,
        membershipIndex: UInt64? = nil, region: UInt32? = nil
    ) {
        self.state = state
        self.members = members
        self.slotCount = slotCount
        self.revision = revision
        self.founder = founder
        self.homes = homes
        self.preferredZone = preferredZone
        self.membershipIndex = membershipIndex
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__shard_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardRow.self)
        state = unsafe try readValue(c.pointee.state.rawValue, "ShardRow.state")
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 9, "ShardRow.members"
        ) { item throws(SchemaError) in unsafe try ShardMember(Native(item)) }
        slotCount = unsafe c.pointee.slot_count
        revision = unsafe c.pointee.revision
        founder = unsafe c.pointee.has_founder != 0 ? c.pointee.founder : nil
        homes = unsafe try readList(
            c.pointee.homes, count: c.pointee.n_homes, max: 9, "ShardRow.homes"
        ) { item throws(SchemaError) in unsafe try ChosenNode(Native(item)) }
        preferredZone =
            unsafe try c.pointee.preferred_zone != nil
            ? readText(c.pointee.preferred_zone, max: 63, "ShardRow.preferred_zone") : nil
        membershipIndex =
            unsafe c.pointee.has_membership_index != 0 ? c.pointee.membership_index : nil
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shard_row__init, for: "ShardRow")
        unsafe c.pointee.state = Cairn__ShardState(rawValue: state.rawValue)
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 9, "ShardRow.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ShardMember.self)
        }
        unsafe c.pointee.slot_count = slotCount
        unsafe c.pointee.revision = revision
        if let founder {
            unsafe c.pointee.has_founder = 1
            unsafe c.pointee.founder = founder
        }
        unsafe (c.pointee.homes, c.pointee.n_homes) = try arena.list(
            homes, max: 9, "ShardRow.homes"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ChosenNode.self)
        }
        if let preferredZone {
            unsafe c.pointee.preferred_zone = try arena.text(
                preferredZone, max: 63, "ShardRow.preferred_zone")
        }
        if let membershipIndex {
            unsafe c.pointee.has_membership_index = 1
            unsafe c.pointee.membership_index = membershipIndex
        }
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

/// A run of consecutive slots that belong to one shard.
package struct SlotRun: Message {
    package var slotCount: UInt32
    package var shard: UInt64

    package init(slotCount: UInt32, shard: UInt64) {
        self.slotCount = slotCount
        self.shard = shard
    }

    package static let layout = unsafe Layout(cairn__slot_run__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotRun.self)
        slotCount = unsafe c.pointee.slot_count
        shard = unsafe c.pointee.shard
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_run__init, for: "SlotRun")
        unsafe c.pointee.slot_count = slotCount
        unsafe c.pointee.shard = shard
        return unsafe Native(c)
    }
}

package struct SlotTableRow: Message {
    /// All 4096 slots, in order. Adjacent runs have different shards. At most 4096 items.
    package var runs: [SlotRun]

    package init(runs: [SlotRun] = []) {
        self.runs = runs
    }

    package static let layout = unsafe Layout(cairn__slot_table_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotTableRow.self)
        runs = unsafe try readList(
            c.pointee.runs, count: c.pointee.n_runs, max: 4096, "SlotTableRow.runs"
        ) { item throws(SchemaError) in unsafe try SlotRun(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_table_row__init, for: "SlotTableRow")
        unsafe (c.pointee.runs, c.pointee.n_runs) = try arena.list(
            runs, max: 4096, "SlotTableRow.runs"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__SlotRun.self) }
        return unsafe Native(c)
    }
}

/// How one epoch of the slot table differs from the one before.
package struct SlotChangeRow: Message {
    package var slot: UInt32
    package var shard: UInt64

    package init(slot: UInt32, shard: UInt64) {
        self.slot = slot
        self.shard = shard
    }

    package static let layout = unsafe Layout(cairn__slot_change_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotChangeRow.self)
        slot = unsafe c.pointee.slot
        shard = unsafe c.pointee.shard
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_change_row__init, for: "SlotChangeRow")
        unsafe c.pointee.slot = slot
        unsafe c.pointee.shard = shard
        return unsafe Native(c)
    }
}

package struct SlotMoveRow: Message {
    package var slot: UInt32
    package var from: UInt64
    package var to: UInt64
    package var state: MoveState
    package var revision: UInt64

    package init(slot: UInt32, from: UInt64, to: UInt64, state: MoveState, revision: UInt64) {
        self.slot = slot
        self.from = from
        self.to = to
        self.state = state
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__slot_move_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotMoveRow.self)
        slot = unsafe c.pointee.slot
        from = unsafe c.pointee.from
        to = unsafe c.pointee.to
        state = unsafe try readValue(c.pointee.state.rawValue, "SlotMoveRow.state")
        revision = unsafe c.pointee.revision
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_move_row__init, for: "SlotMoveRow")
        unsafe c.pointee.slot = slot
        unsafe c.pointee.from = from
        unsafe c.pointee.to = to
        unsafe c.pointee.state = Cairn__MoveState(rawValue: state.rawValue)
        unsafe c.pointee.revision = revision
        return unsafe Native(c)
    }
}

/// A storage node's zone and weight at the time when a chunk placement was computed.
package struct PlacementMember: Message {
    package var node: UInt64
    package var weight: UInt32
    /// At most 63 bytes.
    package var zone: String?

    package init(node: UInt64, weight: UInt32, zone: String? = nil) {
        self.node = node
        self.weight = weight
        self.zone = zone
    }

    package static let layout = unsafe Layout(cairn__placement_member__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlacementMember.self)
        node = unsafe c.pointee.node
        weight = unsafe c.pointee.weight
        zone =
            unsafe try c.pointee.zone != nil
            ? readText(c.pointee.zone, max: 63, "PlacementMember.zone") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__placement_member__init, for: "PlacementMember")
        unsafe c.pointee.node = node
        unsafe c.pointee.weight = weight
        if let zone {
            unsafe c.pointee.zone = try arena.text(zone, max: 63, "PlacementMember.zone")
        }
        return unsafe Native(c)
    }
}

/// Which nodes hold each partition's chunks.
package struct PlacementRow: Message {
    /// The members, sorted by node. At most 1000 items.
    package var members: [PlacementMember]
    package var created: UInt64
    /// Absent if erasure coding has never been on.
    package var coding: PlacementCoding?
    /// Three indexes into `members` for each partition (`PlacementTable`). At most 24576 bytes.
    package var table: [UInt8]

    package init(
        members: [PlacementMember] = [], created: UInt64, coding: PlacementCoding? = nil,
        table: [UInt8]
    ) {
        self.members = members
        self.created = created
        self.coding = coding
        self.table = table
    }

    package static let layout = unsafe Layout(cairn__placement_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlacementRow.self)
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 1000, "PlacementRow.members"
        ) { item throws(SchemaError) in unsafe try PlacementMember(Native(item)) }
        created = unsafe c.pointee.created
        coding =
            unsafe try c.pointee.coding != nil ? PlacementCoding(Native(c.pointee.coding)) : nil
        table = unsafe try readBytes(c.pointee.table, max: 24576, "PlacementRow.table")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__placement_row__init, for: "PlacementRow")
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 1000, "PlacementRow.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__PlacementMember.self)
        }
        unsafe c.pointee.created = created
        if let coding {
            unsafe c.pointee.coding = try coding.fill(arena).bound(to: Cairn__PlacementCoding.self)
        }
        unsafe c.pointee.table = try arena.bytes(table, max: 24576, "PlacementRow.table")
        return unsafe Native(c)
    }
}

/// The erasure coding of a placement, from format version 7 on.
package struct PlacementCoding: Message {
    /// The number of data fragments of the wanted code. Absent if coding is off.
    package var dataCount: UInt32?
    /// A table for each code that has ever been on, sorted by code. At most 3 items.
    package var tables: [FragmentTableRow]
    /// The losses that the wanted code's table survived when the operator chose the code.
    package var acceptedNodeCount: UInt32
    package var acceptedZone: Bool

    package init(
        dataCount: UInt32? = nil, tables: [FragmentTableRow] = [], acceptedNodeCount: UInt32,
        acceptedZone: Bool
    ) {
        self.dataCount = dataCount
        self.tables = tables
        self.acceptedNodeCount = acceptedNodeCount
        self.acceptedZone = acceptedZone
    }

    package static let layout = unsafe Layout(cairn__placement_coding__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlacementCoding.self)
        dataCount = unsafe c.pointee.has_data_count != 0 ? c.pointee.data_count : nil
        tables = unsafe try readList(
            c.pointee.tables, count: c.pointee.n_tables, max: 3, "PlacementCoding.tables"
        ) { item throws(SchemaError) in unsafe try FragmentTableRow(Native(item)) }
        acceptedNodeCount = unsafe c.pointee.accepted_node_count
        acceptedZone = unsafe c.pointee.accepted_zone != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__placement_coding__init, for: "PlacementCoding")
        if let dataCount {
            unsafe c.pointee.has_data_count = 1
            unsafe c.pointee.data_count = dataCount
        }
        unsafe (c.pointee.tables, c.pointee.n_tables) = try arena.list(
            tables, max: 3, "PlacementCoding.tables"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FragmentTableRow.self)
        }
        unsafe c.pointee.accepted_node_count = acceptedNodeCount
        unsafe c.pointee.accepted_zone = acceptedZone ? 1 : 0
        return unsafe Native(c)
    }
}

package struct FragmentTableRow: Message {
    package var dataCount: UInt32
    /// An index into the placement's members for each fragment of each partition (`FragmentTable`).
    /// At most 24576 bytes.
    package var table: [UInt8]

    package init(dataCount: UInt32, table: [UInt8]) {
        self.dataCount = dataCount
        self.table = table
    }

    package static let layout = unsafe Layout(cairn__fragment_table_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FragmentTableRow.self)
        dataCount = unsafe c.pointee.data_count
        table = unsafe try readBytes(c.pointee.table, max: 24576, "FragmentTableRow.table")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__fragment_table_row__init, for: "FragmentTableRow")
        unsafe c.pointee.data_count = dataCount
        unsafe c.pointee.table = try arena.bytes(table, max: 24576, "FragmentTableRow.table")
        return unsafe Native(c)
    }
}

/// The progress of the change from the current chunk placement to the next.
package struct PlacementChangeRow: Message {
    /// One bit per entry of the placement table, starting with the lowest bit of the first byte. A set
    /// bit means that the node has the partition's chunks. At most 1536 bytes.
    package var places: [UInt8]
    package var placeCount: UInt32
    /// The nodes that have yet to confirm fragments, sorted by node. At most 1000 items.
    package var awaited: [AwaitedFragments]

    package init(places: [UInt8], placeCount: UInt32, awaited: [AwaitedFragments] = []) {
        self.places = places
        self.placeCount = placeCount
        self.awaited = awaited
    }

    package static let layout = unsafe Layout(cairn__placement_change_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlacementChangeRow.self)
        places = unsafe try readBytes(c.pointee.places, max: 1536, "PlacementChangeRow.places")
        placeCount = unsafe c.pointee.place_count
        awaited = unsafe try readList(
            c.pointee.awaited, count: c.pointee.n_awaited, max: 1000, "PlacementChangeRow.awaited"
        ) { item throws(SchemaError) in unsafe try AwaitedFragments(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__placement_change_row__init, for: "PlacementChangeRow")
        unsafe c.pointee.places = try arena.bytes(places, max: 1536, "PlacementChangeRow.places")
        unsafe c.pointee.place_count = placeCount
        unsafe (c.pointee.awaited, c.pointee.n_awaited) = try arena.list(
            awaited, max: 1000, "PlacementChangeRow.awaited"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AwaitedFragments.self)
        }
        return unsafe Native(c)
    }
}

package struct AwaitedFragments: Message {
    package var node: UInt64
    /// A bitmap of partitions, as in ConfirmPartitions. At most 512 bytes.
    package var partitions: [UInt8]

    package init(node: UInt64, partitions: [UInt8]) {
        self.node = node
        self.partitions = partitions
    }

    package static let layout = unsafe Layout(cairn__awaited_fragments__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AwaitedFragments.self)
        node = unsafe c.pointee.node
        partitions = unsafe try readBytes(
            c.pointee.partitions, max: 512, "AwaitedFragments.partitions")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__awaited_fragments__init, for: "AwaitedFragments")
        unsafe c.pointee.node = node
        unsafe c.pointee.partitions = try arena.bytes(
            partitions, max: 512, "AwaitedFragments.partitions")
        return unsafe Native(c)
    }
}

package struct AccountRow: Message {
    /// The unique, lowercase name. At most 63 bytes.
    package var name: String
    /// At most 255 bytes.
    package var displayName: String
    /// Email addresses are unique, ignoring case. At most 254 bytes.
    package var email: String?
    package var status: AccountStatus
    package var isAdministrator: Bool
    /// The account may place legal holds, and read the drives that are on hold.
    package var isAuditor: Bool?
    /// Absent if the account's drive has never been on hold.
    package var holds: AccountHolds?
    /// When an administrator last purged the deleted data of the account's drive.
    package var purged: UInt64?
    package var erasure: AccountErasure?
    /// The quota of the account's drive, in bytes. If absent, the cluster's default applies.
    package var byteCountMax: UInt64?
    package var hasSecondFactor: Bool
    /// Set if the account has ever been contained.
    package var containment: Containment?
    /// Set if the account is a team, from format version 6 on. Its name then begins with "team:".
    package var team: TeamMark?
    package var created: UInt64
    package var revision: UInt64
    /// The user of the identity provider who logs in to this account.
    package var identity: ExternalIdentity?

    package init(
        name: String, displayName: String, email: String? = nil, status: AccountStatus,
        isAdministrator: Bool, isAuditor: Bool? = nil, holds: AccountHolds? = nil,
        purged: UInt64? = nil, erasure: AccountErasure? = nil, byteCountMax: UInt64? = nil,
        hasSecondFactor: Bool, containment: Containment? = nil, team: TeamMark? = nil,
        created: UInt64, revision: UInt64, identity: ExternalIdentity? = nil
    ) {
        self.name = name
        self.displayName = displayName
        self.email = email
        self.status = status
        self.isAdministrator = isAdministrator
        self.isAuditor = isAuditor
        self.holds = holds
        self.purged = purged
        self.erasure = erasure
        self.byteCountMax = byteCountMax
        self.hasSecondFactor = hasSecondFactor
        self.containment = containment
        self.team = team
        self.created = created
        self.revision = revision
        self.identity = identity
    }

    package static let layout = unsafe Layout(cairn__account_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountRow.self)
        name = unsafe try readText(c.pointee.name, max: 63, "AccountRow.name")
        displayName = unsafe try readText(
            c.pointee.display_name, max: 255, "AccountRow.display_name")
        email =
            unsafe try c.pointee.email != nil
            ? readText(c.pointee.email, max: 254, "AccountRow.email") : nil
        status = unsafe try readValue(c.pointee.status.rawValue, "AccountRow.status")
        isAdministrator = unsafe c.pointee.is_administrator != 0
        isAuditor = unsafe c.pointee.has_is_auditor != 0 ? c.pointee.is_auditor != 0 : nil
        holds = unsafe try c.pointee.holds != nil ? AccountHolds(Native(c.pointee.holds)) : nil
        purged = unsafe c.pointee.has_purged != 0 ? c.pointee.purged : nil
        erasure =
            unsafe try c.pointee.erasure != nil ? AccountErasure(Native(c.pointee.erasure)) : nil
        byteCountMax = unsafe c.pointee.has_byte_count_max != 0 ? c.pointee.byte_count_max : nil
        hasSecondFactor = unsafe c.pointee.has_second_factor != 0
        containment =
            unsafe try c.pointee.containment != nil
            ? Containment(Native(c.pointee.containment)) : nil
        team = unsafe try c.pointee.team != nil ? TeamMark(Native(c.pointee.team)) : nil
        created = unsafe c.pointee.created
        revision = unsafe c.pointee.revision
        identity =
            unsafe try c.pointee.identity != nil
            ? ExternalIdentity(Native(c.pointee.identity)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_row__init, for: "AccountRow")
        unsafe c.pointee.name = try arena.text(name, max: 63, "AccountRow.name")
        unsafe c.pointee.display_name = try arena.text(
            displayName, max: 255, "AccountRow.display_name")
        if let email {
            unsafe c.pointee.email = try arena.text(email, max: 254, "AccountRow.email")
        }
        unsafe c.pointee.status = Cairn__AccountStatus(rawValue: status.rawValue)
        unsafe c.pointee.is_administrator = isAdministrator ? 1 : 0
        if let isAuditor {
            unsafe c.pointee.has_is_auditor = 1
            unsafe c.pointee.is_auditor = isAuditor ? 1 : 0
        }
        if let holds {
            unsafe c.pointee.holds = try holds.fill(arena).bound(to: Cairn__AccountHolds.self)
        }
        if let purged {
            unsafe c.pointee.has_purged = 1
            unsafe c.pointee.purged = purged
        }
        if let erasure {
            unsafe c.pointee.erasure = try erasure.fill(arena).bound(to: Cairn__AccountErasure.self)
        }
        if let byteCountMax {
            unsafe c.pointee.has_byte_count_max = 1
            unsafe c.pointee.byte_count_max = byteCountMax
        }
        unsafe c.pointee.has_second_factor = hasSecondFactor ? 1 : 0
        if let containment {
            unsafe c.pointee.containment = try containment.fill(arena).bound(
                to: Cairn__Containment.self)
        }
        if let team {
            unsafe c.pointee.team = try team.fill(arena).bound(to: Cairn__TeamMark.self)
        }
        unsafe c.pointee.created = created
        unsafe c.pointee.revision = revision
        if let identity {
            unsafe c.pointee.identity = try identity.fill(arena).bound(
                to: Cairn__ExternalIdentity.self)
        }
        return unsafe Native(c)
    }
}

/// A team is an account that owns a team drive, and can't log in. A deleted team is disabled for as
/// long as it can be restored.
package struct TeamMark: Message {
    /// The account that manages the drive at first. The drive itself knows its current managers.
    package var firstManager: UInt64
    /// When the team was created, or last deleted or restored.
    package var changed: UInt64

    package init(firstManager: UInt64, changed: UInt64) {
        self.firstManager = firstManager
        self.changed = changed
    }

    package static let layout = unsafe Layout(cairn__team_mark__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TeamMark.self)
        firstManager = unsafe c.pointee.first_manager
        changed = unsafe c.pointee.changed
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__team_mark__init, for: "TeamMark")
        unsafe c.pointee.first_manager = firstManager
        unsafe c.pointee.changed = changed
        return unsafe Native(c)
    }
}

/// A secret with which a client acts for an account.
package struct AccountTokenRow: Message {
    package var kind: AccountTokenKind
    /// SHA-256 of the secret, which isn't stored. Exactly 32 bytes.
    package var hash: FixedBytes<32>
    /// A display name for the application or device. At most 255 bytes.
    package var name: String
    package var created: UInt64
    /// Absent if the token never expires.
    package var expires: UInt64?
    /// The token allows only reads.
    package var isReadOnly: Bool
    /// The address from which the token was requested. At most 64 bytes.
    package var origin: String?
    /// Where the browser of a session gets push messages, from format version 5 on.
    package var push: PushSubscription?
    /// Set once a session's first token has been replaced. `hash` then only finds the row.
    package var refresh: SessionRefresh?
    package var method: LoginMethod?
    /// At most 2 items.
    package var logoutKeys: [LogoutKey]
    /// When the session's user last logged in again, with a passkey or at the identity provider.
    package var confirmed: UInt64?

    package init(
        kind: AccountTokenKind, hash: FixedBytes<32>, name: String, created: UInt64,
        expires: UInt64? = nil, isReadOnly: Bool, origin: String? = nil,
        push: PushSubscription? = nil, refresh: SessionRefresh? = nil, method: LoginMethod? = nil,
        logoutKeys: [LogoutKey] = [], confirmed: UInt64? = nil
    ) {
        self.kind = kind
        self.hash = hash
        self.name = name
        self.created = created
        self.expires = expires
        self.isReadOnly = isReadOnly
        self.origin = origin
        self.push = push
        self.refresh = refresh
        self.method = method
        self.logoutKeys = logoutKeys
        self.confirmed = confirmed
    }

    package static let layout = unsafe Layout(cairn__account_token_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountTokenRow.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "AccountTokenRow.kind")
        hash = unsafe try readFixedBytes(c.pointee.hash, "AccountTokenRow.hash")
        name = unsafe try readText(c.pointee.name, max: 255, "AccountTokenRow.name")
        created = unsafe c.pointee.created
        expires = unsafe c.pointee.has_expires != 0 ? c.pointee.expires : nil
        isReadOnly = unsafe c.pointee.is_read_only != 0
        origin =
            unsafe try c.pointee.origin != nil
            ? readText(c.pointee.origin, max: 64, "AccountTokenRow.origin") : nil
        push = unsafe try c.pointee.push != nil ? PushSubscription(Native(c.pointee.push)) : nil
        refresh =
            unsafe try c.pointee.refresh != nil ? SessionRefresh(Native(c.pointee.refresh)) : nil
        method =
            unsafe try c.pointee.has_method != 0
            ? readValue(c.pointee.method.rawValue, "AccountTokenRow.method") : nil
        logoutKeys = unsafe try readList(
            c.pointee.logout_keys, count: c.pointee.n_logout_keys, max: 2,
            "AccountTokenRow.logout_keys"
        ) { item throws(SchemaError) in unsafe try LogoutKey(Native(item)) }
        confirmed = unsafe c.pointee.has_confirmed != 0 ? c.pointee.confirmed : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_token_row__init, for: "AccountTokenRow")
        unsafe c.pointee.kind = Cairn__AccountTokenKind(rawValue: kind.rawValue)
        unsafe c.pointee.hash = try arena.bytes(hash, "AccountTokenRow.hash")
        unsafe c.pointee.name = try arena.text(name, max: 255, "AccountTokenRow.name")
        unsafe c.pointee.created = created
        if let expires {
            unsafe c.pointee.has_expires = 1
            unsafe c.pointee.expires = expires
        }
        unsafe c.pointee.is_read_only = isReadOnly ? 1 : 0
        if let origin {
            unsafe c.pointee.origin = try arena.text(origin, max: 64, "AccountTokenRow.origin")
        }
        if let push {
            unsafe c.pointee.push = try push.fill(arena).bound(to: Cairn__PushSubscription.self)
        }
        if let refresh {
            unsafe c.pointee.refresh = try refresh.fill(arena).bound(to: Cairn__SessionRefresh.self)
        }
        if let method {
            unsafe c.pointee.has_method = 1
            unsafe c.pointee.method = Cairn__LoginMethod(rawValue: method.rawValue)
        }
        unsafe (c.pointee.logout_keys, c.pointee.n_logout_keys) = try arena.list(
            logoutKeys, max: 2, "AccountTokenRow.logout_keys"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__LogoutKey.self)
        }
        if let confirmed {
            unsafe c.pointee.has_confirmed = 1
            unsafe c.pointee.confirmed = confirmed
        }
        return unsafe Native(c)
    }
}

/// A browser's subscription to web push (RFC 8030), with the keys of RFC 8291.
package struct PushSubscription: Message {
    /// At most 2 KiB.
    package var endpoint: String
    /// The browser's public key, an uncompressed point on P-256. At most 65 bytes.
    package var key: [UInt8]
    /// The authentication secret. At most 16 bytes.
    package var secret: [UInt8]

    package init(endpoint: String, key: [UInt8], secret: [UInt8]) {
        self.endpoint = endpoint
        self.key = key
        self.secret = secret
    }

    package static let layout = unsafe Layout(cairn__push_subscription__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PushSubscription.self)
        endpoint = unsafe try readText(c.pointee.endpoint, max: 2048, "PushSubscription.endpoint")
        key = unsafe try readBytes(c.pointee.key, max: 65, "PushSubscription.key")
        secret = unsafe try readBytes(c.pointee.secret, max: 16, "PushSubscription.secret")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__push_subscription__init, for: "PushSubscription")
        unsafe c.pointee.endpoint = try arena.text(endpoint, max: 2048, "PushSubscription.endpoint")
        unsafe c.pointee.key = try arena.bytes(key, max: 65, "PushSubscription.key")
        unsafe c.pointee.secret = try arena.bytes(secret, max: 16, "PushSubscription.secret")
        return unsafe Native(c)
    }
}

/// A password hash, computed outside the state machine.
package struct PasswordVerifier: Message {
    /// Such as "argon2id". At most 32 bytes.
    package var algorithm: String
    /// At most 512 bytes.
    package var verifier: [UInt8]
    /// Another user chose the password, so the owner must change it at the first login.
    package var isTemporary: Bool?

    package init(algorithm: String, verifier: [UInt8], isTemporary: Bool? = nil) {
        self.algorithm = algorithm
        self.verifier = verifier
        self.isTemporary = isTemporary
    }

    package static let layout = unsafe Layout(cairn__password_verifier__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PasswordVerifier.self)
        algorithm = unsafe try readText(c.pointee.algorithm, max: 32, "PasswordVerifier.algorithm")
        verifier = unsafe try readBytes(c.pointee.verifier, max: 512, "PasswordVerifier.verifier")
        isTemporary = unsafe c.pointee.has_is_temporary != 0 ? c.pointee.is_temporary != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__password_verifier__init, for: "PasswordVerifier")
        unsafe c.pointee.algorithm = try arena.text(
            algorithm, max: 32, "PasswordVerifier.algorithm")
        unsafe c.pointee.verifier = try arena.bytes(verifier, max: 512, "PasswordVerifier.verifier")
        if let isTemporary {
            unsafe c.pointee.has_is_temporary = 1
            unsafe c.pointee.is_temporary = isTemporary ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct SecondFactor: Message {
    /// The shared secret, encrypted outside the state machine. At most 512 bytes.
    package var secret: [UInt8]
    /// SHA-256 of each unused recovery code, 32 bytes each. At most 640 bytes.
    package var recoveryCodes: [UInt8]

    package init(secret: [UInt8], recoveryCodes: [UInt8]) {
        self.secret = secret
        self.recoveryCodes = recoveryCodes
    }

    package static let layout = unsafe Layout(cairn__second_factor__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SecondFactor.self)
        secret = unsafe try readBytes(c.pointee.secret, max: 512, "SecondFactor.secret")
        recoveryCodes = unsafe try readBytes(
            c.pointee.recovery_codes, max: 640, "SecondFactor.recovery_codes")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__second_factor__init, for: "SecondFactor")
        unsafe c.pointee.secret = try arena.bytes(secret, max: 512, "SecondFactor.secret")
        unsafe c.pointee.recovery_codes = try arena.bytes(
            recoveryCodes, max: 640, "SecondFactor.recovery_codes")
        return unsafe Native(c)
    }
}

/// An account's credentials. Only the login check reads them.
package struct CredentialsRow: Message {
    package var password: PasswordVerifier?
    package var secondFactor: SecondFactor?
    /// At most 20 items.
    package var passkeys: [Passkey]
    /// The groups that the identity provider named at the last login. At most 256 items.
    package var claimedGroups: [ClaimedGroup]

    package init(
        password: PasswordVerifier? = nil, secondFactor: SecondFactor? = nil,
        passkeys: [Passkey] = [], claimedGroups: [ClaimedGroup] = []
    ) {
        self.password = password
        self.secondFactor = secondFactor
        self.passkeys = passkeys
        self.claimedGroups = claimedGroups
    }

    package static let layout = unsafe Layout(cairn__credentials_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CredentialsRow.self)
        password =
            unsafe try c.pointee.password != nil
            ? PasswordVerifier(Native(c.pointee.password)) : nil
        secondFactor =
            unsafe try c.pointee.second_factor != nil
            ? SecondFactor(Native(c.pointee.second_factor)) : nil
        passkeys = unsafe try readList(
            c.pointee.passkeys, count: c.pointee.n_passkeys, max: 20, "CredentialsRow.passkeys"
        ) { item throws(SchemaError) in unsafe try Passkey(Native(item)) }
        claimedGroups = unsafe try readList(
            c.pointee.claimed_groups, count: c.pointee.n_claimed_groups, max: 256,
            "CredentialsRow.claimed_groups"
        ) { item throws(SchemaError) in unsafe try ClaimedGroup(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__credentials_row__init, for: "CredentialsRow")
        if let password {
            unsafe c.pointee.password = try password.fill(arena).bound(
                to: Cairn__PasswordVerifier.self)
        }
        if let secondFactor {
            unsafe c.pointee.second_factor = try secondFactor.fill(arena).bound(
                to: Cairn__SecondFactor.self)
        }
        unsafe (c.pointee.passkeys, c.pointee.n_passkeys) = try arena.list(
            passkeys, max: 20, "CredentialsRow.passkeys"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Passkey.self) }
        unsafe (c.pointee.claimed_groups, c.pointee.n_claimed_groups) = try arena.list(
            claimedGroups, max: 256, "CredentialsRow.claimed_groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ClaimedGroup.self)
        }
        return unsafe Native(c)
    }
}

/// An account's login state. The row exists only while there is something to record.
package struct LoginRow: Message {
    /// The number of recent failed logins from all networks without a successful login, and the time
    /// from which that count decays.
    package var failureCount: UInt32
    package var failed: UInt64
    /// Logins from networks without an earlier successful login are refused until this time.
    package var lockedUntil: UInt64?
    /// The time step of the last one-time code. Codes of this step and earlier steps are refused.
    package var secondFactorStep: UInt64?
    /// The networks of recent logins, with the latest last. At most 32 items.
    package var networks: [LoginNetwork]

    package init(
        failureCount: UInt32, failed: UInt64, lockedUntil: UInt64? = nil,
        secondFactorStep: UInt64? = nil, networks: [LoginNetwork] = []
    ) {
        self.failureCount = failureCount
        self.failed = failed
        self.lockedUntil = lockedUntil
        self.secondFactorStep = secondFactorStep
        self.networks = networks
    }

    package static let layout = unsafe Layout(cairn__login_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LoginRow.self)
        failureCount = unsafe c.pointee.failure_count
        failed = unsafe c.pointee.failed
        lockedUntil = unsafe c.pointee.has_locked_until != 0 ? c.pointee.locked_until : nil
        secondFactorStep =
            unsafe c.pointee.has_second_factor_step != 0 ? c.pointee.second_factor_step : nil
        networks = unsafe try readList(
            c.pointee.networks, count: c.pointee.n_networks, max: 32, "LoginRow.networks"
        ) { item throws(SchemaError) in unsafe try LoginNetwork(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__login_row__init, for: "LoginRow")
        unsafe c.pointee.failure_count = failureCount
        unsafe c.pointee.failed = failed
        if let lockedUntil {
            unsafe c.pointee.has_locked_until = 1
            unsafe c.pointee.locked_until = lockedUntil
        }
        if let secondFactorStep {
            unsafe c.pointee.has_second_factor_step = 1
            unsafe c.pointee.second_factor_step = secondFactorStep
        }
        unsafe (c.pointee.networks, c.pointee.n_networks) = try arena.list(
            networks, max: 32, "LoginRow.networks"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__LoginNetwork.self)
        }
        return unsafe Native(c)
    }
}

/// The logins to one account from one IPv4 address or IPv6 /64.
package struct LoginNetwork: Message {
    /// At most 64 bytes.
    package var name: String
    /// A login from this network has succeeded.
    package var isKnown: Bool
    /// The number of recent failed logins since the last success, and the time of the last failure.
    package var failureCount: UInt32
    package var failed: UInt64
    /// Logins from this network are refused until this time.
    package var lockedUntil: UInt64?

    package init(
        name: String, isKnown: Bool, failureCount: UInt32, failed: UInt64,
        lockedUntil: UInt64? = nil
    ) {
        self.name = name
        self.isKnown = isKnown
        self.failureCount = failureCount
        self.failed = failed
        self.lockedUntil = lockedUntil
    }

    package static let layout = unsafe Layout(cairn__login_network__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LoginNetwork.self)
        name = unsafe try readText(c.pointee.name, max: 64, "LoginNetwork.name")
        isKnown = unsafe c.pointee.is_known != 0
        failureCount = unsafe c.pointee.failure_count
        failed = unsafe c.pointee.failed
        lockedUntil = unsafe c.pointee.has_locked_until != 0 ? c.pointee.locked_until : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__login_network__init, for: "LoginNetwork")
        unsafe c.pointee.name = try arena.text(name, max: 64, "LoginNetwork.name")
        unsafe c.pointee.is_known = isKnown ? 1 : 0
        unsafe c.pointee.failure_count = failureCount
        unsafe c.pointee.failed = failed
        if let lockedUntil {
            unsafe c.pointee.has_locked_until = 1
            unsafe c.pointee.locked_until = lockedUntil
        }
        return unsafe Native(c)
    }
}

package struct AccountGroupRow: Message {
    /// The unique, lowercase name. At most 63 bytes.
    package var name: String
    /// At most 1 KiB.
    package var notes: String
    package var memberCount: UInt32
    package var created: UInt64
    package var revision: UInt64

    package init(
        name: String, notes: String, memberCount: UInt32, created: UInt64, revision: UInt64
    ) {
        self.name = name
        self.notes = notes
        self.memberCount = memberCount
        self.created = created
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__account_group_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountGroupRow.self)
        name = unsafe try readText(c.pointee.name, max: 63, "AccountGroupRow.name")
        notes = unsafe try readText(c.pointee.notes, max: 1024, "AccountGroupRow.notes")
        memberCount = unsafe c.pointee.member_count
        created = unsafe c.pointee.created
        revision = unsafe c.pointee.revision
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_group_row__init, for: "AccountGroupRow")
        unsafe c.pointee.name = try arena.text(name, max: 63, "AccountGroupRow.name")
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "AccountGroupRow.notes")
        unsafe c.pointee.member_count = memberCount
        unsafe c.pointee.created = created
        unsafe c.pointee.revision = revision
        return unsafe Native(c)
    }
}

package struct DomainRow: Message {
    /// At most 1 KiB.
    package var notes: String
    package var revision: UInt64

    package init(notes: String, revision: UInt64) {
        self.notes = notes
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__domain_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DomainRow.self)
        notes = unsafe try readText(c.pointee.notes, max: 1024, "DomainRow.notes")
        revision = unsafe c.pointee.revision
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__domain_row__init, for: "DomainRow")
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "DomainRow.notes")
        unsafe c.pointee.revision = revision
        return unsafe Native(c)
    }
}

/// Exactly one field is set, depending on the setting's kind.
package struct SettingValue: Message {
    /// The value of a numeric setting: a count, a size in bytes, or a duration in nanoseconds.
    package var number: UInt64?
    package var flag: Bool?
    /// At most 1 KiB.
    package var text: String?

    package init(number: UInt64? = nil, flag: Bool? = nil, text: String? = nil) {
        self.number = number
        self.flag = flag
        self.text = text
    }

    package static let layout = unsafe Layout(cairn__setting_value__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SettingValue.self)
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        flag = unsafe c.pointee.has_flag != 0 ? c.pointee.flag != 0 : nil
        text =
            unsafe try c.pointee.text != nil
            ? readText(c.pointee.text, max: 1024, "SettingValue.text") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__setting_value__init, for: "SettingValue")
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let flag {
            unsafe c.pointee.has_flag = 1
            unsafe c.pointee.flag = flag ? 1 : 0
        }
        if let text {
            unsafe c.pointee.text = try arena.text(text, max: 1024, "SettingValue.text")
        }
        return unsafe Native(c)
    }
}

package struct SettingRow: Message {
    package var value: SettingValue
    package var setBy: UInt64
    package var set: UInt64
    package var revision: UInt64

    package init(value: SettingValue, setBy: UInt64, set: UInt64, revision: UInt64) {
        self.value = value
        self.setBy = setBy
        self.set = set
        self.revision = revision
    }

    package static let layout = unsafe Layout(cairn__setting_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SettingRow.self)
        value = unsafe try SettingValue(Native(c.pointee.value))
        setBy = unsafe c.pointee.set_by
        set = unsafe c.pointee.set
        revision = unsafe c.pointee.revision
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__setting_row__init, for: "SettingRow")
        unsafe c.pointee.value = try value.fill(arena).bound(to: Cairn__SettingValue.self)
        unsafe c.pointee.set_by = setBy
        unsafe c.pointee.set = set
        unsafe c.pointee.revision = revision
        return unsafe Native(c)
    }
}

/// An entry of the audit trail: one change, made by one command.
package struct AuditRow: Message {
    package var kind: AuditKind
    package var time: UInt64
    /// The account that made the change; 0 for the cluster itself.
    package var actor: UInt64
    /// The request's source address, as the gateway reports it. At most 64 bytes.
    package var origin: String?
    /// The number of the changed object.
    package var subject: UInt64?
    /// The name of the changed object, if it has one. At most 253 bytes.
    package var name: String?
    /// The state, version or count that resulted from the audited change.
    package var value: UInt64?

    package init(
        kind: AuditKind, time: UInt64, actor: UInt64, origin: String? = nil, subject: UInt64? = nil,
        name: String? = nil, value: UInt64? = nil
    ) {
        self.kind = kind
        self.time = time
        self.actor = actor
        self.origin = origin
        self.subject = subject
        self.name = name
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__audit_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AuditRow.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "AuditRow.kind")
        time = unsafe c.pointee.time
        actor = unsafe c.pointee.actor
        origin =
            unsafe try c.pointee.origin != nil
            ? readText(c.pointee.origin, max: 64, "AuditRow.origin") : nil
        subject = unsafe c.pointee.has_subject != 0 ? c.pointee.subject : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 253, "AuditRow.name") : nil
        value = unsafe c.pointee.has_value != 0 ? c.pointee.value : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__audit_row__init, for: "AuditRow")
        unsafe c.pointee.kind = Cairn__AuditKind(rawValue: kind.rawValue)
        unsafe c.pointee.time = time
        unsafe c.pointee.actor = actor
        if let origin {
            unsafe c.pointee.origin = try arena.text(origin, max: 64, "AuditRow.origin")
        }
        if let subject {
            unsafe c.pointee.has_subject = 1
            unsafe c.pointee.subject = subject
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 253, "AuditRow.name")
        }
        if let value {
            unsafe c.pointee.has_value = 1
            unsafe c.pointee.value = value
        }
        return unsafe Native(c)
    }
}
