internal import Chunks
internal import Crypto
internal import Placement
internal import Synchronization

/// The time at which a user last needed a chunk, which decides the chunk's tier.
package enum LastUse {
    /// False while a task reads chunks in the background, such as for a backup.
    @TaskLocal package static var isRecorded = true
}

// Uses are collected in memory and saved every second, so that no request waits for them. A crash
// or an overload loses some. Their chunks may then change their tier early.
extension StorageNode {
    /// The maximum number of unsaved uses for each kind of piece.
    private static let unsavedUseCountMax = 32_768
    /// Uploads wait for at most this many updates of the index.
    private static let touchedCountMax = 128

    /// A read updates a piece's last use only if that is older than the granularity.
    package func setLastUseGranularity(_ granularity: Duration) {
        lastUseGranularity = UInt32(clamping: granularity.components.seconds)
    }

    nonisolated func recordUse(of ids: some Sequence<Digest>, _ kind: PieceKind) {
        unsavedUses.withLock { uses in
            guard LastUse.isRecorded, uses[kind]?.count ?? 0 < Self.unsavedUseCountMax
            else { return }
            for id in ids { uses[kind, default: []].insert(id) }
        }
    }

    /// Records a use of the pieces that were reported as stored.
    nonisolated func recordUse(of ids: [Digest], stored byteCounts: [Int?], _ kind: PieceKind) {
        recordUse(of: zip(ids, byteCounts).lazy.filter { $0.1 != nil }.map { $0.0 }, kind)
    }

    func saveLastUse() async {
        let granularity = lastUseGranularity
        let uses = unsavedUses.withLock { exchange(&$0, with: [:]) }
        for (kind, used) in uses.sorted(by: { $0.key < $1.key }) {
            for part in used.sorted().batches(countMax: Self.touchedCountMax) {
                // The next checkpoint reports an index that can't be written.
                _ = try? await withStores(kind) {
                    try $0.touch(part, at: $1, granularity: granularity)
                }
            }
        }
    }
}

extension StorageMaintenance {
    /// How exact a last use must be for the ages at which chunks change their tier.
    package var lastUseGranularity: Duration {
        [settings.warmAfter, settings.coldAfter].compactMap(\.self).reduce(.seconds(86_400)) {
            min($0, $1 / 10)
        }
    }
}
