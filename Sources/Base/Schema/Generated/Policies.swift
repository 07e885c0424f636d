// Made from policies.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum PolicyKind: UInt32, CaseIterable, Sendable {
    case noLinks = 1
    case linkAge = 2
    case linkPassword = 3
    case membersOnly = 4
    case trashTime = 5
    case versionTime = 6
}

/// The restrictions of a cluster or a team that differ from the defaults.
package struct DrivePolicy: Message {
    /// The rules, sorted by kind. At most 16 items.
    package var rules: [PolicyRule]

    package init(rules: [PolicyRule] = []) {
        self.rules = rules
    }

    package static let layout = unsafe Layout(cairn__drive_policy__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DrivePolicy.self)
        rules = unsafe try readList(
            c.pointee.rules, count: c.pointee.n_rules, max: 16, "DrivePolicy.rules"
        ) { item throws(SchemaError) in unsafe try PolicyRule(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_policy__init, for: "DrivePolicy")
        unsafe (c.pointee.rules, c.pointee.n_rules) = try arena.list(
            rules, max: 16, "DrivePolicy.rules"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__PolicyRule.self)
        }
        return unsafe Native(c)
    }
}

package struct PolicyRule: Message {
    package var kind: PolicyKind
    /// The longest time allowed, in nanoseconds; 0 for the kinds that aren't times.
    package var limit: UInt64

    package init(kind: PolicyKind, limit: UInt64) {
        self.kind = kind
        self.limit = limit
    }

    package static let layout = unsafe Layout(cairn__policy_rule__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PolicyRule.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "PolicyRule.kind")
        limit = unsafe c.pointee.limit
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__policy_rule__init, for: "PolicyRule")
        unsafe c.pointee.kind = Cairn__PolicyKind(rawValue: kind.rawValue)
        unsafe c.pointee.limit = limit
        return unsafe Native(c)
    }
}

/// Changes one of a team's rules. Only its managers may.
package struct SetPolicy: Message {
    package var kind: PolicyKind
    /// As in `PolicyRule`. If absent, the team's rule is removed.
    package var limit: UInt64?

    package init(kind: PolicyKind, limit: UInt64? = nil) {
        self.kind = kind
        self.limit = limit
    }

    package static let layout = unsafe Layout(cairn__set_policy__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetPolicy.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "SetPolicy.kind")
        limit = unsafe c.pointee.has_limit != 0 ? c.pointee.limit : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_policy__init, for: "SetPolicy")
        unsafe c.pointee.kind = Cairn__PolicyKind(rawValue: kind.rawValue)
        if let limit {
            unsafe c.pointee.has_limit = 1
            unsafe c.pointee.limit = limit
        }
        return unsafe Native(c)
    }
}

/// Gives a drive the cluster's retention times, which its sweeps need.
package struct SetRetentionTimes: Message {
    package var policy: DrivePolicy

    package init(policy: DrivePolicy) {
        self.policy = policy
    }

    package static let layout = unsafe Layout(cairn__set_retention_times__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetRetentionTimes.self)
        policy = unsafe try DrivePolicy(Native(c.pointee.policy))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_retention_times__init, for: "SetRetentionTimes")
        unsafe c.pointee.policy = try policy.fill(arena).bound(to: Cairn__DrivePolicy.self)
        return unsafe Native(c)
    }
}

/// Asks for the policies that apply to an item.
package struct PolicyQuery: Message {
    package var item: UInt64

    package init(item: UInt64) {
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__policy_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PolicyQuery.self)
        item = unsafe c.pointee.item
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__policy_query__init, for: "PolicyQuery")
        unsafe c.pointee.item = item
        return unsafe Native(c)
    }
}

package struct PolicyAnswer: Message {
    /// The cluster's rules, including the default retention times.
    package var cluster: DrivePolicy
    /// Absent for a personal drive.
    package var team: DrivePolicy?

    package init(cluster: DrivePolicy, team: DrivePolicy? = nil) {
        self.cluster = cluster
        self.team = team
    }

    package static let layout = unsafe Layout(cairn__policy_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PolicyAnswer.self)
        cluster = unsafe try DrivePolicy(Native(c.pointee.cluster))
        team = unsafe try c.pointee.team != nil ? DrivePolicy(Native(c.pointee.team)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__policy_answer__init, for: "PolicyAnswer")
        unsafe c.pointee.cluster = try cluster.fill(arena).bound(to: Cairn__DrivePolicy.self)
        if let team {
            unsafe c.pointee.team = try team.fill(arena).bound(to: Cairn__DrivePolicy.self)
        }
        return unsafe Native(c)
    }
}
