internal import KeyValue
package import Schema

// The settings that make up the cluster's policy. A team can tighten each of them for its drive.
extension Setting {
    private static let oneDay: UInt64 = 86_400 * 1_000_000_000

    static let linkAgeMax = Setting(
        PolicyKind.linkAge.settingName,
        .duration(0...PolicyKind.linkAge.limits.upperBound, default: 0),
        "How long a link works after its creation; 0 for no limit.")
    static let linksNeedPassword = Setting(
        PolicyKind.linkPassword.settingName, .flag(default: false),
        "Whether only links with a password work.")
    static let membersOnly = Setting(
        PolicyKind.membersOnly.settingName, .flag(default: false),
        "Whether only a team's members have access to the files of its drive.")
    static let trashTime = Setting(
        PolicyKind.trashTime.settingName,
        .duration(PolicyKind.trashTime.limits, default: 30 * oneDay),
        "How long the trash keeps an item.")
    static let versionTime = Setting(
        PolicyKind.versionTime.settingName,
        .duration(PolicyKind.versionTime.limits, default: 365 * oneDay),
        "How long a version is kept after a newer one has replaced it.")

    fileprivate static let policies: [(PolicyKind, Setting)] = [
        (.noLinks, linksAllowed), (.linkAge, linkAgeMax), (.linkPassword, linksNeedPassword),
        (.membersOnly, membersOnly), (.trashTime, trashTime), (.versionTime, versionTime),
    ]
}

extension DrivePolicy {
    /// Makes a rule of each setting that differs from its default.
    fileprivate init<Thrown>(settings value: (Setting) throws(Thrown) -> SettingValue)
        throws(Thrown)
    {
        self.init()
        for (kind, setting) in Setting.policies {
            let value = try value(setting)
            if value != setting.defaultValue { self[kind] = value.number ?? 0 }
        }
    }
}

extension SettingsAnswer {
    package var policy: DrivePolicy { DrivePolicy(settings: { self[$0] }) }
}

extension Transaction {
    /// Returns nil while all policies have their defaults.
    func drivePolicy() throws(Failure) -> DrivePolicy? {
        let policy = try DrivePolicy(settings: value(of:))
        return policy.rules.isEmpty ? nil : policy
    }
}
