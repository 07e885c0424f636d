// Made from consensus.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// The current and recent health of a node's disk.
package enum DiskState: UInt32, CaseIterable, Sendable {
    case well = 1
    /// The disk stalls.
    case slow = 2
    /// The disk is out of space.
    case full = 3
    /// A read returned different data than was written.
    case damaged = 4
}

/// The kind is stored with each entry, so its values must never be renumbered.
package enum LogEntryKind: UInt32, CaseIterable, Sendable {
    /// A new leader's first entry: it lets older terms' entries commit.
    case empty = 1
    case command = 2
    case membership = 3
    /// A command whose payload is withheld, because the receiver is a witness.
    case withheld = 4
}

package enum ProposalRefusal: UInt32, CaseIterable, Sendable {
    case notLeader = 1
    case transferring = 2
    case overloaded = 3
    case tooLarge = 4
    case tooManyForwarded = 5
    case diskFull = 6
    case emptyBatch = 7
    case leaderTooNew = 8
}

/// Why a node has no replica of a group. It is stored with the group permanently.
package enum GroupAbsence: UInt32, CaseIterable, Sendable {
    /// The replica was removed. The group's number must not be used for another group.
    case removed = 1
    /// The replica is being discarded, to be rebuilt from scratch.
    case rebuilt = 2
}

/// All Raft messages that one node has queued for another since it last sent any. The heartbeats of
/// many groups therefore cost one network message.
package struct Round: Message {
    /// At most 65536 items.
    package var messages: [GroupMessage]
    /// How many groups the sender leads.
    package var leaderCount: UInt32?
    /// The state of the sender's disk. Absent if the disk is healthy.
    package var disk: DiskState?
    /// The sequence number of the last durable batch in the sender's journal.
    package var sequence: UInt64?

    package init(
        messages: [GroupMessage] = [], leaderCount: UInt32? = nil, disk: DiskState? = nil,
        sequence: UInt64? = nil
    ) {
        self.messages = messages
        self.leaderCount = leaderCount
        self.disk = disk
        self.sequence = sequence
    }

    package static let layout = unsafe Layout(cairn__round__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Round.self)
        messages = unsafe try readList(
            c.pointee.messages, count: c.pointee.n_messages, max: 65536, "Round.messages"
        ) { item throws(SchemaError) in unsafe try GroupMessage(Native(item)) }
        leaderCount = unsafe c.pointee.has_leader_count != 0 ? c.pointee.leader_count : nil
        disk =
            unsafe try c.pointee.has_disk != 0
            ? readValue(c.pointee.disk.rawValue, "Round.disk") : nil
        sequence = unsafe c.pointee.has_sequence != 0 ? c.pointee.sequence : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__round__init, for: "Round")
        unsafe (c.pointee.messages, c.pointee.n_messages) = try arena.list(
            messages, max: 65536, "Round.messages"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__GroupMessage.self)
        }
        if let leaderCount {
            unsafe c.pointee.has_leader_count = 1
            unsafe c.pointee.leader_count = leaderCount
        }
        if let disk {
            unsafe c.pointee.has_disk = 1
            unsafe c.pointee.disk = Cairn__DiskState(rawValue: disk.rawValue)
        }
        if let sequence {
            unsafe c.pointee.has_sequence = 1
            unsafe c.pointee.sequence = sequence
        }
        return unsafe Native(c)
    }
}

/// A request for a group that has no replica on the sender, but may have one on the receiver.
package struct RelayRequest: Message {
    package var ticket: UInt64
    package var group: UInt64
    /// Whether the request is a read. If not, its body is an operation that is safe to repeat.
    package var isQuery: Bool
    /// At most 2 MiB.
    package var body: [UInt8]
    /// A time, by the Raft groups' clocks, by which the write that caused this request had been
    /// applied. The operation is not applied at an earlier time.
    package var after: UInt64?

    package init(ticket: UInt64, group: UInt64, isQuery: Bool, body: [UInt8], after: UInt64? = nil)
    {
        self.ticket = ticket
        self.group = group
        self.isQuery = isQuery
        self.body = body
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__relay_request__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RelayRequest.self)
        ticket = unsafe c.pointee.ticket
        group = unsafe c.pointee.group
        isQuery = unsafe c.pointee.is_query != 0
        body = unsafe try readBytes(c.pointee.body, max: 2097152, "RelayRequest.body")
        after = unsafe c.pointee.has_after != 0 ? c.pointee.after : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__relay_request__init, for: "RelayRequest")
        unsafe c.pointee.ticket = ticket
        unsafe c.pointee.group = group
        unsafe c.pointee.is_query = isQuery ? 1 : 0
        unsafe c.pointee.body = try arena.bytes(body, max: 2097152, "RelayRequest.body")
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = after
        }
        return unsafe Native(c)
    }
}

package struct RelayResponse: Message {
    package var ticket: UInt64
    /// Absent if the request failed or its outcome is unknown. At most 2 MiB.
    package var answer: [UInt8]?
    /// A time, by the Raft group's clock, by which all writes that the answer reflects had been
    /// applied.
    package var time: UInt64?

    package init(ticket: UInt64, answer: [UInt8]? = nil, time: UInt64? = nil) {
        self.ticket = ticket
        self.answer = answer
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__relay_response__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RelayResponse.self)
        ticket = unsafe c.pointee.ticket
        answer =
            unsafe try c.pointee.has_answer != 0
            ? readBytes(c.pointee.answer, max: 2097152, "RelayResponse.answer") : nil
        time = unsafe c.pointee.has_time != 0 ? c.pointee.time : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__relay_response__init, for: "RelayResponse")
        unsafe c.pointee.ticket = ticket
        if let answer {
            unsafe c.pointee.has_answer = 1
            unsafe c.pointee.answer = try arena.bytes(answer, max: 2097152, "RelayResponse.answer")
        }
        if let time {
            unsafe c.pointee.has_time = 1
            unsafe c.pointee.time = time
        }
        return unsafe Native(c)
    }
}

