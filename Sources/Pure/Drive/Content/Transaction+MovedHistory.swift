internal import KeyValue
internal import Schema

// What an item takes along when it moves to another drive, and what it leaves behind.
//
// 1. A file arrives with its current version, under that version's number. The earlier ones follow,
//    so an unfinished move never shows old content as current.
// 2. Versions and comments keep their numbers. So a repeated step adds nothing.
// 3. The former drive remembers where the last `forwardCountMax` items and links went. That grants
//    nothing: the new drive checks all rights.
// 4. A link exists in one drive at a time. So restoring the original doesn't revive a revoked link.
extension Transaction {
    private static let forwardCountMax: UInt64 = 100_000

    func carry(_ history: CarryHistory) throws(Failure) -> DriveResult {
        guard actor.user != 0, actor.link == nil else { throw refusal(.forbidden) }
        let walk = try visible(history.item)
        try requireInTree(walk)
        try require(.editor, on: walk)
        switch history.step {
        case .version(let earlier): try add(earlier, to: walk)
        case .comments(let earlier): try add(earlier.comments, to: walk)
        case .forward(let item): try forward(walk, item)
        }
        return DriveResult(item: walk.number)
    }

    /// Refuses a number of a version or a comment that counting on from would overflow.
    func checked(movedNumber number: UInt64) throws(Failure) -> UInt64 {
        guard 1..<1 << 62 ~= number else { throw refusal(.malformed) }
        return number
    }

    private func add(_ earlier: EarlierVersion, to walk: AncestorWalk) throws(Failure) {
        let (file, number) = (walk.number, try checked(movedNumber: earlier.number))
        var entry = try entry(of: walk)
        guard let current = entry.version, number < current,
            try bytes(at: keys.version(file, number)) == nil,
            try bytes(at: keys.retained(.version, file, number)) == nil
        else { throw refusal(.changed, item: file, value: number) }
        var before = entry
        before.version = number - 1
        var version = try version(of: earlier.content, modified: earlier.modified, for: before)
        // Versions with lower numbers must not be younger.
        let next = try versions(
            of: file, beyond: number, descending: false, laterThan: number, countMax: 1)
        version.created = min(time, next.first?.row.created ?? time)
        version.isSymlink = earlier.isSymlink ? true : nil
        try chargeFee(of: &version)
        try put(version, number, of: file)
        try recharge(file, afterRemoving: [number])
        if earlier.isKept, try keptVersions(of: file).count < limits.keptVersionCountMax {
            try put(bytes: [], at: keys.kept(file, number))
        }
        try setAging(agingVersions(of: entry, countMax: 0).next, of: &entry)
        if entry.scannedVersion ?? 0 >= number {
            entry.scannedVersion = number > 1 ? number - 1 : nil
        }
        try putEntry(entry, walk.item)
        // A scan that is running would count this version as covered.
        try restartJobIfNeeded(.scan, of: entry)
    }

    private func add(_ comments: [Comment], to walk: AncestorWalk) throws(Failure) {
        var addedCount = 0
        for comment in comments {
            let key = keys.comment(walk.number, try checked(movedNumber: comment.number))
            guard try bytes(at: key) == nil else { continue }
            var row = comment.comment
            row.fee = MetadataFee.comment(row.text)
            replaceFee(nil, with: row.fee)
            try put(row, at: key)
            drive.numberNext = max(drive.numberNext, comment.number + 1)
            addedCount += 1
        }
        guard addedCount > 0 else { return }
        try countComments(on: walk, addedCount)
        _ = try record(.commented, walk.number, walk.item)
    }

    // MARK: Forwards

    private func forward(_ walk: AncestorWalk, _ forward: ForwardItem) throws(Failure) {
        if let token = forward.link {
            guard try row(LinkRow.self, at: keys.link(token))?.item == walk.number else {
                throw refusal(.changed, item: walk.number)
            }
            _ = try remove(RemoveLink(token: token))
        }
        let key = forward.link.map(keys.forward(link:)) ?? keys.forward(item: walk.number)
        if try bytes(at: key) == nil {
            let table = keys.table(.forward)
            if drive.forwardCount ?? 0 >= Self.forwardCountMax,
                let oldest = try rows(behind: table, countMax: 1).first
            {
                try removeForward(at: table + oldest.key)
            }
            drive.forwardCount = (drive.forwardCount ?? 0) + 1
        }
        try put(forward.to, at: key)
    }

    func removeForward(at key: [UInt8]) throws(Failure) {
        guard let count = drive.forwardCount, try bytes(at: key) != nil else { return }
        try remove(key)
        drive.forwardCount = count > 1 ? count - 1 : nil
    }

    func forward(_ query: ForwardQuery) throws(Failure) -> ForwardRow {
        let number = query.item ?? 0
        let key = query.link.map(keys.forward(link:)) ?? keys.forward(item: number)
        // An original that is in the tree hasn't moved yet, or was restored.
        let isInTree = try item(number) == nil ? false : walk(from: number).isInTree
        guard !isInTree, let found = try row(ForwardRow.self, at: key) else {
            throw refusal(.noItem, item: number)
        }
        // Children are forwarded as they are copied, but have moved only once their folder has.
        if let folder = found.folder,
            try row(ForwardRow.self, at: keys.forward(item: folder))
                != ForwardRow(drive: found.drive, item: found.folderCopy ?? 0)
        {
            throw refusal(.noItem, item: number)
        }
        return found
    }
}
