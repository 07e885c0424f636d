package import Journal

/// The journal's hard state, which differs from Raft's. This file doesn't import Raft. Elsewhere
/// the name can't be qualified, because the module `Journal` has a class of the same name.
typealias StoredHardState = HardState
package typealias JournalSettings = Settings
