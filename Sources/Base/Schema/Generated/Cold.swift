// Made from cold.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package struct ColdLocation: Message {
    /// s3://BUCKET/PREFIX. At most 512 bytes.
    package var url: String
    /// At most 512 bytes.
    package var endpoint: String
    /// The region of the S3 store. At most 64 bytes.
    package var region: String
    /// At most 64 bytes.
    package var storageClass: String?

    package init(url: String, endpoint: String, region: String, storageClass: String? = nil) {
        self.url = url
        self.endpoint = endpoint
        self.region = region
        self.storageClass = storageClass
    }

    package static let layout = unsafe Layout(cairn__cold_location__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ColdLocation.self)
        url = unsafe try readText(c.pointee.url, max: 512, "ColdLocation.url")
        endpoint = unsafe try readText(c.pointee.endpoint, max: 512, "ColdLocation.endpoint")
        region = unsafe try readText(c.pointee.region, max: 64, "ColdLocation.region")
        storageClass =
            unsafe try c.pointee.storage_class != nil
            ? readText(c.pointee.storage_class, max: 64, "ColdLocation.storage_class") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cold_location__init, for: "ColdLocation")
        unsafe c.pointee.url = try arena.text(url, max: 512, "ColdLocation.url")
        unsafe c.pointee.endpoint = try arena.text(endpoint, max: 512, "ColdLocation.endpoint")
        unsafe c.pointee.region = try arena.text(region, max: 64, "ColdLocation.region")
        if let storageClass {
            unsafe c.pointee.storage_class = try arena.text(
                storageClass, max: 64, "ColdLocation.storage_class")
        }
        return unsafe Native(c)
    }
}

package struct ColdCredentials: Message {
    /// At most 1 KiB.
    package var accessKey: String
    /// At most 1 KiB.
    package var secret: String

    package init(accessKey: String, secret: String) {
        self.accessKey = accessKey
        self.secret = secret
    }

    package static let layout = unsafe Layout(cairn__cold_credentials__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ColdCredentials.self)
        accessKey = unsafe try readText(
            c.pointee.access_key, max: 1024, "ColdCredentials.access_key")
        secret = unsafe try readText(c.pointee.secret, max: 1024, "ColdCredentials.secret")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cold_credentials__init, for: "ColdCredentials")
        unsafe c.pointee.access_key = try arena.text(
            accessKey, max: 1024, "ColdCredentials.access_key")
        unsafe c.pointee.secret = try arena.text(secret, max: 1024, "ColdCredentials.secret")
        return unsafe Native(c)
    }
}

package struct ColdSecrets: Message {
    /// Encrypts the objects and their names. Exactly 32 bytes.
    package var key: FixedBytes<32>
    package var credentials: ColdCredentials

    package init(key: FixedBytes<32>, credentials: ColdCredentials) {
        self.key = key
        self.credentials = credentials
    }

    package static let layout = unsafe Layout(cairn__cold_secrets__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ColdSecrets.self)
        key = unsafe try readFixedBytes(c.pointee.key, "ColdSecrets.key")
        credentials = unsafe try ColdCredentials(Native(c.pointee.credentials))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cold_secrets__init, for: "ColdSecrets")
        unsafe c.pointee.key = try arena.bytes(key, "ColdSecrets.key")
        unsafe c.pointee.credentials = try credentials.fill(arena).bound(
            to: Cairn__ColdCredentials.self)
        return unsafe Native(c)
    }
}

