package import Identity
internal import Schema

extension Files {
    /// Lists the versions of objects, by key and newest first. With `version`, the page begins with
    /// the earlier versions of the key `filter.after`. `next` is the key of the page's last entry.
    package func objectVersions(
        in bucket: String, _ filter: ObjectFilter, after version: ObjectVersion?, for caller: Caller
    ) async throws -> ObjectPage {
        let current = try await objects(in: bucket, filter, for: caller)
        var page = ObjectPage()
        if let version, let key = filter.after, key.utf8.starts(with: filter.prefix.utf8) {
            page.objects = try await versions(
                of: ObjectKey(bucket: bucket, key: key), before: version, filter.countMax + 1,
                caller)
        }
        // Each batch costs a query for each object that has a history.
        var rest = current.objects[...]
        while !rest.isEmpty, page.objects.count <= filter.countMax {
            let batch = Array(rest.prefix(16))
            rest = rest.dropFirst(batch.count)
            page.objects += try await concurrently(batch) {
                try await versions(of: $0, filter.countMax + 1, caller)
            }.joined()
        }
        // Take the first entries of both lists, in the order of their keys.
        var (objects, prefixes) = (page.objects[...], current.commonPrefixes[...])
        var last: String?
        for _ in 0..<filter.countMax {
            let takesPrefix = prefixes.first.map { prefix in
                objects.first.map { prefix.utf8.lexicographicallyPrecedes($0.key.utf8) } ?? true
            }
            last = (takesPrefix == true ? prefixes.popFirst() : objects.popFirst()?.key) ?? last
        }
        page.objects.removeLast(objects.count)
        page.commonPrefixes = current.commonPrefixes.dropLast(prefixes.count)
        if !objects.isEmpty || !prefixes.isEmpty || current.next != nil {
            page.next = last ?? current.next
        }
        return page
    }

    /// The version may be gone, because clients delete a page before they ask for the next one.
    /// Ids sort by age, so comparing them still finds the earlier versions.
    private func versions(
        of key: ObjectKey, before last: ObjectVersion, _ countMax: Int, _ caller: Caller
    ) async throws -> [ObjectInfo] {
        let object: ObjectInfo
        do { object = try await objectMetadata(key, for: caller).info } catch let error
            as ServiceError where error.kind == .notFound
        { return [] }
        guard let current = object.version?.stored, current.item == last.stored.item else {
            return []
        }
        let start = current.version < last.stored.version ? nil : last.stored.version
        return try await versions(of: object, before: start, countMax, caller, mayBeFirst: false)
    }

    private func versions(
        of object: ObjectInfo, before start: UInt64? = nil, _ countMax: Int, _ caller: Caller,
        mayBeFirst: Bool = true
    ) async throws -> [ObjectInfo] {
        guard let current = object.version?.stored, current.version > 1 || !mayBeFirst else {
            return [object]
        }
        var found: [ObjectInfo] = []
        var question = VersionsQuery(item: current.item, before: start, countMax: 0)
        while found.count < countMax {
            question.countMax = UInt32(clamping: countMax - found.count)
            let answer: VersionsAnswer
            do { answer = try await query(question, in: caller.drive, caller) } catch let error
                as DriveError where [.forbidden, .noItem].contains(error.code)
            {
                // A team's viewers see no history, and the object may just have been deleted.
                return start == nil && found.isEmpty ? [object] : found
            }
            for version in answer.versions {
                found.append(
                    ObjectInfo(
                        key: object.key, file: current.item, version,
                        isCurrent: start == nil && found.isEmpty))
            }
            guard answer.hasMore else { break }
            question.before = answer.versions.last?.number
        }
        return found
    }
}
