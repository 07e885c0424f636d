package import Schema

extension ControlErrorCode {
    /// The stable, machine-readable error code.
    package var name: String {
        switch self {
        case .malformed: "malformed"
        case .noCluster: "no_cluster"
        case .clusterExists: "cluster_exists"
        case .forbidden: "forbidden"
        case .changed: "changed"
        case .nameMalformed: "name_malformed"
        case .nameTaken: "name_taken"
        case .versionMalformed: "version_malformed"
        case .versionUnsupported: "version_unsupported"
        case .versionFalls: "version_falls"
        case .noSetting: "no_setting"
        case .settingMalformed: "setting_malformed"
        case .noNode: "no_node"
        case .nodeRemoved: "node_removed"
        case .nodeNotRemoved: "node_not_removed"
        case .nodeState: "node_state"
        case .nodeInUse: "node_in_use"
        case .nodeNotReady: "node_not_ready"
        case .tooManyNodes: "too_many_nodes"
        case .addressMalformed: "address_malformed"
        case .noRole: "no_role"
        case .roleMissing: "role_missing"
        case .roleNotAllowed: "role_not_allowed"
        case .weightTooLarge: "weight_too_large"
        case .certificateTaken: "certificate_taken"
        case .certificateExpired: "certificate_expired"
        case .noCertificate: "no_certificate"
        case .lastCertificate: "last_certificate"
        case .tooManyCertificates: "too_many_certificates"
        case .noToken: "no_token"
        case .tokenRevoked: "token_revoked"
        case .tokenExpired: "token_expired"
        case .tokenUsedUp: "token_used_up"
        case .tokenTaken: "token_taken"
        case .tokenUses: "token_uses"
        case .tokenTime: "token_time"
        case .tooManyTokens: "too_many_tokens"
        case .noRegion: "no_region"
        case .otherRegion: "other_region"
        case .regionNotReady: "region_not_ready"
        case .noEmptySlots: "no_empty_slots"
        case .regionInUse: "region_in_use"
        case .noColdStore: "no_cold_store"
        case .coldStoreExists: "cold_store_exists"
        case .noZone: "no_zone"
        case .zoneInUse: "zone_in_use"
        case .tooManyZones: "too_many_zones"
        case .noShard: "no_shard"
        case .controlShard: "control_shard"
        case .shardState: "shard_state"
        case .shardNotEmpty: "shard_not_empty"
        case .shardBusy: "shard_busy"
        case .shardTooSmall: "shard_too_small"
        case .tooManyShards: "too_many_shards"
        case .membersMalformed: "members_malformed"
        case .slotsMalformed: "slots_malformed"
        case .slotMoving: "slot_moving"
        case .slotThere: "slot_there"
        case .noMove: "no_move"
        case .moveStep: "move_step"
        case .moveSwitched: "move_switched"
        case .tooManyMoves: "too_many_moves"
        case .noPlacement: "no_placement"
        case .placementOutdated: "placement_outdated"
        case .placementEmpty: "placement_empty"
        case .placementSame: "placement_same"
        case .placementUnfinished: "placement_unfinished"
        case .partitionsMalformed: "partitions_malformed"
        case .noAccount: "no_account"
        case .accountDeleted: "account_deleted"
        case .accountNotDeleted: "account_not_deleted"
        case .accountNotActive: "account_not_active"
        case .accountLocked: "account_locked"
        case .isTeam: "is_team"
        case .onHold: "on_hold"
        case .noHold: "no_hold"
        case .tooManyHolds: "too_many_holds"
        case .lastAdministrator: "last_administrator"
        case .accountContained: "account_contained"
        case .administratorProtected: "administrator_protected"
        case .notProvisioned: "not_provisioned"
        case .identityFixed: "identity_fixed"
        case .tooManyAccounts: "too_many_accounts"
        case .displayNameMalformed: "display_name_malformed"
        case .emailMalformed: "email_malformed"
        case .emailTaken: "email_taken"
        case .verifierMalformed: "verifier_malformed"
        case .recoveryCodesMalformed: "recovery_codes_malformed"
        case .noSecondFactor: "two_factor_not_enabled"
        case .codeUsed: "code_used"
        case .codeUnknown: "code_unknown"
        case .noGroup: "no_group"
        case .groupFull: "group_full"
        case .tooManyGroups: "too_many_groups"
        case .tooManyMemberships: "too_many_memberships"
        case .domainMalformed: "domain_malformed"
        case .noDomain: "no_domain"
        case .tooManyDomains: "too_many_domains"
        case .readLimit: "read_limit"
        case .challengeUsed: "login_expired"
        case .ssoRequired: "sso_required"
        case .identityTaken: "identity_taken"
        case .otherIdentity: "other_identity"
        case .noPasskey: "no_passkey"
        case .tooManyPasskeys: "too_many_passkeys"
        case .noAccountToken: "no_account_token"
        case .tooManyAccountTokens: "too_many_account_tokens"
        case .requestReused: "idempotency_key_reused"
        }
    }
}

