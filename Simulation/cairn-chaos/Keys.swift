internal import Chaos
internal import CommandLine

enum ChaosSubcommand: Sendable {
    case run
    case story(ChaosScenario.Title)

    var name: String {
        switch self {
        case .run: "run"
        case .story(let title): title.rawValue
        }
    }

    /// Whether the job mounts its own disks.
    var mounts: Bool {
        switch self {
        case .story(.fullDisk), .story(.stalledDisk): true
        default: false
        }
    }
}

enum ChaosFlags {
    enum Network: String, CaseIterable, Sendable {
        case loopback
        case lab
    }

    static let nodes = Key(
        "nodes", .integer(3...7), default: 3, help: "The number of nodes.", reach: .flag)
    static let time = Key(
        "for", .duration(.seconds(1) ... .seconds(86_400)), default: .seconds(60),
        help: "How long to inject faults.", reach: .flag)
    static let network = Key(
        optional: "network", Kind<Network>.choice("NETWORK"),
        help:
            "lab: run nodes in network namespaces, and partition them too. Needs root. "
            + "The default is lab if this machine supports it.", reach: .flag)
    static let seed = Key(
        optional: "seed", .integer(1...Int.max), help: "Selects the faults; random by default.",
        reach: .flag)
    static let folder = Key(
        "folder", .path, default: ".build/chaos", help: "The folder for the run's files.",
        reach: .flag)
    static let cairn = Key(
        optional: "cairn", .path,
        help: "The cairn executable; by default, the one next to this program.",
        reach: .flag)
    static let gapMax = Key(
        "gap-max", .duration(.milliseconds(100) ... .seconds(3600)), default: .seconds(5),
        help: "The longest allowed gap between writes while a majority is healthy.", reach: .flag)

    static let common = HelpSection("Run", [seed, folder, cairn, gapMax])
}

let program = Program<ChaosSubcommand>(
    "cairn-chaos",
    summary: "Injects faults into clusters of real processes, and checks their guarantees.",
    variablePrefix: nil,
    commands: [
        Command(
            "run",
            summary: "Kill, pause, stop, wipe and cut off nodes at random, under load.",
            discussion:
                "Prints the faults that are possible here, the seed that selects them, and "
                + "each action. Clients record every request and response, in a file for "
                + "each key. The run passes if all are linearizable, writes continued while a "
                + "majority was healthy, and all nodes recovered. Nodes exit with the run. Exit "
                + "codes: 0 passed, or skipped with a line that says why, 1 failed, 64 wrong usage.",
            examples: [
                Example("cairn-chaos run --for 20m --nodes 5", "Run for twenty minutes."),
                Example("cairn-chaos run --network lab", "Skip the run without a lab."),
            ],
            sections: [
                HelpSection("Faults", [ChaosFlags.nodes, ChaosFlags.time, ChaosFlags.network]),
                ChaosFlags.common,
            ], action: .run),
        story(.replace, "Replace three nodes, one after the other, under load."),
        story(.grow, "Grow from one node to five, and shrink to three, under load."),
        story(.fullDisk, "Fill a follower's disk, the leader's, then all disks. Needs root."),
        story(.stalledDisk, "Stall the leader's disk for a while. Needs root."),
        story(.wrongClock, "Set a node's clock an hour ahead, another's behind."),
        story(.strangers, "Open ten thousand unauthenticated connections to every port."),
    ])

private func story(_ title: ChaosScenario.Title, _ summary: String) -> Command<ChaosSubcommand> {
    Command(
        title.rawValue, summary: summary, sections: [ChaosFlags.common], action: .story(title))
}
