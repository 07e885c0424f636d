internal import Cluster
internal import CommandLine
internal import Control
internal import Embeddings
internal import JSON
internal import Platform
internal import Schema

/// Commands for the embeddings server, which search by meaning needs.
struct EmbeddingsCommands: ConnectedCommands {
    private static let url = Key(
        required: "server", .string, help: "The server's address, such as http://10.0.0.5:8080.")
    private static let model = Key(
        optional: "model", .string, help: "The model's name on that server. Required.", reach: .flag
    )
    private static let credentials = Key(
        optional: "credentials", .string, help: "A file that contains the API key.", reach: .flag)
    private static let dimensions = Key(
        optional: "dimensions", .integer(1...EmbeddingsServer.dimensionCountMax),
        help: "The length of the model's vectors. Give it if only the nodes can reach the server.",
        reach: .flag)

    static let command = AdminCLICommand(
        group: "embeddings", summary: "Manage search by meaning and suggested tags.",
        commands: [
            Command(
                "set", summary: "Turn on search by meaning, or change its server or model.",
                discussion:
                    "The server needs OpenAI's /v1/embeddings, as llama.cpp and Ollama have it. It "
                    + "gets the first 8,000 characters of every user's files, and every search. "
                    + "With a new model, all files are embedded again.",
                examples: [
                    "cairn admin embeddings set http://127.0.0.1:11434/v1 --model all-minilm"
                ],
                arguments: [url],
                sections: [
                    HelpSection("Options", [model, credentials, dimensions, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.set() }),
            Command(
                "show", summary: "Show the server, the model, and the files that wait for them.",
                discussion: "Exit code 1 if a gateway has found that the server fails.",
                examples: ["cairn admin embeddings show"],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.show() }),
            Command(
                "disable", summary: "Stop sending texts and searches, and forget the API key.",
                discussion: "The vectors stay, so the same model needn't compute them again.",
                examples: ["cairn admin embeddings disable"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.turnOff() }),
        ])

    let admin: AdminCommands

    func set() async throws {
        var server = try wantedServer()
        let before = try await admin.cluster.settings()
        guard before[.searchEnabled] else {
            throw AdminCommands.Refused(description: "turn on the setting search.enabled first")
        }
        var similarityMin = Setting.embeddingsSimilarityMin.definition.defaultValue
        if server.dimensionCount == 0 {
            let measured = try await server.measure()
            server.dimensionCount = measured.dimensionCount
            similarityMin = SettingValue(number: UInt64(measured.similarityPercentMin))
        }
        let summary = "\(server.model) (\(server.dimensionCount) dimensions) at \(server.url)"
        if admin.isDryRun { return admin.plan(["send texts and searches to \(summary)"]) }
        let dimensions = UInt64(server.dimensionCount)
        // The URL is empty meanwhile, so that no server ever gets another server's key.
        var changes = [(Setting.embeddingsURL.name, SettingValue(text: ""))]
        // The same model keeps the threshold, which an operator may have adjusted.
        if (before[.embeddingsModel], before[.embeddingsDimensions]) != (server.model, dimensions) {
            changes += [
                (Setting.embeddingsSimilarityMin.name, similarityMin),
                (Setting.embeddingsModel.name, SettingValue(text: server.model)),
                (Setting.embeddingsDimensions.name, SettingValue(number: dimensions)),
            ]
        }
        changes.append((Setting.embeddingsAPIKey.name, SettingValue(text: server.apiKey)))
        changes.append((Setting.embeddingsURL.name, SettingValue(text: server.url)))
        for (name, value) in changes {
            try await admin.cluster.control(.putSetting(PutSetting(name: name, value: value)))
        }
        admin.say(
            "Search by meaning uses \(summary).\n`cairn admin embeddings show` shows the progress.",
            object([("done", .boolean(true)), ("dimensions", number(server.dimensionCount))]))
    }

    private func wantedServer() throws -> EmbeddingsServer {
        func isPrintable(_ text: String) -> Bool {
            (1...1_024).contains(text.utf8.count)
                && text.utf8.allSatisfy { (0x21...0x7E).contains($0) }
        }
        let url = admin.settings[Self.url]
        guard isPrintable(url), url.hasPrefix("http://") || url.hasPrefix("https://"),
            !url.contains("@")
        else {
            throw UsageError(
                description: "the URL must begin with http:// or https://, and contain no password")
        }
        guard let model = admin.settings[Self.model], (1...255).contains(model.utf8.count) else {
            throw UsageError(
                description: "give the model's name with --model, in at most 255 bytes")
        }
        var key = ""
        if let path = admin.settings[Self.credentials] {
            let words = try SmallFile.text(at: path).split(whereSeparator: \.isWhitespace)
            guard words.count == 1, isPrintable(String(words[0])) else {
                throw UsageError(description: "\(path) must contain only the API key")
            }
            key = String(words[0])
        }
        return EmbeddingsServer(
            url: url, model: model, apiKey: key,
            dimensionCount: admin.settings[Self.dimensions] ?? 0)
    }

    func show() async throws {
        guard let server = EmbeddingsServer(try await admin.cluster.settings()) else {
            return admin.say(
                "Search by meaning is off; `cairn admin embeddings set` turns it on.",
                object([("enabled", .boolean(false))]))
        }
        let status = try await ClusterStatus.take(admin.cluster)
        let jobs = try await JobSummary.all(in: status, isComplete: false).first {
            $0.kind == .embed
        }
        let waitingCount = jobs.map { $0.waitingCount + $0.runningCount } ?? 0
        let (backfillCount, problems) = (jobs?.backfillCount ?? 0, jobs?.advice ?? [])
        let lines = [
            "Server: \(server.url)\(server.apiKey.isEmpty ? "" : ", with an API key")",
            "Model: \(server.model) (\(server.dimensionCount) dimensions)",
            "Files waiting: \(waitingCount)"
                + (backfillCount == 0 ? "" : ", and older files of \(backfillCount) of the drives"),
        ]
        admin.say(
            (lines + problems.map { "Problem: \($0)" }).joined(separator: "\n"),
            object([
                ("enabled", .boolean(true)), ("url", .string(server.url)),
                ("model", .string(server.model)), ("dimensions", number(server.dimensionCount)),
                ("has_api_key", .boolean(!server.apiKey.isEmpty)),
                ("waiting", number(waitingCount)),
                ("backfilling_drives", number(backfillCount)),
                ("problems", array(problems.map { JSONValue(.string($0)) })),
            ]))
        if !problems.isEmpty { Terminal.exit(.failed) }
    }

    func turnOff() async throws {
        _ = try await admin.cluster.settings()
        if admin.isDryRun { return admin.plan(["turn off search by meaning"]) }
        for setting in [Setting.embeddingsURL, .embeddingsAPIKey] {
            _ = try await admin.cluster.control(.resetSetting(ResetSetting(name: setting.name)))
        }
        admin.say("Search by meaning is off.", object([("done", .boolean(true))]))
    }
}
