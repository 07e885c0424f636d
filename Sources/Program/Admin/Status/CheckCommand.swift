internal import Cluster
internal import CommandLine
internal import JSON
internal import NativeClient
internal import Schema

/// `cairn admin check`: has the leader of each group check its rows.
struct CheckCommand: ConnectedCommands {
    static let command = AdminCLICommand(
        "check", summary: "Check the metadata's consistency, and recount the usage.",
        discussion: "Each group's leader reads all its rows, while the cluster keeps serving. It "
            + "checks the trees, indexes, shares and references to chunks, and recounts each "
            + "drive's usage. Nothing is changed, and the exit code is 1 if there is a problem. "
            + "`cairn admin storage scrub` verifies the contents of files.",
        examples: ["cairn admin check"], sections: [ClusterConnectionFlags.section],
        action: perform { try await $0.run() })

    let admin: AdminCommands

    private func run() async throws {
        let status = try await ClusterStatus.take(admin.cluster)
        let groups = status.groups.filter { $0.number != StateMachineFactory.map && !$0.isStarting }
        var found: [(group: ClusterStatus.Group, text: String)] = []
        for (index, group) in groups.enumerated() {
            if Terminal.isInteractive {
                Terminal.say("Checking group \(group.name) (\(index + 1) of \(groups.count))\n")
            }
            do { found += try await problems(of: group, status).map { (group, $0) } } catch {
                found.append((group, "not checked: \(error)"))
            }
        }
        let lines = found.map { Terminal.escaped("group \($0.group.name): \($0.text)") }
        let problems = found.map {
            object([("group", number($0.group.number)), ("problem", .string($0.text))])
        }
        admin.say(
            found.isEmpty
                ? "No problems in \(groups.count) groups." : lines.joined(separator: "\n"),
            object([("groups", number(groups.count)), ("problems", array(problems))]))
        if !found.isEmpty { Terminal.exit(.failed) }
    }

    private func problems(of group: ClusterStatus.Group, _ status: ClusterStatus) async throws
        -> [String]
    {
        guard let address = group.leader.flatMap(status.addressForClients) else {
            throw AdminCommands.Refused(description: "it has no leader; see `cairn admin status`")
        }
        // A large shard takes long, and sends nothing meanwhile.
        let time = Duration.seconds(86_400)
        let answer = try await admin.cluster.ask(
            [address], .check(ClientCheck(group: group.number)), isAlone: false, timeout: time,
            silenceMax: time)
        guard case .done(let done) = answer else { throw ClientError.malformed(address) }
        return String(decoding: done.answer, as: UTF8.self).split(separator: "\n").map(String.init)
    }
}
