// Made from scan.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ScanState: UInt32, CaseIterable, Sendable {
    /// Only answers have this state. A stored version without a verdict has no `VersionScan`.
    case pending = 1
    case clean = 2
    case infected = 3
    case notScanned = 4
}

package enum QuarantineAction: UInt32, CaseIterable, Sendable {
    case release = 1
    case delete = 2
    case rescan = 3
}

/// The cluster's settings while scanning is on. Each request takes them to its shard.
package struct ScanPolicy: Message {
    /// Only its uploader may read an unscanned version that was saved at this time or later.
    package var heldSince: UInt64?
    /// Larger versions aren't scanned.
    package var byteCountMax: UInt64

    package init(heldSince: UInt64? = nil, byteCountMax: UInt64) {
        self.heldSince = heldSince
        self.byteCountMax = byteCountMax
    }

    package static let layout = unsafe Layout(cairn__scan_policy__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ScanPolicy.self)
        heldSince = unsafe c.pointee.has_held_since != 0 ? c.pointee.held_since : nil
        byteCountMax = unsafe c.pointee.byte_count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__scan_policy__init, for: "ScanPolicy")
        if let heldSince {
            unsafe c.pointee.has_held_since = 1
            unsafe c.pointee.held_since = heldSince
        }
        unsafe c.pointee.byte_count_max = byteCountMax
        return unsafe Native(c)
    }
}

/// The verdict on a version.
package struct VersionScan: Message {
    package var state: ScanState
    /// The name of the virus. At most 255 bytes.
    package var signature: String?
    /// An administrator wants another scan. The verdict holds until then.
    package var isOutdated: Bool?

    package init(state: ScanState, signature: String? = nil, isOutdated: Bool? = nil) {
        self.state = state
        self.signature = signature
        self.isOutdated = isOutdated
    }

    package static let layout = unsafe Layout(cairn__version_scan__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionScan.self)
        state = unsafe try readValue(c.pointee.state.rawValue, "VersionScan.state")
        signature =
            unsafe try c.pointee.signature != nil
            ? readText(c.pointee.signature, max: 255, "VersionScan.signature") : nil
        isOutdated = unsafe c.pointee.has_is_outdated != 0 ? c.pointee.is_outdated != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__version_scan__init, for: "VersionScan")
        unsafe c.pointee.state = Cairn__ScanState(rawValue: state.rawValue)
        if let signature {
            unsafe c.pointee.signature = try arena.text(
                signature, max: 255, "VersionScan.signature")
        }
        if let isOutdated {
            unsafe c.pointee.has_is_outdated = 1
            unsafe c.pointee.is_outdated = isOutdated ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Stores verdicts on a file's versions. Only a job may be the actor.
package struct SetScan: Message {
    package var item: UInt64
    /// At most 64 items.
    package var verdicts: [ScanVerdict]
    /// All versions up to this one now have their verdicts.
    package var through: UInt64?

    package init(item: UInt64, verdicts: [ScanVerdict] = [], through: UInt64? = nil) {
        self.item = item
        self.verdicts = verdicts
        self.through = through
    }

    package static let layout = unsafe Layout(cairn__set_scan__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SetScan.self)
        item = unsafe c.pointee.item
        verdicts = unsafe try readList(
            c.pointee.verdicts, count: c.pointee.n_verdicts, max: 64, "SetScan.verdicts"
        ) { item throws(SchemaError) in unsafe try ScanVerdict(Native(item)) }
        through = unsafe c.pointee.has_through != 0 ? c.pointee.through : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__set_scan__init, for: "SetScan")
        unsafe c.pointee.item = item
        unsafe (c.pointee.verdicts, c.pointee.n_verdicts) = try arena.list(
            verdicts, max: 64, "SetScan.verdicts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ScanVerdict.self)
        }
        if let through {
            unsafe c.pointee.has_through = 1
            unsafe c.pointee.through = through
        }
        return unsafe Native(c)
    }
}

package struct ScanVerdict: Message {
    package var version: UInt64
    package var scan: VersionScan

    package init(version: UInt64, scan: VersionScan) {
        self.version = version
        self.scan = scan
    }

    package static let layout = unsafe Layout(cairn__scan_verdict__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ScanVerdict.self)
        version = unsafe c.pointee.version
        scan = unsafe try VersionScan(Native(c.pointee.scan))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__scan_verdict__init, for: "ScanVerdict")
        unsafe c.pointee.version = version
        unsafe c.pointee.scan = try scan.fill(arena).bound(to: Cairn__VersionScan.self)
        return unsafe Native(c)
    }
}

