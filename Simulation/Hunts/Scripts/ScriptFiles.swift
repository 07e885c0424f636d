// FoundationEssentials is enough to read a text file and list a folder. Foundation would add ICU to
// the tools that read scripts.
internal import FoundationEssentials

extension Script {
    /// Returns the path itself if it is a file, or else every `.txt` file in the folder and its
    /// subfolders.
    package static func files(at path: String) throws(TextFileError) -> [String] {
        try TextFile.paths(at: path, endings: [".txt"])
    }
}

/// Finds, reads and writes the text files that are passed to a tool.
package enum TextFile {
    /// Returns the path itself if it is a file, or else every file in the folder and its subfolders
    /// whose name has one of the endings, sorted by path.
    package static func paths(
        at path: String, endings: [String]
    ) throws(TextFileError) -> [String] {
        var isFolder = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) else {
            throw .missing(path)
        }
        guard isFolder else { return [path] }
        let names: [String]
        do {
            names = try FileManager.default.subpathsOfDirectory(atPath: path)
        } catch {
            throw .unreadable(path)
        }
        let files = names.filter { name in endings.contains { name.hasSuffix($0) } }.sorted()
        guard !files.isEmpty else { throw .nothingThere(path, endings: endings) }
        return files.map { path.hasSuffix("/") ? path + $0 : path + "/" + $0 }
    }

    package static func text(of path: String) throws(TextFileError) -> String {
        do {
            return try String(contentsOfFile: path, encoding: .utf8)
        } catch {
            throw .unreadable(path)
        }
    }

    package static func write(_ text: String, to path: String) throws(TextFileError) {
        do {
            try text.write(toFile: path, atomically: true, encoding: .utf8)
        } catch {
            throw .unwritable(path)
        }
    }
}

package enum TextFileError: Error, Equatable, CustomStringConvertible {
    case missing(String)
    case nothingThere(String, endings: [String])
    case unreadable(String)
    case unwritable(String)

    package var description: String {
        switch self {
        case .missing(let path): "\(path): no such file or folder"
        case .nothingThere(let path, let endings):
            "\(path): nothing to read in this folder "
                + "(files named \(endings.map { "*" + $0 }.joined(separator: " or ")))"
        case .unwritable(let path): "\(path): can't be written; check the file's permissions"
        case .unreadable(let path):
            "\(path): can't be read; it must exist, and be UTF-8 text that you may read"
        }
    }
}
