internal import Drive

/// The items of a drive at one moment. A permanently deleted item has the parent 0.
struct TreeModel {
    struct Item: Equatable {
        var parent: UInt64
        var name: String
        /// Nil for a folder.
        var content: [UInt8]?
        var modified: UInt64
        var mode: UInt32?
    }

    var items: [UInt64: Item] = [:]

    func ancestors(of number: UInt64) -> [UInt64] {
        Array(sequence(first: number) { items[$0]?.parent }.dropFirst())
    }

    func items(below folder: UInt64) -> [UInt64: Item] {
        items.filter { ancestors(of: $0.key).contains(folder) }
    }

    var live: [UInt64: Item] { items(below: WellKnownItem.root) }

    var folders: [UInt64] {
        [WellKnownItem.root] + live.filter { $0.value.content == nil }.keys.sorted()
    }
}
