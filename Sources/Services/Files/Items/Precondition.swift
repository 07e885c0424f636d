internal import Schema
internal import World

/// Identifies one version of one file. It changes with the content, but not with the name. Clients
/// treat it as opaque.
package struct EntityTag: Equatable, Sendable, CustomStringConvertible {
    let stored: FileTag

    init(_ stored: FileTag) { self.stored = stored }

    /// Parses an ETag. Returns nil for a tag that this server never issues.
    package init?(_ text: String) {
        let numbers = text.dropFirst().dropLast().split(separator: "-").compactMap { UInt64($0) }
        guard numbers.count == 3 else { return nil }
        stored = FileTag(item: numbers[0], version: numbers[1], saved: numbers[2])
        guard description == text else { return nil }
    }

    /// The tag as HTTP writes it, with its quotes.
    package var description: String {
        var text = ShortText()
        text.append("\"")
        text.append(decimal: stored.item)
        text.append("-")
        text.append(decimal: stored.version)
        text.append("-")
        text.append(decimal: stored.saved)
        text.append("\"")
        return text.string
    }
}

/// The state that an item must be in for a change. The shard checks it in the same transaction.
package struct Precondition: Sendable {
    package enum Match: Sendable {
        /// Matches any item that exists.
        case any
        /// A file whose current version has one of these tags.
        case tags([EntityTag])
    }

    package var ifMatch: Match?
    package var ifNoneMatch: Match?

    package init(ifMatch: Match? = nil, ifNoneMatch: Match? = nil) {
        self.ifMatch = ifMatch
        self.ifNoneMatch = ifNoneMatch
    }

    package var isEmpty: Bool { ifMatch == nil && ifNoneMatch == nil }

    var conditions: [FileCondition] {
        [(ifMatch, false), (ifNoneMatch, true)].compactMap { match, isNegated in
            switch match {
            case nil: nil
            case .any: FileCondition(isNegated: isNegated, isAny: true)
            case .tags(let tags):
                FileCondition(isNegated: isNegated, isAny: false, tags: tags.map(\.stored))
            }
        }
    }

    func expectations(of item: ItemID) -> [Expectation] {
        isEmpty ? [] : [Expectation(item: item.reference, conditions: conditions)]
    }
}
