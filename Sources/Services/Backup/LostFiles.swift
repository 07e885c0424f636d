package import Crypto

/// The files of a restored cluster that can't be read, because the backup lacks some of their chunks.
package struct LostFiles: Sendable {
    package struct Version: Sendable, CustomStringConvertible {
        package let owner: String
        package let path: String
        package let number: UInt64
        package let isCurrent: Bool
        package let isInTrash: Bool

        package init(owner: String, path: String, number: UInt64, isCurrent: Bool, isInTrash: Bool)
        {
            self.owner = owner
            self.path = path
            self.number = number
            self.isCurrent = isCurrent
            self.isInTrash = isInTrash
        }

        package var description: String {
            "\(owner): \(path)" + (isCurrent ? "" : " (earlier version \(number))")
                + (isInTrash ? " (in the trash)" : "")
        }
    }

    package private(set) var versions: [Version] = []
    private var chunks: Set<Digest> = []
    /// Drives that may have more lost files, each with the error that ended its search.
    package var unsearched: [String] = []

    package init() {}

    package var isEmpty: Bool { versions.isEmpty && unsearched.isEmpty }
    package var chunkCount: Int { chunks.count }

    package mutating func add(_ version: Version, lacking missing: [Digest]) {
        versions.append(version)
        chunks.formUnion(missing)
    }
}
