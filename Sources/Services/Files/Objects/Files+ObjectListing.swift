package import Identity
internal import Schema
package import World

/// Selects the objects of a bucket for a listing.
package struct ObjectFilter: Sendable {
    package var prefix = ""
    /// Keys that contain the delimiter after the prefix are grouped into common prefixes.
    package var delimiter = ""
    /// Only keys and common prefixes that sort after this one are listed.
    package var after: String?
    /// The most objects and common prefixes, counted together.
    package var countMax = 1_000

    package init() {}

    /// Finding the delimiter in a key takes time in proportion to the product of their lengths.
    package static func check(delimiter: String) throws {
        let byteCountMax = 16
        guard delimiter.utf8.count > byteCountMax else { return }
        throw ServiceError(
            .invalid, "bad_delimiter",
            "the delimiter is longer than \(byteCountMax) bytes; use a slash")
    }
}

/// Objects and common prefixes, each in the order of their bytes.
package struct ObjectPage: Sendable {
    package internal(set) var objects: [ObjectInfo] = []
    package internal(set) var commonPrefixes: [String] = []
    /// The `after` of the next page. Nil if this page is the last.
    package internal(set) var next: String?

    package var count: Int { objects.count + commonPrefixes.count }
}

package struct Bucket: Sendable {
    package let name: String
    package let created: WallTime
}

// Listings of objects and buckets. A shard may answer with a short or empty page, but S3's clients
// continue after the last key that they got. So a page here takes as many queries as it needs.
extension Files {
    package func objects(
        in bucket: String, _ filter: ObjectFilter, for caller: Caller
    ) async throws -> ObjectPage {
        let start = ObjectKey(bucket: bucket, key: filter.prefix)
        try start.checkBucket()
        try ObjectFilter.check(delimiter: filter.delimiter)
        var page = ObjectPage()
        guard var question = Self.firstQuery(from: start, filter) else {
            try await requireBucket(bucket, for: caller)
            return page
        }
        // The shard's keys are relative to the prefix's folder.
        let folder = start.folderKey
        let end = clock.now() + Self.indexingTime
        var (last, byteCount) = ("", 0)
        while true {
            question.countMax = UInt32(clamping: filter.countMax - page.count)
            let answer = try await objects(question, indexingUntil: end, caller)
            for object in answer.objects {
                last = folder.isEmpty ? object.key : folder + object.key
                byteCount += last.utf8.count
                if let entry = object.entry {
                    page.objects.append(ObjectInfo(key: last, entry))
                } else {
                    page.commonPrefixes.append(last)
                }
            }
            guard let next = answer.next else { return page }
            guard page.count < filter.countMax, byteCount < Self.pageByteCountMax else {
                page.next = last
                return page
            }
            question.start = next
        }
    }

    /// Returns nil if the filter selects nothing.
    private static func firstQuery(from start: ObjectKey, _ filter: ObjectFilter) -> ObjectsQuery? {
        let (folder, name) = (start.folderKey.utf8, Array(start.name.utf8))
        guard filter.countMax > 0, start.isPossible, name.count <= filterByteCountMax else {
            return nil
        }
        var question = ObjectsQuery(
            folder: start.folderPath, prefix: name,
            delimiter: filter.delimiter.isEmpty ? nil : Array(filter.delimiter.utf8), start: [],
            countMax: 0)
        guard let after = filter.after?.utf8, !after.lexicographicallyPrecedes(folder) else {
            return question
        }
        guard after.starts(with: folder) else { return nil }
        // No key is as long as the limit, so cutting the text there changes no comparison.
        question.start = after.dropFirst(folder.count).prefix(ObjectKey.pathByteCountMax - 1) + [0]
        return question
    }

    /// Lists the top-level folders of the caller's drive.
    package func buckets(for caller: Caller) async throws -> [Bucket] {
        var question = ObjectsQuery(
            folder: "", prefix: [], delimiter: [ObjectKey.slash], start: [], countMax: .max)
        let end = clock.now() + Self.indexingTime
        var buckets: [Bucket] = []
        var itemCount = 0
        while itemCount <= Self.topLevelCountMax {
            let answer = try await objects(question, indexingUntil: end, caller)
            for object in answer.objects {
                guard let created = object.created else { continue }
                let name = String(Substring(object.key.utf8.dropLast()))
                buckets.append(Bucket(name: name, created: WallTime(stored: created)))
            }
            guard let next = answer.next else { return buckets }
            itemCount += answer.objects.count
            question.start = next
        }
        throw ServiceError(
            .invalid, "too_many_buckets",
            "the drive has over \(Self.topLevelCountMax) top-level items; name the bucket instead "
                + "of listing them")
    }

    /// Runs a query, and builds the index that the next one needs. Indexing changes nothing that
    /// users see, so a read-only caller may do it.
    private func objects(
        _ question: ObjectsQuery, indexingUntil end: Instant, _ caller: Caller
    ) async throws -> ObjectsAnswer {
        let answer = try await query(question, in: caller.drive, caller)
        guard let folder = answer.unindexedFolder, answer.objects.count < question.countMax else {
            return answer
        }
        let build = DriveTransaction(
            drive: caller.drive.rawValue, actor: caller.actor,
            operations: [DriveOperation(action: .buildKeyIndex(BuildKeyIndex(folder: folder)))])
        while clock.now() < end {
            do {
                guard try await changeOnce(build).results.first?.count == 1 else { return answer }
            } catch let error as DriveError where error.code == .noItem {
                return answer  // The folder was deleted, so the next query doesn't need it.
            }
        }
        throw ServiceError(
            .unavailable, "indexing",
            "a large folder is being indexed for its first listing over S3; try again to continue")
    }

    /// How long one request builds indexes. Clients wait for about a minute.
    private static let indexingTime = Duration.seconds(30)
    private static let filterByteCountMax = 1 << 10
    /// A page ends early once its keys have this many bytes.
    private static let pageByteCountMax = 1 << 20
    private static let topLevelCountMax = 50_000
}
