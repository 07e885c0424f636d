// Made from backup_schedule.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// The archive that scheduled backups go to.
package struct BackupDestination: Message {
    /// An absolute path, or s3://BUCKET/PREFIX. At most 2 KiB.
    package var location: String
    /// The URL of the S3 store. At most 1 KiB.
    package var endpoint: String?
    /// At most 64 bytes.
    package var region: String?
    /// The only node that makes backups. A folder always has one.
    package var node: UInt64?
    package var isEncrypted: Bool
    /// A BackupSecrets, sealed with the cluster's key. Answers to accounts leave it empty.
    /// At most 16 KiB.
    package var secrets: [UInt8]

    package init(
        location: String, endpoint: String? = nil, region: String? = nil, node: UInt64? = nil,
        isEncrypted: Bool, secrets: [UInt8]
    ) {
        self.location = location
        self.endpoint = endpoint
        self.region = region
        self.node = node
        self.isEncrypted = isEncrypted
        self.secrets = secrets
    }

    package static let layout = unsafe Layout(cairn__backup_destination__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupDestination.self)
        location = unsafe try readText(c.pointee.location, max: 2048, "BackupDestination.location")
        endpoint =
            unsafe try c.pointee.endpoint != nil
            ? readText(c.pointee.endpoint, max: 1024, "BackupDestination.endpoint") : nil
        region =
            unsafe try c.pointee.region != nil
            ? readText(c.pointee.region, max: 64, "BackupDestination.region") : nil
        node = unsafe c.pointee.has_node != 0 ? c.pointee.node : nil
        isEncrypted = unsafe c.pointee.is_encrypted != 0
        secrets = unsafe try readBytes(c.pointee.secrets, max: 16384, "BackupDestination.secrets")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_destination__init, for: "BackupDestination")
        unsafe c.pointee.location = try arena.text(
            location, max: 2048, "BackupDestination.location")
        if let endpoint {
            unsafe c.pointee.endpoint = try arena.text(
                endpoint, max: 1024, "BackupDestination.endpoint")
        }
        if let region {
            unsafe c.pointee.region = try arena.text(region, max: 64, "BackupDestination.region")
        }
        if let node {
            unsafe c.pointee.has_node = 1
            unsafe c.pointee.node = node
        }
        unsafe c.pointee.is_encrypted = isEncrypted ? 1 : 0
        unsafe c.pointee.secrets = try arena.bytes(secrets, max: 16384, "BackupDestination.secrets")
        return unsafe Native(c)
    }
}

package struct BackupSecrets: Message {
    /// The login for the S3 store. At most 4 KiB.
    package var credentials: String?
    /// The key that unlocks the archive. At most 4 KiB.
    package var key: [UInt8]?

    package init(credentials: String? = nil, key: [UInt8]? = nil) {
        self.credentials = credentials
        self.key = key
    }

    package static let layout = unsafe Layout(cairn__backup_secrets__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupSecrets.self)
        credentials =
            unsafe try c.pointee.credentials != nil
            ? readText(c.pointee.credentials, max: 4096, "BackupSecrets.credentials") : nil
        key =
            unsafe try c.pointee.has_key != 0
            ? readBytes(c.pointee.key, max: 4096, "BackupSecrets.key") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_secrets__init, for: "BackupSecrets")
        if let credentials {
            unsafe c.pointee.credentials = try arena.text(
                credentials, max: 4096, "BackupSecrets.credentials")
        }
        if let key {
            unsafe c.pointee.has_key = 1
            unsafe c.pointee.key = try arena.bytes(key, max: 4096, "BackupSecrets.key")
        }
        return unsafe Native(c)
    }
}

/// The right to write to the archive.
package struct BackupLease: Message {
    package var node: UInt64
    /// SHA-256 of the secret with which the holder reads from other nodes. Exactly 32 bytes.
    package var secretHash: FixedBytes<32>
    /// Another node may take the lease after it has seen no renewal for this many nanoseconds.
    package var duration: UInt64

    package init(node: UInt64, secretHash: FixedBytes<32>, duration: UInt64) {
        self.node = node
        self.secretHash = secretHash
        self.duration = duration
    }

    package static let layout = unsafe Layout(cairn__backup_lease__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupLease.self)
        node = unsafe c.pointee.node
        secretHash = unsafe try readFixedBytes(c.pointee.secret_hash, "BackupLease.secret_hash")
        duration = unsafe c.pointee.duration
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_lease__init, for: "BackupLease")
        unsafe c.pointee.node = node
        unsafe c.pointee.secret_hash = try arena.bytes(secretHash, "BackupLease.secret_hash")
        unsafe c.pointee.duration = duration
        return unsafe Native(c)
    }
}

