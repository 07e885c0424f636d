package import Schema

// The administration of the cluster's policies.
extension Authenticator {
    /// Stores a rule in its setting. A rule can open links or delete data in every drive, so this
    /// needs a recent login.
    package func setClusterPolicy(
        _ rule: SetPolicy, for caller: Caller
    ) async throws {
        try caller.requireAdministrator()
        _ = try await command(from: .administrator(caller), request: caller.request) {
            let name = rule.kind.settingName
            guard let limit = rule.limit else { return .resetSetting(ResetSetting(name: name)) }
            let value =
                switch rule.kind {
                case .noLinks: SettingValue(flag: false)
                case .linkPassword, .membersOnly: SettingValue(flag: true)
                case .linkAge, .trashTime, .versionTime: SettingValue(number: limit)
                }
            return .putSetting(PutSetting(name: name, value: value))
        }
    }
}
