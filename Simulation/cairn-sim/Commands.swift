internal import CommandLine
internal import DriveShards
internal import HuntRunner
internal import JSON
internal import RaftCluster
internal import Scenarios
internal import StorageMachines
internal import SyncDevices

/// The commands of `cairn-sim`. `main.swift` runs them.
enum SimulatorSubcommand: Sendable {
    case cases, histories, explore
    case run, scenarios, hunts, replay, shrink
    case hunt(@Sendable (Settings) -> Hunt)
}

enum SimulatorFlags {
    static let paths = Key(
        required: "paths", .list(of: .path), help: "Files, or folders with files.")
    static let rewrites = Key(
        "rewrite", .boolean, default: false,
        help: "Rewrite the scripts' expected outputs with the actual outputs.",
        reach: .flag)

    static let subject = Key(
        required: "run", .subject, help: "A run's seed, or a file that holds a scenario.")
    static let scenario = Key(
        optional: "scenario", Kind<String>.string,
        help: "The scenario; without it, the seed decides. `cairn-sim scenarios` lists them.",
        reach: .flag)
    static let files = Key(
        "files", Kind<String>.path, default: "Simulation/Hunts/Scenarios/Regressions",
        help: "A folder with scenarios that once failed.", reach: .flag)
    static let minutes = Key(
        optional: "minutes", .integer(1...100_000), help: "Stop after this time, if not earlier.",
        reach: .flag)
    static let keepsGoing = Key(
        "keep-going", Kind<Bool>.boolean, default: false,
        help: "Continue after a failed run.", reach: .flag)
    static let isBrief = Key(
        "brief", Kind<Bool>.boolean, default: false,
        help: "Run each seed's plan in half the time.", reach: .flag)
    static let digests = Key(
        "digests", Kind<Bool>.boolean, default: false,
        help: "Print a hash of all that happens in each run.", reach: .flag)
    static let html = Key(
        "html", Kind<Bool>.boolean, default: false,
        help: "Print a web page with a lane for each machine and caller.", reach: .flag)
    static let json = Key(
        "json", Kind<Bool>.boolean, default: false, help: "Print one JSON object.", reach: .flag)

    static let seeds = Key(
        "seeds", .seeds, default: 1...10, help: "One seed, or a range from the first to the last.",
        reach: .flag)
    static let length = Key(
        "length", .integer(1...100), default: 100,
        help: "End the workload after this percentage of it.", reach: .flag)
    static let faults = Key(
        optional: "faults", Kind<ServerPlans.Faults>.choice("KIND"),
        help: "Inject only these faults into whole servers.", reach: .flag)
    static let nodes = Key(
        optional: "nodes", .integer(1...9), help: "Begin with this many whole servers.",
        reach: .flag)
    static let logsCalls = Key(
        "calls", Kind<Bool>.boolean, default: false,
        help: "Show every call of the sync engines.", reach: .flag)
    static let members = Key(
        optional: "members", .integer(1...9), help: "Members of each cluster; 3, 5 and 7 in turn.",
        reach: .flag)

    static let start = Key(
        "start", .choice("START"), default: StateSpaceSearch.StartingState.fresh,
        help: "An empty group, or two members with rival logs.", reach: .flag)
    static let campaigns = bound("campaigns", 1, "Times that a member campaigns.")
    static let silences = bound("silences", 0, "Times that a member's election timeout passes.")
    static let crashes = bound("crashes", 0, "Crashes, each with any part of the pending writes.")
    static let proposals = bound("proposals", 1, "Commands proposed.")
    static let copies = bound("copies", 0, "Messages that arrive twice.")
    static let packets = bound("packets", 4, "Messages in flight at once; older ones are lost.")
    static let states = Key(
        "states", .integer(1...1_000_000_000), default: 100_000_000,
        help: "Distinct states after which the search stops.", reach: .flag)

