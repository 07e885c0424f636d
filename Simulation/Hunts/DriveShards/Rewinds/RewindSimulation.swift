internal import Drive
internal import DriveModel
internal import RandomDraws
internal import Schema

/// `cairn-sim rewinds`: two users rearrange a drive, and its owner rewinds folders to moments that
/// the model remembers. Few names are used, so that items often take each other's places.
final class RewindSimulation {
    static let drive: UInt64 = 1
    static let owner: UInt64 = 7
    static let editor: UInt64 = 8

    let shard: SimulatedShard
    let limits: Limits
    var draws: SeededRandom
    var time: UInt64 = 1_000_000_000_000
    var model = TreeModel()
    var history: [(time: UInt64, model: TreeModel)] = []
    /// The last change of each item that didn't come from a rewind.
    var lastChanges: [UInt64: (time: UInt64, user: UInt64)] = [:]
    var counts: [String: Int] = [:]
    var timeline: [String] = []

    init(seed: UInt64) {
        var draws = SeededRandom(seed: seed)
        var limits = Limits()
        limits.drawSweepBudgets(&draws)
        limits.drawBookkeeping(&draws)
        limits.changeCountMax = 30
        limits.changedRowCountMax = draws.pick([150, limits.changedRowCountMax])
        (limits.versionCount, limits.versionAge) = (draws.pick([1, 100]), 1)
        limits.rewind.batchCount = draws.pick([2, 5, 1_000])
        limits.rewind.alertCount = 10
        limits.runGap = 0  // The checks expect a rewind to any time to be exact.
        (self.draws, self.limits) = (draws, limits)
        shard = SimulatedShard(
            1, Drive(limits: limits), AncestorCacheBudget(byteCountMax: 1 << 20), seed: seed)
    }

    func run(rewindCount: Int) throws {
        _ = try apply(.openSlots(OpenSlots(first: 0, slotCount: 1)))
        var create = CreateDrive(drive: Self.drive, owner: Self.owner, byteCountMax: 1 << 30)
        create.rewindTime = 7 * limits.rewind.keptTime
        _ = try apply(.createDrive(create))
        let editor = Principal(kind: .user, number: Self.editor)
        _ = try apply(
            .grantAccess(
                GrantAccess(item: .item(WellKnownItem.root), principal: editor, role: .editor)))
        for _ in 0..<20 { try change(kind: 0) }
        for _ in 0..<rewindCount {
            for _ in 0..<draws.pick([5, 15, 40]) {
                history.append((time, model))
                try change(kind: draws.below(12))
                if draws.chance(20) { try sweep() }
            }
            try requireEqual(observe().live, model.live, "before a rewind")
            try rewindAndCheck()
        }
        time += 2 * limits.rewind.keptTime
        for _ in 0..<10 { try sweep() }
        try checkConsistency()
    }

    func checkConsistency() throws {
        let problems = try ConsistencyChecker.problems(in: shard.rows, limits: limits)
        try require(problems.isEmpty, "consistency") { "\(problems)" }
    }

    // MARK: Users

    /// Makes a change, and applies it to the model unless it is refused. Kinds up to 3 only write.
    func change(kind: Int) throws {
        let user = draws.pick([Self.owner, Self.editor])
        let (folder, name) = (draws.pick(model.folders), draws.pick(["a", "b", "c", "a (1)"]))
        let candidates =
            switch kind {
            case 2...3: model.live.filter { $0.value.content != nil }
            case 10...: model.items.filter { $0.value.parent == WellKnownItem.trash }
            default: model.live
            }
        let number = candidates.isEmpty ? 0 : draws.pick(candidates.keys.sorted())
        let data = draws.bytes(2)
        let content = Content(source: .small(SmallContent(data: data)))
        let new = TreeModel.Item(
            parent: folder, name: name, content: draws.pick([nil, nil, [], data]), modified: time)
        var item = model.items[number] ?? new
        let action: DriveOperationAction
        switch kind {
        case 0...1:
            item = new
            action = .create(
                CreateItem(
                    parent: .item(folder), name: name, kind: new.content == nil ? .folder : .file,
                    onClash: .refuse, modified: time, content: new.content == data ? content : nil))
        case 2...3:
            (item.content, item.modified) = (data, time)
            action = .write(WriteFile(item: .item(number), content: content, modified: time))
        case 4...7:
            if kind > 4 { item.parent = folder }
            action = .move(
                MoveItem(
                    item: .item(number), parent: .item(item.parent), name: name, onClash: .refuse))
        case 8:
            (item.mode, item.modified) = (UInt32(draws.below(0o777)), time)
            action = .setDetails(SetDetails(item: .item(number), modified: time, mode: item.mode))
        case 9:
            item.parent = WellKnownItem.trash
            action = .trash(TrashItem(item: .item(number)))
        case 10:
            item.parent = folder
            action = .restore(RestoreItem(item: .item(number), parent: .item(folder)))
        default:
            item.parent = 0
            action = .deleteItem(DeleteItem(item: .item(number)))
        }
        guard let result = try apply(action, as: user), let changed = result.item else { return }
        item.name = result.name ?? name
        guard model.items.updateValue(item, forKey: changed) != item else { return }
        lastChanges[changed] = (time, user)
        timeline.append("\(time): user \(user) leaves \(changed) as \(item)")
    }

    // MARK: The shard

    private func apply(_ body: DriveCommandBody) throws -> DriveAnswer {
        time += 1_000_000_000
        if draws.chance(3) { shard.restart() }
        return try shard.apply(DriveCommand(body: body).encoded(), time: time)
    }

    func apply(_ action: DriveOperationAction, as user: UInt64 = owner) throws -> DriveResult? {
        let transaction = DriveTransaction(
            drive: Self.drive, actor: Actor(user: user),
            operations: [DriveOperation(action: action)])
        return try apply(.transaction(transaction)).results.first
    }

    func sweep() throws {
        let answer = try apply(.sweep(SweepDrives()))
        try require(answer.refused == nil, "sweeps") { "a sweep is refused: \(answer)" }
    }

    func ask(_ question: DriveQueryQuestion) throws -> DriveQueryAnswerAnswer? {
        let query = DriveQuery(
            drive: Self.drive, actor: Actor(user: Self.owner), time: time, question: question)
        guard case .drive(let answer) = try shard.ask(.drive(query)) else { return nil }
        return answer.answer
    }

    /// Reads the tree and the trash as a user would. Deleted items come from the model.
    func observe() throws -> TreeModel {
        var found = TreeModel(items: model.items(below: 0))
        var folders = [WellKnownItem.root, WellKnownItem.trash]
        while let folder = folders.popLast() {
            let query = ListQuery(
                folder: folder, order: .name, isDescending: false, countMax: 1_000)
            guard case .list(let page) = try ask(.list(query)) else { continue }
            for info in page.items {
                let entry = info.entry
                var item = TreeModel.Item(
                    parent: folder, name: info.name, modified: entry.modified, mode: entry.mode)
                if entry.kind == .folder {
                    folders.append(entry.item)
                } else if case .manifest(let file) = try ask(
                    .manifest(ManifestQuery(item: entry.item, page: 0)))
                {
                    item.content = file.data ?? []
                }
                found.items[entry.item] = item
            }
        }
        return found
    }
}
