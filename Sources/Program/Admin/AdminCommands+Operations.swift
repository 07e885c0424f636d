internal import APIModel
internal import Cluster
internal import CommandLine
internal import JSON
internal import Schema

// Runs the operations of `Administration` on a node.
extension AdminCommands {
    @discardableResult
    func call<Operation: APIOperation>(_ operation: Operation, onGateway: Bool = false) async throws
        -> Operation.Output
    {
        let bytes = try await send(operation, isDryRun: false, onGateway: onGateway)
        let json = try JSONValue(
            parsing: bytes, limits: JSONLimits(byteCountMax: 4 << 20, depthMax: 16))
        return try Operation.Output(json: json, .ignore)
    }

    /// Throws if the operation would be refused now.
    func check(_ operation: some APIOperation, onGateway: Bool = false) async throws {
        _ = try await send(operation, isDryRun: true, onGateway: onGateway)
    }

    /// Runs an operation. A dry run only checks it, prints `step` and returns nil.
    func change<Operation: APIOperation>(
        _ operation: Operation, _ step: String, onGateway: Bool = false
    )
        async throws -> Operation.Output?
    {
        guard isDryRun else { return try await call(operation, onGateway: onGateway) }
        try await check(operation, onGateway: onGateway)
        plan([step])
        return nil
    }

    /// Runs an operation without output, and says what is true afterwards.
    func apply(_ operation: some APIOperation, _ fact: String) async throws {
        guard try await change(operation, fact) != nil else { return }
        say("Done: \(Terminal.escaped(fact)).", object([("done", .boolean(true))]))
    }

    /// Asks the user, unless the operation would be refused anyway.
    func confirm(_ operation: some APIOperation, _ consequence: String) async throws {
        guard !isDryRun else { return }
        try await check(operation)
        try settings.confirm(consequence)
    }

    /// Follows the cursors of a list until it ends, or has `limit` elements.
    func list<Operation: PagedOperation, Element>(_ operation: Operation, limit: Int = .max)
        async throws -> [Element] where Operation.Output == API.ResultPage<Element>
    {
        var (operation, elements) = (operation, [Element]())
        repeat {
            operation.paging.limit = min(limit - elements.count, 1_000)
            let page = try await call(operation)
            elements += page.items
            operation.paging.cursor = page.cursor
        } while operation.paging.cursor != nil && elements.count < limit
        return elements
    }

    private func send<Operation: APIOperation>(
        _ operation: Operation, isDryRun: Bool, onGateway: Bool
    ) async throws -> [UInt8] {
        let request = ClientAdminister(
            operation: Operation.name, fields: Array(operation.allFields.text.utf8),
            idempotencyKey: String(UInt128.random(in: 0 ... .max), radix: 16), isDryRun: isDryRun)
        guard (try? request.encoded()) != nil else {
            throw UsageError(description: "the values are too long")
        }
        let answer =
            try await onGateway
            ? askGateway(.administer(request)) : cluster.askPatiently(.administer(request))
        guard case .done(let done) = answer else { throw ControlError(code: .malformed) }
        let outcome = try AdminOutcome(decoding: done.answer)
        guard let refusal = outcome.refused else { return outcome.output }
        if refusal.code == "bad_field" {
            throw UsageError(description: Terminal.escaped(refusal.message))
        }
        throw Refused(description: refusal.message)
    }

    /// Asks the first gateway that is reachable, because gateways contact the outside services.
    private func askGateway(_ request: ClientRequestBody) async throws -> ClientAnswerBody {
        for node in try await cluster.nodes()
        where node.row.state == .active && node.row.roles.gateway {
            guard let address = node.row.addressForClients,
                await ClusterStatus.look(at: node, cluster).report != nil
            else { continue }
            return try await cluster.ask(
                [address], request, isAlone: false, timeout: .seconds(45), silenceMax: .seconds(45))
        }
        throw Refused(description: "no gateway is reachable; see `cairn admin status`")
    }
}
