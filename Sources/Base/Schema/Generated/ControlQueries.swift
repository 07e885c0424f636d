// Made from control_queries.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ControlQueryQuestion: Equatable, Sendable {
    case cluster(ClusterQuery)
    case nodes(NodesQuery)
    case node(NodeQuery)
    case tokens(TokensQuery)
    case zones(ZonesQuery)
    case shards(ShardsQuery)
    case slots(SlotsQuery)
    case moves(MovesQuery)
    case placement(PlacementQuery)
    case usage(UsageQuery)
    case clusterUsage(ClusterUsageQuery)
    case accounts(AccountsQuery)
    case account(AccountQuery)
    case credentials(CredentialsQuery)
    case groups(GroupsQuery)
    case group(GroupQuery)
    case members(MembersQuery)
    case domains(DomainsQuery)
    case holds(HoldsQuery)
    case settings(SettingsQuery)
    case audit(AuditQuery)
    case alerts(AlertsQuery)
    case provisioned(ProvisionedQuery)
    case due(ControlDueQuery)
    case trial(TrialQuery)
    case accountTokens(AccountTokensQuery)
    case request(ControlRequestQuery)
    case clusterKey(ClusterKeyQuery)
    case backupSchedule(BackupScheduleQuery)
    case identityProvider(IdentityProviderQuery)
}

/// A query to the control group. Lists are paginated: a query names the last entry that the caller
/// has, and each page says whether more follow.
package struct ControlQuery: Message {
    /// The requesting account; 0 for the cluster itself.
    package var actor: UInt64
    package var question: ControlQueryQuestion

    package init(actor: UInt64, question: ControlQueryQuestion) {
        self.actor = actor
        self.question = question
    }

    package static let layout = unsafe Layout(cairn__control_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlQuery.self)
        actor = unsafe c.pointee.actor
        switch unsafe c.pointee.question_case.rawValue {
        case 2:
            question = unsafe try .cluster(ClusterQuery(Native(c.pointee.cluster)))
        case 3:
            question = unsafe try .nodes(NodesQuery(Native(c.pointee.nodes)))
        case 4:
            question = unsafe try .node(NodeQuery(Native(c.pointee.node)))
        case 5:
            question = unsafe try .tokens(TokensQuery(Native(c.pointee.tokens)))
        case 6:
            question = unsafe try .zones(ZonesQuery(Native(c.pointee.zones)))
        case 7:
            question = unsafe try .shards(ShardsQuery(Native(c.pointee.shards)))
        case 8:
            question = unsafe try .slots(SlotsQuery(Native(c.pointee.slots)))
        case 9:
            question = unsafe try .moves(MovesQuery(Native(c.pointee.moves)))
        case 10:
            question = unsafe try .placement(PlacementQuery(Native(c.pointee.placement)))
        case 640:
            question = unsafe try .usage(UsageQuery(Native(c.pointee.usage)))
        case 641:
            question = unsafe try .clusterUsage(ClusterUsageQuery(Native(c.pointee.cluster_usage)))
        case 11:
            question = unsafe try .accounts(AccountsQuery(Native(c.pointee.accounts)))
        case 12:
            question = unsafe try .account(AccountQuery(Native(c.pointee.account)))
        case 13:
            question = unsafe try .credentials(CredentialsQuery(Native(c.pointee.credentials)))
        case 14:
            question = unsafe try .groups(GroupsQuery(Native(c.pointee.groups)))
        case 15:
            question = unsafe try .group(GroupQuery(Native(c.pointee.group)))
        case 16:
            question = unsafe try .members(MembersQuery(Native(c.pointee.members)))
        case 17:
            question = unsafe try .domains(DomainsQuery(Native(c.pointee.domains)))
        case 560:
            question = unsafe try .holds(HoldsQuery(Native(c.pointee.holds)))
        case 18:
            question = unsafe try .settings(SettingsQuery(Native(c.pointee.settings)))
        case 19:
            question = unsafe try .audit(AuditQuery(Native(c.pointee.audit)))
        case 620:
            question = unsafe try .alerts(AlertsQuery(Native(c.pointee.alerts)))
        case 621:
            question = unsafe try .provisioned(ProvisionedQuery(Native(c.pointee.provisioned)))
        case 20:
            question = unsafe try .due(ControlDueQuery(Native(c.pointee.due)))
        case 21:
            question = unsafe try .trial(TrialQuery(Native(c.pointee.trial)))
        case 22:
            question = unsafe try .accountTokens(
                AccountTokensQuery(Native(c.pointee.account_tokens)))
        case 30:
            question = unsafe try .request(ControlRequestQuery(Native(c.pointee.request)))
        case 100:
            question = unsafe try .clusterKey(ClusterKeyQuery(Native(c.pointee.cluster_key)))
        case 110:
            question = unsafe try .backupSchedule(
                BackupScheduleQuery(Native(c.pointee.backup_schedule)))
        case 600:
            question = unsafe try .identityProvider(
                IdentityProviderQuery(Native(c.pointee.identity_provider)))
        default: throw .missing(field: "ControlQuery.question")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_query__init, for: "ControlQuery")
        unsafe c.pointee.actor = actor
        switch question {
        case .cluster(let value):
            unsafe c.pointee.question_case = .init(rawValue: 2)
            unsafe c.pointee.cluster = try value.fill(arena).bound(to: Cairn__ClusterQuery.self)
        case .nodes(let value):
            unsafe c.pointee.question_case = .init(rawValue: 3)
            unsafe c.pointee.nodes = try value.fill(arena).bound(to: Cairn__NodesQuery.self)
        case .node(let value):
            unsafe c.pointee.question_case = .init(rawValue: 4)
            unsafe c.pointee.node = try value.fill(arena).bound(to: Cairn__NodeQuery.self)
        case .tokens(let value):
            unsafe c.pointee.question_case = .init(rawValue: 5)
            unsafe c.pointee.tokens = try value.fill(arena).bound(to: Cairn__TokensQuery.self)
        case .zones(let value):
            unsafe c.pointee.question_case = .init(rawValue: 6)
            unsafe c.pointee.zones = try value.fill(arena).bound(to: Cairn__ZonesQuery.self)
        case .shards(let value):
            unsafe c.pointee.question_case = .init(rawValue: 7)
            unsafe c.pointee.shards = try value.fill(arena).bound(to: Cairn__ShardsQuery.self)
        case .slots(let value):
            unsafe c.pointee.question_case = .init(rawValue: 8)
            unsafe c.pointee.slots = try value.fill(arena).bound(to: Cairn__SlotsQuery.self)
        case .moves(let value):
            unsafe c.pointee.question_case = .init(rawValue: 9)
            unsafe c.pointee.moves = try value.fill(arena).bound(to: Cairn__MovesQuery.self)
        case .placement(let value):
            unsafe c.pointee.question_case = .init(rawValue: 10)
            unsafe c.pointee.placement = try value.fill(arena).bound(to: Cairn__PlacementQuery.self)
        case .usage(let value):
            unsafe c.pointee.question_case = .init(rawValue: 640)
            unsafe c.pointee.usage = try value.fill(arena).bound(to: Cairn__UsageQuery.self)
        case .clusterUsage(let value):
            unsafe c.pointee.question_case = .init(rawValue: 641)
            unsafe c.pointee.cluster_usage = try value.fill(arena).bound(
                to: Cairn__ClusterUsageQuery.self)
        case .accounts(let value):
            unsafe c.pointee.question_case = .init(rawValue: 11)
            unsafe c.pointee.accounts = try value.fill(arena).bound(to: Cairn__AccountsQuery.self)
        case .account(let value):
            unsafe c.pointee.question_case = .init(rawValue: 12)
            unsafe c.pointee.account = try value.fill(arena).bound(to: Cairn__AccountQuery.self)
        case .credentials(let value):
            unsafe c.pointee.question_case = .init(rawValue: 13)
            unsafe c.pointee.credentials = try value.fill(arena).bound(
                to: Cairn__CredentialsQuery.self)
        case .groups(let value):
            unsafe c.pointee.question_case = .init(rawValue: 14)
            unsafe c.pointee.groups = try value.fill(arena).bound(to: Cairn__GroupsQuery.self)
        case .group(let value):
            unsafe c.pointee.question_case = .init(rawValue: 15)
            unsafe c.pointee.group = try value.fill(arena).bound(to: Cairn__GroupQuery.self)
        case .members(let value):
            unsafe c.pointee.question_case = .init(rawValue: 16)
            unsafe c.pointee.members = try value.fill(arena).bound(to: Cairn__MembersQuery.self)
        case .domains(let value):
            unsafe c.pointee.question_case = .init(rawValue: 17)
            unsafe c.pointee.domains = try value.fill(arena).bound(to: Cairn__DomainsQuery.self)
        case .holds(let value):
            unsafe c.pointee.question_case = .init(rawValue: 560)
            unsafe c.pointee.holds = try value.fill(arena).bound(to: Cairn__HoldsQuery.self)
        case .settings(let value):
            unsafe c.pointee.question_case = .init(rawValue: 18)
            unsafe c.pointee.settings = try value.fill(arena).bound(to: Cairn__SettingsQuery.self)
        case .audit(let value):
            unsafe c.pointee.question_case = .init(rawValue: 19)
            unsafe c.pointee.audit = try value.fill(arena).bound(to: Cairn__AuditQuery.self)
        case .alerts(let value):
            unsafe c.pointee.question_case = .init(rawValue: 620)
            unsafe c.pointee.alerts = try value.fill(arena).bound(to: Cairn__AlertsQuery.self)
        case .provisioned(let value):
            unsafe c.pointee.question_case = .init(rawValue: 621)
            unsafe c.pointee.provisioned = try value.fill(arena).bound(
                to: Cairn__ProvisionedQuery.self)
        case .due(let value):
            unsafe c.pointee.question_case = .init(rawValue: 20)
            unsafe c.pointee.due = try value.fill(arena).bound(to: Cairn__ControlDueQuery.self)
        case .trial(let value):
            unsafe c.pointee.question_case = .init(rawValue: 21)
            unsafe c.pointee.trial = try value.fill(arena).bound(to: Cairn__TrialQuery.self)
        case .accountTokens(let value):
            unsafe c.pointee.question_case = .init(rawValue: 22)
            unsafe c.pointee.account_tokens = try value.fill(arena).bound(
                to: Cairn__AccountTokensQuery.self)
        case .request(let value):
            unsafe c.pointee.question_case = .init(rawValue: 30)
            unsafe c.pointee.request = try value.fill(arena).bound(
                to: Cairn__ControlRequestQuery.self)
        case .clusterKey(let value):
            unsafe c.pointee.question_case = .init(rawValue: 100)
            unsafe c.pointee.cluster_key = try value.fill(arena).bound(
                to: Cairn__ClusterKeyQuery.self)
        case .backupSchedule(let value):
            unsafe c.pointee.question_case = .init(rawValue: 110)
            unsafe c.pointee.backup_schedule = try value.fill(arena).bound(
                to: Cairn__BackupScheduleQuery.self)
        case .identityProvider(let value):
            unsafe c.pointee.question_case = .init(rawValue: 600)
            unsafe c.pointee.identity_provider = try value.fill(arena).bound(
                to: Cairn__IdentityProviderQuery.self)
        }
        return unsafe Native(c)
    }
}

