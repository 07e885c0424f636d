internal import Admin
internal import CommandLine
internal import Platform
internal import Node
internal import OfficeText

OfficeTextCommand.runIfRequested()
let (job, settings) = Terminal.start(program)
if case .server = job, settings[ServerConfigKeys.check] {
    Terminal.put(settings.effective)
    Terminal.exit(.done)
}
do {
    if case .server = job {
        Signals.hold()
        try await NodeProcess(settings).runUntilStopped()
    } else {
        try await job.run(settings)
    }
    Terminal.exit(.done)
} catch let error as UsageError {
    Terminal.say("\(settings.command): \(error)\n")
    Terminal.exit(.wrongUsage)
} catch let error as DataFolder.UnusableFolder where error.isPermanent {
    Terminal.say("\(settings.command): \(error)\n")
    Terminal.exit(.wrongUsage)
} catch {
    Terminal.say("\(settings.command): \(Terminal.escaped(explained(error), keepingLines: true))\n")
    Terminal.exit(.failed)
}
