// This member's writes, the messages that wait until they are durable, and the disk's health.
extension Replica {
    mutating func write(
        base: LogBase? = nil, truncateFrom: LogIndex? = nil, entries: Entries = [],
        _ effects: inout Effects
    ) {
        writeLast = writeLast.next
        var write = Write(
            number: writeLast, base: base, truncateFrom: truncateFrom, entries: entries)
        if owesBase {
            owesBase = false
            if write.base == nil {
                write.base = log.base
                write.truncateFrom = log.base.index + 1
            }
        }
        if hardStateChanged {
            hardStateChanged = false
            hardStateWrite = writeLast
        }
        // Every write includes the hard state: it costs little, and keeps the commit hint fresh.
        write.hardState = HardState(term: term, vote: vote, commit: commit)
        log.wrote(writeLast, atTick: now)
        effects.writes.append(write)
    }

    mutating func writeHardState(_ effects: inout Effects) {
        if hardStateChanged { write(&effects) }
    }

    var isHardStateDurable: Bool { !hardStateChanged && hardStateWrite <= writePromised }

    /// Sends the message as soon as the current term and vote are durable.
    mutating func sendWhenDurable(
        _ body: Message.Body, to other: NodeID, _ effects: inout Effects
    ) {
        let message = message(body, to: other)
        if isHardStateDurable && other != id { return effects.messages.append(message) }
        writeHardState(&effects)
        // Only votes wait here, and only the latest one to each member matters. This bounds the
        // queue when many requests arrive while the disk is stalled.
        held.removeAll { $0.message.to == other }
        held.append(HeldMessage(after: hardStateWrite, message: message))
    }

    mutating func persisted(_ number: WriteSequenceNumber, _ effects: inout Effects) {
        guard number <= writeLast else {
            return fail("write \(number) is said to be durable, and \(writeLast) is the latest")
        }
        guard number > writePersisted else { return }
        writePersisted = number
        // A completed write shows that the disk works, just as a probe does.
        disk.probeAgeTicks = 0
        if log.persisted(through: number) && role == .follower { owesAcknowledgement = true }
        promised(number, &effects)
    }

    mutating func promised(_ number: WriteSequenceNumber, _ effects: inout Effects) {
        guard number <= writeLast else {
            return fail("write \(number) is said to be promised, and \(writeLast) is the latest")
        }
        guard number > writePromised else { return }
        writePromised = number
        while let first = held.first, first.after <= number {
            held.removeFirst()
            // A vote from an older term is useless.
            guard first.message.term == term else { continue }
            if first.message.to != id {
                effects.messages.append(first.message)
            } else if case .voteAnswer(let own) = first.message.body {
                count(own, of: first.message, &effects)
            }
        }
        leadAsAppointed(&effects)
    }

    /// Ticks for which the disk has not answered.
    private var silentDiskTicks: Int {
        max(disk.probeAgeTicks, log.oldestOutstandingTick.map { now - $0 } ?? 0)
    }

    /// The disk stall time that is reported to other members. A disk that is full or had a recent
    /// fault counts as stalled.
    var diskStallTicks: Int {
        disk.takesWrites && !disk.isOnProbation
            ? silentDiskTicks : max(silentDiskTicks, settings.diskStallTicks)
    }

    /// Whether the disk has stalled. Such a member can't lead, even if the group then briefly has
    /// no leader. A full disk doesn't count, because it still serves reads.
    var isDiskStalled: Bool {
        disk.takesWrites && silentDiskTicks >= settings.diskStallTicks
    }

    /// Whether the disk takes writes, according to the last `Input.disk`.
    package var takesWrites: Bool { disk.takesWrites }

    /// Whether the disk is healthy enough to lead. If not, other members are preferred.
    var isDiskFit: Bool { diskStallTicks < settings.diskStallTicks }
}
