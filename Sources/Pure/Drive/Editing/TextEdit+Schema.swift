package import Schema
package import TextMerge

extension TextEdit {
    /// Returns nil if the steps insert anything but text.
    package init?(stored: [EditStep]) {
        var steps: [Step] = []
        for step in stored {
            guard let text = Self.text(of: step.text ?? []) else { return nil }
            steps += [
                .keep(Int(step.keepCount ?? 0)), .insert(text[...]),
                .delete(Int(step.deleteCount ?? 0)),
            ]
        }
        self.init(steps)
    }

    /// The steps for a command or a row. Nil if the edit is too large.
    package var stored: [EditStep]? {
        guard steps.count <= EditingLimits.stepCountMax else { return nil }
        let stored = steps.map { step in
            switch step {
            case .keep(let count): EditStep(keepCount: UInt32(clamping: count))
            case .insert(let text): EditStep(text: Self.bytes(of: text))
            case .delete(let count): EditStep(deleteCount: UInt32(clamping: count))
            }
        }
        return stored.insertedByteCount <= EditingLimits.insertedByteCountMax ? stored : nil
    }

    func moved(_ selection: TextSelection) -> TextSelection {
        TextSelection(
            anchor: UInt32(clamping: moved(Int(selection.anchor))),
            head: UInt32(clamping: moved(Int(selection.head))))
    }
}

extension [EditStep] {
    var insertedByteCount: Int { reduce(0) { $0 + ($1.text?.count ?? 0) } }
}

extension EditRow {
    /// The quota that the row costs, which is about its size.
    var fee: UInt64 { UInt64(64 + 8 * steps.count + steps.insertedByteCount) }
}
