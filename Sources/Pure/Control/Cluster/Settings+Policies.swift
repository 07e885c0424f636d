package import Schema

// The settings that make up the cluster's policy. A team can tighten each of them for its drive.
private let policies: [(PolicyKind, SettingDefinition)] = [
    (.noLinks, Setting.linksAllowed.definition), (.linkAge, Setting.linkAgeMax.definition),
    (.linkPassword, Setting.linksNeedPassword.definition),
    (.membersOnly, Setting.membersOnly.definition), (.trashTime, Setting.trashTime.definition),
    (.versionTime, Setting.versionTime.definition),
]

extension DrivePolicy {
    /// Makes a rule of each setting that differs from its default.
    fileprivate init<Thrown>(settings value: (SettingDefinition) throws(Thrown) -> SettingValue)
        throws(Thrown)
    {
        self.init()
        for (kind, setting) in policies {
            let value = try value(setting)
            if value != setting.defaultValue { self[kind] = value.number ?? 0 }
        }
    }
}

extension SettingsAnswer {
    package var policy: DrivePolicy { DrivePolicy(settings: value(of:)) }
}

extension Transaction {
    /// Returns nil while all policies have their defaults.
    func drivePolicy() throws(Failure) -> DrivePolicy? {
        let policy = try DrivePolicy(settings: storedValue(of:))
        return policy.rules.isEmpty ? nil : policy
    }
}
