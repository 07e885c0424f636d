// Made from rewind.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum RewindPhase: UInt32, CaseIterable, Sendable {
    case planning = 1
    /// The plan waits for its confirmation.
    case ready = 2
    case restoring = 3
    case movingOut = 4
    case trashing = 5
    case done = 6
    case cancelled = 7
    /// The feed has lost changes that the rewind hadn't read yet.
    case failed = 8
    /// The rewind's rows are being removed.
    case expired = 9
}

package enum RewindAction: UInt32, CaseIterable, Sendable {
    /// The item comes back from the trash, or from a permanent deletion.
    case restore = 1
    /// The item gets its former content or attributes, and its former place.
    case revert = 2
    /// The item only gets its former name or folder.
    case move = 3
    /// The item returns to a place outside the rewound folder.
    case moveOut = 4
    case trash = 5
}

package enum RewindSkipReason: UInt32, CaseIterable, Sendable {
    case changedMeanwhile = 1
    case changedByOthers = 2
    /// The folder contains items that have to stay.
    case notEmpty = 3
    case purged = 4
    case folderGone = 5
    case nameTaken = 6
    case locked = 7
    case infected = 8
    case limit = 9
}

/// The properties of an item that a rewind brings back.
package struct ItemState: Message {
    package var parent: UInt64
    /// At most 255 bytes.
    package var name: String
    package var version: UInt64?
    package var modified: UInt64
    package var mode: UInt32?
    /// At most 127 bytes.
    package var type: String?

    package init(
        parent: UInt64, name: String, version: UInt64? = nil, modified: UInt64, mode: UInt32? = nil,
        type: String? = nil
    ) {
        self.parent = parent
        self.name = name
        self.version = version
        self.modified = modified
        self.mode = mode
        self.type = type
    }

    package static let layout = unsafe Layout(cairn__item_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ItemState.self)
        parent = unsafe c.pointee.parent
        name = unsafe try readText(c.pointee.name, max: 255, "ItemState.name")
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        modified = unsafe c.pointee.modified
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 127, "ItemState.type") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__item_state__init, for: "ItemState")
        unsafe c.pointee.parent = parent
        unsafe c.pointee.name = try arena.text(name, max: 255, "ItemState.name")
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        unsafe c.pointee.modified = modified
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 127, "ItemState.type")
        }
        return unsafe Native(c)
    }
}

package struct RewindTarget: Message {
    package var folder: UInt64
    /// The changes after this time are undone.
    package var time: UInt64
    /// Limit the rewind to the changes of one account or device.
    package var user: UInt64?
    package var device: UInt64?

    package init(folder: UInt64, time: UInt64, user: UInt64? = nil, device: UInt64? = nil) {
        self.folder = folder
        self.time = time
        self.user = user
        self.device = device
    }

    package static let layout = unsafe Layout(cairn__rewind_target__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindTarget.self)
        folder = unsafe c.pointee.folder
        time = unsafe c.pointee.time
        user = unsafe c.pointee.has_user != 0 ? c.pointee.user : nil
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewind_target__init, for: "RewindTarget")
        unsafe c.pointee.folder = folder
        unsafe c.pointee.time = time
        if let user {
            unsafe c.pointee.has_user = 1
            unsafe c.pointee.user = user
        }
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        return unsafe Native(c)
    }
}

