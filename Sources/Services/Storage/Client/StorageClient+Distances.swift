// How far away the other nodes are.
extension StorageClient {
    enum Distance: Int {
        case own, sameZone, otherZone, otherSite, silent
    }

    /// A zone with a longer round trip is in another site, and not in another rack.
    private static let siteRoundTripMin = Duration.milliseconds(10)
    /// A round trip is the shortest of the latest samples, because load only lengthens them.
    private static let sampleCounts = 3...12

    /// A node without an address was removed from the cluster.
    func isMember(_ node: UInt64) -> Bool { node == own || view?.addresses[node] != nil }

    func isSilent(_ node: UInt64) -> Bool { silentNodes.contains(node) }

    func isInOwnZone(_ node: UInt64) -> Bool {
        node == own || view?.zones[own] != nil && view?.zones[own] == view?.zones[node]
    }

    func distance(to node: UInt64) -> Distance {
        if node == own { return .own }
        if isSilent(node) { return .silent }
        if isInOwnZone(node) { return .sameZone }
        return isInOtherSite(node) ? .otherSite : .otherZone
    }

    func isInOtherSite(_ node: UInt64) -> Bool {
        !isInOwnZone(node) && roundTrip(to: node) ?? .zero > Self.siteRoundTripMin
    }

    /// Nodes at the same distance keep their order.
    func nearestFirst(_ nodes: [UInt64]) -> [UInt64] {
        nodes.sorted { distance(to: $0).rawValue < distance(to: $1).rawValue }
    }

    func noteRoundTrip(_ time: Duration, to node: UInt64) {
        guard view?.zones[node] != nil else { return }
        roundTrips[node] =
            (roundTrips[node] ?? []).suffix(Self.sampleCounts.upperBound - 1) + [time]
    }

    private func roundTrip(to node: UInt64) -> Duration? {
        roundTrips[node].flatMap { Self.sampleCounts.contains($0.count) ? $0.min() : nil }
    }

    /// The shortest round trip to each other zone that answers, as `diskFailures` has measured it.
    package var zoneRoundTrips: [String: Duration] {
        var times: [String: Duration] = [:]
        for (node, zone) in view?.zones ?? [:] where !isInOwnZone(node) && !isSilent(node) {
            if let time = roundTrip(to: node) { times[zone] = min(time, times[zone] ?? time) }
        }
        return times
    }
}
