internal import Assembly
internal import JSON
package import Replication

extension DataFolder {
    /// Throws if a node or a standby has written the folder in another format. This only reads, and
    /// needs no key. A missing or damaged file is left to its own reader.
    package static func requireFormat(of path: String, among versions: FormatVersions = .program)
        throws
    {
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 16)
        for name in ["node.json", StandbyStatus.fileName] {
            guard let text = try? SpareCopies(in: path).text(of: name),
                let json = try? JSONValue(parsing: Array(text.utf8), limits: limits)
            else { continue }
            let found = json["clusterVersion"]?.integer
            if let found, versions.min <= found, found <= versions.max { return }
            throw UnusableFolder.otherFormat(path, found: found, supported: versions)
        }
    }
}
