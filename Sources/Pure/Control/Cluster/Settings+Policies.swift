internal import Schema

// The settings that make up the cluster's policy. A team can tighten each of them for its drive.
private let policies: [(PolicyKind, SettingDefinition)] = [
    (.noLinks, Setting.linksAllowed.definition), (.linkAge, Setting.linkAgeMax.definition),
    (.linkPassword, Setting.linksNeedPassword.definition),
    (.membersOnly, Setting.membersOnly.definition), (.trashTime, Setting.trashTime.definition),
    (.versionTime, Setting.versionTime.definition),
]

extension Transaction {
    /// Makes a rule of each setting that differs from its default. Returns nil if none does.
    func drivePolicy() throws(Failure) -> DrivePolicy? {
        var policy = DrivePolicy()
        for (kind, setting) in policies {
            let value = try storedValue(of: setting)
            if value != setting.defaultValue { policy[kind] = value.number ?? 0 }
        }
        return policy.rules.isEmpty ? nil : policy
    }
}
