// Made from handshake.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// The purpose of a connection. Each class has its own connections, so that bulk data never delays a
/// heartbeat.
package enum TrafficClass: UInt32, CaseIterable, Sendable {
    case consensus = 1
    case bulk = 2
}

package enum Refusal: UInt32, CaseIterable, Sendable {
    /// The two nodes have no wire version in common.
    case version = 1
    /// The caller belongs to another cluster.
    case cluster = 2
    /// The caller reached a different node than it intended.
    case callee = 3
    /// The caller is not, or is no longer, a member of the cluster.
    case notAMember = 4
    /// The caller's certificate belongs to another node.
    case identity = 5
    /// The caller's store is older than the one its peers know.
    case incarnation = 6
    /// The node has too many connections, or is shutting down. The caller may retry later.
    case overloaded = 7
}

/// The first frame that the calling node sends on a connection. It must stay readable by all future
/// versions: fields are added as optional ones, and none is ever removed.
package struct Hello: Message {
    /// The oldest wire version that the caller supports.
    package var versionMin: UInt32
    /// The newest wire version that the caller supports.
    package var versionMax: UInt32
    /// The cluster that the caller belongs to. Exactly 16 bytes.
    package var cluster: FixedBytes<16>
    /// The caller's node ID.
    package var node: UInt64
    /// The incarnation of the caller's store. A node that returns with another disk has a new
    /// incarnation.
    package var incarnation: UInt64
    /// The node that the caller wants to reach. Any other node must refuse the connection.
    package var callee: UInt64
    /// What this connection is for.
    package var traffic: TrafficClass
    /// The caller's software version, for logs and display only. At most 64 bytes.
    package var software: String
    /// The names of optional features that the caller supports. At most 64 items of at most 64 bytes.
    package var features: [String]
    /// How far the caller's journal (its Raft log on disk) was durable when its process started.
    package var found: JournalMark?
    /// How far the callee's journal was durable, as last reported to the caller.
    package var remembered: JournalMark?

    package init(
        versionMin: UInt32, versionMax: UInt32, cluster: FixedBytes<16>, node: UInt64,
        incarnation: UInt64, callee: UInt64, traffic: TrafficClass, software: String,
        features: [String] = [], found: JournalMark? = nil, remembered: JournalMark? = nil
    ) {
        self.versionMin = versionMin
        self.versionMax = versionMax
        self.cluster = cluster
        self.node = node
        self.incarnation = incarnation
        self.callee = callee
        self.traffic = traffic
        self.software = software
        self.features = features
        self.found = found
        self.remembered = remembered
    }

    package static let layout = unsafe Layout(cairn__hello__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Hello.self)
        versionMin = unsafe c.pointee.version_min
        versionMax = unsafe c.pointee.version_max
        cluster = unsafe try readFixedBytes(c.pointee.cluster, "Hello.cluster")
        node = unsafe c.pointee.node
        incarnation = unsafe c.pointee.incarnation
        callee = unsafe c.pointee.callee
        traffic = unsafe try readValue(c.pointee.traffic.rawValue, "Hello.traffic")
        software = unsafe try readText(c.pointee.software, max: 64, "Hello.software")
        features = unsafe try readList(
            c.pointee.features, count: c.pointee.n_features, max: 64, "Hello.features"
        ) { item throws(SchemaError) in unsafe try readText(item, max: 64, "Hello.features") }
        found = unsafe try c.pointee.found != nil ? JournalMark(Native(c.pointee.found)) : nil
        remembered =
            unsafe try c.pointee.remembered != nil ? JournalMark(Native(c.pointee.remembered)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__hello__init, for: "Hello")
        unsafe c.pointee.version_min = versionMin
        unsafe c.pointee.version_max = versionMax
        unsafe c.pointee.cluster = try arena.bytes(cluster, "Hello.cluster")
        unsafe c.pointee.node = node
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.callee = callee
        unsafe c.pointee.traffic = Cairn__TrafficClass(rawValue: traffic.rawValue)
        unsafe c.pointee.software = try arena.text(software, max: 64, "Hello.software")
        unsafe (c.pointee.features, c.pointee.n_features) = try arena.list(
            features, max: 64, "Hello.features"
        ) { item throws(SchemaError) in unsafe try arena.text(item, max: 64, "Hello.features") }
        if let found {
            unsafe c.pointee.found = try found.fill(arena).bound(to: Cairn__JournalMark.self)
        }
        if let remembered {
            unsafe c.pointee.remembered = try remembered.fill(arena).bound(
                to: Cairn__JournalMark.self)
        }
        return unsafe Native(c)
    }
}

/// The position through which a node's journal was durable.
package struct JournalMark: Message {
    /// The incarnation of the node's store.
    package var incarnation: UInt64
    /// A random ID of the node's process, which changes with each start.
    package var life: UInt64
    /// The sequence number of the last durable batch.
    package var sequence: UInt64

    package init(incarnation: UInt64, life: UInt64, sequence: UInt64) {
        self.incarnation = incarnation
        self.life = life
        self.sequence = sequence
    }

    package static let layout = unsafe Layout(cairn__journal_mark__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JournalMark.self)
        incarnation = unsafe c.pointee.incarnation
        life = unsafe c.pointee.life
        sequence = unsafe c.pointee.sequence
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__journal_mark__init, for: "JournalMark")
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.life = life
        unsafe c.pointee.sequence = sequence
        return unsafe Native(c)
    }
}