package struct ColdStoreRow: Message {
    /// The placement epoch with which the store was added.
    package var number: UInt64
    package var location: ColdLocation
    /// Absent in answers, unless the cluster itself asks for it.
    package var secrets: ColdSecrets?
    /// Whether all chunks are returning to the disks.
    package var isRemoving: Bool
    /// The loss that stops moves to the store. At most 512 bytes.
    package var loss: String?
    /// The last verification that was requested.
    package var verification: ColdVerification?
    /// The folder below the location that has all objects. At most 128 bytes.
    package var folder: String

    package init(
        number: UInt64, location: ColdLocation, secrets: ColdSecrets? = nil, isRemoving: Bool,
        loss: String? = nil, verification: ColdVerification? = nil, folder: String
    ) {
        self.number = number
        self.location = location
        self.secrets = secrets
        self.isRemoving = isRemoving
        self.loss = loss
        self.verification = verification
        self.folder = folder
    }

    package static let layout = unsafe Layout(cairn__cold_store_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ColdStoreRow.self)
        number = unsafe c.pointee.number
        location = unsafe try ColdLocation(Native(c.pointee.location))
        secrets = unsafe try c.pointee.secrets != nil ? ColdSecrets(Native(c.pointee.secrets)) : nil
        isRemoving = unsafe c.pointee.is_removing != 0
        loss =
            unsafe try c.pointee.loss != nil
            ? readText(c.pointee.loss, max: 512, "ColdStoreRow.loss") : nil
        verification =
            unsafe try c.pointee.verification != nil
            ? ColdVerification(Native(c.pointee.verification)) : nil
        folder = unsafe try readText(c.pointee.folder, max: 128, "ColdStoreRow.folder")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cold_store_row__init, for: "ColdStoreRow")
        unsafe c.pointee.number = number
        unsafe c.pointee.location = try location.fill(arena).bound(to: Cairn__ColdLocation.self)
        if let secrets {
            unsafe c.pointee.secrets = try secrets.fill(arena).bound(to: Cairn__ColdSecrets.self)
        }
        unsafe c.pointee.is_removing = isRemoving ? 1 : 0
        if let loss {
            unsafe c.pointee.loss = try arena.text(loss, max: 512, "ColdStoreRow.loss")
        }
        if let verification {
            unsafe c.pointee.verification = try verification.fill(arena).bound(
                to: Cairn__ColdVerification.self)
        }
        unsafe c.pointee.folder = try arena.text(folder, max: 128, "ColdStoreRow.folder")
        return unsafe Native(c)
    }
}

package struct ColdVerification: Message {
    package var number: UInt64
    /// The percentage of the objects that are downloaded.
    package var percent: UInt32
    /// The results so far, all of one epoch. At most 1000 items.
    package var verdicts: [ColdVerdict]
    package var finished: UInt64?

    package init(
        number: UInt64, percent: UInt32, verdicts: [ColdVerdict] = [], finished: UInt64? = nil
    ) {
        self.number = number
        self.percent = percent
        self.verdicts = verdicts
        self.finished = finished
    }

    package static let layout = unsafe Layout(cairn__cold_verification__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ColdVerification.self)
        number = unsafe c.pointee.number
        percent = unsafe c.pointee.percent
        verdicts = unsafe try readList(
            c.pointee.verdicts, count: c.pointee.n_verdicts, max: 1000, "ColdVerification.verdicts"
        ) { item throws(SchemaError) in unsafe try ColdVerdict(Native(item)) }
        finished = unsafe c.pointee.has_finished != 0 ? c.pointee.finished : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cold_verification__init, for: "ColdVerification")
        unsafe c.pointee.number = number
        unsafe c.pointee.percent = percent
        unsafe (c.pointee.verdicts, c.pointee.n_verdicts) = try arena.list(
            verdicts, max: 1000, "ColdVerification.verdicts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ColdVerdict.self)
        }
        if let finished {
            unsafe c.pointee.has_finished = 1
            unsafe c.pointee.finished = finished
        }
        return unsafe Native(c)
    }
}

/// The result of a verification in the partitions that one node collects.
package struct ColdVerdict: Message {
    package var verification: UInt64
    package var node: UInt64
    package var epoch: UInt64
    package var objectCount: UInt64
    package var readCount: UInt64
    /// Damaged objects that were deleted, because their chunks could be read elsewhere.
    package var repairedCount: UInt64
    /// Chunks that files need and no tier has.
    package var lostCount: UInt64

    package init(
        verification: UInt64, node: UInt64, epoch: UInt64, objectCount: UInt64, readCount: UInt64,
        repairedCount: UInt64, lostCount: UInt64
    ) {
        self.verification = verification
        self.node = node
        self.epoch = epoch
        self.objectCount = objectCount
        self.readCount = readCount
        self.repairedCount = repairedCount
        self.lostCount = lostCount
    }

    package static let layout = unsafe Layout(cairn__cold_verdict__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ColdVerdict.self)
        verification = unsafe c.pointee.verification
        node = unsafe c.pointee.node
        epoch = unsafe c.pointee.epoch
        objectCount = unsafe c.pointee.object_count
        readCount = unsafe c.pointee.read_count
        repairedCount = unsafe c.pointee.repaired_count
        lostCount = unsafe c.pointee.lost_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cold_verdict__init, for: "ColdVerdict")
        unsafe c.pointee.verification = verification
        unsafe c.pointee.node = node
        unsafe c.pointee.epoch = epoch
        unsafe c.pointee.object_count = objectCount
        unsafe c.pointee.read_count = readCount
        unsafe c.pointee.repaired_count = repairedCount
        unsafe c.pointee.lost_count = lostCount
        return unsafe Native(c)
    }
}

