internal import Admin
internal import CommandLine
internal import Platform
internal import Node

let (job, settings) = Terminal.start(program)
if job == .server, settings[ServerKeys.check] {
    Terminal.put(settings.effective)
    Terminal.exit(.done)
}
do {
    if job == .server {
        Signals.hold()
        try await NodeProcess(settings).runUntilStopped()
    } else {
        try await job.run(settings)
    }
    Terminal.exit(.done)
} catch let error as WrongUsage {
    Terminal.say("\(settings.command): \(error)\n")
    Terminal.exit(.wrongUsage)
} catch let error as DataFolder.Unfit where error.isForGood {
    Terminal.say("\(settings.command): \(error)\n")
    Terminal.exit(.wrongUsage)
} catch {
    Terminal.say("\(settings.command): \(Terminal.escaped(explained(error), keepingLines: true))\n")
    Terminal.exit(.failed)
}
