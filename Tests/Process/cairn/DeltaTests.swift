import Client
import Foundation  // Files.
import RandomDraws
import TestSupport
import Testing

/// Counts the bytes that a real node receives, sends and reads from its disk.
@Suite(.ownThread) struct DeltaTests {
    private let server: RunningServer
    private let anna: TestUser
    private let shell: ShellFolder
    private let folder: ScratchFolder
    private let bytes: [UInt8]

    init() throws {
        folder = try ScratchFolder()
        server = try RunningServer(folder: folder.path)
        anna = try TestUser("anna", of: server)
        shell = try ShellFolder(in: folder("files"), variables: ["HOME": anna.home])
        var random = SeededRandom(seed: 1)
        let words = (0..<3_000_000).map { _ in random.next() }
        bytes = unsafe words.withUnsafeBytes { unsafe Array($0) }
        try Data(bytes).write(to: URL(filePath: folder("files/big")))
    }

    private func number(after name: String, in text: String) throws -> Int {
        let line = try #require(
            text.split(whereSeparator: \.isNewline).first { $0.hasPrefix(name) })
        return Int(try #require(Double(line.dropFirst(name.count + 1))))
    }

    private func counters() throws -> (received: Int, sent: Int, read: Int) {
        let metrics = try server.metricsAnswer(to: "GET /metrics")
        return (
            try number(after: "cairn_api_received_bytes_total", in: metrics),
            try number(after: "cairn_api_sent_bytes_total", in: metrics),
            // The total of the process would include the programs that it has run, and the scrub,
            // which begins a minute after the start.
            try shell.output(
                "for task in /proc/\(server.processID)/task/*; do "
                    + "grep -q chunk-repair $task/comm || cat $task/io; done || true"
            ).split(
                separator: "\n"
            )
            .filter { $0.hasPrefix("rchar:") }.map { try number(after: "rchar:", in: String($0)) }
            .reduce(0, +)
        )
    }

    private func cost(of script: String) throws -> (received: Int, sent: Int, read: Int) {
        let before = try counters()
        _ = try shell.output(script)
        let after = try counters()
        return (
            after.received - before.received, after.sent - before.sent, after.read - before.read
        )
    }

    @Test func `put and get transfer only the chunks around an insertion`() throws {
        #expect(try cost(of: "cairn put big /").received > bytes.count)
        let insert = "mv big old; { head -c 9000000 old; echo new; tail -c +9000001 old; } >big"
        #expect(try (256 << 10..<3 << 20).contains(cost(of: "\(insert); cairn put big /").received))
        #expect(try cost(of: "cairn put big /; cairn put --force big /").received < 20_000)

        let get = "cairn get --overwrite /big out/; cmp big out/big"
        let delta = try cost(of: "mkdir -p out; cp old out/big; \(get)")
        #expect(delta.sent < 3 << 20 && (256 << 10..<4 << 20).contains(delta.read), "\(delta)")
        // An interrupted download has left bytes that end within a chunk.
        let partial = "out/.cairn-partial-$(printf big | sha256sum | head -c 32)"
        let resumed = try cost(
            of: "cp old out/big; head -c 15000000 big >\(partial); \(get)")
        #expect(resumed.read < 256 << 10, "\(resumed)")
        _ = try shell.output("cp old out/big; head -c 100 /dev/zero >\(partial); \(get)")
        _ = try shell.output("head -c 2000000 /dev/zero >out/big; \(get)")
        #expect(try shell.output("ls -A out") == "big\n")
        #expect(server.stop() == 0)
    }

    @Test func `fixed chunks serve as a base, and a range of them costs about its size`() throws {
        let client = try anna.client()
        _ = try client.send("PUT", "folders/root/files/big", .bytes(bytes))
        let path = "files/\(try client.item(at: "big").id)/download"
        let before = try counters().read
        let starts = Array(stride(from: 1_000, to: 20_000_000, by: 1_000_000))
        for start in starts {
            let range = try client.send(
                "GET", path, .none, ["Range: bytes=\(start)-\(start + 4_095)"])
            #expect(range.body == Array(bytes[start..<start + 4_096]))
        }
        let each = try (counters().read - before) / starts.count
        #expect((4_096..<40_000).contains(each))

        let put = try cost(of: "mv big old; { echo new; cat old; } >big; cairn put big /")
        #expect((4 << 20..<5 << 20).contains(put.received), "\(put)")
        _ = try shell.output("cairn cat /big | cmp - big")
        #expect(server.stop() == 0)
    }
}
