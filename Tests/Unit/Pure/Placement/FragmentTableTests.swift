import Placement
import RandomDraws
import Testing

@Suite struct FragmentTableTests {
    /// A member for each letter, which names its zone. "-" is a zone of its own.
    private func members(_ zones: String, weights: [UInt32] = []) -> [PlacementMember] {
        zones.enumerated().map { place, zone in
            PlacementMember(
                node: UInt64(place + 1), weight: weights.dropFirst(place).first ?? 100,
                zone: zone == "-" ? nil : String(zone))
        }
    }

    private func table(_ zones: String, after previous: FragmentTable? = nil) -> FragmentTable {
        FragmentTable(.fourPlusTwo, for: members(zones), after: previous)
    }

    /// Counts the moves, and checks that no node exchanges one index of a partition for another.
    private func moveCount(from old: FragmentTable, to new: FragmentTable) -> Int {
        var (count, exchangeCount) = (0, 0)
        for partition in 0..<PlacementTable.partitionCount {
            let moves = zip(old.holders(of: partition), new.holders(of: partition)).filter {
                $0 != $1
            }
            count += moves.count { $0.1 != nil }
            exchangeCount += moves.count { move in moves.contains { $0.0 == move.1 } }
        }
        #expect(exchangeCount == 0)
        return count
    }

    static let clusters: [(ErasureCode, String, Int, Bool)] = [
        (.fourPlusTwo, "--", 0, false), (.fourPlusTwo, "---", 1, true),
        (.fourPlusTwo, "-----", 1, true),
        (.fourPlusTwo, "aabbcc", 2, true), (.fourPlusTwo, "aaabbc", 1, true),
        (.fourPlusTwo, "aaabbb", 2, false),
        (.fourPlusTwo, "aabb", 1, false), (.twoPlusTwo, "----", 2, true),
        (.threePlusTwo, "-----", 2, true),
    ]

    @Test(arguments: clusters) func `a table survives the losses that are forecast for its members`(
        code: ErasureCode, zones: String, nodeCount: Int, includesZone: Bool
    ) {
        let expected = LossTolerance(nodeCount: nodeCount, includesZone: includesZone)
        let table = FragmentTable(code, for: members(zones), after: nil)
        #expect(table.tolerance() == expected)
        #expect(LossTolerance(of: table.members, codes: [code], accepted: .zero) == expected)
        #expect(table.tolerance(without: [1]).nodeCount == max(0, nodeCount - 1))
        #expect(table.isComplete == !table.holders(of: 7).contains(nil))
    }

    @Test func `nodes hold their share by weight, up to one fragment of each partition`() {
        let members = members("------", weights: [900, 200, 100, 100, 100, 100])
        #expect(
            FragmentTable(.twoPlusTwo, for: members, after: nil).loads == [
                4096, 4096, 2048, 2048, 2048, 2048,
            ])
    }

    @Test(arguments: [254, 255, 300]) func `every node of a large cluster holds fragments`(
        count: Int
    ) {
        let members = members(String(String(repeating: "abc", count: 100).prefix(count)))
        let table = FragmentTable(.fourPlusTwo, for: members, after: nil)
        #expect(table.loads.count { $0 > 0 } == count)
        #expect(FragmentTable(.fourPlusTwo, members: members, encoded: table.encoded) == table)
    }

    @Test func `only the share of a node that joins or leaves moves`() {
        let six = table("------")
        #expect(moveCount(from: six, to: table("------", after: six)) == 0)
        let seven = table("-------", after: six)
        #expect(moveCount(from: six, to: seven) == seven.loads[6])
        let four = table("----", after: six)
        #expect(moveCount(from: six, to: four) == 2 * 4096)
        #expect(moveCount(from: four, to: table("------", after: four)) == 2 * 4096)
        #expect(moveCount(from: six, to: table("--", after: six)) == 2 * 4096)
    }

    @Test func `a node that joins doesn't lower the accepted tolerance`() {
        let before = table("aaabbb")
        let after = FragmentTable(
            .fourPlusTwo, for: members("aaabbb-"), after: before, accepted: before.tolerance())
        #expect(after.tolerance().nodeCount == 2)
    }

    @Test func `fragments are separated when their nodes move into one zone`() {
        let before = table("-------")
        let after = table("aaabbcc", after: before)
        #expect(after.tolerance() == LossTolerance(nodeCount: 2, includesZone: true))
        #expect(moveCount(from: before, to: after) < 4096)
    }

    @Test(arguments: 0..<6 as Range<UInt64>)
    func `a table keeps its rules while nodes, zones and weights change`(seed: UInt64) {
        var draws = SeededRandom(seed: seed)
        let code = ErasureCode.allCases[Int(seed % 3)]
        var table = FragmentTable(code, for: members("---"), after: nil)
        for _ in 0..<8 {
            let next = members("---------").filter { $0.node == 1 || draws.below(3) > 0 }.map {
                PlacementMember(
                    node: $0.node, weight: draws.pick([1, 100, 100, 400]),
                    zone: draws.pick(["a", "a", "b", "c", nil]))
            }
            let before = table
            table = FragmentTable(code, for: next, after: before)
            _ = moveCount(from: before, to: table)
            #expect(table.tolerance() == LossTolerance(of: next, codes: [code], accepted: .zero))
            #expect(FragmentTable(code, members: next, encoded: table.encoded) != nil)
        }
    }

    @Test func `only valid tables are decoded`() {
        let table = table("---")
        func decodes(_ start: [UInt8]) -> Bool {
            FragmentTable(
                .fourPlusTwo, members: table.members, encoded: start + table.encoded[6...]) != nil
        }
        #expect(decodes([0, 0, 1, 1, 2, 2]))
        for end in [[], [0], [3], [255]] as [[UInt8]] { #expect(!decodes([0, 0, 1, 1, 2] + end)) }
        let isSame =
            FragmentTable(.fourPlusTwo, members: table.members, encoded: table.encoded) == table
        #expect(isSame)
    }

    @Test func `a group survives the losses that leave a majority`() {
        #expect(
            LossTolerance(voters: members("aabbc"))
                == LossTolerance(nodeCount: 2, includesZone: true))
        #expect(
            LossTolerance(voters: members("aab"))
                == LossTolerance(nodeCount: 1, includesZone: false))
        #expect(LossTolerance(voters: members("----"), without: [1]) == .zero)
        #expect(LossTolerance(voters: []) == .zero)
    }
}
