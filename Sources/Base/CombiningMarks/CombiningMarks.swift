/// The limit on consecutive combining marks in text from a client.
///
/// Swift normalises strings to compare or hash them, and sorts each run of marks in quadratic time.
/// One comparison of a megabyte of marks would block its event loop for many minutes. So each parser
/// of requests refuses long runs, and the code behind it can compare strings freely.
package enum CombiningMarks {
    /// More than a file's name can have, in any normalization form.
    package static let runCountMax = 160

    package static let advice = "has over \(runCountMax) combining marks in a row; remove some"

    /// A mark has at least two bytes in UTF-8, so text up to this size is always within the limit.
    package static let harmlessByteCount = 2 * runCountMax

    package static func exceedLimit(in text: String) -> Bool {
        guard text.utf8.count > harmlessByteCount else { return false }
        var count = 0
        for scalar in text.unicodeScalars {
            count = isMark(scalar) ? count + 1 : 0
            if count > runCountMax { return true }
        }
        return false
    }

    /// Some scalars of class 0, such as U+0F73, decompose into marks. They all extend a grapheme.
    private static func isMark(_ scalar: Unicode.Scalar) -> Bool {
        guard scalar.value >= 0x300 else { return false }
        let properties = scalar.properties
        return properties.canonicalCombiningClass != .notReordered || properties.isGraphemeExtend
    }
}
