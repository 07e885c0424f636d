import CommandSequences
import FuzzDriver

/// Runs each input as a sequence of commands and queries. `ControlSequence` describes the checks.
@main enum ControlFuzz {
    static func main() {
        fuzz { input in
            let bytes = unsafe input.withUnsafeBytes { unsafe Array($0) }
            do { try ControlSequence.run(bytes) } catch { fatalError("\(error)") }
        }
    }
}
