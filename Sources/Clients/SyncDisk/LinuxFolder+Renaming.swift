internal import CLinuxFiles
internal import Descriptors
internal import Glibc
internal import Reconcile
package import Sync

extension LinuxFolder {
    package func rename(_ path: FolderPath, to target: FolderPath) throws(FolderError) {
        let (from, to) = (try root.entry(path), try root.entry(target))
        do {
            if try !rename(from, to, flags: rename_no_replace) {
                try renameInSteps(from, to, isTargetPrivate: target.parent == .privateFolder)
            }
        } catch {
            throw error.asNameError
        }
    }

    package func exchange(_ first: FolderPath, _ second: FolderPath) throws(FolderError) {
        guard try rename(root.entry(first), root.entry(second), flags: rename_exchange) else {
            throw FolderError(.unsupported, "The file system can't exchange two items")
        }
    }

    /// Returns false if the kernel or the file system doesn't support the flags.
    private func rename(
        _ from: FolderRoot.Entry, _ to: FolderRoot.Entry, flags: Int
    ) throws(FolderError) -> Bool {
        guard options.usesNewSystemCalls else { return false }
        do {
            try from.folder.call { source in
                to.folder.use { unsafe rename_at(source, from.name, $0, to.name, Int32(flags)) }
            }
            return true
        } catch {
            guard error.kind == .unsupported || error == FolderError(code: EINVAL) else {
                throw error
            }
            return false
        }
    }

    // MARK: Without `RENAME_NOREPLACE`

    /// Takes the new name with a call that fails if the name exists, and then gives up the old one.
    private func renameInSteps(
        _ from: FolderRoot.Entry, _ to: FolderRoot.Entry, isTargetPrivate: Bool
    ) throws(FolderError) {
        if try from.status().kind == .folder { return try renameFolder(from, to) }
        // No other program creates names in the engine's own folder.
        guard !isTargetPrivate, try link(from, to) else { return try renameIfFree(from, to) }
        options.afterRenameStep?()
        do { try removeOldName(from, of: to) } catch {
            guard error.kind != .notFound else { return }
            _ = to.folder.use { unsafe unlinkat($0, to.name, 0) }
            throw error
        }
    }

    private func renameFolder(_ from: FolderRoot.Entry, _ to: FolderRoot.Entry) throws(FolderError)
    {
        try to.folder.call { unsafe mkdirat($0, to.name, 0o700) }
        // A folder replaces only an empty folder.
        do { try replace(to, with: from) } catch {
            _ = to.folder.use { unsafe unlinkat($0, to.name, AT_REMOVEDIR) }
            throw error.kind == .notEmpty ? FolderError(code: EEXIST) : error
        }
    }

    /// A program may save another file under the old name at any moment. So the name isn't
    /// unlinked: its file moves to where the engine looks for displaced files, and is examined there.
    private func removeOldName(_ old: FolderRoot.Entry, of new: FolderRoot.Entry)
        throws(FolderError)
    {
        let identity = try new.status().identity
        guard try old.status().identity == identity else { return }
        options.afterRenameStep?()
        let aside = try root.entry(.displacedFile(token: .random(in: 0...UInt64.max)))
        guard try old.folder.status(of: [0]).identity != aside.folder.status(of: [0]).identity
        else {
            try old.folder.call { unsafe unlinkat($0, old.name, 0) }
            return
        }
        try replace(aside, with: old)
        if (try? aside.status())?.identity == identity || (try? link(aside, old)) == true {
            _ = aside.folder.use { unsafe unlinkat($0, aside.name, 0) }
        }
    }

    /// Returns false if the file system has no hard links, or allows none to this file.
    private func link(_ from: FolderRoot.Entry, _ to: FolderRoot.Entry) throws(FolderError) -> Bool
    {
        guard options.usesHardLinks else { return false }
        do {
            try from.folder.call { source in
                to.folder.use { unsafe linkat(source, from.name, $0, to.name, 0) }
            }
            return true
        } catch {
            guard
                error.kind == .unsupported
                    || [EPERM, EMLINK].map(FolderError.init(code:)).contains(error)
            else { throw error }
            return false
        }
    }

    /// This replaces a file that takes the new name between the two calls.
    private func renameIfFree(_ from: FolderRoot.Entry, _ to: FolderRoot.Entry) throws(FolderError)
    {
        do { _ = try to.status() } catch {
            guard error.kind == .notFound else { throw error }
            return try replace(to, with: from)
        }
        throw FolderError(code: EEXIST)
    }

    private func replace(_ to: FolderRoot.Entry, with from: FolderRoot.Entry) throws(FolderError) {
        try from.folder.call { source in
            to.folder.use { unsafe renameat(source, from.name, $0, to.name) }
        }
    }
}
