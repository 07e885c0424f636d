/// One change of one side. It is a plain value, so it can be stored and completed after a restart.
package struct SyncOperation: Hashable, Sendable {
    package enum Action: UInt8, Sendable, CaseIterable {
        case createLocal, moveLocal
        /// Changes content, mode or modification time, but never the place.
        case updateLocal
        /// Deletes a file, or a folder that is empty.
        case deleteLocal
        case createRemote, moveRemote, updateRemote
        /// Deletes an item with everything below it.
        case deleteRemote
        /// Both sides have changed the content. The engine replaces this operation with
        /// `overwritingRemote`, `overwritingLocal` or `settingAside(as:)`.
        case resolve
        /// A local move after which the file is a new item.
        case setAsideLocal

        package var side: Side {
            switch self {
            case .createLocal, .moveLocal, .updateLocal, .deleteLocal, .setAsideLocal: .local
            case .createRemote, .moveRemote, .updateRemote, .deleteRemote, .resolve: .remote
            }
        }

        static func create(on side: Side) -> Self { side == .local ? .createLocal : .createRemote }
        static func move(on side: Side) -> Self { side == .local ? .moveLocal : .moveRemote }
        static func update(on side: Side) -> Self { side == .local ? .updateLocal : .updateRemote }
        static func delete(on side: Side) -> Self { side == .local ? .deleteLocal : .deleteRemote }
    }

    package var action: Action
    package var id: SyncID
    /// The local item at the time of planning. The operation must fail if it has changed since.
    package var local: LocalItem?
    /// The remote item at the time of planning.
    package var remote: ServerItem?
    /// The item on the operation's side afterwards. For a deletion, it is the deleted item.
    package var target: SyncItem
    /// The attributes of `target` that become synced on completion. The others count as a user's
    /// change, so that the rename of a conflicted copy travels to the other side.
    package var advances: SyncItem.Attributes

    package init(
        action: Action, id: SyncID, local: LocalItem?, remote: ServerItem?, target: SyncItem,
        advances: SyncItem.Attributes
    ) {
        self.action = action
        self.id = id
        self.local = local
        self.remote = remote
        self.target = target
        self.advances = advances
    }

    /// Whether the operation needs the other side's content.
    package var changesContent: Bool {
        target.kind != .folder
            && target.content != (action.side == .local ? local?.item : remote?.item)?.content
    }

    /// For `createRemote`: the id that the item had before it was deleted on the server.
    package var restoring: SyncID? { id.isProvisional ? nil : id }

    /// Resolves a conflict by saving the local content on the server. If the server then has other
    /// content, such as a merged text, the next plan downloads that.
    package var overwritingRemote: SyncOperation { overwriting(.remote, with: local?.item) }

    /// Resolves a conflict by replacing the local content.
    package var overwritingLocal: SyncOperation { overwriting(.local, with: remote?.item) }

    /// Resolves a conflict by renaming the local file. The next plan uploads it as a new file, and
    /// downloads the original.
    package func settingAside(as name: String) -> SyncOperation {
        var operation = self
        operation.action = .setAsideLocal
        operation.target = local?.item ?? target
        operation.target.place.name = name
        operation.advances = []
        return operation
    }

    private func overwriting(_ side: Side, with source: SyncItem?) -> SyncOperation {
        let source = source ?? target
        var operation = self
        operation.action = .update(on: side)
        operation.target = target.taking([.content, .modified], from: source)
        operation.advances = operation.target.attributes(equalIn: source).subtracting(.place)
        return operation
    }
}

extension SyncTrees {
    /// Records that a local operation has succeeded. `local` is the item on disk afterwards.
    /// Returns the id of that item.
    @discardableResult
    package mutating func complete(_ operation: SyncOperation, local: LocalItem?) -> SyncID {
        let id = operation.id
        switch operation.action {
        case .deleteLocal:
            forgetSubtree(of: id, on: .local)
        case .setAsideLocal:
            modify(id) { $0 = SyncRecord(remote: $0.remote) }
            let copy = newProvisionalID()
            setLocal(copy, local)
            return copy
        default:
            setLocal(id, local)
            advance(id, by: operation)
        }
        return id
    }

    /// Records that the server has applied an operation. `remote` is the outcome. Returns the id
    /// that the item has from now on.
    @discardableResult
    package mutating func complete(_ operation: SyncOperation, remote: ServerItem?) -> SyncID {
        var id = operation.id
        if operation.action == .deleteRemote { forgetSubtree(of: id, on: .remote) }
        guard let remote, remote.id != root, !remote.id.isProvisional else { return id }
        if operation.action == .createRemote {
            rekey(id, to: remote.id)
            id = remote.id
        }
        // The feed may have reported since that the item is gone.
        if operation.action == .createRemote || self[id].remote != nil { setRemote(remote) }
        advance(id, by: operation)
        return id
    }

    private mutating func advance(_ id: SyncID, by operation: SyncOperation) {
        modify(id) {
            $0.synced =
                operation.advances == .all
                ? operation.target : $0.synced?.taking(operation.advances, from: operation.target)
        }
    }

    /// Forgets a deleted item. If the other side has it again by now, it is a new item there.
    ///
    /// Remote items below it stay until the feed reports the deletion. Another device may have moved
    /// a folder out first, and the feed doesn't repeat the children of a moved folder.
    private mutating func forgetSubtree(of top: SyncID, on side: Side) {
        for id in [top] + descendants(of: top, on: side) {
            modify(id) {
                $0.synced = nil
                if side == .local { $0.local = nil } else if id == top { $0.remote = nil }
            }
        }
    }
}
