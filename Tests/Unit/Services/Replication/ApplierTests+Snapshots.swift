import KeyValue
import Raft
import Schema
import Testing
import VirtualWorld

// The jobs of the snapshot actor and the applier are internal to the module.
@testable import Replication

/// Tests for building, sending and installing snapshots.
extension ApplierTests {
    private func snapshot(of subject: Subject) throws -> (SnapshotDescription, [UInt8]) {
        guard
            case .captured(let source, _)? = subject.carryOut(.capture(Self.group, .snapshot)).first,
            case .built(_, let index, let byteCount?)? = subject.keep(.build(source)).first
        else { throw StoreError(.failed, "no snapshot was built") }
        let base = LogBase(
            index: index, term: 1, membership: .empty, membershipIndex: .zero)
        let description = SnapshotDescription(base: base, byteCount: byteCount)
        let piece = subject.keep(
            .send(
                Self.group, description.id, to: 2, offset: 0, byteCountMax: Int(byteCount),
                SnapshotPullOptions()))
        guard case .piece(_, _, _, _, let piece)? = piece.first else {
            throw StoreError(.failed, "no piece was read")
        }
        return (description, piece.bytes)
    }

    /// Pulls the next piece. Returns the bytes sent over the wire, and the bytes stored afterwards.
    private func pull(
        _ description: SnapshotDescription, from offset: UInt64, by target: Subject,
        of source: Subject
    ) throws -> (sent: Int, stored: UInt64) {
        let pull = Raft.Message(
            from: 2, to: 1, incarnation: Incarnation(1), term: 1,
            body: .pullSnapshot(description.id, offset: offset))
        let place = SnapshotPullPosition(id: description.id, offset: offset, pull: pull)
        var report = target.keep(.compare(Self.group, place, nil)).first
        if case .wantsState? = report,
            case .captured(let state, _)? = target.carryOut(
                .capture(Self.group, .comparison(place))
            ).first
        {
            report = target.keep(.compare(Self.group, place, state)).first
        }
        guard case .compared(_, _, let terms)? = report,
            case .piece(_, _, _, _, let piece)? = source.keep(
                .send(
                    Self.group, description.id, to: 2, offset: offset, byteCountMax: 40_000, terms)
            ).first,
            case .pieceStored(_, _, let stored)? = target.keep(
                .store(Self.group, description.id, offset: offset, piece)
            ).first
        else { throw StoreError(.failed, "nothing is pulled from \(offset)") }
        return (piece.bytes.count, stored)
    }

    @Test func `a snapshot sent in pieces produces an equal state`() throws {
        let source = filled("a")
        let (description, bytes) = try snapshot(of: source)
        let target = filled("b")
        _ = target.apply(Command(kind: .openSession))
        for start in stride(from: 0, to: bytes.count, by: 10_000) {
            let piece = Array(bytes[start..<min(start + 10_000, bytes.count)])
            _ = target.keep(
                .store(
                    Self.group, description.id, offset: UInt64(start),
                    PulledSnapshotPart(bytes: piece))
            )
            // A duplicate piece and a late piece must not undo any progress.
            _ = target.keep(
                .store(
                    Self.group, description.id, offset: UInt64(start),
                    PulledSnapshotPart(bytes: piece))
            )
            _ = target.keep(
                .store(Self.group, description.id, offset: 0, PulledSnapshotPart(bytes: [1, 2, 3])))
        }
        guard case .installed? = target.install(description) else {
            Issue.record("the snapshot is installed")
            return
        }
        #expect(try target.audit() == source.audit())
    }

    @Test(arguments: [false, true])
    func `only the differing blocks of a snapshot are sent`(isInterrupted: Bool) throws {
        let source = filled("a")
        let target = filled("b")
        _ = target.carryOut(.writeOut)
        target.flush()
        let session = source.open()
        _ = source.request(session, 1, Self.put([25], [1, 2, 3]), Self.put([31], []))
        let (description, bytes) = try snapshot(of: source)
        var (offset, sent) = (0 as UInt64, 0)
        while offset < description.byteCount {
            if isInterrupted, offset > 40_000, sent > 0 {
                target.machine.kill()
                target.start()
            }
            let piece = try pull(description, from: offset, by: target, of: source)
            #expect(piece.stored > offset)
            (offset, sent) = (piece.stored, sent + piece.sent)
        }
        #expect(sent * 3 < bytes.count, "\(sent) of \(bytes.count) bytes were sent")
        let file = "snapshots/1-\(description.id.index)-1.incoming"
        let isEqual = target.machine.disk.content(of: file) == bytes
        #expect(isEqual)
        guard case .installed? = target.install(description) else {
            Issue.record("the snapshot is installed")
            return
        }
        #expect(try target.audit() == source.audit())
    }

    @Test func `an empty state pulls all of a snapshot, in large pieces`() throws {
        let source = filled("a")
        let target = Subject("b")
        let (description, bytes) = try snapshot(of: source)
        var (offset, count) = (0 as UInt64, 0)
        while offset < description.byteCount {
            (_, offset) = try pull(description, from: offset, by: target, of: source)
            count += 1
        }
        #expect(count <= 2 + bytes.count / 40_000)
    }

    @Test func `blocks that were never compared don't count as held`() throws {
        let (description, _) = try snapshot(of: filled("a"))
        let target = filled("b")
        let piece = PulledSnapshotPart(heldByteCount: 12_000, bytes: [1, 2, 3])
        guard
            case .pieceStored(_, _, 0)? = target.keep(
                .store(Self.group, description.id, offset: 0, piece)
            ).first
        else {
            Issue.record("nothing is stored")
            return
        }
    }

