internal import Drive
package import Identity
internal import Schema

// Buckets and single objects. `Transaction+Objects` says how they correspond to folders and files.
// An object is put like any file, with the target `object`.
extension Files {
    /// Looks up an object whose bytes won't be read, so the virus scan doesn't refuse it. Clients do
    /// that before they replace or delete an object.
    package func objectMetadata(_ key: ObjectKey, version: ObjectVersion? = nil, for caller: Caller)
        async throws -> StoredObject
    {
        do { return try await object(key, version: version, for: caller) } catch let error
            as DriveError
            where error.isFromScan
        {
            var caller = caller
            caller.actor.ignoresScan = true
            let found = try await object(key, version: version, for: caller)
            guard var page = found.content?.firstPage else { return found }
            (page.chunks, page.data) = ([], nil)
            return StoredObject(info: found.info, content: try content(page, in: caller.drive))
        }
    }

    package func object(_ key: ObjectKey, version: ObjectVersion? = nil, for caller: Caller)
        async throws -> StoredObject
    {
        try key.checkBucket()
        guard key.isPossible else { throw Self.noObject }
        let found: DriveQueryAnswerAnswer
        do {
            let question = ObjectQuery(path: key.path, version: version?.stored)
            found = try await query(.object(question), in: caller.drive, caller)
        } catch let error as DriveError where error.code == .noItem {
            throw Self.noObject
        }
        guard case .manifest(let page) = found, let entry = page.info?.entry else {
            throw ServiceError.unexpectedAnswer
        }
        return StoredObject(
            info: ObjectInfo(key: key.key, entry, page),
            content: entry.kind == .file ? try content(page, in: caller.drive) : nil)
    }

    private static let noObject = ServiceError(
        .notFound, "no_item", "the bucket has no object with that key")

    /// Creates the folder of a key that ends in a slash, or keeps an existing one from being removed
    /// with its last object.
    package func putFolder(_ key: ObjectKey, mustBeNew: Bool, for caller: Caller) async throws {
        try key.checkMayPut()
        let put = PutFolderMarker(path: key.path, mustBeNew: mustBeNew ? true : nil)
        _ = try await change(.putFolderMarker(put), in: caller.drive, caller)
    }

    /// Moves an object to the trash, or deletes one version permanently. Succeeds if there is no such
    /// object or version.
    package func deleteObject(
        _ key: ObjectKey, version: ObjectVersion? = nil,
        if precondition: Precondition = Precondition(), for caller: Caller
    ) async throws {
        try key.checkBucket()
        guard key.isPossible else { return }
        let delete = DeleteObject(
            path: key.path, conditions: precondition.conditions, version: version?.stored)
        do {
            _ = try await change(.deleteObject(delete), in: caller.drive, caller)
        } catch let error as DriveError where error.code == .noItem && version != nil {
            throw Self.trashedVersion
        }
    }

    private static let trashedVersion = ServiceError(
        .forbidden, "forbidden",
        "the object is in the trash with this version; delete it there, or restore it first")

    /// Deletes objects independently of each other. Returns why each one was refused, if it was.
    /// `versions` has the indexes of the keys of which only a version is deleted.
    package func deleteObjects(
        _ keys: [String], versions: [Int: ObjectVersion] = [:], in bucket: String,
        for caller: Caller
    ) async throws -> [ServiceError?] {
        try ObjectKey(bucket: bucket, key: "").checkBucket()
        var refusals = [ServiceError?](repeating: nil, count: keys.count)
        var rest = keys.indices.filter { ObjectKey(bucket: bucket, key: keys[$0]).isPossible }[...]
        while !rest.isEmpty {
            var (operations, byteCount) = ([] as [DriveOperation], 0)
            for index in rest.prefix(Self.deletionBatch.count)
            where byteCount < Self.deletionBatch.byteCount {
                let path = ObjectKey(bucket: bucket, key: keys[index]).path
                let delete = DeleteObject(path: path, version: versions[index]?.stored)
                operations.append(DriveOperation(action: .deleteObject(delete)))
                byteCount += path.utf8.count
            }
            let answer = try await change(operations, in: caller.drive, caller, isIndependent: true)
            guard answer.results.count == operations.count else {
                throw ServiceError.unexpectedAnswer
            }
            for result in answer.results {
                if let refused = result.refused, refused.code == .noBucket { throw refused }
                let index = rest.removeFirst()
                let isTrashed = result.refused?.code == .noItem && versions[index] != nil
                refusals[index] = isTrashed ? Self.trashedVersion : result.refused?.serviceError
            }
        }
        return refusals
    }

    /// The most deletions in one command, and the length of their paths after which it is full.
    private static let deletionBatch = (count: 200, byteCount: 256 << 10)

    // MARK: Buckets

    package func requireBucket(_ name: String, for caller: Caller) async throws {
        _ = try await object(ObjectKey(bucket: name, key: ""), for: caller)
    }

    package func createBucket(_ name: String, for caller: Caller) async throws {
        guard name.utf8.count <= ObjectKey.bucketByteCountMax else {
            throw DriveError(
                code: .nameTooLong, value: UInt64(name.utf8.count),
                limit: UInt64(Limits.nameByteCountMax))
        }
        guard !caller.isInTeamDrive else { throw DriveError(code: .nameTaken, name: name) }
        _ = try await createFolder(name, in: .root(of: caller.drive), for: caller)
    }

    /// Moves a bucket to the trash, unless it contains objects.
    package func deleteBucket(_ name: String, for caller: Caller) async throws {
        try ObjectKey(bucket: name, key: "").checkBucket()
        _ = try await change(.deleteBucket(DeleteBucket(name: name)), in: caller.drive, caller)
    }
}