package struct BackupOutcome: Message {
    /// When the work ended, by the clock of the node that did it.
    package var time: UInt64
    /// The backup's name after a success, and the reason after a failure. At most 1 KiB.
    package var text: String

    package init(time: UInt64, text: String) {
        self.time = time
        self.text = text
    }

    package static let layout = unsafe Layout(cairn__backup_outcome__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupOutcome.self)
        time = unsafe c.pointee.time
        text = unsafe try readText(c.pointee.text, max: 1024, "BackupOutcome.text")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_outcome__init, for: "BackupOutcome")
        unsafe c.pointee.time = time
        unsafe c.pointee.text = try arena.text(text, max: 1024, "BackupOutcome.text")
        return unsafe Native(c)
    }
}

/// What the holders of the lease have done. A success removes the error of its kind.
package struct BackupHistory: Message {
    /// The last backup that was whole.
    package var backup: BackupOutcome?
    package var backupError: BackupOutcome?
    package var verification: BackupOutcome?
    package var verificationError: BackupOutcome?
    package var pruneError: BackupOutcome?
    /// When the last backup began, whatever became of it.
    package var attempted: UInt64?
    /// When the last published full backup began.
    package var full: UInt64?
    /// Why the newest backups lack some content. Only a whole full backup removes it.
    package var incomplete: BackupOutcome?
    /// The numbers of the last requests that were carried out.
    package var backupRequest: UInt64?
    package var verificationRequest: UInt64?

    package init(
        backup: BackupOutcome? = nil, backupError: BackupOutcome? = nil,
        verification: BackupOutcome? = nil, verificationError: BackupOutcome? = nil,
        pruneError: BackupOutcome? = nil, attempted: UInt64? = nil, full: UInt64? = nil,
        incomplete: BackupOutcome? = nil, backupRequest: UInt64? = nil,
        verificationRequest: UInt64? = nil
    ) {
        self.backup = backup
        self.backupError = backupError
        self.verification = verification
        self.verificationError = verificationError
        self.pruneError = pruneError
        self.attempted = attempted
        self.full = full
        self.incomplete = incomplete
        self.backupRequest = backupRequest
        self.verificationRequest = verificationRequest
    }

    package static let layout = unsafe Layout(cairn__backup_history__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupHistory.self)
        backup = unsafe try c.pointee.backup != nil ? BackupOutcome(Native(c.pointee.backup)) : nil
        backupError =
            unsafe try c.pointee.backup_error != nil
            ? BackupOutcome(Native(c.pointee.backup_error)) : nil
        verification =
            unsafe try c.pointee.verification != nil
            ? BackupOutcome(Native(c.pointee.verification)) : nil
        verificationError =
            unsafe try c.pointee.verification_error != nil
            ? BackupOutcome(Native(c.pointee.verification_error)) : nil
        pruneError =
            unsafe try c.pointee.prune_error != nil
            ? BackupOutcome(Native(c.pointee.prune_error)) : nil
        attempted = unsafe c.pointee.has_attempted != 0 ? c.pointee.attempted : nil
        full = unsafe c.pointee.has_full != 0 ? c.pointee.full : nil
        incomplete =
            unsafe try c.pointee.incomplete != nil
            ? BackupOutcome(Native(c.pointee.incomplete)) : nil
        backupRequest = unsafe c.pointee.has_backup_request != 0 ? c.pointee.backup_request : nil
        verificationRequest =
            unsafe c.pointee.has_verification_request != 0 ? c.pointee.verification_request : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_history__init, for: "BackupHistory")
        if let backup {
            unsafe c.pointee.backup = try backup.fill(arena).bound(to: Cairn__BackupOutcome.self)
        }
        if let backupError {
            unsafe c.pointee.backup_error = try backupError.fill(arena).bound(
                to: Cairn__BackupOutcome.self)
        }
        if let verification {
            unsafe c.pointee.verification = try verification.fill(arena).bound(
                to: Cairn__BackupOutcome.self)
        }
        if let verificationError {
            unsafe c.pointee.verification_error = try verificationError.fill(arena).bound(
                to: Cairn__BackupOutcome.self)
        }
        if let pruneError {
            unsafe c.pointee.prune_error = try pruneError.fill(arena).bound(
                to: Cairn__BackupOutcome.self)
        }
        if let attempted {
            unsafe c.pointee.has_attempted = 1
            unsafe c.pointee.attempted = attempted
        }
        if let full {
            unsafe c.pointee.has_full = 1
            unsafe c.pointee.full = full
        }
        if let incomplete {
            unsafe c.pointee.incomplete = try incomplete.fill(arena).bound(
                to: Cairn__BackupOutcome.self)
        }
        if let backupRequest {
            unsafe c.pointee.has_backup_request = 1
            unsafe c.pointee.backup_request = backupRequest
        }
        if let verificationRequest {
            unsafe c.pointee.has_verification_request = 1
            unsafe c.pointee.verification_request = verificationRequest
        }
        return unsafe Native(c)
    }
}