extension ControlError: CustomStringConvertible {
    /// A message that explains the failure and says what to do.
    package var description: String {
        let value = value.map { "\($0)" } ?? "?"
        let limit = limit.map { "\($0)" } ?? "?"
        let subject = subject.map { "\($0)" } ?? "?"
        let name = name.map { "'\($0)'" } ?? "?"
        let node = self.subject.map { "node \($0)" } ?? "the node"
        let account = self.subject.map { "account \($0)" } ?? "the account"
        let it =
            self.name.map { "'\($0)'" } ?? self.subject.map { "number \($0)" } ?? "the object"
        return switch code {
        case .malformed: "this version doesn't support the request; check the client's version"
        case .noCluster: "there is no cluster here yet; create one with `cairn init`"
        case .clusterExists: "there is a cluster here already; join it with a token"
        case .forbidden: "\(account) may not do this; ask an administrator"
        case .changed where self.value == nil:
            "the password of \(account) has changed in the meantime; log in again"
        case .changed:
            "\(it) is at revision \(value), no longer at \(limit); read it again and retry"
        case .nameMalformed:
            "\(name) is not a valid name; use 1 to \(limit) letters, digits, '.', '_' and '-', "
                + "starting with a letter or a digit"
        case .nameTaken where self.subject == nil:
            "the name \(name) is already used; choose another"
        case .nameTaken: "the name \(name) is already used by number \(subject); choose another"
        case .versionMalformed:
            "the version range \(value) to \(limit) is invalid; check the node's binary"
        case .versionUnsupported:
            "\(node) does not support version \(value), its nearest is \(limit); "
                + "install a compatible release there"
        case .versionFalls:
            "version \(value) is below the cluster's \(limit), and downgrades aren't supported; "
                + "choose a higher one"
        case .noSetting: "no setting \(name); list the settings"
        case .settingMalformed:
            "invalid value for \(name); list the settings to see the allowed range"
        case .noNode: "no such node: \(it); list the nodes"
        case .nodeRemoved:
            "\(node) was removed; wipe it and let it join under a new key, or forget it"
        case .nodeNotRemoved: "\(node) was not removed; drain and remove it first"
        case .nodeState:
            "\(node) can't go from \(found(NodeState.self)) to \(wanted(NodeState.self)); "
                + "follow the states in order, or force the removal of a dead node"
        case .nodeInUse:
            self.value.map { "\(node) has a replica of group \($0); move it away first" }
                ?? "\(node) is in the chunk placement; wait for a new placement without it"
        case .nodeNotReady:
            "\(node) is \(found(NodeState.self)) and accepts no new data; choose an active node"
        case .tooManyNodes:
            "the cluster knows \(limit) nodes, the most allowed; let it forget some that were "
                + "removed: `cairn admin node forget NODE`"
        case .addressMalformed:
            "invalid address: \(name), port \(value); "
                + "use a host without spaces and a port from 1 to 65535"
        case .noRole: "no role; give at least one of metadata, storage and gateway"
        case .roleMissing:
            "\(node) has no metadata role and can't hold replicas; choose another"
        case .roleNotAllowed:
            "the token doesn't allow all of these roles; "
                + "request fewer with --roles, or use another token"
        case .weightTooLarge:
            "the weight \(value) exceeds the limit of \(limit); use a larger unit for all nodes"
        case .certificateTaken: "\(node) already has this certificate; issue another"
        case .certificateExpired: "the certificate has expired; check the clocks and issue another"
        case .noCertificate: "\(node) has no such certificate, or none yet; show the node"
        case .lastCertificate: "\(node) has no other certificate; add the new one first"
        case .tooManyCertificates:
            "\(node) has \(limit) certificates, the most allowed; remove old ones"
        case .noToken: "no such token, or it has expired; create another"
        case .tokenRevoked: "token \(subject) was revoked; create another"
        case .tokenExpired: "token \(subject) has expired; create another"
        case .tokenUsedUp: "token \(subject) has no uses left; create another"
        case .tokenTaken: "this token already exists; generate another"
        case .tokenUses: "a token allows 1 to \(limit) uses, not \(value); choose another count"
        case .tokenTime:
            "the expiry must be in the future, and within \((self.limit ?? 0) / 1_000_000_000) "
                + "s; choose another time"
        case .tooManyTokens: "there are \(limit) tokens, the most allowed; wait until some expire"
        case .noRegion: "no region \(name); see `cairn admin region list`"
        case .otherRegion:
            "this data must stay in region \(name); choose a node or a shard of that region"
        case .regionNotReady:
            "region \(name) can't hold drives yet; `cairn admin region list` shows what it lacks"
        case .regionInUse:
            "the region still has the drive of \(name); move its files, and delete it first"
        case .noEmptySlots:
            "a region needs \(limit) slots without drives, and only \(value) can be spared; use a "
                + "separate cluster"
        case .noColdStore: "there is no cold store; add one with `cairn admin cold add`"
        case .coldStoreExists: "there is a cold store already; remove it first"
        case .noZone: "no zone \(name); create it first, or list the zones"
        case .zoneInUse: "\(value) nodes are in zone \(name); move them to another zone first"
        case .tooManyZones: "there are \(limit) zones, the most allowed; remove some"
        case .noShard: "no shard \(subject); list the shards"
        case .controlShard: "shard 0 is the control group, which holds no drives; choose another"
        case .shardState:
            "shard \(subject) is \(found(ShardState.self)), which conflicts with the state "
                + "\(wanted(ShardState.self)); list the shards"
        case .shardNotEmpty: "shard \(subject) has \(value) slots; move them away first"
        case .shardBusy: "slot move \(value) concerns shard \(subject); wait for it, or abort it"
        case .shardTooSmall:
            "shard \(subject) has \(value) slots that aren't moving, and a split needs 2; "
                + "choose a larger shard"
        case .tooManyShards: "there are \(limit) shards, the most allowed; remove empty ones"
        case .membersMalformed:
            "invalid list of \(value) members; "
                + "specify 1 to \(limit) different nodes, including a voter"
        case .slotsMalformed: "invalid slot range; use slots below \(limit)"
        case .slotMoving: "slot \(value) is moving already; wait for its move, or abort it"
        case .slotThere: "slot \(value) is in shard \(subject) already; leave it out"
        case .noMove: "no slot move \(subject); list the moves"
        case .moveStep:
            "slot move \(subject) is \(found(MoveState.self)), so its next state can't be "
                + "\(wanted(MoveState.self)); list the moves"
        case .moveSwitched:
            "slot move \(subject) has switched and can't be aborted; "
                + "move the slot back when it has finished"
        case .tooManyMoves: "\(limit) slots are moving, as many as the settings allow; wait for one"
        case .noPlacement: "no placement \(subject) was begun; show the placement"
        case .placementOutdated:
            "the nodes have changed since the table was computed; compute it again"
        case .placementEmpty:
            "no active storage node has a weight; add a storage node or set a weight"
        case .placementSame:
            "nothing has changed since placement \(subject); there is nothing to do"
        case .placementUnfinished:
            "\(value) of \(limit) partition replicas of placement \(subject) are in place; "
                + "wait for the others"
        case .partitionsMalformed:
            "invalid partition table (\(value) bytes, expected \(limit)); check the client"
        case .noAccount: "no such account: \(it); list the accounts"
        case .accountDeleted: "\(account) was permanently deleted; create another"
        case .accountNotDeleted: "\(account) was not deleted; delete it first"
        case .accountNotActive: "\(account) is disabled; ask an administrator"
        case .accountLocked:
            "\(account) is locked after too many failed logins; wait, or set a new password"
        case .isTeam: "\(account) is a team drive, not a user; manage it with `cairn team`"
        case .onHold: "\(account) is on legal hold; an auditor has to release it first"
        case .noHold: "the case \(name) has no such hold; list the holds"
        case .tooManyHolds: "\(account) has \(limit) holds, the most allowed; release some"
        case .lastAdministrator:
            "\(account) is the last active administrator; add another administrator first"
        case .tooManyAccounts:
            "there are \(limit) accounts, the most allowed; forget some that were deleted"
        case .displayNameMalformed:
            "the display name is empty or has control characters; choose another"
        case .emailMalformed:
            "\(name) is not an address of up to \(ControlLimits.emailByteCountMax) ASCII "
                + "characters; check it"
        case .emailTaken: "\(name) is the address of account \(subject); use another"
        case .verifierMalformed: "the algorithm, verifier or secret is empty; check the client"
        case .recoveryCodesMalformed:
            "recovery codes must be up to \(limit) hashes of 32 bytes; check the client"
        case .noSecondFactor: "\(account) has no two-factor authentication; set it up first"
        case .codeUsed: "this one-time code was already used; wait for the next"
        case .codeUnknown:
            "the recovery code is unknown for \(account), or already used; try another"
        case .noGroup: "no group \(subject); list the groups"
        case .groupFull:
            "group \(subject) has \(limit) members, the most allowed; create another group"
        case .tooManyGroups: "there are \(limit) groups, the most allowed; remove some"
        case .tooManyMemberships:
            "\(account) is in \(limit) groups, the most allowed; remove it from some"
        case .domainMalformed:
            "\(name) is not a domain of up to \(ControlLimits.domainByteCountMax) ASCII "
                + "characters; check it"
        case .noDomain: "no domain \(name); list the domains"
        case .readLimit: "the request would read more than \(limit) rows; ask for less at once"
        case .tooManyDomains: "there are \(limit) domains, the most allowed; remove some"
        case .challengeUsed: "this login has expired or was already used; start it again"
        case .ssoRequired: "your organisation requires single sign-on; log in through its provider"
        case .identityTaken:
            "this identity is linked to another account; ask an administrator to unlink it"
        case .otherIdentity: "this login belongs to another account; use your own"
        case .noPasskey: "this passkey doesn't exist; list the passkeys to find its id"
        case .tooManyPasskeys: "\(account) has \(limit) passkeys, the most allowed; remove one"
        case .noAccountToken: "this token has expired or was revoked; log in again"
        case .accountContained:
            "\(account) is contained; release it with `cairn admin user contain --undo`"
        case .administratorProtected:
            "\(account) is the local administrator, which provisioning can't change; "
                + "change it with `cairn admin user set`"
        case .notProvisioned:
            "provisioning didn't create \(name); an administrator can hand it over with `cairn admin sso adopt \(self.name ?? "")`"
        case .identityFixed:
            "provisioning can't change who logs in as \(name); an administrator can, with `cairn admin sso link \(self.name ?? "") EXTERNAL_ID`"
        case .tooManyAccountTokens:
            "\(account) has \(limit) tokens, the most allowed; revoke some"
        case .requestReused:
            "this idempotency key was used for another request, or with another token; "
                + "use a new key for each request"
        }
    }

    /// Interprets the error's `value` as the raw value of a state enum, and returns that state's
    /// name.
    private func found<State: RawRepresentable<UInt32>>(_ type: State.Type) -> String {
        Self.name(type, value)
    }

    private func wanted<State: RawRepresentable<UInt32>>(_ type: State.Type) -> String {
        Self.name(type, limit)
    }

    private static func name<State: RawRepresentable<UInt32>>(
        _ type: State.Type, _ number: UInt64?
    ) -> String {
        number.flatMap { UInt32(exactly: $0) }.flatMap { State(rawValue: $0) }.map { "\($0)" }
            ?? "?"
    }
}
