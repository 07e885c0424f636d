import Backup
import Foundation  // Folders and files.
import Glibc
import Platform
import Schema
import TestSupport
import Testing

/// Backs up a running node, and restores clusters from the backups.
@Suite(.ownThread) struct BackupSlowTests {
    private static func write(_ server: RunningServer, _ pairs: KeyValuePairs<String, String>)
        throws
    {
        for (key, value) in pairs {
            #expect(try server.cairn("kv", "put", key, value).code == 0)
        }
    }

    private static func folder(_ name: String, in folder: String) throws -> String {
        let path = "\(folder)/\(name)"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        return path
    }

    /// Returns a running cluster restored from a backup, and its administrator's token.
    private static func restored(
        _ name: String, from backups: String, in folder: String, _ flags: [String] = []
    ) throws -> (RunningServer, token: String) {
        let home = try Self.folder(name, in: folder)
        let run = try Run(
            [
                "admin", "backup", "restore", "--backups", backups, "--data", home + "/data",
                "--json",
            ]
                + flags)
        #expect(run.code == 0, "\(run.talk)")
        return (try RunningServer(folder: home), try value(of: "token", in: run.output))
    }

    @Test func `a backup restores to a new cluster, as of its end or an earlier time`() throws {
        try withFolder { folder in
            let backups = try Self.folder("backups", in: folder)
            let server = try RunningServer(folder: Self.folder("first", in: folder))
            try Self.write(server, ["a": "1", "b": "1"])
            let full = try server.cairn(
                "admin", "backup", "create", "--backups", backups, "--new", "--json")
            #expect(full.code == 0, "\(full.talk)")
            let moment = try value(of: "backup", in: full.output)
            try Self.write(server, ["a": "2", "c": "2"])
            let later = try server.cairn(
                "admin", "backup", "create", "--backups", backups, "--log-only", "--json")
            #expect(later.code == 0, "\(later.talk)")
            // This write comes after the last backup, so no restored cluster has it.
            try Self.write(server, ["d": "3"])
            #expect(server.stop() == 0)

            let (newest, token) = try Self.restored("newest", from: backups, in: folder)
            #expect(
                try newest.cairn("kv", "range", token: token).output == "a\t2\nb\t1\nc\t2\n")
            #expect(try newest.cairn("admin", "status", token: token).code == 0)
            #expect(try newest.cairn("kv", "put", "e", "4", token: token).code == 0)
            // The old cluster's token names another CA.
            #expect(try newest.cairn("kv", "get", "a", token: server.made("token")).code == 1)
            #expect(newest.stop() == 0)

            let (before, other) = try Self.restored(
                "before", from: backups, in: folder, ["--at", moment])
            #expect(try before.cairn("kv", "range", token: other).output == "a\t1\nb\t1\n")
            #expect(before.stop() == 0)
        }
    }

    @Test func `files are exported or restored from a backup as they were at its time`() throws {
        try withFolder { folder in
            let backups = try Self.folder("backups", in: folder)
            let server = try RunningServer(folder: Self.folder("first", in: folder))
            let anna = try TestUser("anna", of: server)
            let photos = try Self.folder("photos/2026", in: folder)
            let source = try #require(FileHandle(forReadingAtPath: "/dev/urandom"))
            func write(_ byteCount: Int, to name: String) throws -> Data {
                let bytes = try source.read(upToCount: byteCount) ?? Data()
                try bytes.write(to: URL(filePath: "\(photos)/\(name)"))
                return bytes
            }
            let first = try write(9_000_000, to: "film")
            let note = try write(500, to: "note")
            func back(up flags: [String] = []) throws -> String {
                let put = try anna.cairn("put", folder + "/photos")
                #expect(put.code == 0, "\(put.talk)")
                let words = ["admin", "backup", "create", "--backups", backups, "--json"]
                let run = try server.cairn(words + flags)
                #expect(run.code == 0, "\(run.talk)")
                return run.output
            }
            let made = try back(up: ["--new"])
            #expect(made.contains(#""chunk_bytes_new":9000000,"#), "\(made)")
            let moment = try value(of: "backup", in: made)
            let second = try write(5_000_000, to: "film")
            #expect(try anna.cairn("rm", "/photos/2026/note", "--permanent").code == 0)
            try FileManager.default.removeItem(atPath: photos + "/note")
            let log = try back(up: ["--log-only"])
            #expect(log.contains(#""chunk_bytes_new":5000000,"#), "\(log)")
            #expect(try back().contains(#""chunks_new":0"#))
            let whole = try Run(["admin", "backup", "verify", "--backups", backups])
            #expect(whole.code == 0, "\(whole.output)")
            #expect(server.stop() == 0)

            func export(_ flags: String..., to name: String = "plain") throws -> Run {
                try Run(
                    [
                        "admin", "backup", "export", "--backups", backups, "--to",
                        "\(folder)/\(name)",
                    ] + flags)
            }
            let plain = folder + "/plain/anna/photos/2026"
            let old = try export("--at", moment)
            #expect(old.code == 0, "\(old.output)\(old.talk)")
            #expect(try Data(contentsOf: URL(filePath: plain + "/film")) == first)
            #expect(try Data(contentsOf: URL(filePath: plain + "/note")) == note)
            #expect(try export("--at", moment).output.contains("skipped 2 existing files"))
            let mixed = try export("--user", "anna", "--path", "photos")
            #expect(mixed.code == 1 && mixed.talk.contains("a different file already exists"))
            #expect(try Data(contentsOf: URL(filePath: plain + "/film")) == first)
            #expect(try export("--user", "anna", "--path", "photos", to: "later").code == 0)
            let later = folder + "/later/anna/photos/2026/film"
            #expect(try Data(contentsOf: URL(filePath: later)) == second)
            #expect(try export("--user", "bert").talk.contains("no account bert"))

            let (restored, _) = try Self.restored("restored", from: backups, in: folder)
            let port = try restored.port(of: "clients")
            let home = ["HOME": folder + "/restored", "CAIRN_PASSWORD": "correct horse anna"]
            let login = try Run(
                ["login", "http://127.0.0.1:\(port)", "--user", "anna"], variables: home)
            #expect(login.code == 0, "\(login.talk)")
            let get = try Run(["get", "/photos", folder + "/restored"], variables: home)
            #expect(get.code == 0, "\(get.talk)")
            let film = folder + "/restored/photos/2026/film"
            #expect(try Data(contentsOf: URL(filePath: film)) == second)
            let put = try Run(["put", film, "/again"], variables: home)
            #expect(put.code == 0, "\(put.talk)")
            #expect(restored.stop() == 0)
        }
    }

    @Test func `a damaged backup is reported, and so is a time that no backup covers`() throws {
        try withFolder { folder in
            let backups = try Self.folder("backups", in: folder)
            let server = try RunningServer(folder: Self.folder("first", in: folder))
            try Self.write(server, ["a": "1"])
            let unexpected = try server.cairn("admin", "backup", "create", "--backups", backups)
            #expect(unexpected.code == 1 && unexpected.talk.contains("add --new"))
            #expect(
                try server.cairn("admin", "backup", "create", "--backups", backups, "--new").code
                    == 0)
            let whole = try Run(["admin", "backup", "verify", "--backups", backups])
            #expect(whole.code == 0, "\(whole.output)\(whole.talk)")

            let blobs = try FileManager.default.subpathsOfDirectory(atPath: backups + "/blobs")
            let blob = try #require(blobs.first { $0.utf8.count > 60 })
            let path = "\(backups)/blobs/\(blob)"
            var bytes = try Data(contentsOf: URL(filePath: path))
            bytes[bytes.count / 2] ^= 1
            try bytes.write(to: URL(filePath: path))
            let damaged = try Run(["admin", "backup", "verify", "--backups", backups, "--json"])
            #expect(damaged.code == 1)
            #expect(damaged.output.contains(blob.suffix(60)), "\(damaged.output)")

            #expect(FileManager.default.fileExists(atPath: path + ".damaged"))
            // A log-only backup refuses to build on missing data, and the next full backup stores
            // that data again.
            let carried = try server.cairn(
                "admin", "backup", "create", "--backups", backups, "--log-only")
            #expect(carried.code == 1 && carried.talk.contains("has lost a part"))
            #expect(
                try server.cairn("admin", "backup", "create", "--backups", backups).code == 0)
            #expect(try Run(["admin", "backup", "verify", "--backups", backups]).code == 0)
            let early = try Run([
                "admin", "backup", "restore", "--backups", backups, "--data", folder + "/x",
                "--at", "2001-01-01T00:00:00Z",
            ])
            #expect(early.code == 1 && early.talk.contains("no backup goes back to"))
            let plan = try Run([
                "admin", "backup", "restore", "--backups", backups, "--data", folder + "/x",
                "--dry-run",
            ])
            #expect(
                plan.code == 0 && plan.output.contains("Dry run: nothing was changed"),
                "\(plan.talk)")
            #expect(!FileManager.default.fileExists(atPath: folder + "/x"))
            #expect(server.stop() == 0)
        }
    }

    @Test func `a backup waits for another writer, but read-only commands don't`() throws {
        try withFolder { folder in
            let backups = try Self.folder("backups", in: folder)
            let server = try RunningServer(folder: Self.folder("first", in: folder))
            let child = try withExtendedLifetime(FolderLock(folder: backups)) {
                let child = try Child(
                    "cairn",
                    [
                        "admin", "backup", "create", "--backups", backups, "--new", "--address",
                        "127.0.0.1:\(try server.port(of: "admin"))",
                    ], variables: ["CAIRN_ADMIN_TOKEN": try server.made("token")], reading: .errors)
                let line = child.readLine()
                #expect(line?.contains("Waiting for another command") == true, "\(line ?? "")")
                #expect(try Run(["admin", "backup", "list", "--backups", backups]).code == 0)
                let plan = try server.cairn(
                    "admin", "backup", "create", "--backups", folder + "/none", "--new",
                    "--keep", "3", "--dry-run")
                #expect(plan.output.contains("keep the newest 3 full backups"), "\(plan.talk)")
                #expect(!FileManager.default.fileExists(atPath: folder + "/none"))
                return child
            }
            #expect(child.exitCode() == 0)
            #expect(server.stop() == 0)
        }
    }

    @Test func `a backup that lacks a shard is incomplete and is not restored`() throws {
        try withFolder { folder in
            let backups = try Self.folder("backups", in: folder)
            let server = try RunningServer(folder: Self.folder("first", in: folder))
            #expect(
                try server.cairn("admin", "backup", "create", "--backups", backups, "--new").code
                    == 0)
            #expect(server.stop() == 0)
            let archive = BackupArchive(FolderBackupStore(try OSFileSystem(root: backups)))
            var manifest = try archive.newest().manifest
            manifest.groups.removeAll { $0.group == 1 }
            manifest.made += 1
            _ = try archive.publish(manifest)

            let verified = try Run(["admin", "backup", "verify", "--backups", backups])
            #expect(verified.code == 1 && verified.output.contains("shards [1] are missing"))
            let restored = try Run([
                "admin", "backup", "restore", "--backups", backups, "--data", folder + "/x",
            ])
            #expect(restored.code == 1 && restored.talk.contains("shards [1] are missing"))
        }
    }

    @Test func `a damaged newest backup is reported, and can be removed`() throws {
        try withFolder { folder in
            let backups = try Self.folder("backups", in: folder)
            let server = try RunningServer(folder: Self.folder("first", in: folder))
            let made = try server.cairn(
                "admin", "backup", "create", "--backups", backups, "--new", "--json")
            let name = try value(of: "backup", in: made.output)
            try Data([1, 2, 3]).write(to: URL(filePath: "\(backups)/backups/\(name)"))

            let verified = try Run(["admin", "backup", "verify", "--backups", backups])
            #expect(verified.code == 1 && verified.talk.contains("the newest backup, \(name), is"))
            let restored = try Run([
                "admin", "backup", "restore", "--backups", backups, "--data", folder + "/x",
            ])
            #expect(restored.code == 1 && restored.talk.contains("the newest backup, \(name), is"))
            let next = try server.cairn("admin", "backup", "create", "--backups", backups)
            #expect(next.code == 0 && next.talk.contains("admin backup delete \(name)"))
            #expect(
                try Run(["admin", "backup", "delete", name, "--backups", backups]).code == 0)
            #expect(try Run(["admin", "backup", "verify", "--backups", backups]).code == 0)
            #expect(server.stop() == 0)
        }
    }
}
