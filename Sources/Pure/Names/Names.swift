/// Names of files and folders.
///
/// 1. Names are normalised (form C), so that equal-looking names are equal, whichever client wrote
///    them.
/// 2. A name has 1 to 255 bytes of UTF-8, contains no "/" or NUL, and isn't "." or "..".
/// 3. Case is kept, and names that differ only in case are two names.
package enum Names {
    package static let byteCountMax = 255
    /// Names with characters newer than this Unicode version are refused, because programs of
    /// different releases might normalise them differently.
    package static let unicodeVersionMax = (major: 16, minor: 0)

    /// The name as it is stored.
    package static func validated(_ name: String) throws(NameError) -> String {
        guard !hasTooNewCharacter(name) else { throw .tooNew }
        let normal = normalized(name)
        guard !normal.isEmpty else { throw .empty }
        guard normal.utf8.count <= byteCountMax else {
            throw .tooLong(byteCount: normal.utf8.count)
        }
        guard !normal.utf8.contains(where: { $0 == UInt8(ascii: "/") || $0 == 0 }) else {
            throw .slash
        }
        guard normal != ".", normal != ".." else { throw .reserved }
        return normal
    }

    /// Returns a name such as "report (2).txt", truncated to fit the limit.
    package static func numbered(_ name: String, _ number: UInt64) -> String {
        marked(name, "(\(number))")
    }

    /// Inserts the text `mark` before the name's last extension. The stem is truncated if the
    /// result is too long.
    package static func marked(_ name: String, _ mark: String) -> String {
        let dot = name.utf8.lastIndex(of: UInt8(ascii: "."))
        let hasExtension = dot.map {
            $0 != name.startIndex && name.utf8.distance(from: $0, to: name.endIndex) <= 32
        }
        let split = hasExtension == true ? dot ?? name.endIndex : name.endIndex
        let tail = " \(mark)" + name[split...]
        var stem = name[..<split].unicodeScalars
        while stem.reduce(0, { $0 + UTF8.width($1) }) + tail.utf8.count > byteCountMax {
            stem.removeLast()
        }
        // After truncation, the stem's last character may combine with the inserted text, so
        // normalise again.
        return normalized(String(stem) + tail)
    }
}

package enum NameError: Error, Hashable, CustomStringConvertible {
    case empty, slash, reserved, tooNew
    case tooLong(byteCount: Int)

    package var description: String {
        switch self {
        case .empty: "the name is empty"
        case .slash: "the name contains a slash or a NUL character"
        case .reserved: "the names \".\" and \"..\" are reserved"
        case .tooNew:
            "the name has a character that isn't in Unicode \(Names.unicodeVersionMax.major)"
        case .tooLong(let count): "the name has \(count) bytes; the limit is \(Names.byteCountMax)"
        }
    }
}
