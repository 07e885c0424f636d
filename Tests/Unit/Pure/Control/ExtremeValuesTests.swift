import Control
import ControlModel
import Schema
import Testing

/// No value that a caller chooses may trap the control group.
@Suite struct ExtremeValuesTests {
    @Test(
        arguments: [1 << 63, .max] as [UInt64],
        [.token(1, 5), .login(1, false)] as [ControlCommandBody])
    func `a dry run at the latest possible time overflows no expiry`(
        _ time: UInt64, _ body: ControlCommandBody
    ) throws {
        var group = try ControlGroup()
        try group.done(.set("account.login-failures", 1))
        let trial = TrialQuery(command: ControlCommand(actor: 0, body: body), time: time)
        guard case .trial(let answer) = try group.ask(.trial(trial)) else {
            Issue.record("the dry run was refused")
            return
        }
        #expect(answer.refused == nil)
    }
}