package enum ControlQueryAnswerAnswer: Equatable, Sendable {
    case refused(ControlError)
    case cluster(ClusterAnswer)
    case nodes(NodesAnswer)
    case tokens(TokensAnswer)
    case zones(ZonesAnswer)
    case shards(ShardsAnswer)
    case slots(SlotsAnswer)
    case moves(MovesAnswer)
    case placement(PlacementAnswer)
    case usage(UsageAnswer)
    case clusterUsage(ClusterUsageAnswer)
    case accounts(AccountsAnswer)
    case account(AccountAnswer)
    case credentials(CredentialsAnswer)
    case groups(GroupsAnswer)
    case domains(DomainsAnswer)
    case holds(HoldsAnswer)
    case settings(SettingsAnswer)
    case audit(AuditAnswer)
    case alerts(AlertsAnswer)
    case provisioned(ProvisionedAnswer)
    case due(ControlDueAnswer)
    case trial(ControlAnswer)
    case accountTokens(AccountTokensAnswer)
    case request(ControlRequestAnswer)
    case clusterKey(ClusterKeyAnswer)
    case backupSchedule(BackupScheduleAnswer)
    case identityProvider(IdentityProviderAnswer)
}

package struct ControlQueryAnswer: Message {
    package var answer: ControlQueryAnswerAnswer

    package init(answer: ControlQueryAnswerAnswer) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__control_query_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlQueryAnswer.self)
        switch unsafe c.pointee.answer_case.rawValue {
        case 1:
            answer = unsafe try .refused(ControlError(Native(c.pointee.refused)))
        case 2:
            answer = unsafe try .cluster(ClusterAnswer(Native(c.pointee.cluster)))
        case 3:
            answer = unsafe try .nodes(NodesAnswer(Native(c.pointee.nodes)))
        case 4:
            answer = unsafe try .tokens(TokensAnswer(Native(c.pointee.tokens)))
        case 5:
            answer = unsafe try .zones(ZonesAnswer(Native(c.pointee.zones)))
        case 6:
            answer = unsafe try .shards(ShardsAnswer(Native(c.pointee.shards)))
        case 7:
            answer = unsafe try .slots(SlotsAnswer(Native(c.pointee.slots)))
        case 8:
            answer = unsafe try .moves(MovesAnswer(Native(c.pointee.moves)))
        case 9:
            answer = unsafe try .placement(PlacementAnswer(Native(c.pointee.placement)))
        case 640:
            answer = unsafe try .usage(UsageAnswer(Native(c.pointee.usage)))
        case 641:
            answer = unsafe try .clusterUsage(ClusterUsageAnswer(Native(c.pointee.cluster_usage)))
        case 10:
            answer = unsafe try .accounts(AccountsAnswer(Native(c.pointee.accounts)))
        case 11:
            answer = unsafe try .account(AccountAnswer(Native(c.pointee.account)))
        case 12:
            answer = unsafe try .credentials(CredentialsAnswer(Native(c.pointee.credentials)))
        case 13:
            answer = unsafe try .groups(GroupsAnswer(Native(c.pointee.groups)))
        case 14:
            answer = unsafe try .domains(DomainsAnswer(Native(c.pointee.domains)))
        case 560:
            answer = unsafe try .holds(HoldsAnswer(Native(c.pointee.holds)))
        case 15:
            answer = unsafe try .settings(SettingsAnswer(Native(c.pointee.settings)))
        case 16:
            answer = unsafe try .audit(AuditAnswer(Native(c.pointee.audit)))
        case 620:
            answer = unsafe try .alerts(AlertsAnswer(Native(c.pointee.alerts)))
        case 621:
            answer = unsafe try .provisioned(ProvisionedAnswer(Native(c.pointee.provisioned)))
        case 17:
            answer = unsafe try .due(ControlDueAnswer(Native(c.pointee.due)))
        case 18:
            answer = unsafe try .trial(ControlAnswer(Native(c.pointee.trial)))
        case 19:
            answer = unsafe try .accountTokens(
                AccountTokensAnswer(Native(c.pointee.account_tokens)))
        case 30:
            answer = unsafe try .request(ControlRequestAnswer(Native(c.pointee.request)))
        case 100:
            answer = unsafe try .clusterKey(ClusterKeyAnswer(Native(c.pointee.cluster_key)))
        case 110:
            answer = unsafe try .backupSchedule(
                BackupScheduleAnswer(Native(c.pointee.backup_schedule)))
        case 600:
            answer = unsafe try .identityProvider(
                IdentityProviderAnswer(Native(c.pointee.identity_provider)))
        default: throw .missing(field: "ControlQueryAnswer.answer")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_query_answer__init, for: "ControlQueryAnswer")
        switch answer {
        case .refused(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 1)
            unsafe c.pointee.refused = try value.fill(arena).bound(to: Cairn__ControlError.self)
        case .cluster(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 2)
            unsafe c.pointee.cluster = try value.fill(arena).bound(to: Cairn__ClusterAnswer.self)
        case .nodes(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 3)
            unsafe c.pointee.nodes = try value.fill(arena).bound(to: Cairn__NodesAnswer.self)
        case .tokens(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 4)
            unsafe c.pointee.tokens = try value.fill(arena).bound(to: Cairn__TokensAnswer.self)
        case .zones(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 5)
            unsafe c.pointee.zones = try value.fill(arena).bound(to: Cairn__ZonesAnswer.self)
        case .shards(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 6)
            unsafe c.pointee.shards = try value.fill(arena).bound(to: Cairn__ShardsAnswer.self)
        case .slots(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 7)
            unsafe c.pointee.slots = try value.fill(arena).bound(to: Cairn__SlotsAnswer.self)
        case .moves(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 8)
            unsafe c.pointee.moves = try value.fill(arena).bound(to: Cairn__MovesAnswer.self)
        case .placement(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 9)
            unsafe c.pointee.placement = try value.fill(arena).bound(
                to: Cairn__PlacementAnswer.self)
        case .usage(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 640)
            unsafe c.pointee.usage = try value.fill(arena).bound(to: Cairn__UsageAnswer.self)
        case .clusterUsage(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 641)
            unsafe c.pointee.cluster_usage = try value.fill(arena).bound(
                to: Cairn__ClusterUsageAnswer.self)
        case .accounts(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 10)
            unsafe c.pointee.accounts = try value.fill(arena).bound(to: Cairn__AccountsAnswer.self)
        case .account(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 11)
            unsafe c.pointee.account = try value.fill(arena).bound(to: Cairn__AccountAnswer.self)
        case .credentials(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 12)
            unsafe c.pointee.credentials = try value.fill(arena).bound(
                to: Cairn__CredentialsAnswer.self)
        case .groups(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 13)
            unsafe c.pointee.groups = try value.fill(arena).bound(to: Cairn__GroupsAnswer.self)
        case .domains(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 14)
            unsafe c.pointee.domains = try value.fill(arena).bound(to: Cairn__DomainsAnswer.self)
        case .holds(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 560)
            unsafe c.pointee.holds = try value.fill(arena).bound(to: Cairn__HoldsAnswer.self)
        case .settings(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 15)
            unsafe c.pointee.settings = try value.fill(arena).bound(to: Cairn__SettingsAnswer.self)
        case .audit(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 16)
            unsafe c.pointee.audit = try value.fill(arena).bound(to: Cairn__AuditAnswer.self)
        case .alerts(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 620)
            unsafe c.pointee.alerts = try value.fill(arena).bound(to: Cairn__AlertsAnswer.self)
        case .provisioned(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 621)
            unsafe c.pointee.provisioned = try value.fill(arena).bound(
                to: Cairn__ProvisionedAnswer.self)
        case .due(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 17)
            unsafe c.pointee.due = try value.fill(arena).bound(to: Cairn__ControlDueAnswer.self)
        case .trial(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 18)
            unsafe c.pointee.trial = try value.fill(arena).bound(to: Cairn__ControlAnswer.self)
        case .accountTokens(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 19)
            unsafe c.pointee.account_tokens = try value.fill(arena).bound(
                to: Cairn__AccountTokensAnswer.self)
        case .request(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 30)
            unsafe c.pointee.request = try value.fill(arena).bound(
                to: Cairn__ControlRequestAnswer.self)
        case .clusterKey(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 100)
            unsafe c.pointee.cluster_key = try value.fill(arena).bound(
                to: Cairn__ClusterKeyAnswer.self)
        case .backupSchedule(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 110)
            unsafe c.pointee.backup_schedule = try value.fill(arena).bound(
                to: Cairn__BackupScheduleAnswer.self)
        case .identityProvider(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 600)
            unsafe c.pointee.identity_provider = try value.fill(arena).bound(
                to: Cairn__IdentityProviderAnswer.self)
        }
        return unsafe Native(c)
    }
}

