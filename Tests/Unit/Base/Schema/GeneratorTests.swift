import Foundation  // Files.
import TestSupport
import Testing

@Suite struct GeneratorTests {
    private static let folder = checkout + "/Tests/Unit/Base/Schema/Refused"

    @Test(arguments: try FileManager.default.contentsOfDirectory(atPath: folder).sorted())
    func `a file that breaks a rule is refused as its first line says`(name: String) throws {
        try withFolder { scratch in
            let (file, descriptors) = ("\(Self.folder)/\(name)", scratch + "/descriptors")
            let parsed = try Run(
                "/usr/bin/protoc-c",
                ["-I", Self.folder, "--include_source_info", "-o", descriptors, file])
            try #require(parsed.code == 0, "\(parsed)")
            let reason = try String(contentsOfFile: file, encoding: .utf8)
                .prefix { $0 != "\n" }.trimmingPrefix("// Refused: ")
            #expect(
                try Run("schema-generator", [descriptors, scratch])
                    == Run(code: 1, output: "", talk: "schema: \(reason)\n"))
        }
    }
}
