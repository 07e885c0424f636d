/// Allocates a number that clients see as an id, and advances the stored counter `next` past it.
///
/// A counter alone would repeat its numbers after a restore from a backup, or after the data
/// folders were rolled back, and a client's old id would then name something else. A node can't
/// tell that it was rolled back. So a number is never less than the microseconds since 1970 of the
/// command's `time`, which is in nanoseconds.
package func takeUniqueNumber(from next: inout UInt64, at time: UInt64) -> UInt64 {
    let number = max(next, time / 1_000)
    next = number + 1
    return number
}