/// Looks up the stored answer to a request by its idempotency key. `time` is in nanoseconds since
/// 1970.
package struct ControlRequestQuery: Message {
    package var request: ControlRequest
    package var time: UInt64

    package init(request: ControlRequest, time: UInt64) {
        self.request = request
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__control_request_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlRequestQuery.self)
        request = unsafe try ControlRequest(Native(c.pointee.request))
        time = unsafe c.pointee.time
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__control_request_query__init, for: "ControlRequestQuery")
        unsafe c.pointee.request = try request.fill(arena).bound(to: Cairn__ControlRequest.self)
        unsafe c.pointee.time = time
        return unsafe Native(c)
    }
}

package struct ControlRequestAnswer: Message {
    /// The stored answer. Absent if the control group doesn't know the request.
    package var answer: ControlAnswer?

    package init(answer: ControlAnswer? = nil) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__control_request_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlRequestAnswer.self)
        answer = unsafe try c.pointee.answer != nil ? ControlAnswer(Native(c.pointee.answer)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__control_request_answer__init, for: "ControlRequestAnswer")
        if let answer {
            unsafe c.pointee.answer = try answer.fill(arena).bound(to: Cairn__ControlAnswer.self)
        }
        return unsafe Native(c)
    }
}

/// A dry run: returns the answer that a command would get at `time`, in nanoseconds since 1970. It
/// changes nothing, and uses the query's actor.
package struct TrialQuery: Message {
    package var command: ControlCommand
    package var time: UInt64

    package init(command: ControlCommand, time: UInt64) {
        self.command = command
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__trial_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TrialQuery.self)
        command = unsafe try ControlCommand(Native(c.pointee.command))
        time = unsafe c.pointee.time
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__trial_query__init, for: "TrialQuery")
        unsafe c.pointee.command = try command.fill(arena).bound(to: Cairn__ControlCommand.self)
        unsafe c.pointee.time = time
        return unsafe Native(c)
    }
}

/// Reads the gateways' secret key. Only the cluster itself may send this query, not an account.
package struct ClusterKeyQuery: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__cluster_key_query__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_key_query__init, for: "ClusterKeyQuery")
        return unsafe Native(c)
    }
}

package struct ClusterKeyAnswer: Message {
    /// The gateways' secret key. Absent until a gateway has created it.
    package var row: ClusterKeyRow?

    package init(row: ClusterKeyRow? = nil) {
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__cluster_key_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterKeyAnswer.self)
        row = unsafe try c.pointee.row != nil ? ClusterKeyRow(Native(c.pointee.row)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_key_answer__init, for: "ClusterKeyAnswer")
        if let row {
            unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__ClusterKeyRow.self)
        }
        return unsafe Native(c)
    }
}

package struct ClusterQuery: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__cluster_query__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_query__init, for: "ClusterQuery")
        return unsafe Native(c)
    }
}

package struct ClusterAnswer: Message {
    package var cluster: ClusterRow
    /// Absent if the cluster has never had a region.
    package var regions: RegionTable?

    package init(cluster: ClusterRow, regions: RegionTable? = nil) {
        self.cluster = cluster
        self.regions = regions
    }

    package static let layout = unsafe Layout(cairn__cluster_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterAnswer.self)
        cluster = unsafe try ClusterRow(Native(c.pointee.cluster))
        regions = unsafe try c.pointee.regions != nil ? RegionTable(Native(c.pointee.regions)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_answer__init, for: "ClusterAnswer")
        unsafe c.pointee.cluster = try cluster.fill(arena).bound(to: Cairn__ClusterRow.self)
        if let regions {
            unsafe c.pointee.regions = try regions.fill(arena).bound(to: Cairn__RegionTable.self)
        }
        return unsafe Native(c)
    }
}

