internal import Synchronization

/// Keeps the field tables of generic types, which can't have a `static let`. A type's table never
/// changes, and there is at most one for each type in the program.
enum GenericFieldTables {
    private static let tables = Mutex<[ObjectIdentifier: any Sendable]>([:])

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    static func table<Root>(making make: () -> [Field<Root>]) -> [Field<Root>] {
        let key = ObjectIdentifier(Root.self)
        if let known = tables.withLock({ $0[key] }) as? [Field<Root>] { return known }
        let table = make()
        tables.withLock { $0[key] = table }
        return table
    }
}
