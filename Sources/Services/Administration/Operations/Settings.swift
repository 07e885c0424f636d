package import APIModel
internal import Cluster
package import Control
internal import Identity
package import Schema

// The cluster's settings.
extension Administration {
    static let settingOperations: [any AdminOperation.Type] = [
        API.ListSettings.self, API.SetSetting.self, API.ResetSetting.self,
        API.UpdateClusterPolicy.self,
    ]
}

extension API.ListSettings: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.Setting> {
        let settings = try await request.control.settings().settings.compactMap { item in
            SettingDefinition.named(item.name).map { setting in
                API.Setting {
                    ($0.name, $0.summary) = (item.name, setting.summary)
                    ($0.value, $0.defaultValue) = (
                        setting.text(item.value), setting.text(setting.defaultValue)
                    )
                    $0.revision = Int(clamping: item.row?.revision ?? 0)
                }
            }
        }
        return API.ResultPage(settings, total: settings.count)
    }
}

extension API.SetSetting: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        let setting = try SettingDefinition(named: name)
        if let noun = setting.setBy {
            throw ServiceError.badField("\(name) must be set with `cairn admin \(noun) set`")
        }
        return try await request.set(setting, to: setting.value(value), ifRevision: revision)
    }
}

extension API.ResetSetting: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.set(SettingDefinition(named: name), to: nil, ifRevision: revision)
    }
}

extension API.UpdateClusterPolicy: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        func flag(_ value: Bool??) -> SettingValue?? {
            value.map { $0.map { SettingValue(flag: $0) } }
        }
        func time(_ seconds: Int??) -> SettingValue?? {
            seconds.map {
                $0.map { SettingValue(number: UInt64(UInt32(clamping: $0)) * 1_000_000_000) }
            }
        }
        let all: [(SettingDefinition, SettingValue??)] = [
            (Setting.linksAllowed.definition, flag(policy.allowsLinks)),
            (Setting.linkAgeMax.definition, time(policy.linkAgeMax)),
            (Setting.linksNeedPassword.definition, flag(policy.linksNeedPassword)),
            (Setting.membersOnly.definition, flag(policy.isMembersOnly)),
            (Setting.trashTime.definition, time(policy.trashTime)),
            (Setting.versionTime.definition, time(policy.versionTime)),
        ]
        // Several settings can't be changed atomically.
        let changes = all.compactMap { setting, value in value.map { (setting, $0) } }
        guard changes.count == 1, case let (setting, value) = changes[0] else {
            throw ServiceError.badField("name exactly one setting to change")
        }
        guard value.map({ setting.admits($0) && $0.number != 0 }) ?? true else {
            throw ServiceError.badField("\(setting.name) must be between a second and 100 years")
        }
        return try await request.set(setting, to: value)
    }
}

extension AdminRequest {
    /// Changes several settings, one after the other.
    package func set(_ texts: [(Setting<String>, String?)]) async throws -> API.NoContent {
        for (number, (setting, text)) in texts.enumerated() {
            try await part(number).set(setting.definition, to: text.map { SettingValue(text: $0) })
        }
        return API.NoContent()
    }

    /// Changes a setting. Nil restores its default.
    @discardableResult
    package func set(_ setting: SettingDefinition, to value: SettingValue?, ifRevision: Int? = nil)
        async throws -> API.NoContent
    {
        let (name, revision) = (setting.name, ifRevision.map { UInt64($0) })
        // Only the command knows the nodes well enough to check what the cluster would survive.
        guard name != Setting.replicaCount.name else {
            throw ServiceError.badField("\(name) must be set with `cairn admin settings set`")
        }
        if let text = value?.text, let format = setting.format,
            let problem = administration.formatProblem(text, format)
        {
            throw ServiceError.badField("\(name) \(problem)")
        }
        return try await change {
            if [Setting.ssoRequired.name, Setting.ssoLocalAdministrator.name].contains(name) {
                var settings = try await control.settings()
                settings.settings.insert(
                    SettingInfo(name: name, value: value ?? setting.defaultValue), at: 0)
                _ = try await localAdministrator(under: settings)
            }
            guard let value else {
                return .resetSetting(ResetSetting(name: name, revision: revision))
            }
            return .putSetting(PutSetting(name: name, value: value, revision: revision))
        }
    }
}
