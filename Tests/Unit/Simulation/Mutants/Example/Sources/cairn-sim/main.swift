import Glibc
import Pages

let arguments = CommandLine.arguments.dropFirst()
if arguments == ["hunts"] {
    print("idle\nrun --scenario pages")
} else if arguments.contains("pages") {
    // All seeds do the same, so the verdicts don't depend on which of them fit into a budget.
    for count in 0..<9 {
        let items = Array(0..<count)
        if pageCount(of: count, size: 4) != (count + 3) / 4 || last(of: items) != items.last {
            print("seed 1 of pages: model: a wrong answer")
            exit(1)
        }
    }
}
