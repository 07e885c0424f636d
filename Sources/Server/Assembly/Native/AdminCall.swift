internal import APIModel
internal import Administration
internal import Identity
internal import JSON
internal import Schema

/// An operation of `Administration`, as it arrives at the admin port.
struct AdminCall: Sendable {
    private let request: ClientAdminister
    private let caller: Caller
    private let site: String?

    init(
        _ request: ClientAdminister, account: UInt64, token: FixedBytes<32>?, origin: String,
        site: String?
    ) {
        self.request = request
        self.site = site
        caller = Caller(
            administrator: AccountID(rawValue: account), tokenHash: token, from: origin,
            secret: request.idempotencyKey)
    }

    /// Returns an encoded `AdminOutcome`. Throws a `Failure` of a group, which the client may retry.
    func run(_ operations: [any AdminOperation.Type], in administration: Administration)
        async throws -> [UInt8]
    {
        guard let type = operations.first(where: { $0.name == request.operation }) else {
            throw Failure.notDone(
                .version, "this node's release lacks the operation; use its own `cairn`")
        }
        do {
            return try AdminOutcome(output: try await run(type, in: administration)).encoded()
        } catch  where !(error is Failure) {
            let code = ServiceError(error)?.code ?? (error is FieldError ? "bad_field" : "failed")
            let message = String("\(error)".unicodeScalars.prefix(500))
            let failure = Failure(code: code, message: message, outcome: .notDone)
            return try AdminOutcome(output: [], refused: failure).encoded()
        }
    }

    private func run<Operation: AdminOperation>(
        _: Operation.Type, in administration: Administration
    )
        async throws -> [UInt8]
    {
        let limits = JSONLimits(byteCountMax: 64 << 10, depthMax: 8)
        let operation = try Operation(allFields: JSONValue(parsing: request.fields, limits: limits))
        var caller = caller
        if request.isDryRun {
            // Such an operation has no command that could be tried.
            guard Operation.definition.acceptsIdempotencyKey else { return [] }
            try await administration.dryRun(operation, for: caller)
            return []
        }
        if Operation.definition.acceptsIdempotencyKey {
            caller.request = administration.authenticator.idempotencyKey(
                request.idempotencyKey, content: [Array(request.operation.utf8), request.fields],
                for: caller)
        }
        return Array(
            try await administration.perform(operation, for: caller, at: site).json.text.utf8)
    }
}
