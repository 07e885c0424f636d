internal import Admin
package import Assembly
internal import CommandLine
internal import Control
internal import Node
internal import OfficeText
internal import Platform
internal import Schema

/// Runs the command in the arguments of this process, and exits.
@MainActor package func runCommandLine(wrap: @escaping StateMachineWrapper = { $0 }) async {
    OfficeTextCommand.runIfRequested()
    let (job, settings) = Terminal.start(program)
    do {
        if case .server = job {
            let clusterSettings = try parseClusterSettings(
                settings[ServerConfigKeys.clusterSettings])
            for put in clusterSettings {
                let format = SettingDefinition.named(put.name)?.format
                guard let problem = format?.problem(with: put.value.text ?? "") else { continue }
                throw UsageError(description: "--set: \(put.name) \(problem)")
            }
            if settings[ServerConfigKeys.check] {
                Terminal.put(settings.effective)
                Terminal.exit(.done)
            }
            Signals.hold()
            try await NodeProcess(settings, wrap: wrap).runUntilStopped(applying: clusterSettings)
        } else {
            try settings.confirmConsequence()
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
        Terminal.say(
            "\(settings.command): \(Terminal.escaped(explained(error), keepingLines: true))\n")
        Terminal.exit(.failed)
    }
}
