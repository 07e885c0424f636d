import SyncDevices
import Testing

/// Two users change a synced tree. A reaches the server first, and B writes a second later.
struct Conflict: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let tree: Story.Tree
    let first: @Sendable (User) -> Void
    let second: @Sendable (User) -> Void
    let outcome: Story.Tree
    /// Whether the story is also played with an interruption at every call.
    let isKey: Bool

    init(
        _ name: String, from tree: Story.Tree, isKey: Bool = false,
        a first: @escaping @Sendable (User) -> Void, b second: @escaping @Sendable (User) -> Void,
        gives outcome: Story.Tree
    ) {
        testDescription = name
        self.tree = tree
        self.isKey = isKey
        self.first = first
        self.second = second
        self.outcome = outcome
    }

    /// Plays the story up to the moment before B syncs.
    func begin(configure: (Device) -> Void = { _ in }) -> Story {
        let story = Story(tree, configure: configure)
        first(story.a.user)
        story.wait(1)
        second(story.b.user)
        story.wait(3)
        story.sync(story.a)
        return story
    }

    static let text = "one\ntwo\nthree\nfour\nfive\n"

    static let all = contents + names + deletions + moves

    private static let contents = [
        Conflict(
            "changes on one device arrive on the other",
            from: ["edited": "old", "gone": "g", "d/moved": "m", "e/x": "x"], isKey: true,
            a: {
                $0.write("edited", "new")
                $0.write("n/created", "c")
                $0.delete("gone")
                $0.move("d/moved", to: "moved")
                $0.delete("e")
            }, b: { _ in }, gives: ["edited": "new", "n/created": "c", "moved": "m", "d/": ""]),
        Conflict(
            "changes on one device leave for the other",
            from: ["edited": "old", "gone": "g", "d/moved": "m", "e/x": "x"], isKey: true,
            a: { _ in },
            b: {
                $0.write("edited", "new")
                $0.write("n/created", "c")
                $0.delete("gone")
                $0.move("d/moved", to: "moved")
                $0.delete("e")
            }, gives: ["edited": "new", "n/created": "c", "moved": "m", "d/": ""]),
        Conflict(
            "equal new files become one", from: [:], a: { $0.write("f", "same") },
            b: { $0.write("f", "same") }, gives: ["f": "same"]),
        Conflict(
            "equal edits become one", from: ["f": "old"], a: { $0.write("f", "same") },
            b: { $0.save("f", "same") }, gives: ["f": "same"]),
        Conflict(
            "edits of distant lines merge", from: ["f": text], isKey: true,
            a: { $0.write("f", "ONE\ntwo\nthree\nfour\nfive\n") },
            b: { $0.save("f", "one\ntwo\nthree\nfour\nFIVE\n") },
            gives: ["f": "ONE\ntwo\nthree\nfour\nFIVE\n"]),
        Conflict(
            "edits of touching lines keep both files", from: ["f.txt": "1\n2\n"], isKey: true,
            a: { $0.write("f.txt", "a\n2\n") }, b: { $0.write("f.txt", "1\nb\n") },
            gives: ["f.txt": "1\nb\n", copy("f", of: "A", ".txt"): "a\n2\n"]),
        Conflict(
            "the later modification time keeps the name", from: ["f": "old"], isKey: true,
            a: {
                $0.write("f", "a")
                $0.touch("f", offset: .seconds(60))
            }, b: { $0.write("f", "b") }, gives: ["f": "a", copy("f", of: "B"): "b"]),
        Conflict(
            "binary files never merge", from: ["f": "\0\n2\n3\n4\n5\n"],
            a: { $0.write("f", "\0\na\n3\n4\n5\n") }, b: { $0.write("f", "\0\n2\n3\n4\nb\n") },
            gives: ["f": "\0\n2\n3\n4\nb\n", copy("f", of: "A"): "\0\na\n3\n4\n5\n"]),
        Conflict(
            "nothing merges in .git", from: [".git/f": "1\n2\n3\n"],
            a: { $0.write(".git/f", "a\n2\n3\n") }, b: { $0.write(".git/f", "1\n2\nb\n") },
            gives: [".git/f": "1\n2\nb\n", copy(".git/f", of: "A"): "a\n2\n3\n"]),
    ]

    private static let names = [
        Conflict(
            "new files of one name are both kept", from: [:], a: { $0.write("f", "a") },
            b: { $0.write("f", "b") }, gives: ["f": "b", copy("f", of: "A"): "a"]),
        Conflict(
            "new folders of one name become one", from: [:],
            a: {
                $0.write("d/a", "a")
                $0.write("d/e/f", "1")
            },
            b: {
                $0.write("d/b", "b")
                $0.write("d/e/f", "2")
            }, gives: ["d/a": "a", "d/b": "b", "d/e/f": "2", copy("d/e/f", of: "A"): "1"]),
        Conflict(
            "a folder keeps its name against a later file", from: [:], a: { $0.write("n/x", "x") },
            b: { $0.write("n", "file") }, gives: ["n/x": "x", copy("n", of: "B"): "file"]),
        Conflict(
            "a folder takes the name of an earlier symbolic link", from: [:], isKey: true,
            a: { $0.makeLink("n", to: "/etc") }, b: { $0.write("n/x", "x") },
            gives: ["n/x": "x", copy("n", of: "B"): "-> /etc"]),
        Conflict(
            "a file and a folder replace each other", from: ["f": "f", "d/x": "x"], isKey: true,
            a: {
                $0.delete("f")
                $0.write("f/y", "y")
                $0.delete("d")
                $0.write("d", "d")
            }, b: { _ in }, gives: ["f/y": "y", "d": "d"]),
    ]

    private static let deletions =
        [
            Conflict(
                "an edit survives an earlier deletion", from: ["f": "old"], isKey: true,
                a: { $0.delete("f") }, b: { $0.write("f", "new") }, gives: ["f": "new"]),
            Conflict(
                "an edit survives a later deletion", from: ["f": "old"],
                a: { $0.write("f", "new") },
                b: { $0.delete("f") }, gives: ["f": "new"]),
            Conflict(
                "work in a deleted folder survives, and the rest stays deleted",
                from: ["d/e/edited": "old", "d/rest": "r", "d/g/rest": "s", "m": "m"], isKey: true,
                a: { $0.delete("d") }, b: workInFolder,
                gives: ["d/e/edited": "new", "d/created": "c", "d/m": "m"]),
            Conflict(
                "deleting a folder spares the work that arrived first",
                from: ["d/e/edited": "old", "d/rest": "r", "d/g/rest": "s", "m": "m"],
                a: workInFolder,
                b: { $0.delete("d") }, gives: ["d/e/edited": "new", "d/created": "c", "d/m": "m"]),
            Conflict(
                "two deletions agree", from: ["d/f": "f", "g": "g"], a: { $0.delete("d/f") },
                b: { $0.delete("d") }, gives: ["g": "g"]),
        ]
        + inBothOrders(
            "a moved folder survives its deletion with its contents", from: ["d/e/f": "f"],
            { $0.move("d", to: "n") }, { $0.delete("d") }, gives: ["n/e/f": "f"])
        + inBothOrders(
            "a moved file survives its deletion", from: ["f": "f"], { $0.move("f", to: "g") },
            { $0.delete("f") }, gives: ["g": "f"])
        + inBothOrders(
            "an item that moves out of a deleted folder survives alone",
            from: ["d/f": "f", "d/g": "g"], { $0.move("d/f", to: "f") }, { $0.delete("d") },
            gives: ["f": "f"])
        + inBothOrders(
            "a new mode or time doesn't save a deleted file", from: ["f": "f", "g": "g"],
            {
                $0.setMode("f", 0o755)
                $0.touch("g")
            },
            {
                $0.delete("f")
                $0.delete("g")
            }, gives: [:])

    private static let moves =
        [
            Conflict(
                "the first of two moves holds", from: ["f": "f", "d/x": "x"],
                a: {
                    $0.move("f", to: "fa")
                    $0.move("d", to: "da")
                },
                b: {
                    $0.move("f", to: "fb")
                    $0.move("d", to: "db")
                }, gives: ["fa": "f", "da/x": "x"]),
            Conflict(
                "an item that moves to a taken name becomes a copy", from: ["f": "moved"],
                a: { $0.write("g", "first") }, b: { $0.move("f", to: "g") },
                gives: ["g": "first", copy("g", of: "B"): "moved"]),
            Conflict(
                "a new file and one of its size that has moved to its name are both kept",
                from: ["f": "1"], a: { $0.move("f", to: "g") }, b: { $0.write("g", "2") },
                gives: ["g": "2", copy("g", of: "B"): "1"]),
            Conflict(
                "a new folder joins one that has moved to its name, and only equal files become one",
                from: ["d/same": "s", "d/f": "1"], a: { $0.move("d", to: "e") },
                b: {
                    $0.write("e/same", "s")
                    $0.write("e/f", "2")
                }, gives: ["e/same": "s", "e/f": "1", copy("e/f", of: "B"): "2"]),
            Conflict(
                "of two folders that move into each other, the first holds",
                from: ["p/x": "x", "q/y": "y"], isKey: true, a: { $0.move("p", to: "q/p") },
                b: { $0.move("q", to: "p/q") }, gives: ["q/p/x": "x", "q/y": "y"]),
            Conflict(
                "swapped folders arrive", from: ["p/x": "x", "q/y": "y"], isKey: true,
                a: { $0.swap("p", "q") }, b: { _ in }, gives: ["q/x": "x", "p/y": "y"]),
            Conflict(
                "swapped folders leave", from: ["p/x": "x", "q/y": "y"], isKey: true, a: { _ in },
                b: { $0.swap("p", "q") }, gives: ["q/x": "x", "p/y": "y"]),
            Conflict(
                "a folder and its child change places", from: ["p/q/x": "x", "p/y": "y"],
                a: {
                    $0.move("p/q", to: "t")
                    $0.move("p", to: "t/q")
                    $0.move("t", to: "p")
                }, b: { _ in }, gives: ["p/x": "x", "p/q/y": "y"]),
        ]
        + inBothOrders(
            "an edit follows a move", from: ["f": "old"], { $0.move("f", to: "d/g") },
            { $0.save("f", "new") }, gives: ["d/g": "new"])
        + inBothOrders(
            "work in a folder follows its move",
            from: ["d/e/edited": "old", "d/gone": "g", "m": "m"], { $0.move("d", to: "n") },
            {
                workInFolder($0)
                $0.delete("d/gone")
            }, gives: ["n/e/edited": "new", "n/created": "c", "n/m": "m"])

    private static func workInFolder(_ user: User) {
        user.write("d/e/edited", "new")
        user.write("d/created", "c")
        user.move("m", to: "d/m")
    }

    private static func inBothOrders(
        _ name: String, from tree: Story.Tree, _ one: @escaping @Sendable (User) -> Void,
        _ other: @escaping @Sendable (User) -> Void, gives outcome: Story.Tree
    ) -> [Conflict] {
        [
            Conflict(name, from: tree, a: one, b: other, gives: outcome),
            Conflict("\(name), reversed", from: tree, a: other, b: one, gives: outcome),
        ]
    }
}
