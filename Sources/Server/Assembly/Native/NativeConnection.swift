internal import Accounts
internal import Cluster
internal import Control
internal import Raft
internal import Replication
internal import Schema
internal import Supervisor
internal import Synchronization
internal import World

/// One client's connection. The requests of one frame go to the replicas as a batch, and the
/// answers return in batches too.
///
/// `@unchecked Sendable`: everything except `inbox` is only used on the loop.
final class NativeConnection: ConnectionHandler, @unchecked Sendable {
    private enum State {
        case greeting
        case checking
        case account(AccountSecret)
        /// An administrator, authenticated by this node's local data. The secret is checked again
        /// for each request, since that data may have changed.
        case alone(AccountSecret)
        case joining
        case over
    }

    private static let byteCountFrameMax = 1 << 20
    /// The time limit for a connection without an account. It is longer than any node takes to
    /// join. The connection is then closed to free its slot for other clients.
    private static let unauthenticatedTimeMax = Duration.seconds(60)

    private let service: NativeService
    private let loop: any Lane
    private let link: any MessageConnection
    private let origin: String
    private var state = State.greeting
    private var timer: (any LaneTimer)?
    private var waitingCount = 0
    private var coder = Coder()
    private var frame: [UInt8] = []
    private let inbox = Mutex<[ClientAnswer]>([])

    init(_ service: NativeService, _ link: any MessageConnection, on loop: any Lane) {
        self.service = service
        self.link = link
        self.loop = loop
        origin = String(link.remote.description.prefix(64))
        timer = loop.makeTimer { [unowned self] in self.link.abort() }
        timer?.arm(after: Self.unauthenticatedTimeMax)
    }

    func connectionOpened(_ link: any MessageConnection) {}
    func connectionDrained(_ link: any MessageConnection) {}
    func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {
        state = .over
        timer = nil
        service.closed(self)
    }

    /// Closes the connection, such as when its credentials are revoked. Callable from any thread.
    func end() {
        loop.run { [self] in
            state = .over
            link.abort()
        }
    }

    func link(_ link: any MessageConnection, received message: RawSpan) {
        do throws(SchemaError) {
            switch state {
            case .greeting: greet(try coder.decode(ClientHello.self, from: message))
            case .account(let account):
                take(
                    try coder.decode(ClientRequests.self, from: message).requests, account)
            case .joining:
                for request in try coder.decode(ClientRequests.self, from: message).requests {
                    handleUnauthenticated(request)
                }
            case .alone(let secret):
                for request in try coder.decode(ClientRequests.self, from: message).requests {
                    handleInRecoveryMode(request, secret)
                }
            case .checking, .over: link.abort()
            }
        } catch {
            link.abort()
        }
    }

    // MARK: Handshake

    private func greet(_ hello: ClientHello) {
        guard hello.versionMin <= NativeService.version, hello.versionMax >= NativeService.version
        else {
            return refuse(
                .notDone(
                    .version,
                    "this node only supports protocol version \(NativeService.version); use a "
                        + "client from the same release"))
        }
        guard let secret = hello.secret else { return accept(.joining) }
        state = .checking
        let (service, isRecovering) = (service, hello.isRecovering ?? false)
        // Register the connection before looking up its account, so that a concurrent account
        // change also reaches it.
        service.opened(self, by: secret)
        service.supervisor.start { [self] in
            let refusal = await service.refusal(of: secret, byItself: isRecovering)
            loop.run { [self] in
                guard case .checking = state else { return }
                if let refusal { return refuse(refusal) }
                accept(isRecovering ? .alone(secret) : .account(secret))
            }
        }
    }

    private func accept(_ next: State) {
        state = next
        if case .joining = next {
        } else {
            timer = nil
            service.removeStranger(self)
        }
        let record = service.record
        send(
            ClientHelloReply(
                answer: .accepted(
                    ClientAccepted(
                        version: NativeService.version, cluster: record.cluster.bytes16,
                        node: record.node.rawValue))))
    }

    private func refuse(_ failure: Schema.Failure) {
        state = .over
        send(ClientHelloReply(answer: .refused(failure)))
        link.close()
    }

    /// Sends a message, and disconnects a client that doesn't read its answers (invariant 3 of
    /// `NativeService`).
    private func send(_ message: some Schema.Message) {
        frame.removeAll(keepingCapacity: true)
        do throws(SchemaError) { try coder.encode(message, into: &frame) } catch {
            preconditionFailure("answers are within their limits: \(error)")
        }
        if unsafe link.send(frame.span.bytes, RawSpan()) == .refused { link.abort() }
    }

    // MARK: Requests

    private func take(_ requests: [ClientRequest], _ login: AccountSecret) {
        var admitted: [ClientRequest] = []
        for request in requests {
            service.monitor.asked(request.body)
            waitingCount += 1
            if waitingCount <= NativeService.waitingMax {
                admitted.append(request)
            } else {
                let reason =
                    "\(waitingCount) requests are pending on this connection; try again later"
                answer(
                    request.ticket,
                    .refused(.notDone(.overloaded, reason, retryAfter: .milliseconds(100))))
            }
        }
        // The secrets of account 0 are no tokens.
        let token: FixedBytes<32>? =
            login.account == 0 ? nil : FixedBytes(array: Secrets.hash(login.secret.array))
        AdminSession(service, account: login.account, token: token, origin: origin) {
            self.answer($0, $1)
        }.take(admitted)
    }

