import Foundation
import PackagePlugin

/// A build plugin that runs the target's `bundle` script, which turns the web page into Swift.
@main struct EmbedWebPage: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let script = target.directoryURL.appending(path: "bundle")
        let page = target.directoryURL.appending(path: "Page")
        let sources = try FileManager.default.subpathsOfDirectory(atPath: page.path).sorted()
            .filter { $0.contains(".") }.map { page.appending(path: $0) }
        // One file of each library, so that a security update of its package reaches the program.
        let libraries = [
            "javascript/codemirror/lib/codemirror.js", "javascript/marked/marked.umd.min.js",
            "nodejs/dompurify/dist/purify.min.js", "nodejs/prismjs/components/prism-core.min.js",
        ].map { URL(filePath: "/usr/share/\($0)") }
        let folder = context.pluginWorkDirectoryURL.appending(path: "Page")
        let output = context.pluginWorkDirectoryURL.appending(path: "Embedded.swift")
        return [
            .buildCommand(
                displayName: "Bundling the web page", executable: script,
                arguments: [folder.path, output.path], environment: ["PATH": "/usr/bin:/bin"],
                inputFiles: [script] + sources + libraries, outputFiles: [output])
        ]
    }
}