    @Test func `a state is not read while it is replaced, nor after the replacement failed`() throws
    {
        let (description, bytes) = try snapshot(of: filled("a"))
        let target = Subject("b")
        _ = target.open()
        _ = target.keep(
            .store(Self.group, description.id, offset: 0, PulledSnapshotPart(bytes: bytes)))
        let query = ApplierJob.query(
            Self.group, ReadTicket(number: 1),
            encoded(MapQuery(question: .get(MapGet(key: [1])))))
        guard case .verified? = target.keep(.verify(Self.group, description)).first,
            case .notAnswered? = target.carryOut(.install(Self.group, description), query).last
        else {
            Issue.record("it is not answered")
            return
        }
        // The file is corrupted after it was verified.
        target.machine.disk.flipBit(
            8 * 70_000, of: "snapshots/1-\(description.id.index)-1.incoming")
        var reports: [ApplierJobResult] = []
        repeat {
            reports = target.carryOut(.goOnInstalling(Self.group), query)
            if case .installing? = reports.first { continue }
        } while reports.count == 2
        guard case .damaged? = reports.first, reports.count == 1 else {
            Issue.record("expected an abandoned state and no answer: \(reports)")
            return
        }
    }

    @Test func `an installation that a crash interrupted is finished at the next start`() throws {
        let source = filled("a")
        let (description, bytes) = try snapshot(of: source)
        let target = filled("b")
        _ = target.apply(Command(kind: .openSession))
        _ = target.keep(
            .store(Self.group, description.id, offset: 0, PulledSnapshotPart(bytes: bytes)))
        _ = target.carryOut(.install(Self.group, description), .goOnInstalling(Self.group))
        target.machine.kill()
        target.device.losePower { $0 - 1 }
        target.start()
        #expect(try target.audit() == source.audit())
    }

    @Test func `an installation that lost its file is abandoned, and the node starts`() throws {
        let (description, bytes) = try snapshot(of: filled("a"))
        let target = filled("b")
        _ = target.keep(
            .store(Self.group, description.id, offset: 0, PulledSnapshotPart(bytes: bytes)))
        _ = target.carryOut(.install(Self.group, description))
        target.machine.kill()
        try target.machine.disk.remove("snapshots/1-\(description.id.index)-1.incoming")
        for isSecond in [false, true] {
            target.boot()
            target.enter { applier in
                let (base, damage) = try applier.open(Self.group, founding: .founding(.empty))
                #expect(base.index == 0 && (damage == nil) == isSecond)
                try applier.clear(Self.group)
            }
            target.machine.kill()
        }
    }

    @Test func `an incoming snapshot that is unreadable on disk is fetched again`() throws {
        let (description, bytes) = try snapshot(of: filled("a"))
        let target = Subject("b")
        _ = target.keep(
            .store(Self.group, description.id, offset: 0, PulledSnapshotPart(bytes: bytes)))
        target.machine.disk.settings.readErrorProbability = 1
        guard case .cleared? = target.keep(.clear(Self.group, applied: .founding(.empty))).first
        else {
            Issue.record("an unreadable file should count as missing")
            return
        }
        let file = "snapshots/1-\(description.id.index)-1.incoming"
        #expect(target.machine.disk.content(of: file) == [])
    }

    @Test func `no snapshot is built from a state that doesn't match its digest`() throws {
        let subject = filled("a")
        _ = subject.carryOut(.writeOut)
        _ = subject.device.damage(.silent, in: GroupKeys(group: Self.group).all) { $0 - 1 }
        guard
            case .captured(let source, _)? = subject.carryOut(.capture(Self.group, .snapshot)).first,
            case .damaged(Self.group, .stateUnreadable)? = subject.keep(.build(source)).first
        else {
            Issue.record("the damage should be found while the snapshot is built")
            return
        }
        #expect(try subject.machine.disk.list("snapshots").isEmpty)
    }

    @Test func `a corrupted snapshot is not sent, but reported as missing`() throws {
        let source = filled("a")
        let (description, _) = try snapshot(of: source)
        source.machine.disk.flipBit(8 * 5000, of: "snapshots/1-\(description.id.index)-1.built")
        let send = { (offset: UInt64) in
            source.keep(
                .send(
                    Self.group, description.id, to: 2, offset: offset, byteCountMax: 1000,
                    SnapshotPullOptions())
            ).first
        }
        guard case .piece? = send(100), case .pieceMissing? = send(4500),
            case .pieceMissing? = send(100)
        else {
            Issue.record("the corrupt page should be detected, and the file discarded")
            return
        }
    }

    @Test func `equal states produce equal snapshots`() throws {
        #expect(try snapshot(of: filled("a")).1 == snapshot(of: filled("b")).1)
    }

    @Test(arguments: [8, 100, 70_000, 180_000])
    func `a damaged snapshot is refused, and the state stays`(place: Int) throws {
        let (description, whole) = try snapshot(of: filled("a"))
        var bytes = whole
        bytes[place] ^= 4
        let target = Subject("b")
        _ = target.open()
        let before = try target.audit()
        _ = target.keep(
            .store(Self.group, description.id, offset: 0, PulledSnapshotPart(bytes: bytes)))
        guard
            case .damaged(_, .snapshotDamaged)? = target.keep(.verify(Self.group, description))
                .first
        else {
            Issue.record("the snapshot is refused")
            return
        }
        #expect(try target.audit() == before)
    }
}
