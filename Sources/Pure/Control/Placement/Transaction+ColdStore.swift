internal import KeyValue
internal import Schema

// The cold store of a region.
//
// 1. Adding the store, beginning or cancelling its removal, and forgetting it each begin a placement
//    epoch. Holders then refuse the moves that were planned before.
// 2. A node has the store forgotten only under the epoch in which it found the store empty.
// 3. A loss stops the moves to the store, until a verification finds that files lack nothing.
// 4. A verification needs the verdict of every member of one placement.
// 5. Accounts never see the key or the credentials, and the audit trail has neither.
extension Transaction {
    func changeColdStore(_ change: ChangeColdStore) throws(Failure) -> ControlAnswer {
        guard var row = try coldStore() else {
            guard case .add(let add) = change.step else { throw refusal(.noColdStore) }
            return try addColdStore(add)
        }
        if case .add = change.step { throw refusal(.coldStoreExists) }
        guard change.number == row.number else { throw refusal(.noColdStore) }
        var kind: AuditKind?
        switch change.step {
        case .add: break
        case .forget(let forget): return try self.forget(row, emptyIn: forget.epoch)
        case .credentials(let credentials):
            row.secrets?.credentials = credentials
            kind = .coldCredentialsChanged
        case .remove(let remove):
            guard row.isRemoving == remove.isCancelled else { break }
            row.isRemoving.toggle()
            try beginEpoch()
            kind = row.isRemoving ? .coldRemovalBegun : .coldRemovalCancelled
        case .loss(let loss):
            if row.loss == nil { (row.loss, kind) = (loss.text, .coldLossFound) }
        case .verify(let verify):
            guard verify.percent <= 100 else { throw refusal(.malformed) }
            row.verification = ColdVerification(
                number: (row.verification?.number ?? 0) &+ 1, percent: verify.percent)
            kind = .coldVerificationBegun
        case .verdict(let verdict):
            if try add(verdict, to: &row) { kind = .coldVerificationFinished }
        }
        try put(row, at: regional(ControlKeys.coldStore))
        guard let kind else { return ControlAnswer() }
        return try record(kind, of: row)
    }

    func coldStoreAnswer(_ query: PlacementQuery) throws(Failure) -> ColdStoreRow? {
        var row = try coldStore()
        if actor != 0 || query.hasSecrets != true { row?.secrets = nil }
        return row
    }

    private func addColdStore(_ add: AddColdStore) throws(Failure) -> ControlAnswer {
        guard cluster.placementEpoch > 0 else { throw refusal(.placementEmpty) }
        let row = ColdStoreRow(
            number: try beginEpoch(), location: add.location, secrets: add.secrets,
            isRemoving: false,
            folder: add.folder)
        try put(row, at: regional(ControlKeys.coldStore))
        return try record(.coldStoreAdded, of: row)
    }

    private func forget(_ row: ColdStoreRow, emptyIn epoch: UInt64?) throws(Failure)
        -> ControlAnswer
    {
        guard row.isRemoving, epoch.map(isSettled) ?? true else { throw refusal(.changed) }
        remove(regional(ControlKeys.coldStore))
        try beginEpoch()
        return try record(epoch == nil ? .coldStoreAbandoned : .coldStoreRemoved, of: row)
    }

    /// Returns whether the verdict has finished the verification.
    private func add(_ verdict: ColdVerdict, to row: inout ColdStoreRow) throws(Failure) -> Bool {
        guard var verification = row.verification, verification.finished == nil,
            verification.number == verdict.verification, isSettled(verdict.epoch)
        else { return false }
        let members = try placement(verdict.epoch).members.map(\.node)
        guard members.contains(verdict.node) else { return false }
        verification.verdicts.removeAll { $0.epoch != verdict.epoch || $0.node == verdict.node }
        verification.verdicts.append(verdict)
        if verification.verdicts.count == members.count {
            verification.finished = time
            let isWhole = verification.verdicts.allSatisfy { $0.lostCount == 0 }
            row.loss = isWhole ? nil : "the last verification found lost chunks"
        }
        row.verification = verification
        return verification.finished != nil
    }

    private func isSettled(_ epoch: UInt64) -> Bool {
        epoch == cluster.placementEpoch && cluster.placementNext == nil
    }

    @discardableResult
    private func beginEpoch() throws(Failure) -> UInt64 {
        try beginChange(to: placement(cluster.placementNext ?? cluster.placementEpoch))
    }

    private func record(_ kind: AuditKind, of row: ColdStoreRow) throws(Failure) -> ControlAnswer {
        try record(
            kind, row.number,
            name: String(decoding: row.location.url.utf8.prefix(240), as: UTF8.self))
    }

    private func coldStore() throws(Failure) -> ColdStoreRow? {
        try row(at: regional(ControlKeys.coldStore))
    }
}

extension ChangeColdStore {
    /// Whether the step reports a fact that only a node can know.
    var isFromNode: Bool {
        switch step {
        case .loss, .verdict: true
        case .forget(let forget): forget.epoch != nil
        case .add, .credentials, .remove, .verify: false
        }
    }
}