/// Lists nodes by number. Other numbered objects are listed in the same order.
package struct NodesQuery: Message {
    package var after: UInt64
    package var countMax: UInt32

    package init(after: UInt64, countMax: UInt32) {
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__nodes_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodesQuery.self)
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__nodes_query__init, for: "NodesQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

/// Looks up a node. Exactly one field must be set.
package struct NodeQuery: Message {
    package var node: UInt64?
    /// At most 253 bytes.
    package var name: String?
    /// The hash of the node's public key. Exactly 32 bytes.
    package var key: FixedBytes<32>?
    /// The fingerprint of one of the node's certificates. Exactly 32 bytes.
    package var certificate: FixedBytes<32>?

    package init(
        node: UInt64? = nil, name: String? = nil, key: FixedBytes<32>? = nil,
        certificate: FixedBytes<32>? = nil
    ) {
        self.node = node
        self.name = name
        self.key = key
        self.certificate = certificate
    }

    package static let layout = unsafe Layout(cairn__node_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeQuery.self)
        node = unsafe c.pointee.has_node != 0 ? c.pointee.node : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 253, "NodeQuery.name") : nil
        key =
            unsafe try c.pointee.has_key != 0 ? readFixedBytes(c.pointee.key, "NodeQuery.key") : nil
        certificate =
            unsafe try c.pointee.has_certificate != 0
            ? readFixedBytes(c.pointee.certificate, "NodeQuery.certificate") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_query__init, for: "NodeQuery")
        if let node {
            unsafe c.pointee.has_node = 1
            unsafe c.pointee.node = node
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 253, "NodeQuery.name")
        }
        if let key {
            unsafe c.pointee.has_key = 1
            unsafe c.pointee.key = try arena.bytes(key, "NodeQuery.key")
        }
        if let certificate {
            unsafe c.pointee.has_certificate = 1
            unsafe c.pointee.certificate = try arena.bytes(certificate, "NodeQuery.certificate")
        }
        return unsafe Native(c)
    }
}

package struct NodesAnswer: Message {
    /// At most 1000 items.
    package var nodes: [ClusterNodeInfo]
    package var hasMore: Bool

    package init(nodes: [ClusterNodeInfo] = [], hasMore: Bool) {
        self.nodes = nodes
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__nodes_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodesAnswer.self)
        nodes = unsafe try readList(
            c.pointee.nodes, count: c.pointee.n_nodes, max: 1000, "NodesAnswer.nodes"
        ) { item throws(SchemaError) in unsafe try ClusterNodeInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__nodes_answer__init, for: "NodesAnswer")
        unsafe (c.pointee.nodes, c.pointee.n_nodes) = try arena.list(
            nodes, max: 1000, "NodesAnswer.nodes"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ClusterNodeInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct ClusterNodeInfo: Message {
    package var node: UInt64
    package var row: ClusterNodeRow

    package init(node: UInt64, row: ClusterNodeRow) {
        self.node = node
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__cluster_node_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterNodeInfo.self)
        node = unsafe c.pointee.node
        row = unsafe try ClusterNodeRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_node_info__init, for: "ClusterNodeInfo")
        unsafe c.pointee.node = node
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__ClusterNodeRow.self)
        return unsafe Native(c)
    }
}

package struct TokensQuery: Message {
    package var after: UInt64
    package var countMax: UInt32

    package init(after: UInt64, countMax: UInt32) {
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__tokens_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TokensQuery.self)
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__tokens_query__init, for: "TokensQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct TokensAnswer: Message {
    /// At most 1000 items.
    package var tokens: [JoinTokenInfo]
    package var hasMore: Bool

    package init(tokens: [JoinTokenInfo] = [], hasMore: Bool) {
        self.tokens = tokens
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__tokens_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TokensAnswer.self)
        tokens = unsafe try readList(
            c.pointee.tokens, count: c.pointee.n_tokens, max: 1000, "TokensAnswer.tokens"
        ) { item throws(SchemaError) in unsafe try JoinTokenInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__tokens_answer__init, for: "TokensAnswer")
        unsafe (c.pointee.tokens, c.pointee.n_tokens) = try arena.list(
            tokens, max: 1000, "TokensAnswer.tokens"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__JoinTokenInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

/// A join token, without its hash.
package struct JoinTokenInfo: Message {
    package var token: UInt64
    package var roles: NodeRoles
    package var useCountLeft: UInt32
    package var expires: UInt64
    package var isRevoked: Bool
    /// At most 1 KiB.
    package var notes: String
    package var createdBy: UInt64
    package var created: UInt64
    package var revision: UInt64
    /// Absent for the default region.
    package var region: UInt32?

    package init(
        token: UInt64, roles: NodeRoles, useCountLeft: UInt32, expires: UInt64, isRevoked: Bool,
        notes: String, createdBy: UInt64, created: UInt64, revision: UInt64, region: UInt32? = nil
    ) {
        self.token = token
        self.roles = roles
        self.useCountLeft = useCountLeft
        self.expires = expires
        self.isRevoked = isRevoked
        self.notes = notes
        self.createdBy = createdBy
        self.created = created
        self.revision = revision
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__join_token_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JoinTokenInfo.self)
        token = unsafe c.pointee.token
        roles = unsafe try NodeRoles(Native(c.pointee.roles))
        useCountLeft = unsafe c.pointee.use_count_left
        expires = unsafe c.pointee.expires
        isRevoked = unsafe c.pointee.is_revoked != 0
        notes = unsafe try readText(c.pointee.notes, max: 1024, "JoinTokenInfo.notes")
        createdBy = unsafe c.pointee.created_by
        created = unsafe c.pointee.created
        revision = unsafe c.pointee.revision
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__join_token_info__init, for: "JoinTokenInfo")
        unsafe c.pointee.token = token
        unsafe c.pointee.roles = try roles.fill(arena).bound(to: Cairn__NodeRoles.self)
        unsafe c.pointee.use_count_left = useCountLeft
        unsafe c.pointee.expires = expires
        unsafe c.pointee.is_revoked = isRevoked ? 1 : 0
        unsafe c.pointee.notes = try arena.text(notes, max: 1024, "JoinTokenInfo.notes")
        unsafe c.pointee.created_by = createdBy
        unsafe c.pointee.created = created
        unsafe c.pointee.revision = revision
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct ZonesQuery: Message {
    /// At most 253 bytes.
    package var after: String
    package var countMax: UInt32

    package init(after: String, countMax: UInt32) {
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__zones_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ZonesQuery.self)
        after = unsafe try readText(c.pointee.after, max: 253, "ZonesQuery.after")
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__zones_query__init, for: "ZonesQuery")
        unsafe c.pointee.after = try arena.text(after, max: 253, "ZonesQuery.after")
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct ZonesAnswer: Message {
    /// At most 1000 items.
    package var zones: [ZoneInfo]
    package var hasMore: Bool

    package init(zones: [ZoneInfo] = [], hasMore: Bool) {
        self.zones = zones
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__zones_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ZonesAnswer.self)
        zones = unsafe try readList(
            c.pointee.zones, count: c.pointee.n_zones, max: 1000, "ZonesAnswer.zones"
        ) { item throws(SchemaError) in unsafe try ZoneInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__zones_answer__init, for: "ZonesAnswer")
        unsafe (c.pointee.zones, c.pointee.n_zones) = try arena.list(
            zones, max: 1000, "ZonesAnswer.zones"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__ZoneInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct ZoneInfo: Message {
    /// At most 63 bytes.
    package var name: String
    package var row: ZoneRow

    package init(name: String, row: ZoneRow) {
        self.name = name
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__zone_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ZoneInfo.self)
        name = unsafe try readText(c.pointee.name, max: 63, "ZoneInfo.name")
        row = unsafe try ZoneRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__zone_info__init, for: "ZoneInfo")
        unsafe c.pointee.name = try arena.text(name, max: 63, "ZoneInfo.name")
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__ZoneRow.self)
        return unsafe Native(c)
    }
}

package struct ShardsQuery: Message {
    /// The last shard of the previous page. If absent, the list starts with the control group.
    package var after: UInt64?
    package var countMax: UInt32
    /// Lists only shards with a member on this node.
    package var node: UInt64?

    package init(after: UInt64? = nil, countMax: UInt32, node: UInt64? = nil) {
        self.after = after
        self.countMax = countMax
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__shards_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardsQuery.self)
        after = unsafe c.pointee.has_after != 0 ? c.pointee.after : nil
        countMax = unsafe c.pointee.count_max
        node = unsafe c.pointee.has_node != 0 ? c.pointee.node : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shards_query__init, for: "ShardsQuery")
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = after
        }
        unsafe c.pointee.count_max = countMax
        if let node {
            unsafe c.pointee.has_node = 1
            unsafe c.pointee.node = node
        }
        return unsafe Native(c)
    }
}

