internal import RandomDraws
package import Schema

// Locks, which are added to the transactions of any theme.
extension Workload {
    /// Submits some tokens with a transaction, whoever holds them. Sometimes replaces its
    /// operations with one on locks.
    package mutating func usingLocks(_ drawn: DriveTransaction, _ model: Model) -> DriveTransaction
    {
        var transaction = drawn
        let percent = draws.pick([0, 50, 100, 100])
        transaction.actor.locks = model.locks.filter { _ in draws.chance(percent) }
            .map { ActorLock(token: $0.token) }
        guard draws.chance(25), transaction.commit == nil else { return transaction }
        made = 0
        let known = model.locks.isEmpty ? nil : draws.pick(model.locks)
        let target = ItemReference.item(itemNear(known, model))
        let duration = draws.pick([0, 1_000_000_000, 5_000_000_000, UInt64.max])
        let action: DriveOperationAction
        switch draws.below(10) {
        case 0..<6:
            let token = (draws.chance(5) ? known?.token : nil) ?? FixedBytes(array: draws.bytes(16))
            action = .lock(
                LockItem(
                    item: target, token: token, isShared: draws.chance(50),
                    isDeep: draws.chance(50), duration: duration, owner: draws.pick([nil, "me"]),
                    isBearer: token.array[0] < 64 ? true : nil))
        case 6..<8: action = .refreshLock(RefreshLock(item: target, duration: duration))
        default:
            action = .unlock(UnlockItem(item: target, token: draws.chance(70) ? known?.token : nil))
        }
        transaction.operations = [DriveOperation(action: action)]
        return transaction
    }

    package mutating func locksQuestion(_ model: Model) -> DriveQueryQuestion {
        let known = model.locks.isEmpty ? nil : draws.pick(model.locks)
        return .locks(LocksQuery(item: itemNear(known, model), wantsChildren: draws.chance(70)))
    }

    /// Any item, or one that is above, at or directly below a lock.
    private mutating func itemNear(_ lock: Model.Lock?, _ model: Model) -> UInt64 {
        guard let lock, draws.chance(60) else { return item(model) }
        return draws.pick(model.way(up: lock.item) + model.children(of: lock.item).map(\.number))
    }
}
