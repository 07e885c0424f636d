internal import JSON
internal import CommandLine
internal import Schema
internal import World

/// Commands that inspect a cluster and change its members. Each noun has its own file.
struct AdminCommands {
    static let how = HelpSection("Options", [Terminal.dryRun])
    static let node = Key(required: "node", .string, help: "The node's ID or name.")

    private static let conflictRetryCountMax = 10

    let settings: Settings
    let cluster: ClusterConnection

    init(_ settings: Settings) throws {
        self.settings = settings
        cluster = try ClusterConnection(settings)
    }

    init(_ settings: Settings, _ cluster: ClusterConnection) {
        self.settings = settings
        self.cluster = cluster
    }

    /// An error that says why a command was refused, and what to do.
    struct Refused: Error, CustomStringConvertible {
        let description: String
    }

    func say(_ text: String, _ json: JSONValue) {
        settings.say(text, json)
    }

    var isDryRun: Bool { settings.isDryRun }

    func plan(_ steps: [String]) { settings.plan(steps) }

    /// Runs the command. A dry run only validates it, prints `step` and returns nil.
    func change(_ command: ControlCommandBody, _ step: String) async throws -> ControlAnswer? {
        guard isDryRun else { return try await cluster.control(command) }
        try await cluster.attempt(command)
        plan([step])
        return nil
    }

    /// Runs `attempt` again, with all its checks, if a record changed between its read and its write.
    /// The cluster updates the records of nodes and shards on its own, at any time.
    func retryingOnConflict(_ attempt: () async throws -> Void) async throws {
        for _ in 0..<Self.conflictRetryCountMax {
            do {
                return try await attempt()
            } catch let error as ControlError where error.code == .changed {}
        }
        try await attempt()
    }
}

/// An ID for JSON output. From 2^53 it is a string, because jq and JavaScript would round a number.
func identifier(_ id: UInt64) -> JSONValue.Content {
    id < 1 << 53 ? number(id) : .string("\(id)")
}

/// Formats a cluster timestamp for text and JSON output.
func date(_ nanoseconds: UInt64) -> String {
    WallTime(stored: nanoseconds).text
}
