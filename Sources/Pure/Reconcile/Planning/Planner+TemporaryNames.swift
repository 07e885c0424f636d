internal import Names

// A temporary name breaks a cycle of items that wait for each other, as after a swap of two names.
//
// The move to a temporary name also changes the synced place. So it never looks like a user's
// rename, and the other side's place still holds. The name contains the intended one, which an
// item gets back if it survives a deletion before its move is finished.
extension Planner {
    private var temporaryMark: String {
        "(moving \(String(SlotIndex.hash(0, options.deviceID), radix: 16))-"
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
                let target = trees[id].merged?.place, intendedName(of: item.place.name) == nil
            else { continue }
            move(id, to: temporaryPlace(for: target), on: side, isSynced: true)
            if busy.contains(id) { return }
        }
        for (id, holder) in zip(cycle, cycle.dropFirst() + cycle.prefix(1)) {
            guard let side = nameWaiters[id], let place = trees[holder][side]?.place else {
                continue
            }
            return move(holder, to: temporaryPlace(for: place), on: side, isSynced: true)
        }
    }

    /// Renames an item that would otherwise keep a temporary name of this device.
    mutating func restoreName(of id: SyncID, _ merged: SyncItem) -> Bool {
        guard let name = intendedName(of: merged.place.name) else { return false }
        var place = Place(parent: merged.place.parent, name: name)
        let side: Side = trees[id][.remote]?.place == merged.place ? .remote : .local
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

    private func temporaryPlace(for place: Place) -> Place {
        var temporary = place
        var number = 0
        repeat {
            number += 1
            temporary.name = Names.marked(place.name, "\(temporaryMark)\(number))")
        } while !trees.isFreeOnBothSides(temporary) || reserved[temporary] != nil
        return temporary
    }

    private func intendedName(of name: String) -> String? {
        guard name.utf8.contains(UInt8(ascii: "(")) else { return nil }
        let (bytes, mark) = (Array(name.utf8), " \(temporaryMark)".utf8)
        guard let start = bytes.indices.last(where: { bytes[$0...].starts(with: mark) }),
            let end = bytes[start...].firstIndex(of: UInt8(ascii: ")"))
        else { return nil }
        return try? Names.validated(
            String(decoding: bytes[..<start] + bytes[(end + 1)...], as: UTF8.self))
    }
}