package struct ShardsAnswer: Message {
    /// At most 1000 items.
    package var shards: [ShardInfo]
    package var hasMore: Bool

    package init(shards: [ShardInfo] = [], hasMore: Bool) {
        self.shards = shards
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__shards_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardsAnswer.self)
        shards = unsafe try readList(
            c.pointee.shards, count: c.pointee.n_shards, max: 1000, "ShardsAnswer.shards"
        ) { item throws(SchemaError) in unsafe try ShardInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shards_answer__init, for: "ShardsAnswer")
        unsafe (c.pointee.shards, c.pointee.n_shards) = try arena.list(
            shards, max: 1000, "ShardsAnswer.shards"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__ShardInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct ShardInfo: Message {
    package var shard: UInt64
    package var row: ShardRow

    package init(shard: UInt64, row: ShardRow) {
        self.shard = shard
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__shard_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardInfo.self)
        shard = unsafe c.pointee.shard
        row = unsafe try ShardRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shard_info__init, for: "ShardInfo")
        unsafe c.pointee.shard = shard
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__ShardRow.self)
        return unsafe Native(c)
    }
}

package struct SlotsQuery: Message {
    /// The epoch of the hash slot table that the caller knows. The answer has the changes since then,
    /// if they are still stored.
    package var after: UInt64?

    package init(after: UInt64? = nil) {
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__slots_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotsQuery.self)
        after = unsafe c.pointee.has_after != 0 ? c.pointee.after : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slots_query__init, for: "SlotsQuery")
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = after
        }
        return unsafe Native(c)
    }
}

package struct SlotsAnswer: Message {
    package var epoch: UInt64
    /// The whole hash slot table; empty if `changes` is enough to update the caller's copy.
    /// At most 4096 items.
    package var runs: [SlotRun]
    /// At most 1000 items.
    package var changes: [SlotChangeRow]
    /// Absent if the cluster has never had a region.
    package var regions: RegionTable?
    /// The shards outside the default region. At most 8192 items.
    package var shardRegions: [ShardRegion]

    package init(
        epoch: UInt64, runs: [SlotRun] = [], changes: [SlotChangeRow] = [],
        regions: RegionTable? = nil, shardRegions: [ShardRegion] = []
    ) {
        self.epoch = epoch
        self.runs = runs
        self.changes = changes
        self.regions = regions
        self.shardRegions = shardRegions
    }

    package static let layout = unsafe Layout(cairn__slots_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotsAnswer.self)
        epoch = unsafe c.pointee.epoch
        runs = unsafe try readList(
            c.pointee.runs, count: c.pointee.n_runs, max: 4096, "SlotsAnswer.runs"
        ) { item throws(SchemaError) in unsafe try SlotRun(Native(item)) }
        changes = unsafe try readList(
            c.pointee.changes, count: c.pointee.n_changes, max: 1000, "SlotsAnswer.changes"
        ) { item throws(SchemaError) in unsafe try SlotChangeRow(Native(item)) }
        regions = unsafe try c.pointee.regions != nil ? RegionTable(Native(c.pointee.regions)) : nil
        shardRegions = unsafe try readList(
            c.pointee.shard_regions, count: c.pointee.n_shard_regions, max: 8192,
            "SlotsAnswer.shard_regions"
        ) { item throws(SchemaError) in unsafe try ShardRegion(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slots_answer__init, for: "SlotsAnswer")
        unsafe c.pointee.epoch = epoch
        unsafe (c.pointee.runs, c.pointee.n_runs) = try arena.list(
            runs, max: 4096, "SlotsAnswer.runs"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__SlotRun.self) }
        unsafe (c.pointee.changes, c.pointee.n_changes) = try arena.list(
            changes, max: 1000, "SlotsAnswer.changes"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SlotChangeRow.self)
        }
        if let regions {
            unsafe c.pointee.regions = try regions.fill(arena).bound(to: Cairn__RegionTable.self)
        }
        unsafe (c.pointee.shard_regions, c.pointee.n_shard_regions) = try arena.list(
            shardRegions, max: 8192, "SlotsAnswer.shard_regions"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ShardRegion.self)
        }
        return unsafe Native(c)
    }
}

package struct MovesQuery: Message {
    package var after: UInt64
    package var countMax: UInt32
    /// Lists only the hash slot moves that have begun.
    package var isActive: Bool

    package init(after: UInt64, countMax: UInt32, isActive: Bool) {
        self.after = after
        self.countMax = countMax
        self.isActive = isActive
    }

    package static let layout = unsafe Layout(cairn__moves_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MovesQuery.self)
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
        isActive = unsafe c.pointee.is_active != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__moves_query__init, for: "MovesQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        unsafe c.pointee.is_active = isActive ? 1 : 0
        return unsafe Native(c)
    }
}

package struct MovesAnswer: Message {
    /// At most 1000 items.
    package var moves: [SlotMoveInfo]
    package var hasMore: Bool

    package init(moves: [SlotMoveInfo] = [], hasMore: Bool) {
        self.moves = moves
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__moves_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MovesAnswer.self)
        moves = unsafe try readList(
            c.pointee.moves, count: c.pointee.n_moves, max: 1000, "MovesAnswer.moves"
        ) { item throws(SchemaError) in unsafe try SlotMoveInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__moves_answer__init, for: "MovesAnswer")
        unsafe (c.pointee.moves, c.pointee.n_moves) = try arena.list(
            moves, max: 1000, "MovesAnswer.moves"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SlotMoveInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct SlotMoveInfo: Message {
    package var move: UInt64
    package var row: SlotMoveRow

    package init(move: UInt64, row: SlotMoveRow) {
        self.move = move
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__slot_move_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotMoveInfo.self)
        move = unsafe c.pointee.move
        row = unsafe try SlotMoveRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_move_info__init, for: "SlotMoveInfo")
        unsafe c.pointee.move = move
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__SlotMoveRow.self)
        return unsafe Native(c)
    }
}

