internal import Backup
internal import Cluster
internal import CommandLine
internal import JSON
internal import Schema

extension ClusterStatus {
    /// Whether a reachable node encrypts its data folder.
    var isEncrypted: Bool { nodes.contains { $0.report?.encryption != nil } }

    /// Empty for a plain cluster.
    var encryptionLines: [String] {
        guard isEncrypted else { return [] }
        if nodes.allSatisfy({ $0.encryptionState == "encrypted" }) {
            return ["Encryption at rest: all nodes are encrypted."]
        }
        let states = nodes.map { node in
            let left = node.report?.encryption.flatMap {
                $0.isConverting ? " (\(shortByteCount($0.byteCountLeft)) left)" : nil
            }
            return "node \(node.number) \(node.encryptionState ?? "unknown")\(left ?? "")"
        }
        return ["Encryption at rest: \(states.joined(separator: ", "))."]
    }

    var encryptionAdvice: [String] {
        var advice: [String] = []
        let plain = nodes.filter { $0.encryptionState == "plain" }.map(\.number)
        if isEncrypted, !plain.isEmpty {
            advice.append(
                "nodes \(plain) are not encrypted, so their disks reveal the same data: restart "
                    + "them one by one with --key-file or --key-command")
        }
        if isEncrypted, backups?.row.destination?.isEncrypted == false {
            advice.append(
                "the backups are not encrypted, so they reveal the same data: start a new archive "
                    + "with `cairn admin backup schedule set --new --key-file FILE`")
        }
        let exposed = nodes.filter { $0.report?.encryption?.isKeyBesideData == true }.map(\.number)
        if !exposed.isEmpty {
            advice.append(
                "nodes \(exposed) have their key file on the same device as their data, so a thief "
                    + "gets both: move the key to another device")
        }
        return advice
    }
}

extension ClusterConnection {
    /// Whether a reachable node encrypts its data folder.
    func isEncrypted() async throws -> Bool {
        let members = try await nodes().filter { $0.row.state != .removed }
        return await withTaskGroup(of: Bool.self) { tasks in
            for node in members {
                tasks.addTask { await ClusterStatus.look(at: node, self).report?.encryption != nil }
            }
            return await tasks.contains(true)
        }
    }
}

extension ClusterStatus.Node {
    /// Nil if the node is unreachable.
    fileprivate var encryptionState: String? {
        report.map { $0.encryption.map { $0.isConverting ? "converting" : "encrypted" } ?? "plain" }
    }

    var encryptionJSON: JSONValue.Content {
        guard let encryptionState else { return .null }
        return object([
            ("state", .string(encryptionState)),
            ("bytes_left", JSON.number(report?.encryption?.byteCountLeft ?? 0)),
            ("key_beside_data", .boolean(report?.encryption?.isKeyBesideData == true)),
        ]).content
    }
}
