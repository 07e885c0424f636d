// Rows store times as unsigned nanoseconds since 1970.
extension WallTime {
    package init(stored nanoseconds: UInt64) {
        self.init(nanosecondsSince1970: Int64(clamping: nanoseconds))
    }

    package var stored: UInt64 { UInt64(clamping: nanosecondsSince1970) }
}
