import Foundation
import PackagePlugin

/// A build plugin that runs the target's `bundle` script, which turns the web page into Swift.
@main struct EmbedWebPage: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let script = target.directoryURL.appending(path: "bundle")
        let page = target.directoryURL.appending(path: "Page")
        let sources = try FileManager.default.subpathsOfDirectory(atPath: page.path).sorted()
            .filter { $0.contains(".") }.map { page.appending(path: $0) }
        let folder = context.pluginWorkDirectoryURL.appending(path: "Page")
        let output = context.pluginWorkDirectoryURL.appending(path: "Embedded.swift")
        return [
            .buildCommand(
                displayName: "Bundling the web page", executable: script,
                arguments: [folder.path, output.path], environment: ["PATH": "/usr/bin:/bin"],
                inputFiles: [script] + sources, outputFiles: [output])
        ]
    }
}
