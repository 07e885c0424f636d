internal import Cluster
internal import Control
internal import Drive
internal import KeyValue
internal import Schema

// What an account's owner is told about their credentials.
//
// 1. The control group has changed the credentials before the owner's drive is told. A failure of
//    the drive doesn't fail the request, because the change has been made.
// 2. Mail goes only to the account's address, which only administrators set. So no user can make
//    the cluster write to strangers.
extension Authenticator {
    /// Adds a security notification to an account's drive. A retry of the request adds no second.
    func report(
        _ event: SecurityEvent, named name: String? = nil, to id: AccountID? = nil,
        by caller: Caller
    ) async {
        guard options.notifiesOwners,
            let owner = try? await account(AccountQuery(account: (id ?? caller.account).rawValue))
        else { return }
        var notice = NoticeRow(kind: .security, time: 0, name: name)
        notice.event = event
        notice.detail = id == nil ? caller.actor.address : nil
        // The key itself could be one that the client has used in this drive before.
        try? await add(notice, toDriveOf: owner, request: caller.request?.part(.max))
    }

    /// Tells all active administrators that backups need attention.
    package func reportOverdueBackups() async throws {
        for administrator in try await activeAdministrators() {
            guard let owner = try await account(AccountQuery(account: administrator)) else {
                continue
            }
            var notice = NoticeRow(kind: .security, time: 0)
            notice.event = .backupsOverdue
            try await add(notice, toDriveOf: owner, request: nil)
        }
    }

    func activeAdministrators() async throws -> [UInt64] {
        var (found, after) = ([] as [UInt64], 0 as UInt64)
        while case .accounts(let page) = try await query(
            .accounts(AccountsQuery(after: after, countMax: 1000)))
        {
            found += page.accounts.filter { $0.row.isAdministrator && $0.row.status == .active }
                .map(\.account)
            guard page.hasMore, let last = page.accounts.last else { break }
            after = last.account
        }
        return found
    }

    func add(
        _ notice: NoticeRow, toDriveOf owner: AccountAnswer, request: IdempotencyKey?
    ) async throws {
        let transaction = DriveTransaction(
            drive: owner.drive, actor: Schema.Actor(user: owner.account.account),
            operations: [DriveOperation(action: .changeNotices(ChangeNotices(step: .add(notice))))],
            request: request?.id)
        try await send(.transaction(transaction), toDriveOf: owner)
    }

    /// Queues a mail with the link for a temporary password, in place of any earlier such mail.
    /// Returns the address, or nil if the cluster sends no mail or the account has no address.
    package func mailLoginLink(with password: String, to id: AccountID) async throws -> String? {
        guard try await sendsMail(),
            let owner = try await account(AccountQuery(account: id.rawValue)),
            owner.account.row.status == .active, let address = owner.account.row.email
        else { return nil }
        let sealed = try await sealer().seal(Array(password.utf8), context: Self.linkContext(id))
        let put = PutJob(subject: MailSubject.loginLink, payload: sealed, delay: 0)
        try await send(
            .job(JobCommand(drive: owner.drive, kind: .mail, step: .put(put))), toDriveOf: owner)
        return address
    }

    /// The invitation in the payload of a job that `mailLoginLink` has queued.
    package func invitation(in payload: [UInt8], for id: AccountID) async throws -> Invitation? {
        try await sealer().open(payload, context: Self.linkContext(id)).map {
            Invitation(account: id, password: String(decoding: $0, as: UTF8.self))
        }
    }

    package func sendsMail() async throws -> Bool { try await settings().sendsMail }

    private static func linkContext(_ id: AccountID) -> [UInt8] {
        Array("login link".utf8) + [UInt8](fixed: id.rawValue)
    }

    /// An account that has never used its drive has none yet.
    func send(_ body: DriveCommandBody, toDriveOf owner: AccountAnswer) async throws {
        var answer = try await groups.command(drive: owner.drive, body, until: deadline)
        if answer.refused?.code == .noDrive {
            let create = CreateDrive(
                drive: owner.drive, owner: owner.account.account, rewindTime: owner.rewindTime,
                byteCountMax: owner.byteCountMax)
            _ = try await groups.command(drive: owner.drive, .createDrive(create), until: deadline)
            answer = try await groups.command(drive: owner.drive, body, until: deadline)
        }
        if let refused = answer.refused { throw refused }
    }
}
