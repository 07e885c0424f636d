/// Formats a size in human-readable form: `14.2 MB`.
package func shortByteCount(_ byteCount: some BinaryInteger) -> String {
    var (value, unit) = (Double(byteCount), "bytes")
    for next in ["kB", "MB", "GB", "TB", "PB"] where value >= 1_000 {
        (value, unit) = (value / 1_000, next)
    }
    guard unit != "bytes" else { return "\(byteCount) bytes" }
    let tenths = Int((value * 10).rounded())
    return value < 100 ? "\(tenths / 10).\(tenths % 10) \(unit)" : "\(Int(value.rounded())) \(unit)"
}
