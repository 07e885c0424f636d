internal import Chunks
internal import World

// Emptying and removing the volumes of `StorageNode.Disk.retiredVolumes`, at the rate of a repair.
extension StorageMaintenance {
    func retireVolumes() async -> Next {
        let step: ChunkStore.RetirementStep
        do throws(StorageError) { step = try await node.continueRetirement() } catch {
            record(error, of: .retirement)
            return .retry()
        }
        switch step {
        case .moved(let byteCount):
            guard byteCount > 0 else { return .after(.zero) }
            failures.recordSuccess(of: .retirement, at: node.clock.wallTime())
            await pace(byteCount, isThrottled: await client.isBusy)
            return .after(.zero)
        case .blocked(let chunks):
            record(ChunkError.damaged(chunks[0]), of: .retirement)
            return .after(settings.comparisonInterval)
        case .finished:
            failures.recordSuccess(of: .retirement, at: node.clock.wallTime())
            return .never
        }
    }
}
