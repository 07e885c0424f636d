import Cluster
import Files
import Identity
import Schema
import Testing

@Suite struct DelegatorPassTests {
    @Test func `a pass doesn't disable a user who is enabled while it runs`() throws {
        let node = try VirtualFiles()
        let authenticator = try #require(node.authenticator)
        let groups = authenticator.groups
        let anna = try node.addUser("anna").account.rawValue
        let active = DelegatorRow(isActive: true)
        try node.run { _ in
            for drive: UInt64 in 1...20 {
                for body: DriveCommandBody in [
                    .createDrive(CreateDrive(drive: drive, owner: 100, byteCountMax: 1)),
                    .setDelegator(SetDelegator(drive: drive, user: anna, row: active)),
                ] {
                    _ = try await groups.command(drive: drive, body, until: authenticator.deadline)
                }
            }
        }
        try node.command(.setAccountStatus(SetAccountStatus(account: anna, status: .disabled)))
        // The pass reads the account before the next command is on disk.
        let pass = try node.begin { _ in try await authenticator.delegators.updateDelegators(in: 1)
        }
        try node.command(.setAccountStatus(SetAccountStatus(account: anna, status: .active)))
        try #require(pass.result).get()
        let query = encoded(ShardQuery(question: .delegators(DelegatorsQuery(first: 0))))
        let bytes = try node.run { _ in
            try await groups.query(group: 1, query, until: authenticator.deadline)
        }
        guard case .delegators(let page) = try ShardQueryAnswer(decoding: bytes).answer else {
            throw DriveError(code: .malformed)
        }
        #expect(page.delegators.count(where: \.row.isActive) == 20)
    }
}