package enum HelloReplyAnswer: Equatable, Sendable {
    case accepted(Accepted)
    case refused(Refused)
}

/// The reply to Hello. No other frame is sent until a reply has accepted the connection.
package struct HelloReply: Message {
    package var answer: HelloReplyAnswer

    package init(answer: HelloReplyAnswer) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__hello_reply__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__HelloReply.self)
        switch unsafe c.pointee.answer_case.rawValue {
        case 1:
            answer = unsafe try .accepted(Accepted(Native(c.pointee.accepted)))
        case 2:
            answer = unsafe try .refused(Refused(Native(c.pointee.refused)))
        default: throw .missing(field: "HelloReply.answer")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__hello_reply__init, for: "HelloReply")
        switch answer {
        case .accepted(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 1)
            unsafe c.pointee.accepted = try value.fill(arena).bound(to: Cairn__Accepted.self)
        case .refused(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 2)
            unsafe c.pointee.refused = try value.fill(arena).bound(to: Cairn__Refused.self)
        }
        return unsafe Native(c)
    }
}

/// Accepts a connection. From the next frame on, both sides speak `version` and use the features
/// that both have named.
package struct Accepted: Message {
    /// The newest wire version that both sides support.
    package var version: UInt32
    /// The answering node.
    package var node: UInt64
    /// The incarnation of the answering node's store.
    package var incarnation: UInt64
    /// The answering node's software version. At most 64 bytes.
    package var software: String
    /// The answering node's own features. At most 64 items of at most 64 bytes.
    package var features: [String]
    /// How far the answering node's journal (its Raft log on disk) was durable when its process
    /// started.
    package var found: JournalMark?
    /// The position of the caller's journal, as last reported to the answering node.
    package var remembered: JournalMark?

    package init(
        version: UInt32, node: UInt64, incarnation: UInt64, software: String,
        features: [String] = [], found: JournalMark? = nil, remembered: JournalMark? = nil
    ) {
        self.version = version
        self.node = node
        self.incarnation = incarnation
        self.software = software
        self.features = features
        self.found = found
        self.remembered = remembered
    }

    package static let layout = unsafe Layout(cairn__accepted__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Accepted.self)
        version = unsafe c.pointee.version
        node = unsafe c.pointee.node
        incarnation = unsafe c.pointee.incarnation
        software = unsafe try readText(c.pointee.software, max: 64, "Accepted.software")
        features = unsafe try readList(
            c.pointee.features, count: c.pointee.n_features, max: 64, "Accepted.features"
        ) { item throws(SchemaError) in unsafe try readText(item, max: 64, "Accepted.features") }
        found = unsafe try c.pointee.found != nil ? JournalMark(Native(c.pointee.found)) : nil
        remembered =
            unsafe try c.pointee.remembered != nil ? JournalMark(Native(c.pointee.remembered)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__accepted__init, for: "Accepted")
        unsafe c.pointee.version = version
        unsafe c.pointee.node = node
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.software = try arena.text(software, max: 64, "Accepted.software")
        unsafe (c.pointee.features, c.pointee.n_features) = try arena.list(
            features, max: 64, "Accepted.features"
        ) { item throws(SchemaError) in unsafe try arena.text(item, max: 64, "Accepted.features") }
        if let found {
            unsafe c.pointee.found = try found.fill(arena).bound(to: Cairn__JournalMark.self)
        }
        if let remembered {
            unsafe c.pointee.remembered = try remembered.fill(arena).bound(
                to: Cairn__JournalMark.self)
        }
        return unsafe Native(c)
    }
}

/// Refuses a connection. The answering node closes the connection after this message.
package struct Refused: Message {
    package var reason: Refusal
    /// The reason in words, with the values that explain it. At most 1 KiB.
    package var message: String
    /// The oldest wire version that the answering node supports.
    package var versionMin: UInt32
    /// The newest wire version that the answering node supports.
    package var versionMax: UInt32

    package init(reason: Refusal, message: String, versionMin: UInt32, versionMax: UInt32) {
        self.reason = reason
        self.message = message
        self.versionMin = versionMin
        self.versionMax = versionMax
    }

    package static let layout = unsafe Layout(cairn__refused__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Refused.self)
        reason = unsafe try readValue(c.pointee.reason.rawValue, "Refused.reason")
        message = unsafe try readText(c.pointee.message, max: 1024, "Refused.message")
        versionMin = unsafe c.pointee.version_min
        versionMax = unsafe c.pointee.version_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__refused__init, for: "Refused")
        unsafe c.pointee.reason = Cairn__Refusal(rawValue: reason.rawValue)
        unsafe c.pointee.message = try arena.text(message, max: 1024, "Refused.message")
        unsafe c.pointee.version_min = versionMin
        unsafe c.pointee.version_max = versionMax
        return unsafe Native(c)
    }
}
