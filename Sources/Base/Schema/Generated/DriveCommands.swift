// Made from drive_commands.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum SlotStep: UInt32, CaseIterable, Sendable {
    /// The steps of a hash slot's move that run on the source shard.
    case leave = 1
    case freeze = 2
    /// The source shard gives up the slot, which the destination shard now serves.
    case handOver = 3
    /// The slot's move is aborted, and the source shard continues to serve the slot.
    case keep = 4
    /// The steps of a hash slot's move that run on the destination shard.
    case takeIn = 5
    case serve = 6
    /// The destination shard abandons the slot's import, because the move is aborted.
    case giveUp = 7
    /// On the source or destination shard: removes a batch of the slot's rows that are no longer
    /// needed.
    case clear = 8
}

package enum CommitAction: UInt32, CaseIterable, Sendable {
    case create = 1
    case update = 2
    case trash = 3
}

package enum OnClash: UInt32, CaseIterable, Sendable {
    /// If the item's name is taken, the operation fails with `name_taken`.
    case refuse = 1
    /// If the item's name is taken, a free one is chosen, such as "name (1).txt".
    case rename = 2
}

package enum DriveErrorCode: UInt32, CaseIterable, Sendable {
    case malformed = 1
    case noDrive = 2
    case driveExists = 3
    case noItem = 4
    case noReference = 5
    case noBucket = 330
    case bucketNotEmpty = 331
    case lastManager = 500
    case managerInvalid = 501
    case tooManyManagers = 502
    case notAFolder = 6
    case notAFile = 7
    case nameEmpty = 8
    case nameTooLong = 9
    case nameReserved = 10
    case nameSlash = 11
    case nameTooNew = 12
    case nameTaken = 13
    case cycle = 14
    case parentMissing = 300
    case sameItem = 301
    case tooDeep = 15
    case folderFull = 16
    case driveFull = 17
    case changed = 18
    case root = 19
    case copyTooLarge = 20
    case detailsTooLarge = 21
    case transactionTooLarge = 22
    case readLimit = 110
    case forbidden = 23
    case cursorInvalid = 24
    case resync = 25
    case quotaExceeded = 26
    case noUpload = 27
    case uploadPage = 28
    case uploadTooLong = 29
    case tooManyUploads = 30
    case chunksMalformed = 31
    case noVersion = 32
    case versionCurrent = 33
    case tooManyKept = 34
    case noRewind = 540
    case rewindTooFar = 541
    case rewindInFuture = 542
    case tooManyRewinds = 543
    case notInTrash = 35
    case onHold = 560
    case fileTooLarge = 36
    case principalMalformed = 37
    case tooManyGrants = 38
    case tooManyLinks = 39
    case noGrant = 40
    case noLink = 41
    case roleTooHigh = 42
    case linkExhausted = 43
    /// `value` is the `PolicyKind`, and `limit` that of its rule.
    case policy = 520
    case locked = 310
    case noLock = 311
    case tooManyLocks = 312
    case leaseLost = 400
    case tooManyJobs = 401
    case revisionGone = 580
    case editsPaused = 581
    case editInvalid = 582
    case editTooLarge = 583
    case textTooLong = 584
    case tooManyEditors = 585
    case noComment = 44
    case infected = 63
    case scanPending = 64
    case notInfected = 460
    case tooManyDevices = 45
    case noDevice = 46
    case searchEmpty = 47
    case expiryTooLate = 48
    case accessKept = 49
    case outboxFull = 50
    case deliveryGap = 51
    case tooManyComments = 52
    case checkTooOld = 53
    case chunksMissing = 54
    case tooManyParts = 320
    case partsChanged = 321
    case noPart = 322
    case headersTooLarge = 323
    case slotFrozen = 60
    case slotMoved = 61
    case slotElsewhere = 62
    case rewound = 70
    case folderGone = 200
    case requestReused = 80
    case expiryInPast = 81
    case answerTooLarge = 82
    case linkByteLimit = 130
    case linkFileLimit = 131
    case tooManyAbandoned = 132
    case commitClosed = 220
    case changedBelow = 221
    case checksumMismatch = 222
    case storageFull = 223
    case storageUnavailable = 224
}

package enum DriveCommandBody: Equatable, Sendable {
    case transaction(DriveTransaction)
    case createDrive(CreateDrive)
    case sweep(SweepDrives)
    case setQuota(SetQuota)
    case setRetention(SetRetention)
    case setTeam(SetTeam)
    case deliver(DeliverToDrive)
    case clear(ClearDelivery)
    case deleteDrive(DeleteDrive)
    case job(JobCommand)
    case openSlots(OpenSlots)
    case stepSlot(StepSlot)
    case importRows(ImportRows)
}

/// A log entry of a shard.
package struct DriveCommand: Message {
    package var body: DriveCommandBody

    package init(body: DriveCommandBody) {
        self.body = body
    }

    package static let layout = unsafe Layout(cairn__drive_command__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveCommand.self)
        switch unsafe c.pointee.body_case.rawValue {
        case 1:
            body = unsafe try .transaction(DriveTransaction(Native(c.pointee.transaction)))
        case 2:
            body = unsafe try .createDrive(CreateDrive(Native(c.pointee.create_drive)))
        case 3:
            body = unsafe try .sweep(SweepDrives(Native(c.pointee.sweep)))
        case 4:
            body = unsafe try .setQuota(SetQuota(Native(c.pointee.set_quota)))
        case 560:
            body = unsafe try .setRetention(SetRetention(Native(c.pointee.set_retention)))
        case 500:
            body = unsafe try .setTeam(SetTeam(Native(c.pointee.set_team)))
        case 5:
            body = unsafe try .deliver(DeliverToDrive(Native(c.pointee.deliver)))
        case 6:
            body = unsafe try .clear(ClearDelivery(Native(c.pointee.clear)))
        case 7:
            body = unsafe try .deleteDrive(DeleteDrive(Native(c.pointee.delete_drive)))
        case 400:
            body = unsafe try .job(JobCommand(Native(c.pointee.job)))
        case 20:
            body = unsafe try .openSlots(OpenSlots(Native(c.pointee.open_slots)))
        case 21:
            body = unsafe try .stepSlot(StepSlot(Native(c.pointee.step_slot)))
        case 22:
            body = unsafe try .importRows(ImportRows(Native(c.pointee.import_rows)))
        default: throw .missing(field: "DriveCommand.body")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_command__init, for: "DriveCommand")
        switch body {
        case .transaction(let value):
            unsafe c.pointee.body_case = .init(rawValue: 1)
            unsafe c.pointee.transaction = try value.fill(arena).bound(
                to: Cairn__DriveTransaction.self)
        case .createDrive(let value):
            unsafe c.pointee.body_case = .init(rawValue: 2)
            unsafe c.pointee.create_drive = try value.fill(arena).bound(to: Cairn__CreateDrive.self)
        case .sweep(let value):
            unsafe c.pointee.body_case = .init(rawValue: 3)
            unsafe c.pointee.sweep = try value.fill(arena).bound(to: Cairn__SweepDrives.self)
        case .setQuota(let value):
            unsafe c.pointee.body_case = .init(rawValue: 4)
            unsafe c.pointee.set_quota = try value.fill(arena).bound(to: Cairn__SetQuota.self)
        case .setRetention(let value):
            unsafe c.pointee.body_case = .init(rawValue: 560)
            unsafe c.pointee.set_retention = try value.fill(arena).bound(
                to: Cairn__SetRetention.self)
        case .setTeam(let value):
            unsafe c.pointee.body_case = .init(rawValue: 500)
            unsafe c.pointee.set_team = try value.fill(arena).bound(to: Cairn__SetTeam.self)
        case .deliver(let value):
            unsafe c.pointee.body_case = .init(rawValue: 5)
            unsafe c.pointee.deliver = try value.fill(arena).bound(to: Cairn__DeliverToDrive.self)
        case .clear(let value):
            unsafe c.pointee.body_case = .init(rawValue: 6)
            unsafe c.pointee.clear = try value.fill(arena).bound(to: Cairn__ClearDelivery.self)
        case .deleteDrive(let value):
            unsafe c.pointee.body_case = .init(rawValue: 7)
            unsafe c.pointee.delete_drive = try value.fill(arena).bound(to: Cairn__DeleteDrive.self)
        case .job(let value):
            unsafe c.pointee.body_case = .init(rawValue: 400)
            unsafe c.pointee.job = try value.fill(arena).bound(to: Cairn__JobCommand.self)
        case .openSlots(let value):
            unsafe c.pointee.body_case = .init(rawValue: 20)
            unsafe c.pointee.open_slots = try value.fill(arena).bound(to: Cairn__OpenSlots.self)
        case .stepSlot(let value):
            unsafe c.pointee.body_case = .init(rawValue: 21)
            unsafe c.pointee.step_slot = try value.fill(arena).bound(to: Cairn__StepSlot.self)
        case .importRows(let value):
            unsafe c.pointee.body_case = .init(rawValue: 22)
            unsafe c.pointee.import_rows = try value.fill(arena).bound(to: Cairn__ImportRows.self)
        }
        return unsafe Native(c)
    }
}

/// Creates an empty drive. The id of an account's own drive is derived from the account; the caller
/// chooses other ids at random. The upper 12 bits of the id are the drive's slot.
package struct CreateDrive: Message {
    package var drive: UInt64
    /// The owner's account.
    package var owner: UInt64
    /// The nanoseconds for which deleted data is retained, from format version 6 on.
    package var rewindTime: UInt64?
    /// The quota, in bytes of content.
    package var byteCountMax: UInt64

    package init(drive: UInt64, owner: UInt64, rewindTime: UInt64? = nil, byteCountMax: UInt64) {
        self.drive = drive
        self.owner = owner
        self.rewindTime = rewindTime
        self.byteCountMax = byteCountMax
    }

    package static let layout = unsafe Layout(cairn__create_drive__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateDrive.self)
        drive = unsafe c.pointee.drive
        owner = unsafe c.pointee.owner
        rewindTime = unsafe c.pointee.has_rewind_time != 0 ? c.pointee.rewind_time : nil
        byteCountMax = unsafe c.pointee.byte_count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_drive__init, for: "CreateDrive")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.owner = owner
        if let rewindTime {
            unsafe c.pointee.has_rewind_time = 1
            unsafe c.pointee.rewind_time = rewindTime
        }
        unsafe c.pointee.byte_count_max = byteCountMax
        return unsafe Native(c)
    }
}

package struct SetQuota: Message {
    package var drive: UInt64
    /// The quota, in bytes of content. If it is below the current usage, no content can be added.
    package var byteCountMax: UInt64

    package init(drive: UInt64, byteCountMax: UInt64) {
        self.drive = drive
        self.byteCountMax = byteCountMax
    }

    package static let layout = unsafe Layout(cairn__set_quota__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetQuota.self)
        drive = unsafe c.pointee.drive
        byteCountMax = unsafe c.pointee.byte_count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_quota__init, for: "SetQuota")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.byte_count_max = byteCountMax
        return unsafe Native(c)
    }
}

/// Makes a drive a team drive, or closes or reopens it. Has no effect unless `changed` is newer than
/// the drive's.
package struct SetTeam: Message {
    package var drive: UInt64
    /// At most 63 bytes.
    package var name: String
    package var firstManager: TeamManager
    package var isClosed: Bool
    package var changed: UInt64

    package init(
        drive: UInt64, name: String, firstManager: TeamManager, isClosed: Bool, changed: UInt64
    ) {
        self.drive = drive
        self.name = name
        self.firstManager = firstManager
        self.isClosed = isClosed
        self.changed = changed
    }

    package static let layout = unsafe Layout(cairn__set_team__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetTeam.self)
        drive = unsafe c.pointee.drive
        name = unsafe try readText(c.pointee.name, max: 63, "SetTeam.name")
        firstManager = unsafe try TeamManager(Native(c.pointee.first_manager))
        isClosed = unsafe c.pointee.is_closed != 0
        changed = unsafe c.pointee.changed
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_team__init, for: "SetTeam")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.name = try arena.text(name, max: 63, "SetTeam.name")
        unsafe c.pointee.first_manager = try firstManager.fill(arena).bound(
            to: Cairn__TeamManager.self)
        unsafe c.pointee.is_closed = isClosed ? 1 : 0
        unsafe c.pointee.changed = changed
        return unsafe Native(c)
    }
}

/// Adds a manager to a team drive. The gateway has checked that the actor is an administrator.
package struct AppointManager: Message {
    package var manager: TeamManager
    /// The manager's user name, for the notification. At most 63 bytes.
    package var name: String

    package init(manager: TeamManager, name: String) {
        self.manager = manager
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__appoint_manager__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AppointManager.self)
        manager = unsafe try TeamManager(Native(c.pointee.manager))
        name = unsafe try readText(c.pointee.name, max: 63, "AppointManager.name")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__appoint_manager__init, for: "AppointManager")
        unsafe c.pointee.manager = try manager.fill(arena).bound(to: Cairn__TeamManager.self)
        unsafe c.pointee.name = try arena.text(name, max: 63, "AppointManager.name")
        return unsafe Native(c)
    }
}

/// Permanently deletes a drive with all its contents.
package struct DeleteDrive: Message {
    package var drive: UInt64

    package init(drive: UInt64) {
        self.drive = drive
    }

    package static let layout = unsafe Layout(cairn__delete_drive__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeleteDrive.self)
        drive = unsafe c.pointee.drive
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delete_drive__init, for: "DeleteDrive")
        unsafe c.pointee.drive = drive
        return unsafe Native(c)
    }
}

/// Delivers a message from one drive to another. Duplicates have no effect.
package struct DeliverToDrive: Message {
    package var source: UInt64
    package var drive: UInt64
    /// The message's sequence number, counted per pair of drives.
    package var sequence: UInt64
    package var delivery: DeliveryRow
    /// Identifies the sending shard and its epoch. A message's sequence number is unique only within
    /// one such series.
    package var series: UInt64
    /// The last message from the source drive that the target drive reported as accepted. This message
    /// is the next one, whatever its sequence number.
    package var after: DeliveryPlace?

    package init(
        source: UInt64, drive: UInt64, sequence: UInt64, delivery: DeliveryRow, series: UInt64,
        after: DeliveryPlace? = nil
    ) {
        self.source = source
        self.drive = drive
        self.sequence = sequence
        self.delivery = delivery
        self.series = series
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__deliver_to_drive__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeliverToDrive.self)
        source = unsafe c.pointee.source
        drive = unsafe c.pointee.drive
        sequence = unsafe c.pointee.sequence
        delivery = unsafe try DeliveryRow(Native(c.pointee.delivery))
        series = unsafe c.pointee.series
        after = unsafe try c.pointee.after != nil ? DeliveryPlace(Native(c.pointee.after)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__deliver_to_drive__init, for: "DeliverToDrive")
        unsafe c.pointee.source = source
        unsafe c.pointee.drive = drive
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.delivery = try delivery.fill(arena).bound(to: Cairn__DeliveryRow.self)
        unsafe c.pointee.series = series
        if let after {
            unsafe c.pointee.after = try after.fill(arena).bound(to: Cairn__DeliveryPlace.self)
        }
        return unsafe Native(c)
    }
}

/// Identifies the last message that one drive has accepted from another; all zeros if there is none.
package struct DeliveryPlace: Message {
    package var series: UInt64
    package var sequence: UInt64

    package init(series: UInt64, sequence: UInt64) {
        self.series = series
        self.sequence = sequence
    }

    package static let layout = unsafe Layout(cairn__delivery_place__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeliveryPlace.self)
        series = unsafe c.pointee.series
        sequence = unsafe c.pointee.sequence
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delivery_place__init, for: "DeliveryPlace")
        unsafe c.pointee.series = series
        unsafe c.pointee.sequence = sequence
        return unsafe Native(c)
    }
}

/// Removes a message from a drive's outbox after it has reached the target drive.
package struct ClearDelivery: Message {
    /// The source drive.
    package var drive: UInt64
    package var target: UInt64
    package var sequence: UInt64

    package init(drive: UInt64, target: UInt64, sequence: UInt64) {
        self.drive = drive
        self.target = target
        self.sequence = sequence
    }

    package static let layout = unsafe Layout(cairn__clear_delivery__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClearDelivery.self)
        drive = unsafe c.pointee.drive
        target = unsafe c.pointee.target
        sequence = unsafe c.pointee.sequence
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__clear_delivery__init, for: "ClearDelivery")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.target = target
        unsafe c.pointee.sequence = sequence
        return unsafe Native(c)
    }
}

/// Assigns a shard its initial slots. Has no effect if the shard has, or ever had, slots.
package struct OpenSlots: Message {
    package var first: UInt32
    package var slotCount: UInt32

    package init(first: UInt32, slotCount: UInt32) {
        self.first = first
        self.slotCount = slotCount
    }

    package static let layout = unsafe Layout(cairn__open_slots__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__OpenSlots.self)
        first = unsafe c.pointee.first
        slotCount = unsafe c.pointee.slot_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__open_slots__init, for: "OpenSlots")
        unsafe c.pointee.first = first
        unsafe c.pointee.slot_count = slotCount
        return unsafe Native(c)
    }
}

/// One step of moving a hash slot between shards. A step that doesn't fit the slot's state has no
/// effect. The answer contains the slot's state after the step.
package struct StepSlot: Message {
    package var slot: UInt32
    package var move: UInt64
    package var step: SlotStep
    /// The other shard of the slot's move: its source or its destination.
    package var other: UInt64
    /// For the `clear` step: the last change note that was copied. A note records a row that changed
    /// during the slot's move.
    package var note: UInt64?

    package init(slot: UInt32, move: UInt64, step: SlotStep, other: UInt64, note: UInt64? = nil) {
        self.slot = slot
        self.move = move
        self.step = step
        self.other = other
        self.note = note
    }

    package static let layout = unsafe Layout(cairn__step_slot__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StepSlot.self)
        slot = unsafe c.pointee.slot
        move = unsafe c.pointee.move
        step = unsafe try readValue(c.pointee.step.rawValue, "StepSlot.step")
        other = unsafe c.pointee.other
        note = unsafe c.pointee.has_note != 0 ? c.pointee.note : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__step_slot__init, for: "StepSlot")
        unsafe c.pointee.slot = slot
        unsafe c.pointee.move = move
        unsafe c.pointee.step = Cairn__SlotStep(rawValue: step.rawValue)
        unsafe c.pointee.other = other
        if let note {
            unsafe c.pointee.has_note = 1
            unsafe c.pointee.note = note
        }
        return unsafe Native(c)
    }
}

/// A batch of rows of a hash slot that is moving to this shard. Has no effect unless `from` is the
/// import's current position.
package struct ImportRows: Message {
    package var slot: UInt32
    package var move: UInt64
    package var from: SlotPosition
    package var to: SlotPosition
    /// At most 4096 items.
    package var rows: [SlotPair]

    package init(
        slot: UInt32, move: UInt64, from: SlotPosition, to: SlotPosition, rows: [SlotPair] = []
    ) {
        self.slot = slot
        self.move = move
        self.from = from
        self.to = to
        self.rows = rows
    }

    package static let layout = unsafe Layout(cairn__import_rows__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ImportRows.self)
        slot = unsafe c.pointee.slot
        move = unsafe c.pointee.move
        from = unsafe try SlotPosition(Native(c.pointee.from))
        to = unsafe try SlotPosition(Native(c.pointee.to))
        rows = unsafe try readList(
            c.pointee.rows, count: c.pointee.n_rows, max: 4096, "ImportRows.rows"
        ) { item throws(SchemaError) in unsafe try SlotPair(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__import_rows__init, for: "ImportRows")
        unsafe c.pointee.slot = slot
        unsafe c.pointee.move = move
        unsafe c.pointee.from = try from.fill(arena).bound(to: Cairn__SlotPosition.self)
        unsafe c.pointee.to = try to.fill(arena).bound(to: Cairn__SlotPosition.self)
        unsafe (c.pointee.rows, c.pointee.n_rows) = try arena.list(
            rows, max: 4096, "ImportRows.rows"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__SlotPair.self)
        }
        return unsafe Native(c)
    }
}