/// A change notification from a group's leader to nodes that don't vote in the group, whose clients
/// may be waiting for changes.
package struct ChangeNotification: Message {
    /// The ids of the changed items, 8 bytes each, big-endian. Absent if any item may have changed. At
    /// most 32 KiB.
    package var changed: [UInt8]?

    package init(changed: [UInt8]? = nil) {
        self.changed = changed
    }

    package static let layout = unsafe Layout(cairn__change_notification__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeNotification.self)
        changed =
            unsafe try c.pointee.has_changed != 0
            ? readBytes(c.pointee.changed, max: 32768, "ChangeNotification.changed") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_notification__init, for: "ChangeNotification")
        if let changed {
            unsafe c.pointee.has_changed = 1
            unsafe c.pointee.changed = try arena.bytes(
                changed, max: 32768, "ChangeNotification.changed")
        }
        return unsafe Native(c)
    }
}

package enum GroupMessageBody: Equatable, Sendable {
    case voteRequest(VoteRequest)
    case voteAnswer(VoteAnswer)
    case append(Append)
    case heartbeat(Heartbeat)
    case acknowledgement(Acknowledgement)
    case snapshotOffer(SnapshotOffer)
    case snapshotPull(SnapshotPull)
    case snapshotPiece(SnapshotPiece)
    case snapshotMiss(SnapshotMiss)
    case campaignNow(CampaignNow)
    case readRequest(ReadRequest)
    case readAnswer(ReadAnswer)
    case proposal(Proposal)
    case proposalAnswer(ProposalAnswer)
    case digestReport(DigestReport)
}

/// A message between two members of one group. Sender and receiver are the two nodes of the
/// connection.
package struct GroupMessage: Message {
    package var group: UInt64
    /// The incarnation of the sender's store: an ID that changes when the store's data is lost.
    package var incarnation: UInt64
    /// The sender's current term, whatever the message is about.
    package var term: UInt64
    package var body: GroupMessageBody

    package init(group: UInt64, incarnation: UInt64, term: UInt64, body: GroupMessageBody) {
        self.group = group
        self.incarnation = incarnation
        self.term = term
        self.body = body
    }

    package static let layout = unsafe Layout(cairn__group_message__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupMessage.self)
        group = unsafe c.pointee.group
        incarnation = unsafe c.pointee.incarnation
        term = unsafe c.pointee.term
        switch unsafe c.pointee.body_case.rawValue {
        case 4:
            body = unsafe try .voteRequest(VoteRequest(Native(c.pointee.vote_request)))
        case 5:
            body = unsafe try .voteAnswer(VoteAnswer(Native(c.pointee.vote_answer)))
        case 6:
            body = unsafe try .append(Append(Native(c.pointee.append)))
        case 7:
            body = unsafe try .heartbeat(Heartbeat(Native(c.pointee.heartbeat)))
        case 8:
            body = unsafe try .acknowledgement(Acknowledgement(Native(c.pointee.acknowledgement)))
        case 9:
            body = unsafe try .snapshotOffer(SnapshotOffer(Native(c.pointee.snapshot_offer)))
        case 10:
            body = unsafe try .snapshotPull(SnapshotPull(Native(c.pointee.snapshot_pull)))
        case 11:
            body = unsafe try .snapshotPiece(SnapshotPiece(Native(c.pointee.snapshot_piece)))
        case 12:
            body = unsafe try .snapshotMiss(SnapshotMiss(Native(c.pointee.snapshot_miss)))
        case 13:
            body = unsafe try .campaignNow(CampaignNow(Native(c.pointee.campaign_now)))
        case 14:
            body = unsafe try .readRequest(ReadRequest(Native(c.pointee.read_request)))
        case 15:
            body = unsafe try .readAnswer(ReadAnswer(Native(c.pointee.read_answer)))
        case 16:
            body = unsafe try .proposal(Proposal(Native(c.pointee.proposal)))
        case 17:
            body = unsafe try .proposalAnswer(ProposalAnswer(Native(c.pointee.proposal_answer)))
        case 18:
            body = unsafe try .digestReport(DigestReport(Native(c.pointee.digest_report)))
        default: throw .missing(field: "GroupMessage.body")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__group_message__init, for: "GroupMessage")
        unsafe c.pointee.group = group
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.term = term
        switch body {
        case .voteRequest(let value):
            unsafe c.pointee.body_case = .init(rawValue: 4)
            unsafe c.pointee.vote_request = try value.fill(arena).bound(to: Cairn__VoteRequest.self)
        case .voteAnswer(let value):
            unsafe c.pointee.body_case = .init(rawValue: 5)
            unsafe c.pointee.vote_answer = try value.fill(arena).bound(to: Cairn__VoteAnswer.self)
        case .append(let value):
            unsafe c.pointee.body_case = .init(rawValue: 6)
            unsafe c.pointee.append = try value.fill(arena).bound(to: Cairn__Append.self)
        case .heartbeat(let value):
            unsafe c.pointee.body_case = .init(rawValue: 7)
            unsafe c.pointee.heartbeat = try value.fill(arena).bound(to: Cairn__Heartbeat.self)
        case .acknowledgement(let value):
            unsafe c.pointee.body_case = .init(rawValue: 8)
            unsafe c.pointee.acknowledgement = try value.fill(arena).bound(
                to: Cairn__Acknowledgement.self)
        case .snapshotOffer(let value):
            unsafe c.pointee.body_case = .init(rawValue: 9)
            unsafe c.pointee.snapshot_offer = try value.fill(arena).bound(
                to: Cairn__SnapshotOffer.self)
        case .snapshotPull(let value):
            unsafe c.pointee.body_case = .init(rawValue: 10)
            unsafe c.pointee.snapshot_pull = try value.fill(arena).bound(
                to: Cairn__SnapshotPull.self)
        case .snapshotPiece(let value):
            unsafe c.pointee.body_case = .init(rawValue: 11)
            unsafe c.pointee.snapshot_piece = try value.fill(arena).bound(
                to: Cairn__SnapshotPiece.self)
        case .snapshotMiss(let value):
            unsafe c.pointee.body_case = .init(rawValue: 12)
            unsafe c.pointee.snapshot_miss = try value.fill(arena).bound(
                to: Cairn__SnapshotMiss.self)
        case .campaignNow(let value):
            unsafe c.pointee.body_case = .init(rawValue: 13)
            unsafe c.pointee.campaign_now = try value.fill(arena).bound(to: Cairn__CampaignNow.self)
        case .readRequest(let value):
            unsafe c.pointee.body_case = .init(rawValue: 14)
            unsafe c.pointee.read_request = try value.fill(arena).bound(to: Cairn__ReadRequest.self)
        case .readAnswer(let value):
            unsafe c.pointee.body_case = .init(rawValue: 15)
            unsafe c.pointee.read_answer = try value.fill(arena).bound(to: Cairn__ReadAnswer.self)
        case .proposal(let value):
            unsafe c.pointee.body_case = .init(rawValue: 16)
            unsafe c.pointee.proposal = try value.fill(arena).bound(to: Cairn__Proposal.self)
        case .proposalAnswer(let value):
            unsafe c.pointee.body_case = .init(rawValue: 17)
            unsafe c.pointee.proposal_answer = try value.fill(arena).bound(
                to: Cairn__ProposalAnswer.self)
        case .digestReport(let value):
            unsafe c.pointee.body_case = .init(rawValue: 18)
            unsafe c.pointee.digest_report = try value.fill(arena).bound(
                to: Cairn__DigestReport.self)
        }
        return unsafe Native(c)
    }
}