package struct PlacementQuery: Message {
    /// Whether the answer has the cold store's secrets. Only the cluster itself gets them.
    package var hasSecrets: Bool?
    /// Absent for the default region.
    package var region: UInt32?

    package init(hasSecrets: Bool? = nil, region: UInt32? = nil) {
        self.hasSecrets = hasSecrets
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__placement_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlacementQuery.self)
        hasSecrets = unsafe c.pointee.has_has_secrets != 0 ? c.pointee.has_secrets != 0 : nil
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__placement_query__init, for: "PlacementQuery")
        if let hasSecrets {
            unsafe c.pointee.has_has_secrets = 1
            unsafe c.pointee.has_secrets = hasSecrets ? 1 : 0
        }
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct PlacementAnswer: Message {
    /// The current epoch (version number) of the chunk placement; 0 if there is no placement yet.
    package var epoch: UInt64
    package var current: PlacementRow?
    /// The epoch of the pending chunk placement, while the placement is changing.
    package var epochNext: UInt64?
    package var next: PlacementRow?
    package var change: PlacementChangeRow?
    package var coldStore: ColdStoreRow?

    package init(
        epoch: UInt64, current: PlacementRow? = nil, epochNext: UInt64? = nil,
        next: PlacementRow? = nil, change: PlacementChangeRow? = nil, coldStore: ColdStoreRow? = nil
    ) {
        self.epoch = epoch
        self.current = current
        self.epochNext = epochNext
        self.next = next
        self.change = change
        self.coldStore = coldStore
    }

    package static let layout = unsafe Layout(cairn__placement_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlacementAnswer.self)
        epoch = unsafe c.pointee.epoch
        current =
            unsafe try c.pointee.current != nil ? PlacementRow(Native(c.pointee.current)) : nil
        epochNext = unsafe c.pointee.has_epoch_next != 0 ? c.pointee.epoch_next : nil
        next = unsafe try c.pointee.next != nil ? PlacementRow(Native(c.pointee.next)) : nil
        change =
            unsafe try c.pointee.change != nil ? PlacementChangeRow(Native(c.pointee.change)) : nil
        coldStore =
            unsafe try c.pointee.cold_store != nil
            ? ColdStoreRow(Native(c.pointee.cold_store)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__placement_answer__init, for: "PlacementAnswer")
        unsafe c.pointee.epoch = epoch
        if let current {
            unsafe c.pointee.current = try current.fill(arena).bound(to: Cairn__PlacementRow.self)
        }
        if let epochNext {
            unsafe c.pointee.has_epoch_next = 1
            unsafe c.pointee.epoch_next = epochNext
        }
        if let next {
            unsafe c.pointee.next = try next.fill(arena).bound(to: Cairn__PlacementRow.self)
        }
        if let change {
            unsafe c.pointee.change = try change.fill(arena).bound(
                to: Cairn__PlacementChangeRow.self)
        }
        if let coldStore {
            unsafe c.pointee.cold_store = try coldStore.fill(arena).bound(
                to: Cairn__ColdStoreRow.self)
        }
        return unsafe Native(c)
    }
}

package struct AccountsQuery: Message {
    package var after: UInt64
    package var countMax: UInt32
    /// Lists only accounts with an email address in this domain. At most 1 KiB.
    package var domain: String?

    package init(after: UInt64, countMax: UInt32, domain: String? = nil) {
        self.after = after
        self.countMax = countMax
        self.domain = domain
    }

    package static let layout = unsafe Layout(cairn__accounts_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountsQuery.self)
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
        domain =
            unsafe try c.pointee.domain != nil
            ? readText(c.pointee.domain, max: 1024, "AccountsQuery.domain") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__accounts_query__init, for: "AccountsQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        if let domain {
            unsafe c.pointee.domain = try arena.text(domain, max: 1024, "AccountsQuery.domain")
        }
        return unsafe Native(c)
    }
}

package struct AccountsAnswer: Message {
    /// At most 1000 items.
    package var accounts: [AccountInfo]
    package var hasMore: Bool

    package init(accounts: [AccountInfo] = [], hasMore: Bool) {
        self.accounts = accounts
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__accounts_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountsAnswer.self)
        accounts = unsafe try readList(
            c.pointee.accounts, count: c.pointee.n_accounts, max: 1000, "AccountsAnswer.accounts"
        ) { item throws(SchemaError) in unsafe try AccountInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__accounts_answer__init, for: "AccountsAnswer")
        unsafe (c.pointee.accounts, c.pointee.n_accounts) = try arena.list(
            accounts, max: 1000, "AccountsAnswer.accounts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct AccountInfo: Message {
    package var account: UInt64
    package var row: AccountRow

    package init(account: UInt64, row: AccountRow) {
        self.account = account
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__account_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountInfo.self)
        account = unsafe c.pointee.account
        row = unsafe try AccountRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_info__init, for: "AccountInfo")
        unsafe c.pointee.account = account
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__AccountRow.self)
        return unsafe Native(c)
    }
}

/// Looks up an account. Exactly one field must be set.
package struct AccountQuery: Message {
    package var account: UInt64?
    /// At most 253 bytes.
    package var name: String?
    /// At most 254 bytes.
    package var email: String?
    /// SHA-256 of one of the account's unexpired tokens. Exactly 32 bytes.
    package var token: FixedBytes<32>?

    package init(
        account: UInt64? = nil, name: String? = nil, email: String? = nil,
        token: FixedBytes<32>? = nil
    ) {
        self.account = account
        self.name = name
        self.email = email
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__account_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountQuery.self)
        account = unsafe c.pointee.has_account != 0 ? c.pointee.account : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 253, "AccountQuery.name") : nil
        email =
            unsafe try c.pointee.email != nil
            ? readText(c.pointee.email, max: 254, "AccountQuery.email") : nil
        token =
            unsafe try c.pointee.has_token != 0
            ? readFixedBytes(c.pointee.token, "AccountQuery.token") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_query__init, for: "AccountQuery")
        if let account {
            unsafe c.pointee.has_account = 1
            unsafe c.pointee.account = account
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 253, "AccountQuery.name")
        }
        if let email {
            unsafe c.pointee.email = try arena.text(email, max: 254, "AccountQuery.email")
        }
        if let token {
            unsafe c.pointee.has_token = 1
            unsafe c.pointee.token = try arena.bytes(token, "AccountQuery.token")
        }
        return unsafe Native(c)
    }
}