/// Runs a batch of background cleanup: removes deleted items, and expires trash and uploads. The
/// leader proposes it while any cleanup is due.
package struct SweepDrives: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__sweep_drives__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__sweep_drives__init, for: "SweepDrives")
        return unsafe Native(c)
    }
}

/// Applies all operations or none. Each sees the effects of the earlier ones.
package struct DriveTransaction: Message {
    package var drive: UInt64
    package var actor: Actor
    /// At most 256 items.
    package var operations: [DriveOperation]
    /// An idempotency key. For a day, the same id gets the first answer, so a retry through another
    /// gateway doesn't conflict with its first attempt. Only accepted requests are remembered.
    /// Exactly 16 bytes.
    package var request: FixedBytes<16>?
    /// The time at which the gateway began to check that the chunks listed directly in this
    /// transaction are stored. The command is refused if this time is missing or half an hour old,
    /// because the chunks may have been garbage collected.
    package var checked: UInt64?
    /// If true, the transaction isn't atomic: a refused operation has the reason in its result, and
    /// the other operations are applied.
    package var isIndependent: Bool?
    /// Identifies the request's content. The same id with another digest is refused. Exactly 32 bytes.
    package var requestDigest: FixedBytes<32>?
    /// Opaque bytes that the answer echoes; a retry gets those of the first attempt. Gateways keep
    /// encrypted secrets here. At most 512 bytes.
    package var memo: [UInt8]?
    /// Changes from a sync device. The transaction then has a `request`, and no operations.
    package var commit: CommitPart?
    /// The job that this transaction finishes. The operations store its result.
    package var job: JobLease?

    package init(
        drive: UInt64, actor: Actor, operations: [DriveOperation] = [],
        request: FixedBytes<16>? = nil, checked: UInt64? = nil, isIndependent: Bool? = nil,
        requestDigest: FixedBytes<32>? = nil, memo: [UInt8]? = nil, commit: CommitPart? = nil,
        job: JobLease? = nil
    ) {
        self.drive = drive
        self.actor = actor
        self.operations = operations
        self.request = request
        self.checked = checked
        self.isIndependent = isIndependent
        self.requestDigest = requestDigest
        self.memo = memo
        self.commit = commit
        self.job = job
    }

    package static let layout = unsafe Layout(cairn__drive_transaction__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveTransaction.self)
        drive = unsafe c.pointee.drive
        actor = unsafe try Actor(Native(c.pointee.actor))
        operations = unsafe try readList(
            c.pointee.operations, count: c.pointee.n_operations, max: 256,
            "DriveTransaction.operations"
        ) { item throws(SchemaError) in unsafe try DriveOperation(Native(item)) }
        request =
            unsafe try c.pointee.has_request != 0
            ? readFixedBytes(c.pointee.request, "DriveTransaction.request") : nil
        checked = unsafe c.pointee.has_checked != 0 ? c.pointee.checked : nil
        isIndependent =
            unsafe c.pointee.has_is_independent != 0 ? c.pointee.is_independent != 0 : nil
        requestDigest =
            unsafe try c.pointee.has_request_digest != 0
            ? readFixedBytes(c.pointee.request_digest, "DriveTransaction.request_digest") : nil
        memo =
            unsafe try c.pointee.has_memo != 0
            ? readBytes(c.pointee.memo, max: 512, "DriveTransaction.memo") : nil
        commit = unsafe try c.pointee.commit != nil ? CommitPart(Native(c.pointee.commit)) : nil
        job = unsafe try c.pointee.job != nil ? JobLease(Native(c.pointee.job)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_transaction__init, for: "DriveTransaction")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.actor = try actor.fill(arena).bound(to: Cairn__Actor.self)
        unsafe (c.pointee.operations, c.pointee.n_operations) = try arena.list(
            operations, max: 256, "DriveTransaction.operations"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__DriveOperation.self)
        }
        if let request {
            unsafe c.pointee.has_request = 1
            unsafe c.pointee.request = try arena.bytes(request, "DriveTransaction.request")
        }
        if let checked {
            unsafe c.pointee.has_checked = 1
            unsafe c.pointee.checked = checked
        }
        if let isIndependent {
            unsafe c.pointee.has_is_independent = 1
            unsafe c.pointee.is_independent = isIndependent ? 1 : 0
        }
        if let requestDigest {
            unsafe c.pointee.has_request_digest = 1
            unsafe c.pointee.request_digest = try arena.bytes(
                requestDigest, "DriveTransaction.request_digest")
        }
        if let memo {
            unsafe c.pointee.has_memo = 1
            unsafe c.pointee.memo = try arena.bytes(memo, max: 512, "DriveTransaction.memo")
        }
        if let commit {
            unsafe c.pointee.commit = try commit.fill(arena).bound(to: Cairn__CommitPart.self)
        }
        if let job {
            unsafe c.pointee.job = try job.fill(arena).bound(to: Cairn__JobLease.self)
        }
        return unsafe Native(c)
    }
}

/// Consecutive changes of a sync device's commit. A commit with much content takes several parts.
/// The answer has the results from `first` on, which may end before the part does.
package struct CommitPart: Message {
    /// The synced folder. The changes affect nothing outside it.
    package var folder: UInt64
    /// The sequence number of the last change that the device has read.
    package var sequence: UInt64
    /// The end of the feed when the device last read it, which reveals a rollback.
    package var head: FeedPosition
    /// The number of changes in the whole commit. Zero closes the commit and returns all its results.
    package var changeCount: UInt32
    /// The index of this part's first change in the whole commit.
    package var first: UInt32
    /// At most 256 items.
    package var changes: [CommitChange]
    /// The upload that has reserved space for the chunks of the commit's contents. The part ends it.
    package var reservation: UInt64?

    package init(
        folder: UInt64, sequence: UInt64, head: FeedPosition, changeCount: UInt32, first: UInt32,
        changes: [CommitChange] = [], reservation: UInt64? = nil
    ) {
        self.folder = folder
        self.sequence = sequence
        self.head = head
        self.changeCount = changeCount
        self.first = first
        self.changes = changes
        self.reservation = reservation
    }

    package static let layout = unsafe Layout(cairn__commit_part__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CommitPart.self)
        folder = unsafe c.pointee.folder
        sequence = unsafe c.pointee.sequence
        head = unsafe try FeedPosition(Native(c.pointee.head))
        changeCount = unsafe c.pointee.change_count
        first = unsafe c.pointee.first
        changes = unsafe try readList(
            c.pointee.changes, count: c.pointee.n_changes, max: 256, "CommitPart.changes"
        ) { item throws(SchemaError) in unsafe try CommitChange(Native(item)) }
        reservation = unsafe c.pointee.has_reservation != 0 ? c.pointee.reservation : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__commit_part__init, for: "CommitPart")
        unsafe c.pointee.folder = folder
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.head = try head.fill(arena).bound(to: Cairn__FeedPosition.self)
        unsafe c.pointee.change_count = changeCount
        unsafe c.pointee.first = first
        unsafe (c.pointee.changes, c.pointee.n_changes) = try arena.list(
            changes, max: 256, "CommitPart.changes"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__CommitChange.self)
        }
        if let reservation {
            unsafe c.pointee.has_reservation = 1
            unsafe c.pointee.reservation = reservation
        }
        return unsafe Native(c)
    }
}

/// One conditional change of a commit.
package struct CommitChange: Message {
    package var action: CommitAction
    /// This change and the one before it are both applied, or neither is.
    package var isJoined: Bool?
    /// The item to update or trash. For a creation: the file to restore from the trash, if possible.
    package var item: UInt64?
    /// The revision that the item to update or trash must have.
    package var revision: UInt64?
    /// The state of the item after a creation or an update.
    package var state: CommitState?
    /// The file's new content. At most one of these two fields is set.
    package var content: Content?
    package var version: VersionReference?
    /// The gateway has refused the change. The drive stores the reason with the other results.
    package var refused: DriveError?

    package init(
        action: CommitAction, isJoined: Bool? = nil, item: UInt64? = nil, revision: UInt64? = nil,
        state: CommitState? = nil, content: Content? = nil, version: VersionReference? = nil,
        refused: DriveError? = nil
    ) {
        self.action = action
        self.isJoined = isJoined
        self.item = item
        self.revision = revision
        self.state = state
        self.content = content
        self.version = version
        self.refused = refused
    }

    package static let layout = unsafe Layout(cairn__commit_change__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CommitChange.self)
        action = unsafe try readValue(c.pointee.action.rawValue, "CommitChange.action")
        isJoined = unsafe c.pointee.has_is_joined != 0 ? c.pointee.is_joined != 0 : nil
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        state = unsafe try c.pointee.state != nil ? CommitState(Native(c.pointee.state)) : nil
        content = unsafe try c.pointee.content != nil ? Content(Native(c.pointee.content)) : nil
        version =
            unsafe try c.pointee.version != nil ? VersionReference(Native(c.pointee.version)) : nil
        refused = unsafe try c.pointee.refused != nil ? DriveError(Native(c.pointee.refused)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__commit_change__init, for: "CommitChange")
        unsafe c.pointee.action = Cairn__CommitAction(rawValue: action.rawValue)
        if let isJoined {
            unsafe c.pointee.has_is_joined = 1
            unsafe c.pointee.is_joined = isJoined ? 1 : 0
        }
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let state {
            unsafe c.pointee.state = try state.fill(arena).bound(to: Cairn__CommitState.self)
        }
        if let content {
            unsafe c.pointee.content = try content.fill(arena).bound(to: Cairn__Content.self)
        }
        if let version {
            unsafe c.pointee.version = try version.fill(arena).bound(
                to: Cairn__VersionReference.self)
        }
        if let refused {
            unsafe c.pointee.refused = try refused.fill(arena).bound(to: Cairn__DriveError.self)
        }
        return unsafe Native(c)
    }
}

package struct CommitState: Message {
    package var parent: UInt64
    /// At most 1 KiB.
    package var name: String
    package var kind: ItemKind
    package var isSymbolicLink: Bool?
    /// The media type of a file that has none yet. At most 127 bytes.
    package var defaultType: String?
    /// POSIX permission bits. Only those of 0777 are stored.
    package var mode: UInt32
    /// Folders ignore the modification time.
    package var modified: UInt64

    package init(
        parent: UInt64, name: String, kind: ItemKind, isSymbolicLink: Bool? = nil,
        defaultType: String? = nil, mode: UInt32, modified: UInt64
    ) {
        self.parent = parent
        self.name = name
        self.kind = kind
        self.isSymbolicLink = isSymbolicLink
        self.defaultType = defaultType
        self.mode = mode
        self.modified = modified
    }

    package static let layout = unsafe Layout(cairn__commit_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CommitState.self)
        parent = unsafe c.pointee.parent
        name = unsafe try readText(c.pointee.name, max: 1024, "CommitState.name")
        kind = unsafe try readValue(c.pointee.kind.rawValue, "CommitState.kind")
        isSymbolicLink =
            unsafe c.pointee.has_is_symbolic_link != 0 ? c.pointee.is_symbolic_link != 0 : nil
        defaultType =
            unsafe try c.pointee.default_type != nil
            ? readText(c.pointee.default_type, max: 127, "CommitState.default_type") : nil
        mode = unsafe c.pointee.mode
        modified = unsafe c.pointee.modified
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__commit_state__init, for: "CommitState")
        unsafe c.pointee.parent = parent
        unsafe c.pointee.name = try arena.text(name, max: 1024, "CommitState.name")
        unsafe c.pointee.kind = Cairn__ItemKind(rawValue: kind.rawValue)
        if let isSymbolicLink {
            unsafe c.pointee.has_is_symbolic_link = 1
            unsafe c.pointee.is_symbolic_link = isSymbolicLink ? 1 : 0
        }
        if let defaultType {
            unsafe c.pointee.default_type = try arena.text(
                defaultType, max: 127, "CommitState.default_type")
        }
        unsafe c.pointee.mode = mode
        unsafe c.pointee.modified = modified
        return unsafe Native(c)
    }
}

package struct VersionReference: Message {
    package var item: UInt64
    package var version: UInt64

    package init(item: UInt64, version: UInt64) {
        self.item = item
        self.version = version
    }

    package static let layout = unsafe Layout(cairn__version_reference__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionReference.self)
        item = unsafe c.pointee.item
        version = unsafe c.pointee.version
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__version_reference__init, for: "VersionReference")
        unsafe c.pointee.item = item
        unsafe c.pointee.version = version
        return unsafe Native(c)
    }
}

/// The identity behind a request, as authenticated by the gateway.
package struct Actor: Message {
    /// The account; 0 for a guest who uses a public share link.
    package var user: UInt64
    package var device: UInt64?
    /// The groups that the account is in. At most 256 items.
    package var groups: [ActorGroup]
    /// The domain of the account's email address. At most 253 bytes.
    package var domain: String?
    package var link: ActorLink?
    /// The account is an auditor, who may read everything in a drive that is on hold.
    package var isAuditor: Bool?
    /// Where the request came from, for the audit rows. At most 64 bytes.
    package var address: String?
    /// The name under which the account has registered the requesting device. It appears in the names
    /// of conflicted copies. At most 64 bytes.
    package var deviceName: String?
    /// The cluster's policy; absent while it has the defaults.
    package var policy: DrivePolicy?
    /// The lock tokens that the request has submitted. At most 64 items.
    package var locks: [ActorLock]
    /// Absent while scanning is off.
    package var scan: ScanPolicy?
    /// A node reads for its own purposes, such as a job or an export. It may read infected versions.
    package var ignoresScan: Bool?

    package init(
        user: UInt64, device: UInt64? = nil, groups: [ActorGroup] = [], domain: String? = nil,
        link: ActorLink? = nil, isAuditor: Bool? = nil, address: String? = nil,
        deviceName: String? = nil, policy: DrivePolicy? = nil, locks: [ActorLock] = [],
        scan: ScanPolicy? = nil, ignoresScan: Bool? = nil
    ) {
        self.user = user
        self.device = device
        self.groups = groups
        self.domain = domain
        self.link = link
        self.isAuditor = isAuditor
        self.address = address
        self.deviceName = deviceName
        self.policy = policy
        self.locks = locks
        self.scan = scan
        self.ignoresScan = ignoresScan
    }

    package static let layout = unsafe Layout(cairn__actor__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Actor.self)
        user = unsafe c.pointee.user
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 256, "Actor.groups"
        ) { item throws(SchemaError) in unsafe try ActorGroup(Native(item)) }
        domain =
            unsafe try c.pointee.domain != nil
            ? readText(c.pointee.domain, max: 253, "Actor.domain") : nil
        link = unsafe try c.pointee.link != nil ? ActorLink(Native(c.pointee.link)) : nil
        isAuditor = unsafe c.pointee.has_is_auditor != 0 ? c.pointee.is_auditor != 0 : nil
        address =
            unsafe try c.pointee.address != nil
            ? readText(c.pointee.address, max: 64, "Actor.address") : nil
        deviceName =
            unsafe try c.pointee.device_name != nil
            ? readText(c.pointee.device_name, max: 64, "Actor.device_name") : nil
        policy = unsafe try c.pointee.policy != nil ? DrivePolicy(Native(c.pointee.policy)) : nil
        locks = unsafe try readList(
            c.pointee.locks, count: c.pointee.n_locks, max: 64, "Actor.locks"
        ) { item throws(SchemaError) in unsafe try ActorLock(Native(item)) }
        scan = unsafe try c.pointee.scan != nil ? ScanPolicy(Native(c.pointee.scan)) : nil
        ignoresScan = unsafe c.pointee.has_ignores_scan != 0 ? c.pointee.ignores_scan != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__actor__init, for: "Actor")
        unsafe c.pointee.user = user
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 256, "Actor.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ActorGroup.self)
        }
        if let domain {
            unsafe c.pointee.domain = try arena.text(domain, max: 253, "Actor.domain")
        }
        if let link {
            unsafe c.pointee.link = try link.fill(arena).bound(to: Cairn__ActorLink.self)
        }
        if let isAuditor {
            unsafe c.pointee.has_is_auditor = 1
            unsafe c.pointee.is_auditor = isAuditor ? 1 : 0
        }
        if let address {
            unsafe c.pointee.address = try arena.text(address, max: 64, "Actor.address")
        }
        if let deviceName {
            unsafe c.pointee.device_name = try arena.text(deviceName, max: 64, "Actor.device_name")
        }
        if let policy {
            unsafe c.pointee.policy = try policy.fill(arena).bound(to: Cairn__DrivePolicy.self)
        }
        unsafe (c.pointee.locks, c.pointee.n_locks) = try arena.list(locks, max: 64, "Actor.locks")
        { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__ActorLock.self) }
        if let scan {
            unsafe c.pointee.scan = try scan.fill(arena).bound(to: Cairn__ScanPolicy.self)
        }
        if let ignoresScan {
            unsafe c.pointee.has_ignores_scan = 1
            unsafe c.pointee.ignores_scan = ignoresScan ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct ActorLock: Message {
    /// Exactly 16 bytes.
    package var token: FixedBytes<16>

    package init(token: FixedBytes<16>) {
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__actor_lock__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ActorLock.self)
        token = unsafe try readFixedBytes(c.pointee.token, "ActorLock.token")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__actor_lock__init, for: "ActorLock")
        unsafe c.pointee.token = try arena.bytes(token, "ActorLock.token")
        return unsafe Native(c)
    }
}

package struct ActorLink: Message {
    /// SHA-256 of the share link's token. Exactly 32 bytes.
    package var token: FixedBytes<32>
    /// The hash of the share link's password, which the gateway has checked. At most 256 bytes.
    package var password: [UInt8]?
    /// The groups of the share link's creator. A link that an editor created stops working when the
    /// editor loses access. At most 256 items.
    package var groups: [ActorGroup]
    /// The email domain of the share link's creator. At most 253 bytes.
    package var domain: String?

    package init(
        token: FixedBytes<32>, password: [UInt8]? = nil, groups: [ActorGroup] = [],
        domain: String? = nil
    ) {
        self.token = token
        self.password = password
        self.groups = groups
        self.domain = domain
    }

    package static let layout = unsafe Layout(cairn__actor_link__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ActorLink.self)
        token = unsafe try readFixedBytes(c.pointee.token, "ActorLink.token")
        password =
            unsafe try c.pointee.has_password != 0
            ? readBytes(c.pointee.password, max: 256, "ActorLink.password") : nil
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 256, "ActorLink.groups"
        ) { item throws(SchemaError) in unsafe try ActorGroup(Native(item)) }
        domain =
            unsafe try c.pointee.domain != nil
            ? readText(c.pointee.domain, max: 253, "ActorLink.domain") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__actor_link__init, for: "ActorLink")
        unsafe c.pointee.token = try arena.bytes(token, "ActorLink.token")
        if let password {
            unsafe c.pointee.has_password = 1
            unsafe c.pointee.password = try arena.bytes(password, max: 256, "ActorLink.password")
        }
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 256, "ActorLink.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ActorGroup.self)
        }
        if let domain {
            unsafe c.pointee.domain = try arena.text(domain, max: 253, "ActorLink.domain")
        }
        return unsafe Native(c)
    }
}

package struct ActorGroup: Message {
    package var group: UInt64

    package init(group: UInt64) {
        self.group = group
    }

    package static let layout = unsafe Layout(cairn__actor_group__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ActorGroup.self)
        group = unsafe c.pointee.group
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__actor_group__init, for: "ActorGroup")
        unsafe c.pointee.group = group
        return unsafe Native(c)
    }
}

