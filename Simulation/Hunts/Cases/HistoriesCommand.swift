internal import Histories
package import Scripts

/// `cairn-sim histories PATH…`: checks histories from recorded files for linearizability.
package enum HistoriesCommand {
    /// Checks these files, and the files in these folders. Prints a line for each file whose
    /// verdict differs from its name, and then the count.
    package static func run(
        _ paths: [String], print: (String) -> Void
    ) throws(TextFileError) -> CaseResultCounts {
        var files: [String] = []
        for path in paths { files += try TextFile.paths(at: path, endings: [".log", ".txt"]) }
        var summary = CaseResultCounts()
        for file in files {
            if let difference = difference(of: try TextFile.text(of: file), named: file) {
                print("\(file): \(difference)")
                summary.failedCount += 1
            } else {
                summary.passedCount += 1
            }
        }
        print("\(summary)")
        return summary
    }

    /// Describes how the linearizability verdict differs from the expected one in the file's name;
    /// nil if they agree.
    private static func difference(of text: String, named name: String) -> String? {
        let words = name.split(separator: ".")
        let isExpected: Bool
        switch words.dropLast().last {
        case "ok": isExpected = true
        case "bad": isExpected = false
        default: return "the name says neither .ok. nor .bad."
        }
        do {
            let verdict = try HistoryFile(text).check()
            switch verdict {
            case .linearizable: return isExpected ? nil : "linearizable, but its name says .bad."
            case .undecided(let stepCount): return "undecided after \(stepCount) steps"
            case .notLinearizable(let explained, let stuckAt):
                guard isExpected else { return nil }
                return "not linearizable, but its name says .ok.: at best \(explained) operations "
                    + "fit, then operation \(stuckAt) doesn't"
            }
        } catch {
            return "\(error)"
        }
    }
}