package struct BackupScheduleRow: Message {
    /// Absent while scheduled backups are off.
    package var destination: BackupDestination?
    /// Changes with the destination.
    package var revision: UInt64
    /// When the archive was chosen.
    package var since: UInt64
    package var lease: BackupLease?
    /// Counts how often the lease was taken, renewed or released.
    package var sequence: UInt64
    package var history: BackupHistory
    /// These count the administrators' requests.
    package var backupRequest: UInt64
    package var verificationRequest: UInt64
    /// When the administrators were last told that backups are overdue.
    package var notified: UInt64?

    package init(
        destination: BackupDestination? = nil, revision: UInt64, since: UInt64,
        lease: BackupLease? = nil, sequence: UInt64, history: BackupHistory, backupRequest: UInt64,
        verificationRequest: UInt64, notified: UInt64? = nil
    ) {
        self.destination = destination
        self.revision = revision
        self.since = since
        self.lease = lease
        self.sequence = sequence
        self.history = history
        self.backupRequest = backupRequest
        self.verificationRequest = verificationRequest
        self.notified = notified
    }

    package static let layout = unsafe Layout(cairn__backup_schedule_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupScheduleRow.self)
        destination =
            unsafe try c.pointee.destination != nil
            ? BackupDestination(Native(c.pointee.destination)) : nil
        revision = unsafe c.pointee.revision
        since = unsafe c.pointee.since
        lease = unsafe try c.pointee.lease != nil ? BackupLease(Native(c.pointee.lease)) : nil
        sequence = unsafe c.pointee.sequence
        history = unsafe try BackupHistory(Native(c.pointee.history))
        backupRequest = unsafe c.pointee.backup_request
        verificationRequest = unsafe c.pointee.verification_request
        notified = unsafe c.pointee.has_notified != 0 ? c.pointee.notified : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_schedule_row__init, for: "BackupScheduleRow")
        if let destination {
            unsafe c.pointee.destination = try destination.fill(arena).bound(
                to: Cairn__BackupDestination.self)
        }
        unsafe c.pointee.revision = revision
        unsafe c.pointee.since = since
        if let lease {
            unsafe c.pointee.lease = try lease.fill(arena).bound(to: Cairn__BackupLease.self)
        }
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.history = try history.fill(arena).bound(to: Cairn__BackupHistory.self)
        unsafe c.pointee.backup_request = backupRequest
        unsafe c.pointee.verification_request = verificationRequest
        if let notified {
            unsafe c.pointee.has_notified = 1
            unsafe c.pointee.notified = notified
        }
        return unsafe Native(c)
    }
}

package enum ChangeBackupScheduleStep: Equatable, Sendable {
    case set(SetBackupDestination)
    case request(RequestBackup)
    case hold(HoldBackupLease)
    case alert(NoteBackupAlert)
}