package enum DriveOperationAction: Equatable, Sendable {
    case create(CreateItem)
    case move(MoveItem)
    case copy(CopyItem)
    case place(PlaceItem)
    case setDetails(SetDetails)
    case setStar(SetStar)
    case beginUpload(BeginUpload)
    case addChunks(AddChunks)
    case multipart(MultipartChange)
    case cancelUpload(CancelUpload)
    case save(SaveFile)
    case editing(EditingChange)
    case restoreVersion(RestoreVersion)
    case keepVersion(KeepVersion)
    case rewind(RewindChange)
    case deleteVersion(DeleteVersion)
    case trash(TrashItem)
    case putFolderMarker(PutFolderMarker)
    case deleteObject(DeleteObject)
    case deleteBucket(DeleteBucket)
    case buildKeyIndex(BuildKeyIndex)
    case restore(RestoreItem)
    case deleteItem(DeleteItem)
    case emptyTrash(EmptyTrash)
    case grantAccess(GrantAccess)
    case revokeAccess(RevokeAccess)
    case appointManager(AppointManager)
    case putLink(PutLink)
    case removeLink(RemoveLink)
    case updateGrant(UpdateGrant)
    case updateLink(UpdateLink)
    case countDownload(CountDownload)
    case recordReads(RecordReads)
    case recordTakeout(RecordTakeout)
    case setPolicy(SetPolicy)
    case setRetention(SetRetentionTimes)
    case lock(LockItem)
    case refreshLock(RefreshLock)
    case unlock(UnlockItem)
    case putComment(PutComment)
    case removeComment(RemoveComment)
    case putDevice(PutDevice)
    case removeDevice(RemoveDevice)
    case recordSync(RecordSync)
    case seeNotices(SeeNotices)
    case changeNotices(ChangeNotices)
    case receiveChunk(ReceiveChunk)
    case setScan(SetScan)
    case setBlurHash(SetBlurHash)
    case requestAccess(RequestAccess)
    case setText(SetText)
    case discardText(DiscardText)
    case setVectors(SetVectors)
    case write(WriteFile)
    case reserveSpace(ReserveSpace)
}

package struct DriveOperation: Message {
    /// At most 16 items.
    package var expectations: [Expectation]
    /// Asks that the result include the item or share as it is right after the operation (`outcome`).
    package var wantsOutcome: Bool?
    package var action: DriveOperationAction

    package init(
        expectations: [Expectation] = [], wantsOutcome: Bool? = nil, action: DriveOperationAction
    ) {
        self.expectations = expectations
        self.wantsOutcome = wantsOutcome
        self.action = action
    }

    package static let layout = unsafe Layout(cairn__drive_operation__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveOperation.self)
        expectations = unsafe try readList(
            c.pointee.expectations, count: c.pointee.n_expectations, max: 16,
            "DriveOperation.expectations"
        ) { item throws(SchemaError) in unsafe try Expectation(Native(item)) }
        wantsOutcome = unsafe c.pointee.has_wants_outcome != 0 ? c.pointee.wants_outcome != 0 : nil
        switch unsafe c.pointee.action_case.rawValue {
        case 2:
            action = unsafe try .create(CreateItem(Native(c.pointee.create)))
        case 3:
            action = unsafe try .move(MoveItem(Native(c.pointee.move)))
        case 4:
            action = unsafe try .copy(CopyItem(Native(c.pointee.copy)))
        case 300:
            action = unsafe try .place(PlaceItem(Native(c.pointee.place)))
        case 5:
            action = unsafe try .setDetails(SetDetails(Native(c.pointee.set_details)))
        case 6:
            action = unsafe try .setStar(SetStar(Native(c.pointee.set_star)))
        case 7:
            action = unsafe try .beginUpload(BeginUpload(Native(c.pointee.begin_upload)))
        case 8:
            action = unsafe try .addChunks(AddChunks(Native(c.pointee.add_chunks)))
        case 320:
            action = unsafe try .multipart(MultipartChange(Native(c.pointee.multipart)))
        case 9:
            action = unsafe try .cancelUpload(CancelUpload(Native(c.pointee.cancel_upload)))
        case 10:
            action = unsafe try .save(SaveFile(Native(c.pointee.save)))
        case 580:
            action = unsafe try .editing(EditingChange(Native(c.pointee.editing)))
        case 11:
            action = unsafe try .restoreVersion(RestoreVersion(Native(c.pointee.restore_version)))
        case 12:
            action = unsafe try .keepVersion(KeepVersion(Native(c.pointee.keep_version)))
        case 540:
            action = unsafe try .rewind(RewindChange(Native(c.pointee.rewind)))
        case 13:
            action = unsafe try .deleteVersion(DeleteVersion(Native(c.pointee.delete_version)))
        case 14:
            action = unsafe try .trash(TrashItem(Native(c.pointee.trash)))
        case 330:
            action = unsafe try .putFolderMarker(
                PutFolderMarker(Native(c.pointee.put_folder_marker)))
        case 331:
            action = unsafe try .deleteObject(DeleteObject(Native(c.pointee.delete_object)))
        case 332:
            action = unsafe try .deleteBucket(DeleteBucket(Native(c.pointee.delete_bucket)))
        case 333:
            action = unsafe try .buildKeyIndex(BuildKeyIndex(Native(c.pointee.build_key_index)))
        case 15:
            action = unsafe try .restore(RestoreItem(Native(c.pointee.restore)))
        case 16:
            action = unsafe try .deleteItem(DeleteItem(Native(c.pointee.delete_item)))
        case 17:
            action = unsafe try .emptyTrash(EmptyTrash(Native(c.pointee.empty_trash)))
        case 18:
            action = unsafe try .grantAccess(GrantAccess(Native(c.pointee.grant_access)))
        case 19:
            action = unsafe try .revokeAccess(RevokeAccess(Native(c.pointee.revoke_access)))
        case 500:
            action = unsafe try .appointManager(AppointManager(Native(c.pointee.appoint_manager)))
        case 20:
            action = unsafe try .putLink(PutLink(Native(c.pointee.put_link)))
        case 21:
            action = unsafe try .removeLink(RemoveLink(Native(c.pointee.remove_link)))
        case 150:
            action = unsafe try .updateGrant(UpdateGrant(Native(c.pointee.update_grant)))
        case 151:
            action = unsafe try .updateLink(UpdateLink(Native(c.pointee.update_link)))
        case 22:
            action = unsafe try .countDownload(CountDownload(Native(c.pointee.count_download)))
        case 520:
            action = unsafe try .recordReads(RecordReads(Native(c.pointee.record_reads)))
        case 521:
            action = unsafe try .recordTakeout(RecordTakeout(Native(c.pointee.record_takeout)))
        case 522:
            action = unsafe try .setPolicy(SetPolicy(Native(c.pointee.set_policy)))
        case 523:
            action = unsafe try .setRetention(SetRetentionTimes(Native(c.pointee.set_retention)))
        case 310:
            action = unsafe try .lock(LockItem(Native(c.pointee.lock)))
        case 311:
            action = unsafe try .refreshLock(RefreshLock(Native(c.pointee.refresh_lock)))
        case 312:
            action = unsafe try .unlock(UnlockItem(Native(c.pointee.unlock)))
        case 23:
            action = unsafe try .putComment(PutComment(Native(c.pointee.put_comment)))
        case 24:
            action = unsafe try .removeComment(RemoveComment(Native(c.pointee.remove_comment)))
        case 25:
            action = unsafe try .putDevice(PutDevice(Native(c.pointee.put_device)))
        case 26:
            action = unsafe try .removeDevice(RemoveDevice(Native(c.pointee.remove_device)))
        case 160:
            action = unsafe try .recordSync(RecordSync(Native(c.pointee.record_sync)))
        case 30:
            action = unsafe try .seeNotices(SeeNotices(Native(c.pointee.see_notices)))
        case 65:
            action = unsafe try .changeNotices(ChangeNotices(Native(c.pointee.change_notices)))
        case 31:
            action = unsafe try .receiveChunk(ReceiveChunk(Native(c.pointee.receive_chunk)))
        case 61:
            action = unsafe try .setScan(SetScan(Native(c.pointee.set_scan)))
        case 32:
            action = unsafe try .setBlurHash(SetBlurHash(Native(c.pointee.set_blur_hash)))
        case 33:
            action = unsafe try .requestAccess(RequestAccess(Native(c.pointee.request_access)))
        case 410:
            action = unsafe try .setText(SetText(Native(c.pointee.set_text)))
        case 85:
            action = unsafe try .discardText(DiscardText(Native(c.pointee.discard_text)))
        case 75:
            action = unsafe try .setVectors(SetVectors(Native(c.pointee.set_vectors)))
        case 40:
            action = unsafe try .write(WriteFile(Native(c.pointee.write)))
        case 130:
            action = unsafe try .reserveSpace(ReserveSpace(Native(c.pointee.reserve_space)))
        default: throw .missing(field: "DriveOperation.action")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_operation__init, for: "DriveOperation")
        unsafe (c.pointee.expectations, c.pointee.n_expectations) = try arena.list(
            expectations, max: 16, "DriveOperation.expectations"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__Expectation.self)
        }
        if let wantsOutcome {
            unsafe c.pointee.has_wants_outcome = 1
            unsafe c.pointee.wants_outcome = wantsOutcome ? 1 : 0
        }
        switch action {
        case .create(let value):
            unsafe c.pointee.action_case = .init(rawValue: 2)
            unsafe c.pointee.create = try value.fill(arena).bound(to: Cairn__CreateItem.self)
        case .move(let value):
            unsafe c.pointee.action_case = .init(rawValue: 3)
            unsafe c.pointee.move = try value.fill(arena).bound(to: Cairn__MoveItem.self)
        case .copy(let value):
            unsafe c.pointee.action_case = .init(rawValue: 4)
            unsafe c.pointee.copy = try value.fill(arena).bound(to: Cairn__CopyItem.self)
        case .place(let value):
            unsafe c.pointee.action_case = .init(rawValue: 300)
            unsafe c.pointee.place = try value.fill(arena).bound(to: Cairn__PlaceItem.self)
        case .setDetails(let value):
            unsafe c.pointee.action_case = .init(rawValue: 5)
            unsafe c.pointee.set_details = try value.fill(arena).bound(to: Cairn__SetDetails.self)
        case .setStar(let value):
            unsafe c.pointee.action_case = .init(rawValue: 6)
            unsafe c.pointee.set_star = try value.fill(arena).bound(to: Cairn__SetStar.self)
        case .beginUpload(let value):
            unsafe c.pointee.action_case = .init(rawValue: 7)
            unsafe c.pointee.begin_upload = try value.fill(arena).bound(to: Cairn__BeginUpload.self)
        case .addChunks(let value):
            unsafe c.pointee.action_case = .init(rawValue: 8)
            unsafe c.pointee.add_chunks = try value.fill(arena).bound(to: Cairn__AddChunks.self)
        case .multipart(let value):
            unsafe c.pointee.action_case = .init(rawValue: 320)
            unsafe c.pointee.multipart = try value.fill(arena).bound(
                to: Cairn__MultipartChange.self)
        case .cancelUpload(let value):
            unsafe c.pointee.action_case = .init(rawValue: 9)
            unsafe c.pointee.cancel_upload = try value.fill(arena).bound(
                to: Cairn__CancelUpload.self)
        case .save(let value):
            unsafe c.pointee.action_case = .init(rawValue: 10)
            unsafe c.pointee.save = try value.fill(arena).bound(to: Cairn__SaveFile.self)
        case .editing(let value):
            unsafe c.pointee.action_case = .init(rawValue: 580)
            unsafe c.pointee.editing = try value.fill(arena).bound(to: Cairn__EditingChange.self)
        case .restoreVersion(let value):
            unsafe c.pointee.action_case = .init(rawValue: 11)
            unsafe c.pointee.restore_version = try value.fill(arena).bound(
                to: Cairn__RestoreVersion.self)
        case .keepVersion(let value):
            unsafe c.pointee.action_case = .init(rawValue: 12)
            unsafe c.pointee.keep_version = try value.fill(arena).bound(to: Cairn__KeepVersion.self)
        case .rewind(let value):
            unsafe c.pointee.action_case = .init(rawValue: 540)
            unsafe c.pointee.rewind = try value.fill(arena).bound(to: Cairn__RewindChange.self)
        case .deleteVersion(let value):
            unsafe c.pointee.action_case = .init(rawValue: 13)
            unsafe c.pointee.delete_version = try value.fill(arena).bound(
                to: Cairn__DeleteVersion.self)
        case .trash(let value):
            unsafe c.pointee.action_case = .init(rawValue: 14)
            unsafe c.pointee.trash = try value.fill(arena).bound(to: Cairn__TrashItem.self)
        case .putFolderMarker(let value):
            unsafe c.pointee.action_case = .init(rawValue: 330)
            unsafe c.pointee.put_folder_marker = try value.fill(arena).bound(
                to: Cairn__PutFolderMarker.self)
        case .deleteObject(let value):
            unsafe c.pointee.action_case = .init(rawValue: 331)
            unsafe c.pointee.delete_object = try value.fill(arena).bound(
                to: Cairn__DeleteObject.self)
        case .deleteBucket(let value):
            unsafe c.pointee.action_case = .init(rawValue: 332)
            unsafe c.pointee.delete_bucket = try value.fill(arena).bound(
                to: Cairn__DeleteBucket.self)
        case .buildKeyIndex(let value):
            unsafe c.pointee.action_case = .init(rawValue: 333)
            unsafe c.pointee.build_key_index = try value.fill(arena).bound(
                to: Cairn__BuildKeyIndex.self)
        case .restore(let value):
            unsafe c.pointee.action_case = .init(rawValue: 15)
            unsafe c.pointee.restore = try value.fill(arena).bound(to: Cairn__RestoreItem.self)
        case .deleteItem(let value):
            unsafe c.pointee.action_case = .init(rawValue: 16)
            unsafe c.pointee.delete_item = try value.fill(arena).bound(to: Cairn__DeleteItem.self)
        case .emptyTrash(let value):
            unsafe c.pointee.action_case = .init(rawValue: 17)
            unsafe c.pointee.empty_trash = try value.fill(arena).bound(to: Cairn__EmptyTrash.self)
        case .grantAccess(let value):
            unsafe c.pointee.action_case = .init(rawValue: 18)
            unsafe c.pointee.grant_access = try value.fill(arena).bound(to: Cairn__GrantAccess.self)
        case .revokeAccess(let value):
            unsafe c.pointee.action_case = .init(rawValue: 19)
            unsafe c.pointee.revoke_access = try value.fill(arena).bound(
                to: Cairn__RevokeAccess.self)
        case .appointManager(let value):
            unsafe c.pointee.action_case = .init(rawValue: 500)
            unsafe c.pointee.appoint_manager = try value.fill(arena).bound(
                to: Cairn__AppointManager.self)
        case .putLink(let value):
            unsafe c.pointee.action_case = .init(rawValue: 20)
            unsafe c.pointee.put_link = try value.fill(arena).bound(to: Cairn__PutLink.self)
        case .removeLink(let value):
            unsafe c.pointee.action_case = .init(rawValue: 21)
            unsafe c.pointee.remove_link = try value.fill(arena).bound(to: Cairn__RemoveLink.self)
        case .updateGrant(let value):
            unsafe c.pointee.action_case = .init(rawValue: 150)
            unsafe c.pointee.update_grant = try value.fill(arena).bound(to: Cairn__UpdateGrant.self)
        case .updateLink(let value):
            unsafe c.pointee.action_case = .init(rawValue: 151)
            unsafe c.pointee.update_link = try value.fill(arena).bound(to: Cairn__UpdateLink.self)
        case .countDownload(let value):
            unsafe c.pointee.action_case = .init(rawValue: 22)
            unsafe c.pointee.count_download = try value.fill(arena).bound(
                to: Cairn__CountDownload.self)
        case .recordReads(let value):
            unsafe c.pointee.action_case = .init(rawValue: 520)
            unsafe c.pointee.record_reads = try value.fill(arena).bound(to: Cairn__RecordReads.self)
        case .recordTakeout(let value):
            unsafe c.pointee.action_case = .init(rawValue: 521)
            unsafe c.pointee.record_takeout = try value.fill(arena).bound(
                to: Cairn__RecordTakeout.self)
        case .setPolicy(let value):
            unsafe c.pointee.action_case = .init(rawValue: 522)
            unsafe c.pointee.set_policy = try value.fill(arena).bound(to: Cairn__SetPolicy.self)
        case .setRetention(let value):
            unsafe c.pointee.action_case = .init(rawValue: 523)
            unsafe c.pointee.set_retention = try value.fill(arena).bound(
                to: Cairn__SetRetentionTimes.self)
        case .lock(let value):
            unsafe c.pointee.action_case = .init(rawValue: 310)
            unsafe c.pointee.lock = try value.fill(arena).bound(to: Cairn__LockItem.self)
        case .refreshLock(let value):
            unsafe c.pointee.action_case = .init(rawValue: 311)
            unsafe c.pointee.refresh_lock = try value.fill(arena).bound(to: Cairn__RefreshLock.self)
        case .unlock(let value):
            unsafe c.pointee.action_case = .init(rawValue: 312)
            unsafe c.pointee.unlock = try value.fill(arena).bound(to: Cairn__UnlockItem.self)
        case .putComment(let value):
            unsafe c.pointee.action_case = .init(rawValue: 23)
            unsafe c.pointee.put_comment = try value.fill(arena).bound(to: Cairn__PutComment.self)
        case .removeComment(let value):
            unsafe c.pointee.action_case = .init(rawValue: 24)
            unsafe c.pointee.remove_comment = try value.fill(arena).bound(
                to: Cairn__RemoveComment.self)
        case .putDevice(let value):
            unsafe c.pointee.action_case = .init(rawValue: 25)
            unsafe c.pointee.put_device = try value.fill(arena).bound(to: Cairn__PutDevice.self)
        case .removeDevice(let value):
            unsafe c.pointee.action_case = .init(rawValue: 26)
            unsafe c.pointee.remove_device = try value.fill(arena).bound(
                to: Cairn__RemoveDevice.self)
        case .recordSync(let value):
            unsafe c.pointee.action_case = .init(rawValue: 160)
            unsafe c.pointee.record_sync = try value.fill(arena).bound(to: Cairn__RecordSync.self)
        case .seeNotices(let value):
            unsafe c.pointee.action_case = .init(rawValue: 30)
            unsafe c.pointee.see_notices = try value.fill(arena).bound(to: Cairn__SeeNotices.self)
        case .changeNotices(let value):
            unsafe c.pointee.action_case = .init(rawValue: 65)
            unsafe c.pointee.change_notices = try value.fill(arena).bound(
                to: Cairn__ChangeNotices.self)
        case .receiveChunk(let value):
            unsafe c.pointee.action_case = .init(rawValue: 31)
            unsafe c.pointee.receive_chunk = try value.fill(arena).bound(
                to: Cairn__ReceiveChunk.self)
        case .setScan(let value):
            unsafe c.pointee.action_case = .init(rawValue: 61)
            unsafe c.pointee.set_scan = try value.fill(arena).bound(to: Cairn__SetScan.self)
        case .setBlurHash(let value):
            unsafe c.pointee.action_case = .init(rawValue: 32)
            unsafe c.pointee.set_blur_hash = try value.fill(arena).bound(
                to: Cairn__SetBlurHash.self)
        case .requestAccess(let value):
            unsafe c.pointee.action_case = .init(rawValue: 33)
            unsafe c.pointee.request_access = try value.fill(arena).bound(
                to: Cairn__RequestAccess.self)
        case .setText(let value):
            unsafe c.pointee.action_case = .init(rawValue: 410)
            unsafe c.pointee.set_text = try value.fill(arena).bound(to: Cairn__SetText.self)
        case .discardText(let value):
            unsafe c.pointee.action_case = .init(rawValue: 85)
            unsafe c.pointee.discard_text = try value.fill(arena).bound(to: Cairn__DiscardText.self)
        case .setVectors(let value):
            unsafe c.pointee.action_case = .init(rawValue: 75)
            unsafe c.pointee.set_vectors = try value.fill(arena).bound(to: Cairn__SetVectors.self)
        case .write(let value):
            unsafe c.pointee.action_case = .init(rawValue: 40)
            unsafe c.pointee.write = try value.fill(arena).bound(to: Cairn__WriteFile.self)
        case .reserveSpace(let value):
            unsafe c.pointee.action_case = .init(rawValue: 130)
            unsafe c.pointee.reserve_space = try value.fill(arena).bound(
                to: Cairn__ReserveSpace.self)
        }
        return unsafe Native(c)
    }
}

