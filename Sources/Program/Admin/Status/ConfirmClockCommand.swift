internal import Cluster
internal import CommandLine
internal import JSON
internal import NativeClient
internal import Platform
internal import Schema
internal import World

/// Makes the cluster's date follow the nodes' clocks, after these were wrong (`ClockState`).
struct ConfirmClockCommand: ConnectedCommands {
    private static let yes = Key(flag: "yes", help: "Confirm the date that the command shows.")
    private static let force = Key(
        flag: "force", help: "Go back even if expired links and tokens may then work again.")

    static let command = AdminCLICommand(
        group: "clock", summary: "Confirm the date after the clocks have jumped.",
        commands: [
            AdminCLICommand(
                "confirm", summary: "Confirm that the clocks are right, after they have jumped.",
                discussion:
                    "If a clock was ahead, this sets the cluster's date back. If the cluster was "
                    + "switched off, that time then counts for deleting old data.",
                examples: ["cairn admin clock confirm"],
                sections: [
                    HelpSection("Options", [yes, force, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.run() })
        ])

    let admin: AdminCommands

    func run() async throws {
        let before = try await mark(nil)
        let now = SystemClock.shared.wallTime().stored
        let (isForced, proven) = (admin.settings[Self.force], before.clock?.proven ?? 0)
        guard isForced || proven <= now + ClockState.tolerance else {
            throw AdminCommands.Refused(
                description: "the clock shows \(date(now)), but the cluster has run until "
                    + "\(date(proven)); set the clock. If it is right, and was ahead for days or "
                    + "since the first start, add --force")
        }
        var steps = ["take \(date(now)) as the right date"]
        if before.date > now + ClockState.tolerance {
            steps.append(
                "set the cluster's date back from \(date(before.date)), so that links and tokens "
                    + "which expire in between work again")
        }
        if now > proven + ClockState.tolerance {
            steps.append(
                "delete the trash and the versions that have expired since \(date(proven))")
        }
        if admin.isDryRun { return admin.plan(steps) }
        guard admin.settings[Self.yes] else {
            throw AdminCommands.Refused(
                description:
                    "this would \(steps.joined(separator: ", and ")); check the date, and add --yes"
            )
        }
        let after = try await mark(ClockConfirmation(date: now, isForced: isForced))
        admin.say(
            "The cluster's date is \(date(after.date)).",
            object([("date", .string(date(after.date)))]))
    }

    private func mark(_ confirmation: ClockConfirmation?) async throws -> ClientMarked {
        let mark = ClientMark(
            group: StateMachineFactory.control, after: 0, confirmation: confirmation)
        guard case .done(let done) = try await admin.cluster.client.ask(.mark(mark)) else {
            throw ControlError(code: .malformed)
        }
        return try ClientMarked(decoding: done.answer)
    }
}
