internal import Identity
internal import Synchronization
internal import World

/// The bytes that a gateway may store without reserving them on a shard first. Thread-safe.
///
/// A reservation makes a quota answer for chunks whose file is never saved. For a file of one chunk
/// it would double the commands, although the save follows at once and checks the quota itself. So
/// such an upload borrows from this credit, and repays it when its file is saved.
///
/// 1. An upload that fails, or whose outcome is unknown, repays nothing. So a gateway leaves at most
///    `creditByteCount` bytes of unaccounted garbage in each `creditInterval`.
/// 2. One account owes at most a quarter of the credit, so it can't slow down the others.
/// 3. An upload that gets no credit isn't refused: it reserves its space.
final class UploadCredit: Sendable {
    struct Loan {
        fileprivate let account: AccountID
        fileprivate let byteCount: Int
        fileprivate let intervalEnd: Instant
    }

    private struct State {
        var owed: [AccountID: Int] = [:]
        var total = 0
        var intervalEnd = Instant(nanoseconds: 0)
    }

    private let state = Mutex(State())

    func borrow(
        _ byteCount: Int, for account: AccountID, at now: Instant, _ limits: Files.UploadLimits
    ) -> Loan? {
        state.withLock { state in
            if now >= state.intervalEnd { state = State(intervalEnd: now + limits.creditInterval) }
            let owed = state.owed[account, default: 0] + byteCount
            guard owed <= limits.creditByteCount / 4,
                state.total + byteCount <= limits.creditByteCount
            else { return nil }
            state.owed[account] = owed
            state.total += byteCount
            return Loan(account: account, byteCount: byteCount, intervalEnd: state.intervalEnd)
        }
    }

    func repay(_ loan: Loan) {
        state.withLock { state in
            guard loan.intervalEnd == state.intervalEnd else { return }
            let owed = state.owed[loan.account, default: 0] - loan.byteCount
            state.owed[loan.account] = owed > 0 ? owed : nil
            state.total -= loan.byteCount
        }
    }
}
