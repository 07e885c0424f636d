internal import Raft
internal import Schema

/// The format versions that a release supports, on disk and between nodes: from `min` to `max`.
///
/// A release gets the next version if it writes or sends anything that the previous release doesn't
/// understand. If it also supports the previous version, a cluster can be upgraded node by node.
///
/// 1. A cluster runs at one version, which the control group stores. Every node supports that
///    version, and it never decreases.
/// 2. No feature of a later version is written to a log or sent to a peer. A node's view of the
///    cluster's version may be stale, but is never too high.
/// 3. A node whose release does not support the cluster's version exits with an error. Each log
///    entry names the version at which it was written, so a node that was down during the upgrade
///    finds out as well.
package struct FormatVersions: Hashable, Sendable, CustomStringConvertible {
    package var min: UInt32
    package var max: UInt32

    /// The versions that this release supports.
    package static let program = FormatVersions(FormatVersion.current...FormatVersion.current)

    package init(_ versions: ClosedRange<UInt32>) {
        min = versions.lowerBound
        max = versions.upperBound
    }

    package var description: String {
        min == max ? "format version \(max)" : "format versions \(min) to \(max)"
    }

    /// The highest version that all `nodes` support. Nil if there is none, or if `nodes` is empty.
    package static func agreed(by nodes: [FormatVersions]) -> UInt32? {
        guard let max = nodes.map(\.max).min(), nodes.allSatisfy({ $0.min <= max }) else {
            return nil
        }
        return max
    }

    /// The error message for two nodes without a common version. It says which node to upgrade.
    static func mismatch(
        _ one: NodeID, _ ones: FormatVersions, _ other: NodeID, _ others: FormatVersions
    ) -> String {
        let (old, new, needed) =
            ones.max < others.min ? (one, other, others.min) : (other, one, ones.min)
        return "node \(one) supports \(ones), and node \(other) \(others): they can't work "
            + "together; start node \(old) with a release that supports format version \(needed), "
            + "or node \(new) with an older one if node \(old) supports the cluster's version"
    }

    /// The error message for an unsupported cluster version (invariant 3). Nil if this release
    /// supports the version.
    package func refusal(ofClusterAt version: UInt32) -> String? {
        guard version < min || version > max else { return nil }
        return version > max
            ? "the cluster is at format version \(version), but this release supports \(max) at "
                + "most: start the node with the release that it ran before, or a newer one"
            : "the cluster is at format version \(version), but this release supports none before "
                + "\(min): get its files out with the build that wrote them"
    }
}

/// A log entry has a later format version than this release supports (invariant 3).
struct EntryTooNew: Error, CustomStringConvertible {
    let version: UInt8
    let versionMax: UInt32

    var description: String {
        "a log entry has format version \(version), but this release supports \(versionMax) "
            + "at most: start the node with a newer release"
    }
}

extension ReplicaHost {
    /// The format versions that are offered to peers. Versions below the cluster's current one are
    /// left out.
    var versionsNow: FormatVersions {
        FormatVersions(Swift.max(versions.min, clusterVersion)...versions.max)
    }

    /// The format version that new log entries carry (invariant 3).
    var entryVersion: UInt8 { UInt8(clamping: clusterVersion) }

    /// Updates the cluster's format version from the control group. Calls may be late or repeated.
    package func setClusterVersion(at version: UInt32) {
        guard version > clusterVersion else { return }
        if let refusal = versions.refusal(ofClusterAt: version) { return fail(.tooOld, refusal) }
        clusterVersion = version
    }
}
