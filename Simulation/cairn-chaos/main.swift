internal import Chaos
internal import CommandLine
internal import Platform

let (job, settings) = Terminal.start(program)
do {
    var isRun = false
    if case .run = job { isRun = true }
    let network = isRun ? settings[ChaosFlags.network] : nil
    let stage = try await ChaosEnvironment.enter(
        lab: isRun && network != .loopback ? settings[ChaosFlags.nodes] : nil,
        requiresLab: network == .lab, mounts: job.mounts,
        words: Array(CommandLine.arguments.dropFirst()))
    if case .skipped(let reason) = stage {
        Terminal.put("skipped: \(reason)\n")
        Terminal.exit(.done)
    }
    if isRun { Terminal.put(RandomFaults.summary(at: stage)) }
    var order = ChaosRun.Options()
    if isRun { order.nodeCount = settings[ChaosFlags.nodes] }
    order.seed = settings[ChaosFlags.seed].map(UInt64.init) ?? .random(in: 1...999_999)
    order.cairn = settings[ChaosFlags.cairn]
    order.gapMax = settings[ChaosFlags.gapMax]
    order.folder = "\(settings[ChaosFlags.folder])/\(job.name)-\(order.seed)"
    if case .lab(let network) = stage { order.lab = network }
    let trial = try await ChaosRun(order) { Terminal.put($0) }
    var isPassed = false
    switch job {
    case .run:
        let faults = RandomFaults(trial, for: settings[ChaosFlags.time])
        Signals.hold()
        let signals = try EventLoop(name: "signals", mayBlock: true)
        signals.run {
            _ = Signals.next()
            Task { await faults.end() }
        }
        isPassed = try await faults.run()
    case .story(let title):
        isPassed = try await ChaosScenario(trial).run(title)
    }
    Terminal.exit(isPassed ? .done : .failed)
} catch {
    Terminal.say("cairn-chaos: \(error)\n")
    Terminal.exit(.failed)
}
