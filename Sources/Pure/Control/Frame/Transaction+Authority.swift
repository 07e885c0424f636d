internal import KeyValue
internal import Schema

// Authorisation of commands and queries.
//
// 1. The cluster itself, actor 0, may do everything, because its nodes authenticate each other.
// 2. An active administrator may do everything except report facts that only a node can know. Such
//    facts are a successful login, a joined node and a moved slot.
// 3. Any other active account may change its own password and two-factor authentication, create API
//    tokens, end its own sessions, and read its own row and tokens.
extension Transaction {
    func authorise(_ command: ControlCommandBody) throws(Failure) {
        guard actor != 0 else { return }
        let account = try actingAccount()
        switch command {
        case .initCluster, .restoreCluster, .sweep, .registerNode, .reportNode, .advanceMove,
            .confirmPartitions, .recordUsage, .createClusterKey,
            .finishPlacement, .useSecondFactor, .useRecoveryCode, .recordLogin:
            throw refusal(.forbidden, actor)
        case .changeAccount(let change): for part in change.parts { try authorise(part) }
        case .changeBackupSchedule(let change):
            switch change.step {
            case .set where account.isAdministrator, .request where account.isAdministrator: return
            default: throw refusal(.forbidden, actor)
            }
        case .changeColdStore(let change) where change.isFromNode: throw refusal(.forbidden, actor)
        case .changeHold: guard account.isAuditor == true else { throw refusal(.forbidden, actor) }
        case .eraseData(let erase) where erase.step == .advance: throw refusal(.forbidden, actor)
        case .setPassword(let set) where set.account == actor: return
        case .updateAccount(let update) where update.isOwnChoice == true:
            let own = UpdateAccount(
                account: actor, revision: update.revision, displayName: update.displayName,
                email: update.email, isOwnChoice: true)
            guard update == own else { throw refusal(.forbidden, actor) }
        case .changeLogins(let change): try authorise(change, by: account)
        case .setSecondFactor(let set) where set.account == actor: return
        case .revokeSessions(let revoke) where revoke.account == actor: return
        case .revokeAccountToken(let revoke) where revoke.account == actor: return
        case .setPushSubscription(let set):
            // Even an administrator must not redirect another account's notifications.
            guard set.account == actor else { throw refusal(.forbidden, actor) }
        case .createAccountToken(let create):
            // No account may create a session token directly: that takes a login, which only a
            // gateway can check.
            let isAllowed =
                switch create.kind {
                case .session: false
                case .program, .accessKey: create.account == actor
                case .administrator: account.isAdministrator
                }
            guard isAllowed else { throw refusal(.forbidden, actor) }
        default:
            guard account.isAdministrator else { throw refusal(.forbidden, actor) }
        }
    }

    func authorise(_ question: ControlQueryQuestion) throws(Failure) {
        if case .trial(let trial) = question { return try authorise(trial.command.body) }
        guard actor != 0 else { return }
        let account = try actingAccount()
        switch question {
        case .holds: guard account.isAuditor == true else { throw refusal(.forbidden, actor) }
        case .request: return
        case .credentials, .clusterKey: throw refusal(.forbidden, actor)
        case .account(let query) where query.token != nil: throw refusal(.forbidden, actor)
        case .account(let query) where query == AccountQuery(account: actor): return
        case .accountTokens(let query) where query.account == actor: return
        default:
            guard account.isAdministrator else { throw refusal(.forbidden, actor) }
        }
    }

    private func actingAccount() throws(Failure) -> AccountRow {
        guard let account = try row(AccountRow.self, at: ControlKeys.account(actor)),
            account.status == .active
        else { throw refusal(.forbidden, actor) }
        return account
    }
}
