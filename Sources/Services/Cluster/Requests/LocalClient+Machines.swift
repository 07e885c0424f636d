internal import Replication
internal import Requests
package import Schema
package import World

/// Requests of gateways. A refusal by the drive or the control group is returned in the answer.
extension LocalClient {
    /// If the command carries values from the control group, `read` is the `timeAgreed` from before
    /// they were read.
    package func command(
        drive: UInt64, _ body: DriveCommandBody, read: UInt64? = nil, until deadline: Instant,
        id: UInt128? = nil
    ) async throws(Failure) -> DriveAnswer {
        countRequest(for: drive)
        if !initialSlots.staysInRegion(drive) { try await findRegion(of: drive, until: deadline) }
        let command = GroupClient.Question.command(
            try bytes(of: DriveCommand(read: read, body: body)), trace: ActiveTrace.current?.request
        )
        return try message(
            bytes(await ask(.drive(drive), until: deadline, id: id) { _ in command }))
    }

    /// Waits for a read barrier of the control group. With `drive`, it waits for a barrier of that
    /// drive's shard in the same round trip.
    package func passBarriers(including drive: UInt64? = nil) async -> ReadPoints {
        await barriers.pass(includingControl: true, drive: drive, for: self)
    }

    /// Queries a drive. Grants and share links expire according to the cluster's date. `point` saves
    /// the read barrier if the same request has just passed one for this drive.
    package func query(
        drive: UInt64, by actor: Schema.Actor, _ question: DriveQueryQuestion,
        after point: ReadPoint? = nil, until deadline: Instant
    ) async throws(Failure) -> DriveQueryAnswerAnswer {
        @Sendable func query(at time: UInt64) -> [UInt8] {
            let query = DriveQuery(drive: drive, actor: actor, time: time, question: question)
            return (try? ShardQuery(question: .drive(query)).encoded()) ?? []
        }
        countRequest(for: drive)
        var point = point.flatMap { barriers.isRecent($0) ? $0 : nil }
        if point == nil, barriers.mayServe(drive) {
            point = await barriers.pass(includingControl: false, drive: drive, for: self).shard
        }
        if let point, let bytes = await read(query(at: point.time), after: point, until: deadline),
            case .drive(let found) = decoded(ShardQueryAnswer.self, bytes)?.answer,
            !found.answer.isForAnotherShard
        {
            return found.answer
        }
        // The ordinary request retries, goes through peers, and follows the drive to other shards.
        let answer = await ask(.drive(drive), until: deadline) { [self] host in
            barriers.localShard(of: drive, on: host, self)
            return .read(query(at: host.timeAgreed))
        }
        switch try message(bytes(answer), ShardQueryAnswer.self).answer {
        case .drive(let found): return found.answer
        case .refused(let refused) where refused.code == .malformed:
            throw .notDone(.malformed, "a part of the query is too long; shorten it")
        default: throw strange
        }
    }

    /// Queries the local replica. Returns nil if it can't answer.
    private func read(_ query: [UInt8], after point: ReadPoint, until deadline: Instant) async
        -> [UInt8]?
    {
        await host.replicaReader.answer(
            query, of: point.group, atLeast: point.version.index, until: deadline)
    }

    /// The date on which the nodes agree, in nanoseconds since 1970. It may be a tenth of a second
    /// behind.
    package func timeAgreed() async -> UInt64 {
        if let time = barriers.recentTime { return time }
        return await withCheckedContinuation { continuation in
            host.enter { continuation.resume(returning: $0.timeAgreed) }
        }
    }

    /// The clock by which to judge credentials and schedules.
    package var clock: any Clock { host.majorityClock }

    /// A date that the cluster has reached, even if this machine's clock was set back since.
    package var dateReached: UInt64 { host.dateReached }

    /// Sends a command to the control group. `account` is 0 for the cluster itself. `origin` says
    /// where the request came from.
    package func command(
        control body: ControlCommandBody, by account: UInt64, from origin: String? = nil,
        request: ControlRequest? = nil, isSelfService: Bool = false, token: FixedBytes<32>? = nil,
        until deadline: Instant, id: UInt128? = nil
    ) async throws(Failure) -> ControlAnswer {
        let command = ControlCommand(
            actor: account, origin: origin, request: request,
            isSelfService: isSelfService ? true : nil, token: token, body: body)
        return try message(
            await self.command(
                group: StateMachineFactory.control, bytes(of: command), until: deadline, id: id))
    }

    /// Queries the control group. `point` saves the read barrier if the same request has just passed
    /// one.
    package func query(
        control question: ControlQueryQuestion, by account: UInt64, after point: ReadPoint? = nil,
        until deadline: Instant
    ) async throws(Failure) -> ControlQueryAnswerAnswer {
        let query = try bytes(of: ControlQuery(actor: account, question: question))
        if let point, let bytes = await read(query, after: point, until: deadline) {
            return try message(bytes, ControlQueryAnswer.self).answer
        }
        let bytes = try await self.query(group: StateMachineFactory.control, query, until: deadline)
        return try message(bytes, ControlQueryAnswer.self).answer
    }

    /// Encoding can fail, because user input may exceed a limit.
    private func bytes(of message: some Message) throws(Failure) -> [UInt8] {
        do throws(SchemaError) { return try message.encoded() } catch {
            throw .notDone(.malformed, "\(error)")
        }
    }

    private func message<M: Message>(
        _ bytes: [UInt8], _ type: M.Type = M.self
    ) throws(Failure) -> M {
        guard let message = decoded(M.self, bytes) else { throw strange }
        return message
    }

    private var strange: Failure {
        .unknown(.malformed, "the group's response is unknown to this release; upgrade it")
    }
}

extension DriveQueryAnswerAnswer {
    fileprivate var isForAnotherShard: Bool {
        guard case .refused(let error) = self else { return false }
        return error.isAboutSlot
    }
}
