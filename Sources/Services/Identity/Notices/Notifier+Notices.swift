internal import Cluster
internal import Control
internal import Crypto
internal import Drive
internal import KeyValue
package import Schema

// What an account's owner is told about their credentials.
//
// 1. The control group stores each notification with its change, until the drive has it. Repeating
//    a delivery adds no second notification.
// 2. Mail goes to the account's address. Only the confirmation of a new one can reach a stranger. It
//    has a fixed text, and an account gets few of them.
extension Notifier {
    /// Delivers a stored notification, and then clears it.
    package func deliver(_ pending: PendingNotice) async throws {
        var notice = NoticeRow(kind: .security, time: 0, name: pending.name)
        (notice.event, notice.detail) = (pending.event, pending.detail)
        if pending.event == .groupJoined {
            for team in try await teams(withGroup: pending.subject) {
                notice.name = team.shared.name
                try await add(
                    notice, toDriveOf: DriveID(rawValue: team.drive).owner.rawValue, for: pending)
            }
        } else {
            try await add(notice, toDriveOf: pending.subject, for: pending)
        }
        if pending.event == .contained {
            try await authenticator.delegators.updateOwnDrive(of: pending.subject)
        }
        _ = try await authenticator.command(
            .changeAlerts(ChangeAlerts(step: .clearNotice(pending))), from: .cluster)
    }

    private func teams(withGroup group: UInt64) async throws -> [SharedItem] {
        let member = Schema.Actor(user: .max, groups: [ActorGroup(group: group)])
        let answer = try await authenticator.groups.query(
            drive: SharedWithMeDrives.drive(ofGroup: group), by: member,
            .shared(SharedQuery(countMax: .max)), after: nil, until: authenticator.deadline)
        if case .refused(let refused) = answer { throw refused }
        guard case .shared(let found) = answer else { return [] }
        return found.items.filter { $0.shared.isTeam == true }
    }

    /// Adds a notification once for each `cause`, unless the account is gone.
    func add(_ notice: NoticeRow, toDriveOf recipient: UInt64, for cause: some Message) async throws
    {
        guard let owner = try await authenticator.account(AccountQuery(account: recipient)),
            owner.account.row.status != .deleted
        else { return }
        let input = encoded(cause)
        let hash = unsafe SHA256.digest(of: input.span.bytes)
        let key = IdempotencyKey(id: FixedBytes { hash.bytes[$0] })
        do { try await add(notice, toDriveOf: owner, request: key) } catch let error as DriveError
            where error.code == .noDrive
        {}
    }

    /// Tells a user that a full drive has refused an editor's save, at most once an hour.
    package func reportRefusedSave(of name: String, in drive: DriveID, to user: AccountID)
        async throws
    {
        var notice = NoticeRow(kind: .quota, time: 0)
        notice.detail = String(Substring(name.unicodeScalars.prefix(60)))
        let hour = authenticator.now / 3_600_000_000_000
        try await add(
            notice, toDriveOf: user.rawValue, for: Property(name: "\(drive)", value: "\(hour)"))
    }

    /// Tells all active administrators that backups need attention.
    package func reportOverdueBackups() async throws {
        try await activeAdministrators().attemptEach { administrator in
            guard let owner = try await authenticator.account(AccountQuery(account: administrator))
            else { return }
            var notice = NoticeRow(kind: .security, time: 0)
            notice.event = .backupsOverdue
            try await add(notice, toDriveOf: owner, request: nil)
        }
    }

    func activeAdministrators() async throws -> [UInt64] {
        try await authenticator.directory.allAccounts()
            .filter { $0.row.isAdministrator && $0.row.status == .active }.map(\.account)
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
            let owner = try await authenticator.account(AccountQuery(account: id.rawValue)),
            owner.account.row.status == .active, let address = owner.account.row.email
        else { return nil }
        let sealed = try await authenticator.sealer().seal(
            Array(password.utf8), context: Self.linkContext(id))
        let put = PutJob(subject: MailSubject.loginLink, payload: sealed, delay: 0)
        try await send(
            .job(JobCommand(drive: owner.drive, kind: .mail, step: .put(put))), toDriveOf: owner)
        return address
    }

    /// The invitation in the payload of a job that `mailLoginLink` has queued.
    package func invitation(in payload: [UInt8], for id: AccountID) async throws -> Invitation? {
        try await authenticator.sealer().open(payload, context: Self.linkContext(id)).map {
            Invitation(account: id, password: String(decoding: $0, as: UTF8.self))
        }
    }

    /// Queues the mail with which a user confirms a new address.
    func mailConfirmation(_ code: String, to address: String, of owner: AccountAnswer) async throws
    {
        let sealed = try await authenticator.sealer().seal(
            Array("\(code) \(address)".utf8), context: Self.confirmationContext)
        let put = PutJob(subject: MailSubject.confirmation, payload: sealed, delay: 0)
        try await send(
            .job(JobCommand(drive: owner.drive, kind: .mail, step: .put(put))), toDriveOf: owner)
    }

    /// The payload of a job that `mailConfirmation` has queued.
    package func confirmation(in payload: [UInt8]) async throws -> (code: String, address: String)?
    {
        let opened = try await authenticator.sealer().open(
            payload, context: Self.confirmationContext)
        let parts = String(decoding: opened ?? [], as: UTF8.self).split(
            separator: " ", maxSplits: 1)
        return parts.count == 2 ? (String(parts[0]), String(parts[1])) : nil
    }

    private static let confirmationContext = Array("new address".utf8)

    package func sendsMail() async throws -> Bool { try await authenticator.settings().sendsMail }

    private static func linkContext(_ id: AccountID) -> [UInt8] {
        Array("login link".utf8) + [UInt8](fixed: id.rawValue)
    }

    /// An account that has never used its drive has none yet.
    package func send(_ body: DriveCommandBody, read: UInt64? = nil, toDriveOf owner: AccountAnswer)
        async throws
    {
        var answer = try await authenticator.groups.command(
            drive: owner.drive, body, read: read, until: authenticator.deadline)
        if answer.refused?.code == .noDrive {
            let create = CreateDrive(
                drive: owner.drive, owner: owner.account.account, rewindTime: owner.rewindTime,
                byteCountMax: owner.byteCountMax)
            _ = try await authenticator.groups.command(
                drive: owner.drive, .createDrive(create), read: read, until: authenticator.deadline
            )
            answer = try await authenticator.groups.command(
                drive: owner.drive, body, read: read, until: authenticator.deadline)
        }
        if let refused = answer.refused { throw refused }
    }
}