package struct VoteRequest: Message {
    package var isPreVote: Bool
    /// The term that the sender wants to lead.
    package var campaignTerm: UInt64
    /// Identifies the sender's election attempt.
    package var round: UInt64
    package var lastIndex: UInt64
    package var lastTerm: UInt64
    package var isTransfer: Bool

    package init(
        isPreVote: Bool, campaignTerm: UInt64, round: UInt64, lastIndex: UInt64, lastTerm: UInt64,
        isTransfer: Bool
    ) {
        self.isPreVote = isPreVote
        self.campaignTerm = campaignTerm
        self.round = round
        self.lastIndex = lastIndex
        self.lastTerm = lastTerm
        self.isTransfer = isTransfer
    }

    package static let layout = unsafe Layout(cairn__vote_request__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VoteRequest.self)
        isPreVote = unsafe c.pointee.is_pre_vote != 0
        campaignTerm = unsafe c.pointee.campaign_term
        round = unsafe c.pointee.round
        lastIndex = unsafe c.pointee.last_index
        lastTerm = unsafe c.pointee.last_term
        isTransfer = unsafe c.pointee.is_transfer != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__vote_request__init, for: "VoteRequest")
        unsafe c.pointee.is_pre_vote = isPreVote ? 1 : 0
        unsafe c.pointee.campaign_term = campaignTerm
        unsafe c.pointee.round = round
        unsafe c.pointee.last_index = lastIndex
        unsafe c.pointee.last_term = lastTerm
        unsafe c.pointee.is_transfer = isTransfer ? 1 : 0
        return unsafe Native(c)
    }
}

package struct VoteAnswer: Message {
    package var isPreVote: Bool
    package var campaignTerm: UInt64
    package var round: UInt64
    package var isGranted: Bool

    package init(isPreVote: Bool, campaignTerm: UInt64, round: UInt64, isGranted: Bool) {
        self.isPreVote = isPreVote
        self.campaignTerm = campaignTerm
        self.round = round
        self.isGranted = isGranted
    }

    package static let layout = unsafe Layout(cairn__vote_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VoteAnswer.self)
        isPreVote = unsafe c.pointee.is_pre_vote != 0
        campaignTerm = unsafe c.pointee.campaign_term
        round = unsafe c.pointee.round
        isGranted = unsafe c.pointee.is_granted != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__vote_answer__init, for: "VoteAnswer")
        unsafe c.pointee.is_pre_vote = isPreVote ? 1 : 0
        unsafe c.pointee.campaign_term = campaignTerm
        unsafe c.pointee.round = round
        unsafe c.pointee.is_granted = isGranted ? 1 : 0
        return unsafe Native(c)
    }
}

package struct Append: Message {
    /// The index and term of the entry that precedes `entries`.
    package var previousIndex: UInt64
    package var previousTerm: UInt64
    package var commit: UInt64
    package var round: UInt64
    /// Consecutive entries. At most 65536 items.
    package var entries: [LogEntry]

    package init(
        previousIndex: UInt64, previousTerm: UInt64, commit: UInt64, round: UInt64,
        entries: [LogEntry] = []
    ) {
        self.previousIndex = previousIndex
        self.previousTerm = previousTerm
        self.commit = commit
        self.round = round
        self.entries = entries
    }

    package static let layout = unsafe Layout(cairn__append__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Append.self)
        previousIndex = unsafe c.pointee.previous_index
        previousTerm = unsafe c.pointee.previous_term
        commit = unsafe c.pointee.commit
        round = unsafe c.pointee.round
        entries = unsafe try readList(
            c.pointee.entries, count: c.pointee.n_entries, max: 65536, "Append.entries"
        ) { item throws(SchemaError) in unsafe try LogEntry(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__append__init, for: "Append")
        unsafe c.pointee.previous_index = previousIndex
        unsafe c.pointee.previous_term = previousTerm
        unsafe c.pointee.commit = commit
        unsafe c.pointee.round = round
        unsafe (c.pointee.entries, c.pointee.n_entries) = try arena.list(
            entries, max: 65536, "Append.entries"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__LogEntry.self)
        }
        return unsafe Native(c)
    }
}

