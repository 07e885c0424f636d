package import Schema

extension AlertKind {
    /// A stable name for programs.
    package var name: String {
        switch self {
        case .massChange: "mass_change"
        case .hiddenDataDropped: "hidden_data_dropped"
        case .unusualDownloads: "unusual_downloads"
        case .accountLocked: "account_locked"
        case .passwordSpraying: "password_spraying"
        case .manyLinks: "many_links"
        case .holdFilling: "hold_filling"
        case .newAdministrator: "new_administrator"
        }
    }
}

extension Alert {
    /// Describes the alert in one line, given the names of `account` and `owner`.
    package func sentence(user: String?, owner ownerName: String?) -> String {
        let user = user ?? (account ?? 0 == 0 ? "A guest" : "A deleted account")
        let place = "the drive of \(ownerName ?? "a deleted account")"
        let whose = account == owner ? "their own drive" : place
        let (count, source) = (count ?? 0, address ?? "an unknown address")
        return switch kind {
        case .massChange:
            "\(user) overwrote, renamed or deleted at least \(count) items in \(whose)"
        case .hiddenDataDropped:
            "Deleted data in \(place) was purged early, so a rewind can't restore it"
        case .unusualDownloads:
            "\(user) downloaded \(Self.size(count)) in a day, far more than usual"
        case .accountLocked: "The account \(user) was locked after failed logins from \(source)"
        case .passwordSpraying: "Logins from \(source) failed for \(count) different accounts"
        case .manyLinks: "\(user) created \(count) public links within an hour in \(whose)"
        case .holdFilling:
            "A legal hold keeps \(Self.size(count)) of deleted data in \(place); raise its quota, "
                + "because writes stop at four times the quota"
        case .newAdministrator: "\(user) became an administrator"
        }
    }

    private static func size(_ byteCount: UInt64) -> String {
        let (tenths, unit) =
            byteCount < 1_000_000_000
            ? (byteCount / 100_000, "MB") : (byteCount / 100_000_000, "GB")
        return "\(tenths / 10).\(tenths % 10) \(unit)"
    }
}
