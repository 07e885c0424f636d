package import Schema
internal import World

extension ReplicaHost {
    /// Handles a client's request to a group, whether it comes over a connection or from this
    /// process.
    package func ask(_ body: ClientRequestBody, ticket: UInt64, client: any ResponseReceiver) {
        switch body {
        case .open(let open): openSession(open.group, ticket: ticket, client: client)
        case .command(let command):
            request(
                command.group, session: command.session, number: command.number,
                operation: command.operation, trace: command.trace, ticket: ticket, client: client)
        case .read(let read):
            let awaited = read.wait.map { wait in
                LongPollCondition(
                    key: wait.key, known: wait.known,
                    patience: .milliseconds(Int64(min(wait.milliseconds, 60_000))))
            }
            query(read.group, read.query, awaiting: awaited, ticket: ticket, client: client)
        case .mark(let mark):
            self.mark(mark.group, after: mark.after, ticket: ticket, client: client)
        default: client.answered(ticket, .refused(.malformed))
        }
    }
}
