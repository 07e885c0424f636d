internal import Drive
package import Identity
internal import Schema

/// A path of a user's tree, as the drive that holds it knows it. The item may not exist.
package struct TreeLocation: Sendable {
    /// The root of the user's drive, or an item that is shared with the user.
    package let base: ItemID
    /// The names that lead from `base` to the item.
    package let path: [String]
    /// The name of `base` in "Shared with me"; nil in the user's own drive.
    var shareName: String?

    var place: TreeEntry.Place {
        guard shareName != nil else { return path.isEmpty ? .root : .own }
        return path.isEmpty ? .share : .insideShare
    }

    var reference: ItemReference {
        get throws { try base.reference(at: path) }
    }

    /// The folder in which the path's last name is. It has to exist.
    var parent: ItemReference {
        get throws {
            guard let parent = try? base.reference(at: path.dropLast()) else {
                throw DriveError(code: .parentMissing)
            }
            guard let length = path.last?.utf8.count, length > 1 << 10 else { return parent }
            throw DriveError(
                code: .nameTooLong, value: UInt64(length), limit: UInt64(Limits.nameByteCountMax))
        }
    }
}

extension ItemID {
    /// Refers to the item at a path below this one. A name with a slash names nothing.
    func reference(at path: some Collection<String>) throws -> ItemReference {
        let text = path.joined(separator: "/")
        guard text.utf8.count <= 32 << 10,
            path.allSatisfy({ !$0.isEmpty && !$0.utf8.contains(UInt8(ascii: "/")) })
        else { throw ServiceError.noItem(at: path) }
        return ItemReference(number: number, path: text)
    }
}

extension ServiceError {
    static func noItem(at path: some Collection<String>) -> ServiceError {
        ServiceError(
            .notFound, "no_item", "no such file or folder: /\(path.joined(separator: "/"))")
    }

    static let sharedWithMeIsReadOnly = ServiceError(
        .forbidden, "forbidden",
        "the list of items that are shared with you can't be changed here; open one of them")
    static let rootIsFixed = ServiceError(
        .forbidden, "root", "the root folder can't be changed, moved, copied or deleted")
}

extension DriveError {
    /// Whether the item doesn't exist, is hidden, or has gone with its drive.
    var isMissingItem: Bool { code == .noItem || code == .noDrive }
}

extension Files {
    /// What a path of the tree leads to.
    enum Resolution {
        case stored(TreeLocation)
        case sharedWithMe(ShareFolder)
        /// The path leads through "Shared with me" to a name that no share has.
        case unknownShare
    }

    /// Finds the drive that holds a path. Only paths in "Shared with me" need queries.
    package func locate(_ path: [String], for caller: Caller) async throws -> TreeLocation {
        switch try await resolve(path, caller) {
        case .stored(let location): return location
        case .sharedWithMe: throw ServiceError.sharedWithMeIsReadOnly
        case .unknownShare: throw ServiceError.noItem(at: path)
        }
    }

    /// Like `locate`, for a path at which an item is to be created or replaced.
    func locateDestination(_ path: [String], _ caller: Caller) async throws -> TreeLocation {
        switch try await resolve(path, caller) {
        case .stored(let location): return location
        case .unknownShare where path.count > 2: throw DriveError(code: .parentMissing)
        case .sharedWithMe, .unknownShare: throw ServiceError.sharedWithMeIsReadOnly
        }
    }

    func resolve(_ path: [String], _ caller: Caller) async throws -> Resolution {
        guard let first = path.first, first.utf8.starts(with: ShareFolder.usualName.utf8),
            let folder = try await shareFolder(for: caller), folder.name == first
        else { return .stored(TreeLocation(base: .root(of: caller.drive), path: path)) }
        guard path.count > 1 else { return .sharedWithMe(folder) }
        guard let share = try folder.shares.first(where: { $0.name == path[1] }) else {
            return .unknownShare
        }
        return .stored(TreeLocation(base: share.id, path: Array(path[2...]), shareName: share.name))
    }

    /// Runs a query or command on a path, and names the path if its item is missing.
    func naming<Value>(_ path: [String], _ body: () async throws -> Value) async throws -> Value {
        do { return try await body() } catch let error as DriveError where error.isMissingItem {
            throw ServiceError.noItem(at: path)
        }
    }
}
