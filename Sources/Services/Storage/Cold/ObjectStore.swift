package import World

/// A folder in an S3 store, or a simulation of one.
///
/// Each call ends by its deadline. After an error its outcome is unknown, and the store may still
/// carry it out later.
package protocol ObjectStore: Sendable {
    func put(_ name: String, _ bytes: [UInt8], until deadline: Instant) async throws
    /// Returns nil only if the store has answered that there is no such object.
    func get(_ name: String, until deadline: Instant) async throws -> [UInt8]?
    /// Succeeds also if there is no such object.
    func delete(_ name: String, until deadline: Instant) async throws
    /// Returns the next page of objects, sorted by name. `after` needn't be an object's name.
    func list(prefix: String, after: String?, until deadline: Instant) async throws -> ObjectPage
}

package struct ObjectPage: Sendable {
    package let objects: [(name: String, byteCount: Int)]
    package let hasMore: Bool

    package init(objects: [(name: String, byteCount: Int)], hasMore: Bool) {
        self.objects = objects
        self.hasMore = hasMore
    }
}
