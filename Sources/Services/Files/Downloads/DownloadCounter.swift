internal import Control
internal import Identity
package import Schema
internal import Synchronization

/// The downloads through one gateway that the control group doesn't know yet. It has at most one
/// entry for each account.
package final class DownloadCounter: Sendable {
    private let counts = Mutex<[UInt64: UsageRow]>([:])

    fileprivate func count(_ byteCount: UInt64, from owner: AccountID, by user: AccountID) {
        counts.withLock {
            $0[owner.rawValue, default: .zero].servedByteCount &+= byteCount
            $0[user.rawValue, default: .zero].downloadedByteCount &+= byteCount
        }
    }

    /// Returns the counts by account, and resets them.
    package func take() -> [AccountUsage] {
        counts.withLock { exchange(&$0, with: [:]) }.sorted { $0.key < $1.key }
            .map { AccountUsage(account: $0.key, row: $0.value) }
    }

    package func putBack(_ taken: ArraySlice<AccountUsage>) {
        counts.withLock {
            for item in taken { $0[item.account, default: .zero].addDownloads(of: item.row) }
        }
    }
}

extension Files {
    /// Every protocol passes here before it sends a piece of a file to a user.
    func noteDownload(of file: ItemID, byteCount: Int, by caller: Caller) {
        // Guests count as the drive's owner. Otherwise a thief could avoid the alert with a link.
        let owner = file.drive.owner
        downloadCounter.count(
            UInt64(byteCount), from: owner, by: caller.account == .guest ? owner : caller.account)
    }
}