/// A precondition. The transaction is refused unless the item is in the expected state.
package struct Expectation: Message {
    package var item: ItemReference
    /// The item must be unchanged since this revision.
    package var revision: UInt64?
    /// The file's expected current version; 0 for none.
    package var version: UInt64?
    /// At most 2 items.
    package var conditions: [FileCondition]
    /// The expected sequence number of the latest change inside the folder, at any depth; 0 for none.
    package var changeLast: UInt64?
    /// The cluster's epoch. If it is set, `conditions` can also match the tag of a folder.
    package var epoch: UInt64?

    package init(
        item: ItemReference, revision: UInt64? = nil, version: UInt64? = nil,
        conditions: [FileCondition] = [], changeLast: UInt64? = nil, epoch: UInt64? = nil
    ) {
        self.item = item
        self.revision = revision
        self.version = version
        self.conditions = conditions
        self.changeLast = changeLast
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__expectation__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Expectation.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        conditions = unsafe try readList(
            c.pointee.conditions, count: c.pointee.n_conditions, max: 2, "Expectation.conditions"
        ) { item throws(SchemaError) in unsafe try FileCondition(Native(item)) }
        changeLast = unsafe c.pointee.has_change_last != 0 ? c.pointee.change_last : nil
        epoch = unsafe c.pointee.has_epoch != 0 ? c.pointee.epoch : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__expectation__init, for: "Expectation")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        unsafe (c.pointee.conditions, c.pointee.n_conditions) = try arena.list(
            conditions, max: 2, "Expectation.conditions"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FileCondition.self)
        }
        if let changeLast {
            unsafe c.pointee.has_change_last = 1
            unsafe c.pointee.change_last = changeLast
        }
        if let epoch {
            unsafe c.pointee.has_epoch = 1
            unsafe c.pointee.epoch = epoch
        }
        return unsafe Native(c)
    }
}

/// Refers to an item by its number, or to the item that an earlier operation of the same transaction
/// created.
package struct ItemReference: Message {
    package var number: UInt64?
    /// The index of the earlier operation that created the item, counted from 0.
    package var operation: UInt32?
    /// A slash-separated path that leads from `number` to the item. At most 32 KiB.
    package var path: String?

    package init(number: UInt64? = nil, operation: UInt32? = nil, path: String? = nil) {
        self.number = number
        self.operation = operation
        self.path = path
    }

    package static let layout = unsafe Layout(cairn__item_reference__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ItemReference.self)
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        operation = unsafe c.pointee.has_operation != 0 ? c.pointee.operation : nil
        path =
            unsafe try c.pointee.path != nil
            ? readText(c.pointee.path, max: 32768, "ItemReference.path") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__item_reference__init, for: "ItemReference")
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let operation {
            unsafe c.pointee.has_operation = 1
            unsafe c.pointee.operation = operation
        }
        if let path {
            unsafe c.pointee.path = try arena.text(path, max: 32768, "ItemReference.path")
        }
        return unsafe Native(c)
    }
}

package struct CreateItem: Message {
    package var parent: ItemReference
    /// At most 1 KiB.
    package var name: String
    package var kind: ItemKind
    package var onClash: OnClash
    package var modified: UInt64?
    /// A media type. At most 127 bytes.
    package var type: String?
    /// A file's content. If absent, the file has no version yet.
    package var content: Content?
    /// POSIX permission bits. Only those of 0777 are stored.
    package var mode: UInt32?

    package init(
        parent: ItemReference, name: String, kind: ItemKind, onClash: OnClash,
        modified: UInt64? = nil, type: String? = nil, content: Content? = nil, mode: UInt32? = nil
    ) {
        self.parent = parent
        self.name = name
        self.kind = kind
        self.onClash = onClash
        self.modified = modified
        self.type = type
        self.content = content
        self.mode = mode
    }

    package static let layout = unsafe Layout(cairn__create_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CreateItem.self)
        parent = unsafe try ItemReference(Native(c.pointee.parent))
        name = unsafe try readText(c.pointee.name, max: 1024, "CreateItem.name")
        kind = unsafe try readValue(c.pointee.kind.rawValue, "CreateItem.kind")
        onClash = unsafe try readValue(c.pointee.on_clash.rawValue, "CreateItem.on_clash")
        modified = unsafe c.pointee.has_modified != 0 ? c.pointee.modified : nil
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 127, "CreateItem.type") : nil
        content = unsafe try c.pointee.content != nil ? Content(Native(c.pointee.content)) : nil
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__create_item__init, for: "CreateItem")
        unsafe c.pointee.parent = try parent.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.name = try arena.text(name, max: 1024, "CreateItem.name")
        unsafe c.pointee.kind = Cairn__ItemKind(rawValue: kind.rawValue)
        unsafe c.pointee.on_clash = Cairn__OnClash(rawValue: onClash.rawValue)
        if let modified {
            unsafe c.pointee.has_modified = 1
            unsafe c.pointee.modified = modified
        }
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 127, "CreateItem.type")
        }
        if let content {
            unsafe c.pointee.content = try content.fill(arena).bound(to: Cairn__Content.self)
        }
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        return unsafe Native(c)
    }
}

package enum ContentSource: Equatable, Sendable {
    case inlineChunks(ShortContent)
    case upload(UploadReference)
    case small(SmallContent)
    /// The content, checksum and hashes of a version that the actor may read.
    case version(VersionReference)
}

/// The content of a file. Its chunks must already be stored.
package struct Content: Message {
    /// SHA-256 of the whole content. Exactly 32 bytes.
    package var checksum: FixedBytes<32>?
    package var hashes: VersionHashes?
    /// At most 64 items.
    package var headers: [VersionHeader]
    package var source: ContentSource

    package init(
        checksum: FixedBytes<32>? = nil, hashes: VersionHashes? = nil,
        headers: [VersionHeader] = [], source: ContentSource
    ) {
        self.checksum = checksum
        self.hashes = hashes
        self.headers = headers
        self.source = source
    }

    package static let layout = unsafe Layout(cairn__content__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Content.self)
        checksum =
            unsafe try c.pointee.has_checksum != 0
            ? readFixedBytes(c.pointee.checksum, "Content.checksum") : nil
        hashes = unsafe try c.pointee.hashes != nil ? VersionHashes(Native(c.pointee.hashes)) : nil
        headers = unsafe try readList(
            c.pointee.headers, count: c.pointee.n_headers, max: 64, "Content.headers"
        ) { item throws(SchemaError) in unsafe try VersionHeader(Native(item)) }
        switch unsafe c.pointee.source_case.rawValue {
        case 2:
            source = unsafe try .inlineChunks(ShortContent(Native(c.pointee.inline_chunks)))
        case 3:
            source = unsafe try .upload(UploadReference(Native(c.pointee.upload)))
        case 4:
            source = unsafe try .small(SmallContent(Native(c.pointee.small)))
        case 322:
            source = unsafe try .version(VersionReference(Native(c.pointee.version)))
        default: throw .missing(field: "Content.source")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__content__init, for: "Content")
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = try arena.bytes(checksum, "Content.checksum")
        }
        if let hashes {
            unsafe c.pointee.hashes = try hashes.fill(arena).bound(to: Cairn__VersionHashes.self)
        }
        unsafe (c.pointee.headers, c.pointee.n_headers) = try arena.list(
            headers, max: 64, "Content.headers"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__VersionHeader.self)
        }
        switch source {
        case .inlineChunks(let value):
            unsafe c.pointee.source_case = .init(rawValue: 2)
            unsafe c.pointee.inline_chunks = try value.fill(arena).bound(
                to: Cairn__ShortContent.self)
        case .upload(let value):
            unsafe c.pointee.source_case = .init(rawValue: 3)
            unsafe c.pointee.upload = try value.fill(arena).bound(to: Cairn__UploadReference.self)
        case .small(let value):
            unsafe c.pointee.source_case = .init(rawValue: 4)
            unsafe c.pointee.small = try value.fill(arena).bound(to: Cairn__SmallContent.self)
        case .version(let value):
            unsafe c.pointee.source_case = .init(rawValue: 322)
            unsafe c.pointee.version = try value.fill(arena).bound(to: Cairn__VersionReference.self)
        }
        return unsafe Native(c)
    }
}

/// The bytes of a small file, which needs no chunk.
package struct SmallContent: Message {
    /// At most 65536 bytes.
    package var data: [UInt8]

    package init(data: [UInt8]) {
        self.data = data
    }

    package static let layout = unsafe Layout(cairn__small_content__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SmallContent.self)
        data = unsafe try readBytes(c.pointee.data, max: 65536, "SmallContent.data")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__small_content__init, for: "SmallContent")
        unsafe c.pointee.data = try arena.bytes(data, max: 65536, "SmallContent.data")
        return unsafe Native(c)
    }
}

package struct ShortContent: Message {
    /// 36 bytes for each chunk: its id and, little-endian, its length. At most 288 bytes.
    package var chunks: [UInt8]

    package init(chunks: [UInt8]) {
        self.chunks = chunks
    }

    package static let layout = unsafe Layout(cairn__short_content__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShortContent.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 288, "ShortContent.chunks")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__short_content__init, for: "ShortContent")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 288, "ShortContent.chunks")
        return unsafe Native(c)
    }
}

/// Uses an upload as the content. This completes and removes the upload.
package struct UploadReference: Message {
    package var number: UInt64

    package init(number: UInt64) {
        self.number = number
    }

    package static let layout = unsafe Layout(cairn__upload_reference__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UploadReference.self)
        number = unsafe c.pointee.number
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__upload_reference__init, for: "UploadReference")
        unsafe c.pointee.number = number
        return unsafe Native(c)
    }
}

package struct MoveItem: Message {
    package var item: ItemReference
    /// If absent, the item stays in its folder.
    package var parent: ItemReference?
    /// If absent, the item keeps its name. At most 1 KiB.
    package var name: String?
    package var onClash: OnClash

    package init(
        item: ItemReference, parent: ItemReference? = nil, name: String? = nil, onClash: OnClash
    ) {
        self.item = item
        self.parent = parent
        self.name = name
        self.onClash = onClash
    }

    package static let layout = unsafe Layout(cairn__move_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MoveItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        parent = unsafe try c.pointee.parent != nil ? ItemReference(Native(c.pointee.parent)) : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "MoveItem.name") : nil
        onClash = unsafe try readValue(c.pointee.on_clash.rawValue, "MoveItem.on_clash")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__move_item__init, for: "MoveItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let parent {
            unsafe c.pointee.parent = try parent.fill(arena).bound(to: Cairn__ItemReference.self)
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "MoveItem.name")
        }
        unsafe c.pointee.on_clash = Cairn__OnClash(rawValue: onClash.rawValue)
        return unsafe Native(c)
    }
}

/// Copies an item. The copy shares the original's content, and inherits only its type, times and
/// denials.
package struct CopyItem: Message {
    package var item: ItemReference
    package var parent: ItemReference
    /// If absent, the copy gets the original's name. At most 1 KiB.
    package var name: String?
    package var onClash: OnClash
    /// Copies a folder without its children.
    package var isShallow: Bool?
    /// The copies get the properties of their originals.
    package var keepsProperties: Bool?

    package init(
        item: ItemReference, parent: ItemReference, name: String? = nil, onClash: OnClash,
        isShallow: Bool? = nil, keepsProperties: Bool? = nil
    ) {
        self.item = item
        self.parent = parent
        self.name = name
        self.onClash = onClash
        self.isShallow = isShallow
        self.keepsProperties = keepsProperties
    }

    package static let layout = unsafe Layout(cairn__copy_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CopyItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        parent = unsafe try ItemReference(Native(c.pointee.parent))
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "CopyItem.name") : nil
        onClash = unsafe try readValue(c.pointee.on_clash.rawValue, "CopyItem.on_clash")
        isShallow = unsafe c.pointee.has_is_shallow != 0 ? c.pointee.is_shallow != 0 : nil
        keepsProperties =
            unsafe c.pointee.has_keeps_properties != 0 ? c.pointee.keeps_properties != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__copy_item__init, for: "CopyItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.parent = try parent.fill(arena).bound(to: Cairn__ItemReference.self)
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "CopyItem.name")
        }
        unsafe c.pointee.on_clash = Cairn__OnClash(rawValue: onClash.rawValue)
        if let isShallow {
            unsafe c.pointee.has_is_shallow = 1
            unsafe c.pointee.is_shallow = isShallow ? 1 : 0
        }
        if let keepsProperties {
            unsafe c.pointee.has_keeps_properties = 1
            unsafe c.pointee.keeps_properties = keepsProperties ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Moves or copies an item to a name that may be taken. A file that replaces a file becomes its next
/// version. Any other item that is replaced goes to the trash.
package struct PlaceItem: Message {
    package var item: ItemReference
    /// The destination folder if `name` is set, and otherwise the file to replace.
    package var target: ItemReference
    /// At most 1 KiB.
    package var name: String?
    package var isCopy: Bool
    /// Copies a folder without its children.
    package var isShallow: Bool
    /// Preconditions on the item that is replaced, or on its absence. At most 4 items.
    package var conditions: [FileCondition]
    /// The cluster's epoch, which is part of a folder's tag.
    package var epoch: UInt64
    /// If absent, the item keeps its modification time.
    package var modified: UInt64?

    package init(
        item: ItemReference, target: ItemReference, name: String? = nil, isCopy: Bool,
        isShallow: Bool, conditions: [FileCondition] = [], epoch: UInt64, modified: UInt64? = nil
    ) {
        self.item = item
        self.target = target
        self.name = name
        self.isCopy = isCopy
        self.isShallow = isShallow
        self.conditions = conditions
        self.epoch = epoch
        self.modified = modified
    }

    package static let layout = unsafe Layout(cairn__place_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PlaceItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        target = unsafe try ItemReference(Native(c.pointee.target))
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "PlaceItem.name") : nil
        isCopy = unsafe c.pointee.is_copy != 0
        isShallow = unsafe c.pointee.is_shallow != 0
        conditions = unsafe try readList(
            c.pointee.conditions, count: c.pointee.n_conditions, max: 4, "PlaceItem.conditions"
        ) { item throws(SchemaError) in unsafe try FileCondition(Native(item)) }
        epoch = unsafe c.pointee.epoch
        modified = unsafe c.pointee.has_modified != 0 ? c.pointee.modified : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__place_item__init, for: "PlaceItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.target = try target.fill(arena).bound(to: Cairn__ItemReference.self)
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "PlaceItem.name")
        }
        unsafe c.pointee.is_copy = isCopy ? 1 : 0
        unsafe c.pointee.is_shallow = isShallow ? 1 : 0
        unsafe (c.pointee.conditions, c.pointee.n_conditions) = try arena.list(
            conditions, max: 4, "PlaceItem.conditions"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FileCondition.self)
        }
        unsafe c.pointee.epoch = epoch
        if let modified {
            unsafe c.pointee.has_modified = 1
            unsafe c.pointee.modified = modified
        }
        return unsafe Native(c)
    }
}

/// Updates an item's metadata. Absent fields are left unchanged.
package struct SetDetails: Message {
    package var item: ItemReference
    /// An empty string removes the description. At most 4 KiB.
    package var description: String?
    /// The properties to add or update. At most 64 items.
    package var properties: [Property]
    /// At most 64 items of at most 124 bytes.
    package var propertiesRemoved: [String]
    /// At most 32 items of at most 64 bytes.
    package var tags: [String]
    /// At most 32 items of at most 64 bytes.
    package var tagsRemoved: [String]
    package var modified: UInt64?
    /// A media type. At most 127 bytes.
    package var type: String?
    /// POSIX permission bits. Only those of 0777 are stored.
    package var mode: UInt32?
    /// Removes all tags except those in `tags`.
    package var replacesTags: Bool?

    package init(
        item: ItemReference, description: String? = nil, properties: [Property] = [],
        propertiesRemoved: [String] = [], tags: [String] = [], tagsRemoved: [String] = [],
        modified: UInt64? = nil, type: String? = nil, mode: UInt32? = nil, replacesTags: Bool? = nil
    ) {
        self.item = item
        self.description = description
        self.properties = properties
        self.propertiesRemoved = propertiesRemoved
        self.tags = tags
        self.tagsRemoved = tagsRemoved
        self.modified = modified
        self.type = type
        self.mode = mode
        self.replacesTags = replacesTags
    }

    package static let layout = unsafe Layout(cairn__set_details__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetDetails.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        description =
            unsafe try c.pointee.description != nil
            ? readText(c.pointee.description, max: 4096, "SetDetails.description") : nil
        properties = unsafe try readList(
            c.pointee.properties, count: c.pointee.n_properties, max: 64, "SetDetails.properties"
        ) { item throws(SchemaError) in unsafe try Property(Native(item)) }
        propertiesRemoved = unsafe try readList(
            c.pointee.properties_removed, count: c.pointee.n_properties_removed, max: 64,
            "SetDetails.properties_removed"
        ) { item throws(SchemaError) in
            unsafe try readText(item, max: 124, "SetDetails.properties_removed")
        }
        tags = unsafe try readList(
            c.pointee.tags, count: c.pointee.n_tags, max: 32, "SetDetails.tags"
        ) { item throws(SchemaError) in unsafe try readText(item, max: 64, "SetDetails.tags") }
        tagsRemoved = unsafe try readList(
            c.pointee.tags_removed, count: c.pointee.n_tags_removed, max: 32,
            "SetDetails.tags_removed"
        ) { item throws(SchemaError) in
            unsafe try readText(item, max: 64, "SetDetails.tags_removed")
        }
        modified = unsafe c.pointee.has_modified != 0 ? c.pointee.modified : nil
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 127, "SetDetails.type") : nil
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
        replacesTags = unsafe c.pointee.has_replaces_tags != 0 ? c.pointee.replaces_tags != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_details__init, for: "SetDetails")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let description {
            unsafe c.pointee.description = try arena.text(
                description, max: 4096, "SetDetails.description")
        }
        unsafe (c.pointee.properties, c.pointee.n_properties) = try arena.list(
            properties, max: 64, "SetDetails.properties"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Property.self)
        }
        unsafe (c.pointee.properties_removed, c.pointee.n_properties_removed) = try arena.list(
            propertiesRemoved, max: 64, "SetDetails.properties_removed"
        ) { item throws(SchemaError) in
            unsafe try arena.text(item, max: 124, "SetDetails.properties_removed")
        }
        unsafe (c.pointee.tags, c.pointee.n_tags) = try arena.list(tags, max: 32, "SetDetails.tags")
        { item throws(SchemaError) in unsafe try arena.text(item, max: 64, "SetDetails.tags") }
        unsafe (c.pointee.tags_removed, c.pointee.n_tags_removed) = try arena.list(
            tagsRemoved, max: 32, "SetDetails.tags_removed"
        ) { item throws(SchemaError) in
            unsafe try arena.text(item, max: 64, "SetDetails.tags_removed")
        }
        if let modified {
            unsafe c.pointee.has_modified = 1
            unsafe c.pointee.modified = modified
        }
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 127, "SetDetails.type")
        }
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        if let replacesTags {
            unsafe c.pointee.has_replaces_tags = 1
            unsafe c.pointee.replaces_tags = replacesTags ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Stores the BlurHash of an image, which a server computes with a thumbnail. A version keeps its
/// first hash.
package struct SetBlurHash: Message {
    package var item: ItemReference
    /// The file version that the BlurHash is for. Nothing happens unless it is the current version.
    package var version: UInt64
    /// At most 64 bytes.
    package var blurHash: String

    package init(item: ItemReference, version: UInt64, blurHash: String) {
        self.item = item
        self.version = version
        self.blurHash = blurHash
    }

    package static let layout = unsafe Layout(cairn__set_blur_hash__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetBlurHash.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        version = unsafe c.pointee.version
        blurHash = unsafe try readText(c.pointee.blur_hash, max: 64, "SetBlurHash.blur_hash")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_blur_hash__init, for: "SetBlurHash")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.version = version
        unsafe c.pointee.blur_hash = try arena.text(blurHash, max: 64, "SetBlurHash.blur_hash")
        return unsafe Native(c)
    }
}

