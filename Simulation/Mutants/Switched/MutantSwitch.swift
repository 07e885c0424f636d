internal import Glibc

/// The switches of one module's mutants. Each module with mutants gets a copy of this file, with an
/// extension that has a static constant for each mutant.
///
/// 1. `CAIRN_MUTANT` names the one mutant that is on.
/// 2. If that variable is set, the first read of each switch prints a line to standard error.
enum MutantSwitch {
    private static let chosen = unsafe getenv("CAIRN_MUTANT").map { unsafe String(cString: $0) }

    static func isOn(_ name: String) -> Bool {
        guard let chosen else { return false }
        let line = "reached mutant \(name)\n"
        _ = unsafe write(STDERR_FILENO, line, line.utf8.count)
        return name == chosen
    }

    /// The mutant gives the opposite answer for equal values, which moves the bound by one.
    static func compare<Value: Comparable>(
        _ isOn: @autoclosure () -> Bool, _ left: Value, _ holds: (Value, Value) -> Bool,
        _ right: Value
    ) -> Bool {
        holds(left, right) != (left == right && isOn())
    }

    static func and(
        _ isOn: @autoclosure () -> Bool, _ left: Bool, _ right: @autoclosure () throws -> Bool
    ) rethrows -> Bool {
        try left ? right() || isOn() : isOn() && right()
    }

    static func or(
        _ isOn: @autoclosure () -> Bool, _ left: Bool, _ right: @autoclosure () throws -> Bool
    ) rethrows -> Bool {
        try left ? !isOn() || right() : right() && !isOn()
    }
}
