/// Keeps a wrong clock from destroying anything, where no other clock outvotes it.
///
/// 1. A group's time never goes back, because it orders events. State machines get the **date**:
///    that time minus `offset`. Only an administrator sets the date back, which raises the offset.
/// 2. The date follows the clocks forward at once, because the server may have been switched off.
///    Credentials and links expire by the date.
/// 3. Data is deleted by the **proven** date, which advances with elapsed time. It takes over a step
///    of the clocks after the cluster has run with it for `probation`, or when it is confirmed.
/// 4. Unless forced, the date isn't set back behind the proven date. So what is known to have
///    expired stays expired.
/// 5. Nodes exchange this state, and each command carries it. The later state wins.
extension ClockState {
    package static let unknown = ClockState(offset: 0, proven: 0, step: 0, stepDue: 0)
    /// Steps up to five minutes are believed at once.
    package static let tolerance: UInt64 = 300 * 1_000_000_000
    /// Three days, so that a wrong clock can be noticed after a weekend.
    package static let probation: UInt64 = 3 * 86_400 * 1_000_000_000

    /// Shorter jumps of the clock are normal on a server that is switched off at times.
    package static let downtimeMax: UInt64 = 30 * 86_400 * 1_000_000_000

    package func date(at time: UInt64) -> UInt64 { time - min(time, offset) }

    /// How much of a date isn't proven.
    package func unprovenTime(at date: UInt64) -> UInt64 {
        proven > 0 && date > proven && date - proven > Self.tolerance ? date - proven : 0
    }

    package func isLater(than other: ClockState) -> Bool {
        (offset, proven) > (other.offset, other.proven)
    }

    /// Rule 3. `clock` is the date that the nodes' clocks show, if it is known.
    package func advanced(by elapsed: UInt64, clock: UInt64?) -> ClockState {
        guard proven > 0 else { return self }
        var next = self
        // A proven date that is ahead runs slowly, so that the clocks catch up with it.
        next.proven = proven + elapsed / 8 * 7
        guard let clock else { return next }
        guard clock > proven + elapsed + Self.tolerance else {
            (next.proven, next.step, next.stepDue) = (max(next.proven, clock), 0, 0)
            return next
        }
        next.proven = proven + elapsed
        next.step = min(step, clock - next.proven)
        if next.proven >= stepDue {
            next.proven += next.step
            (next.step, next.stepDue) = (clock - next.proven, next.proven + Self.probation)
        }
        return next
    }

    /// Rules 1 and 4. `time` is the latest time of any group.
    package func confirming(_ clock: UInt64, at time: UInt64, isForced: Bool) -> ClockState {
        let date = isForced ? clock : max(clock, proven)
        let isAhead = self.date(at: time) > date + Self.tolerance
        return ClockState(
            offset: isAhead ? time - date : offset, proven: isAhead ? date : max(date, proven),
            step: 0, stepDue: 0)
    }
}

/// What a state machine knows about the date of the command that it applies.
package struct DateContext: Equatable, Sendable {
    /// `ClockState.offset`. If it has grown, stored dates may be in the future.
    package var offset: UInt64
    /// Deletions by age wait this much longer.
    package var unprovenTime: UInt64

    package init(offset: UInt64 = 0, unprovenTime: UInt64 = 0) {
        self.offset = offset
        self.unprovenTime = unprovenTime
    }
}

extension [ClockReset] {
    package var offset: UInt64 { last?.offset ?? 0 }

    package mutating func add(_ reset: ClockReset) { self = suffix(3) + [reset] }
}

extension ClientMarked {
    package var date: UInt64 { clock?.date(at: time) ?? time }
}

extension DriveRetention {
    package var purgedThrough: UInt64? { purgedCorrected ?? purged }
}