/// Stores the embeddings of a file's text, unless the text has changed. Only the drive's owner may
/// be the actor.
package struct SetVectors: Message {
    package var item: UInt64
    package var vectors: VectorsRow

    package init(item: UInt64, vectors: VectorsRow) {
        self.item = item
        self.vectors = vectors
    }

    package static let layout = unsafe Layout(cairn__set_vectors__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetVectors.self)
        item = unsafe c.pointee.item
        vectors = unsafe try VectorsRow(Native(c.pointee.vectors))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_vectors__init, for: "SetVectors")
        unsafe c.pointee.item = item
        unsafe c.pointee.vectors = try vectors.fill(arena).bound(to: Cairn__VectorsRow.self)
        return unsafe Native(c)
    }
}

/// Stores the text that a server has extracted from a file. Only the drive's owner may be the actor.
package struct SetText: Message {
    /// Nothing happens unless this is the file's current version.
    package var file: FileTag
    package var summary: TextSummary
    /// A short text. At most 65536 bytes.
    package var data: [UInt8]?
    /// The chunks of a longer text, as in `ShortContent`. At most 288 bytes.
    package var chunks: [UInt8]?

    package init(file: FileTag, summary: TextSummary, data: [UInt8]? = nil, chunks: [UInt8]? = nil)
    {
        self.file = file
        self.summary = summary
        self.data = data
        self.chunks = chunks
    }

    package static let layout = unsafe Layout(cairn__set_text__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetText.self)
        file = unsafe try FileTag(Native(c.pointee.file))
        summary = unsafe try TextSummary(Native(c.pointee.summary))
        data =
            unsafe try c.pointee.has_data != 0
            ? readBytes(c.pointee.data, max: 65536, "SetText.data") : nil
        chunks =
            unsafe try c.pointee.has_chunks != 0
            ? readBytes(c.pointee.chunks, max: 288, "SetText.chunks") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_text__init, for: "SetText")
        unsafe c.pointee.file = try file.fill(arena).bound(to: Cairn__FileTag.self)
        unsafe c.pointee.summary = try summary.fill(arena).bound(to: Cairn__TextSummary.self)
        if let data {
            unsafe c.pointee.has_data = 1
            unsafe c.pointee.data = try arena.bytes(data, max: 65536, "SetText.data")
        }
        if let chunks {
            unsafe c.pointee.has_chunks = 1
            unsafe c.pointee.chunks = try arena.bytes(chunks, max: 288, "SetText.chunks")
        }
        return unsafe Native(c)
    }
}

/// Removes a text whose chunk is lost, so that it is extracted again. Only the drive's owner may be
/// the actor.
package struct DiscardText: Message {
    package var item: UInt64
    /// Nothing happens unless the file's current version has the text that was stored at this time.
    package var extracted: UInt64

    package init(item: UInt64, extracted: UInt64) {
        self.item = item
        self.extracted = extracted
    }

    package static let layout = unsafe Layout(cairn__discard_text__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DiscardText.self)
        item = unsafe c.pointee.item
        extracted = unsafe c.pointee.extracted
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__discard_text__init, for: "DiscardText")
        unsafe c.pointee.item = item
        unsafe c.pointee.extracted = extracted
        return unsafe Native(c)
    }
}

/// Adds or removes the actor's star on an item.
package struct SetStar: Message {
    package var item: ItemReference
    package var isStarred: Bool

    package init(item: ItemReference, isStarred: Bool) {
        self.item = item
        self.isStarred = isStarred
    }

    package static let layout = unsafe Layout(cairn__set_star__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetStar.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        isStarred = unsafe c.pointee.is_starred != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_star__init, for: "SetStar")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.is_starred = isStarred ? 1 : 0
        return unsafe Native(c)
    }
}

/// Begins an upload. An upload by the drive's owner reserves its whole size from the quota, so that
/// it can finish.
package struct BeginUpload: Message {
    /// The file's size. If it is absent, quota is reserved as each page of the chunk list is added.
    package var byteCount: UInt64?
    /// The upload's target folder or file.
    package var item: ItemReference
    /// The file is an S3 object, as in `WriteFile`.
    package var isObject: Bool?
    /// A label by which a client finds its upload after a crash. At most 255 bytes.
    package var label: String?
    /// The file's metadata, stored until the upload is completed.
    package var draft: FileDraft?
    /// The client lists the chunks' hashes before it sends their bytes. Chunks that the drive already
    /// has need no quota.
    package var declaresChunks: Bool?
    /// The bytes that the gateway has received and is about to store.
    package var byteCountStored: UInt64?
    /// The multipart upload whose chunks this upload will list. That one holds the quota for them.
    package var multipart: UInt64?
    /// For an upload that a commit completes: the file that it will probably replace.
    package var replaced: UInt64?

    package init(
        byteCount: UInt64? = nil, item: ItemReference, isObject: Bool? = nil, label: String? = nil,
        draft: FileDraft? = nil, declaresChunks: Bool? = nil, byteCountStored: UInt64? = nil,
        multipart: UInt64? = nil, replaced: UInt64? = nil
    ) {
        self.byteCount = byteCount
        self.item = item
        self.isObject = isObject
        self.label = label
        self.draft = draft
        self.declaresChunks = declaresChunks
        self.byteCountStored = byteCountStored
        self.multipart = multipart
        self.replaced = replaced
    }

    package static let layout = unsafe Layout(cairn__begin_upload__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BeginUpload.self)
        byteCount = unsafe c.pointee.has_byte_count != 0 ? c.pointee.byte_count : nil
        item = unsafe try ItemReference(Native(c.pointee.item))
        isObject = unsafe c.pointee.has_is_object != 0 ? c.pointee.is_object != 0 : nil
        label =
            unsafe try c.pointee.label != nil
            ? readText(c.pointee.label, max: 255, "BeginUpload.label") : nil
        draft = unsafe try c.pointee.draft != nil ? FileDraft(Native(c.pointee.draft)) : nil
        declaresChunks =
            unsafe c.pointee.has_declares_chunks != 0 ? c.pointee.declares_chunks != 0 : nil
        byteCountStored =
            unsafe c.pointee.has_byte_count_stored != 0 ? c.pointee.byte_count_stored : nil
        multipart = unsafe c.pointee.has_multipart != 0 ? c.pointee.multipart : nil
        replaced = unsafe c.pointee.has_replaced != 0 ? c.pointee.replaced : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__begin_upload__init, for: "BeginUpload")
        if let byteCount {
            unsafe c.pointee.has_byte_count = 1
            unsafe c.pointee.byte_count = byteCount
        }
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let isObject {
            unsafe c.pointee.has_is_object = 1
            unsafe c.pointee.is_object = isObject ? 1 : 0
        }
        if let label {
            unsafe c.pointee.label = try arena.text(label, max: 255, "BeginUpload.label")
        }
        if let draft {
            unsafe c.pointee.draft = try draft.fill(arena).bound(to: Cairn__FileDraft.self)
        }
        if let declaresChunks {
            unsafe c.pointee.has_declares_chunks = 1
            unsafe c.pointee.declares_chunks = declaresChunks ? 1 : 0
        }
        if let byteCountStored {
            unsafe c.pointee.has_byte_count_stored = 1
            unsafe c.pointee.byte_count_stored = byteCountStored
        }
        if let multipart {
            unsafe c.pointee.has_multipart = 1
            unsafe c.pointee.multipart = multipart
        }
        if let replaced {
            unsafe c.pointee.has_replaced = 1
            unsafe c.pointee.replaced = replaced
        }
        return unsafe Native(c)
    }
}

/// Appends a page to an upload's chunk list, which protects those chunks from garbage collection.
/// Only then may a client rely on a check of which of them are stored.
package struct AddChunks: Message {
    package var upload: UInt64
    /// The page's index, counted from 0. Pages must arrive in order.
    package var page: UInt32
    /// 36 bytes for each chunk: its id and, little-endian, its length. At most 36864 bytes.
    package var chunks: [UInt8]
    /// A byte for each chunk, 1 if its bytes are still to come. Absent if all are stored. At most 1024
    /// bytes.
    package var missing: [UInt8]?

    package init(upload: UInt64, page: UInt32, chunks: [UInt8], missing: [UInt8]? = nil) {
        self.upload = upload
        self.page = page
        self.chunks = chunks
        self.missing = missing
    }

    package static let layout = unsafe Layout(cairn__add_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddChunks.self)
        upload = unsafe c.pointee.upload
        page = unsafe c.pointee.page
        chunks = unsafe try readBytes(c.pointee.chunks, max: 36864, "AddChunks.chunks")
        missing =
            unsafe try c.pointee.has_missing != 0
            ? readBytes(c.pointee.missing, max: 1024, "AddChunks.missing") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_chunks__init, for: "AddChunks")
        unsafe c.pointee.upload = upload
        unsafe c.pointee.page = page
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36864, "AddChunks.chunks")
        if let missing {
            unsafe c.pointee.has_missing = 1
            unsafe c.pointee.missing = try arena.bytes(missing, max: 1024, "AddChunks.missing")
        }
        return unsafe Native(c)
    }
}

/// Reserves quota for more bytes of an upload, before they are stored. Also renews the upload's
/// reservation if it has expired.
package struct ReserveSpace: Message {
    package var upload: UInt64
    package var byteCount: UInt64

    package init(upload: UInt64, byteCount: UInt64) {
        self.upload = upload
        self.byteCount = byteCount
    }

    package static let layout = unsafe Layout(cairn__reserve_space__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReserveSpace.self)
        upload = unsafe c.pointee.upload
        byteCount = unsafe c.pointee.byte_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__reserve_space__init, for: "ReserveSpace")
        unsafe c.pointee.upload = upload
        unsafe c.pointee.byte_count = byteCount
        return unsafe Native(c)
    }
}

/// Reports that a missing chunk of an upload is now stored. To complete an upload, a user must send
/// the bytes or have them in the same drive; knowing their hashes isn't enough.
package struct ReceiveChunk: Message {
    package var upload: UInt64
    package var page: UInt32
    /// The chunk's index in the page, counted from 0.
    package var place: UInt32

    package init(upload: UInt64, page: UInt32, place: UInt32) {
        self.upload = upload
        self.page = page
        self.place = place
    }

    package static let layout = unsafe Layout(cairn__receive_chunk__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReceiveChunk.self)
        upload = unsafe c.pointee.upload
        page = unsafe c.pointee.page
        place = unsafe c.pointee.place
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__receive_chunk__init, for: "ReceiveChunk")
        unsafe c.pointee.upload = upload
        unsafe c.pointee.page = page
        unsafe c.pointee.place = place
        return unsafe Native(c)
    }
}

/// Cancels one of the actor's uploads. The drive's owner may cancel any upload.
package struct CancelUpload: Message {
    package var upload: UInt64
    /// A saved file uses the upload's chunks, so cancelling doesn't count them as abandoned bytes.
    package var isSaved: Bool?

    package init(upload: UInt64, isSaved: Bool? = nil) {
        self.upload = upload
        self.isSaved = isSaved
    }

    package static let layout = unsafe Layout(cairn__cancel_upload__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CancelUpload.self)
        upload = unsafe c.pointee.upload
        isSaved = unsafe c.pointee.has_is_saved != 0 ? c.pointee.is_saved != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cancel_upload__init, for: "CancelUpload")
        unsafe c.pointee.upload = upload
        if let isSaved {
            unsafe c.pointee.has_is_saved = 1
            unsafe c.pointee.is_saved = isSaved ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package enum MultipartChangeStep: Equatable, Sendable {
    case begin(BeginMultipart)
    case put(PutPart)
    case remove(RemovePart)
    case finish(FinishMultipart)
}

/// Changes a multipart upload, which only the drive's owner can have. `CancelUpload` aborts it.
package struct MultipartChange: Message {
    package var step: MultipartChangeStep

    package init(step: MultipartChangeStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__multipart_change__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MultipartChange.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .begin(BeginMultipart(Native(c.pointee.begin)))
        case 2:
            step = unsafe try .put(PutPart(Native(c.pointee.put)))
        case 3:
            step = unsafe try .remove(RemovePart(Native(c.pointee.remove)))
        case 4:
            step = unsafe try .finish(FinishMultipart(Native(c.pointee.finish)))
        default: throw .missing(field: "MultipartChange.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__multipart_change__init, for: "MultipartChange")
        switch step {
        case .begin(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.begin = try value.fill(arena).bound(to: Cairn__BeginMultipart.self)
        case .put(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.put = try value.fill(arena).bound(to: Cairn__PutPart.self)
        case .remove(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.remove = try value.fill(arena).bound(to: Cairn__RemovePart.self)
        case .finish(let value):
            unsafe c.pointee.step_case = .init(rawValue: 4)
            unsafe c.pointee.finish = try value.fill(arena).bound(to: Cairn__FinishMultipart.self)
        }
        return unsafe Native(c)
    }
}

package struct BeginMultipart: Message {
    /// At most 2 KiB.
    package var name: String
    /// If true, the operation fails with `name_taken` if another multipart upload has the name.
    package var isUnique: Bool
    /// The expected size. It has to fit into the quota now, but it isn't reserved.
    package var byteCount: UInt64?
    /// The metadata of the future file, which is only stored.
    package var draft: FileDraft?
    /// At most 64 items.
    package var headers: [VersionHeader]

    package init(
        name: String, isUnique: Bool, byteCount: UInt64? = nil, draft: FileDraft? = nil,
        headers: [VersionHeader] = []
    ) {
        self.name = name
        self.isUnique = isUnique
        self.byteCount = byteCount
        self.draft = draft
        self.headers = headers
    }

    package static let layout = unsafe Layout(cairn__begin_multipart__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BeginMultipart.self)
        name = unsafe try readText(c.pointee.name, max: 2048, "BeginMultipart.name")
        isUnique = unsafe c.pointee.is_unique != 0
        byteCount = unsafe c.pointee.has_byte_count != 0 ? c.pointee.byte_count : nil
        draft = unsafe try c.pointee.draft != nil ? FileDraft(Native(c.pointee.draft)) : nil
        headers = unsafe try readList(
            c.pointee.headers, count: c.pointee.n_headers, max: 64, "BeginMultipart.headers"
        ) { item throws(SchemaError) in unsafe try VersionHeader(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__begin_multipart__init, for: "BeginMultipart")
        unsafe c.pointee.name = try arena.text(name, max: 2048, "BeginMultipart.name")
        unsafe c.pointee.is_unique = isUnique ? 1 : 0
        if let byteCount {
            unsafe c.pointee.has_byte_count = 1
            unsafe c.pointee.byte_count = byteCount
        }
        if let draft {
            unsafe c.pointee.draft = try draft.fill(arena).bound(to: Cairn__FileDraft.self)
        }
        unsafe (c.pointee.headers, c.pointee.n_headers) = try arena.list(
            headers, max: 64, "BeginMultipart.headers"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__VersionHeader.self)
        }
        return unsafe Native(c)
    }
}

/// Adds a part, or replaces the part with the same number.
package struct PutPart: Message {
    package var upload: UInt64
    package var number: UInt64
    /// At most 255 bytes.
    package var name: String?
    /// Exactly 16 bytes.
    package var tag: FixedBytes<16>?
    /// The source must be inline chunks or an upload.
    package var content: Content

    package init(
        upload: UInt64, number: UInt64, name: String? = nil, tag: FixedBytes<16>? = nil,
        content: Content
    ) {
        self.upload = upload
        self.number = number
        self.name = name
        self.tag = tag
        self.content = content
    }

    package static let layout = unsafe Layout(cairn__put_part__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutPart.self)
        upload = unsafe c.pointee.upload
        number = unsafe c.pointee.number
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "PutPart.name") : nil
        tag = unsafe try c.pointee.has_tag != 0 ? readFixedBytes(c.pointee.tag, "PutPart.tag") : nil
        content = unsafe try Content(Native(c.pointee.content))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_part__init, for: "PutPart")
        unsafe c.pointee.upload = upload
        unsafe c.pointee.number = number
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "PutPart.name")
        }
        if let tag {
            unsafe c.pointee.has_tag = 1
            unsafe c.pointee.tag = try arena.bytes(tag, "PutPart.tag")
        }
        unsafe c.pointee.content = try content.fill(arena).bound(to: Cairn__Content.self)
        return unsafe Native(c)
    }
}

package struct RemovePart: Message {
    package var upload: UInt64
    package var number: UInt64

    package init(upload: UInt64, number: UInt64) {
        self.upload = upload
        self.number = number
    }

    package static let layout = unsafe Layout(cairn__remove_part__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemovePart.self)
        upload = unsafe c.pointee.upload
        number = unsafe c.pointee.number
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_part__init, for: "RemovePart")
        unsafe c.pointee.upload = upload
        unsafe c.pointee.number = number
        return unsafe Native(c)
    }
}

/// Ends a multipart upload whose parts become a file.
package struct FinishMultipart: Message {
    package var upload: UInt64
    /// The operation fails with `parts_changed` unless the upload has this revision.
    package var revision: UInt64
    /// The bytes of the parts that the file uses. The others count as abandoned.
    package var byteCountSaved: UInt64

    package init(upload: UInt64, revision: UInt64, byteCountSaved: UInt64) {
        self.upload = upload
        self.revision = revision
        self.byteCountSaved = byteCountSaved
    }

    package static let layout = unsafe Layout(cairn__finish_multipart__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FinishMultipart.self)
        upload = unsafe c.pointee.upload
        revision = unsafe c.pointee.revision
        byteCountSaved = unsafe c.pointee.byte_count_saved
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__finish_multipart__init, for: "FinishMultipart")
        unsafe c.pointee.upload = upload
        unsafe c.pointee.revision = revision
        unsafe c.pointee.byte_count_saved = byteCountSaved
        return unsafe Native(c)
    }
}

