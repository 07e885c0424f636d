package import Reconcile

/// The items that other drives share with the user. A share is a folder or a single file.
package protocol ShareSource: AnyObject, Sendable {
    /// The server whose root is the share. It needs no network.
    func server(ofShare id: String) throws -> any SyncServer
    /// Lists the shares, and tells which feeds have news. If none has, and the list is still the
    /// `known` one, the call waits for up to `wait`. The own drive has the empty id.
    func watch(_ cursors: [(id: String, cursor: String)], known: String?, wait: Duration)
        async throws -> ShareList
}

package struct ShareList: Sendable {
    /// The name of the folder that holds the shares.
    package var name: String
    package var shares: [(id: String, name: String)]
    /// Changes whenever `name` or `shares` do.
    package var fingerprint: String
    package var changed: Set<String>

    package init(
        name: String, shares: [(id: String, name: String)], fingerprint: String,
        changed: Set<String>
    ) {
        (self.name, self.shares, self.fingerprint, self.changed) = (
            name, shares, fingerprint, changed
        )
    }
}

/// An id has the number of its drive above the item's own number, which is at most the microseconds
/// since 1970. Those fit 52 bits until the year 2112. The user's own drive is zero, and its ids have
/// three more bits, which no clock can exceed.
extension SyncID {
    private static let itemBitCount: UInt64 = 52
    private static let ownMax: UInt64 = 7
    static let driveMax: UInt64 = 1 << (63 - itemBitCount) - 1 - ownMax

    init(_ item: UInt64, in drive: UInt64) {
        self.init(drive == 0 ? item : (drive + Self.ownMax) << Self.itemBitCount | item)
    }

    package var drive: UInt64 {
        isProvisional ? 0 : max(rawValue >> Self.itemBitCount, Self.ownMax) - Self.ownMax
    }

    /// The id that the item has in its own drive.
    package var withoutDrive: SyncID {
        drive == 0 ? self : SyncID(rawValue & (1 << Self.itemBitCount - 1))
    }
}
