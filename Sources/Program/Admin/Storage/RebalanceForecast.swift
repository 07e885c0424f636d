internal import Cluster
internal import CommandLine
internal import Control
internal import Placement
internal import Schema

/// Forecasts, for dry runs, how much data a change of the storage nodes would copy.
struct RebalanceForecast {
    /// Returns nil if the change moves no data.
    static func forecast(
        _ cluster: ClusterConnection, in region: UInt32?,
        _ change: (inout [Placement.PlacementMember]) -> Void
    ) async throws -> String? {
        guard try await !cluster.regions().wasRemoved(region),
            case .placement(let placement) = try await cluster.control(
                .placement(PlacementQuery(region: region))),
            let row = placement.next ?? placement.current,
            let before = row.replicaTable
        else { return nil }
        var members = before.members
        change(&members)
        guard members != before.members, !members.isEmpty else { return nil }
        let after = PlacementTable(for: members, after: before)
        var gains: [UInt64: Int] = [:]
        for partition in 0..<PlacementTable.partitionCount {
            let owners = before.owners(of: partition)
            for owner in after.owners(of: partition) where !owners.contains(owner) {
                gains[owner, default: 0] += 1
            }
        }
        guard let most = gains.max(by: { ($0.value, $1.key) < ($1.value, $0.key) }) else {
            return nil
        }
        let look = try await ClusterStatus.take(cluster)
        let held = look.nodes.filter { $0.node.row.region == region }
            .reduce(0) { $0 + ($1.report?.storage?.byteCount ?? 0) }
        let copyCount = PlacementTable.partitionCount * before.copyCount
        let byteCountEach = Double(held) / Double(copyCount)
        let count = gains.values.reduce(0, +)
        let byteCountMost = byteCountEach * Double(most.value)
        let rates = try await repairRates(cluster)
        let quiet = approximateDuration(byteCountMost / rates.quiet)
        let busy = approximateDuration(byteCountMost / rates.busy)
        return
            "copy about \(shortByteCount(Int(byteCountEach * Double(count)))) of chunks to other "
            + "nodes, \(100 * most.value / count)% of it to node \(most.key), which takes "
            + "\(quiet)"
            + (busy == quiet ? "" : ", or \(busy) under user load")
    }

    /// The repair rate of each node, in bytes per second.
    static func repairRates(_ cluster: ClusterConnection) async throws -> (
        quiet: Double, busy: Double
    ) {
        let settings = try await cluster.settings()
        let quiet = Double(settings[.repairRate])
        return (quiet, min(quiet, Double(settings[.repairRateBusy])))
    }
}

/// Formats an estimated duration for display.
func approximateDuration(_ seconds: Double) -> String {
    let minutes = Int((seconds / 60).rounded(.up))
    if minutes <= 1 { return "a minute at most" }
    return minutes < 120 ? "about \(minutes) minutes" : "about \((minutes + 30) / 60) hours"
}
