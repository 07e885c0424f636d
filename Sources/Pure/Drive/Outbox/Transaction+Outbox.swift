internal import KeyValue
internal import Schema

// Deliveries between drives, which may be in different shards: an item was shared with the owner of
// the other drive, or isn't shared any more. Access never depends on them. Groups and domains have
// a drive only for these lists, and that drive is never created.
//
// 1. The command that causes a delivery writes it, under the next sequence of the two drives. It
//    stays until it is cleared.
// 2. The other drive takes each sequence once, and only after the one before it. The leader of the
//    source's shard delivers first and clears then, and may repeat both.
// 3. A drive takes deliveries for its owner and skips those for others.
// 4. Deliveries may arrive before the other drive is created. They are still accepted in order, and
//    the last one about each item is kept for the future owner.
// 5. While `deliveryCountMax` deliveries wait, grants are refused; revoking never is.
//
// A shard that was recovered from a lost quorum may continue from an earlier state
// (`ReplicaHost+Recovery`). A source that went back uses the same sequences again for other
// deliveries. A target that went back waits for deliveries that were cleared. Therefore:
//
// 6. A sequence is unique only within its series, which is one shard in one epoch. A recovery
//    begins a new epoch, and a move leads to another shard.
// 7. A delivery of another series, or one that comes too early, is refused with the target's
//    position. The source's leader rereads the pending deliveries and names that position; the
//    delivery is taken if the target is still there. No shard has to know which deliveries were
//    lost, or which series is newer.
// 8. Deliveries that a recovery lost aren't repeated. The other drive's list may lack a shared
//    item, or show one that isn't shared any more, until it is granted or revoked again.
extension Transaction {
    func tell(
        _ other: UInt64, of item: UInt64, _ shared: SharedRow?, _ principal: Principal?
    ) throws(Failure) {
        let count = drive.deliveryCount ?? 0
        guard shared == nil || count < limits.deliveryCountMax else {
            throw refusal(.outboxFull, limit: limits.deliveryCountMax)
        }
        try send(DeliveryRow(item: item, shared: shared, principal: principal), to: other)
    }

    func send(_ delivery: DeliveryRow, to other: UInt64) throws(Failure) {
        let sequence = try counter(keys.outgoing(other)) + 1
        try putCounter(sequence, at: keys.outgoing(other))
        drive.deliveryCount = (drive.deliveryCount ?? 0) + 1
        try put(delivery, at: keys.delivery(other, sequence))
    }

    func deliver(_ delivery: DeliverToDrive) throws(Failure) {
        let key = keys.incoming(delivery.source)
        let last = try place(at: key)
        let next = DeliveryPlace(series: delivery.series, sequence: delivery.sequence)
        let isSameSeries = next.series == last.series
        if isSameSeries, next.sequence <= last.sequence { return }
        let isNext = next.sequence &- 1 == last.sequence && (isSameSeries || last.sequence == 0)
        guard isNext || delivery.after == last else {
            // Invariant 7: the refusal tells the sender which delivery this drive accepted last.
            throw refusal(.deliveryGap, value: last.series, limit: last.sequence)
        }
        try put(next, at: key)
        if drive.isCreated {
            guard try makeSpace(for: delivery, in: .shared, limits.sharedCountPerDriveMax) else {
                return
            }
            try take(delivery.delivery, from: delivery.source)
        } else {
            guard try makeSpace(for: delivery, in: .early, limits.sharedCountPerDriveMax / 2) else {
                return
            }
            try keep(delivery.delivery, from: delivery.source)
        }
    }

    /// Returns false if the sender's part of the list stays full. The share can still be opened.
    private func makeSpace(for delivery: DeliverToDrive, in table: DriveKeys.Table, _ countMax: Int)
        throws(Failure) -> Bool
    {
        guard let shared = delivery.delivery.shared, shared.isTeam != true else { return true }
        var item: [UInt8] = []
        item.append(ordered: delivery.delivery.item)
        let prefix = keys.table(table) + [UInt8](fixed: delivery.source)
        let listed = try rows(behind: prefix, countMax: countMax)
        if listed.count < countMax || listed.contains(where: { $0.key == item }) { return true }
        // The sender has reached its limit. Replace one of its expired shares, if there is one.
        for pair in listed {
            let key = prefix + pair.key
            let old: SharedRow? =
                try drive.isCreated
                ? decode(SharedRow.self, pair.value, at: key)
                : decode(DeliveryRow.self, pair.value, at: key).shared
            guard isOver(old?.expires) else { continue }
            try remove(key)
            if drive.isCreated {
                drive.sharedCount = drive.sharedCount.flatMap { $0 > 1 ? $0 - 1 : nil }
            }
            return true
        }
        return false
    }

