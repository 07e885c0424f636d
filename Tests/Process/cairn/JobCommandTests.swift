import Foundation
import Glibc
import TestSupport
import Testing

@Suite(.ownThread) struct JobCommandTests {
    @Test func `an uploaded image gets its thumbnail from a job, and a damaged one ends its job`()
        throws
    {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let anna = try TestUser("anna", of: server)
            let shell = try ShellFolder(in: folder + "/work", variables: ["HOME": anna.home])
            #expect(try server.cairn("admin", "job", "status").output.contains("thumbnail"))
            #expect(try server.cairn("admin", "job", "list").output == "No job is dead.\n")
            #expect(try server.cairn("admin", "job", "retry").output == "Retrying 0 dead jobs.\n")
            #expect(try server.cairn("admin", "job", "delete", "--kind", "nonsense").code == 1)

            // The programs are optional, and a container may forbid the sandbox.
            let made = try shell.run(
                "bwrap --unshare-all --ro-bind / / true && vips gaussnoise a.png 90 60")
            guard made.code == 0 else { return }
            _ = try shell.output(
                "echo nothing > b.png && cairn put a.png /a.png && cairn put b.png /b.png")
            let idle = #""kind":"thumbnail","running":0,"waiting":0,"dead":0"#
            var (jobs, listing) = ("", "")
            for _ in 0..<300 {
                listing = try server.answer(
                    to: "GET /api/v1/folders/root/contents", token: anna.token)
                jobs = try server.cairn("admin", "job", "status", "--json").output
                if listing.contains("blur_hash"), jobs.contains(idle) { break }
                usleep(200_000)
            }
            #expect(listing.ranges(of: "blur_hash").count == 1, "\(listing)")
            #expect(jobs.contains(idle), "\(jobs)")
        }
    }
}