    static let plans = HelpSection("Plans", [scenario, faults, nodes, isBrief, files])
    static let search = HelpSection("Search", [seeds, minutes, keepsGoing, digests, json])
    static let bounds = HelpSection(
        "Bounds", [start, campaigns, silences, crashes, proposals, copies, packets, states])

    private static func bound(_ name: String, _ standard: Int, _ help: String) -> Key<Int> {
        Key(name, .integer(0...100), default: standard, help: help, reach: .flag)
    }

    static func scope(_ settings: Settings) -> StateSpaceSearch.SearchBounds {
        var scope = StateSpaceSearch.SearchBounds()
        scope.start = settings[start]
        scope.campaignCount = settings[campaigns]
        scope.silenceCount = settings[silences]
        scope.crashCount = settings[crashes]
        scope.proposalCount = settings[proposals]
        scope.copyCount = settings[copies]
        scope.packetCountMax = settings[packets]
        return scope
    }
}

/// Identifies a run, by a seed or by a scenario file.
enum RunSelector: Hashable, Sendable {
    case seed(UInt64)
    case file(String)
}

extension Kind<RunSelector> {
    fileprivate static var subject: Kind {
        Kind(
            "SEED|FILE", noun: "a seed or a file",
            parse: { text throws(Refusal) in
                guard !text.isEmpty else { throw Refusal("must be a seed or a file") }
                return UInt64(text).map { .seed($0) } ?? .file(text)
            },
            write: {
                switch $0 {
                case .seed(let seed): JSONValue(.string("\(seed)"))
                case .file(let path): JSONValue(.string(path))
                }
            })
    }
}

extension Kind<ClosedRange<UInt64>> {
    /// A range of seeds, such as `1..1000`.
    fileprivate static var seeds: Kind {
        Kind(
            "FIRST..LAST", noun: "a range of seeds such as 1..1000",
            parse: { text throws(Refusal) in
                let ends = text.split(separator: ".").map { UInt64($0) }
                guard (1...2).contains(ends.count), let first = ends[0],
                    let last = ends[ends.count - 1], first <= last
                else { throw Refusal("must be a range of seeds such as 1..1000") }
                return first...last
            },
            write: { JSONValue(.string("\($0.lowerBound)..\($0.upperBound)")) })
    }
}

private func hunt(
    _ name: String, _ summary: String, _ flags: any AnyKey...,
    make: @escaping @Sendable (Settings) -> Hunt
) -> Command<SimulatorSubcommand> {
    Command(
        name, summary: summary,
        discussion: "Exit codes: 0 all checks held, 1 some failed, 64 wrong usage.",
        examples: [
            Example("cairn-sim \(name) --seeds 1..1000", "Search for a few minutes."),
            Example("cairn-sim \(name) --seeds 17", "What happens in seed 17."),
        ],
        sections: [HelpSection("Runs", [SimulatorFlags.seeds, SimulatorFlags.length] + flags)],
        action: .hunt(make))
}

