extension PolicyKind {
    /// The name of the cluster's setting for this rule.
    package var settingName: String {
        switch self {
        case .noLinks: "links.allowed"
        case .linkAge: "links.max-age"
        case .linkPassword: "links.need-password"
        case .membersOnly: "sharing.members-only"
        case .trashTime: "trash.time"
        case .versionTime: "versions.time"
        }
    }

    package var isRetention: Bool { self == .trashTime || self == .versionTime }

    /// The valid limits of a rule: times from a second to a hundred years.
    package var limits: ClosedRange<UInt64> {
        isRetention || self == .linkAge ? 1_000_000_000...36_500 * 86_400 * 1_000_000_000 : 0...0
    }
}

extension DrivePolicy {
    /// The limit of a rule, or nil if the policy has no such rule. It is always within its bounds.
    package subscript(kind: PolicyKind) -> UInt64? {
        get {
            rules.first { $0.kind == kind }.map {
                min(max($0.limit, kind.limits.lowerBound), kind.limits.upperBound)
            }
        }
        set {
            rules.removeAll { $0.kind == kind }
            if let newValue { rules.append(PolicyRule(kind: kind, limit: newValue)) }
            rules.sort { $0.kind.rawValue < $1.kind.rawValue }
        }
    }

    /// The rules for the trash and for old versions.
    package var retention: DrivePolicy { DrivePolicy(rules: rules.filter(\.kind.isRetention)) }

    /// Returns the stricter of each pair of rules.
    package func tightened(by other: DrivePolicy?) -> DrivePolicy {
        var policy = self
        for rule in other?.rules ?? [] {
            policy[rule.kind] = min(policy[rule.kind] ?? .max, rule.limit)
        }
        return policy
    }

    /// When a link expires under this policy. Its age counts from its creation.
    package func expiry(of link: LinkRow) -> UInt64? {
        guard let age = self[.linkAge] else { return link.expires }
        return min(link.expires ?? .max, min(link.granted, .max - age) + age)
    }

    /// The rule for links that keeps this one from working at `time`.
    package func rule(blocking link: LinkRow, at time: UInt64) -> PolicyKind? {
        if self[.noLinks] != nil { return .noLinks }
        if self[.linkPassword] != nil, link.password == nil { return .linkPassword }
        if let age = self[.linkAge], time - min(time, link.granted) >= age { return .linkAge }
        return nil
    }
}
