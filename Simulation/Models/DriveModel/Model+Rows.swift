internal import Drive
internal import Schema

// Compares the model with a drive's rows, so that a wrong effect shows in the command that has it.
extension Model {
    /// Describes the first difference. Nil if the rows hold exactly what the model holds.
    package func difference(from stored: StoredDrive) -> String? {
        guard let row = stored.row else { return "the drive has no row" }
        let all = items.merging(deleted) { item, _ in item }
        let numbers = stored.items.keys.filter { $0 != 3 }.sorted()
        guard numbers == all.keys.sorted() else {
            return "it has the items \(numbers), and not \(all.keys.sorted())"
        }
        for number in numbers {
            if let found = all[number].flatMap({ difference(of: number, $0, from: stored) }) {
                return "item \(number) \(found)"
            }
        }
        if stored.links != links { return "its links are \(stored.links), and not \(links)" }
        return uploadsDifference(from: stored) ?? quotaDifference(from: row)
            ?? sweepDifference(from: stored) ?? locksDifference(from: stored)
    }

    private func difference(of number: UInt64, _ item: Item, from stored: StoredDrive) -> String? {
        guard let row = stored.items[number], row.parent == item.parent, row.name == item.name,
            row.trashed == item.trashed, row.accessOf == item.accessOf
        else { return "is \(String(describing: stored.items[number])), and not \(item)" }
        let grants = stored.grants[number] ?? []
        guard grants.count == item.grants.count, grants.allSatisfy(item.grants.contains) else {
            return "has the grants \(grants), and not \(item.grants)"
        }
        let versions = stored.versions[number] ?? [:]
        guard versions.keys.sorted() == item.versions.map(\.number) else {
            return "has the versions \(versions.keys.sorted()), and not "
                + "\(item.versions.map(\.number))"
        }
        for version in item.versions {
            let isKept = stored.keptVersions[number]?.contains(version.number) ?? false
            guard let row = versions[version.number], isKept == version.isKept,
                version.isStored(as: row, in: stored)
            else { return "has \(String(describing: versions[version.number])) for \(version)" }
        }
        return nil
    }

    private func uploadsDifference(from stored: StoredDrive) -> String? {
        let numbers = stored.manifests.filter { $0.value.upload != nil }.keys.sorted()
        guard numbers == uploads.keys.sorted() else {
            return "it has the uploads \(numbers), and not \(uploads.keys.sorted())"
        }
        for number in numbers {
            let pages = stored.pages[number] ?? []
            guard let mark = stored.manifests[number]?.upload, let upload = uploads[number],
                mark.expires == upload.expires, mark.lapses == upload.lapses,
                mark.byteCountReserved == upload.reserved,
                mark.byteCountStored ?? 0 == upload.stored, pages.map(\.chunks) == upload.pages,
                pages.map({ Self.missingPlaces($0.missing) }) == upload.missing
            else {
                return "upload \(number) is \(String(describing: stored.manifests[number])), and "
                    + "not \(String(describing: uploads[number]))"
            }
        }
        return nil
    }

    private func quotaDifference(from row: DriveRow) -> String? {
        let counted = [row.byteCountUsed, row.byteCountReserved, row.byteCountOfMetadata]
        let expected = [byteCountUsed, byteCountReserved, byteCountOfMetadata]
        guard counted != expected else { return nil }
        return "it uses, reserves and pays for metadata \(counted) bytes, and not \(expected)"
    }

    /// Checks that the drive's next sweep comes as soon as there is work for it.
    private func sweepDifference(from stored: StoredDrive) -> String? {
        var due = sweepDue.map { $0 + 1 } ?? .max
        let hasGarbage = stored.manifests.values.contains {
            $0.versionCount == 0 && $0.upload == nil
        }
        if hasGarbage || isUploadCheckDue || !deleted.isEmpty { due = time }
        let scheduled = stored.row?.sweepDue ?? .max
        guard scheduled > max(due, time) else { return nil }
        return "its next sweep is at \(scheduled), and it has work for one at \(due)"
    }

    /// Compares the bytes that await garbage collection, and continues with the drive's counts. A
    /// drive counts more when it gives up looking for other references to a chunk.
    package mutating func abandonedDifference(from stored: StoredDrive) -> String? {
        let expected = abandoned
        takeAbandoned(from: stored)
        let unusedPages = stored.pages.filter { stored.manifests[$0.key]?.versionCount == 0 }
        guard expected != abandoned, !isSweepUnfinished, !limits.hasLowWorkBudgets,
            unusedPages.values.joined().count < 8
        else { return nil }
        return "it counts \(abandoned) as abandoned, and not \(expected)"
    }

    mutating func takeAbandoned(from stored: StoredDrive) {
        abandoned[true] = stored.row?.abandonedByOwner
        abandoned[false] = stored.row?.abandonedByOthers
    }

    static func missingPlaces(_ flags: [UInt8]?) -> Set<Int> {
        Set((flags ?? []).enumerated().filter { $0.element == 1 }.map(\.offset))
    }
}

extension Model.ModelFileVersion {
    fileprivate func isStored(as row: VersionRow, in stored: StoredDrive) -> Bool {
        let lists = row.manifest.map { stored.pages[$0]?.map(\.chunks) ?? [] }
        return row.byteCount == byteCount && row.created == created && row.modified == modified
            && row.checksum == checksum && row.manifest.flatMap { stored.data[$0] } == data
            && row.hashes == hashes && row.headers == headers
            && lists ?? row.chunks.map { [$0] } ?? [] == pages
    }
}
