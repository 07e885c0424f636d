import Cluster
import Raft
import Testing

@Suite struct MembershipPlannerTests {
    struct Story: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let nodes: [(NodeID, ClusterView.NodeState)]
        let members: [UInt64: NodeSet]
        let led: [ClusterView.Group]
        let steps: [MembershipStep]
        var own: NodeID = 1
        var map: NodeSet?
        var starting: Set<UInt64> = []
        var lost: NodeSet = []
        var away: NodeSet = []
    }

    private static let seven = NodeSet((1...7).map { NodeID($0) })

    static func group(
        _ number: UInt64, _ present: NodeSet, towards voters: NodeSet? = nil,
        learners: NodeSet = [], isBusy: Bool = false, behind: NodeSet = []
    ) -> ClusterView.Group {
        ClusterView.Group(
            number, voters: voters ?? present, learners: learners, present: present,
            takesPlans: !isBusy, plannedOn: 9, behind: behind)
    }

    static let stories = [
        Story(
            testDescription: "a newcomer is added to a group that is led here",
            nodes: [(1, .active), (2, .joining)], members: [0: [1], 1: [1]], led: [group(1, [1])],
            steps: [.change(group: 1, to: [1, 2], plannedOn: 9)]),
        Story(
            testDescription: "one newcomer at a time",
            nodes: [(1, .active), (2, .joining), (3, .joining)], members: [0: [1]],
            led: [group(0, [1])], steps: [.change(group: 0, to: [1, 2], plannedOn: 9)]),
        Story(
            testDescription: "nothing more while a newcomer is catching up",
            nodes: [(1, .active), (2, .joining), (3, .joining)], members: [0: [1]],
            led: [group(0, [1], towards: [1, 2])], steps: []),
        Story(
            testDescription: "a newcomer that is no longer wanted is not waited for",
            nodes: [(1, .active), (2, .removed)], members: [0: [1]],
            led: [group(0, [1], towards: [1, 2])],
            steps: [.change(group: 0, to: [1], plannedOn: 9)]),
        Story(
            testDescription: "no plan while a step is in progress",
            nodes: [(1, .active), (2, .joining)], members: [0: [1]],
            led: [group(0, [1], isBusy: true)], steps: []),
        Story(
            testDescription: "the group's leader records its voters",
            nodes: [(1, .active), (2, .joining)], members: [0: [1, 2], 1: [1]],
            led: [group(1, [1, 2])], steps: [.note(shard: 1, [1, 2], at: 9)]),
        Story(
            testDescription: "a node that votes in all its groups is activated",
            nodes: [(1, .active), (2, .joining)], members: [0: [1, 2], 1: [1, 2]],
            led: [group(0, [1, 2])], steps: [.activate(2)]),
        Story(
            testDescription: "a node that is still missing from a group is not activated",
            nodes: [(1, .active), (2, .joining)], members: [0: [1, 2], 1: [1]],
            led: [group(0, [1, 2])], steps: []),
        Story(
            testDescription: "a replacement is added before the old voter is removed",
            nodes: [(1, .active), (2, .active), (3, .draining), (4, .joining)],
            members: [0: [1, 2, 3]], led: [group(0, [1, 2, 3])],
            steps: [.change(group: 0, to: [1, 2, 3, 4], plannedOn: 9)]),
        Story(
            testDescription: "one replaced voter is removed before the next is added",
            nodes: (1...14).map { (NodeID($0), $0 > 7 ? .active : .draining) },
            members: [0: seven, 1: seven.union([8])], led: [group(1, seven.union([8]))],
            steps: [.change(group: 1, to: seven.union([8]).subtracting([1]), plannedOn: 9)],
            own: 8),
        Story(
            testDescription: "a draining node hands over its leaderships",
            nodes: [(1, .draining), (2, .active), (3, .active)], members: [0: [1, 2, 3]],
            led: [group(0, [1, 2, 3]), group(7, [1, 2, 3])],
            steps: [.handOver(group: 0, to: [2, 3]), .handOver(group: 7, to: [2, 3])]),
        Story(
            testDescription: "a sole voter waits for its successor",
            nodes: [(1, .draining), (2, .joining)], members: [0: [1]], led: [group(0, [1])],
            steps: [.change(group: 0, to: [1, 2], plannedOn: 9)]),
        Story(
            testDescription: "a draining node is removed from a shard",
            nodes: [(1, .active), (2, .draining), (3, .active)],
            members: [0: [1, 2, 3], 1: [1, 2, 3]], led: [group(1, [1, 2, 3])],
            steps: [.change(group: 1, to: [1, 3], plannedOn: 9)]),
        Story(
            testDescription: "a draining node becomes a learner of the control group",
            nodes: [(1, .active), (2, .draining), (3, .active)],
            members: [0: [1, 2, 3], 1: [1, 2, 3]], led: [group(0, [1, 2, 3])],
            steps: [.change(group: 0, to: [1, 3], learners: [2], plannedOn: 9)]),
        Story(
            testDescription: "a drained node is removed from the control group",
            nodes: [(1, .active), (2, .drained), (3, .active)],
            members: [0: [1, 3], 1: [1, 3]], led: [group(0, [1, 3], learners: [2])],
            steps: [.change(group: 0, to: [1, 3], plannedOn: 9)]),
        Story(
            testDescription: "no voter is removed if the rest would lack a reachable quorum",
            nodes: [(1, .active), (2, .draining), (3, .active)],
            members: [0: [1, 2, 3], 1: [1, 2, 3]], led: [group(1, [1, 2, 3])], steps: [],
            away: [3]),
        Story(
            testDescription: "no voter is removed if the rest would lack an up-to-date quorum",
            nodes: [(1, .active), (2, .draining), (3, .active)],
            members: [0: [1, 2, 3], 1: [1, 2, 3]], led: [group(1, [1, 2, 3], behind: [3])],
            steps: []),
        Story(
            testDescription: "an unreachable voter is removed anyway",
            nodes: [(1, .active), (2, .draining), (3, .active)],
            members: [0: [1, 2, 3], 1: [1, 2, 3]], led: [group(1, [1, 2, 3])],
            steps: [.change(group: 1, to: [1, 3], plannedOn: 9)], away: [2]),
        Story(
            testDescription: "an unreachable voter is removed before other leaving voters",
            nodes: [(1, .active), (2, .draining), (3, .draining), (4, .active)],
            members: [0: [1, 4], 1: [1, 2, 3, 4]], led: [group(1, [1, 2, 3, 4])],
            steps: [.change(group: 1, to: [1, 2, 4], plannedOn: 9)], away: [3]),
        Story(
            testDescription: "no voter is removed while its replacement is unreachable",
            nodes: [(1, .active), (2, .draining), (3, .active), (4, .joining)],
            members: [0: [1, 2, 3], 1: [1, 2, 3]], led: [group(1, [1, 2, 3])], steps: [],
            away: [4]),
        Story(
            testDescription: "leadership is not handed to an unreachable node",
            nodes: [(1, .draining), (2, .active), (3, .active)], members: [0: [1, 2, 3]],
            led: [group(0, [1, 2, 3])], steps: [.handOver(group: 0, to: [3])], away: [2]),
        Story(
            testDescription: "a reachable newcomer goes ahead of an unreachable one",
            nodes: [(1, .active), (2, .joining), (3, .joining)], members: [0: [1]],
            led: [group(0, [1], towards: [1, 2])],
            steps: [.change(group: 0, to: [1, 3], plannedOn: 9)], away: [2]),
        Story(
            testDescription: "a draining node that is about to vote again is replaced at once",
            nodes: [(1, .active), (2, .active), (3, .draining), (4, .active)],
            members: [0: [1, 2, 4], 1: [1, 2, 3]],
            led: [group(1, [1, 2], towards: [1, 2, 3])],
            steps: [.change(group: 1, to: [1, 2, 4], plannedOn: 9)]),
        Story(
            testDescription: "a returning voter is kept while its replacement is unreachable",
            nodes: [(1, .active), (2, .active), (3, .draining), (4, .active)],
            members: [0: [1, 2, 4], 1: [1, 2, 3]],
            led: [group(1, [1, 2], towards: [1, 2, 3])], steps: [], away: [4]),
        Story(
            testDescription: "a node that is in no group any more is drained",
            nodes: [(1, .active), (2, .draining)], members: [0: [1], 1: [1]],
            led: [group(0, [1], learners: [2])], steps: [.declareDrained(2)]),
        Story(
            testDescription: "the last voter stays, whatever is asked",
            nodes: [(1, .draining)], members: [0: [1]], led: [group(0, [1])], steps: []),
        Story(
            testDescription: "seven nodes vote, and further nodes are learners",
            nodes: (1...8).map { (NodeID($0), $0 == 8 ? .joining : .active) },
            members: [0: seven], led: [group(0, seven)],
            steps: [.change(group: 0, to: seven, learners: [8], plannedOn: 9)]),
        Story(
            testDescription: "a learner of the control group is activated",
            nodes: (1...8).map { (NodeID($0), $0 == 8 ? .joining : .active) },
            members: [0: seven], led: [group(0, seven, learners: [8])],
            steps: [.activate(8)]),
        Story(
            testDescription: "a node is not drained while it is in the map's group",
            nodes: [(1, .active), (2, .draining)], members: [0: [1], 1: [1]],
            led: [group(0, [1], learners: [2])], steps: [], map: [1, 2]),
        Story(
            testDescription: "a node is not activated before it is in the map's group",
            nodes: [(1, .active), (2, .joining)], members: [0: [1, 2], 1: [1, 2]],
            led: [group(0, [1, 2])], steps: [], map: [1]),
        Story(
            testDescription: "a new shard serves once all of its members are there",
            nodes: [(1, .active), (2, .active)], members: [0: [1, 2], 2: [1, 2]],
            led: [group(2, [1, 2])], steps: [.serve(shard: 2)], starting: [2]),
        Story(
            testDescription: "a new shard grows first",
            nodes: [(1, .active), (2, .active)], members: [0: [1, 2], 2: [1]],
            led: [group(2, [1])], steps: [.change(group: 2, to: [1, 2], plannedOn: 9)],
            starting: [2]),
        Story(
            testDescription: "a spare node replaces a lost voter",
            nodes: (1...8).map { (NodeID($0), .active) }, members: [0: seven],
            led: [group(0, seven)],
            steps: [.change(group: 0, to: seven.union([8]), plannedOn: 9)], lost: [3]),
        Story(
            testDescription: "a lost node that returns does not get its vote back",
            nodes: (1...8).map { (NodeID($0), .active) },
            members: [0: [1, 2, 4, 5, 6, 7, 8]],
            led: [group(0, [1, 2, 4, 5, 6, 7, 8], learners: [3])],
            steps: []),
        Story(
            testDescription: "a lost voter stays if there is no spare node",
            nodes: [(1, .active), (2, .active), (3, .active)], members: [0: [1, 2, 3]],
            led: [group(0, [1, 2, 3])], steps: [], lost: [3]),
    ]

    @Test(arguments: stories) func `plans the expected steps`(_ story: Story) {
        let view = ClusterView(
            of: story.own,
            nodes: story.nodes.map { node, state in
                ClusterView.Node(
                    node, state, isAway: story.away.contains(node),
                    isLost: story.lost.contains(node))
            }, members: story.members,
            unlisted: story.map ?? story.members[0], starting: story.starting, led: story.led)
        #expect(MembershipPlanner.steps(view, controlGroup: 0) == story.steps)
    }

    @Test func `without a replica of the map's group no node is activated or drained`() {
        let view = ClusterView(
            of: 1,
            nodes: [
                ClusterView.Node(1, .active), ClusterView.Node(2, .draining),
                ClusterView.Node(3, .joining),
            ], members: [0: [1, 3]], unlisted: nil,
            led: [Self.group(0, [1, 3], learners: [2])])
        #expect(MembershipPlanner.steps(view, controlGroup: 0) == [])
    }
}
