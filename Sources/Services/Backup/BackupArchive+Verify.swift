internal import Crypto
internal import Replication
internal import Schema

/// A problem that was found while verifying a backup.
package struct BackupFinding: Sendable, Hashable, CustomStringConvertible {
    /// The affected group. Nil if the problem is in the contents of files.
    package let group: UInt64?
    package let reason: String

    package init(group: UInt64?, reason: String) {
        self.group = group
        self.reason = reason
    }

    package var description: String {
        "\(group.map { "group \($0)" } ?? "contents of files"): \(reason)"
    }
}

/// The result of verifying a backup: how much was read, and which problems were found.
package struct BackupVerification: Sendable {
    package var findings: [BackupFinding] = []
    /// The hashes of the blobs that are damaged or missing.
    package var damaged: [[UInt8]] = []
    package var blobCount = 0
    package var byteCount = 0
}

extension BackupArchive {
    /// Checks a whole backup: each blob against its checksum, each state against its digest, and
    /// each log for gaps. With `settingAside`, damaged blobs are renamed, so that the next backup
    /// stores them again.
    package func verify(
        _ name: String, settingAside: Bool = false
    ) throws(BackupError) -> BackupVerification {
        var verdict = BackupVerification()
        let manifest = try manifest(name)
        for group in manifest.groups {
            try verifyState(of: group, settingAside, &verdict)
            try verifyLog(of: group, settingAside, &verdict)
        }
        // Only intact states and logs can say which chunks must exist.
        if verdict.findings.isEmpty { try verifyChunks(of: manifest, settingAside, &verdict) }
        return verdict
    }

    private func verifyChunks(
        of manifest: BackupManifest, _ settingAside: Bool, _ verdict: inout BackupVerification
    ) throws(BackupError) {
        let chunks = try chunks(of: manifest).subtracting(absentChunks(of: manifest)).sorted()
        for chunk in blobs(chunks.map(\.array)) {
            do throws(BackupError) {
                verdict.byteCount += try chunk.bytes.get().count
                verdict.blobCount += 1
            } catch { try note(error, chunk.sum, nil, settingAside, &verdict) }
        }
    }

    private func verifyState(
        of group: BackupGroup, _ settingAside: Bool, _ verdict: inout BackupVerification
    ) throws(BackupError) {
        var restoring = PartialRestore(group.group, group.state)
        let before = verdict.findings.count
        for list in group.lists {
            let blocks: [BackupBlock]
            do throws(BackupError) { blocks = try self.list(list.sum.array) } catch {
                try note(error, list.sum.array, group.group, settingAside, &verdict)
                continue
            }
            verdict.blobCount += 1
            for block in blobs(blocks.map { $0.sum.array }) {
                do throws(BackupError) {
                    let body = try block.bytes.get()
                    verdict.blobCount += 1
                    verdict.byteCount += body.count
                    do { try restoring.count(body) } catch {
                        verdict.findings.append(
                            BackupFinding(group: group.group, reason: "\(error)"))
                    }
                } catch {
                    try note(error, block.sum, group.group, settingAside, &verdict)
                }
            }
        }
        if verdict.findings.count == before, !restoring.isWhole {
            verdict.findings.append(
                BackupFinding(
                    group: group.group,
                    reason: "its state does not match its stored digest"))
        }
    }

    private func verifyLog(
        of group: BackupGroup, _ settingAside: Bool, _ verdict: inout BackupVerification
    ) throws(BackupError) {
        var next = group.state.start.index + 1
        for (blob, read) in zip(group.logs, blobs(group.logs.map { $0.sum.array })) {
            do throws(BackupError) {
                let log = try log(read)
                verdict.blobCount += 1
                verdict.byteCount += Int(clamping: blob.byteCount)
                if log.group != group.group || log.first != next {
                    verdict.findings.append(
                        BackupFinding(
                            group: group.group,
                            reason: "its log has a gap: entry \(next) is followed by \(log.first)"))
                }
                next = log.first + UInt64(log.entries.count)
            } catch {
                try note(error, blob.sum.array, group.group, settingAside, &verdict)
                return
            }
        }
        if next != group.through + 1 {
            verdict.findings.append(
                BackupFinding(
                    group: group.group,
                    reason: "its log ends before entry \(next), but should reach \(group.through)"))
        }
    }

    private func note(
        _ error: BackupError, _ sum: [UInt8], _ group: UInt64?, _ settingAside: Bool,
        _ verdict: inout BackupVerification
    ) throws(BackupError) {
        guard case .damaged(let what) = error else { throw error }
        verdict.findings.append(BackupFinding(group: group, reason: what))
        verdict.damaged.append(sum)
        // A missing blob can't be renamed, and needn't be.
        if settingAside { do throws(BackupError) { try setAside(sum) } catch {} }
    }
}
