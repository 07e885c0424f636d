internal import KeyValue
internal import Schema

// The cluster as a whole: its creation, key, format version and settings.
//
// 1. The version never decreases, and every node that was not removed supports it.
// 2. The key never changes, not even in a restore, and no audit row mentions it.
extension Transaction {
    /// Creates the cluster, which must not exist yet.
    func initCluster(_ initial: InitCluster) throws(Failure) -> ControlAnswer {
        let identity = try checked(initial.node)
        guard identity.roles.metadata else { throw refusal(.roleMissing) }
        guard identity.certificate != nil else { throw refusal(.noCertificate) }
        let node = try add(identity, state: .active, token: nil)
        let members = [ShardMember(node: node, role: .voter)]
        for slotCount in [0, ControlLimits.slotCount] {
            try putNew(
                ShardRow(
                    state: .serving, members: members, slotCount: slotCount, revision: revision))
        }
        try put(SlotTable(allIn: 1))
        return try record(.clusterMade, node, name: identity.name)
    }

    /// Stores the cluster's secret key unless it has one already: the key never changes (invariant
    /// 2).
    func createClusterKey(_ create: CreateClusterKey) throws(Failure) -> ControlAnswer {
        if try bytes(at: ControlKeys.clusterKey) == nil {
            try put(ClusterKeyRow(key: create.key), at: ControlKeys.clusterKey)
        }
        return ControlAnswer()
    }

    /// Raises the format version if all nodes support it (invariant 1).
    func raiseVersion(_ raise: RaiseVersion) throws(Failure) -> ControlAnswer {
        if raise.version == cluster.formatVersion { return ControlAnswer() }
        guard raise.version > cluster.formatVersion else {
            throw refusal(
                .versionFalls, value: UInt64(raise.version), limit: UInt64(cluster.formatVersion))
        }
        try forEach(in: .node) { (number, node: ClusterNodeRow) throws(Failure) in
            guard node.state != .removed else { return }
            try requireSupportsVersion(raise.version, number, node.versionMin, node.versionMax)
        }
        cluster.formatVersion = raise.version
        return try record(.versionRaised, value: UInt64(raise.version))
    }

    func requireSupportsVersion(
        _ version: UInt32, _ node: UInt64?, _ min: UInt32, _ max: UInt32
    ) throws(Failure) {
        guard min <= version, version <= max else {
            throw refusal(
                .versionUnsupported, node, value: UInt64(version),
                limit: UInt64(version < min ? min : max))
        }
    }

    // MARK: Settings

    func putSetting(_ put: PutSetting) throws(Failure) -> ControlAnswer {
        let setting = try setting(put.name)
        let before = try row(SettingRow.self, at: ControlKeys.setting(put.name))
        try check(put.revision, against: before?.revision ?? 0, name: put.name)
        guard setting.admits(put.value) else { throw refusal(.settingMalformed, name: put.name) }
        // The hold counts from this time, so setting it again must not release the held files.
        let isKept = setting.name == Setting.scanMode.name && before?.value == put.value
        let set = isKept ? before?.set ?? time : time
        try self.put(
            SettingRow(value: put.value, setBy: actor, set: set, revision: revision),
            at: ControlKeys.setting(put.name))
        return try record(.settingSet, name: put.name, value: put.value.number)
    }

    func resetSetting(_ reset: ResetSetting) throws(Failure) -> ControlAnswer {
        _ = try setting(reset.name)
        let before = try row(SettingRow.self, at: ControlKeys.setting(reset.name))
        try check(reset.revision, against: before?.revision ?? 0, name: reset.name)
        guard before != nil else { return ControlAnswer() }
        remove(ControlKeys.setting(reset.name))
        return try record(.settingReset, name: reset.name)
    }

    private func setting(_ name: String) throws(Failure) -> SettingDefinition {
        guard let setting = SettingDefinition.named(name) else {
            throw refusal(.noSetting, name: name)
        }
        return setting
    }

    /// A setting's effective value: the stored one, or else the default.
    func storedValue(of setting: SettingDefinition) throws(Failure) -> SettingValue {
        try row(SettingRow.self, at: ControlKeys.setting(setting.name))?.value
            ?? setting.defaultValue
    }

    func value<Value>(of setting: Setting<Value>) throws(Failure) -> Value {
        let value = try storedValue(of: setting.definition)
        guard (value.number == nil) == (setting.definition.defaultValue.number == nil) else {
            throw damaged("a setting", ControlKeys.setting(setting.name))
        }
        return setting.read(value)
    }

    func nanoseconds(of setting: Setting<Duration>) throws(Failure) -> UInt64 {
        UInt64(try value(of: setting).attoseconds / 1_000_000_000)
    }

    // MARK: Expiry

    func sweep() throws(Failure) -> ControlAnswer {
        var expired: [UInt64] = []
        try scan(ControlKeys.table(.tokenExpiry)) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let expires = reader.fixed(), let token = reader.fixed() else {
                throw damaged("an expiry", Array(rest))
            }
            guard expires <= provenTime, expired.count < limits.sweptTokenCount else {
                return false
            }
            expired.append(token)
            return true
        }
        for number in expired { try removeToken(number) }
        for (account, token) in try expiredAccountTokens(countMax: limits.sweptTokenCount) {
            try removeAccountToken(token, of: account)
        }
        try trimTrail(countMax: limits.sweptAuditCount)
        return ControlAnswer()
    }

    /// The time at which the next cleanup sweep has expired rows to remove.
    func due() throws(Failure) -> UInt64? {
        if auditRowCount > (try value(of: .auditCount)) { return 0 }
        var due: UInt64?
        if cluster.changeFirst < cluster.changeNext {
            due = try auditTime(cluster.changeFirst) + nanoseconds(of: .auditTime)
        }
        for table in [ControlKeys.Table.tokenExpiry, .accountTokenExpiry] {
            try scan(ControlKeys.table(table)) { (rest, _) throws(Failure) in
                var reader = KeyReader(rest)
                if let expires = reader.fixed() { due = min(due ?? expires, expires) }
                return false
            }
        }
        return due
    }
}
