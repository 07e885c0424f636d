internal import Cases
internal import CommandLine
internal import HuntRunner
internal import RaftCluster
internal import Scenarios
internal import Scripts
internal import Timeline

func put(_ line: String) { Terminal.put(line + "\n") }

let (job, settings) = Terminal.start(program)
#if DEBUG
    // Without the optimiser, tasks make more hops between actors, which changes the order of events.
    Terminal.say("cairn-sim: seeds run differently in a debug build; use `make sim`\n")
#endif
do throws(TextFileError) {
    let isPassed =
        switch job {
        case .cases where settings[SimulatorFlags.rewrites]:
            try CasesCommand.rewrite(settings[SimulatorFlags.paths], print: put)
        case .cases:
            try CasesCommand.run(settings[SimulatorFlags.paths], print: put).failedCount == 0
        case .histories:
            try HistoriesCommand.run(settings[SimulatorFlags.paths], print: put).failedCount == 0
        case .hunt(let make): run(make(settings))
        case .explore:
            ExploreCommand.run(
                SimulatorFlags.scope(settings), stateCountMax: settings[SimulatorFlags.states],
                print: put)
        case .run: run()
        case .scenarios: list()
        case .hunts: listHunts()
        case .replay: replay()
        case .shrink: shrink()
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
    Terminal.exit(.wrongUsage)
}

/// The scenario that the flags select. `--faults` and `--nodes` stand for whole servers.
func scenario() -> String? {
    guard serverPlans() != ServerPlans() else { return settings[SimulatorFlags.scenario] }
    let name = settings[SimulatorFlags.scenario] ?? "servers"
    guard Scenario(rawValue: name)?.hasServers == true else {
        Terminal.say("cairn-sim: --faults and --nodes are only for scenarios of whole servers\n")
        Terminal.exit(.wrongUsage)
    }
    return name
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
        if order.scenario.flatMap(Scenario.init)?.hasServers == true {
            order.progress = { Terminal.say($0) }
        }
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
        case .file where scenario() != nil:
            Terminal.say("cairn-sim: a plan has its own nodes and faults; leave out these flags\n")
            Terminal.exit(.wrongUsage)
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