/// An account, with everything that determines its access.
package struct AccountAnswer: Message {
    package var account: AccountInfo
    /// At most 256 items.
    package var groups: [GroupNumber]
    /// The domain of the account's email address, if that domain is registered. At most 253 bytes.
    package var domain: String?
    /// The quota of the account's drive, in bytes.
    package var byteCountMax: UInt64
    /// Logins are refused until this time.
    package var lockedUntil: UInt64?
    /// The account's own drive, which is created on first use.
    package var drive: UInt64
    /// The nanoseconds for which drives retain deleted data, from format version 6 on.
    package var rewindTime: UInt64?
    /// The drive that lists the items shared with the whole domain.
    package var domainDrive: UInt64?
    /// The token by which the account was found.
    package var token: AccountTokenInfo?
    /// The cluster requires two-factor authentication, and the account hasn't set it up.
    package var needsSecondFactor: Bool?
    /// The cluster's settings forbid public links.
    package var areLinksForbidden: Bool?
    /// The cluster's policy; absent while it has the defaults.
    package var policy: DrivePolicy?
    /// The setting `audit.reads` is on.
    package var auditsReads: Bool?
    /// Absent while scanning is off.
    package var scan: ScanPolicy?
    /// Why users can't change anything. Absent while the cluster is writable. At most 255 bytes.
    package var readOnlyReason: String?

    package init(
        account: AccountInfo, groups: [GroupNumber] = [], domain: String? = nil,
        byteCountMax: UInt64, lockedUntil: UInt64? = nil, drive: UInt64, rewindTime: UInt64? = nil,
        domainDrive: UInt64? = nil, token: AccountTokenInfo? = nil, needsSecondFactor: Bool? = nil,
        areLinksForbidden: Bool? = nil, policy: DrivePolicy? = nil, auditsReads: Bool? = nil,
        scan: ScanPolicy? = nil, readOnlyReason: String? = nil
    ) {
        self.account = account
        self.groups = groups
        self.domain = domain
        self.byteCountMax = byteCountMax
        self.lockedUntil = lockedUntil
        self.drive = drive
        self.rewindTime = rewindTime
        self.domainDrive = domainDrive
        self.token = token
        self.needsSecondFactor = needsSecondFactor
        self.areLinksForbidden = areLinksForbidden
        self.policy = policy
        self.auditsReads = auditsReads
        self.scan = scan
        self.readOnlyReason = readOnlyReason
    }

    package static let layout = unsafe Layout(cairn__account_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountAnswer.self)
        account = unsafe try AccountInfo(Native(c.pointee.account))
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 256, "AccountAnswer.groups"
        ) { item throws(SchemaError) in unsafe try GroupNumber(Native(item)) }
        domain =
            unsafe try c.pointee.domain != nil
            ? readText(c.pointee.domain, max: 253, "AccountAnswer.domain") : nil
        byteCountMax = unsafe c.pointee.byte_count_max
        lockedUntil = unsafe c.pointee.has_locked_until != 0 ? c.pointee.locked_until : nil
        drive = unsafe c.pointee.drive
        rewindTime = unsafe c.pointee.has_rewind_time != 0 ? c.pointee.rewind_time : nil
        domainDrive = unsafe c.pointee.has_domain_drive != 0 ? c.pointee.domain_drive : nil
        token = unsafe try c.pointee.token != nil ? AccountTokenInfo(Native(c.pointee.token)) : nil
        needsSecondFactor =
            unsafe c.pointee.has_needs_second_factor != 0 ? c.pointee.needs_second_factor != 0 : nil
        areLinksForbidden =
            unsafe c.pointee.has_are_links_forbidden != 0 ? c.pointee.are_links_forbidden != 0 : nil
        policy = unsafe try c.pointee.policy != nil ? DrivePolicy(Native(c.pointee.policy)) : nil
        auditsReads = unsafe c.pointee.has_audits_reads != 0 ? c.pointee.audits_reads != 0 : nil
        scan = unsafe try c.pointee.scan != nil ? ScanPolicy(Native(c.pointee.scan)) : nil
        readOnlyReason =
            unsafe try c.pointee.read_only_reason != nil
            ? readText(c.pointee.read_only_reason, max: 255, "AccountAnswer.read_only_reason") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_answer__init, for: "AccountAnswer")
        unsafe c.pointee.account = try account.fill(arena).bound(to: Cairn__AccountInfo.self)
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 256, "AccountAnswer.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__GroupNumber.self)
        }
        if let domain {
            unsafe c.pointee.domain = try arena.text(domain, max: 253, "AccountAnswer.domain")
        }
        unsafe c.pointee.byte_count_max = byteCountMax
        if let lockedUntil {
            unsafe c.pointee.has_locked_until = 1
            unsafe c.pointee.locked_until = lockedUntil
        }
        unsafe c.pointee.drive = drive
        if let rewindTime {
            unsafe c.pointee.has_rewind_time = 1
            unsafe c.pointee.rewind_time = rewindTime
        }
        if let domainDrive {
            unsafe c.pointee.has_domain_drive = 1
            unsafe c.pointee.domain_drive = domainDrive
        }
        if let token {
            unsafe c.pointee.token = try token.fill(arena).bound(to: Cairn__AccountTokenInfo.self)
        }
        if let needsSecondFactor {
            unsafe c.pointee.has_needs_second_factor = 1
            unsafe c.pointee.needs_second_factor = needsSecondFactor ? 1 : 0
        }
        if let areLinksForbidden {
            unsafe c.pointee.has_are_links_forbidden = 1
            unsafe c.pointee.are_links_forbidden = areLinksForbidden ? 1 : 0
        }
        if let policy {
            unsafe c.pointee.policy = try policy.fill(arena).bound(to: Cairn__DrivePolicy.self)
        }
        if let auditsReads {
            unsafe c.pointee.has_audits_reads = 1
            unsafe c.pointee.audits_reads = auditsReads ? 1 : 0
        }
        if let scan {
            unsafe c.pointee.scan = try scan.fill(arena).bound(to: Cairn__ScanPolicy.self)
        }
        if let readOnlyReason {
            unsafe c.pointee.read_only_reason = try arena.text(
                readOnlyReason, max: 255, "AccountAnswer.read_only_reason")
        }
        return unsafe Native(c)
    }
}

package struct AccountTokensQuery: Message {
    package var account: UInt64

    package init(account: UInt64) {
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__account_tokens_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountTokensQuery.self)
        account = unsafe c.pointee.account
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_tokens_query__init, for: "AccountTokensQuery")
        unsafe c.pointee.account = account
        return unsafe Native(c)
    }
}

package struct AccountTokensAnswer: Message {
    /// At most 1000 items.
    package var tokens: [AccountTokenInfo]

    package init(tokens: [AccountTokenInfo] = []) {
        self.tokens = tokens
    }

    package static let layout = unsafe Layout(cairn__account_tokens_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountTokensAnswer.self)
        tokens = unsafe try readList(
            c.pointee.tokens, count: c.pointee.n_tokens, max: 1000, "AccountTokensAnswer.tokens"
        ) { item throws(SchemaError) in unsafe try AccountTokenInfo(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__account_tokens_answer__init, for: "AccountTokensAnswer")
        unsafe (c.pointee.tokens, c.pointee.n_tokens) = try arena.list(
            tokens, max: 1000, "AccountTokensAnswer.tokens"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountTokenInfo.self)
        }
        return unsafe Native(c)
    }
}

package struct AccountTokenInfo: Message {
    package var token: UInt64
    package var row: AccountTokenRow

    package init(token: UInt64, row: AccountTokenRow) {
        self.token = token
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__account_token_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountTokenInfo.self)
        token = unsafe c.pointee.token
        row = unsafe try AccountTokenRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_token_info__init, for: "AccountTokenInfo")
        unsafe c.pointee.token = token
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__AccountTokenRow.self)
        return unsafe Native(c)
    }
}

package struct GroupNumber: Message {
    package var group: UInt64
    /// The drive that lists the items shared with the group.
    package var drive: UInt64

    package init(group: UInt64, drive: UInt64) {
        self.group = group
        self.drive = drive
    }

    package static let layout = unsafe Layout(cairn__group_number__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupNumber.self)
        group = unsafe c.pointee.group
        drive = unsafe c.pointee.drive
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__group_number__init, for: "GroupNumber")
        unsafe c.pointee.group = group
        unsafe c.pointee.drive = drive
        return unsafe Native(c)
    }
}

/// Reads the credentials for checking a login. Only the cluster itself may send this query.
package struct CredentialsQuery: Message {
    package var account: AccountQuery

    package init(account: AccountQuery) {
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__credentials_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CredentialsQuery.self)
        account = unsafe try AccountQuery(Native(c.pointee.account))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__credentials_query__init, for: "CredentialsQuery")
        unsafe c.pointee.account = try account.fill(arena).bound(to: Cairn__AccountQuery.self)
        return unsafe Native(c)
    }
}

package struct CredentialsAnswer: Message {
    package var account: AccountInfo
    package var credentials: CredentialsRow
    package var login: LoginRow?

    package init(account: AccountInfo, credentials: CredentialsRow, login: LoginRow? = nil) {
        self.account = account
        self.credentials = credentials
        self.login = login
    }

    package static let layout = unsafe Layout(cairn__credentials_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CredentialsAnswer.self)
        account = unsafe try AccountInfo(Native(c.pointee.account))
        credentials = unsafe try CredentialsRow(Native(c.pointee.credentials))
        login = unsafe try c.pointee.login != nil ? LoginRow(Native(c.pointee.login)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__credentials_answer__init, for: "CredentialsAnswer")
        unsafe c.pointee.account = try account.fill(arena).bound(to: Cairn__AccountInfo.self)
        unsafe c.pointee.credentials = try credentials.fill(arena).bound(
            to: Cairn__CredentialsRow.self)
        if let login {
            unsafe c.pointee.login = try login.fill(arena).bound(to: Cairn__LoginRow.self)
        }
        return unsafe Native(c)
    }
}

package struct GroupsQuery: Message {
    package var after: UInt64
    package var countMax: UInt32

    package init(after: UInt64, countMax: UInt32) {
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__groups_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupsQuery.self)
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__groups_query__init, for: "GroupsQuery")
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