package enum ChangeColdStoreStep: Equatable, Sendable {
    case add(AddColdStore)
    case credentials(ColdCredentials)
    case remove(RemoveColdStore)
    case forget(ForgetColdStore)
    case loss(NoteColdLoss)
    case verify(VerifyColdStore)
    case verdict(ColdVerdict)
}

package struct ChangeColdStore: Message {
    /// The store's number. Adding a store ignores it.
    package var number: UInt64
    /// Absent for the default region.
    package var region: UInt32?
    package var step: ChangeColdStoreStep

    package init(number: UInt64, region: UInt32? = nil, step: ChangeColdStoreStep) {
        self.number = number
        self.region = region
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__change_cold_store__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeColdStore.self)
        number = unsafe c.pointee.number
        region = unsafe c.pointee.has_region != 0 ? c.pointee.region : nil
        switch unsafe c.pointee.step_case.rawValue {
        case 2:
            step = unsafe try .add(AddColdStore(Native(c.pointee.add)))
        case 3:
            step = unsafe try .credentials(ColdCredentials(Native(c.pointee.credentials)))
        case 4:
            step = unsafe try .remove(RemoveColdStore(Native(c.pointee.remove)))
        case 5:
            step = unsafe try .forget(ForgetColdStore(Native(c.pointee.forget)))
        case 6:
            step = unsafe try .loss(NoteColdLoss(Native(c.pointee.loss)))
        case 7:
            step = unsafe try .verify(VerifyColdStore(Native(c.pointee.verify)))
        case 8:
            step = unsafe try .verdict(ColdVerdict(Native(c.pointee.verdict)))
        default: throw .missing(field: "ChangeColdStore.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_cold_store__init, for: "ChangeColdStore")
        unsafe c.pointee.number = number
        if let region {
            unsafe c.pointee.has_region = 1
            unsafe c.pointee.region = region
        }
        switch step {
        case .add(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.add = try value.fill(arena).bound(to: Cairn__AddColdStore.self)
        case .credentials(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.credentials = try value.fill(arena).bound(
                to: Cairn__ColdCredentials.self)
        case .remove(let value):
            unsafe c.pointee.step_case = .init(rawValue: 4)
            unsafe c.pointee.remove = try value.fill(arena).bound(to: Cairn__RemoveColdStore.self)
        case .forget(let value):
            unsafe c.pointee.step_case = .init(rawValue: 5)
            unsafe c.pointee.forget = try value.fill(arena).bound(to: Cairn__ForgetColdStore.self)
        case .loss(let value):
            unsafe c.pointee.step_case = .init(rawValue: 6)
            unsafe c.pointee.loss = try value.fill(arena).bound(to: Cairn__NoteColdLoss.self)
        case .verify(let value):
            unsafe c.pointee.step_case = .init(rawValue: 7)
            unsafe c.pointee.verify = try value.fill(arena).bound(to: Cairn__VerifyColdStore.self)
        case .verdict(let value):
            unsafe c.pointee.step_case = .init(rawValue: 8)
            unsafe c.pointee.verdict = try value.fill(arena).bound(to: Cairn__ColdVerdict.self)
        }
        return unsafe Native(c)
    }
}

package struct AddColdStore: Message {
    package var location: ColdLocation
    package var secrets: ColdSecrets
    /// At most 128 bytes.
    package var folder: String

    package init(location: ColdLocation, secrets: ColdSecrets, folder: String) {
        self.location = location
        self.secrets = secrets
        self.folder = folder
    }

    package static let layout = unsafe Layout(cairn__add_cold_store__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddColdStore.self)
        location = unsafe try ColdLocation(Native(c.pointee.location))
        secrets = unsafe try ColdSecrets(Native(c.pointee.secrets))
        folder = unsafe try readText(c.pointee.folder, max: 128, "AddColdStore.folder")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_cold_store__init, for: "AddColdStore")
        unsafe c.pointee.location = try location.fill(arena).bound(to: Cairn__ColdLocation.self)
        unsafe c.pointee.secrets = try secrets.fill(arena).bound(to: Cairn__ColdSecrets.self)
        unsafe c.pointee.folder = try arena.text(folder, max: 128, "AddColdStore.folder")
        return unsafe Native(c)
    }
}

package struct RemoveColdStore: Message {
    package var isCancelled: Bool

    package init(isCancelled: Bool) {
        self.isCancelled = isCancelled
    }

    package static let layout = unsafe Layout(cairn__remove_cold_store__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RemoveColdStore.self)
        isCancelled = unsafe c.pointee.is_cancelled != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__remove_cold_store__init, for: "RemoveColdStore")
        unsafe c.pointee.is_cancelled = isCancelled ? 1 : 0
        return unsafe Native(c)
    }
}

