/// A constraint on the values of several command-line options.
package struct KeyConstraint: Sendable {
    let names: [String]
    /// The rule as a sentence, such as `set both or neither`.
    let sentence: String
    let holds: @Sendable (Settings) -> Bool

    /// - Parameter holds: the predicate. It can read only the options in `keys`, and runs only if
    /// each of them is valid.
    package init(
        _ keys: [any AnyKey], sentence: String, holds: @escaping @Sendable (Settings) -> Bool
    ) {
        names = keys.map(\.declaration.name)
        self.sentence = sentence
        self.holds = holds
    }

    /// Requires that all of the options are set, or none.
    package static func together(_ keys: any AnyKey...) -> KeyConstraint {
        KeyConstraint(keys, sentence: "set \(keys.count == 2 ? "both" : "all") or none of them") {
            settings in
            let setCount = keys.count { settings.isSet($0.declaration) }
            return setCount == 0 || setCount == keys.count
        }
    }
}

extension Settings {
    fileprivate func isSet(_ key: KeyDeclaration) -> Bool {
        entry(of: key.name)?.stored != nil
    }
}
