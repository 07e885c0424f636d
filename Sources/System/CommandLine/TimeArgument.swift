internal import Glibc
internal import JSON
package import World

/// A time as users write it: `7d`, `2027-01-31`, `2027-01-31T20:15`, or RFC 3339 with a time zone.
package struct TimeArgument: Sendable {
    private enum Form: Sendable {
        case relative(seconds: Int64)
        case absolute(WallTime)
        /// A time in the local time zone, stored as if that were UTC.
        case local(WallTime, isWholeDay: Bool)
    }

    /// The limit on relative times such as `7d`. It keeps them far from the year 2262, in which
    /// `WallTime` overflows.
    private static let relativeSecondsMax: Int64 = 100 * 365 * 86_400
    private static let units: [Character: Int64] = [
        "s": 1, "m": 60, "h": 3_600, "d": 86_400, "w": 7 * 86_400, "y": 365 * 86_400,
    ]

    fileprivate let text: String
    private let form: Form

    package init?(_ text: String) {
        self.text = text
        if let unit = text.last.flatMap({ Self.units[$0] }), let count = UInt32(text.dropLast()) {
            guard Int64(count) * unit <= Self.relativeSecondsMax else { return nil }
            form = .relative(seconds: Int64(count) * unit)
            return
        }
        let joined = String(text.map { $0 == " " ? "T" : $0 })
        let count = joined.utf8.count
        if let time = WallTime(text: joined) {
            form = .absolute(time)
        } else if [10, 16, 19].contains(count),
            let time = WallTime(text: joined + "0000-00-00T00:00:00Z".dropFirst(count))
        {
            form = .local(time, isWholeDay: count == 10)
        } else {
            return nil
        }
    }

    /// The time as an expiry date: `7d` is in seven days, and a date lasts until its end.
    package func expiry(from now: WallTime) -> WallTime {
        switch form {
        case .relative(let seconds): Self.time(now.secondsSince1970 + seconds)
        case .absolute(let time): time
        case .local(let time, let isWholeDay): Self.resolve(time, adding: isWholeDay ? 86_399 : 0)
        }
    }

    /// The time as a point in the past: `7d` is seven days ago, and a date means its start.
    package func past(from now: WallTime) -> WallTime {
        switch form {
        case .relative(let seconds): Self.time(now.secondsSince1970 - seconds)
        case .absolute(let time): time
        case .local(let time, _): Self.resolve(time, adding: 0)
        }
    }

    private static func resolve(_ local: WallTime, adding extra: Int64) -> WallTime {
        var seconds = time_t(local.secondsSince1970 + extra)
        var parts = unsafe tm()
        unsafe gmtime_r(&seconds, &parts)
        // Lets `mktime` decide whether daylight saving time applies.
        unsafe parts.tm_isdst = -1
        return time(Int64(unsafe mktime(&parts)))
    }

    private static func time(_ seconds: Int64) -> WallTime {
        WallTime(nanosecondsSince1970: min(max(0, seconds), .max / 1_000_000_000) * 1_000_000_000)
    }
}

extension Kind<TimeArgument> {
    package static var time: Kind {
        Kind(
            "TIME", noun: "a time",
            parse: { text throws(Refusal) in
                guard let time = TimeArgument(text) else {
                    throw Refusal("must be a time such as 12h, 7d, 2027-01-31 or 2026-11-21T20:15")
                }
                return time
            },
            write: { JSONValue(.string($0.text)) })
    }
}