/// An administrator's decision about a version.
package struct ReviewVersion: Message {
    package var action: QuarantineAction
    package var item: UInt64
    package var version: UInt64
    /// The administrator's account, for the drive's audit trail.
    package var administrator: UInt64

    package init(action: QuarantineAction, item: UInt64, version: UInt64, administrator: UInt64) {
        self.action = action
        self.item = item
        self.version = version
        self.administrator = administrator
    }

    package static let layout = unsafe Layout(cairn__review_version__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReviewVersion.self)
        action = unsafe try readValue(c.pointee.action.rawValue, "ReviewVersion.action")
        item = unsafe c.pointee.item
        version = unsafe c.pointee.version
        administrator = unsafe c.pointee.administrator
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__review_version__init, for: "ReviewVersion")
        unsafe c.pointee.action = Cairn__QuarantineAction(rawValue: action.rawValue)
        unsafe c.pointee.item = item
        unsafe c.pointee.version = version
        unsafe c.pointee.administrator = administrator
        return unsafe Native(c)
    }
}

/// Lists a drive's infected versions, by file and version. The list ends with an empty page.
package struct QuarantineQuery: Message {
    package var drive: UInt64
    /// The last file and version of the previous page, or zeros.
    package var afterItem: UInt64
    package var afterVersion: UInt64

    package init(drive: UInt64, afterItem: UInt64, afterVersion: UInt64) {
        self.drive = drive
        self.afterItem = afterItem
        self.afterVersion = afterVersion
    }

    package static let layout = unsafe Layout(cairn__quarantine_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__QuarantineQuery.self)
        drive = unsafe c.pointee.drive
        afterItem = unsafe c.pointee.after_item
        afterVersion = unsafe c.pointee.after_version
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__quarantine_query__init, for: "QuarantineQuery")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.after_item = afterItem
        unsafe c.pointee.after_version = afterVersion
        return unsafe Native(c)
    }
}

package struct QuarantinedVersion: Message {
    package var item: UInt64
    package var version: UInt64
    /// At most 255 bytes.
    package var name: String
    package var uploader: UInt64
    package var saved: UInt64
    package var scan: VersionScan

    package init(
        item: UInt64, version: UInt64, name: String, uploader: UInt64, saved: UInt64,
        scan: VersionScan
    ) {
        self.item = item
        self.version = version
        self.name = name
        self.uploader = uploader
        self.saved = saved
        self.scan = scan
    }

    package static let layout = unsafe Layout(cairn__quarantined_version__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__QuarantinedVersion.self)
        item = unsafe c.pointee.item
        version = unsafe c.pointee.version
        name = unsafe try readText(c.pointee.name, max: 255, "QuarantinedVersion.name")
        uploader = unsafe c.pointee.uploader
        saved = unsafe c.pointee.saved
        scan = unsafe try VersionScan(Native(c.pointee.scan))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__quarantined_version__init, for: "QuarantinedVersion")
        unsafe c.pointee.item = item
        unsafe c.pointee.version = version
        unsafe c.pointee.name = try arena.text(name, max: 255, "QuarantinedVersion.name")
        unsafe c.pointee.uploader = uploader
        unsafe c.pointee.saved = saved
        unsafe c.pointee.scan = try scan.fill(arena).bound(to: Cairn__VersionScan.self)
        return unsafe Native(c)
    }
}

/// Adds an administrator's decision to the cluster's audit trail.
package struct RecordReview: Message {
    package var action: QuarantineAction
    /// The account that owns the file.
    package var owner: UInt64
    /// Identifies the file. At most 253 bytes.
    package var name: String
    package var version: UInt64

    package init(action: QuarantineAction, owner: UInt64, name: String, version: UInt64) {
        self.action = action
        self.owner = owner
        self.name = name
        self.version = version
    }

    package static let layout = unsafe Layout(cairn__record_review__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordReview.self)
        action = unsafe try readValue(c.pointee.action.rawValue, "RecordReview.action")
        owner = unsafe c.pointee.owner
        name = unsafe try readText(c.pointee.name, max: 253, "RecordReview.name")
        version = unsafe c.pointee.version
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_review__init, for: "RecordReview")
        unsafe c.pointee.action = Cairn__QuarantineAction(rawValue: action.rawValue)
        unsafe c.pointee.owner = owner
        unsafe c.pointee.name = try arena.text(name, max: 253, "RecordReview.name")
        unsafe c.pointee.version = version
        return unsafe Native(c)
    }
}
