internal import Drive
internal import RandomDraws
internal import Schema

// What a rewind promises.
//
// 1. The folder equals the model's past. Only items that can't return to a place outside it are
//    skipped, unless the folder has been moved into one of its former subfolders.
// 2. Unrelated items don't change, and a preview changes nothing.
// 3. What is written meanwhile, or last by another user than the selected one, stays in the tree.
// 4. Rewinding the drive to the start of a rewind undoes it.
extension RewindSimulation {
    func rewindAndCheck() throws {
        let (past, before, requested) = (draws.pick(history), model, time)
        let folder = draws.chance(30) ? WellKnownItem.root : draws.pick(model.folders)
        let target = RewindTarget(
            folder: folder, time: past.time, user: draws.chance(20) ? Self.editor : nil)
        let isDisturbed = draws.chance(20)
        let skipped = try rewind(target, isDisturbed: isDisturbed)
        let (written, after) = (model, try observe())
        let (wasLive, isLive) = (before.live, after.live)
        for (number, change) in lastChanges.sorted(by: { $0.key < $1.key }) {
            let isForeign =
                target.user != nil && change.user != target.user && change.time > past.time
            guard change.time > requested || isForeign && wasLive[number] != nil else { continue }
            try require(
                isLive[number] != nil && isLive[number]?.content == written.items[number]?.content,
                "rewinds"
            ) {
                "the change of \(number) at \(change.time) is lost"
            }
        }
        if target.user == nil, !isDisturbed {
            try compare(folder, past: past.model, before: before, after: after, skipped: skipped)
        }
        model = after
        guard draws.chance(30) else { return }
        _ = try rewind(
            RewindTarget(folder: WellKnownItem.root, time: requested), isDisturbed: false)
        model = try observe()
        try requireEqual(model.live, wasLive, "after undoing a rewind")
    }

    private func compare(
        _ folder: UInt64, past: TreeModel, before: TreeModel, after: TreeModel, skipped: Set<UInt64>
    ) throws {
        let expected = past.items(below: folder)
        let unrelated = before.live.filter { number, _ in
            expected[number] == nil
                && !before.ancestors(of: number).contains { $0 == folder || expected[$0] != nil }
        }
        try requireEqual(after.live.filter { unrelated[$0.key] != nil }, unrelated, "outside")
        guard !before.ancestors(of: folder).contains(where: { expected[$0] != nil }) else { return }
        try require(skipped.isEmpty || folder != WellKnownItem.root, "rewinds") {
            "skips \(skipped.sorted())"
        }
        let found = after.items(below: folder).filter { number, _ in
            expected[number] != nil
                || skipped.isDisjoint(with: [number] + after.ancestors(of: number))
        }
        try requireEqual(found, expected, "after a rewind")
        counts["folders that equal their past", default: 0] += 1
    }

    func requireEqual(
        _ found: [UInt64: TreeModel.Item], _ expected: [UInt64: TreeModel.Item], _ when: String
    ) throws {
        for number in Set(found.keys).union(expected.keys).sorted() {
            try require(found[number] == expected[number], "rewinds") {
                "\(when), \(number) is \(found[number] as Any), and not \(expected[number] as Any)"
            }
        }
    }

    /// Runs a rewind to its end, and returns the skipped items.
    private func rewind(_ target: RewindTarget, isDisturbed: Bool) throws -> Set<UInt64> {
        timeline.append("\(time): \(target)")
        let begin = BeginRewind(target: target, isConfirmed: draws.chance(50))
        guard let number = try apply(.rewind(RewindChange(step: .begin(begin))))?.rewind?.number
        else { throw Flaw(checker: "rewinds", "\(target) is refused") }
        let query = RewindsQuery(folder: target.folder, number: number)
        var disturbanceCount = isDisturbed ? 6 : 0
        for _ in 0..<5_000 {
            try sweep()
            if disturbanceCount > 0, draws.chance(limits.rewind.batchCount < 10 ? 10 : 70) {
                disturbanceCount -= 1
                try change(kind: draws.below(4))
            }
            guard case .rewinds(let answer) = try ask(.rewinds(query)) else { break }
            if answer.rewinds.first?.phase == .done { return try finish(query) }
            guard answer.rewinds.first?.phase == .ready else { continue }
            try requireEqual(observe().live, model.live, "after a preview")
            let reference = RewindReference(folder: target.folder, number: number)
            _ = try apply(.rewind(RewindChange(step: .confirm(reference))))
        }
        throw Flaw(checker: "rewinds", "\(target) doesn't end")
    }

    private func finish(_ first: RewindsQuery) throws -> Set<UInt64> {
        try checkConsistency()
        var (query, skipped) = (first, [] as Set<UInt64>)
        query.countMax = 7
        while case .rewinds(let page) = try ask(.rewinds(query)) {
            for row in page.items.map(\.row) {
                let outcome = row.skipped.map { "skipped, \($0)" } ?? "\(row.action ?? .move)"
                counts[outcome, default: 0] += 1
                timeline.append("  \(row.item): \(outcome)")
                if row.skipped != nil { skipped.insert(row.item) }
            }
            query.after = page.cursor
            if page.cursor == nil { break }
        }
        // Expired rewinds have to be removed, or they would block later ones.
        for _ in 0..<6 { try sweep() }
        return skipped
    }
}
