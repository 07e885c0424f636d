internal import Cluster
internal import Control
internal import Identity
internal import Schema

/// The accounts of a run, one for each drive. They never change, and stand in for the control group,
/// which most runs lack. The control group's own scenarios test changes to accounts.
struct SimulatedAccounts: ControlClient {
    /// The drive of each account.
    private let drives: [UInt64: UInt64]
    private let rewindTime: UInt64

    private static let quota: UInt64 = 600_000

    init(_ shards: ShardChecker) {
        rewindTime = shards.rewindTime
        drives = Dictionary(
            uniqueKeysWithValues: shards.drives.map { (shards.owner(of: $0), $0) }
                + StoryUser.drives(shards).map { (SharedWithMeDrives.account(ofDrive: $0), $0) })
    }

    static func name(of account: UInt64) -> String { "user\(account)" }

    func caller(_ account: UInt64) -> Caller {
        Caller(
            account: AccountID(rawValue: account), name: Self.name(of: account),
            drive: DriveID(rawValue: drives[account] ?? 0), quota: Self.quota,
            rewindTime: rewindTime)
    }

    func ask(_ question: ControlQueryQuestion) async -> ControlQueryAnswerAnswer {
        switch question {
        case .settings: return .settings(SettingsAnswer())
        case .clusterKey:
            return .clusterKey(ClusterKeyAnswer(row: ClusterKeyRow(key: FixedBytes { UInt8($0) })))
        case .account(let query):
            let found = drives.first {
                $0.key == query.account || Self.name(of: $0.key) == query.name
            }
            guard let (account, drive) = found else {
                return .refused(ControlError(code: .noAccount))
            }
            let row = AccountRow(
                name: Self.name(of: account), displayName: "", status: .active,
                isAdministrator: false, hasSecondFactor: false, created: 0, revision: 1)
            return .account(
                AccountAnswer(
                    account: AccountInfo(account: account, row: row), byteCountMax: Self.quota,
                    drive: drive, rewindTime: rewindTime))
        default: return .refused(ControlError(code: .malformed))
        }
    }
}
