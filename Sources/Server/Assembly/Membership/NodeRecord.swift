internal import Cluster
internal import JSON
package import Journal
package import Raft
package import Replication
package import Schema
package import World

/// A node's identity, stored in `node.json` in its data folder. The file is written last, so it
/// marks the folder as complete.
package struct NodeRecord: Equatable, Sendable {
    package var cluster: ClusterID
    package var node: NodeID
    package var incarnation: Incarnation
    package var store: StoreID
    /// Whether the cluster was created on this node, which therefore has the first replicas.
    package var isFounder: Bool
    /// Whether the node has run before. If so, a missing file was lost, rather than not yet
    /// created.
    package var hasStarted: Bool
    /// Whether the node was removed from its cluster, and so must no longer serve.
    package var isRemoved = false
    /// Whether the data folder is encrypted.
    package var isEncrypted = false
    /// The cluster's format version, as this node last learned it.
    package var clusterVersion = FormatVersions.program.min
    /// How many upgrades of this node were rolled back.
    package var rollbackCount = 0
    /// The highest assigned node number; see `ReplicaHost.nodeLast`. Always written together with
    /// the matching `peers`.
    package var nodeLast: NodeID
    /// The last known addresses of the other nodes.
    package var peers: [NodeID: Endpoint]
    /// The other nodes' addresses for clients. This node needs them when its peers have dropped it.
    package var clientAddresses: [NodeID: Endpoint] = [:]
    /// The node's incarnations on disks that went missing, oldest first. They are kept until the
    /// node takes part in a group again, because the disks may only be unmounted.
    package var former: [FormerStore] = []

    package struct FormerStore: Equatable, Sendable {
        package var incarnation: Incarnation
        package var store: StoreID
        package var isFounder: Bool

        package init(incarnation: Incarnation, store: StoreID, isFounder: Bool) {
            self.incarnation = incarnation
            self.store = store
            self.isFounder = isFounder
        }
    }

    package init(
        cluster: ClusterID, node: NodeID, incarnation: Incarnation, store: StoreID,
        isFounder: Bool, peers: [NodeID: Endpoint] = [:]
    ) {
        self.cluster = cluster
        self.node = node
        self.incarnation = incarnation
        self.store = store
        self.isFounder = isFounder
        self.peers = peers
        nodeLast = max(node, peers.keys.max() ?? node)
        hasStarted = false
    }

    /// The record of a node that the cluster has just admitted.
    package init(
        _ joined: JoinAccepted, _ cluster: ClusterID, incarnation: Incarnation, store: StoreID
    ) {
        var peers: [NodeID: Endpoint] = [:]
        for node in joined.nodes { peers[NodeID(node.node)] = node.addresses.first?.endpoint }
        self.init(
            cluster: cluster, node: NodeID(joined.node), incarnation: incarnation, store: store,
            isFounder: false, peers: peers)
        for node in joined.nodes {
            clientAddresses[NodeID(node.node)] = node.addresses.dropFirst().first?.endpoint
        }
    }

    /// Gives the node a new incarnation and store, after its replicas were lost.
    package mutating func startAgain(as incarnation: Incarnation, store: StoreID) {
        former.append(
            FormerStore(incarnation: self.incarnation, store: self.store, isFounder: isFounder))
        (self.incarnation, self.store, hasStarted, isFounder) = (incarnation, store, false, false)
    }

    /// Updates addresses of peers, by node number. Ignores this node and unknown ones, so that all
    /// nodes can get the same list.
    package mutating func updatePeers(at addresses: [String: Endpoint]) throws(InvalidNodeNumber) {
        for (name, address) in addresses {
            guard let number = UInt64(name) else { throw InvalidNodeNumber(name: name) }
            if peers[NodeID(number)] != nil { peers[NodeID(number)] = address }
        }
    }

    package struct InvalidNodeNumber: Error, CustomStringConvertible {
        let name: String
        package var description: String {
            "--peers \(name): specify nodes by number, as in 2=10.0.0.2:7401"
        }
    }

    private static let version = 1
    /// Marks the record of an encrypted folder.
    private static let encryptedVersion = 2

    package var text: String {
        let value = object([
            "version": number(isEncrypted ? Self.encryptedVersion : Self.version),
            "cluster": .string(cluster.hex),
            "node": .string(node.description),
            "incarnation": .string(hexDigits(incarnation.rawValue)),
            "store": .string(hexDigits(store.high) + hexDigits(store.low)),
            "founder": .boolean(isFounder),
            "started": .boolean(hasStarted),
            "removed": .boolean(isRemoved),
            "clusterVersion": number(Int(clusterVersion)),
            "rollbacks": number(rollbackCount),
            "nodeLast": .string(nodeLast.description),
            "peers": addresses(peers),
            "clientAddresses": addresses(clientAddresses),
            "former": .array(
                former.map { former in
                    object([
                        "incarnation": .string(hexDigits(former.incarnation.rawValue)),
                        "store": .string(
                            hexDigits(former.store.high) + hexDigits(former.store.low)),
                        "founder": .boolean(former.isFounder),
                    ])
                }),
        ])
        return value.indentedText + "\n"
    }

    /// Parses the content of `node.json`, as `text` writes it. Returns nil for anything else.
    package init?(_ text: String) {
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 4)
        guard let value = try? JSONValue(parsing: Array(text.utf8), limits: limits),
            let version = value["version"]?.integer,
            version == Self.version || version == Self.encryptedVersion,
            let cluster = value["cluster"]?.string.flatMap(ClusterID.init(hex:)),
            let node = value["node"]?.string.flatMap({ UInt64($0) }),
            let incarnation = value["incarnation"]?.string.flatMap({ UInt64($0, radix: 16) }),
            let store = value["store"]?.string.flatMap(ClusterID.init(hex:)),
            let isFounder = value["founder"]?.boolean, let hasStarted = value["started"]?.boolean,
            let isRemoved = value["removed"]?.boolean, let peers = value["peers"]?.addresses,
            let clientAddresses = value["clientAddresses"]?.addresses,
            let clusterVersion = value["clusterVersion"]?.integer.flatMap({ UInt32(exactly: $0) }),
            let nodeLast = value["nodeLast"]?.string.flatMap({ UInt64($0) }),
            case .array(let items)? = value["former"]?.content
        else { return nil }
        self.init(
            cluster: cluster, node: NodeID(node), incarnation: Incarnation(incarnation),
            store: StoreID(high: store.high, low: store.low), isFounder: isFounder, peers: peers)
        self.hasStarted = hasStarted
        self.isRemoved = isRemoved
        isEncrypted = version == Self.encryptedVersion
        self.clusterVersion = clusterVersion
        rollbackCount = value["rollbacks"]?.integer ?? 0
        self.clientAddresses = clientAddresses
        self.nodeLast = NodeID(nodeLast)
        for item in items {
            guard
                let incarnation = item["incarnation"]?.string.flatMap({ UInt64($0, radix: 16) }),
                let store = item["store"]?.string.flatMap(ClusterID.init(hex:)),
                let isFounder = item["founder"]?.boolean
            else { return nil }
            former.append(
                FormerStore(
                    incarnation: Incarnation(incarnation),
                    store: StoreID(high: store.high, low: store.low), isFounder: isFounder))
        }
    }
}

