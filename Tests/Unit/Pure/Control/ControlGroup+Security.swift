import Control
import ControlModel
import Schema

extension ControlGroup {

    mutating func promoteWithToken(_ account: UInt64) throws {
        try done(.updateAccount(UpdateAccount(account: account, isAdministrator: true)))
        try done(
            .createAccountToken(
                CreateAccountToken(
                    account: account, kind: .administrator, hash: Self.bytes(77), name: "a",
                    isReadOnly: false)))
    }

    func storedCredentials(of account: UInt64) throws -> CredentialsAnswer {
        let query = CredentialsQuery(account: AccountQuery(account: account))
        guard case .credentials(let found) = try ask(.credentials(query)) else {
            throw ControlError(code: .noAccount)
        }
        return found
    }

    func tokenCount(of account: UInt64) throws -> Int? {
        guard
            case .accountTokens(let found) = try ask(
                .accountTokens(AccountTokensQuery(account: account)))
        else { return nil }
        return found.tokens.count
    }
}
