internal import Cluster
internal import NativeClient
internal import Schema
internal import World

extension AdminCommands {
    /// Asks the first gateway that is reachable, because gateways contact the outside services.
    func askGateway(_ request: ClientRequestBody) async throws -> [UInt8] {
        for node in try await cluster.nodes()
        where node.row.state == .active && node.row.roles.gateway {
            guard let address = node.row.addressForClients,
                (try? await cluster.ask(address, .status(ClientStatus()))) != nil
            else { continue }
            let answer = try await cluster.ask(
                [address], request, isAlone: false, timeout: .seconds(45), silenceMax: .seconds(45))
            if case .done(let done) = answer { return done.answer }
        }
        throw Refused(description: "no gateway is reachable; see `cairn admin status`")
    }
}
