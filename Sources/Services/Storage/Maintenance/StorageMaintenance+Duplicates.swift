// Freeing the space of pieces that are on two of the node's disks, at the rate of a repair.
extension StorageMaintenance {
    func removeDuplicates() async -> Next {
        guard node.disks.count > 1 else { return .never }
        guard let page = await attempt(.duplicates, { try await node.nextDuplicates() }) else {
            return .retry()
        }
        guard let names = page else { return .after(settings.purgeInterval) }
        for name in names where !isStopped {
            let byteCount = await attempt(.duplicates) { try await node.removeDuplicates(of: name) }
            await pace(byteCount ?? 0, isThrottled: client.isBusy)
        }
        await pace(0, isThrottled: client.isBusy)
        return .after(.zero)
    }
}
