internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that each editing session has exactly its edits, and pays for them.
    func auditEditing() throws(Failure) {
        var strayCount = 0
        try forEach(.edit) { (_, _, _) throws(Failure) in strayCount += 1 }
        try forEach(.editing) { (reader, value, key) throws(Failure) in
            guard let file = reader.ordered() else { throw damaged("an editing session", key) }
            let session = try rows.decode(EditingRow.self, value, at: key)
            var (last, fee) = (session.oldest, MetadataFee.item)
            var hasSaved = last == session.saved
            try rows.forEachEdit(of: file, after: last) { (edit) throws(Failure) in
                guard edit.revision.number == last.number &+ 1 else { return false }
                (last, fee, strayCount) = (edit.revision, fee + edit.fee, strayCount - 1)
                hasSaved = hasSaved || last == session.saved
                return true
            }
            if last != session.latest || !hasSaved { report("edits of \(file) are missing") }
            if fee != session.fee { report("edits of \(file) cost \(fee), not \(session.fee)") }
            if session.saved != session.latest, session.unsaved == nil {
                report("edits of \(file) wouldn't be saved")
            }
        }
        if strayCount != 0 { report("\(strayCount) edits belong to no editing session") }
    }
}
