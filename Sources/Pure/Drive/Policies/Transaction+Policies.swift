internal import KeyValue
internal import Schema

// The policies for links and shares.
//
// 1. Each request brings the cluster's rules in its `Actor`, and a team's rules are stored in its
//    drive. The stricter rule counts. So a change takes effect with the next request.
// 2. Rules are checked whenever a link or a grant is used, so they bind older ones too. These stay
//    stored, and work again when the rule is lifted.
// 3. No rule keeps a user from disabling or removing a link, or from denying or revoking access.
// 4. A team's members are the accounts with access to its root. Under `membersOnly`, grants give
//    other accounts nothing, no link works, and only managers add members.
extension Transaction {
    private var policy: DrivePolicy {
        (actor.policy ?? DrivePolicy()).tightened(by: drive.teamPolicy)
    }

    private var isMembersOnly: Bool {
        drive.team != nil && (actor.policy?[.membersOnly] ?? drive.teamPolicy?[.membersOnly]) != nil
    }

    private func violation(of kind: PolicyKind, limit: UInt64? = nil) -> Failure {
        .refused(DriveError(violating: kind, limit: limit ?? policy[kind]))
    }

    // MARK: Links

    func rule(blocking link: LinkRow) -> PolicyKind? {
        isMembersOnly ? .membersOnly : policy.rule(blocking: link, at: time)
    }

    func expiry(of link: LinkRow) -> UInt64? { policy.expiry(of: link) }

    /// Checks a new or changed link, and returns the expiry to store. A link that asks for none
    /// gets the latest one allowed.
    func checkedExpiry(of put: PutLink, replacing before: LinkRow?) throws(Failure) -> UInt64? {
        if before != nil, put.isDisabled { return put.expires }
        let link = LinkRow(
            item: 0, role: put.role, expires: put.expires, password: put.password, downloadCount: 0,
            isDisabled: put.isDisabled, grantedBy: actor.user, granted: before?.granted ?? time)
        if let kind = rule(blocking: link) { throw violation(of: kind) }
        let expiry = expiry(of: link)
        guard put.expires == nil || put.expires == expiry || put.expires == before?.expires else {
            throw violation(of: .linkAge)
        }
        return expiry
    }

    // MARK: Members

    /// Whether the actor's grants don't count, because the actor is no member (invariant 4).
    func isExcludedByPolicy() throws(Failure) -> Bool {
        guard isMembersOnly else { return false }
        var rights = try rights(on: WellKnownItem.root)
        if rights.deepest == .max { rights = try self.rights(on: WellKnownItem.root, below: .max) }
        return rights.firm.isEmpty && rights.added == nil
    }

    func checkPolicy(forNew grant: GrantAccess, on walk: AncestorWalk) throws(Failure) {
        // A grant on the root adds a member, which `requireMayGrant` allows only to managers.
        guard isMembersOnly, grant.role != .denied, walk.number != WellKnownItem.root else {
            return
        }
        var grantee = Actor(only: grant.principal)
        grantee.groups += grant.granteeGroups
        grantee.domain = grantee.domain ?? grant.granteeDomain
        if try asked(as: grantee, isExcludedByPolicy) { throw violation(of: .membersOnly) }
    }

    // MARK: A team's rules

    /// The cluster's rules, with the default retention times.
    private var clusterPolicy: DrivePolicy {
        var policy = actor.policy ?? DrivePolicy()
        policy[.trashTime] = policy[.trashTime] ?? limits.trashTime
        policy[.versionTime] = policy[.versionTime] ?? limits.versionAgeMax
        return policy
    }

    func setPolicy(_ set: SetPolicy) throws(Failure) -> DriveResult {
        let root = try visible(WellKnownItem.root)
        guard isOwner, drive.team != nil else { throw refusal(.forbidden, item: root.number) }
        if let limit = set.limit {
            guard set.kind.limits.contains(limit) else { throw refusal(.malformed) }
            if let allowed = clusterPolicy[set.kind], limit > allowed {
                throw violation(of: set.kind, limit: allowed)
            }
        }
        var changed = drive.teamPolicy ?? DrivePolicy()
        guard changed[set.kind] != set.limit else { return DriveResult() }
        changed[set.kind] = set.limit
        changingRetention { drive.teamPolicy = changed.rules.isEmpty ? nil : changed }
        requestUploadCheck()
        var event = audit(set.limit == nil ? .policyReset : .policySet)
        (event.name, event.number) = (set.kind.settingName, set.limit)
        try put(event)
        return DriveResult()
    }

    func policies(_ query: PolicyQuery) throws(Failure) -> PolicyAnswer {
        _ = try visible(query.item)
        return PolicyAnswer(
            cluster: clusterPolicy,
            team: drive.team == nil ? nil : drive.teamPolicy ?? DrivePolicy())
    }
}
