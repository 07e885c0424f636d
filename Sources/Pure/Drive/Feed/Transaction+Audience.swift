internal import Schema

/// What a part of the change feed means for one listener.
package enum ChangeVisibility: UInt8, Sendable {
    /// The listener has to read the feed itself.
    case unknown = 0
    case visible = 1
    /// The listener can see none of the changes, and has lost access to nothing.
    case hidden = 2
}

// Reads the feed once for many listeners, and applies the usual permission checks to each.
extension Transaction {
    private enum Subject {
        /// A change that concerns exactly the actors who can see this item.
        case item(AncestorWalk)
        /// A change that may have taken access away.
        case rights(ChangeRow)
    }

    /// The limit for the permission checks of one actor.
    private static let subjectCountMax = 16

    func audience(_ query: AudienceQuery) throws(Failure) -> AudienceAnswer {
        guard drive.team?.isClosed != true else { throw refusal(.noDrive) }
        var answer = AudienceAnswer(head: try feedHead(), visibilities: [])
        guard let after = query.after else { return answer }
        try requireHistory(after)
        guard after.sequence + 1 >= drive.changeFirst else {
            throw refusal(.resync, value: after.sequence, limit: drive.changeFirst)
        }
        let (subjects, isComplete) = try subjects(after: after.sequence)
        for listener in query.actors {
            actor = listener
            let found = try visibility(of: subjects)
            answer.visibilities.append(
                (found == .hidden && !isComplete ? .unknown : found).rawValue)
        }
        return answer
    }

    /// An item without grants has the rights of its folder, so a folder's new files need one check.
    private func subjects(after start: UInt64) throws(Failure) -> ([Subject], isComplete: Bool) {
        var (subjects, seen) = ([Subject](), Set<UInt64>())
        for sequence in start + 1..<drive.changeNext {
            guard subjects.count < Self.subjectCountMax, sequence - start <= limits.pageCountMax,
                hasPageBudget
            else { return (subjects, false) }
            let change = try storedChange(sequence)
            guard [.created, .content, .details, .commented].contains(change.kind),
                try item(change.item) != nil
            else {
                subjects.append(.rights(change))
                continue
            }
            let walk = try walk(from: change.item)
            let inherits = walk.isInTree && walk.item.inheritsAllRights
            if seen.insert(inherits ? walk.item.parent : change.item).inserted {
                subjects.append(.item(walk))
            }
        }
        return (subjects, true)
    }

    private func visibility(of subjects: [Subject]) throws(Failure) -> ChangeVisibility {
        var result = ChangeVisibility.hidden
        for subject in subjects {
            guard hasPageBudget else { return .unknown }
            switch subject {
            case .item(let walk): if try role(on: walk) != nil || isOwner { return .visible }
            case .rights(let change):
                // A listener that has lost its share must learn that from its own read.
                if change.kind != .access, try visibleChange(change) != nil { return .visible }
                result = .unknown
            }
        }
        return result
    }
}

extension ItemRow {
    /// Whether each actor has the same role on the item as on its folder, outside the trash.
    var inheritsAllRights: Bool { grantCount == nil && accessOf == nil }
}
