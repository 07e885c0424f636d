internal import Accounts
internal import Cluster
internal import Control
internal import Identity
internal import Schema
internal import VirtualWorld

/// The accounts, groups and domain of one team. It stands in for the control group.
///
/// 1. All of their drives lie in the slots that the run's shards serve.
/// 2. Some queries fail, as if the control group had no leader. Lookups by number never fail,
///    because a gateway would then show the number in place of the name.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SharingDirectory: ControlClient, @unchecked Sendable {
    /// The users who work with files, in ascending order.
    let users: [UInt64]
    /// The administrator has the highest number, and never uses its drive.
    let administrator: UInt64
    let groups: [UInt64]
    let domain: String
    /// The groups of each account, in ascending order.
    var memberships: [UInt64: [UInt64]] = [:]
    var domainMembers: Set<UInt64> = []
    var disabled: UInt64?
    var allowsLinks = true
    private var random: SeededGenerator
    private let failureProbability: Double
    private let rewindTime: UInt64

    static let quota: UInt64 = 1 << 30

    init(team: Int, slots: [UInt32], rewindTime: UInt64, _ draws: SeededGenerator) {
        self.rewindTime = rewindTime
        func numbers(_ count: Int, drive: (UInt64) -> UInt64) -> [UInt64] {
            var (found, number) = ([UInt64](), UInt64(team) << 20)
            while found.count < count {
                number += 1
                if slots.contains(HashSlots.slot(of: drive(number))) { found.append(number) }
            }
            return found
        }
        let accounts = numbers(5, drive: SharedWithMeDrives.drive(ofAccount:))
        (users, administrator) = (Array(accounts.prefix(4)), accounts[4])
        groups = numbers(2, drive: SharedWithMeDrives.drive(ofGroup:))
        domain = "\(numbers(1) { SharedWithMeDrives.drive(ofDomain: "\($0).org") }[0]).org"
        var random = draws
        for user in users {
            memberships[user] = groups.filter { _ in random.chance(0.6) }
            if random.chance(0.6) { domainMembers.insert(user) }
        }
        failureProbability = random.chance(0.5) ? 0.05 : 0
        self.random = random
    }

    var accounts: [UInt64] { users + [administrator] }
    var activeUsers: [UInt64] { users.filter { $0 != disabled } }

    static func drive(of account: UInt64) -> UInt64 { SharedWithMeDrives.drive(ofAccount: account) }
    static func token(of account: UInt64, isReadOnly: Bool) -> String { "\(account) \(isReadOnly)" }

    func userName(of account: UInt64) -> String { "user\(accounts.firstIndex(of: account) ?? 9)" }
    func groupName(of group: UInt64) -> String { "group\(groups.firstIndex(of: group) ?? 9)" }

    func displayName(of account: UInt64) -> String {
        account == 0 ? "a guest with a link" : userName(of: account).uppercased()
    }

    func displayName(of principal: Principal) -> String {
        switch principal.kind {
        case .user: displayName(of: principal.number ?? 0)
        case .group: groupName(of: principal.number ?? 0)
        case .domain: "everyone at \(domain)"
        case .link: "anyone with the link"
        }
    }

    /// The drive that lists the items shared with a principal.
    func shareList(of principal: Principal) -> UInt64 {
        switch principal.kind {
        case .group: SharedWithMeDrives.drive(ofGroup: principal.number ?? 0)
        case .domain: SharedWithMeDrives.drive(ofDomain: domain)
        case .user, .link: Self.drive(of: principal.number ?? 0)
        }
    }

    /// The identity that a gateway must send to the shards for this account.
    func actor(of account: UInt64) -> Schema.Actor {
        var actor = Schema.Actor(user: account)
        actor.groups = (memberships[account] ?? []).map { ActorGroup(group: $0) }
        actor.domain = domainMembers.contains(account) ? domain : nil
        return actor
    }

    // MARK: Queries

    func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        switch question {
        case .account(let query) where query.account != nil: break
        case .group(let query) where query.group != nil: break
        default:
            if random.chance(failureProbability) {
                throw ServiceError(.unavailable, "no_leader", "simulated: the directory is down")
            }
        }
        switch question {
        case .settings: return .settings(settings)
        case .clusterKey:
            return .clusterKey(ClusterKeyAnswer(row: ClusterKeyRow(key: FixedBytes { UInt8($0) })))
        case .account(let query): return answer(to: query)
        case .accounts(let query):
            let rest = accounts.filter { $0 > query.after }
            return .accounts(
                AccountsAnswer(accounts: rest.prefix(3).map(info), hasMore: rest.count > 3))
        case .group(let query):
            let found = groups.filter { $0 == query.group || groupName(of: $0) == query.name }.map {
                let row = AccountGroupRow(
                    name: groupName(of: $0), notes: "", memberCount: 0, created: 0, revision: 1)
                return AccountGroupInfo(group: $0, row: row)
            }
            return .groups(GroupsAnswer(groups: found, hasMore: false))
        case .domains:
            let info = DomainInfo(name: domain, row: DomainRow(notes: "", revision: 1))
            return .domains(DomainsAnswer(domains: [info], hasMore: false))
        default: return .refused(ControlError(code: .malformed))
        }
    }

    private var settings: SettingsAnswer {
        SettingsAnswer(settings: [
            SettingInfo(name: Setting.linksAllowed.name, value: SettingValue(flag: allowsLinks)),
            SettingInfo(name: Setting.requestsOfAccount.name, value: SettingValue(number: 0)),
        ])
    }

    private func info(of account: UInt64) -> AccountInfo {
        let name = userName(of: account)
        let row = AccountRow(
            name: name, displayName: displayName(of: account), email: "\(name)@mail.org",
            status: account == disabled ? .disabled : .active,
            isAdministrator: account == administrator, hasSecondFactor: false, created: 0,
            revision: 1)
        return AccountInfo(account: account, row: row)
    }

    private lazy var tokens: [FixedBytes<32>: (account: UInt64, isReadOnly: Bool)] = Dictionary(
        uniqueKeysWithValues: accounts.flatMap { account in
            [false, true].map {
                (BearerToken(text: Self.token(of: account, isReadOnly: $0)).hash, (account, $0))
            }
        })

    private func answer(to query: AccountQuery) -> ControlQueryAnswerAnswer {
        let token = query.token.flatMap { tokens[$0] }
        let found = accounts.first {
            $0 == token?.account ?? query.account
                || query.name == userName(of: $0)
                || query.email == "\(userName(of: $0))@mail.org"
        }
        guard let account = found else { return .refused(ControlError(code: .noAccount)) }
        var answer = AccountAnswer(
            account: info(of: account),
            groups: (memberships[account] ?? []).map {
                GroupNumber(group: $0, drive: SharedWithMeDrives.drive(ofGroup: $0))
            },
            domain: domainMembers.contains(account) ? domain : nil, byteCountMax: Self.quota,
            drive: Self.drive(of: account), rewindTime: rewindTime)
        if let hash = query.token, let token {
            let row = AccountTokenRow(
                kind: .program, hash: hash, name: "", created: 0, isReadOnly: token.isReadOnly,
                isAdministrative: true)
            answer.token = AccountTokenInfo(token: 1, row: row)
        }
        return .account(answer)
    }
}
