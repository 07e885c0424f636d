internal import Names

// A temporary name breaks a cycle of items that wait for each other, as after a swap of two names.
//
// The move to a temporary name also changes the synced place. So it never looks like a user's
// rename, and the other side's place still holds. The name contains the intended one, which an
// item gets back if it survives a deletion before its move is finished.
extension Planner {
    /// Other devices see a temporary name on the server, and a user may give it to another item. So
    /// the mark there is valid for one id only. Local ids may change, but local marks never sync.
    private func temporaryMark(of id: SyncID, on side: Side) -> String {
        let hash = SlotIndex.hash(side == .remote ? id.rawValue : 0, options.deviceID)
        return "(moving \(String(hash, radix: 16))-"
    }

    mutating func breakCycles() {
        var visitedFrom: [SyncID: SyncID] = [:]
        for start in nameWaiters.keys.sorted() where !isFull {
            var chain: [SyncID] = []
            var next = start
            while visitedFrom[next] == nil, case .waiting(let awaited) = obstacles[next] {
                visitedFrom[next] = start
                chain.append(next)
                next = awaited
            }
            guard visitedFrom[next] == start else { continue }
            let cycle = chain.drop { $0 != next }
            if cycle.allSatisfy(isAvailable) { breakCycle(Array(cycle)) }
        }
    }

    private mutating func breakCycle(_ cycle: [SyncID]) {
        // Moving a waiting item is best, because a deleted holder then keeps its name in the trash.
        for id in cycle {
            guard let side = nameWaiters[id], let item = trees[id][side],
                let target = trees[id].merged?.place, intendedName(of: id, item.place.name) == nil
            else { continue }
            move(id, to: temporaryPlace(of: id, for: target, on: side), on: side, isSynced: true)
            if busy.contains(id) { return }
        }
        for (id, holder) in zip(cycle, cycle.dropFirst() + cycle.prefix(1)) {
            guard let side = nameWaiters[id], let place = trees[holder][side]?.place else {
                continue
            }
            return move(
                holder, to: temporaryPlace(of: holder, for: place, on: side), on: side,
                isSynced: true)
        }
    }

    /// Whether an operation only adds a mark to an item's name on the server, which reveals nothing.
    func onlyMakesWay(_ operation: SyncOperation) -> Bool {
        guard operation.action == .moveRemote, let place = operation.remote?.item.place,
            place.parent == operation.target.place.parent
        else { return false }
        return operation.target.place == temporaryPlace(of: operation.id, for: place, on: .remote)
    }

    /// Renames an item that would otherwise keep a temporary name of this device.
    mutating func restoreName(of id: SyncID, _ merged: SyncItem) -> Bool {
        guard let name = intendedName(of: id, merged.place.name) else { return false }
        var place = Place(parent: merged.place.parent, name: name)
        let side: Side = trees[id][.remote]?.place == merged.place ? .remote : .local
        if side == .remote, options.immovable.contains(id) { return false }
        let holder = trees.occupant(of: place, on: side)
        // The deletion of a file waits for nothing, so waiting for it can't form a cycle.
        if let holder, trees[holder].remainingSide == side, trees[holder][side]?.kind != .folder,
            !trees.agenda.dormant.contains(holder)
        {
            block(id, .waiting(for: holder))
            return true
        }
        if holder != nil || reserved[place] != nil {
            place = copyPlace(for: place)
        }
        move(id, to: place, on: side, isSynced: false)
        return true
    }

    private func temporaryPlace(of id: SyncID, for place: Place, on side: Side) -> Place {
        let mark = temporaryMark(of: id, on: side)
        var temporary = place
        var number = 0
        repeat {
            number += 1
            temporary.name = Names.marked(place.name, "\(mark)\(number))")
        } while !trees.isFreeOnBothSides(temporary) || reserved[temporary] != nil
        return temporary
    }

    private func intendedName(of id: SyncID, _ name: String) -> String? {
        guard name.utf8.contains(UInt8(ascii: "(")) else { return nil }
        if let intended = removing(temporaryMark(of: id, on: .remote), from: name) {
            return intended
        }
        guard trees[id][.remote]?.place.name != name else { return nil }
        return removing(temporaryMark(of: id, on: .local), from: name)
    }

    private func removing(_ temporaryMark: String, from name: String) -> String? {
        let (bytes, mark) = (Array(name.utf8), " \(temporaryMark)".utf8)
        guard let start = bytes.indices.last(where: { bytes[$0...].starts(with: mark) }),
            let end = bytes[start...].firstIndex(of: UInt8(ascii: ")"))
        else { return nil }
        return try? Names.validated(
            String(decoding: bytes[..<start] + bytes[(end + 1)...], as: UTF8.self))
    }
}
