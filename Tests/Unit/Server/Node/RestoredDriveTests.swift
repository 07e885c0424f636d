import Cluster
import Control
import Drive
import KeyValue
import Platform
import Raft
import Replication
import Schema
import TestSupport
import Testing
import World

@testable import Assembly

/// Reads a drive from the state that a backup has captured while the drive's slot was moving.
@Suite struct RestoredDriveTests {
    @Test(arguments: [MoveState.begun, .frozen, .copied, .switched])
    func `a drive is readable although its slot was frozen`(state: MoveState) async throws {
        try await withFolder { folder in
            let lane = try EventLoop(name: "restore", mayBlock: true)
            defer { lane.stop() }
            let applier = ClusterRestore.applier(
                on: MemoryStore(on: InMemoryDisk()), try OSFileSystem(root: folder), lane)
            for group in [0, 1, 2] as [UInt64] {
                _ = try await applier.open(group, founding: .founding(.empty))
            }
            try await applier.freezeDrive(moveIn: state)
            #expect(try await applier.listDrives() == ["photos"])
            // The control group agrees with the shards, so a restored cluster can end the move.
            let expected = state == .switched ? state : .aborting
            #expect(try await applier.advanceMove(to: .begun) == expected)
        }
    }
}

extension Applier {
    @discardableResult private func control(_ body: ControlCommandBody) throws -> ControlAnswer {
        let command = encoded(ControlCommand(actor: 0, body: body))
        let answer = try ControlAnswer(decoding: perform(StateMachineFactory.control, command))
        try #require(answer.refused == nil)
        return answer
    }

    private func shard(_ shard: UInt64, _ body: DriveCommandBody) throws {
        let answer = try DriveAnswer(decoding: perform(shard, encoded(DriveCommand(body: body))))
        try #require(answer.refused == nil)
    }

    fileprivate func advanceMove(to state: MoveState) throws -> MoveState? {
        try control(.advanceMove(AdvanceMove(move: 1, state: state))).moveState
    }

    /// Creates a cluster with two shards, and a drive with one folder in the first.
    private func createDrive() throws -> UInt64 {
        let node = Schema.NodeIdentity(
            name: "one", roles: .all, addresses: [NodeAddress(Endpoint(host: "one", port: 1))],
            weight: 100, incarnation: 1, versionMin: 1, versionMax: 1, key: FixedBytes { _ in 1 },
            certificate: NodeCertificate(fingerprint: FixedBytes { _ in 2 }, expires: 1 << 62))
        try control(.initCluster(InitCluster(cluster: FixedBytes { _ in 1 }, node: node)))
        try control(.addShard(AddShard(members: [ShardMember(node: 1, role: .voter)])))
        try control(.setShardState(SetShardState(shard: 2, state: .serving)))
        let account = CreateAccount(name: "anna", displayName: "Anna", isAdministrator: true)
        let owner = try #require(try control(.createAccount(account)).number)
        let drive = SharedWithMeDrives.drive(ofAccount: owner)
        try shard(1, .openSlots(OpenSlots(first: HashSlots.slot(of: drive), slotCount: 1)))
        try shard(1, .createDrive(CreateDrive(drive: drive, owner: owner, byteCountMax: 1 << 30)))
        let folder = CreateItem(
            parent: ItemReference(number: WellKnownItem.root), name: "photos", kind: .folder,
            onClash: .refuse)
        let transaction = DriveTransaction(
            drive: drive, actor: Actor(user: owner),
            operations: [DriveOperation(action: .create(folder))])
        try shard(1, .transaction(transaction))
        return drive
    }

    /// Freezes a new drive's slot, copies it, and advances the move to `last`.
    fileprivate func freezeDrive(moveIn last: MoveState) throws {
        let slot = HashSlots.slot(of: try createDrive())
        try control(.planMoves(PlanMoves(slots: [SlotRange(first: slot, slotCount: 1)], to: 2)))
        try shard(1, .stepSlot(StepSlot(slot: slot, move: 1, step: .leave, other: 2)))
        try shard(1, .stepSlot(StepSlot(slot: slot, move: 1, step: .freeze, other: 2)))
        try shard(2, .stepSlot(StepSlot(slot: slot, move: 1, step: .takeIn, other: 1)))
        let start = SlotPosition(hasAllKeys: false, note: 0)
        let query = ExportQuery(slot: slot, move: 1, from: start, byteCountMax: 1 << 20)
        let bytes = try ask(1, encoded(ShardQuery(question: .export(query))))
        if case .export(let batch) = try ShardQueryAnswer(decoding: bytes).answer {
            let rows = ImportRows(slot: slot, move: 1, from: start, to: batch.to, rows: batch.rows)
            try shard(2, .importRows(rows))
        }
        for state in [MoveState.begun, .frozen, .copied, .switched]
        where state.rawValue <= last.rawValue {
            _ = try advanceMove(to: state)
        }
    }

    fileprivate func listDrives() throws -> [String] {
        var names: [String] = []
        for drive in try RestoredUserDriveReader.all(at: 1, in: self) {
            names += try drive.children(of: WellKnownItem.root, self).map(\.name)
        }
        return names
    }
}
