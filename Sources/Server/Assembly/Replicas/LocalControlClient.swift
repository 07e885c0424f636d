internal import Cluster
internal import Replication
internal import Control
package import Schema
internal import World

/// The node's own client of the control group. It acts as the cluster itself.
package struct LocalControlClient: ControlCommandClient {
    private let replicas: Replicas
    /// The timeout for requests. It spans several elections.
    private static let patience = Duration.seconds(5)

    package init(_ replicas: Replicas) {
        self.replicas = replicas
    }

    /// Executes a command. Throws the group's refusal as a `ControlError`, or else a `Failure`.
    @discardableResult
    package func command(
        _ body: ControlCommandBody, origin: String? = nil
    ) async throws -> ControlAnswer {
        let answer = try await replicas.client.command(
            control: body, by: 0, from: origin, until: replicas.now + Self.patience)
        if let refused = answer.refused { throw refused }
        return answer
    }

    package func ask(
        _ question: ControlQueryQuestion
    ) async throws -> ControlQueryAnswerAnswer {
        try await ask(question, within: Self.patience)
    }

    package func ask(
        _ question: ControlQueryQuestion, within time: Duration
    ) async throws -> ControlQueryAnswerAnswer {
        let deadline = replicas.now + time
        let answer = try await replicas.client.query(control: question, by: 0, until: deadline)
        if case .refused(let error) = answer { throw error }
        return answer
    }

    /// Reads from a replica that may be stale.
    package func queryLocal(_ question: ControlQueryQuestion) async throws
        -> ControlQueryAnswerAnswer
    {
        try await ask(question) { try await replicas.queryLocal(StateMachineFactory.control, $0) }
    }

    /// Changes the settings that have other values.
    package func apply(_ wanted: [PutSetting]) async throws {
        let current = try await settings()
        for put in wanted
        where SettingDefinition.named(put.name).map(current.value) != put.value {
            try await command(.putSetting(put), origin: "cairn server --set")
        }
    }

    package var publicURL: String? {
        get async throws {
            let url = try await settings()[.clusterURL]
            return url.isEmpty ? nil : url
        }
    }
}

/// A client of the control group for a node that has no replica of it.
struct RemoteControlClient: ControlClient {
    let replicas: Replicas

    func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
        try await ask(question) { try await replicas.queryRemote(StateMachineFactory.control, $0) }
    }
}
