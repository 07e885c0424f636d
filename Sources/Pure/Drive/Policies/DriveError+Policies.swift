package import Schema

extension DriveError {
    package init(violating kind: PolicyKind, limit: UInt64? = nil) {
        self.init(code: .policy, value: UInt64(kind.rawValue), limit: limit)
    }

    /// Names the setting that has refused a request, and says what to do.
    var policyDescription: String {
        guard let kind = PolicyKind(rawValue: UInt32(clamping: value ?? 0)) else {
            return "a policy forbids this; ask an administrator"
        }
        let seconds = (limit ?? 0) / 1_000_000_000
        let units: [(UInt64, String)] = [(86_400, "day"), (3_600, "hour"), (60, "minute")]
        let (length, unit) = units.first { seconds % $0.0 == 0 } ?? (1, "second")
        let time = "\(seconds / length) \(unit)\(seconds == length ? "" : "s")"
        let rule =
            switch kind {
            case .noLinks: "forbids public links; share with users instead"
            case .linkAge:
                "ends a link \(time) after its creation; choose a shorter time, or create a new link"
            case .linkPassword: "requires a password for every link; set one"
            case .membersOnly:
                "admits only the team's members; ask a manager to add the user to the team"
            case .trashTime, .versionTime: "allows at most \(time); choose a shorter time"
            }
        return "the policy \(kind.settingName) \(rule)"
    }
}
