internal import Cluster
internal import CommandLine
internal import JSON
internal import NativeClient
internal import Schema

/// Commands for the built-in key-value store, for smoke tests and scripts.
struct KeyValueCommands {
    private static let key = Key(required: "key", .string, help: "Up to 4 KiB.")
    private static let value = Key(required: "value", .string, help: "Up to 500 KiB.")
    private static let expected = Key(
        optional: "expect", .string, help: "The value that the key must have.", reach: .flag)
    private static let absent = Key(
        "expect-absent", .boolean, default: false, help: "The key must not exist.",
        reach: .flag)
    private static let watches = Key(
        "watch", .boolean, default: false, help: "Print the value again whenever it changes.",
        reach: .flag)
    private static let from = Key("from", .string, default: "", help: "The first key.")
    private static let to = Key(
        optional: "to", .string, help: "The end of the range, exclusive.", reach: .flag)
    private static let limit = Key(
        "limit", .integer(1...4096), default: 100, help: "The maximum number of keys.", reach: .flag
    )
    private static let descending = Key(
        "descending", .boolean, default: false, help: "List in descending order.", reach: .flag)

    static let command = AdminCLICommand(
        group: "kv", summary: "Read and write the built-in key-value store.",
        discussion: "Intended for tests and scripts. Operations are linearizable, and writes are "
            + "replicated and synced before they return. A retried write is applied only once.",
        commands: [
            Command(
                "get", summary: "Print a value; exit code 1 if there is none.",
                examples: ["cairn kv get colour"], arguments: [key],
                sections: [HelpSection("Waiting", [watches]), ClusterConnectionFlags.section],
                action: AdminAction { settings, _ in try await Self(settings).get() }),
            Command(
                "put", summary: "Set a value.",
                examples: ["cairn kv put colour blue"], arguments: [key, value],
                sections: [ClusterConnectionFlags.section],
                action: AdminAction { settings, _ in try await Self(settings).put() }),
            Command(
                "del", summary: "Remove a key.",
                examples: ["cairn kv del colour"], arguments: [key],
                sections: [ClusterConnectionFlags.section],
                action: AdminAction { settings, _ in try await Self(settings).delete() }),
            Command(
                "cas", summary: "Set a value if the current one is as expected.",
                examples: ["cairn kv cas colour red --expect blue"],
                arguments: [key, value],
                sections: [
                    HelpSection("Expectation", [expected, absent]), ClusterConnectionFlags.section,
                ],
                rules: [
                    KeyConstraint(
                        [expected, absent], sentence: "give exactly one of them",
                        holds: { ($0[expected] != nil) != $0[absent] })
                ], action: AdminAction { settings, _ in try await Self(settings).compareAndSet() }),
            Command(
                "range", summary: "List keys and their values.",
                examples: ["cairn kv range"], arguments: [from],
                sections: [
                    HelpSection("Range", [to, limit, descending]), ClusterConnectionFlags.section,
                ],
                action: AdminAction { settings, _ in try await Self(settings).range() }),
        ])

    private let settings: Settings
    private let cluster: ClusterConnection

    init(_ settings: Settings) throws {
        self.settings = settings
        cluster = try ClusterConnection(settings)
    }

    private struct Failed: Error, CustomStringConvertible {
        let description: String
    }

    private var write: MapStepAction {
        .put(MapPut(key: bytes(Self.key), value: bytes(Self.value)))
    }

    private func put() async throws { try await change([write]) }

    private func delete() async throws {
        try await change([.remove(MapRemove(key: bytes(Self.key)))])
    }

    private func compareAndSet() async throws {
        let value = settings[Self.expected].map { Array($0.utf8) }
        try await change([.expect(MapExpect(key: bytes(Self.key), value: value)), write])
    }

    private func bytes(_ key: Key<String>) -> [UInt8] { Array(settings[key].utf8) }

    private func change(_ actions: [MapStepAction]) async throws {
        let transaction = MapTransaction(steps: actions.map { MapStep(action: $0) })
        let answer = try await cluster.command(StateMachineFactory.map, bytes(of: transaction))
        guard !answer.isEmpty, let outcome = try? MapOutcome(decoding: answer) else {
            throw Failed(description: "the key is longer than 4 KiB, or the value than 1 MiB")
        }
        guard outcome.isDone else {
            throw Failed(
                description: "nothing was changed: the key does not have the expected value; "
                    + "`cairn kv get` shows the current one")
        }
        if settings[Terminal.json] {
            Terminal.put(object([("done", .boolean(true))]).text + "\n")
        }
    }

    private func bytes(of message: some Message) throws -> [UInt8] {
        do throws(SchemaError) { return try message.encoded() } catch {
            throw Failed(description: "the key is longer than 4 KiB, or the value than 1 MiB")
        }
    }

    private func pairs(_ question: MapQueryQuestion) async throws -> MapPairs {
        let answer = try await cluster.client.read(
            StateMachineFactory.map, bytes(of: MapQuery(question: question)))
        return try MapPairs(decoding: answer)
    }

    private func get() async throws {
        let query = try bytes(of: MapQuery(question: .get(MapGet(key: bytes(Self.key)))))
        var answer = try await cluster.client.read(StateMachineFactory.map, query)
        try show(answer)
        var isWaiting = false
        while settings[Self.watches] {
            do {
                let next = try await cluster.client.read(
                    StateMachineFactory.map, query, unlike: answer, waitingFor: bytes(Self.key))
                if next != answer { try show(next) }
                (answer, isWaiting) = (next, false)
            } catch let error as ClientError {
                switch error {
                case .timedOut, .unreachable: break
                case .refused, .malformed: throw error
                }
                if !isWaiting { Terminal.say("No node is reachable; still watching.\n") }
                isWaiting = true
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func show(_ answer: [UInt8]) throws {
        guard let found = try MapPairs(decoding: answer).pairs.first else {
            if settings[Self.watches] { return Terminal.say("there is no such key now\n") }
            throw Failed(description: "there is no key \(settings[Self.key])")
        }
        let value = String(decoding: found.value, as: UTF8.self)
        Terminal.put(
            (settings[Terminal.json] ? object([("value", .string(value))]).text : value) + "\n")
    }

    private func range() async throws {
        let answer = try await pairs(
            .range(
                MapRange(
                    lower: bytes(Self.from), upper: settings[Self.to].map { Array($0.utf8) },
                    countMax: UInt32(settings[Self.limit]),
                    isDescending: settings[Self.descending])))
        let rows = answer.pairs.map {
            (String(decoding: $0.key, as: UTF8.self), String(decoding: $0.value, as: UTF8.self))
        }
        if settings[Terminal.json] {
            let items = rows.map { object([("key", .string($0.0)), ("value", .string($0.1))]) }
            return Terminal.put(
                object([("pairs", array(items)), ("truncated", .boolean(answer.isCut))]).text + "\n"
            )
        }
        Terminal.put(rows.map { "\($0.0)\t\($0.1)\n" }.joined())
        if answer.isCut {
            Terminal.say("more keys exist; raise --limit, or continue from the last key\n")
        }
    }
}