package struct LogEntry: Message {
    package var term: UInt64
    package var kind: LogEntryKind
    /// The entry's payload, depending on its kind: empty, a command, or a GroupMembership.
    /// At most 4 MiB.
    package var payload: [UInt8]

    package init(term: UInt64, kind: LogEntryKind, payload: [UInt8]) {
        self.term = term
        self.kind = kind
        self.payload = payload
    }

    package static let layout = unsafe Layout(cairn__log_entry__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LogEntry.self)
        term = unsafe c.pointee.term
        kind = unsafe try readValue(c.pointee.kind.rawValue, "LogEntry.kind")
        payload = unsafe try readBytes(c.pointee.payload, max: 4194304, "LogEntry.payload")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__log_entry__init, for: "LogEntry")
        unsafe c.pointee.term = term
        unsafe c.pointee.kind = Cairn__LogEntryKind(rawValue: kind.rawValue)
        unsafe c.pointee.payload = try arena.bytes(payload, max: 4194304, "LogEntry.payload")
        return unsafe Native(c)
    }
}

package struct Heartbeat: Message {
    package var round: UInt64
    package var commit: UInt64
    package var durable: UInt64
    package var diskProbeAgeTicks: UInt64
    package var asksQuiescence: Bool

    package init(
        round: UInt64, commit: UInt64, durable: UInt64, diskProbeAgeTicks: UInt64,
        asksQuiescence: Bool
    ) {
        self.round = round
        self.commit = commit
        self.durable = durable
        self.diskProbeAgeTicks = diskProbeAgeTicks
        self.asksQuiescence = asksQuiescence
    }

    package static let layout = unsafe Layout(cairn__heartbeat__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Heartbeat.self)
        round = unsafe c.pointee.round
        commit = unsafe c.pointee.commit
        durable = unsafe c.pointee.durable
        diskProbeAgeTicks = unsafe c.pointee.disk_probe_age_ticks
        asksQuiescence = unsafe c.pointee.asks_quiescence != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__heartbeat__init, for: "Heartbeat")
        unsafe c.pointee.round = round
        unsafe c.pointee.commit = commit
        unsafe c.pointee.durable = durable
        unsafe c.pointee.disk_probe_age_ticks = diskProbeAgeTicks
        unsafe c.pointee.asks_quiescence = asksQuiescence ? 1 : 0
        return unsafe Native(c)
    }
}

package struct Acknowledgement: Message {
    package var round: UInt64
    package var match: UInt64
    package var received: UInt64
    package var durable: UInt64
    package var diskProbeAgeTicks: UInt64
    package var rejection: Rejection?

    package init(
        round: UInt64, match: UInt64, received: UInt64, durable: UInt64, diskProbeAgeTicks: UInt64,
        rejection: Rejection? = nil
    ) {
        self.round = round
        self.match = match
        self.received = received
        self.durable = durable
        self.diskProbeAgeTicks = diskProbeAgeTicks
        self.rejection = rejection
    }

    package static let layout = unsafe Layout(cairn__acknowledgement__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Acknowledgement.self)
        round = unsafe c.pointee.round
        match = unsafe c.pointee.match
        received = unsafe c.pointee.received
        durable = unsafe c.pointee.durable
        diskProbeAgeTicks = unsafe c.pointee.disk_probe_age_ticks
        rejection =
            unsafe try c.pointee.rejection != nil ? Rejection(Native(c.pointee.rejection)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__acknowledgement__init, for: "Acknowledgement")
        unsafe c.pointee.round = round
        unsafe c.pointee.match = match
        unsafe c.pointee.received = received
        unsafe c.pointee.durable = durable
        unsafe c.pointee.disk_probe_age_ticks = diskProbeAgeTicks
        if let rejection {
            unsafe c.pointee.rejection = try rejection.fill(arena).bound(to: Cairn__Rejection.self)
        }
        return unsafe Native(c)
    }
}

package struct Rejection: Message {
    package var previousIndex: UInt64
    package var hintIndex: UInt64
    package var hintTerm: UInt64

    package init(previousIndex: UInt64, hintIndex: UInt64, hintTerm: UInt64) {
        self.previousIndex = previousIndex
        self.hintIndex = hintIndex
        self.hintTerm = hintTerm
    }

    package static let layout = unsafe Layout(cairn__rejection__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Rejection.self)
        previousIndex = unsafe c.pointee.previous_index
        hintIndex = unsafe c.pointee.hint_index
        hintTerm = unsafe c.pointee.hint_term
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__rejection__init, for: "Rejection")
        unsafe c.pointee.previous_index = previousIndex
        unsafe c.pointee.hint_index = hintIndex
        unsafe c.pointee.hint_term = hintTerm
        return unsafe Native(c)
    }
}

