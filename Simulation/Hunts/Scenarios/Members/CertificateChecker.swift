internal import Cluster
internal import Raft
internal import VirtualWorld
internal import World

/// The certificates of a cluster's nodes, which last only seconds. Nodes with the CA key sign
/// certificates for themselves and for the other nodes.
///
/// A certificate may expire only while its node can't reach any signer.
final class CertificateChecker {
    private struct CertificateHolder {
        var renewal: CertificateRenewalScheduler
        var life: Int
        /// The time since which the node has been running and able to reach a signer.
        var reachedSince: Instant?
    }

    private unowned let cluster: SimulatedCluster
    private var holders: [NodeID: CertificateHolder] = [:]
    private(set) var renewalCount = 0
    private(set) var flaw: String?

    private static let life = Duration.seconds(9)
    private static let leeway = Duration.seconds(1)
    /// How long a certificate renewal may take: one second between attempts, and a tenth of a
    /// second between checks.
    private static let patience = Duration.milliseconds(1_500)

    init(_ cluster: SimulatedCluster) { self.cluster = cluster }

    /// Renews and checks a node's certificate. Call this for each running node, ten times a second.
    func look(at node: SimulatedCluster.Node) {
        let clock = node.machine.clock
        var holder =
            holders[node.id]
            ?? CertificateHolder(
                renewal: CertificateRenewalScheduler(Self.sign(by: node)), life: node.life)
        defer { holders[node.id] = holder }
        if holder.life != node.life {
            // The node has restarted, so it has its certificate but has forgotten its renewal
            // schedule.
            holder = CertificateHolder(
                renewal: CertificateRenewalScheduler(holder.renewal.age), life: node.life)
        }
        let signer = cluster.nodes.first { canSign($0, for: node) }
        holder.reachedSince = signer == nil ? nil : holder.reachedSince ?? clock.now()
        if let since = holder.reachedSince, clock.now() - since > Self.patience,
            !holder.renewal.age.isGood(at: clock.wallTime())
        {
            flaw = flaw ?? "the certificate of \(node.machine.name) has expired"
        }
        if holder.renewal.begins(at: clock.now(), clock.wallTime()), let signer {
            holder.renewal.age = Self.sign(by: signer)
            renewalCount += 1
        }
    }

    private func canSign(_ signer: SimulatedCluster.Node, for node: SimulatedCluster.Node) -> Bool {
        guard signer.id.rawValue % 3 == 1, signer.host != nil else { return false }
        let network = cluster.network
        return signer === node
            || !network.isCut(from: node.machine, to: signer.machine)
                && !network.isCut(from: signer.machine, to: node.machine)
    }

    private static func sign(by node: SimulatedCluster.Node) -> CertificateRenewalTimes {
        let date = node.machine.clock.wallTime().nanosecondsSince1970
        return CertificateRenewalTimes(
            from: WallTime(nanosecondsSince1970: date - leeway.nanoseconds),
            to: WallTime(nanosecondsSince1970: date + life.nanoseconds), leeway: leeway)
    }
}
