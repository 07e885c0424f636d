internal import Schema

/// Names of files and folders.
///
/// 1. Names are normalised (form C), so that equal-looking names are equal, whichever client wrote
///    them.
/// 2. A name has 1 to 255 bytes of UTF-8, contains no "/" or NUL, and isn't "." or "..".
/// 3. Case is kept, and names that differ only in case are two names.
enum Names {
    /// The name as it is stored.
    static func checked(_ name: String) throws(Failure) -> String {
        guard !UnicodeFolding.hasTooNewCharacter(name) else {
            throw refusal(.nameTooNew, name: name)
        }
        let normal = UnicodeFolding.normalised(name)
        guard !normal.isEmpty else { throw refusal(.nameEmpty) }
        guard normal.utf8.count <= Limits.nameByteCountMax else {
            throw refusal(
                .nameTooLong, value: UInt64(normal.utf8.count),
                limit: UInt64(Limits.nameByteCountMax))
        }
        guard !normal.utf8.contains(where: { $0 == UInt8(ascii: "/") || $0 == 0 }) else {
            throw refusal(.nameSlash, name: name)
        }
        guard normal != ".", normal != ".." else { throw refusal(.nameReserved, name: name) }
        return normal
    }

    /// Returns a name such as "report (2).txt", truncated to fit the limit.
    static func numbered(_ name: String, _ number: UInt64) -> String {
        marked(name, "(\(number))")
    }

    /// Inserts the text `mark` before the name's last extension. The stem is truncated if the
    /// result is too long.
    static func marked(_ name: String, _ mark: String) -> String {
        let dot = name.utf8.lastIndex(of: UInt8(ascii: "."))
        let hasExtension = dot.map {
            $0 != name.startIndex && name.utf8.distance(from: $0, to: name.endIndex) <= 32
        }
        let split = hasExtension == true ? dot ?? name.endIndex : name.endIndex
        let tail = " \(mark)" + name[split...]
        var stem = name[..<split].unicodeScalars
        while stem.reduce(0, { $0 + UTF8.width($1) }) + tail.utf8.count > Limits.nameByteCountMax {
            stem.removeLast()
        }
        // After truncation, the stem's last character may combine with the inserted text, so
        // normalise again.
        return UnicodeFolding.normalised(String(stem) + tail)
    }
}
