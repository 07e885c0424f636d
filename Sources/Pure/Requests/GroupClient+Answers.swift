package import Schema

extension GroupClient {
    static func ticket(_ caller: UInt64, _ attempt: UInt64) -> UInt64 {
        caller << attemptBits | attempt & (1 << attemptBits - 1)
    }

    private static let attemptBits: UInt64 = 12

    mutating func take(
        _ answer: ClientAnswerBody, to ticket: UInt64, into effects: inout Effects
    ) {
        let caller = ticket >> Self.attemptBits
        // Ignore an answer to an earlier attempt of the request.
        guard let pending = requests[caller], pending.sentAt != nil,
            Self.ticket(caller, pending.attemptCount) == ticket
        else { return }
        requests[caller]?.sentAt = nil
        if case .refused(let failure) = answer {
            take(failure, for: caller, into: &effects)
        } else {
            if groups[pending.group]?.recover(at: now) == true {
                groupsInBackoff.removeAll { $0 == pending.group }
            }
            if case .drive(let drive) = pending.request.target, case .done(let done) = answer,
                let refusal = slotRefusal(in: done.answer, isCommand: pending.isCommand)
            {
                follow(refusal, to: drive, for: caller, into: &effects)
            } else {
                finish(caller, answer, into: &effects)
            }
        }
        sendWaiting(to: pending.group, into: &effects)
    }

    mutating func take(
        _ failure: Failure, for caller: UInt64, into effects: inout Effects
    ) {
        guard let pending = requests[caller] else { return }
        requests[caller]?.failure = failure
        switch failure.remedy {
        case .wait:
            guard let backoff = groups[pending.group]?.backoff else {
                hold(pending.group, failure)
                break
            }
            groups[pending.group]?.backoff?.failure = failure
            if failure.reason == .noLeader, now - backoff.since >= Self.leaderlessMax {
                leave(pending, failure, into: &effects)
            }
        case .askAnotherNode: leave(pending, failure, into: &effects)
        case .askAgain:
            requests[caller]?.mayBeDone = !pending.isRead
            // The first retry is immediate, because the answer or a new leader may already be
            // available.
            if pending.delayCount > 0 { return delay(caller, failure) }
            requests[caller]?.delayCount = 1
        case .none:
            // The refusal says that an operator has skipped the command's log entry, so no earlier
            // attempt had an effect.
            if failure.reason == .skipped { requests[caller]?.mayBeDone = false }
            if failure.reason == .sessionExpired, pending.command.number > 0 {
                groups[pending.group]?.sessions.removeAll { $0.name == pending.command.session }
                if !pending.mayBeDone {
                    requests[caller]?.command = CommandID(session: 0, number: 0)
                    break
                }
            }
            return refuse(caller, failure, into: &effects)
        }
        retry(caller, into: &effects)
    }

    mutating func retry(_ caller: UInt64, into effects: inout Effects) {
        enqueue(caller)
        if let group = requests[caller]?.group { sendWaiting(to: group, into: &effects) }
    }

    // MARK: Drives that move

    private mutating func follow(
        _ refusal: DriveError, to drive: UInt64, for caller: UInt64, into effects: inout Effects
    ) {
        guard let pending = requests[caller] else { return }
        // No attempt under this sequence number had an effect, so the command can take a new
        // number.
        groups[pending.group]?.end(pending.command)
        requests[caller]?.command = CommandID(session: 0, number: 0)
        requests[caller]?.mayBeDone = false
        let failure = Failure.notDone(
            .moving, "the drive is being moved to another shard; try again in a moment")
        requests[caller]?.failure = failure
        if refusal.code == .slotElsewhere { readSlots(into: &effects) }
        if refusal.code == .slotMoved, let shard = refusal.value {
            slots.learn(drive, isIn: shard)
            return retry(caller, into: &effects)
        }
        delay(caller, failure)
    }

    /// Extracts a refusal that says that the drive's slot is frozen or elsewhere; nil if the shard
    /// serves the drive.
    private func slotRefusal(in answer: [UInt8], isCommand: Bool) -> DriveError? {
        // A "slot has moved" refusal is short, so don't spend time on decoding long answers.
        guard answer.count <= 64 else { return nil }
        var refusal: DriveError?
        if isCommand {
            refusal = decoded(DriveAnswer.self, answer)?.refused
        } else if case .drive(let drive) = decoded(ShardQueryAnswer.self, answer)?.answer,
            case .refused(let error) = drive.answer
        {
            refusal = error
        }
        return refusal?.isAboutSlot == true ? refusal : nil
    }
}

extension DriveError {
    /// Whether the shard has refused because the drive's slot is frozen or elsewhere.
    package var isAboutSlot: Bool {
        code == .slotFrozen || code == .slotMoved || code == .slotElsewhere
    }
}
