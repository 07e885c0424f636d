/// What the users and the operator of a run make use of. Each seed draws every feature by itself.
package enum Feature: String, CaseIterable, Sendable {
    /// Folders are shared with users and a group, and have links.
    case sharing
    case teams
    /// Accounts are disabled and deleted, and get other quotas. Users log out.
    case accounts
    case holds
    case rewinds
    /// Nodes join, and are drained and removed.
    case membership
    /// Shards are added, and drives move between them.
    case shards
    /// Chunks become fragments.
    case fragments
    case coldStore = "cold-store"
    /// Backups are scheduled, and one is restored at the end.
    case backups
    /// A standby follows the backups, and is promoted at the end.
    case standby
    /// Three devices sync a folder.
    case sync
    /// Files get texts and thumbnails from background jobs, which fail at times. Users search.
    case jobs
    /// Four editors type into one file.
    case editing
    /// One user's drive is in a second region.
    case regions
    /// The disks are encrypted, and nodes get new data keys.
    case keys
    /// The operator and a guest worker do the things that are done rarely.
    case chores
    /// At the end all accounts are deleted, and all space must become free.
    case cleanup
    /// Each node is asked for a read and a write twice a second.
    case probes
    /// Users upload, download and copy in every way, also as hostile clients would (`FileStory`).
    case stories
    /// Two users send the requests of sync directly (`TeamFolder`).
    case commits
    /// Users and guests share, list, search and follow small files (`SharingTeam`).
    case collaboration
    /// Some nodes follow the control group from outside: they have only the storage role, or the
    /// group is full.
    case outsiders
    /// Nine servers and many storage nodes in three zones lose a zone, and then grow by a tenth.
    case zones

    /// Each of these replaces the office's users. The drives get tiny limits, and a model of each
    /// drive predicts every answer.
    package static let modelled: [Feature] = [.stories, .commits, .collaboration]
    /// The features that do nothing which those models don't know.
    package static let besideModelled: [Feature] = [
        .membership, .shards, .fragments, .coldStore, .backups, .standby, .keys, .sync, .cleanup,
        .outsiders,
    ]
}

/// What every run checks from outside, as users and operators would see it.
package enum Promise: String, CaseIterable, Sendable {
    case data = "Acknowledged and held data is readable"
    case access = "Nobody reads or writes without a right"
    case rest = "Once the faults end, requests are answered and all work ends"
}
