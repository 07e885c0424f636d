internal import Replication
internal import Requests
package import Schema
package import World

/// Requests of gateways. A refusal by the drive or the control group is returned in the answer.
extension LocalClient {
    package func command(
        drive: UInt64, _ body: DriveCommandBody, until deadline: Instant, id: UInt128? = nil,
        trace: RequestTrace? = nil
    ) async throws(Failure) -> DriveAnswer {
        let command = GroupClient.Question.command(
            try bytes(of: DriveCommand(body: body)), trace: trace)
        return try message(
            bytes(await ask(.drive(drive), until: deadline, id: id) { _ in command }))
    }

    /// Queries a drive. Grants and share links expire according to the cluster's date.
    package func query(
        drive: UInt64, by actor: Schema.Actor, _ question: DriveQueryQuestion,
        until deadline: Instant
    ) async throws(Failure) -> DriveQueryAnswerAnswer {
        let answer = await ask(.drive(drive), until: deadline) { host in
            let query = DriveQuery(
                drive: drive, actor: actor, time: host.timeAgreed, question: question)
            return .read((try? ShardQuery(question: .drive(query)).encoded()) ?? [])
        }
        switch try message(bytes(answer), ShardQueryAnswer.self).answer {
        case .drive(let found): return found.answer
        case .refused(let refused) where refused.code == .malformed:
            throw .notDone(.malformed, "a part of the query is too long; shorten it")
        default: throw strange
        }
    }

    /// The date on which the nodes agree, in nanoseconds since 1970.
    package func timeAgreed() async -> UInt64 {
        await withCheckedContinuation { continuation in
            host.enter { continuation.resume(returning: $0.timeAgreed) }
        }
    }

    /// Sends a command to the control group. `account` is 0 for the cluster itself. `origin` says
    /// where the request came from.
    package func command(
        control body: ControlCommandBody, by account: UInt64, from origin: String? = nil,
        request: ControlRequest? = nil, isSelfService: Bool = false, until deadline: Instant,
        id: UInt128? = nil,
        trace: RequestTrace? = nil
    ) async throws(Failure) -> ControlAnswer {
        let command = ControlCommand(
            actor: account, origin: origin, request: request,
            isSelfService: isSelfService ? true : nil, body: body)
        return try message(
            await self.command(
                group: StateMachineFactory.control, bytes(of: command), until: deadline, id: id,
                trace: trace))
    }

    package func query(
        control question: ControlQueryQuestion, by account: UInt64, until deadline: Instant
    ) async throws(Failure) -> ControlQueryAnswerAnswer {
        let query = ControlQuery(actor: account, question: question)
        let bytes = try await self.query(
            group: StateMachineFactory.control, bytes(of: query), until: deadline)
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

extension ReplicaHost {
    /// The cluster's date in nanoseconds since 1970, but no earlier than any group time that this
    /// node has seen.
    fileprivate var timeAgreed: UInt64 {
        max(timeSeen, UInt64(max(0, date?.nanosecondsSince1970 ?? 0)))
    }
}
