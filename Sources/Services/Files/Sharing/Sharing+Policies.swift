internal import Drive
package import Identity
internal import Schema

/// The values of the policy settings. Nil means that a setting restricts nothing.
package struct Policy: Equatable, Sendable {
    package let allowsLinks: Bool?
    package let linkAgeMax: Duration?
    package let linksNeedPassword: Bool?
    package let isMembersOnly: Bool?
    package let trashTime: Duration?
    package let versionTime: Duration?

    init(_ rules: DrivePolicy) {
        allowsLinks = rules[.noLinks].map { _ in false }
        linkAgeMax = rules[.linkAge].map { .nanoseconds($0) }
        linksNeedPassword = rules[.linkPassword].map { _ in true }
        isMembersOnly = rules[.membersOnly].map { _ in true }
        trashTime = rules[.trashTime].map { .nanoseconds($0) }
        versionTime = rules[.versionTime].map { .nanoseconds($0) }
    }
}

/// The policies of one drive.
package struct DrivePolicies: Sendable {
    package let cluster: Policy
    /// Nil for a personal drive.
    package let team: Policy?
    package let effective: Policy
}

/// A change to a team's policy. With nil, the team follows the cluster.
package enum PolicyChange: Sendable {
    case allowsLinks(Bool?)
    case linkAgeMax(seconds: Int?)
    case linksNeedPassword(Bool?)
    case isMembersOnly(Bool?)
    case trashTime(seconds: Int?)
    case versionTime(seconds: Int?)

    fileprivate func command(under cluster: DrivePolicy?) throws -> SetPolicy {
        func flag(_ kind: PolicyKind, restricts: Bool?) throws -> SetPolicy {
            guard restricts != false || cluster?[kind] == nil else {
                throw ServiceError(
                    .forbidden, "policy",
                    "a team can't relax the cluster's \(kind.settingName); ask an administrator")
            }
            return SetPolicy(kind: kind, limit: restricts == true ? 0 : nil)
        }
        func time(_ kind: PolicyKind, _ seconds: Int?) throws -> SetPolicy {
            let limit = seconds.map { UInt64(UInt32(clamping: $0)) * 1_000_000_000 }
            guard limit.map(kind.limits.contains) ?? true else {
                throw ServiceError(
                    .invalid, "bad_field",
                    "\(kind.settingName) must be between a second and 100 years")
            }
            return SetPolicy(kind: kind, limit: limit)
        }
        return switch self {
        case .allowsLinks(let value): try flag(.noLinks, restricts: value.map(!))
        case .linkAgeMax(let seconds): try time(.linkAge, seconds)
        case .linksNeedPassword(let value): try flag(.linkPassword, restricts: value)
        case .isMembersOnly(let value): try flag(.membersOnly, restricts: value)
        case .trashTime(let seconds): try time(.trashTime, seconds)
        case .versionTime(let seconds): try time(.versionTime, seconds)
        }
    }
}

// Policies. The shards enforce them.
extension Sharing {
    /// Returns the policies of an item's drive, to any user who can see the item.
    package func policies(of id: ItemID, for caller: Caller) async throws -> DrivePolicies {
        let found = try await files.query(PolicyQuery(item: id.number), in: id.drive, caller)
        var effective = found.cluster.tightened(by: found.team)
        if found.team == nil { effective[.membersOnly] = nil }
        return DrivePolicies(
            cluster: Policy(found.cluster), team: found.team.map(Policy.init),
            effective: Policy(effective))
    }

    /// Makes all changes, or none. The caller must manage the team.
    package func changePolicy(ofTeam name: String, _ changes: [PolicyChange], for caller: Caller)
        async throws
    {
        guard !changes.isEmpty else {
            throw ServiceError(.invalid, "bad_field", "name at least one setting to change")
        }
        let drive = try await files.authenticator.team(named: name).drive
        do {
            _ = try await files.change(in: drive, caller, request: caller.request) {
                _ = try await policies(
                    of: ItemID(drive: drive, number: WellKnownItem.root), for: caller)
                return try changes.map {
                    DriveOperation(action: .setPolicy(try $0.command(under: caller.actor.policy)))
                }
            }
        } catch let error as DriveError where error.code == .noItem || error.code == .noDrive {
            throw Team.notFound
        }
    }

    /// Applies grants. A drive that admits only members doesn't know the groups of users, so after
    /// its refusal the grants are sent again with them.
    func grant(
        in drive: DriveID, _ caller: Caller, preparing prepare: () async throws -> [DriveOperation]
    ) async throws -> DriveAnswer {
        do {
            return try await files.change(
                in: drive, caller, request: caller.request, preparing: prepare)
        } catch let error as DriveError where error.code == .policy {
            let operations = try await concurrently(prepare()) { operation in
                guard case .grantAccess(var grant) = operation.action,
                    grant.principal.kind == .user,
                    case .account(let grantee) = try await files.directory.ask(
                        .account(AccountQuery(account: grant.principal.number)))
                else { return operation }
                grant.granteeGroups = grantee.groups.map { ActorGroup(group: $0.group) }
                grant.granteeDomain = grantee.domain
                var operation = operation
                operation.action = .grantAccess(grant)
                return operation
            }
            return try await files.change(operations, in: drive, caller, request: caller.request)
        }
    }
}
