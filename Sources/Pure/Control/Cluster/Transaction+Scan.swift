internal import KeyValue
internal import Schema

// The cluster's part of the virus scan: its settings, and the record of what administrators decide.
extension Transaction {
    /// A shard's clock may be a little behind, so the hold begins this much earlier.
    private static let holdMargin: UInt64 = 1_000_000_000

    /// Returns nil while scanning is off. Files from before `hold` was set aren't held, because
    /// scanning all of them can take days.
    func scanPolicy() throws(Failure) -> ScanPolicy? {
        guard let mode = try row(SettingRow.self, at: ControlKeys.setting(Setting.scanMode.name)),
            mode.value != Setting.scanMode.definition.defaultValue
        else { return nil }
        return ScanPolicy(
            heldSince: mode.value.text == "hold" ? mode.set - min(mode.set, Self.holdMargin) : nil,
            byteCountMax: try value(of: .scanSizeMax))
    }

    func recordReview(_ review: RecordReview) throws(Failure) -> ControlAnswer {
        guard review.action != .rescan else { throw refusal(.malformed) }
        return try record(
            review.action == .release ? .quarantineReleased : .quarantineDeleted, review.owner,
            name: review.name, value: review.version)
    }
}