extension ClusterID {
    /// The ID as 32 hexadecimal digits.
    package var hex: String { hexDigits(high) + hexDigits(low) }

    package init?(hex text: String) {
        guard text.utf8.count == 32, let high = UInt64(text.prefix(16), radix: 16),
            let low = UInt64(text.suffix(16), radix: 16)
        else { return nil }
        self.init(high: high, low: low)
    }
}

private func hexDigits(_ number: UInt64) -> String {
    let digits = String(number, radix: 16)
    return String(repeating: "0", count: 16 - digits.utf8.count) + digits
}

private func object(_ members: KeyValuePairs<String, JSONValue.Content>) -> JSONValue {
    JSONValue(.object(members.map { JSONMember($0.key, JSONValue($0.value)) }))
}

private func addresses(_ addresses: [NodeID: Endpoint]) -> JSONValue.Content {
    .object(
        addresses.sorted { $0.key < $1.key }.map { node, endpoint in
            JSONMember(
                node.description,
                object([
                    "host": .string(endpoint.host), "port": number(Int(endpoint.port)),
                ]))
        })
}

private func number(_ number: Int) -> JSONValue.Content { .number(JSONNumber(number)) }

extension JSONValue {
    fileprivate var addresses: [NodeID: Endpoint]? {
        guard case .object(let members) = content else { return nil }
        var addresses: [NodeID: Endpoint] = [:]
        for member in members {
            guard let node = UInt64(member.name), let host = member.value["host"]?.string,
                let port = member.value["port"]?.integer.flatMap({ UInt16(exactly: $0) })
            else { return nil }
            addresses[NodeID(node)] = Endpoint(host: host, port: port)
        }
        return addresses
    }
}

extension ClusterID {
    package init(_ bytes: FixedBytes<16>) {
        func word(_ start: Int) -> UInt64 {
            (start..<(start + 8)).reduce(0) { $0 << 8 | UInt64(bytes[$1]) }
        }
        self.init(high: word(0), low: word(8))
    }

    package var bytes16: FixedBytes<16> {
        FixedBytes { place in
            UInt8(truncatingIfNeeded: (place < 8 ? high : low) >> UInt64(56 - 8 * (place % 8)))
        }
    }

    /// The name in the certificate of one of the cluster's nodes.
    package func peerName(of node: NodeID) -> PeerName { PeerName("cairn://\(hex)/node/\(node)") }
}
