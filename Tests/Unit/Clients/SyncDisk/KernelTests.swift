import CLinuxFiles
import Testing

@Suite struct KernelTests {
    @Test func `a sync of the whole file system is trusted only since it reports errors`() {
        for release in ["5.8.0", "5.15.0-91-generic", "6.1", "10.0.0"] {
            #expect(unsafe reports_sync_errors(release) == 1, "\(release)")
        }
        for release in ["5.7.19", "4.18.0-513.el8.x86_64", "5", ""] {
            #expect(unsafe reports_sync_errors(release) == 0, "\(release)")
        }
    }
}