/// Saves a new version of a file. If the base version isn't current, both contents survive: the new
/// content is saved as "name (conflicted copy, device, date)".
package struct SaveFile: Message {
    package var item: ItemReference
    /// The file version that the client edited; 0 for none.
    package var baseVersion: UInt64
    package var content: Content
    package var modified: UInt64?

    package init(
        item: ItemReference, baseVersion: UInt64, content: Content, modified: UInt64? = nil
    ) {
        self.item = item
        self.baseVersion = baseVersion
        self.content = content
        self.modified = modified
    }

    package static let layout = unsafe Layout(cairn__save_file__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SaveFile.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        baseVersion = unsafe c.pointee.base_version
        content = unsafe try Content(Native(c.pointee.content))
        modified = unsafe c.pointee.has_modified != 0 ? c.pointee.modified : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__save_file__init, for: "SaveFile")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.base_version = baseVersion
        unsafe c.pointee.content = try content.fill(arena).bound(to: Cairn__Content.self)
        if let modified {
            unsafe c.pointee.has_modified = 1
            unsafe c.pointee.modified = modified
        }
        return unsafe Native(c)
    }
}

package enum EditingChangeStep: Equatable, Sendable {
    case submit(SubmitEdit)
    case leave(LeaveEditing)
    case save(SaveEdits)
    case tidy(TidyEditing)
    case abandon(AbandonSave)
}

/// Changes the editing session of a file.
package struct EditingChange: Message {
    package var item: UInt64
    package var step: EditingChangeStep

    package init(item: UInt64, step: EditingChangeStep) {
        self.item = item
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__editing_change__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EditingChange.self)
        item = unsafe c.pointee.item
        switch unsafe c.pointee.step_case.rawValue {
        case 2:
            step = unsafe try .submit(SubmitEdit(Native(c.pointee.submit)))
        case 3:
            step = unsafe try .leave(LeaveEditing(Native(c.pointee.leave)))
        case 4:
            step = unsafe try .save(SaveEdits(Native(c.pointee.save)))
        case 5:
            step = unsafe try .tidy(TidyEditing(Native(c.pointee.tidy)))
        case 6:
            step = unsafe try .abandon(AbandonSave(Native(c.pointee.abandon)))
        default: throw .missing(field: "EditingChange.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__editing_change__init, for: "EditingChange")
        unsafe c.pointee.item = item
        switch step {
        case .submit(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.submit = try value.fill(arena).bound(to: Cairn__SubmitEdit.self)
        case .leave(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.leave = try value.fill(arena).bound(to: Cairn__LeaveEditing.self)
        case .save(let value):
            unsafe c.pointee.step_case = .init(rawValue: 4)
            unsafe c.pointee.save = try value.fill(arena).bound(to: Cairn__SaveEdits.self)
        case .tidy(let value):
            unsafe c.pointee.step_case = .init(rawValue: 5)
            unsafe c.pointee.tidy = try value.fill(arena).bound(to: Cairn__TidyEditing.self)
        case .abandon(let value):
            unsafe c.pointee.step_case = .init(rawValue: 6)
            unsafe c.pointee.abandon = try value.fill(arena).bound(to: Cairn__AbandonSave.self)
        }
        return unsafe Native(c)
    }
}

/// Saves the text of a revision, merged with any version from outside the session.
package struct SaveEdits: Message {
    package var revision: TextRevision
    /// The session's saved revision and the file's current version, as the gateway has found them.
    package var saved: TextRevision
    package var version: UInt64
    /// Absent if there is nothing new to store.
    package var content: Content?
    package var outside: OutsideSave?
    /// For a merge: the edit that leads from `revision` to the merged text. At most 4096 items.
    package var steps: [EditStep]

    package init(
        revision: TextRevision, saved: TextRevision, version: UInt64, content: Content? = nil,
        outside: OutsideSave? = nil, steps: [EditStep] = []
    ) {
        self.revision = revision
        self.saved = saved
        self.version = version
        self.content = content
        self.outside = outside
        self.steps = steps
    }

    package static let layout = unsafe Layout(cairn__save_edits__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SaveEdits.self)
        revision = unsafe try TextRevision(Native(c.pointee.revision))
        saved = unsafe try TextRevision(Native(c.pointee.saved))
        version = unsafe c.pointee.version
        content = unsafe try c.pointee.content != nil ? Content(Native(c.pointee.content)) : nil
        outside =
            unsafe try c.pointee.has_outside != 0
            ? readValue(c.pointee.outside.rawValue, "SaveEdits.outside") : nil
        steps = unsafe try readList(
            c.pointee.steps, count: c.pointee.n_steps, max: 4096, "SaveEdits.steps"
        ) { item throws(SchemaError) in unsafe try EditStep(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__save_edits__init, for: "SaveEdits")
        unsafe c.pointee.revision = try revision.fill(arena).bound(to: Cairn__TextRevision.self)
        unsafe c.pointee.saved = try saved.fill(arena).bound(to: Cairn__TextRevision.self)
        unsafe c.pointee.version = version
        if let content {
            unsafe c.pointee.content = try content.fill(arena).bound(to: Cairn__Content.self)
        }
        if let outside {
            unsafe c.pointee.has_outside = 1
            unsafe c.pointee.outside = Cairn__OutsideSave(rawValue: outside.rawValue)
        }
        unsafe (c.pointee.steps, c.pointee.n_steps) = try arena.list(
            steps, max: 4096, "SaveEdits.steps"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__EditStep.self)
        }
        return unsafe Native(c)
    }
}

/// Saves content under a name in a folder, or in a file given by its id. An existing file gets a new
/// version. Through an upload-only share link, no existing file is matched: a taken name gets a
/// number appended.
package struct WriteFile: Message {
    /// The parent folder if `name` is set, and otherwise the file to write.
    package var item: ItemReference
    /// The file is an S3 object. The path of `item` begins with a bucket, and its other folders are
    /// created if they are missing.
    package var isObject: Bool?
    /// At most 1 KiB.
    package var name: String?
    package var content: Content
    package var modified: UInt64?
    /// The media type that the client has stated. At most 127 bytes.
    package var type: String?
    /// The media type of a new file, if the client has stated none. At most 127 bytes.
    package var defaultType: String?
    /// The write is refused with `changed` unless all of these preconditions hold. At most 4 items.
    package var conditions: [FileCondition]
    /// If a condition fails for an existing file, the content becomes a conflicted copy instead.
    package var copiesOnConflict: Bool?
    /// POSIX permission bits. Only those of 0777 are stored. If absent, a file keeps its permissions.
    package var mode: UInt32?

    package init(
        item: ItemReference, isObject: Bool? = nil, name: String? = nil, content: Content,
        modified: UInt64? = nil, type: String? = nil, defaultType: String? = nil,
        conditions: [FileCondition] = [], copiesOnConflict: Bool? = nil, mode: UInt32? = nil
    ) {
        self.item = item
        self.isObject = isObject
        self.name = name
        self.content = content
        self.modified = modified
        self.type = type
        self.defaultType = defaultType
        self.conditions = conditions
        self.copiesOnConflict = copiesOnConflict
        self.mode = mode
    }

    package static let layout = unsafe Layout(cairn__write_file__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__WriteFile.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        isObject = unsafe c.pointee.has_is_object != 0 ? c.pointee.is_object != 0 : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "WriteFile.name") : nil
        content = unsafe try Content(Native(c.pointee.content))
        modified = unsafe c.pointee.has_modified != 0 ? c.pointee.modified : nil
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 127, "WriteFile.type") : nil
        defaultType =
            unsafe try c.pointee.default_type != nil
            ? readText(c.pointee.default_type, max: 127, "WriteFile.default_type") : nil
        conditions = unsafe try readList(
            c.pointee.conditions, count: c.pointee.n_conditions, max: 4, "WriteFile.conditions"
        ) { item throws(SchemaError) in unsafe try FileCondition(Native(item)) }
        copiesOnConflict =
            unsafe c.pointee.has_copies_on_conflict != 0 ? c.pointee.copies_on_conflict != 0 : nil
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__write_file__init, for: "WriteFile")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let isObject {
            unsafe c.pointee.has_is_object = 1
            unsafe c.pointee.is_object = isObject ? 1 : 0
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "WriteFile.name")
        }
        unsafe c.pointee.content = try content.fill(arena).bound(to: Cairn__Content.self)
        if let modified {
            unsafe c.pointee.has_modified = 1
            unsafe c.pointee.modified = modified
        }
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 127, "WriteFile.type")
        }
        if let defaultType {
            unsafe c.pointee.default_type = try arena.text(
                defaultType, max: 127, "WriteFile.default_type")
        }
        unsafe (c.pointee.conditions, c.pointee.n_conditions) = try arena.list(
            conditions, max: 4, "WriteFile.conditions"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FileCondition.self)
        }
        if let copiesOnConflict {
            unsafe c.pointee.has_copies_on_conflict = 1
            unsafe c.pointee.copies_on_conflict = copiesOnConflict ? 1 : 0
        }
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        return unsafe Native(c)
    }
}

/// Restores an older version's content as a new version.
package struct RestoreVersion: Message {
    package var item: ItemReference
    package var version: UInt64

    package init(item: ItemReference, version: UInt64) {
        self.item = item
        self.version = version
    }

    package static let layout = unsafe Layout(cairn__restore_version__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RestoreVersion.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        version = unsafe c.pointee.version
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__restore_version__init, for: "RestoreVersion")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.version = version
        return unsafe Native(c)
    }
}

package struct KeepVersion: Message {
    package var item: ItemReference
    package var version: UInt64
    /// If false, the retention policy may remove the version again.
    package var isKept: Bool

    package init(item: ItemReference, version: UInt64, isKept: Bool) {
        self.item = item
        self.version = version
        self.isKept = isKept
    }

    package static let layout = unsafe Layout(cairn__keep_version__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__KeepVersion.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        version = unsafe c.pointee.version
        isKept = unsafe c.pointee.is_kept != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__keep_version__init, for: "KeepVersion")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.version = version
        unsafe c.pointee.is_kept = isKept ? 1 : 0
        return unsafe Native(c)
    }
}

/// Deletes a version other than the current one.
package struct DeleteVersion: Message {
    package var item: ItemReference
    package var version: UInt64

    package init(item: ItemReference, version: UInt64) {
        self.item = item
        self.version = version
    }

    package static let layout = unsafe Layout(cairn__delete_version__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeleteVersion.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        version = unsafe c.pointee.version
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delete_version__init, for: "DeleteVersion")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.version = version
        return unsafe Native(c)
    }
}

package struct TrashItem: Message {
    package var item: ItemReference
    /// If true, trashing an item that was itself already trashed succeeds and changes nothing.
    package var acceptsTrashed: Bool?

    package init(item: ItemReference, acceptsTrashed: Bool? = nil) {
        self.item = item
        self.acceptsTrashed = acceptsTrashed
    }

    package static let layout = unsafe Layout(cairn__trash_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TrashItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        acceptsTrashed =
            unsafe c.pointee.has_accepts_trashed != 0 ? c.pointee.accepts_trashed != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__trash_item__init, for: "TrashItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let acceptsTrashed {
            unsafe c.pointee.has_accepts_trashed = 1
            unsafe c.pointee.accepts_trashed = acceptsTrashed ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Puts an S3 object whose key ends in a slash: creates the folder, and keeps it when it is emptied.
package struct PutFolderMarker: Message {
    /// The bucket and the key, joined by a slash. At most 32 KiB.
    package var path: String
    /// Refuses the operation with `changed` if the object exists.
    package var mustBeNew: Bool?

    package init(path: String, mustBeNew: Bool? = nil) {
        self.path = path
        self.mustBeNew = mustBeNew
    }

    package static let layout = unsafe Layout(cairn__put_folder_marker__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutFolderMarker.self)
        path = unsafe try readText(c.pointee.path, max: 32768, "PutFolderMarker.path")
        mustBeNew = unsafe c.pointee.has_must_be_new != 0 ? c.pointee.must_be_new != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_folder_marker__init, for: "PutFolderMarker")
        unsafe c.pointee.path = try arena.text(path, max: 32768, "PutFolderMarker.path")
        if let mustBeNew {
            unsafe c.pointee.has_must_be_new = 1
            unsafe c.pointee.must_be_new = mustBeNew ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Moves an S3 object to the trash, along with the implicit folders that contain nothing else.
/// Deleting an object that doesn't exist succeeds.
package struct DeleteObject: Message {
    /// The bucket and the key, joined by a slash. At most 32 KiB.
    package var path: String
    /// At most 2 items.
    package var conditions: [FileCondition]

    package init(path: String, conditions: [FileCondition] = []) {
        self.path = path
        self.conditions = conditions
    }

    package static let layout = unsafe Layout(cairn__delete_object__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeleteObject.self)
        path = unsafe try readText(c.pointee.path, max: 32768, "DeleteObject.path")
        conditions = unsafe try readList(
            c.pointee.conditions, count: c.pointee.n_conditions, max: 2, "DeleteObject.conditions"
        ) { item throws(SchemaError) in unsafe try FileCondition(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delete_object__init, for: "DeleteObject")
        unsafe c.pointee.path = try arena.text(path, max: 32768, "DeleteObject.path")
        unsafe (c.pointee.conditions, c.pointee.n_conditions) = try arena.list(
            conditions, max: 2, "DeleteObject.conditions"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FileCondition.self)
        }
        return unsafe Native(c)
    }
}

/// Moves a top-level folder to the trash, unless it contains files or folder markers.
package struct DeleteBucket: Message {
    /// At most 1 KiB.
    package var name: String

    package init(name: String) {
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__delete_bucket__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeleteBucket.self)
        name = unsafe try readText(c.pointee.name, max: 1024, "DeleteBucket.name")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delete_bucket__init, for: "DeleteBucket")
        unsafe c.pointee.name = try arena.text(name, max: 1024, "DeleteBucket.name")
        return unsafe Native(c)
    }
}

/// Adds the next batch of a large folder's children to the index that sorts them as S3's keys. The
/// result's `count` is 1 while batches remain.
package struct BuildKeyIndex: Message {
    package var folder: UInt64

    package init(folder: UInt64) {
        self.folder = folder
    }

    package static let layout = unsafe Layout(cairn__build_key_index__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BuildKeyIndex.self)
        folder = unsafe c.pointee.folder
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__build_key_index__init, for: "BuildKeyIndex")
        unsafe c.pointee.folder = folder
        return unsafe Native(c)
    }
}

/// Restores an item to `parent`, or else to its former folder, or to the root if that is gone. The
/// item is renamed if its name is taken.
package struct RestoreItem: Message {
    package var item: ItemReference
    package var parent: ItemReference?

    package init(item: ItemReference, parent: ItemReference? = nil) {
        self.item = item
        self.parent = parent
    }

    package static let layout = unsafe Layout(cairn__restore_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RestoreItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        parent = unsafe try c.pointee.parent != nil ? ItemReference(Native(c.pointee.parent)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__restore_item__init, for: "RestoreItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let parent {
            unsafe c.pointee.parent = try parent.fill(arena).bound(to: Cairn__ItemReference.self)
        }
        return unsafe Native(c)
    }
}

/// Permanently deletes an item from the trash. Its descendants are removed in the background.
package struct DeleteItem: Message {
    package var item: ItemReference

    package init(item: ItemReference) {
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__delete_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeleteItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delete_item__init, for: "DeleteItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        return unsafe Native(c)
    }
}

/// Deletes a batch of items from the trash, oldest first. The result's `count` says how many remain.
package struct EmptyTrash: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__empty_trash__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__empty_trash__init, for: "EmptyTrash")
        return unsafe Native(c)
    }
}

/// Grants access, replacing the principal's existing grant on this item.
package struct GrantAccess: Message {
    package var item: ItemReference
    package var principal: Principal
    package var role: AccessRole
    package var expires: UInt64?
    /// The drive to notify, which lists the items shared with the grantee, according to the control
    /// group. For an account, that is its own drive. For a group or domain, it is a virtual drive
    /// without an owner, whose list the members may read.
    package var tell: UInt64?
    /// The grantee's groups, through which it may be a member of the team. At most 256 items.
    package var granteeGroups: [ActorGroup]
    /// At most 253 bytes.
    package var granteeDomain: String?

    package init(
        item: ItemReference, principal: Principal, role: AccessRole, expires: UInt64? = nil,
        tell: UInt64? = nil, granteeGroups: [ActorGroup] = [], granteeDomain: String? = nil
    ) {
        self.item = item
        self.principal = principal
        self.role = role
        self.expires = expires
        self.tell = tell
        self.granteeGroups = granteeGroups
        self.granteeDomain = granteeDomain
    }

    package static let layout = unsafe Layout(cairn__grant_access__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GrantAccess.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        principal = unsafe try Principal(Native(c.pointee.principal))
        role = unsafe try readValue(c.pointee.role.rawValue, "GrantAccess.role")
        expires = unsafe c.pointee.has_expires != 0 ? c.pointee.expires : nil
        tell = unsafe c.pointee.has_tell != 0 ? c.pointee.tell : nil
        granteeGroups = unsafe try readList(
            c.pointee.grantee_groups, count: c.pointee.n_grantee_groups, max: 256,
            "GrantAccess.grantee_groups"
        ) { item throws(SchemaError) in unsafe try ActorGroup(Native(item)) }
        granteeDomain =
            unsafe try c.pointee.grantee_domain != nil
            ? readText(c.pointee.grantee_domain, max: 253, "GrantAccess.grantee_domain") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__grant_access__init, for: "GrantAccess")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        if let expires {
            unsafe c.pointee.has_expires = 1
            unsafe c.pointee.expires = expires
        }
        if let tell {
            unsafe c.pointee.has_tell = 1
            unsafe c.pointee.tell = tell
        }
        unsafe (c.pointee.grantee_groups, c.pointee.n_grantee_groups) = try arena.list(
            granteeGroups, max: 256, "GrantAccess.grantee_groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ActorGroup.self)
        }
        if let granteeDomain {
            unsafe c.pointee.grantee_domain = try arena.text(
                granteeDomain, max: 253, "GrantAccess.grantee_domain")
        }
        return unsafe Native(c)
    }
}

package struct RevokeAccess: Message {
    package var item: ItemReference
    package var principal: Principal

    package init(item: ItemReference, principal: Principal) {
        self.item = item
        self.principal = principal
    }

    package static let layout = unsafe Layout(cairn__revoke_access__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RevokeAccess.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        principal = unsafe try Principal(Native(c.pointee.principal))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__revoke_access__init, for: "RevokeAccess")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        return unsafe Native(c)
    }
}

