internal import Cluster
internal import Raft
internal import Replication
internal import Schema
internal import Supervisor

/// Carries out the requests of an authenticated administrator. They come over a connection to the
/// admin port, or from a gateway (`AdminRelay`).
final class AdminSession: ResponseReceiver {
    let service: NativeService
    let account: UInt64
    /// The hash of the account's session or token.
    let token: FixedBytes<32>?
    /// The administrator's IP address.
    let origin: String
    /// The URL of the web page, if the administrator has come through it.
    private let site: String?
    /// Gets the answer to each request, on any thread.
    private let answer: @Sendable (_ ticket: UInt64, ClientAnswerBody) -> Void

    init(
        _ service: NativeService, account: UInt64, token: FixedBytes<32>?, origin: String,
        site: String? = nil,
        answer: @escaping @Sendable (UInt64, ClientAnswerBody) -> Void
    ) {
        self.service = service
        self.account = account
        self.token = token
        self.origin = origin
        self.site = site
        self.answer = answer
    }

    /// The requests for replicas go to them as one batch.
    func take(_ requests: [ClientRequest]) {
        var allowed: [ClientRequest] = []
        for request in requests {
            if case .administer(let asked) = request.body {
                service.supervisor.start { [self] in
                    let call = AdminCall(
                        asked, account: account, token: token, origin: origin, site: site)
                    answer(request.ticket, await service.administration.answer(call))
                }
            } else if let work = service.work(for: request.body) {
                service.supervisor.start { [self] in answer(request.ticket, await work()) }
            } else if case .mark(let mark) = request.body, let confirmation = mark.confirmation {
                confirm(confirmation, in: request)
            } else {
                switch allow(request.body) {
                case .success(let body):
                    allowed.append(ClientRequest(ticket: request.ticket, body: body))
                case .failure(let failure): answer(request.ticket, .refused(failure))
                }
            }
        }
        guard !allowed.isEmpty else { return }
        service.replicas.host.enter { [self, allowed] host in
            for request in allowed { ask(request.body, request.ticket, host) }
        }
    }

    private func confirm(_ confirmation: ClockConfirmation, in request: ClientRequest) {
        service.supervisor.start { [self] in
            if let failure = await service.confirm(confirmation, by: account, from: origin) {
                return answer(request.ticket, .refused(failure))
            }
            service.replicas.host.enter { [self] host in
                ask(request.body, request.ticket, host)
            }
        }
    }

    /// Passes a client's request to this node's replicas. Runs on the executor of the
    /// `ReplicaHost`.
    private func ask(
        _ body: ClientRequestBody, _ ticket: UInt64, _ host: isolated ReplicaHost
    ) {
        switch body {
        case .status: answer(ticket, .status(service.status(host)))
        case .export(let export):
            host.openExport(of: export.group) { self.finish(ticket, $0) { .exported($0) } }
        case .page(let page):
            host.readExport(page) { self.finish(ticket, $0) { .page($0) } }
        case .log(let log):
            host.exportLog(
                of: log.group, from: LogIndex(log.first), through: LogIndex(log.through)
            ) { self.finish(ticket, $0) { .log($0) } }
        case .transfer(let transfer):
            host.transferLeadership(transfer.group, to: transfer.to.map { NodeID($0) }) { error in
                self.answer(
                    ticket,
                    error.map {
                        ClientAnswerBody.refused(.notDone(.notTransferred, "\($0)"))
                    }
                        ?? .done(ClientDone(answer: [])))
            }
        default:
            guard let group = body.group,
                host.mustForward(to: group)
                    || group == StateMachineFactory.map && !host.localGroups.contains(group)
            else { return host.ask(body, ticket: ticket, client: self) }
            // Backups and `cairn admin job status` need every shard, but may know only one node.
            host.forward(body, to: group) { self.answer(ticket, $0) }
        }
    }

    private func finish<Value>(
        _ ticket: UInt64, _ result: Result<Value, RequestRefusal>,
        _ body: (Value) -> ClientAnswerBody
    ) {
        switch result {
        case .success(let value): answer(ticket, body(value))
        case .failure(let reason): answer(ticket, .refused(reason.failure))
        }
    }

    func answered(_ ticket: UInt64, _ answer: Answer) { self.answer(ticket, answer.body) }
}