package struct ForgetColdStore: Message {
    /// The epoch that all holders knew before the store was found empty. Absent if an operator gives
    /// up the objects.
    package var epoch: UInt64?

    package init(epoch: UInt64? = nil) {
        self.epoch = epoch
    }

    package static let layout = unsafe Layout(cairn__forget_cold_store__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ForgetColdStore.self)
        epoch = unsafe c.pointee.has_epoch != 0 ? c.pointee.epoch : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__forget_cold_store__init, for: "ForgetColdStore")
        if let epoch {
            unsafe c.pointee.has_epoch = 1
            unsafe c.pointee.epoch = epoch
        }
        return unsafe Native(c)
    }
}

package struct NoteColdLoss: Message {
    /// At most 512 bytes.
    package var text: String

    package init(text: String) {
        self.text = text
    }

    package static let layout = unsafe Layout(cairn__note_cold_loss__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NoteColdLoss.self)
        text = unsafe try readText(c.pointee.text, max: 512, "NoteColdLoss.text")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__note_cold_loss__init, for: "NoteColdLoss")
        unsafe c.pointee.text = try arena.text(text, max: 512, "NoteColdLoss.text")
        return unsafe Native(c)
    }
}

package struct VerifyColdStore: Message {
    package var percent: UInt32

    package init(percent: UInt32) {
        self.percent = percent
    }

    package static let layout = unsafe Layout(cairn__verify_cold_store__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VerifyColdStore.self)
        percent = unsafe c.pointee.percent
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__verify_cold_store__init, for: "VerifyColdStore")
        unsafe c.pointee.percent = percent
        return unsafe Native(c)
    }
}

/// What one node knows about the cold store.
package struct ColdReport: Message {
    package var number: UInt64
    /// Why requests to the store fail. At most 1 KiB.
    package var failure: String?
    /// The time of a request in the last successful probe.
    package var milliseconds: UInt64?
    /// The size in the bucket of the objects that this node collects, and how many of them are
    /// garbage. Absent until the node has counted them.
    package var storedByteCount: UInt64?
    package var garbageCount: UInt64?
    /// Why the store's removal or verification doesn't finish. At most 1 KiB.
    package var obstacle: String?

    package init(
        number: UInt64, failure: String? = nil, milliseconds: UInt64? = nil,
        storedByteCount: UInt64? = nil, garbageCount: UInt64? = nil, obstacle: String? = nil
    ) {
        self.number = number
        self.failure = failure
        self.milliseconds = milliseconds
        self.storedByteCount = storedByteCount
        self.garbageCount = garbageCount
        self.obstacle = obstacle
    }

    package static let layout = unsafe Layout(cairn__cold_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ColdReport.self)
        number = unsafe c.pointee.number
        failure =
            unsafe try c.pointee.failure != nil
            ? readText(c.pointee.failure, max: 1024, "ColdReport.failure") : nil
        milliseconds = unsafe c.pointee.has_milliseconds != 0 ? c.pointee.milliseconds : nil
        storedByteCount =
            unsafe c.pointee.has_stored_byte_count != 0 ? c.pointee.stored_byte_count : nil
        garbageCount = unsafe c.pointee.has_garbage_count != 0 ? c.pointee.garbage_count : nil
        obstacle =
            unsafe try c.pointee.obstacle != nil
            ? readText(c.pointee.obstacle, max: 1024, "ColdReport.obstacle") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cold_report__init, for: "ColdReport")
        unsafe c.pointee.number = number
        if let failure {
            unsafe c.pointee.failure = try arena.text(failure, max: 1024, "ColdReport.failure")
        }
        if let milliseconds {
            unsafe c.pointee.has_milliseconds = 1
            unsafe c.pointee.milliseconds = milliseconds
        }
        if let storedByteCount {
            unsafe c.pointee.has_stored_byte_count = 1
            unsafe c.pointee.stored_byte_count = storedByteCount
        }
        if let garbageCount {
            unsafe c.pointee.has_garbage_count = 1
            unsafe c.pointee.garbage_count = garbageCount
        }
        if let obstacle {
            unsafe c.pointee.obstacle = try arena.text(obstacle, max: 1024, "ColdReport.obstacle")
        }
        return unsafe Native(c)
    }
}
