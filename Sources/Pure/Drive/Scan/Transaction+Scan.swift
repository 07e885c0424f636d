internal import KeyValue
internal import Schema

// The virus scan: verdicts on versions, and who may read which version.
//
// 1. Nobody reads or copies an infected version, even after scanning is turned off.
// 2. A version without a verdict is held for all but its uploader, if the request's policy says so.
//    No state of the drive is needed for that, so a new drive is protected before it has any job.
// 3. Every read of content, and every new version that is made from another, passes
//    `readableVersion`. A copy inherits the verdict.
// 4. A file's job covers all its versions, so saving over a version doesn't save it from the scan.
// 5. A verdict changes no revision, ETag or feed. Only a rescan or a release replaces it.
// 6. The digest of a short file is the hash of its only chunk, and listings show it. So an upload
//    can't use such a chunk without sending it, unless the actor may read it. Nor can it use any
//    chunk that only infected versions have.
extension Transaction {
    // MARK: Reading

    /// Loads a version whose content the actor is about to read or copy.
    func readableVersion(_ number: UInt64, of file: UInt64) throws(Failure) -> VersionRow {
        let version = try storedVersion(number, of: file)
        guard let code = obstacle(to: version) else { return version }
        throw refusal(code, item: file, value: number, name: try item(file)?.name)
    }

    /// Whether the scan lets the actor read a file's current version.
    func isReadable(_ entry: EntryRow) throws(Failure) -> Bool {
        guard let number = entry.version else { return true }
        if let state = entry.scan, state != .pending { return state != .infected }
        guard actor.scan?.heldSince != nil else { return true }
        return try obstacle(to: storedVersion(number, of: entry.item)) == nil
    }

    func obstacle(to version: VersionRow) -> DriveErrorCode? {
        guard actor.ignoresScan != true else { return nil }
        switch version.scan?.state ?? unscannedState(byteCount: version.byteCount) {
        case .infected: return .infected
        case .pending:
            let isUploader = actor.user != 0 && actor.user == version.user
            guard let since = actor.scan?.heldSince, version.created >= since, !isUploader,
                version.byteCount > 0
            else { return nil }
            return .scanPending
        case .clean, .notScanned, nil: return nil
        }
    }

    /// Whether the scan might keep the actor from any version in the drive.
    var mayBeBlocked: Bool { drive.infectedCount != nil || actor.scan?.heldSince != nil }

    /// The state that answers show for a file.
    func scanState(of entry: EntryRow) -> ScanState? {
        guard entry.version != nil else { return nil }
        return entry.scan ?? unscannedState(byteCount: entry.byteCount ?? 0)
    }

    /// The state of a version without a verdict; nil while scanning is off.
    func unscannedState(byteCount: UInt64) -> ScanState? {
        actor.scan.map { byteCount > $0.byteCountMax ? .notScanned : .pending }
    }

    // MARK: Verdicts

    func setScan(_ set: SetScan) throws(Failure) -> DriveResult {
        guard isOwner, actor.ignoresScan == true else { throw refusal(.forbidden) }
        let walk = try visible(set.item)
        var entry = try entry(of: walk)
        guard let current = entry.version else { throw refusal(.noVersion, item: set.item) }
        for verdict in set.verdicts {
            guard verdict.scan.state != .pending else { throw refusal(.malformed) }
            // The version may have expired, or an administrator may have released it.
            guard
                let version = try row(VersionRow.self, at: keys.version(set.item, verdict.version)),
                version.needsScan
            else { continue }
            // A rescan that couldn't read the version doesn't release it.
            var scan = verdict.scan
            if version.isInfected, scan.state == .notScanned { scan = version.scan ?? scan }
            scan.isOutdated = nil
            try replaceScan(of: version, verdict.version, in: &entry, with: scan)
            guard scan.state == .infected, version.scan?.state != .infected else { continue }
            var notice = NoticeRow(
                kind: .infected, time: time, user: version.user == 0 ? nil : version.user,
                item: set.item, name: walk.item.name)
            notice.detail = scan.signature
            if try isNewInfection(notice) { try notify(notice) }
        }
        if let through = set.through { entry.scannedVersion = min(through, current) }
        try putEntry(entry, walk.item)
        // The job that ends here has left versions for the next one.
        if finishedJob?.kind == .scan { try restartJobIfNeeded(.scan, of: entry) }
        return result(walk.number, walk.item.name, entry)
    }

    /// Whether to tell the owner of a virus. A job may repeat its report from another drive, and a
    /// flood of infected uploads, even through a link, must not displace other notifications.
    func isNewInfection(_ notice: NoticeRow) throws(Failure) -> Bool {
        let unseen = try latestNotices(after: drive.noticeSeen ?? 0).map(\.row).filter {
            $0.kind == .infected && ($0.drive == nil) == (notice.drive == nil)
        }
        let isRepeat =
            notice.drive != nil
            && unseen.contains { $0.drive == notice.drive && $0.item == notice.item }
        return unseen.count < Self.unseenInfectionCountMax && !isRepeat
    }

    private static let unseenInfectionCountMax = 20

    /// The caller persists the changed entry.
    func replaceScan(
        of version: VersionRow, _ number: UInt64, in entry: inout EntryRow, with scan: VersionScan
    ) throws(Failure) {
        var changed = version
        changed.scan = scan
        try put(changed, at: keys.version(entry.item, number))
        if version.isInfected != changed.isInfected {
            try setQuarantined(changed.isInfected, number, of: entry.item)
        }
        guard number == entry.version else { return }
        entry.scan = scan.state
        if changed.isInfected { entry.blurHash = nil }
    }
}

extension EntryRow {
    var wantsScan: Bool { version != nil && scannedVersion != version }
}

extension VersionRow {
    var isInfected: Bool { scan?.state == .infected }
    var needsScan: Bool { scan == nil || scan?.isOutdated == true }
}