    private func take(_ delivery: DeliveryRow, from source: UInt64) throws(Failure) {
        // The sharer chooses the drive to notify, and may be wrong or lie.
        guard delivery.principal == .user(drive.owner) else { return }
        // A user who has become a team may still have grants elsewhere. They aren't the team's.
        guard drive.team == nil else { return }
        if let notice = delivery.notice {
            guard drive.deleted == nil else { return }
            if notice.kind == .commented, try isBlocked(notice.user ?? 0) { return }
            try notify(notice)
            return
        }
        let key = keys.shared(source, delivery.item)
        let wasThere = try bytes(at: key) != nil
        var count = drive.sharedCount ?? 0
        if let shared = delivery.shared {
            // Past the limit, the item is left out of the "shared with me" list, but it can still
            // be opened.
            guard wasThere || count < limits.sharedCountMax else { return }
            try put(shared, at: key)
            if !wasThere { count += 1 }
            if !wasThere, try shared.isTeam == true ? true : !isBlocked(shared.grantedBy) {
                try notify(
                    NoticeRow(
                        kind: .shared, time: time, user: shared.grantedBy, drive: source,
                        item: delivery.item, name: shared.name))
            }
        } else if wasThere {
            try remove(key)
            count -= 1
        }
        drive.sharedCount = count == 0 ? nil : count
    }

    /// Stores a sharing message for a drive that isn't created yet (invariant 4).
    private func keep(_ delivery: DeliveryRow, from source: UInt64) throws(Failure) {
        let key = keys.early(source, delivery.item)
        let wasThere = try bytes(at: key) != nil
        guard delivery.shared != nil || delivery.notice != nil else {
            if wasThere { try remove(key) }
            return
        }
        if !wasThere {
            let early = try early()
            let over = early.filter { isOver($0.delivery.shared?.expires) }
            guard early.count - over.count < limits.earlyCountMax else { return }
            // Remove messages about expired shares here. That otherwise happens when the drive is
            // created, and a user group's drive never is.
            for (source, delivery) in over where early.count >= limits.earlyCountMax {
                try remove(keys.early(source, delivery.item))
            }
        }
        try put(delivery, at: key)
    }

    func acceptEarlyDeliveries() throws(Failure) {
        for (source, delivery) in try early() {
            try take(delivery, from: source)
            try remove(keys.early(source, delivery.item))
        }
    }

    func early() throws(Failure) -> [(source: UInt64, delivery: DeliveryRow)] {
        let prefix = keys.table(.early)
        var found: [(UInt64, DeliveryRow)] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let source = reader.fixed() else {
                throw damaged("what was shared early", prefix + rest)
            }
            found.append((source, try decode(DeliveryRow.self, value, at: prefix + rest)))
            return true
        }
        return found
    }

    /// Removes the oldest pending message for a target drive from the outbox. Removing a later one
    /// is refused, because the oldest would then never arrive.
    func clear(_ clear: ClearDelivery) throws(Failure) {
        var first: [UInt8]?
        try scan(keys.deliveries(to: clear.target)) { (rest, _) throws(Failure) in
            first = keys.deliveries(to: clear.target) + rest
            return false
        }
        let key = keys.delivery(clear.target, clear.sequence)
        guard first == key else { return }
        try remove(key)
        let count = drive.deliveryCount ?? 0
        drive.deliveryCount = count > 1 ? count - 1 : nil
    }

    /// The items that are shared with the owner, or with the actor if the drive isn't created yet.
    func shared(_ query: SharedQuery) throws(Failure) -> SharedAnswer {
        guard isOwningAccount || !drive.isCreated else { throw refusal(.noDrive) }
        if query.wantsMarks == true { return try shareMarks(after: query.cursor) }
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let prefix = keys.table(drive.isCreated ? .shared : .early)
        var answer = SharedAnswer()
        var (seenCount, last) = (0, [] as [UInt8])
        try scan(prefix, after: query.cursor?[...]) { (rest, value) throws(Failure) in
            guard seenCount < countMax else {
                answer.cursor = last
                return false
            }
            var reader = KeyReader(rest)
            guard let source = reader.fixed(), let item = reader.ordered() else {
                throw damaged("what is shared", prefix + rest)
            }
            seenCount += 1
            last = Array(rest)
            if let shared = try shared(value, at: prefix + rest), !isOver(shared.expires) {
                answer.items.append(SharedItem(drive: source, item: item, shared: shared))
            }
            return true
        }
        return answer
    }

    private func shared(_ value: [UInt8], at key: [UInt8]) throws(Failure) -> SharedRow? {
        if drive.isCreated { return try decode(SharedRow.self, value, at: key) }
        let early = try decode(DeliveryRow.self, value, at: key)
        return early.principal.map(isActor) == true ? early.shared : nil
    }

    private func place(at key: [UInt8]) throws(Failure) -> DeliveryPlace {
        guard let bytes = try bytes(at: key) else { return DeliveryPlace(series: 0, sequence: 0) }
        var reader = KeyReader(bytes[...])
        guard let series = reader.fixed(), let sequence = reader.ordered() else {
            throw damaged("the place of a delivery", key)
        }
        return DeliveryPlace(series: series, sequence: sequence)
    }

    private func put(_ place: DeliveryPlace, at key: [UInt8]) throws(Failure) {
        var bytes: [UInt8] = []
        bytes.append(fixed: place.series)
        bytes.append(ordered: place.sequence)
        try put(bytes: bytes, at: key)
    }

    func counter(_ key: [UInt8]) throws(Failure) -> UInt64 {
        guard let bytes = try bytes(at: key) else { return 0 }
        var reader = KeyReader(bytes[...])
        guard let count = reader.ordered() else { throw damaged("a sequence", key) }
        return count
    }

    func putCounter(_ count: UInt64, at key: [UInt8]) throws(Failure) {
        var bytes: [UInt8] = []
        bytes.append(ordered: count)
        try put(bytes: bytes, at: key)
    }
}
