internal import Cases
internal import CommandLine
internal import DriveShards
internal import HuntRunner
internal import RaftCluster
internal import Scenarios
internal import Scripts
internal import StorageMachines
internal import SyncDevices
internal import Timeline

func put(_ line: String) { Terminal.put(line + "\n") }

let (job, settings) = Terminal.start(program)
do throws(TextFileError) {
    let isPassed =
        switch job {
        case .cases where settings[SimulatorFlags.rewrites]:
            try CasesCommand.rewrite(settings[SimulatorFlags.paths], print: put)
        case .cases:
            try CasesCommand.run(settings[SimulatorFlags.paths], print: put).failedCount == 0
        case .histories:
            try HistoriesCommand.run(settings[SimulatorFlags.paths], print: put).failedCount == 0
        case .raft: run(.raft(memberCount: settings[SimulatorFlags.members]))
        case .rewinds: run(.rewinds)
        case .stores: run(.stores)
        case .chunks: run(.chunks)
        case .tiers: run(.tiers)
        case .shards:
            run(
                .shards(
                    usesLocks: settings[SimulatorFlags.usesLocks],
                    usesParts: settings[SimulatorFlags.usesParts],
                    usesHolds: settings[SimulatorFlags.usesHolds]))
        case .devices: run(.devices(logsCalls: settings[SimulatorFlags.logsCalls]))
        case .explore:
            ExploreCommand.run(
                SimulatorFlags.scope(settings), stateCountMax: settings[SimulatorFlags.states],
                print: put)
        case .run: run()
        case .scenarios: list()
        case .hunts: listHunts()
        case .replay: replay()
        case .shrink: shrink()
        case .digest: digest()
        case .speed: speed()
        }
    // A passed run ends normally, so that a build with coverage counters writes them.
    if !isPassed { Terminal.exit(.failed) }
} catch {
    Terminal.say("cairn-sim: \(error)\n")
    Terminal.exit(.failed)
}

/// Prints a catalog error about a scenario name or file, and exits.
func refuse(_ error: ScenarioCatalogError) -> Never {
    Terminal.say("cairn-sim: \(error)\n")
    if case .unknown = error { Terminal.exit(.wrongUsage) }
    Terminal.exit(.failed)
}

/// The scenario that the flags select. `--faults` and `--nodes` stand for whole servers.
func scenario() -> String? {
    guard serverPlans() != ServerPlans() else { return settings[SimulatorFlags.scenario] }
    guard settings[SimulatorFlags.scenario] ?? "servers" == "servers" else {
        Terminal.say("cairn-sim: --faults and --nodes are only for the scenario `servers`\n")
        Terminal.exit(.wrongUsage)
    }
    return "servers"
}

func serverPlans() -> ServerPlans {
    var plans = ServerPlans()
    (plans.faults, plans.nodeCount) = (
        settings[SimulatorFlags.faults], settings[SimulatorFlags.nodes]
    )
    return plans
}

func catalog(for servers: ServerPlans = ServerPlans()) throws(ScenarioCatalogError)
    -> ScenarioCatalog
{
    do throws(ScenarioCatalogError) {
        return try ScenarioCatalog(folder: settings[SimulatorFlags.files], servers: servers)
    } catch {
        // Outside the source folder there are no scenario files, unless the user names a folder.
        guard case .file = error, settings.source(of: SimulatorFlags.files) == .default else {
            throw error
        }
        return try ScenarioCatalog(servers: servers)
    }
}

func run(_ hunt: Hunt) -> Bool {
    hunt.run(
        seeds: settings[SimulatorFlags.seeds], length: settings[SimulatorFlags.length], print: put)
}

func run() -> Bool {
    do throws(ScenarioCatalogError) {
        var order = RunCommand.RunOptions(seeds: settings[SimulatorFlags.seeds])
        order.scenario = scenario()
        if settings.source(of: SimulatorFlags.seeds) == .default {
            order.scenario = order.scenario ?? "servers"
        }
        if order.scenario == "servers" { order.progress = { Terminal.say($0) } }
        order.keepsGoing = settings[SimulatorFlags.keepsGoing]
        order.isBrief = settings[SimulatorFlags.isBrief]
        order.printsDigests = settings[SimulatorFlags.digests]
        order.durationMax = settings[SimulatorFlags.minutes].map { .seconds(60 * $0) }
        let isForPeople = !settings[SimulatorFlags.json]
        let summary = try RunCommand.run(order, from: try catalog(for: serverPlans())) {
            if isForPeople { Terminal.put($0) }
        }
        Terminal.put(isForPeople ? summary.text : summary.json)
        return summary.failures.isEmpty
    } catch { refuse(error) }
}

func list() -> Bool {
    do throws(ScenarioCatalogError) { Terminal.put(try catalog().text) } catch { refuse(error) }
    return true
}

/// Lists each command that takes seeds, and `run` once for each scenario.
func listHunts() -> Bool {
    for command in program.root.commands where command.name != "run" {
        let names = command.keys.map(\.name)
        if names.contains(SimulatorFlags.seeds.declaration.name) { put(command.name) }
    }
    for scenario in Scenario.allCases { put("run --scenario \(scenario.rawValue)") }
    return true
}

/// The run that the command line selects.
func subject() -> NamedSimulationPlan {
    do throws(ScenarioCatalogError) {
        switch settings[SimulatorFlags.subject] {
        case .seed(let seed):
            let plan = try catalog(for: serverPlans()).plan(seed, of: scenario())
            return settings[SimulatorFlags.isBrief] ? plan.brief : plan
        case .file(let path): return NamedSimulationPlan(try ScenarioCatalog.file(at: path))
        }
    } catch { refuse(error) }
}

func replay() -> Bool {
    let run = subject()
    let report = SimulationRun.report(of: run.plan, keepsTimeline: true)
    let title = "seed \(run.plan.seed) of \(run.scenario)"
    if settings[SimulatorFlags.html] {
        Terminal.put(Timeline(report.lines).page(title: title))
    } else {
        for line in ["# " + title] + report.lines + report.availability + [
            report.flaw?.description ?? "clean"
        ] {
            put(line)
        }
    }
    return report.flaw == nil
}

func shrink() -> Bool {
    let limit = settings[SimulatorFlags.minutes].map { Duration.seconds(60 * $0) }
    let run = subject()
    let scenario = ShrinkCommand.scenario(of: run, durationMax: limit, say: Terminal.say)
    guard let scenario else {
        Terminal.say("cairn-sim: the run is clean: there is nothing to shrink\n")
        return false
    }
    Terminal.put(scenario)
    return true
}

func digest() -> Bool {
    put(SimulationRun.report(of: subject().plan).digestText)
    return true
}

func speed() -> Bool {
    SimulatorBenchmarkCommand.run(print: put)
    return true
}
