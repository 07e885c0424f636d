import Foundation
import MountStore
import Reconcile
import Sync
import Testing
import Vault

@Suite struct VaultTests {
    /// A store that holds an empty vault.
    private struct TestVault {
        let mount: TestMount
        let key: VaultKey
        var tree: MountedVault

        init(_ mount: TestMount) throws {
            (self.mount, key) = (mount, try VaultKey.random())
            let configuration = try VaultConfiguration()
            try mount.create(VaultConfiguration.name, configuration.content(signedWith: key))
            var folder = FolderPath.top
            for part in VaultNames(key, configuration).path(ofDirectory: VaultNames.rootID) {
                folder = folder.appending(part.utf8)
                try mount.folder.createFolder(folder, mode: 0o755)
            }
            try mount.folder.syncAll()
            tree = try MountedVault(mount.store, key: key)
        }

        func create(_ text: String) throws -> (number: UInt64, file: OpenFile) {
            let (item, file) = try tree.createAndOpen(
                name(text), in: root, mode: 0o644, flags: O_RDWR)
            return (item.number, file)
        }

        func write(_ file: OpenFile, _ bytes: [UInt8], at offset: Int) throws {
            _ = try unsafe bytes.withUnsafeBytes {
                try unsafe tree.write(file, $0, at: offset) { false }
            }
        }

        func read(_ text: String) throws -> [UInt8] {
            let item = try #require(try tree.lookUp(name(text), in: root))
            let file = try tree.open(item.number, flags: O_RDONLY)
            defer { tree.close(file) }
            var bytes = [UInt8](repeating: 0, count: item.byteCount)
            _ = try unsafe bytes.withUnsafeMutableBytes {
                try unsafe tree.read(file, into: $0, at: 0) { false }
            }
            return bytes
        }

        /// Zeroes a sector of the largest cache file, as a write does that reaches the disk in part.
        static func tear(at offset: Int, in folder: String) throws {
            let contents = try files(in: folder + "/cache").map {
                (path: $0, bytes: try Data(contentsOf: URL(filePath: $0)))
            }
            var file = try #require(contents.max { $0.bytes.count < $1.bytes.count })
            file.bytes.resetBytes(in: offset..<offset + 512)
            try file.bytes.write(to: URL(filePath: file.path))
        }

        mutating func cutPower(tearingAt offset: Int) throws {
            try mount.cutPowerAndRestart { try Self.tear(at: offset, in: $0) }
            tree = try MountedVault(mount.store, key: key)
        }
    }

    @Test(arguments: [10, 39_990, 40_000])
    func aPowerCutThatTearsAChunkLeavesTheSyncedContent(offset: Int) async throws {
        try await withMount { mount in
            var vault = try TestVault(mount)
            let (number, file) = try vault.create("a")
            try vault.write(file, pattern(40_000), at: 0)
            try vault.tree.sync(number)
            try vault.write(file, pattern(100, seed: 2), at: offset)
            try vault.cutPower(tearingAt: offset < 32_768 ? 1024 : 35_000)
            #expect(try vault.read("a") == pattern(40_000))
        }
    }

    @Test func aKillLeavesANewFileAsItWasLastClosed() async throws {
        try await withMount { mount in
            var vault = try TestVault(mount)
            let (closed, open) = (try vault.create("closed").file, try vault.create("open").file)
            try vault.write(closed, pattern(100), at: 0)
            try vault.tree.flush(closed)
            try vault.write(open, pattern(40_000), at: 0)
            try mount.killAndRestart { try TestVault.tear(at: 35_000, in: $0) }
            vault.tree = try MountedVault(mount.store, key: vault.key)
            #expect(try vault.read("closed") == pattern(100))
            #expect(try vault.read("open") == [])
        }
    }

    @Test func aFailedRenameChangesNothing() async throws {
        try await withMount { mount in
            let vault = try TestVault(mount)
            let long = name(String(repeating: "l", count: 200))
            let outer = try vault.tree.create(long, in: root, mode: S_IFDIR | 0o755, target: [])
            _ = try vault.tree.create(name("b"), in: outer.number, mode: S_IFDIR, target: [])
            _ = try vault.tree.create(name("c"), in: root, mode: S_IFDIR, target: [])
            #expect(throws: Errno(EINVAL)) {
                try vault.tree.rename(long, in: root, to: long, in: outer.number, mode: .replace)
            }
            #expect(throws: Errno(ENOTEMPTY)) {
                try vault.tree.rename(name("c"), in: root, to: long, in: root, mode: .replace)
            }
            #expect(try vault.tree.lookUp(long, in: root)?.number == outer.number)
            #expect(try vault.tree.lookUp(name("c"), in: root) != nil)
        }
    }

    @Test func aReadOnlyVaultRefusesChanges() async throws {
        try await withMount { mount in
            let vault = try TestVault(mount)
            let (tree, (number, file)) = (vault.tree, try vault.create("a"))
            var folders = [FolderPath.top]
            while let folder = folders.popLast() {
                for (name, result) in try mount.folder.list(folder).entries {
                    mount.folder.setWritable(false, for: try result.get().identity)
                    if try result.get().kind == .folder { folders.append(folder.appending(name)) }
                }
            }
            let changes: [() throws -> Void] = [
                { try vault.write(file, [1], at: 0) },
                { _ = try tree.open(number, flags: O_WRONLY | O_TRUNC) },
                { _ = try tree.create(name("b"), in: root, mode: S_IFDIR, target: []) },
                { try tree.remove(name("a"), in: root, isFolder: false) },
                { try tree.rename(name("a"), in: root, to: name("b"), in: root, mode: .replace) },
            ]
            for change in changes { #expect(throws: Errno(EACCES)) { try change() } }
        }
    }
}