/// Creates a public share link, or updates all of its fields except the download count.
package struct PutLink: Message {
    package var item: ItemReference
    /// SHA-256 of the token. Exactly 32 bytes.
    package var token: FixedBytes<32>
    package var role: AccessRole
    package var expires: UInt64?
    /// At most 256 bytes.
    package var password: [UInt8]?
    package var downloadCountMax: UInt64?
    package var isDisabled: Bool
    /// For a share link to a folder: guests can upload files, but can't see any.
    package var isUploadOnly: Bool?
    /// The bytes and files that may be uploaded through the share link. If absent, the defaults apply.
    package var uploadByteCountMax: UInt64?
    package var uploadFileCountMax: UInt64?

    package init(
        item: ItemReference, token: FixedBytes<32>, role: AccessRole, expires: UInt64? = nil,
        password: [UInt8]? = nil, downloadCountMax: UInt64? = nil, isDisabled: Bool,
        isUploadOnly: Bool? = nil, uploadByteCountMax: UInt64? = nil,
        uploadFileCountMax: UInt64? = nil
    ) {
        self.item = item
        self.token = token
        self.role = role
        self.expires = expires
        self.password = password
        self.downloadCountMax = downloadCountMax
        self.isDisabled = isDisabled
        self.isUploadOnly = isUploadOnly
        self.uploadByteCountMax = uploadByteCountMax
        self.uploadFileCountMax = uploadFileCountMax
    }

    package static let layout = unsafe Layout(cairn__put_link__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutLink.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        token = unsafe try readFixedBytes(c.pointee.token, "PutLink.token")
        role = unsafe try readValue(c.pointee.role.rawValue, "PutLink.role")
        expires = unsafe c.pointee.has_expires != 0 ? c.pointee.expires : nil
        password =
            unsafe try c.pointee.has_password != 0
            ? readBytes(c.pointee.password, max: 256, "PutLink.password") : nil
        downloadCountMax =
            unsafe c.pointee.has_download_count_max != 0 ? c.pointee.download_count_max : nil
        isDisabled = unsafe c.pointee.is_disabled != 0
        isUploadOnly =
            unsafe c.pointee.has_is_upload_only != 0 ? c.pointee.is_upload_only != 0 : nil
        uploadByteCountMax =
            unsafe c.pointee.has_upload_byte_count_max != 0 ? c.pointee.upload_byte_count_max : nil
        uploadFileCountMax =
            unsafe c.pointee.has_upload_file_count_max != 0 ? c.pointee.upload_file_count_max : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_link__init, for: "PutLink")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.token = try arena.bytes(token, "PutLink.token")
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        if let expires {
            unsafe c.pointee.has_expires = 1
            unsafe c.pointee.expires = expires
        }
        if let password {
            unsafe c.pointee.has_password = 1
            unsafe c.pointee.password = try arena.bytes(password, max: 256, "PutLink.password")
        }
        if let downloadCountMax {
            unsafe c.pointee.has_download_count_max = 1
            unsafe c.pointee.download_count_max = downloadCountMax
        }
        unsafe c.pointee.is_disabled = isDisabled ? 1 : 0
        if let isUploadOnly {
            unsafe c.pointee.has_is_upload_only = 1
            unsafe c.pointee.is_upload_only = isUploadOnly ? 1 : 0
        }
        if let uploadByteCountMax {
            unsafe c.pointee.has_upload_byte_count_max = 1
            unsafe c.pointee.upload_byte_count_max = uploadByteCountMax
        }
        if let uploadFileCountMax {
            unsafe c.pointee.has_upload_file_count_max = 1
            unsafe c.pointee.upload_file_count_max = uploadFileCountMax
        }
        return unsafe Native(c)
    }
}

/// Changes an unexpired grant. Absent fields keep their values.
package struct UpdateGrant: Message {
    package var item: ItemReference
    package var principal: Principal
    package var role: AccessRole?
    package var expires: OptionalNumber?

    package init(
        item: ItemReference, principal: Principal, role: AccessRole? = nil,
        expires: OptionalNumber? = nil
    ) {
        self.item = item
        self.principal = principal
        self.role = role
        self.expires = expires
    }

    package static let layout = unsafe Layout(cairn__update_grant__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UpdateGrant.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        principal = unsafe try Principal(Native(c.pointee.principal))
        role =
            unsafe try c.pointee.has_role != 0
            ? readValue(c.pointee.role.rawValue, "UpdateGrant.role") : nil
        expires =
            unsafe try c.pointee.expires != nil ? OptionalNumber(Native(c.pointee.expires)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__update_grant__init, for: "UpdateGrant")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        if let role {
            unsafe c.pointee.has_role = 1
            unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        }
        if let expires {
            unsafe c.pointee.expires = try expires.fill(arena).bound(to: Cairn__OptionalNumber.self)
        }
        return unsafe Native(c)
    }
}

/// Changes a public share link, even a disabled or expired one. Absent fields keep their values.
package struct UpdateLink: Message {
    package var item: ItemReference
    /// SHA-256 of the token. Exactly 32 bytes.
    package var token: FixedBytes<32>
    package var role: AccessRole?
    package var expires: OptionalNumber?
    /// An empty value removes the password. At most 256 bytes.
    package var password: [UInt8]?
    package var downloadCountMax: OptionalNumber?
    package var isDisabled: Bool?
    package var isUploadOnly: Bool?
    package var uploadByteCountMax: OptionalNumber?
    package var uploadFileCountMax: OptionalNumber?

    package init(
        item: ItemReference, token: FixedBytes<32>, role: AccessRole? = nil,
        expires: OptionalNumber? = nil, password: [UInt8]? = nil,
        downloadCountMax: OptionalNumber? = nil, isDisabled: Bool? = nil, isUploadOnly: Bool? = nil,
        uploadByteCountMax: OptionalNumber? = nil, uploadFileCountMax: OptionalNumber? = nil
    ) {
        self.item = item
        self.token = token
        self.role = role
        self.expires = expires
        self.password = password
        self.downloadCountMax = downloadCountMax
        self.isDisabled = isDisabled
        self.isUploadOnly = isUploadOnly
        self.uploadByteCountMax = uploadByteCountMax
        self.uploadFileCountMax = uploadFileCountMax
    }

    package static let layout = unsafe Layout(cairn__update_link__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UpdateLink.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        token = unsafe try readFixedBytes(c.pointee.token, "UpdateLink.token")
        role =
            unsafe try c.pointee.has_role != 0
            ? readValue(c.pointee.role.rawValue, "UpdateLink.role") : nil
        expires =
            unsafe try c.pointee.expires != nil ? OptionalNumber(Native(c.pointee.expires)) : nil
        password =
            unsafe try c.pointee.has_password != 0
            ? readBytes(c.pointee.password, max: 256, "UpdateLink.password") : nil
        downloadCountMax =
            unsafe try c.pointee.download_count_max != nil
            ? OptionalNumber(Native(c.pointee.download_count_max)) : nil
        isDisabled = unsafe c.pointee.has_is_disabled != 0 ? c.pointee.is_disabled != 0 : nil
        isUploadOnly =
            unsafe c.pointee.has_is_upload_only != 0 ? c.pointee.is_upload_only != 0 : nil
        uploadByteCountMax =
            unsafe try c.pointee.upload_byte_count_max != nil
            ? OptionalNumber(Native(c.pointee.upload_byte_count_max)) : nil
        uploadFileCountMax =
            unsafe try c.pointee.upload_file_count_max != nil
            ? OptionalNumber(Native(c.pointee.upload_file_count_max)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__update_link__init, for: "UpdateLink")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.token = try arena.bytes(token, "UpdateLink.token")
        if let role {
            unsafe c.pointee.has_role = 1
            unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        }
        if let expires {
            unsafe c.pointee.expires = try expires.fill(arena).bound(to: Cairn__OptionalNumber.self)
        }
        if let password {
            unsafe c.pointee.has_password = 1
            unsafe c.pointee.password = try arena.bytes(password, max: 256, "UpdateLink.password")
        }
        if let downloadCountMax {
            unsafe c.pointee.download_count_max = try downloadCountMax.fill(arena).bound(
                to: Cairn__OptionalNumber.self)
        }
        if let isDisabled {
            unsafe c.pointee.has_is_disabled = 1
            unsafe c.pointee.is_disabled = isDisabled ? 1 : 0
        }
        if let isUploadOnly {
            unsafe c.pointee.has_is_upload_only = 1
            unsafe c.pointee.is_upload_only = isUploadOnly ? 1 : 0
        }
        if let uploadByteCountMax {
            unsafe c.pointee.upload_byte_count_max = try uploadByteCountMax.fill(arena).bound(
                to: Cairn__OptionalNumber.self)
        }
        if let uploadFileCountMax {
            unsafe c.pointee.upload_file_count_max = try uploadFileCountMax.fill(arena).bound(
                to: Cairn__OptionalNumber.self)
        }
        return unsafe Native(c)
    }
}

/// The new value of an optional field. Without a value, the field is cleared.
package struct OptionalNumber: Message {
    package var value: UInt64?

    package init(value: UInt64? = nil) {
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__optional_number__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__OptionalNumber.self)
        value = unsafe c.pointee.has_value != 0 ? c.pointee.value : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__optional_number__init, for: "OptionalNumber")
        if let value {
            unsafe c.pointee.has_value = 1
            unsafe c.pointee.value = value
        }
        return unsafe Native(c)
    }
}

package struct RemoveLink: Message {
    /// Exactly 32 bytes.
    package var token: FixedBytes<32>

    package init(token: FixedBytes<32>) {
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__remove_link__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveLink.self)
        token = unsafe try readFixedBytes(c.pointee.token, "RemoveLink.token")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_link__init, for: "RemoveLink")
        unsafe c.pointee.token = try arena.bytes(token, "RemoveLink.token")
        return unsafe Native(c)
    }
}

/// Counts a download through the share link that the requester uses, unless the link's download
/// limit is reached.
package struct CountDownload: Message {
    /// The downloaded file, for the link's log. If absent, the log names the link's own item.
    package var item: UInt64?

    package init(item: UInt64? = nil) {
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__count_download__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CountDownload.self)
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__count_download__init, for: "CountDownload")
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        return unsafe Native(c)
    }
}

/// Adds the downloads that a gateway has served to the audit trail, from format version 6 on.
package struct RecordReads: Message {
    /// At most 1000 items.
    package var reads: [RecordedRead]

    package init(reads: [RecordedRead] = []) {
        self.reads = reads
    }

    package static let layout = unsafe Layout(cairn__record_reads__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordReads.self)
        reads = unsafe try readList(
            c.pointee.reads, count: c.pointee.n_reads, max: 1000, "RecordReads.reads"
        ) { item throws(SchemaError) in unsafe try RecordedRead(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_reads__init, for: "RecordReads")
        unsafe (c.pointee.reads, c.pointee.n_reads) = try arena.list(
            reads, max: 1000, "RecordReads.reads"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__RecordedRead.self)
        }
        return unsafe Native(c)
    }
}

package struct RecordedRead: Message {
    package var user: UInt64
    package var device: UInt64?
    /// At most 64 bytes.
    package var address: String?
    package var item: UInt64
    package var version: UInt64

    package init(
        user: UInt64, device: UInt64? = nil, address: String? = nil, item: UInt64, version: UInt64
    ) {
        self.user = user
        self.device = device
        self.address = address
        self.item = item
        self.version = version
    }

    package static let layout = unsafe Layout(cairn__recorded_read__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordedRead.self)
        user = unsafe c.pointee.user
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
        address =
            unsafe try c.pointee.address != nil
            ? readText(c.pointee.address, max: 64, "RecordedRead.address") : nil
        item = unsafe c.pointee.item
        version = unsafe c.pointee.version
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__recorded_read__init, for: "RecordedRead")
        unsafe c.pointee.user = user
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        if let address {
            unsafe c.pointee.address = try arena.text(address, max: 64, "RecordedRead.address")
        }
        unsafe c.pointee.item = item
        unsafe c.pointee.version = version
        return unsafe Native(c)
    }
}

/// Adds a takeout to the audit trail, from format version 6 on. Owner only.
package struct RecordTakeout: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__record_takeout__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_takeout__init, for: "RecordTakeout")
        return unsafe Native(c)
    }
}

/// Locks an item against changes by requests that don't submit the token.
package struct LockItem: Message {
    package var item: ItemReference
    /// A random value that identifies the lock. Exactly 16 bytes.
    package var token: FixedBytes<16>
    package var isShared: Bool
    package var isDeep: Bool
    /// The requested lifetime in nanoseconds. The drive may shorten it.
    package var duration: UInt64
    /// At most 1 KiB.
    package var owner: String?

    package init(
        item: ItemReference, token: FixedBytes<16>, isShared: Bool, isDeep: Bool, duration: UInt64,
        owner: String? = nil
    ) {
        self.item = item
        self.token = token
        self.isShared = isShared
        self.isDeep = isDeep
        self.duration = duration
        self.owner = owner
    }

    package static let layout = unsafe Layout(cairn__lock_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LockItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        token = unsafe try readFixedBytes(c.pointee.token, "LockItem.token")
        isShared = unsafe c.pointee.is_shared != 0
        isDeep = unsafe c.pointee.is_deep != 0
        duration = unsafe c.pointee.duration
        owner =
            unsafe try c.pointee.owner != nil
            ? readText(c.pointee.owner, max: 1024, "LockItem.owner") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__lock_item__init, for: "LockItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.token = try arena.bytes(token, "LockItem.token")
        unsafe c.pointee.is_shared = isShared ? 1 : 0
        unsafe c.pointee.is_deep = isDeep ? 1 : 0
        unsafe c.pointee.duration = duration
        if let owner {
            unsafe c.pointee.owner = try arena.text(owner, max: 1024, "LockItem.owner")
        }
        return unsafe Native(c)
    }
}

/// Restarts the lifetime of a lock that covers the item, and whose token the actor has submitted.
package struct RefreshLock: Message {
    package var item: ItemReference
    /// The requested lifetime in nanoseconds. The drive may shorten it.
    package var duration: UInt64

    package init(item: ItemReference, duration: UInt64) {
        self.item = item
        self.duration = duration
    }

    package static let layout = unsafe Layout(cairn__refresh_lock__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RefreshLock.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        duration = unsafe c.pointee.duration
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__refresh_lock__init, for: "RefreshLock")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.duration = duration
        return unsafe Native(c)
    }
}

/// Removes locks. Users may remove their own locks, and an item's owners may remove any.
package struct UnlockItem: Message {
    package var item: ItemReference
    /// The lock to remove, which must cover the item. If absent, all locks that cover the item or are
    /// below it are removed, and the result's `count` says how many. Exactly 16 bytes.
    package var token: FixedBytes<16>?

    package init(item: ItemReference, token: FixedBytes<16>? = nil) {
        self.item = item
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__unlock_item__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UnlockItem.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        token =
            unsafe try c.pointee.has_token != 0
            ? readFixedBytes(c.pointee.token, "UnlockItem.token") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__unlock_item__init, for: "UnlockItem")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let token {
            unsafe c.pointee.has_token = 1
            unsafe c.pointee.token = try arena.bytes(token, "UnlockItem.token")
        }
        return unsafe Native(c)
    }
}

/// A lock, as it applies to one item.
package struct LockInfo: Message {
    package var item: UInt64
    /// How many levels the locked folder is above the item; 0 if the item itself is locked. Folders
    /// that the actor can't see aren't counted.
    package var distance: UInt32
    package var row: LockRow
    /// The nanoseconds until the lock expires.
    package var remaining: UInt64
    /// Only the lock's holder learns its token. Exactly 16 bytes.
    package var token: FixedBytes<16>?

    package init(
        item: UInt64, distance: UInt32, row: LockRow, remaining: UInt64,
        token: FixedBytes<16>? = nil
    ) {
        self.item = item
        self.distance = distance
        self.row = row
        self.remaining = remaining
        self.token = token
    }

    package static let layout = unsafe Layout(cairn__lock_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LockInfo.self)
        item = unsafe c.pointee.item
        distance = unsafe c.pointee.distance
        row = unsafe try LockRow(Native(c.pointee.row))
        remaining = unsafe c.pointee.remaining
        token =
            unsafe try c.pointee.has_token != 0
            ? readFixedBytes(c.pointee.token, "LockInfo.token") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__lock_info__init, for: "LockInfo")
        unsafe c.pointee.item = item
        unsafe c.pointee.distance = distance
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__LockRow.self)
        unsafe c.pointee.remaining = remaining
        if let token {
            unsafe c.pointee.has_token = 1
            unsafe c.pointee.token = try arena.bytes(token, "LockInfo.token")
        }
        return unsafe Native(c)
    }
}

package struct PutComment: Message {
    package var item: ItemReference
    /// The comment to edit; absent for a new comment.
    package var comment: UInt64?
    /// The comment that a new comment replies to.
    package var replyTo: UInt64?
    /// At most 8 KiB.
    package var text: String

    package init(item: ItemReference, comment: UInt64? = nil, replyTo: UInt64? = nil, text: String)
    {
        self.item = item
        self.comment = comment
        self.replyTo = replyTo
        self.text = text
    }

    package static let layout = unsafe Layout(cairn__put_comment__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutComment.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        comment = unsafe c.pointee.has_comment != 0 ? c.pointee.comment : nil
        replyTo = unsafe c.pointee.has_reply_to != 0 ? c.pointee.reply_to : nil
        text = unsafe try readText(c.pointee.text, max: 8192, "PutComment.text")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_comment__init, for: "PutComment")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        if let comment {
            unsafe c.pointee.has_comment = 1
            unsafe c.pointee.comment = comment
        }
        if let replyTo {
            unsafe c.pointee.has_reply_to = 1
            unsafe c.pointee.reply_to = replyTo
        }
        unsafe c.pointee.text = try arena.text(text, max: 8192, "PutComment.text")
        return unsafe Native(c)
    }
}

package struct RemoveComment: Message {
    package var item: ItemReference
    package var comment: UInt64

    package init(item: ItemReference, comment: UInt64) {
        self.item = item
        self.comment = comment
    }

    package static let layout = unsafe Layout(cairn__remove_comment__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveComment.self)
        item = unsafe try ItemReference(Native(c.pointee.item))
        comment = unsafe c.pointee.comment
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_comment__init, for: "RemoveComment")
        unsafe c.pointee.item = try item.fill(arena).bound(to: Cairn__ItemReference.self)
        unsafe c.pointee.comment = comment
        return unsafe Native(c)
    }
}

/// Registers the actor's device with the drive, or updates the time when it was last seen.
package struct PutDevice: Message {
    package var device: UInt64
    /// At most 64 bytes.
    package var name: String
    /// At most 32 bytes.
    package var kind: String
    /// At most 64 bytes.
    package var system: String?

    package init(device: UInt64, name: String, kind: String, system: String? = nil) {
        self.device = device
        self.name = name
        self.kind = kind
        self.system = system
    }

    package static let layout = unsafe Layout(cairn__put_device__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PutDevice.self)
        device = unsafe c.pointee.device
        name = unsafe try readText(c.pointee.name, max: 64, "PutDevice.name")
        kind = unsafe try readText(c.pointee.kind, max: 32, "PutDevice.kind")
        system =
            unsafe try c.pointee.system != nil
            ? readText(c.pointee.system, max: 64, "PutDevice.system") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__put_device__init, for: "PutDevice")
        unsafe c.pointee.device = device
        unsafe c.pointee.name = try arena.text(name, max: 64, "PutDevice.name")
        unsafe c.pointee.kind = try arena.text(kind, max: 32, "PutDevice.kind")
        if let system {
            unsafe c.pointee.system = try arena.text(system, max: 64, "PutDevice.system")
        }
        return unsafe Native(c)
    }
}

/// Records how far a device has read the drive's change feed.
package struct RecordSync: Message {
    package var device: UInt64
    package var position: FeedPosition

    package init(device: UInt64, position: FeedPosition) {
        self.device = device
        self.position = position
    }

    package static let layout = unsafe Layout(cairn__record_sync__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordSync.self)
        device = unsafe c.pointee.device
        position = unsafe try FeedPosition(Native(c.pointee.position))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_sync__init, for: "RecordSync")
        unsafe c.pointee.device = device
        unsafe c.pointee.position = try position.fill(arena).bound(to: Cairn__FeedPosition.self)
        return unsafe Native(c)
    }
}

package struct RemoveDevice: Message {
    package var device: UInt64

    package init(device: UInt64) {
        self.device = device
    }

    package static let layout = unsafe Layout(cairn__remove_device__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveDevice.self)
        device = unsafe c.pointee.device
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_device__init, for: "RemoveDevice")
        unsafe c.pointee.device = device
        return unsafe Native(c)
    }
}

/// Notifies the owner that the actor requests access. The answer never reveals whether the item
/// exists.
package struct RequestAccess: Message {
    package var item: UInt64

    package init(item: UInt64) {
        self.item = item
    }

    package static let layout = unsafe Layout(cairn__request_access__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RequestAccess.self)
        item = unsafe c.pointee.item
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__request_access__init, for: "RequestAccess")
        unsafe c.pointee.item = item
        return unsafe Native(c)
    }
}

