internal import Foundation  // For folders and files.

/// A test's temporary folder, which is deleted with its contents when this object is released. It
/// is in /var/tmp, because /tmp is often not on a disk.
package final class ScratchFolder: Sendable {
    package let path = "/var/tmp/cairn-\(UUID().uuidString)"

    package init() throws {
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    package func callAsFunction(_ name: String) -> String { path + "/" + name }
}

package func withFolder(_ body: (String) throws -> Void) throws {
    let folder = try ScratchFolder()
    defer { withExtendedLifetime(folder) {} }
    try body(folder.path)
}

package func withFolder(_ body: (String) async throws -> Void) async throws {
    let folder = try ScratchFolder()
    defer { withExtendedLifetime(folder) {} }
    try await body(folder.path)
}

/// Copies an open RocksDB database as a crash would leave it: the files, without the data in
/// memory. Lock files and RocksDB's info logs are not copied.
package func copyAsAfterCrash(_ database: String, to copy: String) throws {
    let files = FileManager.default
    func names() throws -> [String] {
        try files.contentsOfDirectory(atPath: database)
            .filter { $0 != "LOCK" && !$0.hasPrefix("LOG") }.sorted(by: >)
    }
    // RocksDB may flush or compact meanwhile. The manifest is copied before the tables, so the
    // tables that it names are complete. If a file is deleted or added, the listing changes and the
    // copy is repeated.
    while true {
        let before = try names()
        try files.createDirectory(atPath: copy, withIntermediateDirectories: false)
        let result = Result {
            for name in before {
                try files.copyItem(atPath: "\(database)/\(name)", toPath: "\(copy)/\(name)")
            }
        }
        if try names() == before { return try result.get() }
        try files.removeItem(atPath: copy)
    }
}
