import Backup
import Platform
import Schema
import TestSupport
import Testing

/// Data folders and archives that another build has written.
@Suite(.ownThread) struct OtherFormatTests {
    private func expectRefusals(
        of commands: [String], leaving path: String, in shell: ShellFolder
    ) throws {
        let listing = "find \(path) -printf '%p %C@\\n' -type f -exec cksum {} + | sort"
        let before = try shell.output(listing)
        for command in commands {
            let run = try shell.run("timeout 60 cairn \(command)")
            #expect(run.code != 0)
            #expect(run.talk.contains("with the build that wrote it"), "\(command): \(run.talk)")
        }
        #expect(try shell.output(listing) == before)
    }

    @Test(arguments: [(FormatVersion.current - 1, false), (FormatVersion.current + 1, true)])
    func `a node's folder is refused untouched`(version: UInt32, isEncrypted: Bool) throws {
        try withFolder { folder in
            let shell = try ShellFolder(in: folder, variables: [:])
            _ = try shell.output(
                """
                cairn admin key create key
                cairn init --data data \(isEncrypted ? "--key-file key" : "")
                sed -i -E 's/("clusterVersion": *)[0-9]+/\\1\(version)/' data/node.json
                rm data/LOCK
                """)
            try expectRefusals(
                of: [
                    "server --data data", "server --data data --key-file key",
                    "admin key renew --data data --key-file key",
                ], leaving: "data", in: shell)
        }
    }

    @Test func `a standby's folder is refused untouched`() throws {
        try withFolder { folder in
            let shell = try ShellFolder(in: folder, variables: [:])
            _ = try shell.output(#"mkdir data backups; echo '{"cut": 1}' >data/standby.json"#)
            try expectRefusals(
                of: ["admin standby follow --data data --backups backups"], leaving: "data",
                in: shell)
        }
    }

    @Test func `an archive is refused untouched`() throws {
        try withFolder { folder in
            let shell = try ShellFolder(in: folder, variables: [:])
            _ = try shell.output("mkdir backups")
            let store = FolderBackupStore(try OSFileSystem(root: folder + "/backups"))
            let name = try BackupArchive(store).publish(
                BackupManifest(
                    version: FormatVersion.current - 1, cluster: FixedBytes { _ in 1 }, time: 1,
                    made: 1, groups: []))
            let server = try RunningServer(folder: folder)
            let commands = [
                "list", "verify", "delete \(name)", "restore --data new", "create --data data",
                "schedule set --data data",
            ]
            try expectRefusals(
                of: commands.map { "admin backup \($0) --backups \(folder)/backups" },
                leaving: "backups", in: shell)
            #expect(server.stop() == 0)
        }
    }
}
