import Foundation  // Files.
import IgnoreRules
import RandomDraws
import TestSupport
import Testing

@Suite struct IgnoreRulesTests {
    private func reason(_ path: String, _ rules: String = "", isFolder: Bool = false) -> IgnoreRules
        .Reason?
    {
        IgnoreRules(Array(rules.utf8)).reasonIncludingParents(
            for: Array(path.utf8), isFolder: isFolder)
    }

    @Test(arguments: [
        ".a.txt.swp", "d/.a.swo", ".#a", ".~lock.a.odt#", "~$a.docx", "d/.DS_Store", "a.cairn-part",
        ".git/index.lock", "d/.git/refs/heads/main.lock",
    ])
    func `temporary files are ignored, but never folders of such names`(path: String) {
        #expect(reason(path) == .builtIn)
        #expect(reason(path, "!*") == .builtIn)
        #expect(reason(path, "*") == .userRule)
        #expect(reason(path, isFolder: true) == nil)
    }

    @Test(arguments: ["a.swp", "Cargo.lock", "a.git/b.lock", ".git/index", "a~", ".cairnignore"])
    func `other files are not ignored`(path: String) { #expect(reason(path) == nil) }

    @Test func `a file in an ignored folder can't be included again`() {
        let text = "\u{FEFF}build/\r\n!build/keep\r\n"
        #expect(reason("build/keep", text) == .userRule)
        #expect(
            IgnoreRules(Array(text.utf8)).reason(for: Array("build/a".utf8), isFolder: false) == nil
        )
    }

    @Test func `names need not be UTF-8`() {
        #expect(IgnoreRules([0xE9, 0x2A]).reason(for: [0xE9, 0xFF], isFolder: false) == .userRule)
        #expect(IgnoreRules([0xE9, 0x2A]).reason(for: [0xE8, 0xFF], isFolder: false) == nil)
    }

    @Test(.timeLimit(.minutes(1))) func `many wildcards don't take exponential time`() {
        #expect(
            reason(String(repeating: "a", count: 255), String(repeating: "*a", count: 60) + "*b*")
                == nil)
        #expect(
            reason(
                String(repeating: "a/", count: 99) + "a",
                String(repeating: "**/a/", count: 30) + "b/**") == nil)
    }

    private static let names = [
        "a", "b", "ab", "ba", "a.b", "A1", "é", "a ", "#a", "!a", "*", "-", "]", "[", "a\\",
    ]
    private static let pieces = [
        "a", "a", "b", "b", "*", "*", "*", "?", "/", "/", "/", "/**/", "/**", ".", " ", "\\ ", "\\",
        "\\*", "#", "!",
        "é", "[ab]", "[!a]", "[^a-b]", "[]a]", "[a-]", "[b-a]", "[", "]", "-",
        "[[:upper:]][[:digit:]]",
        "[[:punct:]]", "[[:nope:]]", "[[:a]", "[a/]", "[\\]]",
    ]

    private func drawRule(_ random: inout SeededRandom) -> String {
        let body = (0...random.below(4)).map { _ in random.pick(Self.pieces) }.joined()
        // Some versions of git let `a**/b` match across folders, against their documentation.
        let rule = body.replacing(#/([^/*])\*\*+/#) { "\($0.1)*" }
        return random.pick(["", "", "", "!", "**/", "/"]) + rule
            + random.pick(["\n", "\n", "\r\n"])
    }

    /// Each case is a folder with its own `.gitignore`, in one repository.
    @Test func `random rules ignore the same items as git`() throws {
        let folder = try ScratchFolder()
        var random = SeededRandom(seed: 1)
        var items: [(path: String, rules: String, isIgnored: Bool)] = []
        for number in 0..<1_000 {
            let rules = (0...random.below(5)).map { _ in drawRule(&random) }.joined()
            let folders = (0..<3).map { _ in random.pick(Self.names) }
            try FileManager.default.createDirectory(
                atPath: folder("\(number)/" + folders.joined(separator: "/")),
                withIntermediateDirectories: true)
            try Data(rules.utf8).write(to: URL(filePath: folder("\(number)/.gitignore")))
            // Git takes a path that doesn't exist for a file.
            for depth in 0...3 {
                for name in Self.names where random.chance(40) {
                    let path = (folders[..<depth] + [name]).joined(separator: "/")
                    let isFolder = depth < 3 && name == folders[depth]
                    items.append(
                        ("\(number)/\(path)", rules, reason(path, rules, isFolder: isFolder) != nil)
                    )
                }
            }
        }
        try Data(items.map { $0.path + "\0" }.joined().utf8).write(
            to: URL(filePath: folder("paths")))
        let script = #"cd "$0" && git init -q . && git check-ignore --no-index --stdin -z <paths"#
        let run = try Run(
            "/bin/bash", ["-c", script, folder.path], variables: ["PATH": "/usr/bin:/bin"])
        let ignored = Set(run.output.split(separator: "\0").map(String.init))
        #expect(ignored.count > items.count / 20, "\(run.talk)")
        let wrong = items.filter { $0.isIgnored != ignored.contains($0.path) }
        #expect(wrong.count == 0, "\(wrong.prefix(10))")
    }
}
