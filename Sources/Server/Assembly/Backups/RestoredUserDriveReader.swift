internal import Cluster
internal import Control
internal import Drive
package import Replication
internal import Requests
package import Schema

/// A drive in a restored backup. It answers queries with its owner's permissions, without a running
/// cluster.
package struct RestoredUserDriveReader {
    package let ownerName: String
    private let owner: UInt64
    private let shard: UInt64
    private let time: UInt64

    /// The drives of all accounts. A drive that was never used refuses queries with `noDrive`.
    /// This changes the restored state if slots were moving.
    package static func all(at time: UInt64, in applier: isolated Applier) throws
        -> [RestoredUserDriveReader]
    {
        try thawSlots(applier)
        var slots = SlotMap { _ in StateMachineFactory.firstShard }
        if case .slots(let answer) = try control(.slots(SlotsQuery()), applier) {
            slots.take(answer)
        }
        var drives: [RestoredUserDriveReader] = []
        while true {
            let query = AccountsQuery(after: drives.last?.owner ?? 0, countMax: 1000)
            guard case .accounts(let answer) = try control(.accounts(query), applier) else {
                throw RestoreError.refused("its accounts can't be read")
            }
            for info in answer.accounts {
                let shard = slots.shard(of: SharedWithMeDrives.drive(ofAccount: info.account))
                drives.append(
                    RestoredUserDriveReader(
                        ownerName: info.row.name, owner: info.account, shard: shard, time: time))
            }
            guard answer.hasMore else {
                // A backup lacks the shards of other regions.
                return drives.filter { applier.time(of: $0.shard) != nil }
            }
        }
    }

    /// Makes the shard that the slot table names serve each moving slot. While a slot is frozen, no
    /// shard does. These are steps that `SlotMover` takes too, so a restored cluster can continue.
    private static func thawSlots(_ applier: isolated Applier) throws {
        var after: UInt64 = 0
        while true {
            let query = MovesQuery(after: after, countMax: 256, isActive: true)
            guard case .moves(let answer) = try control(.moves(query), applier) else {
                throw RestoreError.refused("its slot moves can't be read")
            }
            for item in answer.moves where applier.time(of: item.row.to) != nil {
                try thaw(item, applier)
            }
            guard answer.hasMore, let last = answer.moves.last else { return }
            after = last.move
        }
    }

    /// Lets the destination serve a switched slot, and aborts any other move.
    private static func thaw(_ item: SlotMoveInfo, _ applier: isolated Applier) throws {
        let (row, isSwitched) = (item.row, item.row.state == .switched)
        if !isSwitched {
            let abort = ControlCommand(
                actor: 0, origin: "restored from a backup",
                body: .abortMove(AbortMove(move: item.move)))
            let bytes = try applier.perform(StateMachineFactory.control, encoded(abort))
            if let refused = try ControlAnswer(decoding: bytes).refused {
                throw RestoreError.refused("\(refused)")
            }
        }
        let step = StepSlot(
            slot: row.slot, move: item.move, step: isSwitched ? .serve : .keep,
            other: isSwitched ? row.from : row.to)
        // If the shard refuses, queries report that for each of the slot's drives.
        _ = try applier.perform(
            isSwitched ? row.to : row.from, encoded(DriveCommand(body: .stepSlot(step))))
    }

    package static func control(
        _ question: ControlQueryQuestion, _ applier: isolated Applier
    ) throws -> ControlQueryAnswerAnswer {
        let query = ControlQuery(actor: 0, question: question)
        return try ControlQueryAnswer(
            decoding: applier.ask(StateMachineFactory.control, encoded(query))
        ).answer
    }

    package func ask(
        _ question: DriveQueryQuestion, _ applier: isolated Applier
    ) throws -> DriveQueryAnswerAnswer {
        let query = DriveQuery(
            drive: SharedWithMeDrives.drive(ofAccount: owner),
            actor: Actor(user: owner, ignoresScan: true),
            time: time,
            question: question)
        let bytes = try applier.ask(shard, encoded(ShardQuery(question: .drive(query))))
        switch try ShardQueryAnswer(decoding: bytes).answer {
        case .drive(let answer):
            if case .refused(let refused) = answer.answer { throw refused }
            return answer.answer
        case .refused(let refused): throw refused
        default: throw DriveError(code: .malformed)
        }
    }

    /// Visits the files below a folder, with their paths from there. An unused drive has none.
    package func forEachFile(
        below root: UInt64? = nil, _ applier: isolated Applier,
        _ visit: (_ path: String, ItemInfo) throws -> Void
    ) throws {
        var folders = [(item: root ?? WellKnownItem.root, path: "")]
        do {
            while let folder = folders.popLast() {
                for info in try children(of: folder.item, applier) {
                    let path = "\(folder.path)/\(info.name)"
                    if info.entry.kind == .folder {
                        folders.append((info.entry.item, path))
                    } else {
                        try visit(path, info)
                    }
                }
            }
        } catch let error as DriveError where error.code == .noDrive {}
    }

    package func children(of folder: UInt64, _ applier: isolated Applier) throws -> [ItemInfo] {
        var items: [ItemInfo] = []
        var cursor: [UInt8]?
        repeat {
            let query = ListQuery(
                folder: folder, order: .name, isDescending: false, countMax: 1000, cursor: cursor)
            guard case .list(let answer) = try ask(.list(query), applier) else { break }
            items += answer.items
            cursor = answer.cursor
        } while cursor != nil
        return items
    }
}
