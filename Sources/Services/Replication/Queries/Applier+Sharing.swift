internal import Raft

/// Publishes each group's state to the `ReplicaReader`.
extension Applier {
    /// Lets `reader` answer queries from the groups that are open, and from later ones.
    package func share(with reader: ReplicaReader) {
        self.reader = reader
        for number in groups.keys.sorted() { publish(number) }
    }

    /// Runs a change of the group's buffer or cache while no query reads them. If `change` throws,
    /// the state may hold half a command, and stays withdrawn.
    func excludingQueries(of number: UInt64, _ change: () throws -> Void) rethrows {
        guard let state = shared[number] else { return try change() }
        try state.replace { wasPublished, wasScanned in
            try change()
            // More scans are likely, and each would sort its own copy.
            if wasScanned { groups[number]?.machine.state.pending.sort() }
            return wasPublished ? publishedState(of: number) : nil
        }
    }

    /// Waits for the group's running queries, and refuses others until `publish`.
    func withdraw(_ number: UInt64) {
        shared.removeValue(forKey: number)?.replace { _, _ in nil }
        reader?.register(nil, of: number)
    }

    /// Publishes a group that is new or was withdrawn, if its state is complete. A witness has no
    /// rows.
    func publish(_ number: UInt64) {
        guard let reader, let membership = groups[number]?.base.membership,
            membership[reader.node]?.isWitness != true, installing[number] == nil,
            !damaged.contains(number)
        else { return }
        if groups[number]?.machine.memory == nil {
            groups[number]?.machine.memory = machine.makeMemory(for: number)
        }
        let state = SharedGroupState(group: number, machine: machine, store: store)
        state.replace { _, _ in publishedState(of: number) }
        shared[number] = state
        reader.register(state, of: number)
    }

    private func publishedState(of number: UInt64) -> PublishedState? {
        groups[number].map { group in
            PublishedState(
                index: group.base.index.rawValue, layers: group.machine.state.pending.layers,
                memory: group.machine.memory)
        }
    }
}

extension ApplierJob {
    /// The group whose rows the job replaces or removes in the store.
    var replacedGroup: UInt64? {
        if case .goOnInstalling(let group) = self { return group }
        return isReplacing ? group : nil
    }
}