/// Marks the owner's notifications as seen, up to the given sequence.
package struct SeeNotices: Message {
    package var last: UInt64
    /// The time of the notification at the given sequence number. If the stored time differs, the
    /// drive was rolled back, and the error is `rewound`.
    package var time: UInt64?

    package init(last: UInt64, time: UInt64? = nil) {
        self.last = last
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__see_notices__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SeeNotices.self)
        last = unsafe c.pointee.last
        time = unsafe c.pointee.has_time != 0 ? c.pointee.time : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__see_notices__init, for: "SeeNotices")
        unsafe c.pointee.last = last
        if let time {
            unsafe c.pointee.has_time = 1
            unsafe c.pointee.time = time
        }
        return unsafe Native(c)
    }
}

package enum ChangeNoticesStep: Equatable, Sendable {
    /// Adds a notification whose cause is outside the drive. The drive sets its time.
    case add(NoticeRow)
    case mute(MuteNotices)
    case finishDigest(FinishDigest)
}

/// Changes the owner's notifications, from format version 5 on. Owner only.
package struct ChangeNotices: Message {
    package var step: ChangeNoticesStep

    package init(step: ChangeNoticesStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__change_notices__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeNotices.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .add(NoticeRow(Native(c.pointee.add)))
        case 2:
            step = unsafe try .mute(MuteNotices(Native(c.pointee.mute)))
        case 3:
            step = unsafe try .finishDigest(FinishDigest(Native(c.pointee.finish_digest)))
        default: throw .missing(field: "ChangeNotices.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_notices__init, for: "ChangeNotices")
        switch step {
        case .add(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.add = try value.fill(arena).bound(to: Cairn__NoticeRow.self)
        case .mute(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.mute = try value.fill(arena).bound(to: Cairn__MuteNotices.self)
        case .finishDigest(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.finish_digest = try value.fill(arena).bound(
                to: Cairn__FinishDigest.self)
        }
        return unsafe Native(c)
    }
}

/// Replaces the sets of muted kinds that are present. See `MutedNotices`.
package struct MuteNotices: Message {
    package var mail: UInt64?
    package var push: UInt64?

    package init(mail: UInt64? = nil, push: UInt64? = nil) {
        self.mail = mail
        self.push = push
    }

    package static let layout = unsafe Layout(cairn__mute_notices__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MuteNotices.self)
        mail = unsafe c.pointee.has_mail != 0 ? c.pointee.mail : nil
        push = unsafe c.pointee.has_push != 0 ? c.pointee.push : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__mute_notices__init, for: "MuteNotices")
        if let mail {
            unsafe c.pointee.has_mail = 1
            unsafe c.pointee.mail = mail
        }
        if let push {
            unsafe c.pointee.has_push = 1
            unsafe c.pointee.push = push
        }
        return unsafe Native(c)
    }
}

/// Records that no notification up to `last` needs a digest any more.
package struct FinishDigest: Message {
    package var last: UInt64
    /// False if nothing was left to send.
    package var isSent: Bool

    package init(last: UInt64, isSent: Bool) {
        self.last = last
        self.isSent = isSent
    }

    package static let layout = unsafe Layout(cairn__finish_digest__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FinishDigest.self)
        last = unsafe c.pointee.last
        isSent = unsafe c.pointee.is_sent != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__finish_digest__init, for: "FinishDigest")
        unsafe c.pointee.last = last
        unsafe c.pointee.is_sent = isSent ? 1 : 0
        return unsafe Native(c)
    }
}

package struct DriveAnswer: Message {
    /// Set if the command was refused and had no effect.
    package var refused: DriveError?
    /// One result per operation. At most 256 items.
    package var results: [DriveResult]
    /// The sequence of the drive's last change after the command.
    package var changeLast: UInt64?
    /// The state of the affected slot after the command.
    package var slot: SlotRow?
    /// The opaque `memo` bytes of the transaction's first attempt. At most 512 bytes.
    package var memo: [UInt8]?
    /// For a commit: the number of its changes. It is zero if the commit was closed before it arrived.
    package var commitChangeCount: UInt32?
    package var job: JobAnswer?

    package init(
        refused: DriveError? = nil, results: [DriveResult] = [], changeLast: UInt64? = nil,
        slot: SlotRow? = nil, memo: [UInt8]? = nil, commitChangeCount: UInt32? = nil,
        job: JobAnswer? = nil
    ) {
        self.refused = refused
        self.results = results
        self.changeLast = changeLast
        self.slot = slot
        self.memo = memo
        self.commitChangeCount = commitChangeCount
        self.job = job
    }

    package static let layout = unsafe Layout(cairn__drive_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveAnswer.self)
        refused = unsafe try c.pointee.refused != nil ? DriveError(Native(c.pointee.refused)) : nil
        results = unsafe try readList(
            c.pointee.results, count: c.pointee.n_results, max: 256, "DriveAnswer.results"
        ) { item throws(SchemaError) in unsafe try DriveResult(Native(item)) }
        changeLast = unsafe c.pointee.has_change_last != 0 ? c.pointee.change_last : nil
        slot = unsafe try c.pointee.slot != nil ? SlotRow(Native(c.pointee.slot)) : nil
        memo =
            unsafe try c.pointee.has_memo != 0
            ? readBytes(c.pointee.memo, max: 512, "DriveAnswer.memo") : nil
        commitChangeCount =
            unsafe c.pointee.has_commit_change_count != 0 ? c.pointee.commit_change_count : nil
        job = unsafe try c.pointee.job != nil ? JobAnswer(Native(c.pointee.job)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_answer__init, for: "DriveAnswer")
        if let refused {
            unsafe c.pointee.refused = try refused.fill(arena).bound(to: Cairn__DriveError.self)
        }
        unsafe (c.pointee.results, c.pointee.n_results) = try arena.list(
            results, max: 256, "DriveAnswer.results"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__DriveResult.self)
        }
        if let changeLast {
            unsafe c.pointee.has_change_last = 1
            unsafe c.pointee.change_last = changeLast
        }
        if let slot {
            unsafe c.pointee.slot = try slot.fill(arena).bound(to: Cairn__SlotRow.self)
        }
        if let memo {
            unsafe c.pointee.has_memo = 1
            unsafe c.pointee.memo = try arena.bytes(memo, max: 512, "DriveAnswer.memo")
        }
        if let commitChangeCount {
            unsafe c.pointee.has_commit_change_count = 1
            unsafe c.pointee.commit_change_count = commitChangeCount
        }
        if let job {
            unsafe c.pointee.job = try job.fill(arena).bound(to: Cairn__JobAnswer.self)
        }
        return unsafe Native(c)
    }
}

package struct DriveResult: Message {
    /// The created or changed item.
    package var item: UInt64?
    /// The item's final name. At most 255 bytes.
    package var name: String?
    package var revision: UInt64?
    package var version: UInt64?
    /// Another save came first, and `item` is the conflicted copy.
    package var isConflict: Bool?
    /// A `PlaceItem` has replaced an item.
    package var isReplacement: Bool?
    /// The upload that was begun, or that a `WriteFile` has completed.
    package var upload: UInt64?
    package var count: UInt64?
    package var comment: UInt64?
    /// The lock that was created or refreshed.
    package var lock: LockInfo?
    /// A `DriveQueryAnswer` that shows the share or the item right after the operation. Absent if the
    /// actor may not see it. At most 65536 bytes.
    package var outcome: [UInt8]?
    package var written: WrittenFile?
    package var rewind: RewindRow?
    /// Why this operation was refused, in a transaction whose operations fail independently.
    package var refused: DriveError?
    /// For a change of a commit: the item right after its creation or update.
    package var synced: SyncedItemInfo?

    package init(
        item: UInt64? = nil, name: String? = nil, revision: UInt64? = nil, version: UInt64? = nil,
        isConflict: Bool? = nil, isReplacement: Bool? = nil, upload: UInt64? = nil,
        count: UInt64? = nil, comment: UInt64? = nil, lock: LockInfo? = nil,
        outcome: [UInt8]? = nil, written: WrittenFile? = nil, rewind: RewindRow? = nil,
        refused: DriveError? = nil, synced: SyncedItemInfo? = nil
    ) {
        self.item = item
        self.name = name
        self.revision = revision
        self.version = version
        self.isConflict = isConflict
        self.isReplacement = isReplacement
        self.upload = upload
        self.count = count
        self.comment = comment
        self.lock = lock
        self.outcome = outcome
        self.written = written
        self.rewind = rewind
        self.refused = refused
        self.synced = synced
    }

    package static let layout = unsafe Layout(cairn__drive_result__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveResult.self)
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "DriveResult.name") : nil
        revision = unsafe c.pointee.has_revision != 0 ? c.pointee.revision : nil
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        isConflict = unsafe c.pointee.has_is_conflict != 0 ? c.pointee.is_conflict != 0 : nil
        isReplacement =
            unsafe c.pointee.has_is_replacement != 0 ? c.pointee.is_replacement != 0 : nil
        upload = unsafe c.pointee.has_upload != 0 ? c.pointee.upload : nil
        count = unsafe c.pointee.has_count != 0 ? c.pointee.count : nil
        comment = unsafe c.pointee.has_comment != 0 ? c.pointee.comment : nil
        lock = unsafe try c.pointee.lock != nil ? LockInfo(Native(c.pointee.lock)) : nil
        outcome =
            unsafe try c.pointee.has_outcome != 0
            ? readBytes(c.pointee.outcome, max: 65536, "DriveResult.outcome") : nil
        written = unsafe try c.pointee.written != nil ? WrittenFile(Native(c.pointee.written)) : nil
        rewind = unsafe try c.pointee.rewind != nil ? RewindRow(Native(c.pointee.rewind)) : nil
        refused = unsafe try c.pointee.refused != nil ? DriveError(Native(c.pointee.refused)) : nil
        synced = unsafe try c.pointee.synced != nil ? SyncedItemInfo(Native(c.pointee.synced)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_result__init, for: "DriveResult")
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "DriveResult.name")
        }
        if let revision {
            unsafe c.pointee.has_revision = 1
            unsafe c.pointee.revision = revision
        }
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        if let isConflict {
            unsafe c.pointee.has_is_conflict = 1
            unsafe c.pointee.is_conflict = isConflict ? 1 : 0
        }
        if let isReplacement {
            unsafe c.pointee.has_is_replacement = 1
            unsafe c.pointee.is_replacement = isReplacement ? 1 : 0
        }
        if let upload {
            unsafe c.pointee.has_upload = 1
            unsafe c.pointee.upload = upload
        }
        if let count {
            unsafe c.pointee.has_count = 1
            unsafe c.pointee.count = count
        }
        if let comment {
            unsafe c.pointee.has_comment = 1
            unsafe c.pointee.comment = comment
        }
        if let lock {
            unsafe c.pointee.lock = try lock.fill(arena).bound(to: Cairn__LockInfo.self)
        }
        if let outcome {
            unsafe c.pointee.has_outcome = 1
            unsafe c.pointee.outcome = try arena.bytes(outcome, max: 65536, "DriveResult.outcome")
        }
        if let written {
            unsafe c.pointee.written = try written.fill(arena).bound(to: Cairn__WrittenFile.self)
        }
        if let rewind {
            unsafe c.pointee.rewind = try rewind.fill(arena).bound(to: Cairn__RewindRow.self)
        }
        if let refused {
            unsafe c.pointee.refused = try refused.fill(arena).bound(to: Cairn__DriveError.self)
        }
        if let synced {
            unsafe c.pointee.synced = try synced.fill(arena).bound(to: Cairn__SyncedItemInfo.self)
        }
        return unsafe Native(c)
    }
}

/// An item with the properties that a sync client keeps.
package struct SyncedItemInfo: Message {
    package var item: UInt64
    package var parent: UInt64
    /// At most 255 bytes.
    package var name: String
    package var kind: ItemKind
    package var revision: UInt64
    package var modified: UInt64
    package var isWritable: Bool
    package var isSymlink: Bool?
    package var mode: UInt32?
    package var version: UInt64?
    package var byteCount: UInt64?
    /// Absent for folders, and if the file's chunk list is too long for a shard to hash.
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>?
    /// When the current version was saved.
    package var saved: UInt64?

    package init(
        item: UInt64, parent: UInt64, name: String, kind: ItemKind, revision: UInt64,
        modified: UInt64, isWritable: Bool, isSymlink: Bool? = nil, mode: UInt32? = nil,
        version: UInt64? = nil, byteCount: UInt64? = nil, digest: FixedBytes<32>? = nil,
        saved: UInt64? = nil
    ) {
        self.item = item
        self.parent = parent
        self.name = name
        self.kind = kind
        self.revision = revision
        self.modified = modified
        self.isWritable = isWritable
        self.isSymlink = isSymlink
        self.mode = mode
        self.version = version
        self.byteCount = byteCount
        self.digest = digest
        self.saved = saved
    }

    package static let layout = unsafe Layout(cairn__synced_item_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SyncedItemInfo.self)
        item = unsafe c.pointee.item
        parent = unsafe c.pointee.parent
        name = unsafe try readText(c.pointee.name, max: 255, "SyncedItemInfo.name")
        kind = unsafe try readValue(c.pointee.kind.rawValue, "SyncedItemInfo.kind")
        revision = unsafe c.pointee.revision
        modified = unsafe c.pointee.modified
        isWritable = unsafe c.pointee.is_writable != 0
        isSymlink = unsafe c.pointee.has_is_symlink != 0 ? c.pointee.is_symlink != 0 : nil
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        byteCount = unsafe c.pointee.has_byte_count != 0 ? c.pointee.byte_count : nil
        digest =
            unsafe try c.pointee.has_digest != 0
            ? readFixedBytes(c.pointee.digest, "SyncedItemInfo.digest") : nil
        saved = unsafe c.pointee.has_saved != 0 ? c.pointee.saved : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__synced_item_info__init, for: "SyncedItemInfo")
        unsafe c.pointee.item = item
        unsafe c.pointee.parent = parent
        unsafe c.pointee.name = try arena.text(name, max: 255, "SyncedItemInfo.name")
        unsafe c.pointee.kind = Cairn__ItemKind(rawValue: kind.rawValue)
        unsafe c.pointee.revision = revision
        unsafe c.pointee.modified = modified
        unsafe c.pointee.is_writable = isWritable ? 1 : 0
        if let isSymlink {
            unsafe c.pointee.has_is_symlink = 1
            unsafe c.pointee.is_symlink = isSymlink ? 1 : 0
        }
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        if let byteCount {
            unsafe c.pointee.has_byte_count = 1
            unsafe c.pointee.byte_count = byteCount
        }
        if let digest {
            unsafe c.pointee.has_digest = 1
            unsafe c.pointee.digest = try arena.bytes(digest, "SyncedItemInfo.digest")
        }
        if let saved {
            unsafe c.pointee.has_saved = 1
            unsafe c.pointee.saved = saved
        }
        return unsafe Native(c)
    }
}

/// The file as a `WriteFile` has left it. A later query might already see another user's save.
package struct WrittenFile: Message {
    package var parent: UInt64
    package var created: UInt64
    package var modified: UInt64
    package var byteCount: UInt64
    /// At most 127 bytes.
    package var type: String?
    /// Exactly 32 bytes.
    package var checksum: FixedBytes<32>?
    package var saved: UInt64
    /// POSIX permission bits.
    package var mode: UInt32?
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>?
    package var hashes: VersionHashes?
    package var scan: ScanState?

    package init(
        parent: UInt64, created: UInt64, modified: UInt64, byteCount: UInt64, type: String? = nil,
        checksum: FixedBytes<32>? = nil, saved: UInt64, mode: UInt32? = nil,
        digest: FixedBytes<32>? = nil, hashes: VersionHashes? = nil, scan: ScanState? = nil
    ) {
        self.parent = parent
        self.created = created
        self.modified = modified
        self.byteCount = byteCount
        self.type = type
        self.checksum = checksum
        self.saved = saved
        self.mode = mode
        self.digest = digest
        self.hashes = hashes
        self.scan = scan
    }

    package static let layout = unsafe Layout(cairn__written_file__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__WrittenFile.self)
        parent = unsafe c.pointee.parent
        created = unsafe c.pointee.created
        modified = unsafe c.pointee.modified
        byteCount = unsafe c.pointee.byte_count
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 127, "WrittenFile.type") : nil
        checksum =
            unsafe try c.pointee.has_checksum != 0
            ? readFixedBytes(c.pointee.checksum, "WrittenFile.checksum") : nil
        saved = unsafe c.pointee.saved
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
        digest =
            unsafe try c.pointee.has_digest != 0
            ? readFixedBytes(c.pointee.digest, "WrittenFile.digest") : nil
        hashes = unsafe try c.pointee.hashes != nil ? VersionHashes(Native(c.pointee.hashes)) : nil
        scan =
            unsafe try c.pointee.has_scan != 0
            ? readValue(c.pointee.scan.rawValue, "WrittenFile.scan") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__written_file__init, for: "WrittenFile")
        unsafe c.pointee.parent = parent
        unsafe c.pointee.created = created
        unsafe c.pointee.modified = modified
        unsafe c.pointee.byte_count = byteCount
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 127, "WrittenFile.type")
        }
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = try arena.bytes(checksum, "WrittenFile.checksum")
        }
        unsafe c.pointee.saved = saved
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        if let digest {
            unsafe c.pointee.has_digest = 1
            unsafe c.pointee.digest = try arena.bytes(digest, "WrittenFile.digest")
        }
        if let hashes {
            unsafe c.pointee.hashes = try hashes.fill(arena).bound(to: Cairn__VersionHashes.self)
        }
        if let scan {
            unsafe c.pointee.has_scan = 1
            unsafe c.pointee.scan = Cairn__ScanState(rawValue: scan.rawValue)
        }
        return unsafe Native(c)
    }
}

/// Why a command or a query was refused, with the values that explain it.
package struct DriveError: Message {
    package var code: DriveErrorCode
    /// The index of the refused operation in its transaction.
    package var operation: UInt32?
    package var item: UInt64?
    /// The value that caused the refusal: the actual, required or requested one.
    package var value: UInt64?
    /// The limit, expected value or available amount that the refused request conflicts with.
    package var limit: UInt64?
    /// A name that was refused. At most 1 KiB.
    package var name: String?
    /// For `quota_exceeded`: the bytes that uploads in progress have reserved.
    package var reserved: UInt64?

    package init(
        code: DriveErrorCode, operation: UInt32? = nil, item: UInt64? = nil, value: UInt64? = nil,
        limit: UInt64? = nil, name: String? = nil, reserved: UInt64? = nil
    ) {
        self.code = code
        self.operation = operation
        self.item = item
        self.value = value
        self.limit = limit
        self.name = name
        self.reserved = reserved
    }

    package static let layout = unsafe Layout(cairn__drive_error__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveError.self)
        code = unsafe try readValue(c.pointee.code.rawValue, "DriveError.code")
        operation = unsafe c.pointee.has_operation != 0 ? c.pointee.operation : nil
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        value = unsafe c.pointee.has_value != 0 ? c.pointee.value : nil
        limit = unsafe c.pointee.has_limit != 0 ? c.pointee.limit : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "DriveError.name") : nil
        reserved = unsafe c.pointee.has_reserved != 0 ? c.pointee.reserved : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_error__init, for: "DriveError")
        unsafe c.pointee.code = Cairn__DriveErrorCode(rawValue: code.rawValue)
        if let operation {
            unsafe c.pointee.has_operation = 1
            unsafe c.pointee.operation = operation
        }
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let value {
            unsafe c.pointee.has_value = 1
            unsafe c.pointee.value = value
        }
        if let limit {
            unsafe c.pointee.has_limit = 1
            unsafe c.pointee.limit = limit
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "DriveError.name")
        }
        if let reserved {
            unsafe c.pointee.has_reserved = 1
            unsafe c.pointee.reserved = reserved
        }
        return unsafe Native(c)
    }
}
