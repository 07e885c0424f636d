internal import Accounts
internal import Assembly
package import Coding
internal import Platform
internal import Schema
internal import World

/// The link that sets the first administrator's password in a cluster that `cairn server` created.
///
/// Each start replaces the link, until the password was changed in any other way. The file
/// `setup-pending` has the password hashes of the latest link and of the link before it, in case
/// the node crashes while it replaces the link. Any other hash means that setup is complete. So a
/// temporary password that an administrator sets later never brings the link back.
package struct SetupLink: Sendable {
    static let fileName = "setup-pending"
    /// The text that `setup-pending` has in place of a hash if the account has no password.
    private static let noPassword = "none"

    private let folder: DataFolder
    private let control: LocalControlClient
    private let password: String
    private let verifier: PasswordVerifier

    static func markPending(in folder: DataFolder) throws {
        try folder.writeSecret(noPassword + "\n", to: fileName)
    }

    /// Returns nil if the folder's cluster needs no setup link.
    package init?(_ folder: DataFolder, _ node: NodeServer) throws {
        guard try SmallFile.names(in: folder.path).contains(Self.fileName) else { return nil }
        self.folder = folder
        control = LocalControlClient(node.replicas)
        let now = SystemClock.shared.wallTime().stored
        let password = try TemporaryPassword.draw(at: now)
        self.password = password
        verifier = try PasswordHash.make(password, isTemporary: true)
    }

    /// Activates this setup link and revokes the previous one. Returns nil if setup is already
    /// complete. It is safe to call this again after an error.
    package func activate() async throws -> LoginLink? {
        let pending = try folder.readSecret(Self.fileName).split(separator: "\n").map { String($0) }
        guard let found = try await administrator(),
            pending.contains(Self.line(for: found.credentials.password))
        else {
            try OSFileSystem(root: folder.path).remove(Self.fileName)
            return nil
        }
        let lines = [Self.line(for: found.credentials.password), Self.line(for: verifier)]
        try folder.writeSecret(lines.joined(separator: "\n") + "\n", to: Self.fileName)
        // `SetPassword` is conditional on the account's revision, so it can't overwrite a password
        // that the user sets concurrently.
        let account = found.account
        try await control.command(
            .setPassword(
                SetPassword(
                    account: account.account, revision: account.row.revision, password: verifier)))
        return LoginLink(account: account.account, password: password)
    }

    /// Returns nil if the first account was deleted, disabled or demoted.
    private func administrator() async throws -> CredentialsAnswer? {
        let query = CredentialsQuery(account: AccountQuery(name: ClusterBootstrap.administrator))
        do {
            guard case .credentials(let found) = try await control.ask(.credentials(query)),
                found.account.row.status == .active, found.account.row.isAdministrator
            else { return nil }
            return found
        } catch let error as ControlError where error.code == .noAccount {
            return nil
        }
    }

    private static func line(for verifier: PasswordVerifier?) -> String {
        verifier.map { String(decoding: $0.verifier, as: UTF8.self) } ?? noPassword
    }
}
