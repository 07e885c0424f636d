package import Schema
internal import World

/// A standby has taken over from the cluster whose backups are in an archive.
package struct StandbyPromoted: Error, CustomStringConvertible {
    let time: UInt64

    /// What users of the old cluster are told.
    package var reason: String {
        "its standby was promoted at \(BackupTime.text(of: time)), and has replaced it"
    }

    package var description: String {
        "this cluster is fenced: \(reason). Each backup to this archive fails, and makes the "
            + "cluster read-only. `cairn admin backup unfence` undoes that"
    }
}

// The mark that a promotion leaves in the archive: the object `promoted-CLUSTER`, which holds the time
// as text. It names its cluster, so a mark in the wrong archive fences nothing.
extension BackupArchive {
    private static func mark(of cluster: FixedBytes<16>) -> String {
        "promoted-\(hex(cluster.array))"
    }

    /// Writes the mark, unless an earlier attempt has.
    package func markPromoted(_ cluster: FixedBytes<16>, at time: UInt64) throws(BackupError) {
        let isMarked = (try? promotion(of: cluster)) != nil
        try stored { () throws(FileError) in
            let text = BackupTime.text(of: time) + "\n"
            if !isMarked { try store.write(Self.mark(of: cluster), Array(text.utf8)) }
            try store.sync()
        }
    }

    /// Reads the mark. A failed read or a garbled answer throws, and never counts as a promotion.
    package func promotion(of cluster: FixedBytes<16>) throws(BackupError) -> StandbyPromoted? {
        let bytes: [UInt8]
        do throws(FileError) { bytes = try store.read(Self.mark(of: cluster)) } catch {
            guard error.kind == .notFound else { throw .store(error) }
            return nil
        }
        guard let time = BackupTime.parse(String(decoding: bytes.dropLast(), as: UTF8.self)) else {
            throw .damaged("the mark of a promotion, which `cairn admin backup unfence` removes")
        }
        return StandbyPromoted(time: time)
    }

    package func removePromotion(of cluster: FixedBytes<16>) throws(BackupError) {
        try stored { () throws(FileError) in
            do throws(FileError) { try store.remove(Self.mark(of: cluster)) } catch {
                guard error.kind == .notFound else { throw error }
            }
            try store.sync()
        }
    }
}
