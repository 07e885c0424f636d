internal import Control
package import Schema

/// A client that can query the control group.
package protocol ControlClient: Sendable {
    func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer
}

/// A client that can also send commands to the control group.
package protocol ControlCommandClient: ControlClient {
    /// Executes a command. Throws the group's refusal as a `ControlError`.
    @discardableResult
    func command(_ body: ControlCommandBody, origin: String?) async throws -> ControlAnswer
}

extension ControlClient {
    /// Runs a query through `read`, which sends a query to the group and returns its answer.
    package func ask(
        _ question: ControlQueryQuestion, through read: ([UInt8]) async throws -> [UInt8]
    ) async throws -> ControlQueryAnswerAnswer {
        let bytes = try await read(ControlQuery(actor: 0, question: question).encoded())
        let answer = try ControlQueryAnswer(decoding: bytes).answer
        if case .refused(let error) = answer { throw error }
        return answer
    }

    package func cluster() async throws -> ClusterRow {
        guard case .cluster(let answer) = try await ask(.cluster(ClusterQuery())) else {
            throw ControlError(code: .noCluster)
        }
        return answer.cluster
    }

    package func regions() async throws -> RegionTable {
        guard case .cluster(let answer) = try await ask(.cluster(ClusterQuery())) else {
            throw ControlError(code: .noCluster)
        }
        return answer.regions ?? .empty
    }

    /// All nodes, including removed ones.
    package func nodes() async throws -> [ClusterNodeInfo] {
        var nodes: [ClusterNodeInfo] = []
        while true {
            let query = NodesQuery(after: nodes.last?.node ?? 0, countMax: 1000)
            guard case .nodes(let page) = try await ask(.nodes(query)) else { return nodes }
            nodes += page.nodes
            if !page.hasMore { return nodes }
        }
    }

    package func shards() async throws -> [ShardInfo] {
        var shards: [ShardInfo] = []
        while true {
            let query = ShardsQuery(after: shards.last?.shard, countMax: 1000)
            guard case .shards(let page) = try await ask(.shards(query)) else { return shards }
            shards += page.shards
            if !page.hasMore { return shards }
        }
    }
}

extension ControlClient {
    /// All user groups.
    package func allGroups() async throws -> [AccountGroupInfo] {
        var groups: [AccountGroupInfo] = []
        while case .groups(let page) = try await ask(
            .groups(GroupsQuery(after: groups.last?.group ?? 0, countMax: 1_000)))
        {
            groups += page.groups
            guard page.hasMore else { break }
        }
        return groups
    }

    package func allDomains() async throws -> [DomainInfo] {
        var domains: [DomainInfo] = []
        while case .domains(let page) = try await ask(
            .domains(DomainsQuery(after: domains.last?.name ?? "", countMax: 1_000)))
        {
            domains += page.domains
            guard page.hasMore else { break }
        }
        return domains
    }
}
