package import APIModel
package import Control
package import Identity

/// Runs what administrators do to accounts, groups, teams, holds, settings and single sign-on.
///
/// The page reaches it through the REST API, `cairn admin` through a node's admin port, and the
/// simulator directly. So an operation has the same effect, audit entry and notification either way.
///
/// 1. The transport has authenticated the caller, and has checked the token's scope and the age of
///    the login. The control group checks the caller's rights again for each change.
/// 2. An operation makes its changes through `AdminRequest.change`. So it is safe to retry, and it
///    has a dry run.
///
/// Membership, placement and backups aren't here: `cairn admin` checks and drives them itself,
/// because parts of them must work without a quorum.
package struct Administration: Sendable {
    /// Says what is wrong with the text for a setting. Nil if this machine can use it.
    package typealias FormatCheck = @Sendable (String, SettingDefinition.Format) -> String?

    package static let operations: [any AdminOperation.Type] = [
        accountOperations, groupOperations, teamOperations, securityOperations, holdOperations,
        settingOperations, singleSignOnOperations,
    ].flatMap(\.self)

    package let authenticator: Authenticator
    let formatProblem: FormatCheck

    package init(_ authenticator: Authenticator, formatProblem: @escaping FormatCheck) {
        self.authenticator = authenticator
        self.formatProblem = formatProblem
    }

    /// `site` is the URL of the web page, for the links in the output.
    @discardableResult
    package func perform<Operation: AdminOperation>(
        _ operation: Operation, for caller: Caller, at site: String? = nil
    ) async throws -> Operation.Output {
        try await run(operation, AdminRequest(self, caller, site: site, isDryRun: false))
    }

    /// Throws what `perform` would throw now, and changes nothing.
    package func dryRun(_ operation: some AdminOperation, for caller: Caller) async throws {
        do {
            _ = try await run(operation, AdminRequest(self, caller, site: nil, isDryRun: true))
        } catch is AdminRequest.DryRunEnded {}
    }

    private func run<Operation: AdminOperation>(_ operation: Operation, _ request: AdminRequest)
        async throws -> Operation.Output
    {
        // The control group would take a guest's account number (0) for the cluster itself.
        if Operation.definition.access == .administrator {
            try request.caller.requireAdministrator()
        } else {
            try request.caller.requireAuditor()
        }
        return try await operation.run(request)
    }
}

/// An operation of the API that `Administration` runs. It is for administrators if its access says
/// so, and otherwise for auditors.
package protocol AdminOperation: APIOperation {
    func run(_ request: AdminRequest) async throws -> Output
}
