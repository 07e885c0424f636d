// Made from holds.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum HoldAction: UInt32, CaseIterable, Sendable {
    case add = 1
    case release = 2
    /// Only records in the audit trail that an auditor reads the drive.
    case read = 3
}

package enum ErasureStep: UInt32, CaseIterable, Sendable {
    /// Drops the deleted data that the account's drive retains.
    case purge = 1
    /// Deletes the account, and begins to remove its name and addresses.
    case begin = 2
    /// Examines the next audit rows. The answer's `count` is 1 while more remain.
    case advance = 3
}

/// One case's hold on the drive of one account.
package struct HoldRow: Message {
    package var created: UInt64
    package var createdBy: UInt64

    package init(created: UInt64, createdBy: UInt64) {
        self.created = created
        self.createdBy = createdBy
    }

    package static let layout = unsafe Layout(cairn__hold_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__HoldRow.self)
        created = unsafe c.pointee.created
        createdBy = unsafe c.pointee.created_by
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__hold_row__init, for: "HoldRow")
        unsafe c.pointee.created = created
        unsafe c.pointee.created_by = createdBy
        return unsafe Native(c)
    }
}

package struct AccountHolds: Message {
    package var count: UInt32
    /// Grows with each change, so that the drive can ignore outdated commands.
    package var changed: UInt64

    package init(count: UInt32, changed: UInt64) {
        self.count = count
        self.changed = changed
    }

    package static let layout = unsafe Layout(cairn__account_holds__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountHolds.self)
        count = unsafe c.pointee.count
        changed = unsafe c.pointee.changed
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_holds__init, for: "AccountHolds")
        unsafe c.pointee.count = count
        unsafe c.pointee.changed = changed
        return unsafe Native(c)
    }
}

package struct AccountErasure: Message {
    package var time: UInt64
    /// The last audit row that was examined. Absent once the erasure is complete.
    package var examined: UInt64?

    package init(time: UInt64, examined: UInt64? = nil) {
        self.time = time
        self.examined = examined
    }

    package static let layout = unsafe Layout(cairn__account_erasure__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountErasure.self)
        time = unsafe c.pointee.time
        examined = unsafe c.pointee.has_examined != 0 ? c.pointee.examined : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_erasure__init, for: "AccountErasure")
        unsafe c.pointee.time = time
        if let examined {
            unsafe c.pointee.has_examined = 1
            unsafe c.pointee.examined = examined
        }
        return unsafe Native(c)
    }
}

package struct ChangeHold: Message {
    package var action: HoldAction
    /// The name of the case. At most 253 bytes.
    package var name: String
    package var account: UInt64

    package init(action: HoldAction, name: String, account: UInt64) {
        self.action = action
        self.name = name
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__change_hold__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeHold.self)
        action = unsafe try readValue(c.pointee.action.rawValue, "ChangeHold.action")
        name = unsafe try readText(c.pointee.name, max: 253, "ChangeHold.name")
        account = unsafe c.pointee.account
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_hold__init, for: "ChangeHold")
        unsafe c.pointee.action = Cairn__HoldAction(rawValue: action.rawValue)
        unsafe c.pointee.name = try arena.text(name, max: 253, "ChangeHold.name")
        unsafe c.pointee.account = account
        return unsafe Native(c)
    }
}

package struct EraseData: Message {
    package var step: ErasureStep
    package var account: UInt64

    package init(step: ErasureStep, account: UInt64) {
        self.step = step
        self.account = account
    }

    package static let layout = unsafe Layout(cairn__erase_data__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EraseData.self)
        step = unsafe try readValue(c.pointee.step.rawValue, "EraseData.step")
        account = unsafe c.pointee.account
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__erase_data__init, for: "EraseData")
        unsafe c.pointee.step = Cairn__ErasureStep(rawValue: step.rawValue)
        unsafe c.pointee.account = account
        return unsafe Native(c)
    }
}

/// Lists holds by case and account.
package struct HoldsQuery: Message {
    /// The case and the account at which the list begins. At most 253 bytes.
    package var name: String
    package var account: UInt64
    package var countMax: UInt32

    package init(name: String, account: UInt64, countMax: UInt32) {
        self.name = name
        self.account = account
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__holds_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__HoldsQuery.self)
        name = unsafe try readText(c.pointee.name, max: 253, "HoldsQuery.name")
        account = unsafe c.pointee.account
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__holds_query__init, for: "HoldsQuery")
        unsafe c.pointee.name = try arena.text(name, max: 253, "HoldsQuery.name")
        unsafe c.pointee.account = account
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct HoldsAnswer: Message {
    /// At most 1000 items.
    package var holds: [HoldInfo]
    package var hasMore: Bool

    package init(holds: [HoldInfo] = [], hasMore: Bool) {
        self.holds = holds
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__holds_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__HoldsAnswer.self)
        holds = unsafe try readList(
            c.pointee.holds, count: c.pointee.n_holds, max: 1000, "HoldsAnswer.holds"
        ) { item throws(SchemaError) in unsafe try HoldInfo(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__holds_answer__init, for: "HoldsAnswer")
        unsafe (c.pointee.holds, c.pointee.n_holds) = try arena.list(
            holds, max: 1000, "HoldsAnswer.holds"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__HoldInfo.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

package struct HoldInfo: Message {
    /// At most 63 bytes.
    package var name: String
    package var account: UInt64
    package var row: HoldRow
    /// At most 63 bytes.
    package var accountName: String

    package init(name: String, account: UInt64, row: HoldRow, accountName: String) {
        self.name = name
        self.account = account
        self.row = row
        self.accountName = accountName
    }

    package static let layout = unsafe Layout(cairn__hold_info__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__HoldInfo.self)
        name = unsafe try readText(c.pointee.name, max: 63, "HoldInfo.name")
        account = unsafe c.pointee.account
        row = unsafe try HoldRow(Native(c.pointee.row))
        accountName = unsafe try readText(c.pointee.account_name, max: 63, "HoldInfo.account_name")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__hold_info__init, for: "HoldInfo")
        unsafe c.pointee.name = try arena.text(name, max: 63, "HoldInfo.name")
        unsafe c.pointee.account = account
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__HoldRow.self)
        unsafe c.pointee.account_name = try arena.text(
            accountName, max: 63, "HoldInfo.account_name")
        return unsafe Native(c)
    }
}
