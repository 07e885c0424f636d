internal import Cluster
package import Identity
package import Schema

/// What the virus scan says about a version.
package enum ScanStatus: Sendable {
    case pending, clean, infected, notScanned

    init(_ stored: ScanState) {
        self =
            switch stored {
            case .pending: .pending
            case .clean: .clean
            case .infected: .infected
            case .notScanned: .notScanned
            }
    }
}

extension ServiceError {
    /// Whether the virus scan has refused one version. Other files aren't affected.
    package var isFromScan: Bool { code == "infected" || code == "scan_pending" }
}

extension DriveError {
    var isFromScan: Bool { code == .infected || code == .scanPending }
}

// What the jobs of the virus scan need.
extension Files {
    /// Lists up to `countMax` versions of a file that need a scan, newest first. Also lists the
    /// infected versions that it passes on the way.
    package func unscannedVersions(of file: ItemID, countMax: Int, for owner: Caller) async throws
        -> (name: String, unscanned: [Version], infected: [Version])
    {
        let stat = try await query(StatQuery(item: file.number), in: file.drive, owner)
        let entry = stat.info.entry
        let scanned = entry.scannedVersion ?? 0
        var (unscanned, infected) = ([Version](), [Version]())
        var end = (entry.version ?? 0) + 1
        while end > scanned + 1, unscanned.count < countMax {
            let question = VersionsQuery(
                item: file.number, before: end, countMax: UInt32(clamping: end - scanned - 1))
            let page = try await query(question, in: file.drive, owner)
            for found in page.versions where found.number > scanned {
                let scan = found.version.scan
                if scan == nil || scan?.isOutdated == true {
                    if unscanned.count < countMax { unscanned.append(found) }
                } else if scan?.state == .infected, infected.count < countMax {
                    infected.append(found)
                }
            }
            guard page.hasMore, let last = page.versions.last else { break }
            end = last.number
        }
        return (stat.info.name, unscanned, infected)
    }

    /// Blocks a version at once, and notifies the drive's owner.
    package func quarantine(_ verdict: ScanVerdict, of file: ItemID, for owner: Caller) async throws
    {
        let set = SetScan(item: file.number, verdicts: [verdict])
        _ = try await change(.setScan(set), in: file.drive, owner)
    }

    /// Tells the uploader and the administrators about a virus, unless they own the file.
    package func reportInfection(
        _ signature: String?, in file: ItemID, named name: String, uploader: UInt64
    ) async throws {
        let notice = NoticeRow(
            kind: .infected, time: 0, user: uploader == 0 ? nil : uploader,
            drive: file.drive.rawValue, item: file.number, name: name, detail: signature)
        let recipients = try await directory.allAccounts().filter {
            $0.row.status == .active && ($0.row.isAdministrator || $0.account == uploader)
        }
        try await recipients.map(\.account).filter { $0 != file.drive.owner.rawValue }
            .attemptEach { try await add(notice, for: $0) }
    }

    private func add(_ notice: NoticeRow, for account: UInt64) async throws {
        guard
            case .account(let found) = try await directory.ask(
                .account(AccountQuery(account: account)))
        else { return }
        let recipient = Caller(
            account: AccountID(rawValue: account), name: found.account.row.name,
            drive: DriveID(rawValue: found.drive), quota: found.byteCountMax,
            rewindTime: found.rewindTime)
        let change = DriveOperationAction.changeNotices(ChangeNotices(step: .add(notice)))
        _ = try await self.change(change, in: recipient.drive, recipient)
    }
}
