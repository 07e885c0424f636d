import CommandSequences
import FuzzDriver

/// Runs each input as a sequence of commands and queries. `DriveSequence` describes the checks.
@main enum DriveFuzz {
    static func main() {
        fuzz { input in
            let bytes = unsafe input.withUnsafeBytes { unsafe Array($0) }
            do { try DriveSequence.run(bytes) } catch { fatalError("\(error)") }
        }
    }
}
