import Cluster
import Raft
import Testing

@Suite struct VoterAssignmentTests {
    private func cluster(
        _ nodes: [ClusterView.Node], _ members: [UInt64: NodeSet], votersMax: Int = 3
    ) -> ClusterView {
        var view = ClusterView(of: 1, nodes: nodes, members: members, unlisted: nil, led: [])
        view.voterCountMax = votersMax
        view.shardVoterCountMax = votersMax
        return view
    }

    private func nodes(_ count: Int, zones: [String?] = [nil]) -> [ClusterView.Node] {
        (0..<count).map {
            ClusterView.Node(NodeID(UInt64($0 + 1)), .active, zone: zones[$0 % zones.count])
        }
    }

    /// Applies the assignment to every shard at once, and repeats that until nothing changes.
    private func rest(
        _ nodes: [ClusterView.Node], _ members: [UInt64: NodeSet]
    ) -> (members: [UInt64: NodeSet], roundCount: Int) {
        var members = members
        for round in 0..<100 {
            let assignment = VoterAssignment(cluster(nodes, members), controlGroup: 0)
            let next = members.merging(assignment.voters) { $1 }
            if next == members { return (members, round) }
            members = next
        }
        return (members, 100)
    }

    @Test func `shards spread over new nodes, and then stop moving`() {
        var members: [UInt64: NodeSet] = [0: [1, 2, 3]]
        for shard in 1...16 { members[UInt64(shard)] = [1, 2, 3] }
        let (settled, roundCount) = rest(nodes(8), members)
        #expect(roundCount < 20)
        let loads = (1...8).map { node in
            settled.count { $0.key != 0 && $0.value.contains(NodeID(UInt64(node))) }
        }
        #expect(loads.allSatisfy { $0 == 6 }, "\(loads)")
        #expect(settled[0] == [1, 2, 3])
    }

    @Test func `no two voters share a zone if there are three zones`() {
        let members: [UInt64: NodeSet] = [0: [1, 2, 3], 1: [1, 4, 7], 2: [2, 5, 8]]
        let zones = ["a", "b", "c"]
        let (settled, _) = rest(nodes(9, zones: zones), members)
        for shard in [1, 2] as [UInt64] {
            let seen = (settled[shard] ?? []).map { zones[Int($0.rawValue - 1) % 3] }
            #expect(Set(seen).count == 3, "\(shard): \(settled[shard] ?? [])")
        }
    }

    @Test func `a shard with a surplus member drops the most loaded one`() {
        let members: [UInt64: NodeSet] = [
            0: [1, 2, 3], 1: [1, 2, 3, 4], 2: [1, 2, 3], 3: [1, 2, 3],
        ]
        let assignment = VoterAssignment(cluster(nodes(4), members), controlGroup: 0)
        #expect(assignment.voters(of: 1) == [1, 2, 4])
    }

    @Test func `a group gets a voter in its preferred zone, and keeps it`() {
        var view = cluster(nodes(5, zones: ["a", "b", "c", "d"]), [0: [1, 2, 3], 1: [1, 2, 3]])
        view.preferredZones = [0: "d", 1: "d"]
        for _ in 0..<2 {
            let assignment = VoterAssignment(view, controlGroup: 0)
            view.members = [0: assignment.control, 1: assignment.voters(of: 1)]
            #expect(view.members == [0: [1, 2, 4], 1: [1, 2, 4]])
        }
    }

    @Test func `the control group spreads over zones that are assigned later`() {
        let view = cluster(nodes(4, zones: ["a", "a", "b", "c"]), [0: [1, 2, 3]])
        #expect(VoterAssignment(view, controlGroup: 0).control == [1, 3, 4])
    }

    @Test func `pinned nodes vote in the group, regardless of zone and load`() {
        let members: [UInt64: NodeSet] = [
            0: [1, 2, 3], 1: [1, 2, 3], 2: [1, 2, 4], 3: [1, 2, 4],
        ]
        var view = cluster(nodes(5, zones: ["a", "a", "b"]), members)
        view.homes = [1: [1, 2, 4]]
        #expect(VoterAssignment(view, controlGroup: 0).voters(of: 1) == [1, 2, 4])
        view.homes = [1: [4]]
        #expect(VoterAssignment(view, controlGroup: 0).voters(of: 1).contains(4))
        // Another node replaces a pinned node that is lost or draining.
        let gone = [
            ClusterView.Node(4, .active, isLost: true), ClusterView.Node(4, .draining),
        ]
        for node in gone {
            var view = cluster(nodes(3) + [node, ClusterView.Node(5, .active)], members)
            view.homes = [1: [1, 2, 4]]
            #expect(
                [[1, 2, 3], [1, 2, 5]].contains(
                    VoterAssignment(view, controlGroup: 0).voters(of: 1)))
        }
    }

    @Test func `a node without the metadata role votes in no group, and is a learner`() {
        let nodes = [
            ClusterView.Node(1, .active), ClusterView.Node(2, .active, hostsGroups: false),
        ]
        let assignment = VoterAssignment(cluster(nodes, [0: [1], 1: [1]]), controlGroup: 0)
        #expect(assignment.control == [1])
        #expect(assignment.voters(of: 1) == [1])
        #expect(assignment.readers == [2])
    }

    @Test func `a node with only the storage role is no member of the control group`() {
        var storage = ClusterView.Node(2, .active, hostsGroups: false)
        storage.isStorageOnly = true
        let view = cluster([ClusterView.Node(1, .active), storage], [0: [1]])
        #expect(VoterAssignment(view, controlGroup: 0).readers == [])
    }

    @Test func `the number of learners respects the limit for members`() {
        var view = cluster(nodes(100), [0: [1, 2, 3]])
        view.memberCountMax = 64
        let assignment = VoterAssignment(view, controlGroup: 0)
        #expect(assignment.control.count + assignment.readers.count == 62)
    }
}
