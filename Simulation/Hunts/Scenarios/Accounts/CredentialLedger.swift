internal import Identity

/// The credentials that the cluster has handed out, and the revocations that it has acknowledged.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class CredentialLedger: @unchecked Sendable {
    final class Account {
        let id: AccountID
        let name: String
        var passwords: [Credential] = []
        var tokens: [Credential] = []
        /// The number of requests begun that may revoke many of the account's credentials, and the
        /// number of those whose outcome is unknown.
        var revocationCount = 0
        var pendingRevocationCount = 0

        init(_ invitation: Invitation, name: String) {
            id = invitation.account
            self.name = name
            passwords = [Credential(.temporaryPassword, invitation.password)]
        }
    }

    final class Credential {
        enum Kind: Equatable {
            case temporaryPassword, password, session
            case apiToken(id: UInt64)
        }

        let kind: Kind
        let secret: String
        /// The credential that was presented to obtain this credential.
        let source: Credential?
        /// The account's number of bulk revocations when the token was created. Nil if one was
        /// pending then, or if a user has tried to revoke the token.
        var validAtCount: Int?
        private var isRevokedItself = false
        /// Whether an administrator has reset this password, which revokes all credentials obtained
        /// with it.
        private var isReset = false
        /// The session that changed this password. All other credentials obtained with the password
        /// are revoked.
        private weak var replacedBy: Credential?

        init(_ kind: Kind, _ secret: String, from source: Credential? = nil) {
            self.kind = kind
            self.secret = secret
            self.source = source
        }

        /// A credential also counts as revoked if it was created while its source credential was
        /// being revoked.
        var isRevoked: Bool {
            if kind == .session, let keeper = source?.replacedBy, keeper !== self { return true }
            return isRevokedItself
                || sequence(first: self, next: \.source).contains(where: \.isReset)
        }

        func revoke() { isRevokedItself = true }
        func reset() { isReset = true }

        func replace(by session: Credential) {
            isRevokedItself = true
            replacedBy = session
        }
    }

    var gateways: [UInt64: AccountGateway] = [:]
    var accounts: [Account] = []
    var administratorToken: String?
    /// A value that one gateway has encrypted, and that all other gateways must be able to decrypt.
    var sealed: [UInt8]?
    /// The number of events of each kind, for the run's report.
    var counts: [String: Int] = [:]
}