    private func handleUnauthenticated(_ request: ClientRequest) {
        guard waitingCount == 0 else { return link.abort() }
        waitingCount += 1
        service.monitor.asked(request.body)
        guard service.beginUnauthenticatedRequest() else {
            return answer(
                request.ticket,
                .refused(
                    .notDone(
                        .overloaded,
                        "\(NativeService.unauthenticatedRequestCountMax) nodes are joining or renewing "
                            + "their certificates; try again a little later",
                        retryAfter: .milliseconds(500))))
        }
        let (service, origin) = (service, origin)
        service.supervisor.start { [self] in
            defer { service.endUnauthenticatedRequest() }
            let body: ClientAnswerBody
            do {
                switch request.body {
                case .join(let join):
                    body = .joined(try await service.admission.admit(join, from: origin))
                case .renew(let renew):
                    let certificate = try await service.admission.renew(renew, from: origin)
                    body = .renewed(ClientRenewed(certificate: certificate))
                case .standing(let standing):
                    let state = try await service.admission.registry.standing(of: standing.node)
                    body = .stood(ClientNodeState(state: state))
                default: body = .refused(.notDone(.noAccess, "this request needs an account"))
                }
            } catch is NodeCertificateIssuer.NoSigner {
                body = .refused(
                    .notDone(
                        .noSigner,
                        "this node can't sign certificates; use a node with the metadata role"))
            } catch let error as NodeRegistry.AddressTaken {
                body = .refused(.notDone(.addressTaken, "\(error)"))
            } catch let error as ControlError {
                body = .refused(
                    Failure(code: error.code.name, message: "\(error)", outcome: .notDone))
            } catch {
                body = .refused(
                    .notDone(.notNow, "\(error)", retryAfter: .milliseconds(500)))
            }
            answer(request.ticket, body)
        }
    }

    /// Handles a request that inspects this node alone or recovers its groups. An operator sends
    /// these, so only one is allowed at a time.
    private func handleInRecoveryMode(_ request: ClientRequest, _ secret: AccountSecret) {
        guard waitingCount == 0 else { return link.abort() }
        waitingCount += 1
        let service = service
        service.supervisor.start { [self] in
            if let refusal = await service.refusal(of: secret, byItself: true) {
                return answer(request.ticket, .refused(refusal))
            }
            switch request.body {
            case .report(let report):
                answer(
                    request.ticket, .report(await service.report(withMetrics: report.withMetrics)))
            case .read(let read) where read.group == StateMachineFactory.control:
                do {
                    var asked = try ControlQuery(decoding: read.query)
                    asked.actor = secret.account
                    let bytes = try await service.replicas.queryLocal(
                        read.group, asked.encoded())
                    answer(request.ticket, .done(ClientDone(answer: bytes)))
                } catch {
                    answer(request.ticket, .refused(.notDone(.noCopy, "\(error)")))
                }
            case .recoveryReports:
                answer(request.ticket, .recoveryReports(await service.recoveryReports()))
            case .recover(let recover):
                service.replicas.host.enter { [self] host in
                    service.recover(recover, host) { error in
                        self.answer(
                            request.ticket,
                            error.map { .refused(.notDone(.notRecovered, "\($0)")) }
                                ?? .done(ClientDone(answer: [])))
                    }
                }
            case .skipEntry(let skip):
                service.replicas.host.enter { [self] host in
                    do throws(RequestRefusal) {
                        try host.skipEntry(LogIndex(skip.index), of: skip.group)
                        answer(request.ticket, .done(ClientDone(answer: [])))
                    } catch {
                        answer(request.ticket, .refused(error.failure))
                    }
                }
            default:
                answer(
                    request.ticket,
                    .refused(
                        .notDone(
                            .noAccess,
                            "recovery mode only allows inspecting the node and recovering groups")
                    ))
            }
        }
    }

    // MARK: Answers

    /// Queues an answer. Callable from any thread.
    private func answer(_ ticket: UInt64, _ body: ClientAnswerBody) {
        let isFirst = inbox.withLock { inbox in
            inbox.append(ClientAnswer(ticket: ticket, body: body))
            return inbox.count == 1
        }
        if isFirst { loop.run { [self] in sendAnswers() } }
    }

    private func sendAnswers() {
        let answers = inbox.withLock { inbox in
            defer { inbox = [] }
            return inbox
        }
        waitingCount -= min(waitingCount, answers.count)
        for answer in answers { service.monitor.answered(answer.body) }
        if case .over = state { return }
        var first = 0
        while first < answers.count {
            var end = first
            var byteCount = 0
            while end < answers.count, end - first < 4096 {
                byteCount += answers[end].estimatedByteCount
                if end > first, byteCount > Self.byteCountFrameMax { break }
                end += 1
            }
            send(ClientAnswers(answers: Array(answers[first..<end])))
            first = end
        }
    }
}

extension ClientAnswer {
    fileprivate var estimatedByteCount: Int {
        switch body {
        case .done(let done): 64 + done.answer.count
        case .report(let report): 16_384 + (report.metrics?.count ?? 0)
        case .page(let page): page.blocks.reduce(64) { $0 + ($1.body?.count ?? 0) + 256 }
        case .log(let log): log.entries.reduce(64) { $0 + $1.payload.count + 32 }
        case .contents(let contents): contents.chunks.reduce(64) { $0 + $1.data.count + 32 }
        default: 1024
        }
    }
}