/// The position at which a log begins or a snapshot ends.
package struct LogStart: Message {
    package var index: UInt64
    package var term: UInt64
    /// The membership as of `index`.
    package var membership: GroupMembership
    package var membershipIndex: UInt64

    package init(index: UInt64, term: UInt64, membership: GroupMembership, membershipIndex: UInt64)
    {
        self.index = index
        self.term = term
        self.membership = membership
        self.membershipIndex = membershipIndex
    }

    package static let layout = unsafe Layout(cairn__log_start__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LogStart.self)
        index = unsafe c.pointee.index
        term = unsafe c.pointee.term
        membership = unsafe try GroupMembership(Native(c.pointee.membership))
        membershipIndex = unsafe c.pointee.membership_index
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__log_start__init, for: "LogStart")
        unsafe c.pointee.index = index
        unsafe c.pointee.term = term
        unsafe c.pointee.membership = try membership.fill(arena).bound(
            to: Cairn__GroupMembership.self)
        unsafe c.pointee.membership_index = membershipIndex
        return unsafe Native(c)
    }
}

package struct SnapshotOffer: Message {
    package var start: LogStart
    package var byteCount: UInt64

    package init(start: LogStart, byteCount: UInt64) {
        self.start = start
        self.byteCount = byteCount
    }

    package static let layout = unsafe Layout(cairn__snapshot_offer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SnapshotOffer.self)
        start = unsafe try LogStart(Native(c.pointee.start))
        byteCount = unsafe c.pointee.byte_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__snapshot_offer__init, for: "SnapshotOffer")
        unsafe c.pointee.start = try start.fill(arena).bound(to: Cairn__LogStart.self)
        unsafe c.pointee.byte_count = byteCount
        return unsafe Native(c)
    }
}

package struct SnapshotPull: Message {
    package var index: UInt64
    package var term: UInt64
    package var offset: UInt64
    /// The SHA-256 of each snapshot block that the receiver would build from its own state, in order,
    /// 32 bytes each. Matching blocks need not be sent. At most 2 KiB.
    package var held: [UInt8]?
    /// The maximum number of snapshot blocks to send, because the receiver may already have the later
    /// ones. If absent, the sender sends as much as fits, from any offset.
    package var blockCountMax: UInt64?

    package init(
        index: UInt64, term: UInt64, offset: UInt64, held: [UInt8]? = nil,
        blockCountMax: UInt64? = nil
    ) {
        self.index = index
        self.term = term
        self.offset = offset
        self.held = held
        self.blockCountMax = blockCountMax
    }

    package static let layout = unsafe Layout(cairn__snapshot_pull__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SnapshotPull.self)
        index = unsafe c.pointee.index
        term = unsafe c.pointee.term
        offset = unsafe c.pointee.offset
        held =
            unsafe try c.pointee.has_held != 0
            ? readBytes(c.pointee.held, max: 2048, "SnapshotPull.held") : nil
        blockCountMax = unsafe c.pointee.has_block_count_max != 0 ? c.pointee.block_count_max : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__snapshot_pull__init, for: "SnapshotPull")
        unsafe c.pointee.index = index
        unsafe c.pointee.term = term
        unsafe c.pointee.offset = offset
        if let held {
            unsafe c.pointee.has_held = 1
            unsafe c.pointee.held = try arena.bytes(held, max: 2048, "SnapshotPull.held")
        }
        if let blockCountMax {
            unsafe c.pointee.has_block_count_max = 1
            unsafe c.pointee.block_count_max = blockCountMax
        }
        return unsafe Native(c)
    }
}

package struct SnapshotPiece: Message {
    package var index: UInt64
    package var term: UInt64
    package var offset: UInt64
    /// CRC-32C of `bytes`.
    package var checksum: UInt32
    /// At most 2 MiB.
    package var bytes: [UInt8]
    /// The number of snapshot bytes from `offset` that are omitted because the receiver already has
    /// them. `bytes` follow them.
    package var heldByteCount: UInt64?

    package init(
        index: UInt64, term: UInt64, offset: UInt64, checksum: UInt32, bytes: [UInt8],
        heldByteCount: UInt64? = nil
    ) {
        self.index = index
        self.term = term
        self.offset = offset
        self.checksum = checksum
        self.bytes = bytes
        self.heldByteCount = heldByteCount
    }

    package static let layout = unsafe Layout(cairn__snapshot_piece__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SnapshotPiece.self)
        index = unsafe c.pointee.index
        term = unsafe c.pointee.term
        offset = unsafe c.pointee.offset
        checksum = unsafe c.pointee.checksum
        bytes = unsafe try readBytes(c.pointee.bytes, max: 2097152, "SnapshotPiece.bytes")
        heldByteCount = unsafe c.pointee.has_held_byte_count != 0 ? c.pointee.held_byte_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__snapshot_piece__init, for: "SnapshotPiece")
        unsafe c.pointee.index = index
        unsafe c.pointee.term = term
        unsafe c.pointee.offset = offset
        unsafe c.pointee.checksum = checksum
        unsafe c.pointee.bytes = try arena.bytes(bytes, max: 2097152, "SnapshotPiece.bytes")
        if let heldByteCount {
            unsafe c.pointee.has_held_byte_count = 1
            unsafe c.pointee.held_byte_count = heldByteCount
        }
        return unsafe Native(c)
    }
}

package struct SnapshotMiss: Message {
    package var index: UInt64
    package var term: UInt64

    package init(index: UInt64, term: UInt64) {
        self.index = index
        self.term = term
    }

    package static let layout = unsafe Layout(cairn__snapshot_miss__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SnapshotMiss.self)
        index = unsafe c.pointee.index
        term = unsafe c.pointee.term
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__snapshot_miss__init, for: "SnapshotMiss")
        unsafe c.pointee.index = index
        unsafe c.pointee.term = term
        return unsafe Native(c)
    }
}

package struct CampaignNow: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__campaign_now__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__campaign_now__init, for: "CampaignNow")
        return unsafe Native(c)
    }
}