let program = Program<SimulatorSubcommand>(
    "cairn-sim",
    summary: "Simulates Cairn under partitions, crashes and other faults.",
    variablePrefix: nil,
    commands: [
        Command(
            "run",
            summary: "Run simulated clusters under partitions, crashes and other faults.",
            discussion: "Each seed draws a plan: nodes, features, faults. With --seeds alone, the "
                + "plans that once failed come first, and then all scenarios in turn. Otherwise "
                + "the scenario is `servers`. The first run that fails ends it. Exit codes: 0 all "
                + "runs are clean, 1 one is not, 64 wrong usage.",
            examples: [
                Example("cairn-sim run", "Ten runs of whole servers."),
                Example("cairn-sim run --faults partitions --nodes 5", "Partition five servers."),
                Example("cairn-sim run --seeds 1..1000", "A thousand seeds of all scenarios."),
                Example(
                    "cairn-sim run --seeds 1..1000000 --scenario disks --minutes 30",
                    "Half an hour of bad disks."),
            ],
            sections: [SimulatorFlags.plans, SimulatorFlags.search],
            action: .run),
        Command(
            "scenarios",
            summary: "List the scenarios, one per line.",
            examples: [Example("cairn-sim scenarios", "Their names and descriptions.")],
            sections: [HelpSection("Files", [SimulatorFlags.files])],
            action: .scenarios),
        Command(
            "hunts",
            summary: "List the ways to search for bugs with seeds, one per line.",
            examples: [Example("cairn-sim hunts", "The arguments of each, without --seeds.")],
            action: .hunts),
        Command(
            "replay",
            summary: "Show what happens in a run.",
            examples: [
                Example("cairn-sim replay 17", "The timeline of seed 17."),
                Example("cairn-sim replay found.scenario", "The timeline of a scenario file."),
                Example("cairn-sim replay 17 --html > 17.html", "The same timeline as a chart."),
            ],
            arguments: [SimulatorFlags.subject],
            sections: [SimulatorFlags.plans, HelpSection("Output", [SimulatorFlags.html])],
            action: .replay),
        Command(
            "shrink",
            summary: "Print a minimal scenario that fails like a given run.",
            discussion: "Leaves out faults, callers, nodes and operations as long as the same "
                + "checker still finds something wrong. Exit codes: 0 shrunk, 1 the run is "
                + "clean, 64 wrong usage.",
            examples: [
                Example("cairn-sim shrink 17 > found.scenario", "Shrink seed 17.")
            ],
            arguments: [SimulatorFlags.subject],
            sections: [SimulatorFlags.plans, HelpSection("Search", [SimulatorFlags.minutes])],
            action: .shrink),
        hunt("raft", "Run clusters of Raft cores.", SimulatorFlags.members) {
            .raft(memberCount: $0[SimulatorFlags.members])
        },
        hunt("stores", "Run one chunk store and one storage node under disk faults.") { _ in .stores
        },
        hunt("chunks", "Run storage nodes with repair and garbage collection.") { _ in .chunks },
        hunt("tiers", "Run storage nodes with erasure coding, several disks and a cold store.") {
            _ in .tiers
        },
        hunt("shards", "Run the drives' state machines against a model.") { _ in .shards },
        hunt("rewinds", "Rearrange a drive, and rewind its folders.") { _ in .rewinds },
        hunt("devices", "Run three devices that sync a folder.", SimulatorFlags.logsCalls) {
            .devices(logsCalls: $0[SimulatorFlags.logsCalls])
        },
        Command(
            "explore",
            summary: "Explore every state of three Raft cores, within bounds.",
            discussion: "Prints the number of distinct states, or the steps that break a rule. "
                + "Exit codes: 0 all held, 1 a rule was broken, 64 wrong usage.",
            examples: [
                Example("cairn-sim explore --campaigns 1 --crashes 1", "Takes a minute."),
                Example("cairn-sim explore --start conflict", "Two rival logs."),
            ],
            sections: [SimulatorFlags.bounds],
            action: .explore),
        Command(
            "cases",
            summary: "Run scripts of commands with their expected outputs.",
            discussion: "Prints a line for each case that differs, with the expected and "
                + "actual output. Exit codes: 0 all passed, 1 some failed, 64 wrong usage.",
            examples: [Example("cairn-sim cases Tests/Unit/Scripts", "All scripts of a folder.")],
            arguments: [SimulatorFlags.paths],
            sections: [HelpSection("Expectations", [SimulatorFlags.rewrites])],
            action: .cases),
        Command(
            "histories",
            summary: "Check recorded histories for linearizability.",
            discussion: "A file's name says what is expected: NAME.ok.EXT or NAME.bad.EXT. "
                + "Prints a line for each file whose verdict differs. Exit codes: 0 all agreed, "
                + "1 some differed, 64 wrong usage.",
            examples: [Example("cairn-sim histories chaos-run", "All histories of a folder.")],
            arguments: [SimulatorFlags.paths],
            action: .histories),
    ])
