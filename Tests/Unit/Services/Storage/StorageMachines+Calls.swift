import Chunks
import Crypto
import KeyValue
import Schema
import Storage
import StorageMachines
import Testing
import VirtualWorld
import World

extension StorageMachines {
    /// The results that callers have seen. `@unchecked Sendable`: a simulation runs on one thread.
    final class Seen: @unchecked Sendable {
        var stored: [Digest: [UInt8]] = [:]
        var failures: [StorageError] = []
        var readCount = 0
    }

    func store(_ contents: [[UInt8]], through node: UInt64, _ seen: Seen) {
        host(node)?.run { host in
            guard let client = host.client else { return }
            for content in contents {
                let id = unsafe SHA256.digest(of: content.span.bytes)
                let buffer = AlignedBuffer(capacity: ChunkBuffer.capacity(for: content.count))
                let chunk = ChunkBuffer(id, in: buffer)
                _ = unsafe chunk.append(content.span.bytes)
                do throws(StorageError) {
                    try await client.store(chunk, until: host.lane.clock.now() + .seconds(10))
                    seen.stored[id] = content
                } catch { seen.failures.append(error) }
            }
        }
    }

    func leaveRoom(_ byteCount: Int, at node: UInt64) {
        guard let disk = machine(node)?.disk else { return }
        disk.settings.byteCountMax = disk.byteCountUsed + byteCount
    }

    /// Runs until a report meets the condition, for at most a minute.
    func run(until condition: ([StorageReport]) -> Bool) {
        let end = simulator.now + .seconds(60)
        while !condition(Array(reports().values)), simulator.now < end {}
    }

    /// Reads every stored chunk, and checks its content.
    func check(_ seen: Seen, through node: UInt64) {
        host(node)?.run { host in
            guard let client = host.client else { return }
            for (id, content) in seen.stored.sorted(by: { $0.key < $1.key }) {
                do throws(StorageError) {
                    let bytes = try await client.read(
                        id, 0..<content.count,
                        until: host.lane.clock.now() + .seconds(10))
                    let found = bytes.buffer.withBytes {
                        [UInt8](copying: $0.extracting(bytes.range))
                    }
                    #expect(found == content)
                    seen.readCount += 1
                } catch { seen.failures.append(error) }
            }
        }
    }
}
