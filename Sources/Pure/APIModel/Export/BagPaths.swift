/// Chooses the paths of a bag's files. Users choose the names, and none may break or leave the bag.
///
/// 1. No two paths are equal, even on a file system that ignores case.
/// 2. Characters that validators or archivers interpret become underscores.
/// 3. Names and paths stay within the limits of file systems.
package struct BagPaths {
    private static let folderByteCountMax = 700
    private static let nameByteCountMax = 240

    /// The paths in lower case, each with the last number that was tried for a duplicate.
    private var taken: [String: Int] = [:]

    package init() {}

    package mutating func place(_ name: String, in folder: String) -> String {
        let folder = folder.utf8.count > Self.folderByteCountMax ? "data/deeply-nested" : folder
        let name = Self.safe(name)
        var path = "\(folder)/\(name)"
        let first = path.lowercased()
        while taken[path.lowercased()] != nil {
            let number = taken[first, default: 1] + 1
            taken[first] = number
            path = "\(folder)/(\(number)) \(name)"
        }
        taken[path.lowercased()] = 1
        return path
    }

    private static func safe(_ name: String) -> String {
        var scalars: [Unicode.Scalar] = []
        var byteCount = 0
        for scalar in name.unicodeScalars {
            byteCount += scalar.utf8.count
            guard byteCount <= nameByteCountMax else { break }
            // Validators disagree about percent signs, and some expand variables.
            let isUnsafe =
                "/\\%$\u{2028}\u{2029}".unicodeScalars.contains(scalar)
                || scalar.properties.generalCategory == .control
            scalars.append(isUnsafe ? "_" : scalar)
        }
        if scalars.last?.properties.isWhitespace == true { scalars[scalars.count - 1] = "_" }
        let text = String(String.UnicodeScalarView(scalars))
        let isReserved =
            scalars.allSatisfy { $0 == "." } || text.lowercased().utf8.starts(with: ".cairn-".utf8)
        return isReserved ? "_" + text : text
    }
}
