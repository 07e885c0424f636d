internal import Control
package import Identity
internal import Schema
internal import TextIndex

// The language in which a drive's index matches word forms. A nil team stands for the caller's drive.
extension Search {
    package static var languages: [String] { TextIndexStore.languages }

    package func language(ofTeam team: String?, for caller: Caller) async throws
        -> (own: String?, standard: String)
    {
        let owner = try await owner(ofTeam: team, caller)
        return (
            try await files.driveRow(owner.drive, as: owner)?.searchLanguage,
            try await files.authenticator.settings()[.searchLanguage]
        )
    }

    /// With nil, the drive follows the cluster's language.
    package func setLanguage(_ language: String?, ofTeam team: String?, for caller: Caller)
        async throws
    {
        guard language.map(Self.languages.contains) ?? true else {
            throw ServiceError(
                .invalid, "bad_field",
                "the language must be one of " + Self.languages.joined(separator: ", "))
        }
        let owner = try await owner(ofTeam: team, caller)
        try files.authenticator.admitRareChange(by: caller)
        _ = try await files.change(
            .setSearchLanguage(SetSearchLanguage(language: language)), in: owner.drive, owner,
            request: caller.request)
    }

    private func owner(ofTeam team: String?, _ caller: Caller) async throws -> Caller {
        guard let team else { return caller }
        return try await files.manager(ofTeam: team, caller)
    }
}
