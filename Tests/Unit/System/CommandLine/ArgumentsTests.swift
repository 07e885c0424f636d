import CommandLine
import Testing
import World

@Suite struct ArgumentsTests {
    @Test func `short flags can be combined and repeated`() throws {
        let both = try Depot.settings(["copy", "-qR", "a", "-r", "--", "-b"])
        #expect(both[Depot.quiet] && both[Depot.recursive] && both[Depot.source] == ["a", "-b"])
        #expect(try !Depot.settings(["copy", "-q", "a"])[Depot.recursive])
        #expect(Depot.problems(["copy", "-qx", "a"]) == ["depot copy: unknown flag -x"])
        #expect(
            Depot.problems(["copy", "-quiet", "a"])
                == ["depot copy: unknown flag -quiet; did you mean --quiet?"])
        #expect(Depot.program.completion(for: .bash).contains("--recursive -r -R"))
        #expect(Depot.program.completion(for: .fish).contains(" -s q "))
    }

    @Test func `an unknown variable is a warning for a command without a configuration`() throws {
        let settings = try Depot.settings(["copy", "a"], variables: ["DEPOT_CUONT": "3"])
        #expect(settings.warnings == ["unknown variable DEPOT_CUONT; did you mean DEPOT_COUNT?"])
    }

    @Test func `a relative time counts forward for an expiry and backward for the past`() throws {
        let now = try #require(WallTime(text: "2027-01-10T12:00:00Z"))
        #expect(TimeArgument("7d")?.expiry(from: now) == WallTime(text: "2027-01-17T12:00:00Z"))
        #expect(TimeArgument("12h")?.past(from: now) == WallTime(text: "2027-01-10T00:00:00Z"))
        #expect(TimeArgument("2027-01-10T13:00:00+01:00")?.past(from: now) == now)
        let day = try #require(TimeArgument("2027-01-31"))
        let length =
            day.expiry(from: now).nanosecondsSince1970 - day.past(from: now).nanosecondsSince1970
        #expect(length == 86_399_000_000_000)
    }

    @Test(arguments: ["", "d", "7", "-7d", "4000000000y", "2027-02-30", "2027-01-31T1", "soon"])
    func `an invalid time is refused`(_ text: String) {
        #expect(TimeArgument(text) == nil)
    }

    @Test func `a table escapes control characters`() {
        var table = Table()
        table.add(["a\n\u{1b}[2J", "b"])
        #expect(table.text == #"a\n\u{1b}[2J  b"#)
    }
}