package struct ReadRequest: Message {
    package var attempt: UInt64

    package init(attempt: UInt64) {
        self.attempt = attempt
    }

    package static let layout = unsafe Layout(cairn__read_request__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReadRequest.self)
        attempt = unsafe c.pointee.attempt
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__read_request__init, for: "ReadRequest")
        unsafe c.pointee.attempt = attempt
        return unsafe Native(c)
    }
}

package struct ReadAnswer: Message {
    package var attempt: UInt64
    /// The read index. Absent if the sender can't provide one.
    package var index: UInt64?

    package init(attempt: UInt64, index: UInt64? = nil) {
        self.attempt = attempt
        self.index = index
    }

    package static let layout = unsafe Layout(cairn__read_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ReadAnswer.self)
        attempt = unsafe c.pointee.attempt
        index = unsafe c.pointee.has_index != 0 ? c.pointee.index : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__read_answer__init, for: "ReadAnswer")
        unsafe c.pointee.attempt = attempt
        if let index {
            unsafe c.pointee.has_index = 1
            unsafe c.pointee.index = index
        }
        return unsafe Native(c)
    }
}

package struct Proposal: Message {
    package var id: UInt64
    /// At most 65536 items of at most 4 MiB.
    package var commands: [[UInt8]]

    package init(id: UInt64, commands: [[UInt8]] = []) {
        self.id = id
        self.commands = commands
    }

    package static let layout = unsafe Layout(cairn__proposal__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Proposal.self)
        id = unsafe c.pointee.id
        commands = unsafe try readList(
            c.pointee.commands, count: c.pointee.n_commands, max: 65536, "Proposal.commands"
        ) { item throws(SchemaError) in
            unsafe try readBytes(item, max: 4194304, "Proposal.commands")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__proposal__init, for: "Proposal")
        unsafe c.pointee.id = id
        unsafe (c.pointee.commands, c.pointee.n_commands) = try arena.list(
            commands, max: 65536, "Proposal.commands"
        ) { item throws(SchemaError) in
            unsafe try arena.bytes(item, max: 4194304, "Proposal.commands")
        }
        return unsafe Native(c)
    }
}

package enum ProposalAnswerOutcome: Equatable, Sendable {
    case appended(Appended)
    case refused(ProposalRefused)
    case unknown(OutcomeUnknown)
}

package struct ProposalAnswer: Message {
    package var id: UInt64
    package var outcome: ProposalAnswerOutcome

    package init(id: UInt64, outcome: ProposalAnswerOutcome) {
        self.id = id
        self.outcome = outcome
    }

    package static let layout = unsafe Layout(cairn__proposal_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProposalAnswer.self)
        id = unsafe c.pointee.id
        switch unsafe c.pointee.outcome_case.rawValue {
        case 2:
            outcome = unsafe try .appended(Appended(Native(c.pointee.appended)))
        case 3:
            outcome = unsafe try .refused(ProposalRefused(Native(c.pointee.refused)))
        case 4:
            outcome = unsafe try .unknown(OutcomeUnknown(Native(c.pointee.unknown)))
        default: throw .missing(field: "ProposalAnswer.outcome")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__proposal_answer__init, for: "ProposalAnswer")
        unsafe c.pointee.id = id
        switch outcome {
        case .appended(let value):
            unsafe c.pointee.outcome_case = .init(rawValue: 2)
            unsafe c.pointee.appended = try value.fill(arena).bound(to: Cairn__Appended.self)
        case .refused(let value):
            unsafe c.pointee.outcome_case = .init(rawValue: 3)
            unsafe c.pointee.refused = try value.fill(arena).bound(to: Cairn__ProposalRefused.self)
        case .unknown(let value):
            unsafe c.pointee.outcome_case = .init(rawValue: 4)
            unsafe c.pointee.unknown = try value.fill(arena).bound(to: Cairn__OutcomeUnknown.self)
        }
        return unsafe Native(c)
    }
}

package struct Appended: Message {
    package var index: UInt64
    package var term: UInt64

    package init(index: UInt64, term: UInt64) {
        self.index = index
        self.term = term
    }

    package static let layout = unsafe Layout(cairn__appended__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Appended.self)
        index = unsafe c.pointee.index
        term = unsafe c.pointee.term
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__appended__init, for: "Appended")
        unsafe c.pointee.index = index
        unsafe c.pointee.term = term
        return unsafe Native(c)
    }
}

/// The refusal of a proposal that a member has forwarded. Membership changes are proposed only on
/// the leader, so their refusals have no wire form.
package struct ProposalRefused: Message {
    package var reason: ProposalRefusal
    /// The node that the refusal refers to, if any.
    package var node: UInt64?
    /// The actual value and the limit, if the proposal was refused for exceeding a limit.
    package var count: UInt64?
    package var countMax: UInt64?

    package init(
        reason: ProposalRefusal, node: UInt64? = nil, count: UInt64? = nil, countMax: UInt64? = nil
    ) {
        self.reason = reason
        self.node = node
        self.count = count
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__proposal_refused__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ProposalRefused.self)
        reason = unsafe try readValue(c.pointee.reason.rawValue, "ProposalRefused.reason")
        node = unsafe c.pointee.has_node != 0 ? c.pointee.node : nil
        count = unsafe c.pointee.has_count != 0 ? c.pointee.count : nil
        countMax = unsafe c.pointee.has_count_max != 0 ? c.pointee.count_max : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__proposal_refused__init, for: "ProposalRefused")
        unsafe c.pointee.reason = Cairn__ProposalRefusal(rawValue: reason.rawValue)
        if let node {
            unsafe c.pointee.has_node = 1
            unsafe c.pointee.node = node
        }
        if let count {
            unsafe c.pointee.has_count = 1
            unsafe c.pointee.count = count
        }
        if let countMax {
            unsafe c.pointee.has_count_max = 1
            unsafe c.pointee.count_max = countMax
        }
        return unsafe Native(c)
    }
}

