/// A broken promise, which ends a run.
struct Flaw: Error, CustomStringConvertible {
    let description: String

    init(checker: String, _ text: String) { description = "\(checker): \(text)" }
}

func require(_ condition: Bool, _ checker: String, _ text: () -> String) throws {
    if !condition { throw Flaw(checker: checker, text()) }
}
