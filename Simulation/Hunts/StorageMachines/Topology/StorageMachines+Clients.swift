package import Storage
package import VirtualWorld
package import World

extension StorageMachines {
    /// Lets the seed decide the sizes of pages and batches. Call this before the simulation runs.
    package func drawLimits() {
        var random = simulator.draws(for: "storage limits")
        limits.shrink(using: &random)
    }

    package func makeClient(forGateway node: UInt64, in process: Process, on lane: any Lane)
        -> StorageClient
    {
        StorageClient(
            node, local: nil, on: lane, over: faulty(network.connection(of: process), of: node),
            byteCountMax: 16 << 20, limits: limits.client, peerName: { _ in nil })
    }

    func faulty(_ network: any MessageNetwork, of node: UInt64) -> any MessageNetwork {
        FaultyNetwork(
            base: network, faults: callFaults, highWatermark: limits.highWatermark, caller: node)
    }

    /// The control group and the shards, as the maintenance of a node sees them.
    func groups(for node: UInt64) -> StorageMaintenance.Groups {
        var groups = StorageMaintenance.Groups(
            confirm: { [self] epoch, partitions in
                guard !callFaults.refusesConfirmation() else { return false }
                confirm(epoch, by: node, partitions)
                return true
            },
            areReferenced: { [self] chunks in
                let asked = simulator.now
                if machine(node)?.disk.settings.byteCountMax != DiskSettings().byteCountMax {
                    ledger.fullNodes.insert(node)
                }
                let answer = await ask { $0.areReferenced(chunks, isOfFiles: false, $1) }
                for (id, isReferenced) in zip(chunks, answer ?? []) {
                    if !isReferenced {
                        ledger.noteUnreferenced(id, toldTo: node, askedAt: asked)
                        tiers?.calls[node, id].unreferencedTimes.append(asked)
                    } else if ledger[id][node].isRetained, !ledger[id][node].held.isNow {
                        callFaults.hinderRevival(at: node)
                    }
                }
                return answer
            },
            times: { [self] in await ask { $0.times($1) } },
            referencedChunks: { [self] last in await ask { $0.chunks(after: last, $1) } },
            areInFiles: { [self] chunks in
                let answer = await ask { $0.areReferenced(chunks, isOfFiles: true, $1) }
                for (id, isInFile) in zip(chunks, answer ?? []) where !isInFile {
                    ledger.noteInNoFile(id, toldTo: node)
                }
                return answer
            })
        groups.unprovenTime = { [self] in unprovenTime }
        return groups
    }

    /// Queries which chunks files refer to. Returns nil in runs without files.
    private func ask<Answer: Sendable>(
        _ ask: (any ChunkReferences, @escaping @Sendable (Answer?) -> Void) -> Void
    ) async -> Answer? {
        guard let references else { return nil }
        return await withCheckedContinuation { continuation in
            ask(references) { continuation.resume(returning: $0) }
        }
    }
}
