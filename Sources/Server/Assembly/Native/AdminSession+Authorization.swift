internal import Cluster
internal import Control
internal import Schema

extension AdminSession {
    /// Authorises a request, and makes it run as the session's account (invariant 2 of
    /// `NativeService`).
    func allow(_ body: ClientRequestBody) -> Result<ClientRequestBody, Schema.Failure> {
        func isOpen(_ group: UInt64) -> Bool {
            group == StateMachineFactory.control || group == StateMachineFactory.map
        }
        let refusal = Schema.Failure.notDone(
            .noAccess, "this group can't be accessed directly; use a gateway")
        do throws(SchemaError) {
            switch body {
            case .command(var command) where !isOpen(command.group):
                guard let allowed = Self.jobCommand(command.operation, by: account) else {
                    return .failure(refusal)
                }
                command.operation = try allowed.encoded()
                return .success(.command(command))
            case .read(let read) where !isOpen(read.group):
                return Self.isForAdministrators(read.query) ? .success(body) : .failure(refusal)
            case .command(var command):
                if command.group == StateMachineFactory.control {
                    var asked = try ControlCommand(decoding: command.operation)
                    if let failure = formatFailure(of: asked) { return .failure(failure) }
                    if case .recordClockConfirmation = asked.body {
                        return .failure(.notDone(.noAccess, "only a node records this"))
                    }
                    asked.actor = account
                    asked.origin = origin
                    asked.token = token
                    // Otherwise an account's owner might not be told of the change.
                    asked.isSelfService = nil
                    command.operation = try asked.encoded()
                }
                return .success(.command(command))
            case .read(var read):
                if read.group == StateMachineFactory.control {
                    var asked = try ControlQuery(decoding: read.query)
                    if case .trial(let trial) = asked.question,
                        let failure = formatFailure(of: trial.command)
                    {
                        return .failure(failure)
                    }
                    asked.actor = account
                    read.query = try asked.encoded()
                }
                return .success(.read(read))
            case .open, .status, .report, .locate, .readChunks, .verifyChunks, .tierRound,
                .transfer, .mark,
                .export, .page, .log, .administer, .searchIndexes, .testBackups, .check:
                return .success(body)
            case .recoveryReports, .recover, .skipEntry:
                return .failure(
                    .notDone(
                        .noAccess, "recovery needs an admin token, or --data on a node's machine"))
            case .join, .renew, .standing:
                return .failure(.notDone(.noAccess, "this request is only for nodes"))
            }
        } catch {
            return .failure(.notDone(.malformed, "the request is not valid in this version"))
        }
    }

    private func formatFailure(of command: ControlCommand) -> Schema.Failure? {
        guard case .putSetting(let put) = command.body, let text = put.value.text,
            let format = SettingDefinition.named(put.name)?.format,
            let problem = service.replicas.platform.problem(with: text, as: format)
        else { return nil }
        return .notDone(.malformed, "\(put.name) \(problem)")
    }

    /// Returns a shard's command if it only manages dead jobs or the quarantine. The content of
    /// files stays out of reach.
    static func jobCommand(_ operation: [UInt8], by account: UInt64) -> DriveCommand? {
        guard case .job(var job)? = (try? DriveCommand(decoding: operation))?.body else {
            return nil
        }
        switch job.step {
        case .retry, .drop: break
        case .review(var review):
            review.administrator = account
            job.step = .review(review)
        default: return nil
        }
        return DriveCommand(body: .job(job))
    }

    /// Whether a shard's query only lists jobs, or asks which chunks are in use.
    static func isForAdministrators(_ query: [UInt8]) -> Bool {
        switch (try? ShardQuery(decoding: query))?.question {
        case .jobs, .references: true
        default: false
        }
    }
}