package struct RewindRow: Message {
    package var number: UInt64
    package var target: RewindTarget
    package var phase: RewindPhase
    package var created: UInt64
    /// The last change before the rewind was requested, and the last one that it has read.
    package var changeLast: UInt64
    package var changeRead: UInt64
    /// The last item that the current phase has handled.
    package var cursor: UInt64
    package var counts: RewindCounts
    /// The account that has confirmed the rewind, and in whose name it changes items.
    package var confirmedBy: UInt64?
    /// When the rewind began to change items.
    package var started: UInt64?

    package init(
        number: UInt64, target: RewindTarget, phase: RewindPhase, created: UInt64,
        changeLast: UInt64, changeRead: UInt64, cursor: UInt64, counts: RewindCounts,
        confirmedBy: UInt64? = nil, started: UInt64? = nil
    ) {
        self.number = number
        self.target = target
        self.phase = phase
        self.created = created
        self.changeLast = changeLast
        self.changeRead = changeRead
        self.cursor = cursor
        self.counts = counts
        self.confirmedBy = confirmedBy
        self.started = started
    }

    package static let layout = unsafe Layout(cairn__rewind_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindRow.self)
        number = unsafe c.pointee.number
        target = unsafe try RewindTarget(Native(c.pointee.target))
        phase = unsafe try readValue(c.pointee.phase.rawValue, "RewindRow.phase")
        created = unsafe c.pointee.created
        changeLast = unsafe c.pointee.change_last
        changeRead = unsafe c.pointee.change_read
        cursor = unsafe c.pointee.cursor
        counts = unsafe try RewindCounts(Native(c.pointee.counts))
        confirmedBy = unsafe c.pointee.has_confirmed_by != 0 ? c.pointee.confirmed_by : nil
        started = unsafe c.pointee.has_started != 0 ? c.pointee.started : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewind_row__init, for: "RewindRow")
        unsafe c.pointee.number = number
        unsafe c.pointee.target = try target.fill(arena).bound(to: Cairn__RewindTarget.self)
        unsafe c.pointee.phase = Cairn__RewindPhase(rawValue: phase.rawValue)
        unsafe c.pointee.created = created
        unsafe c.pointee.change_last = changeLast
        unsafe c.pointee.change_read = changeRead
        unsafe c.pointee.cursor = cursor
        unsafe c.pointee.counts = try counts.fill(arena).bound(to: Cairn__RewindCounts.self)
        if let confirmedBy {
            unsafe c.pointee.has_confirmed_by = 1
            unsafe c.pointee.confirmed_by = confirmedBy
        }
        if let started {
            unsafe c.pointee.has_started = 1
            unsafe c.pointee.started = started
        }
        return unsafe Native(c)
    }
}

/// Each item counts once: for its action, or as skipped.
package struct RewindCounts: Message {
    package var restored: UInt64
    package var reverted: UInt64
    package var moved: UInt64
    package var trashed: UInt64
    package var skipped: UInt64
    /// The number of actions that have been carried out.
    package var done: UInt64

    package init(
        restored: UInt64, reverted: UInt64, moved: UInt64, trashed: UInt64, skipped: UInt64,
        done: UInt64
    ) {
        self.restored = restored
        self.reverted = reverted
        self.moved = moved
        self.trashed = trashed
        self.skipped = skipped
        self.done = done
    }

    package static let layout = unsafe Layout(cairn__rewind_counts__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindCounts.self)
        restored = unsafe c.pointee.restored
        reverted = unsafe c.pointee.reverted
        moved = unsafe c.pointee.moved
        trashed = unsafe c.pointee.trashed
        skipped = unsafe c.pointee.skipped
        done = unsafe c.pointee.done
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewind_counts__init, for: "RewindCounts")
        unsafe c.pointee.restored = restored
        unsafe c.pointee.reverted = reverted
        unsafe c.pointee.moved = moved
        unsafe c.pointee.trashed = trashed
        unsafe c.pointee.skipped = skipped
        unsafe c.pointee.done = done
        return unsafe Native(c)
    }
}

