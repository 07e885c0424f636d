internal import JSON
internal import CommandLine
internal import Platform
internal import World

/// Shows the cluster on one screen, once or repeatedly.
struct StatusCommands: ConnectedCommands {
    private static let every = Key(
        "interval", .duration(.milliseconds(200) ... .seconds(3600)), default: .seconds(2),
        help: "The time between updates.", reach: .flag)
    private static let count = Key(
        "count", .integer(0...1_000_000), default: 0,
        help: "Stop after this many updates; 0 for no limit.", reach: .flag)

    static let commands = [
        AdminCLICommand(
            "status", summary: "Show the cluster's status; exit code 1 unless it is healthy.",
            examples: ["cairn admin status"],
            sections: [ClusterConnectionFlags.section], action: perform { try await $0.status() }),
        AdminCLICommand(
            "watch", summary: "Show the status continuously, with commit rates, until Ctrl-C.",
            discussion: "With --json, each update is one line.",
            examples: ["cairn admin watch"],
            sections: [HelpSection("Options", [every, count]), ClusterConnectionFlags.section],
            action: perform { try await $0.watch() }),
    ]

    let admin: AdminCommands

    func status() async throws {
        let look = try await ClusterStatus.takeInFull(admin.cluster)
        admin.say(look.text, look.json)
        if !look.isHealthy { Terminal.exit(.failed) }
    }

    func watch() async throws {
        let (every, count) = (admin.settings[Self.every], admin.settings[Self.count])
        var before: (look: ClusterStatus, at: Instant)?
        var number = 0
        var cluster = admin.cluster
        while true {
            do {
                let look =
                    number == 0
                    ? try await ClusterStatus.takeAfterReplicaCheck(cluster)
                    : try await ClusterStatus.take(cluster)
                // Learn other addresses, since the given node may be the next to fail.
                cluster = cluster.knowing(look.addressesForClients)
                let now = SystemClock.shared.now()
                show(look, rates: before.map { rates(from: $0.look, to: look, in: now - $0.at) })
                before = (look, now)
            } catch {
                // Keep polling after an error: the operator wants to see when the cluster comes
                // back.
                redraw("\(explained(error))\n")
            }
            number += 1
            if number == count { return }
            try await Task.sleep(for: every)
        }
    }

    private func rates(
        from before: ClusterStatus, to after: ClusterStatus, in time: Duration
    ) -> [UInt64: UInt64] {
        var rates: [UInt64: UInt64] = [:]
        let milliseconds = UInt64(max(1, time.nanoseconds / 1_000_000))
        for group in after.groups {
            guard let old = before.groups.first(where: { $0.number == group.number }) else {
                continue
            }
            rates[group.number] =
                (group.commit - min(group.commit, old.commit)) * 1000 / milliseconds
        }
        return rates
    }

    private func show(_ look: ClusterStatus, rates: [UInt64: UInt64]?) {
        if admin.settings[Terminal.json] { return Terminal.put(look.json.text + "\n") }
        var text = look.text
        if let rates, !rates.isEmpty {
            let shown = look.groups.map { "\($0.name): \(rates[$0.number] ?? 0)" }
            text += "\n\nCommits per second: " + shown.joined(separator: ", ")
        }
        redraw(
            date(SystemClock.shared.wallTime().stored) + "  " + text
                + "\n")
    }

    private func redraw(_ text: String) {
        guard Terminal.isInteractive, !admin.settings[Terminal.json] else {
            return Terminal.put(text)
        }
        // Move the cursor home and clear only after the new text, to avoid flicker.
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        Terminal.put("\u{1b}[H" + lines.joined(separator: "\u{1b}[K\n") + "\u{1b}[J")
    }
}
