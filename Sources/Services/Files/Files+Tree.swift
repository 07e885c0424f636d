package import Schema

// Queries for folders and their contents.
extension Files {
    package func stat(
        _ item: UInt64, in drive: UInt64, _ person: Requester
    ) async throws -> StatAnswer {
        try await stat(StatQuery(item: item), in: drive, person)
    }

    /// `path` is relative to `item`, or to the root if no item is given.
    package func stat(
        _ query: StatQuery, in drive: UInt64, _ person: Requester
    ) async throws -> StatAnswer {
        guard case .stat(let answer) = try await ask(.stat(query), in: drive, person) else {
            throw DriveError(code: .malformed)
        }
        return answer
    }

    package func list(
        _ query: ListQuery, in drive: UInt64, _ person: Requester
    ) async throws -> ListAnswer {
        guard case .list(let answer) = try await ask(.list(query), in: drive, person) else {
            throw DriveError(code: .malformed)
        }
        return answer
    }

    package func makeFolder(
        _ name: String, in folder: UInt64, _ drive: UInt64, _ person: Requester,
        modified: UInt64? = nil, mode: UInt32? = nil, request: IdempotencyKey? = nil
    ) async throws -> DriveResult {
        let create = CreateItem(
            parent: ItemReference(number: folder), name: name, kind: .folder, onClash: .refuse,
            modified: modified, mode: mode)
        return try await change(.create(create), in: drive, person, request: request)
    }

    package func versions(
        of item: UInt64, before: UInt64?, countMax: UInt32, in drive: UInt64, _ person: Requester
    ) async throws -> VersionsAnswer {
        let query = VersionsQuery(item: item, before: before, countMax: countMax)
        guard case .versions(let answer) = try await ask(.versions(query), in: drive, person) else {
            throw DriveError(code: .malformed)
        }
        return answer
    }
}
