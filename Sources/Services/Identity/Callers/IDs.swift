internal import Control

package struct AccountID: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    package let rawValue: UInt64

    /// Stands for anybody who has a link and no account.
    package static let guest = AccountID(rawValue: 0)

    package init(rawValue: UInt64) { self.rawValue = rawValue }

    package var drive: DriveID { DriveID(rawValue: SharedWithMeDrives.drive(ofAccount: rawValue)) }

    package var description: String { String(rawValue) }
}

package struct GroupID: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    package let rawValue: UInt64

    package init(rawValue: UInt64) { self.rawValue = rawValue }

    package var description: String { "\(rawValue)" }
}

package struct DriveID: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    package let rawValue: UInt64

    package init(rawValue: UInt64) { self.rawValue = rawValue }

    /// The account that owns this personal drive. Each id can be computed from the other.
    package var owner: AccountID {
        AccountID(rawValue: SharedWithMeDrives.account(ofDrive: rawValue))
    }

    package var description: String { String(rawValue, radix: 16) }
}
