internal import VirtualWorld
internal import World

/// A failure or an operator's action at one moment of a run.
///
/// To add a kind: a case of `Kind`, its `shape`, and what it does in `carryOut`. Generating,
/// formatting, parsing and shrinking follow from the shape.
package struct Fault: Equatable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        /// The power fails; it comes back after a while.
        case crash
        /// The power fails, and fails again `amount` microseconds after it is back, while the node
        /// starts.
        case relapse
        /// The node's process is killed, and started again after a while.
        case kill
        /// The process is killed during its next sync, and restarted after a while. After `amount`
        /// syncs of the new process, the power fails during the next one.
        case killThenCrash = "kill-then-crash"
        /// The power of all machines fails at once.
        case blackout
        /// The node is stopped as an operator would, and started again after a while.
        case stop
        /// Two nodes can't reach each other for a while.
        case cut
        /// The first node can't reach the second for a while.
        case cutOneWay = "cut-one-way"
        /// A node is partitioned from all other nodes for a while.
        case isolate
        /// The first `amount` of the fault's nodes and the others can't reach each other for a while.
        case partition
        /// All cuts of the network end.
        case heal
        /// A node can receive but not send for a while.
        case mute
        /// The leader of a group is isolated with a longer log than the others will have.
        case strand
        /// The next node that has received part of a snapshot is killed or, if `amount` is odd,
        /// loses power.
        case interruptSnapshot = "interrupt-snapshot"
        /// The next node that installs a snapshot loses power after `amount` milliseconds.
        case interruptInstallation = "interrupt-installation"
        /// From now on the monotonic clock runs fast by `amount` parts per million.
        case drift
        /// The wall clock jumps by `amount` milliseconds.
        case jump
        /// The wall clock jumps ahead by `amount` minutes, and every session expires.
        case leap
        /// All wall clocks are wrong by 2^`amount` hours: ahead, or behind if it is negative. That is
        /// up to 15 years. After a while the operator corrects and confirms them.
        case wrongDate = "wrong-date"
        /// Everything on the node takes `amount` times as long for a while.
        case slow
        /// The process is paused for a while, without noticing it.
        case freeze
        /// Each sync takes `amount` milliseconds for a while.
        case stall
        /// `amount` bits flip in the journal.
        case rotLog = "rot-log"
        /// `amount` bits flip in stored snapshots.
        case rotSnapshots = "rot-snapshots"
        /// The process is killed, and a file from the middle of the journal is gone.
        case loseSegment = "lose-segment"
        /// The power fails, and a file of the journal is emptied, cut short or loses its header.
        /// `amount` selects which.
        case damageSegment = "damage-segment"
        /// `amount` rows of the store become unreadable.
        case rotState = "rot-state"
        /// A bit flips in a row that is never read, and no checksum detects it.
        case rotSilently = "rot-silently"
        /// The whole store is damaged. It fails to open or, if `amount` is odd, opens and fails all
        /// writes.
        case breakStore = "break-store"
        /// The disk acknowledges the next write to the journal, but drops it.
        case loseWrite = "lose-write"
        /// The next write to the journal goes elsewhere in the file.
        case misdirect
        /// The power fails, and data that the disk reported durable in the last `amount`
        /// milliseconds may be lost.
        case lie
        /// The disks for files and for the store are full for a while.
        case fill
        /// The disks fill up as in `fill`, and `amount` milliseconds later the power fails for the
        /// same duration.
        case fillThenCrash = "fill-then-crash"
        /// The machine's disks are replaced by empty ones.
        case wipe
        /// The machine's disks are replaced by older copies.
        case rollback
        /// The machine's disks are replaced by older copies, while all other machines are down too.
        case rollbackInBlackout = "rollback-in-blackout"
        /// Callers send no new requests for a while, so groups go quiet.
        case pause
        /// Three nodes create a new Raft group together.
        case found
        /// A Raft group is removed. The fault's `amount` selects the group.
        case remove
        /// The fault's nodes replace the current voters of a Raft group.
        case reshape
        /// The leadership of a group is transferred to the node.
        case transfer
        /// A majority of the initial nodes is lost, once the survivors have every acknowledged
        /// entry. The Raft groups are recovered without the lost nodes. If `amount` is odd, these
        /// nodes come back, and for every other such amount one of them rejoins with its old data.
        case lose
        /// A member of a Raft group is isolated for a while. Then the other members are lost, and
        /// the group rolls back to this member's data. If `amount` is odd, the same happens to
        /// another group.
        case setBack = "set-back"
        /// A full backup is taken or, if `amount` is odd, a backup of the log only.
        case backup
        /// The node is stopped, and restarted with a pretended next release.
        case upgrade
        /// The next operations crash every state machine that executes them. If `amount` is odd, a
        /// node that crashes stays down for a while, and may return without the bug.
        case poison

        /// Whether acknowledged data may be missing or changed after this fault.
        var damagesDisks: Bool {
            switch self {
            case .rotLog, .rotSnapshots, .rotState, .rotSilently, .breakStore, .loseSegment,
                .damageSegment, .loseWrite, .misdirect, .lie, .wipe, .rollback, .rollbackInBlackout:
                true
            default: false
            }
        }

        var shape: ParameterShape {
            switch self {
            case .crash, .kill, .stop, .upgrade:
                ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(3)))
            case .relapse:
                ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(1)), by: 1...5_000)
            case .killThenCrash:
                ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(1)), by: 0...12)
            case .blackout: ParameterShape(nodes: 0, for: .milliseconds(5)...(.seconds(3)))
            case .cut, .cutOneWay: ParameterShape(nodes: 2, for: .milliseconds(50)...(.seconds(4)))
            case .isolate, .mute: ParameterShape(nodes: 1, for: .milliseconds(50)...(.seconds(4)))
            case .partition: ParameterShape(nodes: .max, for: .milliseconds(500)...(.seconds(8)))
            case .strand, .heal: ParameterShape(nodes: 0)
            case .interruptSnapshot:
                ParameterShape(nodes: 0, for: .milliseconds(5)...(.milliseconds(80)), by: 0...1)
            case .interruptInstallation:
                ParameterShape(nodes: 0, for: .milliseconds(5)...(.milliseconds(80)), by: 0...400)
            case .drift: ParameterShape(nodes: 1, by: -20_000...20_000)
            case .jump: ParameterShape(nodes: 1, by: -60_000...60_000)
            case .leap: ParameterShape(nodes: 1, by: 61...180)
            case .wrongDate:
                ParameterShape(nodes: 0, for: .milliseconds(50)...(.seconds(3)), by: -17...17)
            case .slow:
                ParameterShape(nodes: 1, for: .milliseconds(50)...(.seconds(4)), by: 2...100)
            case .freeze: ParameterShape(nodes: 1, for: .milliseconds(100)...(.seconds(3)))
            case .stall:
                ParameterShape(nodes: 1, for: .milliseconds(50)...(.seconds(6)), by: 100...4_000)
            case .rotLog, .rotSnapshots, .rotState: ParameterShape(nodes: 1, by: 1...4)
            case .rotSilently, .loseWrite, .misdirect: ParameterShape(nodes: 1)
            case .loseSegment: ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(3)))
            case .damageSegment:
                ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(3)), by: 0...2)
            case .lie: ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(3)), by: 1...400)
            case .breakStore:
                ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(3)), by: 0...1)
            case .fill: ParameterShape(nodes: 1, for: .milliseconds(50)...(.seconds(6)))
            case .fillThenCrash:
                ParameterShape(nodes: 1, for: .milliseconds(50)...(.seconds(6)), by: 1...500)
            case .wipe, .rollback, .rollbackInBlackout:
                ParameterShape(nodes: 1, for: .milliseconds(5)...(.seconds(3)))
            case .pause: ParameterShape(nodes: 0, for: .seconds(3)...(.seconds(9)))
            case .found: ParameterShape(nodes: 3)
            case .remove: ParameterShape(nodes: 0, by: 0...999)
            case .reshape: ParameterShape(nodes: 3, by: 0...999)
            case .transfer: ParameterShape(nodes: 1, by: 0...999)
            case .lose: ParameterShape(nodes: 0, by: 0...999)
            case .setBack:
                ParameterShape(nodes: 0, for: .milliseconds(500)...(.seconds(3)), by: 0...999)
            case .backup: ParameterShape(nodes: 0, by: 0...999)
            case .poison: ParameterShape(nodes: 0, for: .seconds(2)...(.seconds(6)), by: 0...3)
            }
        }
    }

    /// The parameters that a kind of fault takes.
    struct ParameterShape {
        let nodeCount: Int
        let durations: ClosedRange<Duration>?
        let amounts: ClosedRange<Int>?

        init(
            nodes nodeCount: Int, for durations: ClosedRange<Duration>? = nil,
            by amounts: ClosedRange<Int>? = nil
        ) {
            self.nodeCount = nodeCount
            self.durations = durations
            self.amounts = amounts
        }
    }

    /// Stands for the node that leads the first shard when the fault strikes.
    static let leader = 0

    package var at: Duration
    package var kind: Kind
    /// The numbers of the affected nodes, from 1.
    package var nodes: [Int] = []
    /// The fault's duration, or zero if its kind has none.
    package var duration: Duration = .zero
    /// The fault's magnitude, or zero if its kind has none.
    package var amount = 0

    package init(at: Duration, _ kind: Kind) {
        self.at = at
        self.kind = kind
    }

    /// Draws a random fault of this kind and time, for a cluster of `nodeCount` nodes.
    static func draw(
        _ kind: Kind, at: Duration, nodeCount: Int, _ random: inout SeededGenerator
    ) -> Fault {
        var fault = Fault(at: at, kind)
        var others = Array(1...nodeCount)
        for _ in 0..<min(kind.shape.nodeCount, nodeCount) {
            fault.nodes.append(others.remove(at: Int.random(in: others.indices, using: &random)))
        }
        if let durations = kind.shape.durations {
            fault.duration = random.duration(in: durations).roundedToMicroseconds
        }
        if let amounts = kind.shape.amounts {
            fault.amount = Int.random(in: amounts, using: &random)
        }
        if kind == .partition { fault.amount = Int.random(in: 1...nodeCount / 2, using: &random) }
        return fault
    }

    func carryOut(on cluster: SimulatedCluster) {
        let named = nodes.filter { $0 <= cluster.nodes.count }.map { cluster.nodes[$0 - 1] }
        // Skip the fault if it targets nodes that the cluster no longer has, because the test plan
        // was shrunk.
        guard named.count == nodes.count else { return }
        switch kind {
        case .crash: cluster.crash(named[0], for: duration)
        case .relapse:
            cluster.crash(named[0], for: duration)
            cluster.crash(named[0], after: duration + .microseconds(amount), for: duration)
        case .kill: cluster.kill(named[0], for: duration)
        case .killThenCrash:
            cluster.kill(named[0], for: duration, thenCrashAfterSyncs: amount)
        case .stop: cluster.stop(named[0], for: duration)
        case .upgrade: cluster.upgrade(named[0], for: duration)
        case .blackout: for node in cluster.nodes { cluster.crash(node, for: duration) }
        case .partition, .heal, .cut, .cutOneWay, .isolate, .mute, .drift, .jump, .leap, .slow,
            .freeze,
            .stall, .fill:
            strike(named.map(\.machine), among: cluster.nodes.map(\.machine), cluster.network)
        case .strand: cluster.strandLeader()
        case .interruptSnapshot:
            cluster.interruptNextSnapshot(for: duration, losesPower: amount % 2 == 1)
        case .interruptInstallation:
            cluster.interruptNextInstallation(after: .milliseconds(amount), for: duration)
        case .wrongDate:
            cluster.setClocks(
                offBy: .seconds((amount < 0 ? -3_600 : 3_600) << abs(amount)), for: duration)
        case .rotLog: for _ in 0..<amount { named[0].machine.disk.rot(in: "journal") }
        case .rotSnapshots: for _ in 0..<amount { named[0].machine.disk.rot(in: "snapshots") }
        case .rotState: cluster.rotState(of: named[0], rowCount: amount)
        case .rotSilently: cluster.rotSilently(named[0])
        case .breakStore:
            cluster.breakStore(
                of: named[0], amount % 2 == 0 ? .whenOpened : .whenWritten, for: duration)
        case .loseSegment: cluster.loseSegment(named[0], for: duration)
        case .damageSegment: cluster.damageSegment(named[0], amount, for: duration)
        case .loseWrite: named[0].machine.disk.play(.loses, in: "journal")
        case .misdirect: named[0].machine.disk.play(.misdirects, in: "journal")
        case .lie: cluster.lie(named[0], about: .milliseconds(amount), for: duration)
        case .fillThenCrash:
            named[0].machine.fillDisk(for: duration)
            cluster.crash(named[0], after: .milliseconds(amount), for: .milliseconds(amount))
        case .wipe: cluster.wipe(named[0], for: duration)
        case .rollback: cluster.rollBack(named[0], for: duration)
        case .rollbackInBlackout:
            cluster.rollBack(named[0], for: duration, isBlackout: true)
        case .pause: cluster.pause(for: duration)
        case .found: cluster.admin.found(on: named.sorted { $0.id < $1.id })
        case .remove: cluster.admin.remove(amount)
        case .reshape:
            cluster.admin.reshape(amount, to: named.sorted { $0.id < $1.id })
        case .lose: cluster.admin.loseQuorum(amount)
        case .setBack: cluster.admin.setBack(amount, after: duration)
        case .backup: cluster.backups.take(amount)
        case .poison: cluster.traps.poison(amount, absentFor: duration)
        case .transfer: cluster.admin.transfer(amount, to: named[0])
        }
    }

    /// Carries out a fault that needs only machines and their network.
    func strike(_ named: [Machine], among all: [Machine], _ network: VirtualNetwork) {
        let others = all.filter { $0 !== named.first }
        switch kind {
        case .partition:
            network.partition(named.prefix(amount), from: named.dropFirst(amount), for: duration)
        case .heal: network.healAll()
        case .cut: network.partition([named[0]], from: [named[1]], for: duration)
        case .cutOneWay: network.cut(from: named[0].name, to: named[1].name, for: duration)
        case .isolate: network.partition([named[0]], from: others, for: duration)
        case .mute:
            for other in others { network.cut(from: named[0].name, to: other.name, for: duration) }
        case .drift: named[0].clock.setDrift(amount)
        case .jump: named[0].clock.wallOffset += .milliseconds(amount)
        case .leap: named[0].clock.wallOffset += .seconds(60 * amount)
        case .slow:
            named[0].slowness = Double(amount)
            network.simulator.schedule(after: duration) { named[0].slowness = 1 }
        case .freeze: named[0].freeze(for: duration)
        case .stall:
            named[0].disk.settings.stallsUntil = network.simulator.now + duration
            named[0].disk.settings.stallDuration = .milliseconds(amount) ... .milliseconds(amount)
        case .fill: named[0].fillDisk(for: duration)
        default: preconditionFailure("\(kind) needs a cluster")
        }
    }
}

extension Machine {
    func fillDisk(for duration: Duration) {
        let before = disk.settings.byteCountMax
        guard before > 0 else { return }
        disk.settings.byteCountMax = 0
        simulator.schedule(after: duration) { [disk] in disk.settings.byteCountMax = before }
    }
}

extension VirtualNetwork {
    /// Cuts the links between two sides, in both directions.
    func partition(
        _ side: some Sequence<Machine>, from others: some Sequence<Machine>, for duration: Duration
    ) {
        for machine in side {
            for other in others {
                cut(from: machine.name, to: other.name, for: duration)
                cut(from: other.name, to: machine.name, for: duration)
            }
        }
    }
}
