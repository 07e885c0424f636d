internal import World

/// Ends the name of a file that is going to replace another one.
let draftSuffix = ".rewriting"

func parentFolder(of path: String) -> String {
    path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
}

extension FileSystem {
    /// Replaces a file atomically and durably. `write` must create and sync the file at `draft`.
    func replace(
        _ path: String, write: (_ draft: String) throws(FileError) -> Void
    ) throws(FileError) {
        let draft = path + draftSuffix
        do { try remove(draft) } catch {
            guard error.kind == .notFound else { throw error }
        }
        do {
            try write(draft)
            try rename(draft, to: path)
        } catch {
            // Gives the space back. If that fails too, the next attempt removes the draft.
            try? remove(draft)
            throw error
        }
        try syncFolder(parentFolder(of: path))
    }
}
