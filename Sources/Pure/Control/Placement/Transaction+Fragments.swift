internal import KeyValue
internal import Placement
internal import Schema

// The fragment tables of a placement.
//
// 1. A code that was ever on keeps its table, because the control group can't know when its last
//    fragment is gone.
// 2. While a code is on, the placement has enough members to hold all of its fragments.
// 3. A node confirms each partition in which it gains a fragment. A code's first table needs no
//    confirmations, because no chunk is coded before that table is current.
extension Transaction {
    func checkCoding(of row: PlacementRow, after before: PlacementRow?) throws(Failure) {
        let formerCodes = before?.codes ?? []
        guard row.fragmentTables != nil, formerCodes.allSatisfy(row.codes.contains) else {
            throw refusal(.malformed)
        }
        guard row.coding?.dataCount != nil else { return }
        guard let code = row.code, row.codes.contains(code),
            row.members.count >= FragmentTable.memberCountMin
        else { throw refusal(.malformed) }
    }

    func fragmentTables(_ epoch: UInt64) throws(Failure) -> [ErasureCode: FragmentTable] {
        guard let tables = try placement(epoch).fragmentTables else {
            throw damaged("a placement", placementKey(epoch))
        }
        return tables
    }

    func awaitedFragments(from current: UInt64, to next: UInt64) throws(Failure)
        -> [AwaitedFragments]
    {
        let former = try fragmentTables(current)
        let empty = [UInt8](repeating: 0, count: PlacementTable.partitionCount / 8)
        var awaited: [UInt64: [UInt8]] = [:]
        for (code, new) in try fragmentTables(next) {
            guard let old = former[code], old != new else { continue }
            for partition in 0..<PlacementTable.partitionCount {
                for index in 0..<code.fragmentCount {
                    guard let node = new.newHolder(of: partition, index: index, after: old) else {
                        continue
                    }
                    awaited[node, default: empty][partition / 8] |= 1 << UInt8(partition % 8)
                }
            }
        }
        return awaited.sorted { $0.key < $1.key }.map { AwaitedFragments(node: $0, partitions: $1) }
    }
}

extension PlacementChangeRow {
    /// The number of confirmations of fragments that are still missing.
    var awaitedCount: Int { awaited.flatMap(\.partitions).reduce(0) { $0 + $1.nonzeroBitCount } }

    mutating func confirmFragments(_ confirm: ConfirmPartitions) {
        guard let place = awaited.firstIndex(where: { $0.node == confirm.node }) else { return }
        let rest = zip(awaited[place].partitions, confirm.partitions).map { $0 & ~$1 }
        awaited[place].partitions = rest
        if rest.allSatisfy({ $0 == 0 }) { awaited.remove(at: place) }
    }
}