package struct ChangeBackupSchedule: Message {
    /// Absent for the default region.
    package var region: UInt32?
    package var step: ChangeBackupScheduleStep

    package init(region: UInt32? = nil, step: ChangeBackupScheduleStep) {
        self.region = region
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__change_backup_schedule__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeBackupSchedule.self)
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .set(SetBackupDestination(Native(c.pointee.set)))
        case 2:
            step = unsafe try .request(RequestBackup(Native(c.pointee.request)))
        case 3:
            step = unsafe try .hold(HoldBackupLease(Native(c.pointee.hold)))
        case 4:
            step = unsafe try .alert(NoteBackupAlert(Native(c.pointee.alert)))
        default: throw .missing(field: "ChangeBackupSchedule.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__change_backup_schedule__init, for: "ChangeBackupSchedule")
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        switch step {
        case .set(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.set = try value.fill(arena).bound(to: Cairn__SetBackupDestination.self)
        case .request(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.request = try value.fill(arena).bound(to: Cairn__RequestBackup.self)
        case .hold(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.hold = try value.fill(arena).bound(to: Cairn__HoldBackupLease.self)
        case .alert(let value):
            unsafe c.pointee.step_case = .init(rawValue: 4)
            unsafe c.pointee.alert = try value.fill(arena).bound(to: Cairn__NoteBackupAlert.self)
        }
        return unsafe Native(c)
    }
}

package struct SetBackupDestination: Message {
    /// If absent, scheduled backups are turned off.
    package var destination: BackupDestination?

    package init(destination: BackupDestination? = nil) {
        self.destination = destination
    }

    package static let layout = unsafe Layout(cairn__set_backup_destination__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetBackupDestination.self)
        destination =
            unsafe try c.pointee.destination != nil
            ? BackupDestination(Native(c.pointee.destination)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__set_backup_destination__init, for: "SetBackupDestination")
        if let destination {
            unsafe c.pointee.destination = try destination.fill(arena).bound(
                to: Cairn__BackupDestination.self)
        }
        return unsafe Native(c)
    }
}

/// Asks for a full backup, or for a verification, now. The answer has the request's number.
package struct RequestBackup: Message {
    package var isVerification: Bool

    package init(isVerification: Bool) {
        self.isVerification = isVerification
    }

    package static let layout = unsafe Layout(cairn__request_backup__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RequestBackup.self)
        isVerification = unsafe c.pointee.is_verification != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__request_backup__init, for: "RequestBackup")
        unsafe c.pointee.is_verification = isVerification ? 1 : 0
        return unsafe Native(c)
    }
}

/// Takes, renews or releases the lease. Only the cluster itself may send it.
package struct HoldBackupLease: Message {
    package var lease: BackupLease
    /// The row's sequence, to take the lease. If absent, the sender must hold the lease.
    package var sequence: UInt64?
    /// The revision of the destination that the sender uses.
    package var revision: UInt64
    package var history: BackupHistory?
    package var isReleased: Bool

    package init(
        lease: BackupLease, sequence: UInt64? = nil, revision: UInt64,
        history: BackupHistory? = nil, isReleased: Bool
    ) {
        self.lease = lease
        self.sequence = sequence
        self.revision = revision
        self.history = history
        self.isReleased = isReleased
    }

    package static let layout = unsafe Layout(cairn__hold_backup_lease__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__HoldBackupLease.self)
        lease = unsafe try BackupLease(Native(c.pointee.lease))
        sequence = unsafe c.pointee.has_sequence != 0 ? c.pointee.sequence : nil
        revision = unsafe c.pointee.revision
        history =
            unsafe try c.pointee.history != nil ? BackupHistory(Native(c.pointee.history)) : nil
        isReleased = unsafe c.pointee.is_released != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__hold_backup_lease__init, for: "HoldBackupLease")
        unsafe c.pointee.lease = try lease.fill(arena).bound(to: Cairn__BackupLease.self)
        if let sequence {
            unsafe c.pointee.has_sequence = 1
            unsafe c.pointee.sequence = sequence
        }
        unsafe c.pointee.revision = revision
        if let history {
            unsafe c.pointee.history = try history.fill(arena).bound(to: Cairn__BackupHistory.self)
        }
        unsafe c.pointee.is_released = isReleased ? 1 : 0
        return unsafe Native(c)
    }
}

/// Records that the administrators were notified. Only the cluster itself may send it.
package struct NoteBackupAlert: Message {
    package var time: UInt64

    package init(time: UInt64) {
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__note_backup_alert__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NoteBackupAlert.self)
        time = unsafe c.pointee.time
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__note_backup_alert__init, for: "NoteBackupAlert")
        unsafe c.pointee.time = time
        return unsafe Native(c)
    }
}

