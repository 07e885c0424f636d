internal import Drive
package import Schema

// What the model's `actor` may see, for checkers that compare the answers of a gateway.
extension Model {
    /// The actor's role from ownership, grants and its link. Nil if the item is hidden.
    package func effectiveRole(at number: UInt64) -> AccessRole? { role(at: number) }

    /// The role that grants alone give to an actor.
    package func grantedRole(at number: UInt64, of actor: Actor) -> AccessRole? {
        var model = self
        model.actor = actor
        return model.right(along: way(up: number))?.role
    }

    /// The item's grants and denials that apply to the actor, and haven't expired.
    package func actorsGrants(on number: UInt64) -> [GrantRow] {
        items[number]?.grants.filter(appliesToActor) ?? []
    }

    /// Whether the actor may read the drive's feed.
    package var isFeedOpen: Bool {
        actor.user == owner || actor.link.flatMap { usableLink($0.token) } != nil
            || items.keys.contains {
                actorsGrants(on: $0).contains { $0.role != .denied && $0.isEnded != true }
            }
    }

    /// The changes after a sequence number, as far as the feed keeps them and the actor sees them.
    package func feed(after sequence: Int) -> [ChangeRow] {
        var model = self
        model.changes = Array(changes.dropFirst(sequence))
        return model.visibleChanges()
    }

    /// The kept changes of the items that the actor sees, newest first. With `number`, only those of
    /// this item and of its children at the time.
    package func activityLog(of number: UInt64? = nil) -> [ChangeRow] {
        changes.suffix(Int(limits.changeCountMax)).reversed()
            .filter { number == nil || $0.item == number || $0.parent == number }
            .filter { actor.user == owner || role(at: $0.item) != nil }.map { shown($0) }
    }
}
