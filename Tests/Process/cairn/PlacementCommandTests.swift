import Foundation  // Files.
import TestSupport
import Testing

@Suite(.ownThread) struct PlacementCommandTests {
    private func run(_ nodes: String, _ flags: [String] = []) throws -> Run {
        let folder = try ScratchFolder()
        try nodes.write(toFile: folder("nodes"), atomically: true, encoding: .utf8)
        return try Run(["admin", "placement", "simulate", "--nodes", folder("nodes")] + flags)
    }

    @Test func `an added node takes its share, and no more moves`() throws {
        let nodes = "a 100 attic\nb 100 cellar  # a comment\n\nc 100 shed\n"
        let before = try run(nodes)
        #expect(before.code == 0)
        #expect(before.output.hasPrefix("3 nodes, 3 replicas of each chunk."), "\(before.output)")
        let after = try run(nodes, ["--add", "d:100:shed", "--json"])
        #expect(after.code == 0)
        #expect(after.output.contains(#""moves":2048,"moves_least":2048"#), "\(after.output)")
    }

    @Test func `a lost node's share falls on the others of its zone`() throws {
        let nodes = ["a", "b", "c"].flatMap { zone in (1...4).map { "\(zone)\($0) 100 \(zone)\n" } }
        let run = try run(nodes.joined())
        #expect(run.output.contains("a survivor has up to 33."), "\(run.output)")
    }

    @Test(
        arguments: [
            ("a\n", [], ":1: a node has a name and a weight"),
            ("a 1\na 2\n", [], ":2: there is a node a already"),
            ("a 1\n", ["--remove", "b"], "--remove b: there is no such node in the file"),
            ("# nothing\n", [], "has 0 nodes; 1 to 1000 are allowed"),
        ] as [(String, [String], String)])
    func `an invalid argument is reported and nothing is done`(
        _ nodes: String, _ flags: [String], _ reason: String
    ) throws {
        let run = try run(nodes, flags)
        #expect(run.code == 64)
        #expect(run.output.isEmpty)
        #expect(run.talk.contains(reason), "\(run.talk)")
    }
}