/// An item with changes that a rewind may have to undo.
package struct RewindItemRow: Message {
    package var item: UInt64
    /// Absent if the item didn't exist yet.
    package var past: ItemState?
    /// Absent if the rewind has nothing to do for the item, or hasn't examined it yet.
    package var action: RewindAction?
    package var skipped: RewindSkipReason?
    package var isDone: Bool?

    package init(
        item: UInt64, past: ItemState? = nil, action: RewindAction? = nil,
        skipped: RewindSkipReason? = nil, isDone: Bool? = nil
    ) {
        self.item = item
        self.past = past
        self.action = action
        self.skipped = skipped
        self.isDone = isDone
    }

    package static let layout = unsafe Layout(cairn__rewind_item_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindItemRow.self)
        item = unsafe c.pointee.item
        past = unsafe try c.pointee.past != nil ? ItemState(Native(c.pointee.past)) : nil
        action =
            unsafe try c.pointee.has_action != 0
            ? readValue(c.pointee.action.rawValue, "RewindItemRow.action") : nil
        skipped =
            unsafe try c.pointee.has_skipped != 0
            ? readValue(c.pointee.skipped.rawValue, "RewindItemRow.skipped") : nil
        isDone = unsafe c.pointee.has_is_done != 0 ? c.pointee.is_done != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewind_item_row__init, for: "RewindItemRow")
        unsafe c.pointee.item = item
        if let past {
            unsafe c.pointee.past = try past.fill(arena).bound(to: Cairn__ItemState.self)
        }
        if let action {
            unsafe c.pointee.has_action = 1
            unsafe c.pointee.action = Cairn__RewindAction(rawValue: action.rawValue)
        }
        if let skipped {
            unsafe c.pointee.has_skipped = 1
            unsafe c.pointee.skipped = Cairn__RewindSkipReason(rawValue: skipped.rawValue)
        }
        if let isDone {
            unsafe c.pointee.has_is_done = 1
            unsafe c.pointee.is_done = isDone ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package enum RewindChangeStep: Equatable, Sendable {
    case begin(BeginRewind)
    case confirm(RewindReference)
    case cancel(RewindReference)
}

/// The drive's owner and a team's managers may be the actor.
package struct RewindChange: Message {
    package var step: RewindChangeStep

    package init(step: RewindChangeStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__rewind_change__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindChange.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .begin(BeginRewind(Native(c.pointee.begin)))
        case 2:
            step = unsafe try .confirm(RewindReference(Native(c.pointee.confirm)))
        case 3:
            step = unsafe try .cancel(RewindReference(Native(c.pointee.cancel)))
        default: throw .missing(field: "RewindChange.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewind_change__init, for: "RewindChange")
        switch step {
        case .begin(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.begin = try value.fill(arena).bound(to: Cairn__BeginRewind.self)
        case .confirm(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.confirm = try value.fill(arena).bound(to: Cairn__RewindReference.self)
        case .cancel(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.cancel = try value.fill(arena).bound(to: Cairn__RewindReference.self)
        }
        return unsafe Native(c)
    }
}

package struct BeginRewind: Message {
    package var target: RewindTarget
    package var isConfirmed: Bool

    package init(target: RewindTarget, isConfirmed: Bool) {
        self.target = target
        self.isConfirmed = isConfirmed
    }

    package static let layout = unsafe Layout(cairn__begin_rewind__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__BeginRewind.self)
        target = unsafe try RewindTarget(Native(c.pointee.target))
        isConfirmed = unsafe c.pointee.is_confirmed != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__begin_rewind__init, for: "BeginRewind")
        unsafe c.pointee.target = try target.fill(arena).bound(to: Cairn__RewindTarget.self)
        unsafe c.pointee.is_confirmed = isConfirmed ? 1 : 0
        return unsafe Native(c)
    }
}

package struct RewindReference: Message {
    package var folder: UInt64
    package var number: UInt64

    package init(folder: UInt64, number: UInt64) {
        self.folder = folder
        self.number = number
    }

    package static let layout = unsafe Layout(cairn__rewind_reference__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindReference.self)
        folder = unsafe c.pointee.folder
        number = unsafe c.pointee.number
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewind_reference__init, for: "RewindReference")
        unsafe c.pointee.folder = folder
        unsafe c.pointee.number = number
        return unsafe Native(c)
    }
}

/// Lists a folder's rewinds, or reads one of them with a page of its items.
package struct RewindsQuery: Message {
    package var folder: UInt64
    package var number: UInt64?
    package var countMax: UInt32?
    /// The cursor from the previous page.
    package var after: UInt64?
    package var onlySkipped: Bool?

    package init(
        folder: UInt64, number: UInt64? = nil, countMax: UInt32? = nil, after: UInt64? = nil,
        onlySkipped: Bool? = nil
    ) {
        self.folder = folder
        self.number = number
        self.countMax = countMax
        self.after = after
        self.onlySkipped = onlySkipped
    }

    package static let layout = unsafe Layout(cairn__rewinds_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindsQuery.self)
        folder = unsafe c.pointee.folder
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        countMax = unsafe c.pointee.has_count_max != 0 ? c.pointee.count_max : nil
        after = unsafe c.pointee.has_after != 0 ? c.pointee.after : nil
        onlySkipped = unsafe c.pointee.has_only_skipped != 0 ? c.pointee.only_skipped != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewinds_query__init, for: "RewindsQuery")
        unsafe c.pointee.folder = folder
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let countMax {
            unsafe c.pointee.has_count_max = 1
            unsafe c.pointee.count_max = countMax
        }
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = after
        }
        if let onlySkipped {
            unsafe c.pointee.has_only_skipped = 1
            unsafe c.pointee.only_skipped = onlySkipped ? 1 : 0
        }
        return unsafe Native(c)
    }
}

