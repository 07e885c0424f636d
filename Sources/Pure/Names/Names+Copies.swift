extension Names {
    private static let copyMark = " (conflicted copy, "
    private static let deviceByteCountMax = 64

    /// Returns a name such as "report (conflicted copy, laptop, 2026-12-26).txt". It is valid if
    /// `name` is, whatever the device is called.
    package static func conflictedCopy(of name: String, device: String, date: String) -> String {
        var label = ""
        for scalar in device.unicodeScalars {
            let text = String(scalar)
            let safe = scalar == "/" || scalar == "\0" || hasTooNewCharacter(text) ? "_" : text
            guard label.utf8.count + safe.utf8.count <= deviceByteCountMax else { break }
            label += safe
        }
        return marked(name, "\(copyMark.dropFirst())\(label), \(date))")
    }

    /// The name that a conflicted copy was made from, or nil if `name` isn't that of a copy. The
    /// result is shorter than the original if the copy's name was truncated.
    package static func original(ofConflictedCopy name: String) -> String? {
        guard name.utf8.contains(UInt8(ascii: ",")) else { return nil }
        let bytes = Array(name.utf8)
        guard let start = bytes.indices.last(where: { bytes[$0...].starts(with: copyMark.utf8) })
        else { return nil }
        let datePattern = ", 0000-00-00)".utf8
        let shape = bytes.map { isDigit($0) ? UInt8(ascii: "0") : $0 }
        guard
            let date = shape[start...].indices.last(where: {
                shape[$0...].starts(with: datePattern)
            })
        else { return nil }
        var rest = bytes[(date + datePattern.count)...]
        let afterNumber = rest.dropFirst(2).drop(while: isDigit)
        if rest.starts(with: " (".utf8), afterNumber.first == UInt8(ascii: ")") {
            rest = afterNumber.dropFirst()
        }
        let original = String(decoding: bytes[..<start] + rest, as: UTF8.self)
        return try? validated(original)
    }

    private static func isDigit(_ byte: UInt8) -> Bool { 0x30...0x39 ~= byte }
}
