internal import Histories

/// The history of one key: a line for each call and each answer in the order of time, in the format
/// of Jepsen's register histories.
///
///     INFO  jepsen.util - 3	:invoke	:cas	[3 0]
///
/// Values are numbers from 1, and 0 stands for a missing key. Each history begins with a removal,
/// because other checkers know no initial value. `:info` ends a write with an unknown outcome; the
/// process that made it makes no further calls.
struct KeyHistory {
    enum Operation {
        case read
        case write(Int)
        case compareAndSet(from: Int, to: Int)
    }

    enum Answer {
        case read(Int)
        case done
        /// A compare-and-set failed, because the register held another value.
        case differed
        /// The operation had no effect, so its call is removed from the history.
        case refused
        case unknown
    }

    let name: String
    private(set) var operationCount = 0
    /// The last value that was allocated for a write. No value is written twice.
    var valueLast = 0
    /// The value that was last read or written. Compare-and-set uses it as its guess.
    private(set) var valueSeen = 0
    private(set) var text = ""

    /// Whether the key was initialized. False if the removal that starts its history was refused.
    var isMade: Bool { !text.isEmpty }

    init(_ name: String) {
        self.name = name
    }

    mutating func call(_ operation: Operation, by process: Int) {
        operationCount += 1
        add(process, "invoke", operation.function, operation.value)
    }

    mutating func answer(_ answer: Answer, to operation: Operation, by process: Int) {
        switch (answer, operation) {
        case (.read(let value), _):
            valueSeen = value
            add(process, "ok", "read", "\(value)")
        case (.done, _):
            switch operation {
            case .write(let value), .compareAndSet(_, let value): valueSeen = value
            case .read: break
            }
            add(process, "ok", operation.function, operation.value)
        case (.differed, _): add(process, "fail", operation.function, operation.value)
        case (.refused, _): retract(process)
        case (.unknown, .read): add(process, "fail", "read", ":timed-out")
        case (.unknown, _): add(process, "info", operation.function, ":timed-out")
        }
    }

    private mutating func retract(_ process: Int) {
        let start = "INFO  jepsen.util - \(process)\t:invoke\t"
        guard let call = text.ranges(of: start).last,
            let end = text[call.lowerBound...].firstIndex(of: "\n")
        else { return }
        text.removeSubrange(call.lowerBound...end)
    }

    private mutating func add(_ process: Int, _ type: String, _ function: String, _ value: String) {
        text += "INFO  jepsen.util - \(process)\t:\(type)\t:\(function)\t\(value)\n"
    }

    /// Describes why the history fails the check; nil if it is linearizable.
    func flaw() -> String? {
        do {
            switch try HistoryFile(text).check() {
            case .linearizable: return nil
            case .notLinearizable(let explained, let stuckAt):
                return "\(name) is not linearizable: at best \(explained) of its operations fit, "
                    + "then operation \(stuckAt) doesn't"
            case .undecided(let stepCount): return "\(name) is undecided after \(stepCount) steps"
            }
        } catch {
            return "\(name): \(error)"
        }
    }
}

extension KeyHistory.Operation {
    fileprivate var function: String {
        switch self {
        case .read: "read"
        case .write: "write"
        case .compareAndSet: "cas"
        }
    }

    fileprivate var value: String {
        switch self {
        case .read: "nil"
        case .write(let value): "\(value)"
        case .compareAndSet(let from, let to): "[\(from) \(to)]"
        }
    }
}