package struct OutcomeUnknown: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__outcome_unknown__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__outcome_unknown__init, for: "OutcomeUnknown")
        return unsafe Native(c)
    }
}

/// The digest of the sender's state at an agreed index.
package struct DigestReport: Message {
    package var index: UInt64
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>

    package init(index: UInt64, digest: FixedBytes<32>) {
        self.index = index
        self.digest = digest
    }

    package static let layout = unsafe Layout(cairn__digest_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DigestReport.self)
        index = unsafe c.pointee.index
        digest = unsafe try readFixedBytes(c.pointee.digest, "DigestReport.digest")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__digest_report__init, for: "DigestReport")
        unsafe c.pointee.index = index
        unsafe c.pointee.digest = try arena.bytes(digest, "DigestReport.digest")
        return unsafe Native(c)
    }
}

package struct GroupMembership: Message {
    /// The members, in ascending order of their IDs. At most 64 items.
    package var members: [GroupMember]
    package var target: MembershipTarget?
    package var epoch: UInt32
    /// Whether the group leaves joint consensus automatically, without another proposal.
    package var leavesJointByItself: Bool

    package init(
        members: [GroupMember] = [], target: MembershipTarget? = nil, epoch: UInt32,
        leavesJointByItself: Bool
    ) {
        self.members = members
        self.target = target
        self.epoch = epoch
        self.leavesJointByItself = leavesJointByItself
    }

    package static let layout = unsafe Layout(cairn__group_membership__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupMembership.self)
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 64, "GroupMembership.members"
        ) { item throws(SchemaError) in unsafe try GroupMember(Native(item)) }
        target =
            unsafe try c.pointee.target != nil ? MembershipTarget(Native(c.pointee.target)) : nil
        epoch = unsafe c.pointee.epoch
        leavesJointByItself = unsafe c.pointee.leaves_joint_by_itself != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__group_membership__init, for: "GroupMembership")
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 64, "GroupMembership.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__GroupMember.self)
        }
        if let target {
            unsafe c.pointee.target = try target.fill(arena).bound(to: Cairn__MembershipTarget.self)
        }
        unsafe c.pointee.epoch = epoch
        unsafe c.pointee.leaves_joint_by_itself = leavesJointByItself ? 1 : 0
        return unsafe Native(c)
    }
}

package struct GroupMember: Message {
    package var id: UInt64
    /// The incarnation of the member's store. Absent if it isn't known yet.
    package var incarnation: UInt64?
    package var isWitness: Bool
    package var priority: UInt32
    package var isNewcomer: Bool
    /// Whether the member votes in the current configuration or, during joint consensus, in the new
    /// one.
    package var isVoter: Bool
    /// Whether the member votes in the old configuration during joint consensus.
    package var isVoterOutgoing: Bool
    package var isLearner: Bool
    /// Whether the member becomes a learner when the group leaves the joint configuration.
    package var isLearnerNext: Bool

    package init(
        id: UInt64, incarnation: UInt64? = nil, isWitness: Bool, priority: UInt32, isNewcomer: Bool,
        isVoter: Bool, isVoterOutgoing: Bool, isLearner: Bool, isLearnerNext: Bool
    ) {
        self.id = id
        self.incarnation = incarnation
        self.isWitness = isWitness
        self.priority = priority
        self.isNewcomer = isNewcomer
        self.isVoter = isVoter
        self.isVoterOutgoing = isVoterOutgoing
        self.isLearner = isLearner
        self.isLearnerNext = isLearnerNext
    }

    package static let layout = unsafe Layout(cairn__group_member__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupMember.self)
        id = unsafe c.pointee.id
        incarnation = unsafe c.pointee.has_incarnation != 0 ? c.pointee.incarnation : nil
        isWitness = unsafe c.pointee.is_witness != 0
        priority = unsafe c.pointee.priority
        isNewcomer = unsafe c.pointee.is_newcomer != 0
        isVoter = unsafe c.pointee.is_voter != 0
        isVoterOutgoing = unsafe c.pointee.is_voter_outgoing != 0
        isLearner = unsafe c.pointee.is_learner != 0
        isLearnerNext = unsafe c.pointee.is_learner_next != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__group_member__init, for: "GroupMember")
        unsafe c.pointee.id = id
        if let incarnation {
            unsafe c.pointee.has_incarnation = 1
            unsafe c.pointee.incarnation = incarnation
        }
        unsafe c.pointee.is_witness = isWitness ? 1 : 0
        unsafe c.pointee.priority = priority
        unsafe c.pointee.is_newcomer = isNewcomer ? 1 : 0
        unsafe c.pointee.is_voter = isVoter ? 1 : 0
        unsafe c.pointee.is_voter_outgoing = isVoterOutgoing ? 1 : 0
        unsafe c.pointee.is_learner = isLearner ? 1 : 0
        unsafe c.pointee.is_learner_next = isLearnerNext ? 1 : 0
        return unsafe Native(c)
    }
}

