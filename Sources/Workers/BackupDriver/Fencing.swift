internal import Backup
package import Cluster
internal import Control
internal import Schema

extension ControlCommandClient {
    /// Runs a backup. If it finds that a standby was promoted, makes the cluster read-only before
    /// the error is passed on.
    package func fencingIfPromoted<Value>(_ backUp: () async throws -> Value) async throws -> Value
    {
        do { return try await backUp() } catch let promotion as StandbyPromoted {
            do { try await fence(because: promotion.reason) } catch {
                throw FencingFailed(
                    description:
                        "\(promotion.reason), but this cluster could not be made read-only "
                        + "(\(error)); stop its nodes")
            }
            throw promotion
        }
    }

    private func fence(because reason: String) async throws {
        // Every scheduled backup gets here, and each change of a setting is audited.
        if try await settings()[.readOnlyReason] == reason { return }
        let put = PutSetting(name: Setting.readOnlyReason.name, value: SettingValue(text: reason))
        try await command(.putSetting(put), origin: "a backup")
    }
}

private struct FencingFailed: Error, CustomStringConvertible {
    let description: String
}
