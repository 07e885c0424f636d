internal import Cluster
internal import CommandLine
internal import Control
internal import Schema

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

    /// Warns that a backup leaves out other regions, unless the operator has named a region.
    static func noteOtherRegions(_ settings: Settings, _ cluster: ClusterConnection) async throws {
        guard settings[dataKey] == nil else { return }
        for region in try await cluster.regions().regions {
            Terminal.say(
                "\(settings.command): warning: this leaves out region \(region.name); back it up "
                    + "with --data-region \(region.name)\n")
        }
    }
}