/// Looks up a group. Exactly one field must be set.
package struct GroupQuery: Message {
    package var group: UInt64?
    /// At most 253 bytes.
    package var name: String?

    package init(group: UInt64? = nil, name: String? = nil) {
        self.group = group
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__group_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupQuery.self)
        group = unsafe c.pointee.has_group != 0 ? c.pointee.group : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 253, "GroupQuery.name") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__group_query__init, for: "GroupQuery")
        if let group {
            unsafe c.pointee.has_group = 1
            unsafe c.pointee.group = group
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 253, "GroupQuery.name")
        }
        return unsafe Native(c)
    }
}

package struct GroupsAnswer: Message {
    /// At most 1000 items.
    package var groups: [AccountGroupInfo]
    package var hasMore: Bool

    package init(groups: [AccountGroupInfo] = [], hasMore: Bool) {
        self.groups = groups
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__groups_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupsAnswer.self)
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 1000, "GroupsAnswer.groups"
        ) { item throws(SchemaError) in unsafe try AccountGroupInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__groups_answer__init, for: "GroupsAnswer")
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 1000, "GroupsAnswer.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountGroupInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct AccountGroupInfo: Message {
    package var group: UInt64
    package var row: AccountGroupRow

    package init(group: UInt64, row: AccountGroupRow) {
        self.group = group
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__account_group_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountGroupInfo.self)
        group = unsafe c.pointee.group
        row = unsafe try AccountGroupRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_group_info__init, for: "AccountGroupInfo")
        unsafe c.pointee.group = group
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__AccountGroupRow.self)
        return unsafe Native(c)
    }
}

package struct MembersQuery: Message {
    package var group: UInt64
    package var after: UInt64
    package var countMax: UInt32

    package init(group: UInt64, after: UInt64, countMax: UInt32) {
        self.group = group
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__members_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MembersQuery.self)
        group = unsafe c.pointee.group
        after = unsafe c.pointee.after
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__members_query__init, for: "MembersQuery")
        unsafe c.pointee.group = group
        unsafe c.pointee.after = after
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct DomainsQuery: Message {
    /// At most 1 KiB.
    package var after: String
    package var countMax: UInt32

    package init(after: String, countMax: UInt32) {
        self.after = after
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__domains_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DomainsQuery.self)
        after = unsafe try readText(c.pointee.after, max: 1024, "DomainsQuery.after")
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__domains_query__init, for: "DomainsQuery")
        unsafe c.pointee.after = try arena.text(after, max: 1024, "DomainsQuery.after")
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct DomainsAnswer: Message {
    /// At most 1000 items.
    package var domains: [DomainInfo]
    package var hasMore: Bool

    package init(domains: [DomainInfo] = [], hasMore: Bool) {
        self.domains = domains
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__domains_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DomainsAnswer.self)
        domains = unsafe try readList(
            c.pointee.domains, count: c.pointee.n_domains, max: 1000, "DomainsAnswer.domains"
        ) { item throws(SchemaError) in unsafe try DomainInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__domains_answer__init, for: "DomainsAnswer")
        unsafe (c.pointee.domains, c.pointee.n_domains) = try arena.list(
            domains, max: 1000, "DomainsAnswer.domains"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__DomainInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct DomainInfo: Message {
    /// At most 253 bytes.
    package var name: String
    package var row: DomainRow

    package init(name: String, row: DomainRow) {
        self.name = name
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__domain_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DomainInfo.self)
        name = unsafe try readText(c.pointee.name, max: 253, "DomainInfo.name")
        row = unsafe try DomainRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__domain_info__init, for: "DomainInfo")
        unsafe c.pointee.name = try arena.text(name, max: 253, "DomainInfo.name")
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__DomainRow.self)
        return unsafe Native(c)
    }
}

package struct SettingsQuery: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__settings_query__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__settings_query__init, for: "SettingsQuery")
        return unsafe Native(c)
    }
}

package struct SettingsAnswer: Message {
    /// All settings of the cluster's format version. At most 256 items.
    package var settings: [SettingInfo]

    package init(settings: [SettingInfo] = []) {
        self.settings = settings
    }

    package static let layout = unsafe Layout(cairn__settings_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SettingsAnswer.self)
        settings = unsafe try readList(
            c.pointee.settings, count: c.pointee.n_settings, max: 256, "SettingsAnswer.settings"
        ) { item throws(SchemaError) in unsafe try SettingInfo(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__settings_answer__init, for: "SettingsAnswer")
        unsafe (c.pointee.settings, c.pointee.n_settings) = try arena.list(
            settings, max: 256, "SettingsAnswer.settings"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SettingInfo.self)
        }
        return unsafe Native(c)
    }
}

package struct SettingInfo: Message {
    /// At most 63 bytes.
    package var name: String
    /// The setting's effective value.
    package var value: SettingValue
    /// Absent if the setting has its default value.
    package var row: SettingRow?

    package init(name: String, value: SettingValue, row: SettingRow? = nil) {
        self.name = name
        self.value = value
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__setting_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SettingInfo.self)
        name = unsafe try readText(c.pointee.name, max: 63, "SettingInfo.name")
        value = unsafe try SettingValue(Native(c.pointee.value))
        row = unsafe try c.pointee.row != nil ? SettingRow(Native(c.pointee.row)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__setting_info__init, for: "SettingInfo")
        unsafe c.pointee.name = try arena.text(name, max: 63, "SettingInfo.name")
        unsafe c.pointee.value = try value.fill(arena).bound(to: Cairn__SettingValue.self)
        if let row {
            unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__SettingRow.self)
        }
        return unsafe Native(c)
    }
}

/// Lists the audit trail, newest first.
package struct AuditQuery: Message {
    /// Lists only audit rows with a lower sequence number than this.
    package var before: UInt64?
    package var countMax: UInt32

    package init(before: UInt64? = nil, countMax: UInt32) {
        self.before = before
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__audit_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AuditQuery.self)
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__audit_query__init, for: "AuditQuery")
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct AuditAnswer: Message {
    /// At most 1000 items.
    package var changes: [AuditRowInfo]
    package var hasMore: Bool

    package init(changes: [AuditRowInfo] = [], hasMore: Bool) {
        self.changes = changes
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__audit_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AuditAnswer.self)
        changes = unsafe try readList(
            c.pointee.changes, count: c.pointee.n_changes, max: 1000, "AuditAnswer.changes"
        ) { item throws(SchemaError) in unsafe try AuditRowInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__audit_answer__init, for: "AuditAnswer")
        unsafe (c.pointee.changes, c.pointee.n_changes) = try arena.list(
            changes, max: 1000, "AuditAnswer.changes"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AuditRowInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct AuditRowInfo: Message {
    package var sequence: UInt64
    package var row: AuditRow

    package init(sequence: UInt64, row: AuditRow) {
        self.sequence = sequence
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__audit_row_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AuditRowInfo.self)
        sequence = unsafe c.pointee.sequence
        row = unsafe try AuditRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__audit_row_info__init, for: "AuditRowInfo")
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__AuditRow.self)
        return unsafe Native(c)
    }
}

/// Asks whether expired rows are due for removal, so that the leader has to propose `SweepControl`.
package struct ControlDueQuery: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__control_due_query__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_due_query__init, for: "ControlDueQuery")
        return unsafe Native(c)
    }
}

package struct ControlDueAnswer: Message {
    /// The earliest time at which expired rows are due for removal; absent if no removal is scheduled.
    package var due: UInt64?

    package init(due: UInt64? = nil) {
        self.due = due
    }

    package static let layout = unsafe Layout(cairn__control_due_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ControlDueAnswer.self)
        due = unsafe c.pointee.has_due != 0 ? c.pointee.due : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__control_due_answer__init, for: "ControlDueAnswer")
        if let due {
            unsafe c.pointee.has_due = 1
            unsafe c.pointee.due = due
        }
        return unsafe Native(c)
    }
}
