/// A change to a text, for operational transformation. It counts Unicode code points.
///
/// No step is empty, and neighbouring steps are of different kinds. The text after the last step is
/// kept. The web page has the same rules in `editor/text-edit.js`, and must get the same results.
package struct TextEdit: Equatable, Sendable {
    package typealias Text = [Unicode.Scalar]

    package enum Step: Equatable, Sendable {
        case keep(Int)
        case insert(ArraySlice<Unicode.Scalar>)
        case delete(Int)

        var count: Int {
            switch self {
            case .keep(let count), .delete(let count): count
            case .insert(let text): text.count
            }
        }
    }

    package private(set) var steps: [Step] = []

    package init(_ steps: [Step] = []) {
        var rest = steps.filter { $0.count > 0 }[...]
        while var step = rest.popFirst() {
            // Joining a run of insertions in pairs would take quadratic time.
            if case .insert(var text) = step {
                while case .insert(let more) = rest.first {
                    text += more
                    rest.removeFirst()
                }
                step = .insert(text)
            }
            append(step)
        }
        if case .keep = self.steps.last { self.steps.removeLast() }
    }

    private mutating func append(_ step: Step) {
        switch (steps.popLast(), step) {
        case (.keep(let first), .keep(let second)): steps.append(.keep(first + second))
        case (.delete(let first), .delete(let second)): steps.append(.delete(first + second))
        case (let last?, _): steps += [last, step]
        case (nil, _): steps.append(step)
        }
    }

    /// Returns nil unless the bytes are UTF-8 without NUL.
    package static func text(of bytes: [UInt8]) -> Text? {
        guard !bytes.contains(0) else { return nil }
        return String(validating: bytes, as: UTF8.self).map { Text($0.unicodeScalars) }
    }

    package static func bytes(of text: some Collection<Unicode.Scalar>) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(text.count)
        for scalar in text { UTF8.encode(scalar) { bytes.append($0) } }
        return bytes
    }

    /// The length of a text after the edit. Nil if the edit reaches past the end of the text.
    package func length(from length: Int) -> Int? {
        var (read, written) = (0, 0)
        for step in steps {
            switch step {
            case .keep(let count): (read, written) = (read + count, written + count)
            case .insert(let text): written += text.count
            case .delete(let count): read += count
            }
        }
        return read <= length ? length - read + written : nil
    }

    /// Returns nil if the edit reaches past the end of the text.
    package func applied(to text: Text) -> Text? {
        guard let length = length(from: text.count) else { return nil }
        var (result, position) = (Text(), 0)
        result.reserveCapacity(length)
        for step in steps {
            switch step {
            case .keep(let count):
                result += text[position..<position + count]
                position += count
            case .insert(let inserted): result += inserted
            case .delete(let count): position += count
            }
        }
        return result + text[position...]
    }

    /// Where a position is after the edit. It stays before text that is inserted there.
    package func moved(_ position: Int) -> Int {
        var (left, moved) = (position, position)
        for step in steps where left > 0 {
            switch step {
            case .keep(let count): left -= count
            case .insert(let text): moved += text.count
            case .delete(let count): (left, moved) = (left - count, moved - min(count, left))
            }
        }
        return moved
    }

    /// Returns this edit as it applies after `other`, which was made to the same text. If both insert
    /// at one position, `isFirst` says whether this edit's text comes first.
    package func transformed(past other: TextEdit, isFirst: Bool) -> TextEdit {
        var (own, others, result) = (Reader(self), Reader(other), [Step]())
        while !own.isAtEnd {
            if others.isInserting, !(own.isInserting && isFirst) {
                result.append(.keep(others.take().count))
            } else if own.isInserting {
                result.append(own.take())
            } else {
                let count = min(own.count, others.count)
                let step = own.take(count)
                if case .keep = others.take(count) { result.append(step) }
            }
        }
        return TextEdit(result)
    }

    /// Returns one edit with the effect of this edit and then `next`.
    package func composed(with next: TextEdit) -> TextEdit {
        var (first, second, result) = (Reader(self), Reader(next), [Step]())
        while !first.isAtEnd || !second.isAtEnd {
            if second.isInserting {
                result.append(second.take())
            } else if case .delete = first.steps.first {
                result.append(first.take())
            } else {
                let count = min(first.count, second.count)
                switch (first.take(count), second.take(count)) {
                case (let step, .keep), (.keep, let step): result.append(step)
                default: break
                }
            }
        }
        return TextEdit(result)
    }

    /// Composes consecutive edits. Halving the list keeps the work far below quadratic.
    package init(composing edits: ArraySlice<TextEdit>) {
        let half = edits.count / 2
        self =
            half == 0
            ? edits.first ?? TextEdit()
            : TextEdit(composing: edits.prefix(half))
                .composed(with: TextEdit(composing: edits.dropFirst(half)))
    }

    /// Reads an edit in pieces. After the last step, it keeps any number of code points.
    private struct Reader {
        var steps: ArraySlice<Step>
        private var offset = 0

        init(_ edit: TextEdit) { steps = edit.steps[...] }

        var isAtEnd: Bool { steps.isEmpty }
        var isInserting: Bool { if case .insert = steps.first { true } else { false } }
        /// The number of code points that are left of the current step.
        var count: Int { steps.first.map { $0.count - offset } ?? .max }

        mutating func take(_ wanted: Int? = nil) -> Step {
            let (count, start) = (wanted ?? count, offset)
            guard let step = steps.first else { return .keep(count) }
            offset += count
            if offset == step.count { (steps, offset) = (steps.dropFirst(), 0) }
            return switch step {
            case .keep: .keep(count)
            case .insert(let text): .insert(text.dropFirst(start).prefix(count))
            case .delete: .delete(count)
            }
        }
    }
}

extension TextEdit {
    /// The difference of two texts by lines, without the equal beginning and end of each change.
    package init(from old: Text, to new: Text) {
        var numbers: [ArraySlice<Unicode.Scalar>: Int] = [:]
        func lines(of text: Text) -> (bounds: [Int], numbers: [Int]) {
            let bounds =
                [0] + text.indices.filter { text[$0] == "\n" }.map { $0 + 1 } + [text.count]
            let lines = zip(bounds, bounds.dropFirst()).map { start, end in
                let number = numbers[text[start..<end]] ?? numbers.count
                numbers[text[start..<end]] = number
                return number
            }
            return (bounds, lines)
        }
        let (before, after) = (lines(of: old), lines(of: new))
        let whole = LineDiff.Hunk(old: before.numbers.indices, new: after.numbers.indices)
        var (steps, position) = ([Step](), 0)
        for hunk in LineDiff.hunks(from: before.numbers, to: after.numbers) ?? [whole] {
            var removed = old[
                before.bounds[hunk.old.lowerBound]..<before.bounds[hunk.old.upperBound]]
            var added = new[after.bounds[hunk.new.lowerBound]..<after.bounds[hunk.new.upperBound]]
            while !added.isEmpty, added.first == removed.first {
                (added, removed) = (added.dropFirst(), removed.dropFirst())
            }
            while !added.isEmpty, added.last == removed.last {
                (added, removed) = (added.dropLast(), removed.dropLast())
            }
            steps += [.keep(removed.startIndex - position), .insert(added), .delete(removed.count)]
            position = removed.endIndex
        }
        self.init(steps)
    }
}
