extension History {
    /// Builds a history from get, put and append operations on a string. The distinct values are
    /// the strings that gets returned, their prefixes, and one value for all other strings.
    ///
    /// A returned string shows the order of its appends. If a piece was appended only once, that
    /// append requires the prefix before the piece.
    init(_ observations: [ObservedOperation<StringRegisterOperation>]) {
        let texts = ObservedReadValues(observations)
        let operations = observations.enumerated().map { index, observation in
            var operation = Operation(observation, index: index)
            switch observation.operation {
            case .get(let text): operation.required = texts.numbers[bytes(text)]
            case .put(let text): operation.written = texts.numbers[bytes(text)] ?? texts.unseen
            case .append(let text):
                let successors = texts.successors[bytes(text)] ?? [:]
                if texts.hasOneWriter(text), let (before, after) = successors.min(by: <) {
                    operation.required = before
                    operation.written = after
                } else {
                    operation.written = texts.unseen
                    operation.successors = successors
                }
            }
            return operation
        }
        self.init(operations, valueCount: texts.unseen + 1)
    }
}

private typealias Bytes = ArraySlice<UInt8>

private func bytes(_ text: String) -> Bytes { Array(text.utf8)[...] }

/// The strings that get operations returned, split into the pieces that were put and appended.
private struct ObservedReadValues {
    /// Numbers each string that a get returned, and each of its prefixes.
    private(set) var numbers: [Bytes: Int] = [[]: 0]
    /// For each piece, maps the text before the piece was appended to the text afterwards.
    private(set) var successors: [Bytes: [Int: Int]] = [:]
    private var writerCounts: [Bytes: Int] = [:]
    /// True if a text can be split into pieces in more than one way.
    private var isAmbiguous = false

    /// The value number that stands for all strings that no get returned.
    var unseen: Int { numbers.count }

    init(_ observations: [ObservedOperation<StringRegisterOperation>]) {
        var seen: Set<Bytes> = []
        for observation in observations {
            switch observation.operation {
            case .get(let text): if observation.answeredAt != nil { seen.insert(bytes(text)) }
            case .put(let text), .append(let text): writerCounts[bytes(text), default: 0] += 1
            }
        }
        let byteCounts = Set(writerCounts.keys.map(\.count)).sorted()
        // Split the longest texts first, because shorter texts may be their prefixes.
        for text in seen.sorted(by: { $0.count > $1.count }) {
            if numbers[text] == nil || text.isEmpty { cut(text, into: byteCounts) }
        }
    }

    private mutating func cut(_ text: Bytes, into byteCounts: [Int]) {
        /// The value numbers of the prefixes that consist of whole pieces, indexed by length.
        var beginnings: [Int?] = [0] + Array(repeating: nil, count: text.count)
        for start in beginnings.indices {
            guard let beginning = beginnings[start] else { continue }
            let ends = byteCounts.map { start + $0 }.filter {
                $0 <= text.count && writerCounts[text[start..<$0]] != nil
            }
            if ends.count > 1 { isAmbiguous = true }
            for end in ends {
                let number = number(of: text[..<end])
                beginnings[end] = number
                successors[text[start..<end], default: [:]][beginning] = number
            }
        }
        _ = number(of: text)
    }

    private mutating func number(of text: Bytes) -> Int {
        if let number = numbers[text] { return number }
        numbers[text] = numbers.count
        return numbers.count - 1
    }

    /// True if only one operation can have written the piece, wherever it was seen.
    func hasOneWriter(_ piece: String) -> Bool {
        !isAmbiguous && !piece.isEmpty && writerCounts[bytes(piece)] == 1
    }
}
