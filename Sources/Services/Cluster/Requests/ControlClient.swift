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

    /// Throws the group's refusal as a `ControlError`.
    package func ask<Question: ControlQuestion>(_ query: Question) async throws -> Question.Answer {
        try Question.answer(from: await ask(query.question))
    }

    package func cluster() async throws -> ClusterRow { try await ask(ClusterQuery()).cluster }
    package func settings() async throws -> SettingsAnswer { try await ask(SettingsQuery()) }

    package func regions() async throws -> RegionTable {
        try await ask(ClusterQuery()).regions ?? .empty
    }

    /// All nodes, including removed ones.
    package func nodes() async throws -> [ClusterNodeInfo] {
        try await all(\.nodes, \.hasMore) { NodesQuery(after: $0?.node ?? 0, countMax: 1_000) }
    }

    package func shards() async throws -> [ShardInfo] {
        try await all(\.shards, \.hasMore) { ShardsQuery(after: $0?.shard, countMax: 1_000) }
    }

    /// All accounts, including teams and deleted accounts.
    package func allAccounts() async throws -> [AccountInfo] {
        try await all(\.accounts, \.hasMore) {
            AccountsQuery(after: $0?.account ?? 0, countMax: 1_000)
        }
    }

    /// All user groups.
    package func allGroups() async throws -> [AccountGroupInfo] {
        try await all(\.groups, \.hasMore) { GroupsQuery(after: $0?.group ?? 0, countMax: 1_000) }
    }

    package func allDomains() async throws -> [DomainInfo] {
        try await all(\.domains, \.hasMore) { DomainsQuery(after: $0?.name ?? "", countMax: 1_000) }
    }

    /// The names of the linked accounts that would stay active after their owners have left.
    package func accountsThatSCIMOverlooks() async throws -> [String] {
        var (names, question) = ([] as [String], IdentityProviderQuery(unmanagedAfter: 0))
        while question.unmanagedAfter != nil {
            let page = try await ask(question)
            names += page.unmanaged.map(\.name)
            question.unmanagedAfter = page.next
        }
        return names
    }

    /// Joins the pages of a list. `page` makes the query for the elements after the last one.
    package func all<Question: ControlQuestion, Element>(
        _ elements: (Question.Answer) -> [Element], _ hasMore: (Question.Answer) -> Bool,
        page: (_ last: Element?) -> Question
    ) async throws -> [Element] {
        var all: [Element] = []
        while true {
            let answer = try await ask(page(all.last))
            all += elements(answer)
            if !hasMore(answer) { return all }
        }
    }
}

extension ControlQuestion {
    /// Throws a refusal, and an answer to another question.
    package static func answer(from any: ControlQueryAnswerAnswer) throws(ControlError) -> Answer {
        if case .refused(let error) = any { throw error }
        guard let answer = answer(in: any) else { throw ControlError(code: .malformed) }
        return answer
    }
}
