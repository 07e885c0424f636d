import Control
import ControlModel
import Schema
import Testing

@Suite struct ColdStoreTests {
    private static let secrets = ColdSecrets(
        key: FixedBytes { _ in 7 }, credentials: ColdCredentials(accessKey: "id", secret: "hidden"))
    private static let location = ColdLocation(
        url: "s3://cold", endpoint: "https://s3", region: "here")

    private func cold(_ step: ChangeColdStoreStep, number: UInt64 = 2) -> ControlCommandBody {
        .changeColdStore(ChangeColdStore(number: number, step: step))
    }

    private var add: ControlCommandBody {
        cold(.add(AddColdStore(location: Self.location, secrets: Self.secrets, folder: "f")))
    }

    /// Two nodes with a cold store, at epoch 2.
    private func group() throws -> ControlGroup {
        var group = try ControlGroup()
        _ = try group.node("n2", key: 2)
        try group.done(group.placing(after: 0))
        try group.done(add)
        try group.done(.finishPlacement(FinishPlacement(epoch: 2)))
        return group
    }

    @Test func `there is at most one cold store`() throws {
        var group = try group()
        #expect(try group.refused(add) == .coldStoreExists)
        #expect(
            try group.refused(cold(.verify(VerifyColdStore(percent: 1)), number: 1)) == .noColdStore
        )
        #expect(try group.problems() == [])
    }

    @Test func `an administrator neither sees the secrets nor speaks for a node`() throws {
        var group = try group()
        for (actor, asks) in [(UInt64(0), true), (0, false), (1, true)] {
            group.actor = actor
            guard
                case .placement(let answer) = try group.ask(
                    .placement(PlacementQuery(hasSecrets: asks)))
            else { throw ControlError(code: .malformed) }
            #expect(answer.coldStore?.secrets == (actor == 0 && asks ? Self.secrets : nil))
        }
        #expect(try group.refused(cold(.forget(ForgetColdStore(epoch: 2)))) == .forbidden)
    }

    @Test func `a store is forgotten only under the epoch of its current removal`() throws {
        var group = try group()
        #expect(try group.refused(cold(.forget(ForgetColdStore(epoch: 2)))) == .changed)
        #expect(try group.refused(cold(.forget(ForgetColdStore()))) == .changed)
        try group.done(cold(.remove(RemoveColdStore(isCancelled: false))))
        try group.done(.finishPlacement(FinishPlacement(epoch: 3)))
        for isCancelled in [true, false] {
            try group.done(cold(.remove(RemoveColdStore(isCancelled: isCancelled))))
        }
        #expect(try group.refused(cold(.forget(ForgetColdStore(epoch: 3)))) == .changed)
        try group.done(.finishPlacement(FinishPlacement(epoch: 5)))
        try group.done(cold(.forget(ForgetColdStore(epoch: 5))))
        #expect(try group.placement()?.coldStore == nil && group.placement()?.epochNext == 6)
    }

    @Test func `a loss ends when every member has found nothing lost`() throws {
        var group = try group()
        func isLost(after node: UInt64, in number: UInt64, epoch: UInt64 = 2, lostCount: UInt64 = 0)
            throws -> Bool
        {
            let verdict = ColdVerdict(
                verification: number, node: node, epoch: epoch, objectCount: 1, readCount: 1,
                repairedCount: 0, lostCount: lostCount)
            try group.done(cold(.verdict(verdict)))
            return try group.placement()?.coldStore?.loss != nil
        }
        try group.done(cold(.loss(NoteColdLoss(text: "lost"))))
        try group.done(cold(.verify(VerifyColdStore(percent: 100))))
        #expect(try isLost(after: 1, in: 1, lostCount: 1) && isLost(after: 2, in: 1))
        try group.done(cold(.verify(VerifyColdStore(percent: 100))))
        for node: UInt64 in [1, 1, 3] { #expect(try isLost(after: node, in: 2)) }
        #expect(try isLost(after: 2, in: 1) && isLost(after: 2, in: 2, epoch: 1))
        #expect(try !isLost(after: 2, in: 2))
    }

    @Test func `a restored cluster has no cold store`() throws {
        var group = try group()
        let node = ControlGroup.identity("restored", key: 77)
        try group.done(.restoreCluster(RestoreCluster(cluster: FixedBytes { _ in 9 }, node: node)))
        #expect(try group.refused(cold(.verify(VerifyColdStore(percent: 1)))) == .noColdStore)
    }
}
