import Glibc
import Platform
import RandomDraws
import Synchronization
import TestCertificates
import Testing
import World

/// Tests with malicious or broken peers.
@Suite(.timeLimit(.minutes(5))) final class HostilePeerTests {
    let loop: EventLoop
    let settings: StreamSettings

    init() throws {
        loop = try EventLoop(name: "test")
        var settings = StreamSettings.patient
        settings.closeTimeout = .milliseconds(100)
        self.settings = settings
    }

    deinit { loop.stop() }

    @Test(arguments: 0..<10 as Range<UInt64>)
    func `random bytes to a TLS listener are rejected, complete or truncated`(_ seed: UInt64)
        async throws
    {
        let server = try Server(on: loop, tls: Cluster("ours").tls("one"), settings: settings)
        var random = SeededRandom(seed: seed)
        for start in [[], [0x16, 3, 1], [0x16, 3, 1, 0, 200, 1, 0, 0, 196, 3, 3]] as [[UInt8]] {
            let peer = RawPeer(connectedTo: server.listener.endpoint)
            peer.send(start + random.bytes(Int.random(in: 5..<20_000, using: &random)))
            if seed % 2 == 0 { peer.endWriting() }
            switch try await server.nextRefusal() {
            case .garbage, .handshakeFailed, .reset, .timedOut: break
            case let other: Issue.record("\(other)")
            }
        }
    }

    @Test func `random bytes after the handshake end the stream as garbage`() async throws {
        let cluster = try Cluster("ours")
        let server = try Server(on: loop, tls: cluster.tls("one"), settings: settings)
        let relay = try await Relay(to: server.listener.endpoint, on: loop)
        let recorder = Recorder()
        _ = try await loop.connect(to: relay.endpoint, tls: cluster.tls("two"), recorder)
        await recorder.untilOpen()
        let accepted = try await server.next()
        // Send a well-formed TLS record with an invalid authentication tag.
        await relay.sayToFar([0x17, 3, 3, 0, 100] + [UInt8](repeating: 9, count: 100))
        guard case .garbage = await accepted.recorder.untilClosed() else {
            Issue.record("\(accepted.recorder.notes.reasons)")
            return
        }
        #expect(accepted.recorder.notes.bytes == [])
        await relay.hangUp()
        _ = await recorder.untilClosed()
    }

    @Test func `a peer that never stops sending does not starve the loop`() async throws {
        let cluster = try Cluster("ours")
        let received = Mutex(0)
        /// The number of bytes that had arrived when other work got its turn.
        let turn = Mutex(0)
        let loop = loop
        // The handler is slower than the sender, so that there is always more to read.
        let server = try Server(on: loop, tls: cluster.tls("one"), settings: settings) {
            Recorder(
                keepsBytes: false,
                react: { _, event in
                    guard event == .received else { return }
                    usleep(2_000)
                    let count = received.withLock { count in
                        count += 1
                        return count
                    }
                    guard count == 10 else { return }
                    loop.run { turn.withLock { $0 = received.withLock { $0 } } }
                })
        }
        let sender = try EventLoop(name: "sender")
        defer { sender.stop() }
        let byteCountMax = 16 << 20
        let piece = [UInt8](repeating: 7, count: 256 << 10)
        let sent = Mutex(0)
        let recorder = Recorder(react: { stream, event in
            guard event == .opened || event == .drained else { return }
            while sent.withLock({ $0 }) < byteCountMax, stream.write(piece) != .refused {
                sent.withLock { $0 += piece.count }
            }
        })
        let client = await sender.connect(
            to: server.listener.endpoint, tls: try cluster.tls("two"), recorder)
        let accepted = try await server.next()
        _ = await accepted.recorder.until { $0.byteCount >= byteCountMax }
        let (atTurn, count) = (turn.withLock { $0 }, received.withLock { $0 })
        #expect(atTurn >= 10 && atTurn < count)
        await sender.perform { client.abort() }
        _ = await accepted.recorder.untilClosed()
    }

    @Test func `peers that connect and disconnect at once leak nothing`() async throws {
        let server = try Server(on: loop, settings: settings, keepsStreams: false)
        let tlsServer = try Server(
            on: loop, tls: Cluster("ours").tls("one"), settings: settings, keepsStreams: false)
        let before = dup(0)
        close(before)
        for round in 0..<300 {
            for endpoint in [server.listener.endpoint, tlsServer.listener.endpoint] {
                let peer = RawPeer(connectedTo: endpoint)
                if round % 3 == 0 { peer.send([1, 2, 3]) }
                if round % 2 == 0 { peer.reset() }
            }
        }
        // All accepted connections are closed once the lowest free descriptor is back to its old
        // value.
        var after = Int32.max
        while after > before + 40 && !Task.isCancelled {
            await loop.perform {}
            after = dup(0)
            close(after)
        }
        #expect(after <= before + 40)
    }

    @Test func `a listener without descriptors reports that, waits, and resumes later`()
        async
    {
        await #expect(processExitsWith: .success) {
            let loop = try EventLoop(name: "test")
            let server = try Server(on: loop)
            let peer = RawPeer(connectedTo: server.listener.endpoint)
            let first = try await server.next()
            // Connect on the loop, so that the listener can't accept the connection before the
            // limit is set.
            let late = await loop.perform {
                defer { limitDescriptors(to: 0) }
                return RawPeer(connectedTo: server.listener.endpoint)
            }
            let refusal = try await server.nextRefusal()
            let before = clock()
            _ = try await server.nextRefusal()
            let processorTime = clock() - before
            // Restore the limit before any check, because a crash report needs descriptors.
            limitDescriptors(to: 1_024)
            precondition(refusal == .tooManyOpenFiles)
            // A busy loop would have used all of the delay.
            precondition(processorTime < 40_000)
            let second = try await server.next()
            await loop.perform {
                _ = first.stream.write([1])
                _ = second.stream.write([2])
            }
            precondition(peer.receive(1) == [1] && late.receive(1) == [2])
            exit(0)
        }
    }
}

/// Sets the soft limit of this process. Open descriptors stay usable.
private func limitDescriptors(to count: rlim_t) {
    let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    var limit = rlimit()
    precondition(unsafe getrlimit(resource, &limit) == 0)
    limit.rlim_cur = min(count, limit.rlim_max)
    precondition(unsafe setrlimit(resource, &limit) == 0)
}
