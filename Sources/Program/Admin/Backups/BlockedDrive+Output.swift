package import Backup
internal import CommandLine

extension BlockedDrive {
    /// Lists the drives on standard error, each with the command that unblocks it.
    package static func report(_ drives: [BlockedDrive]) {
        guard !drives.isEmpty else { return }
        Terminal.say(
            "\nThese drives of other regions are empty, and blocked so that sync clients don't "
                + "refill them. If a drive's data may be stored here, an administrator can unblock it:\n"
        )
        for drive in drives {
            switch drive {
            case .team(let name):
                Terminal.say("    team:\(name) is closed: `cairn team restore \(name)`\n")
            case .administrator(let name, let formerQuota):
                let quota = formerQuota.map { "\($0)" } ?? "SIZE"
                Terminal.say(
                    "    \(name) has a quota of 0: `cairn admin user set \(name) --quota \(quota)`\n"
                )
            }
        }
    }
}
