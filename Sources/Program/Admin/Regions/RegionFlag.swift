internal import Cluster
package import CommandLine
internal import Control
package import Schema

/// The flag that names the region which a command concerns.
enum RegionFlag {
    private static let help = "A region from `cairn admin region list`, instead of the default one."
    static let key = Key(optional: "region", .string, help: help, reach: .flag)
    /// The flag's name in commands whose `--region` is the region of an S3 store.
    static let dataKey = Key(optional: "data-region", .string, help: help, reach: .flag)

    /// The region's number, or nil for the default region.
    static func region(
        _ settings: Settings, _ cluster: ClusterConnection, key: Key<String?> = key
    ) async throws -> UInt32? {
        guard let name = settings[key] else { return nil }
        return try await cluster.regions().region(named: name)
    }

    /// Refuses an S3 `--region` that was probably meant as `--data-region`. The command would send
    /// the default region's data to the other region's store.
    static func requireUnambiguous(_ settings: Settings, _ cluster: ClusterConnection) async throws
    {
        guard settings[dataKey] == nil, case .flag = settings.source(of: ArchiveFlags.region) else {
            return
        }
        let name = settings[ArchiveFlags.region].lowercased()
        guard try await cluster.regions().regions.contains(where: { $0.name == name }) else {
            return
        }
        throw UsageError(
            description: "--region is the region of an S3 store; choose the drives with "
                + "--data-region \(name) or --data-region \(RegionTable.defaultName)")
    }

    /// Warns that a command leaves out other regions' drives, unless the operator has named a region.
    static func noteOtherRegions(_ settings: Settings, _ cluster: ClusterConnection) async throws {
        guard settings[dataKey] == nil else { return }
        for region in try await cluster.regions().regions where region.isReady {
            Terminal.say(
                "\(settings.command): warning: this leaves out region \(region.name), which needs "
                    + "--data-region \(region.name)\n")
        }
    }
}

extension Settings {
    /// Warns that a backup lacks the drives of the other regions in its `table`.
    package func noteRegions(_ table: RegionTable, missingFrom manifest: BackupManifest) {
        let others = table.numbers.filter { $0 != manifest.region && table[$0]?.isReady != false }
        guard !others.isEmpty else { return }
        let names = others.map { table.name(of: $0) }.joined(separator: ", ")
        Terminal.say(
            "\(command): warning: this backup has only the drives of region "
                + "\(table.name(of: manifest.region)), and none of: \(names). It restores as a separate "
                + "cluster, where the other regions' drives are empty and their users are disabled.\n"
        )
    }
}
