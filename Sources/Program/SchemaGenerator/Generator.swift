// Foundation is used to read and write whole files. That is fine, because this program runs only on
// developers' machines, as part of the build.
internal import Foundation

/// Writes the Swift layer of module Schema from protoc's descriptor set of `Proto/*.proto`.
@main enum Generator {
    static func main() throws {
        guard CommandLine.arguments.count == 3 else {
            return stop("usage: schema-generator <descriptor set> <folder to write to>", code: 64)
        }
        let set = try Data(contentsOf: URL(filePath: CommandLine.arguments[1]))
        let folder = URL(filePath: CommandLine.arguments[2])
        do throws(RuleViolation) {
            let files = try SchemaFile.files(in: [UInt8](set)).map { file throws(RuleViolation) in
                (
                    file,
                    try file.messages.map { message throws(RuleViolation) in
                        try MessageModel(message)
                    }
                )
            }
            try MessageModel.refuseRecursion(files.flatMap(\.1))
            let pairs = try ["ControlQuery", "DriveQuery"].map { query throws(RuleViolation) in
                try QueryPairs(query, in: files.flatMap(\.1))
            }
            for (file, shapes) in files {
                let name = file.name + ".swift"
                write(
                    SwiftEmitter(file, shapes: shapes, pairs: pairs).text,
                    to: folder.appending(path: name))
            }
        } catch {
            stop("schema: \(error)", code: 1)
        }
    }

    private static func write(_ text: String, to file: URL) {
        do {
            try Data(text.utf8).write(to: file)
        } catch {
            stop("schema: \(error)", code: 1)
        }
    }

    private static func stop(_ message: String, code: Int32) {
        FileHandle.standardError.write(Data((message + "\n").utf8))
        exit(code)
    }
}
