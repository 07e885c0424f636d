/// An empty drive of another region, which a restore has blocked so that clients don't refill it.
package enum BlockedDrive: Sendable {
    /// A team drive, which is closed.
    case team(name: String)
    /// An administrator's drive, whose quota is now zero. Nil stands for the default quota.
    case administrator(name: String, formerQuota: UInt64?)
}