package struct BackupScheduleQuery: Message {
    /// Absent for the default region.
    package var region: UInt32?

    package init(region: UInt32? = nil) {
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__backup_schedule_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupScheduleQuery.self)
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__backup_schedule_query__init, for: "BackupScheduleQuery")
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        return unsafe Native(c)
    }
}

package struct BackupScheduleAnswer: Message {
    package var row: BackupScheduleRow
    package var policy: BackupPolicy

    package init(row: BackupScheduleRow, policy: BackupPolicy) {
        self.row = row
        self.policy = policy
    }

    package static let layout = unsafe Layout(cairn__backup_schedule_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupScheduleAnswer.self)
        row = unsafe try BackupScheduleRow(Native(c.pointee.row))
        policy = unsafe try BackupPolicy(Native(c.pointee.policy))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__backup_schedule_answer__init, for: "BackupScheduleAnswer")
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__BackupScheduleRow.self)
        unsafe c.pointee.policy = try policy.fill(arena).bound(to: Cairn__BackupPolicy.self)
        return unsafe Native(c)
    }
}

/// The values of the `backup.` settings. Durations are in nanoseconds.
package struct BackupPolicy: Message {
    package var interval: UInt64
    package var fullInterval: UInt64
    package var verifyInterval: UInt64
    package var grace: UInt64
    package var leaseTime: UInt64
    package var keepLast: UInt64
    package var keepHourly: UInt64
    package var keepDaily: UInt64
    package var keepMonthly: UInt64

    package init(
        interval: UInt64, fullInterval: UInt64, verifyInterval: UInt64, grace: UInt64,
        leaseTime: UInt64, keepLast: UInt64, keepHourly: UInt64, keepDaily: UInt64,
        keepMonthly: UInt64
    ) {
        self.interval = interval
        self.fullInterval = fullInterval
        self.verifyInterval = verifyInterval
        self.grace = grace
        self.leaseTime = leaseTime
        self.keepLast = keepLast
        self.keepHourly = keepHourly
        self.keepDaily = keepDaily
        self.keepMonthly = keepMonthly
    }

    package static let layout = unsafe Layout(cairn__backup_policy__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BackupPolicy.self)
        interval = unsafe c.pointee.interval
        fullInterval = unsafe c.pointee.full_interval
        verifyInterval = unsafe c.pointee.verify_interval
        grace = unsafe c.pointee.grace
        leaseTime = unsafe c.pointee.lease_time
        keepLast = unsafe c.pointee.keep_last
        keepHourly = unsafe c.pointee.keep_hourly
        keepDaily = unsafe c.pointee.keep_daily
        keepMonthly = unsafe c.pointee.keep_monthly
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__backup_policy__init, for: "BackupPolicy")
        unsafe c.pointee.interval = interval
        unsafe c.pointee.full_interval = fullInterval
        unsafe c.pointee.verify_interval = verifyInterval
        unsafe c.pointee.grace = grace
        unsafe c.pointee.lease_time = leaseTime
        unsafe c.pointee.keep_last = keepLast
        unsafe c.pointee.keep_hourly = keepHourly
        unsafe c.pointee.keep_daily = keepDaily
        unsafe c.pointee.keep_monthly = keepMonthly
        return unsafe Native(c)
    }
}

/// Asks a node to test a destination. Answered with a ClientDone that holds the BackupDestination
/// with its sealed secrets.
package struct ClientTestBackups: Message {
    package var destination: BackupDestination
    package var secrets: BackupSecrets
    /// Allows a destination that has no archive yet.
    package var isNew: Bool

    package init(destination: BackupDestination, secrets: BackupSecrets, isNew: Bool) {
        self.destination = destination
        self.secrets = secrets
        self.isNew = isNew
    }

    package static let layout = unsafe Layout(cairn__client_test_backups__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientTestBackups.self)
        destination = unsafe try BackupDestination(Native(c.pointee.destination))
        secrets = unsafe try BackupSecrets(Native(c.pointee.secrets))
        isNew = unsafe c.pointee.is_new != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_test_backups__init, for: "ClientTestBackups")
        unsafe c.pointee.destination = try destination.fill(arena).bound(
            to: Cairn__BackupDestination.self)
        unsafe c.pointee.secrets = try secrets.fill(arena).bound(to: Cairn__BackupSecrets.self)
        unsafe c.pointee.is_new = isNew ? 1 : 0
        return unsafe Native(c)
    }
}