package struct MembershipTarget: Message {
    /// At most 64 items.
    package var voters: [NodeName]
    /// At most 64 items.
    package var learners: [NodeName]

    package init(voters: [NodeName] = [], learners: [NodeName] = []) {
        self.voters = voters
        self.learners = learners
    }

    package static let layout = unsafe Layout(cairn__membership_target__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MembershipTarget.self)
        voters = unsafe try readList(
            c.pointee.voters, count: c.pointee.n_voters, max: 64, "MembershipTarget.voters"
        ) { item throws(SchemaError) in unsafe try NodeName(Native(item)) }
        learners = unsafe try readList(
            c.pointee.learners, count: c.pointee.n_learners, max: 64, "MembershipTarget.learners"
        ) { item throws(SchemaError) in unsafe try NodeName(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__membership_target__init, for: "MembershipTarget")
        unsafe (c.pointee.voters, c.pointee.n_voters) = try arena.list(
            voters, max: 64, "MembershipTarget.voters"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__NodeName.self)
        }
        unsafe (c.pointee.learners, c.pointee.n_learners) = try arena.list(
            learners, max: 64, "MembershipTarget.learners"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__NodeName.self)
        }
        return unsafe Native(c)
    }
}

package struct NodeName: Message {
    package var id: UInt64

    package init(id: UInt64) {
        self.id = id
    }

    package static let layout = unsafe Layout(cairn__node_name__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeName.self)
        id = unsafe c.pointee.id
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_name__init, for: "NodeName")
        unsafe c.pointee.id = id
        return unsafe Native(c)
    }
}

/// The data that the journal stores beside a group's term and vote. A node hosts the groups for
/// which its journal has this record.
package struct GroupHardState: Message {
    package var commit: UInt64
    /// Where the log begins.
    package var start: LogStart
    /// The highest log index that this store may have acknowledged and no longer holds; 0 for none.
    package var damagedThrough: UInt64
    /// Why the node has no replica of the group. Absent if it has one.
    package var absence: GroupAbsence?
    /// The term of the last lost log entry (`damaged_through`), if known. Absent if the replica may
    /// have lost more than entries, such as a vote.
    package var damagedTerm: UInt64?
    /// True if the log entries were lost by an earlier incarnation of this node's store, so the
    /// current incarnation has acknowledged none of them.
    package var isDamageOfFormerStore: Bool?

    package init(
        commit: UInt64, start: LogStart, damagedThrough: UInt64, absence: GroupAbsence? = nil,
        damagedTerm: UInt64? = nil, isDamageOfFormerStore: Bool? = nil
    ) {
        self.commit = commit
        self.start = start
        self.damagedThrough = damagedThrough
        self.absence = absence
        self.damagedTerm = damagedTerm
        self.isDamageOfFormerStore = isDamageOfFormerStore
    }

    package static let layout = unsafe Layout(cairn__group_hard_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupHardState.self)
        commit = unsafe c.pointee.commit
        start = unsafe try LogStart(Native(c.pointee.start))
        damagedThrough = unsafe c.pointee.damaged_through
        absence =
            unsafe try c.pointee.has_absence != 0
            ? readValue(c.pointee.absence.rawValue, "GroupHardState.absence") : nil
        damagedTerm = unsafe c.pointee.has_damaged_term != 0 ? c.pointee.damaged_term : nil
        isDamageOfFormerStore =
            unsafe c.pointee.has_is_damage_of_former_store != 0
            ? c.pointee.is_damage_of_former_store != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__group_hard_state__init, for: "GroupHardState")
        unsafe c.pointee.commit = commit
        unsafe c.pointee.start = try start.fill(arena).bound(to: Cairn__LogStart.self)
        unsafe c.pointee.damaged_through = damagedThrough
        if let absence {
            unsafe c.pointee.has_absence = 1
            unsafe c.pointee.absence = Cairn__GroupAbsence(rawValue: absence.rawValue)
        }
        if let damagedTerm {
            unsafe c.pointee.has_damaged_term = 1
            unsafe c.pointee.damaged_term = damagedTerm
        }
        if let isDamageOfFormerStore {
            unsafe c.pointee.has_is_damage_of_former_store = 1
            unsafe c.pointee.is_damage_of_former_store = isDamageOfFormerStore ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// Records how far a group's state is applied. It is stored with the state itself, in the same
/// write, and at the head of each snapshot.
package struct AppliedState: Message {
    package var start: LogStart
    /// The group's time: nanoseconds since 1970 on its leaders' clocks. It never goes back.
    package var time: UInt64
    /// The digest of all key-value pairs of the state. Exactly 32 bytes.
    package var digest: FixedBytes<32>

    package init(start: LogStart, time: UInt64, digest: FixedBytes<32>) {
        self.start = start
        self.time = time
        self.digest = digest
    }

    package static let layout = unsafe Layout(cairn__applied_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AppliedState.self)
        start = unsafe try LogStart(Native(c.pointee.start))
        time = unsafe c.pointee.time
        digest = unsafe try readFixedBytes(c.pointee.digest, "AppliedState.digest")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__applied_state__init, for: "AppliedState")
        unsafe c.pointee.start = try start.fill(arena).bound(to: Cairn__LogStart.self)
        unsafe c.pointee.time = time
        unsafe c.pointee.digest = try arena.bytes(digest, "AppliedState.digest")
        return unsafe Native(c)
    }
}

/// A marker that is stored while a group's state is being replaced. As long as it exists, the
/// group's rows are not a valid state.
package struct StateReplacement: Message {
    /// The snapshot that replaces the state. Absent if the state will come from elsewhere.
    package var snapshot: SnapshotOffer?

    package init(snapshot: SnapshotOffer? = nil) {
        self.snapshot = snapshot
    }

    package static let layout = unsafe Layout(cairn__state_replacement__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__StateReplacement.self)
        snapshot =
            unsafe try c.pointee.snapshot != nil ? SnapshotOffer(Native(c.pointee.snapshot)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__state_replacement__init, for: "StateReplacement")
        if let snapshot {
            unsafe c.pointee.snapshot = try snapshot.fill(arena).bound(
                to: Cairn__SnapshotOffer.self)
        }
        return unsafe Native(c)
    }
}
