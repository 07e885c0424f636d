internal import Identity
internal import Schema
internal import Storage
internal import Synchronization
internal import World

/// Keeps the bucket of each region's cold store, with its connections and its health.
final class ColdStores: Sendable {
    /// Stands in for a store whose location is invalid, so that its chunks don't count as missing.
    private struct InvalidStore: ObjectStore {
        let error: any Error

        func put(_ name: String, _ bytes: [UInt8], until deadline: Instant) throws { throw error }
        func get(_ name: String, until deadline: Instant) throws -> [UInt8]? { throw error }
        func delete(_ name: String, until deadline: Instant) throws { throw error }
        func list(prefix: String, after: String?, until deadline: Instant) throws -> ObjectPage {
            throw error
        }
    }

    private let buckets = Mutex<[UInt32?: (secrets: ColdSecrets, bucket: ColdBucket)]>([:])

    func store(
        _ row: ColdStoreRow?, of region: UInt32?, _ control: LocalControlClient,
        _ platform: any NodePlatform
    )
        -> ColdStore?
    {
        guard let row, let secrets = row.secrets else {
            buckets.withLock { $0[region] = nil }
            return nil
        }
        let bucket = buckets.withLock { buckets in
            if let known = buckets[region], known.secrets == secrets { return known.bucket }
            let objects: any ObjectStore
            do { objects = try platform.objectStore(row, secrets) } catch {
                objects = InvalidStore(error: error)
            }
            let bucket = ColdBucket(objects, key: secrets.key.array, clock: platform.clock) {
                platform.world.random.bytes(count: $0)
            }
            buckets[region] = (secrets, bucket)
            return bucket
        }
        var store = ColdStore(number: row.number, bucket: bucket) { step in
            let change = ChangeColdStore(number: row.number, region: region, step: step)
            return (try? await control.command(.changeColdStore(change))) != nil
        }
        (store.isRemoving, store.loss, store.verification) = (
            row.isRemoving, row.loss, row.verification
        )
        return store
    }
}