package struct RewindsAnswer: Message {
    /// The earliest time to which the drive can be rewound.
    package var earliest: UInt64
    /// At most 16 items.
    package var rewinds: [RewindRow]
    /// At most 1000 items.
    package var items: [RewindItemInfo]
    package var cursor: UInt64?

    package init(
        earliest: UInt64, rewinds: [RewindRow] = [], items: [RewindItemInfo] = [],
        cursor: UInt64? = nil
    ) {
        self.earliest = earliest
        self.rewinds = rewinds
        self.items = items
        self.cursor = cursor
    }

    package static let layout = unsafe Layout(cairn__rewinds_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindsAnswer.self)
        earliest = unsafe c.pointee.earliest
        rewinds = unsafe try readList(
            c.pointee.rewinds, count: c.pointee.n_rewinds, max: 16, "RewindsAnswer.rewinds"
        ) { item throws(SchemaError) in unsafe try RewindRow(Native(item)) }
        items = unsafe try readList(
            c.pointee.items, count: c.pointee.n_items, max: 1000, "RewindsAnswer.items"
        ) { item throws(SchemaError) in unsafe try RewindItemInfo(Native(item)) }
        cursor = unsafe c.pointee.has_cursor != 0 ? c.pointee.cursor : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewinds_answer__init, for: "RewindsAnswer")
        unsafe c.pointee.earliest = earliest
        unsafe (c.pointee.rewinds, c.pointee.n_rewinds) = try arena.list(
            rewinds, max: 16, "RewindsAnswer.rewinds"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__RewindRow.self)
        }
        unsafe (c.pointee.items, c.pointee.n_items) = try arena.list(
            items, max: 1000, "RewindsAnswer.items"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__RewindItemInfo.self)
        }
        if let cursor {
            unsafe c.pointee.has_cursor = 1
            unsafe c.pointee.cursor = cursor
        }
        return unsafe Native(c)
    }
}

package struct RewindItemInfo: Message {
    package var row: RewindItemRow
    /// The path below the rewound folder: the former one, unless the item leaves. At most 32 KiB.
    package var path: String

    package init(row: RewindItemRow, path: String) {
        self.row = row
        self.path = path
    }

    package static let layout = unsafe Layout(cairn__rewind_item_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RewindItemInfo.self)
        row = unsafe try RewindItemRow(Native(c.pointee.row))
        path = unsafe try readText(c.pointee.path, max: 32768, "RewindItemInfo.path")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rewind_item_info__init, for: "RewindItemInfo")
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__RewindItemRow.self)
        unsafe c.pointee.path = try arena.text(path, max: 32768, "RewindItemInfo.path")
        return unsafe Native(c)
    }
}

/// Counts the existing items that one account has recently overwritten, moved or trashed.
package struct RecentChangesRow: Message {
    /// At most 16 items.
    package var periods: [ChangePeriod]

    package init(periods: [ChangePeriod] = []) {
        self.periods = periods
    }

    package static let layout = unsafe Layout(cairn__recent_changes_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecentChangesRow.self)
        periods = unsafe try readList(
            c.pointee.periods, count: c.pointee.n_periods, max: 16, "RecentChangesRow.periods"
        ) { item throws(SchemaError) in unsafe try ChangePeriod(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__recent_changes_row__init, for: "RecentChangesRow")
        unsafe (c.pointee.periods, c.pointee.n_periods) = try arena.list(
            periods, max: 16, "RecentChangesRow.periods"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ChangePeriod.self)
        }
        return unsafe Native(c)
    }
}

package struct ChangePeriod: Message {
    /// The time and the sequence number of the period's first change.
    package var start: UInt64
    package var sequence: UInt64
    /// The last moment before the activity that has led to that change.
    package var quiet: UInt64
    package var count: UInt64

    package init(start: UInt64, sequence: UInt64, quiet: UInt64, count: UInt64) {
        self.start = start
        self.sequence = sequence
        self.quiet = quiet
        self.count = count
    }

    package static let layout = unsafe Layout(cairn__change_period__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangePeriod.self)
        start = unsafe c.pointee.start
        sequence = unsafe c.pointee.sequence
        quiet = unsafe c.pointee.quiet
        count = unsafe c.pointee.count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_period__init, for: "ChangePeriod")
        unsafe c.pointee.start = start
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.quiet = quiet
        unsafe c.pointee.count = count
        return unsafe Native(c)
    }
}
