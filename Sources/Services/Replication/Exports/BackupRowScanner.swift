/// Finds a state machine's rows with a given key prefix in the blocks of a backup.
package struct BackupRowScanner {
    private let prefix: [UInt8]

    package init(keysFrom prefix: [UInt8]) {
        self.prefix = [GroupKeys.Space.machine.rawValue] + prefix
    }

    /// Whether a block can contain rows with the wanted key prefix, judging by its last key and the
    /// previous block's.
    package func areExpected(after keyBefore: [UInt8], through keyLast: [UInt8]) -> Bool {
        !keyLast.lexicographicallyPrecedes(prefix)
            && (keyBefore.starts(with: prefix) || keyBefore.lexicographicallyPrecedes(prefix))
    }

    /// Calls `show` with the rest of each key that has the prefix.
    package func forEach(
        in body: [UInt8], of group: UInt64, _ show: (ArraySlice<UInt8>) -> Void
    ) throws(RestoreError) {
        do throws(SnapshotFile.Damaged) {
            try SnapshotFile.forEachPair(of: body) { key, _ in
                if key.starts(with: prefix) { show(key.dropFirst(prefix.count)) }
            }
        } catch { throw .damagedBlock(group: group) }
    }
}
