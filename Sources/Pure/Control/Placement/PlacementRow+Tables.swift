package import Placement
package import Schema

extension PlacementRow {
    /// The code of the warm tier. Nil if coding is off.
    package var code: ErasureCode? { coding?.dataCount.flatMap(ErasureCode.init(dataCount:)) }

    /// The codes that have ever been on.
    package var codes: [ErasureCode] {
        coding?.tables.compactMap { ErasureCode(dataCount: $0.dataCount) } ?? []
    }

    /// The losses that fragments survived when the operator chose the code.
    package var accepted: LossTolerance? {
        coding.map {
            LossTolerance(nodeCount: Int($0.acceptedNodeCount), includesZone: $0.acceptedZone)
        }
    }

    /// Decodes the table of replicas. Nil if it is invalid.
    package var replicaTable: PlacementTable? {
        PlacementTable(members: members.map(\.member), encoded: table)
    }

    /// Decodes the tables of fragments. Nil if one of them is invalid.
    package var fragmentTables: [ErasureCode: FragmentTable]? {
        var tables: [ErasureCode: FragmentTable] = [:]
        for row in coding?.tables ?? [] {
            guard let code = ErasureCode(dataCount: row.dataCount), tables[code] == nil,
                let table = FragmentTable(code, members: members.map(\.member), encoded: row.table)
            else { return nil }
            tables[code] = table
        }
        return tables
    }
}

extension PlacementAnswer {
    package var latest: PlacementRow? { next ?? current }

    /// Whether the wanted code's latest table survives the losses that the operator has accepted.
    package var mayCode: Bool {
        guard let latest, let code = latest.code, let accepted = latest.accepted else {
            return true
        }
        return LossTolerance(of: latest.members.map(\.member), codes: [code], accepted: accepted)
            .covers(accepted)
    }

    /// The latest placement's coding, with tables for other members.
    package func coding(for members: [Schema.PlacementMember]) -> PlacementCoding? {
        guard let latest, var coding = latest.coding else { return nil }
        let former = current?.fragmentTables
        coding.tables = latest.codes.map { code in
            FragmentTable(
                code, for: members.map(\.member), after: former?[code],
                accepted: latest.accepted ?? .zero
            ).row
        }
        return coding
    }

    /// The latest placement with another code, or with coding off. The losses that the code's table
    /// survives become the accepted ones.
    package func choosing(_ code: ErasureCode?) -> PlacementRow? {
        guard var row = latest, var tables = row.fragmentTables else { return nil }
        guard let code else {
            row.coding?.dataCount = nil
            return row
        }
        let members = row.members.map(\.member)
        let accepted = LossTolerance(of: members, codes: [code], accepted: row.accepted ?? .zero)
        if code == row.code, accepted == row.accepted { return row }
        tables[code] = FragmentTable(code, for: members, after: tables[code], accepted: accepted)
        row.coding = PlacementCoding(
            dataCount: UInt32(code.dataCount),
            tables: ErasureCode.allCases.compactMap { tables[$0]?.row },
            acceptedNodeCount: UInt32(accepted.nodeCount), acceptedZone: accepted.includesZone)
        return row
    }

    /// The members of the next placement, given all storage nodes. Nil if the placement must stay.
    ///
    /// A failed disk is left out only if three other nodes remain. The same holds for a lost node
    /// with fragments, because fragments need three holders.
    package func members(
        among all: [Schema.PlacementMember], lost: Set<UInt64>, failed: Set<UInt64>
    ) -> [Schema.PlacementMember]? {
        let present = all.filter { !lost.contains($0.node) }
        let working = present.filter { !failed.contains($0.node) }
        if working.count >= PlacementTable.copyCountMax { return working }
        guard latest?.coding != nil, present.count < FragmentTable.memberCountMin else {
            return present.isEmpty ? nil : present
        }
        let holders = Set(current?.members.map(\.node) ?? [])
        let kept = all.filter { !lost.contains($0.node) || holders.contains($0.node) }
        if kept.count >= FragmentTable.memberCountMin { return kept }
        // The table shrinks further only if coding is off, and an operator has taken nodes away.
        let mayShrink = latest?.code == nil && all.count < FragmentTable.memberCountMin
        return mayShrink && !kept.isEmpty ? kept : nil
    }
}

extension ErasureCode {
    package init?(dataCount: UInt32) { self.init(rawValue: UInt8(clamping: dataCount)) }
}

extension FragmentTable {
    fileprivate var row: FragmentTableRow {
        FragmentTableRow(dataCount: UInt32(code.dataCount), table: encoded)
    }
}

extension Schema.PlacementMember {
    package var member: Placement.PlacementMember {
        Placement.PlacementMember(node: node, weight: weight, zone: zone)
    }
}
