internal import APIModel
internal import Administration
internal import Cluster
package import Identity
internal import Raft
internal import Schema
internal import Storage
internal import World

/// Lets `cairn admin` reach every node through a gateway, with an administrator's own login.
///
/// 1. The rules are those of the REST API. A request that only looks needs a session or a token for
///    administration, and any other needs a session with a recent login.
/// 2. No answer has the files or the credentials of other users. So requests that return the
///    cluster's data still need an admin token, which a login can create only for its own account.
/// 3. The gateway checks each request, and other nodes take its word, as they do for commands.
package struct AdminRelay: Sendable {
    private enum Right { case look, change, adminToken }

    let native: NativeService
    let authenticator: Authenticator
    let operations: [any AdminOperation.Type]

    /// Takes an encoded `ClientRequest`, and returns its encoded `ClientAnswer`. `address` is the
    /// admin address of a node, or nil for this one.
    package func pass(_ bytes: [UInt8], to address: String?, for caller: Caller, at site: String)
        async throws -> [UInt8]
    {
        try caller.requireAdministrator()
        guard let request = decoded(ClientRequest.self, bytes) else {
            throw ServiceError.badField("the request is not valid in this version")
        }
        switch right(for: request.body, of: caller.account.rawValue) {
        case .look: break
        case .change: try await authenticator.requireRecentLogin(of: caller)
        case .adminToken:
            throw ServiceError(
                .forbidden, "admin_token_required",
                "this command reads all users' data, acts as another administrator or recovers the "
                    + "cluster, so it needs an admin token; `cairn admin user token create \(caller.name)` creates one"
            )
        }
        let relayed = RelayedRequest(
            account: caller.account.rawValue, origin: String(caller.address.prefix(64)), site: site,
            request: request, token: caller.tokenHash)
        let answer = try await send(relayed, to: address)
        // The caller may have lost access while a read was waiting.
        if case .read = request.body {
            try await authenticator.rechecked(caller).requireAdministrator()
        }
        return answer
    }

    private func send(_ relayed: RelayedRequest, to address: String?) async throws -> [UInt8] {
        guard let address, case let node = try await node(at: address),
            node != native.record.node.rawValue
        else { return try await native.answer(to: relayed).encoded() }
        do {
            // The client gives up a silent node by itself.
            return try await native.storage.client.relay(
                relayed.encoded(), to: node, within: .seconds(3_600))
        } catch let error as StorageError {
            throw ServiceError(.conflict, "node_unreachable", "\(error)")
        }
    }

    private func node(at address: String) async throws -> UInt64 {
        let node = try await authenticator.directory.nodes().first {
            $0.row.state != .removed && $0.row.addressForClients?.description == address
        }
        guard let node else {
            throw ServiceError(.notFound, "node_unreachable", "no node has this admin address")
        }
        return node.node
    }

    /// The REST API shows neither rows with secrets nor whether a chunk is stored.
    private static func showsOnlyTheCluster(_ read: ClientRead) -> Bool {
        if read.group == StateMachineFactory.control {
            return switch decoded(ControlQuery.self, read.query)?.question {
            case .accountTokens, .identityProvider, .trial: false
            default: true
            }
        }
        if case .jobs? = decoded(ShardQuery.self, read.query)?.question { return true }
        return false
    }

    private static func createsForeignToken(_ command: ClientCommand, by account: UInt64) -> Bool {
        guard command.group == StateMachineFactory.control else { return false }
        return switch decoded(ControlCommand.self, command.operation)?.body {
        case .createAccountToken(let create): create.account != account
        case .changeAccount(let change): change.token != nil
        default: false
        }
    }

    private func right(for body: ClientRequestBody, of account: UInt64) -> Right {
        switch body {
        case .status, .report: .look
        case .read(let read): Self.showsOnlyTheCluster(read) ? .look : .change
        case .mark(let mark): mark.after == 0 && mark.confirmation == nil ? .look : .change
        case .searchIndexes(let asked): asked.rebuilds ? .change : .look
        case .administer(let asked):
            operations.first { $0.name == asked.operation }?.definition.method == .get
                ? .look : .change
        case .command(let command):
            Self.createsForeignToken(command, by: account) ? .adminToken : .change
        case .open, .locate, .transfer, .verifyChunks, .tierRound, .check, .testBackups:
            .change
        case .export, .page, .log, .readChunks, .recoveryReports, .recover, .skipEntry, .join,
            .renew, .standing:
            .adminToken
        }
    }
}

extension NativeService {
    func answer(to relayed: RelayedRequest) async -> ClientAnswer {
        await withCheckedContinuation { continuation in
            AdminSession(
                self, account: relayed.account, token: relayed.token, origin: relayed.origin,
                site: relayed.site
            ) {
                continuation.resume(returning: ClientAnswer(ticket: $0, body: $1))
            }.take([relayed.request])
        }
    }
}
