import Foundation
import PackagePlugin

/// A build plugin that generates the code of all messages from the `.proto` files: protobuf-c's
/// structs for the target `CSchema`, and the Swift layer over them for `Schema`.
@main struct GenerateSchema: BuildToolPlugin {
    /// Without these options protoc-c writes half as much again, which nothing calls. Only its own
    /// copies of the files have them, so that other compilers can read the originals.
    private static let options = """
        import "protobuf-c/protobuf-c.proto"; \
        option (pb_c_file).gen_pack_helpers = false; option optimize_for = CODE_SIZE;
        """

    private static let cCommands = """
        mkdir include && cp "$1"/*.proto .
        sed -i 's|^package cairn;|& \(options)|' *.proto
        protoc-c --c_out=include *.proto
        (cd include && printf '#include "%s"\\n' *.pb-c.h > messages.h)
        cat include/*.pb-c.c > messages.c
        rm *.proto include/*.pb-c.c
        """

    private static let swiftCommands = """
        protoc-c --proto_path="$1" --include_source_info --descriptor_set_out=descriptors "$1"/*.proto
        "$3" descriptors .
        """

    /// The script takes the folder of the `.proto` files, the output folder and the generator. It
    /// runs again whenever the package gains a file, so it leaves unchanged outputs untouched.
    /// Otherwise `Schema` would be compiled again each time.
    private static func script(_ commands: String) -> String {
        """
        rm -rf "$2/new" && mkdir "$2/new" && cd "$2/new"
        \(commands)
        for file in $(find . -type f); do cmp -s $file ../$file || cp --parents $file ..; done
        rm -r "$2/new"
        """
    }

    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let folder = context.package.directoryURL.appending(path: "Sources/Base/Schema/Proto")
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
            .filter { $0.hasSuffix(".proto") }.sorted()
        let output = context.pluginWorkDirectoryURL
        let generator = try context.tool(named: "schema-generator").url
        let (script, outputs) =
            target.name == "CSchema"
            ? (Self.script(Self.cCommands), ["messages.c", "include/messages.h"])
            : (Self.script(Self.swiftCommands), names.map { $0 + ".swift" })
        return [
            .buildCommand(
                displayName: "Generating \(target.name)", executable: URL(filePath: "/bin/sh"),
                arguments: ["-euc", script, "generate", folder.path, output.path, generator.path],
                inputFiles: names.map { folder.appending(path: $0) },
                outputFiles: outputs.map { output.appending(path: $0) })
        ]
    }
}
