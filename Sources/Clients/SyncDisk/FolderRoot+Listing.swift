internal import Descriptors
internal import CLinuxFiles
internal import Glibc
internal import Sync

extension FolderRoot {
    /// Lists a folder. A listing can miss an item that is renamed meanwhile, so it is repeated if
    /// the folder has changed. A folder that never rests gets its third listing.
    func list(_ path: FolderPath) throws(FolderError) -> FolderListing {
        let (folder, device) = try openFolder(path, isReadable: true)
        var before: LocalStatus = try folder.status()
        var entries: [FolderListing.Entry] = []
        for _ in 0..<3 {
            entries.removeAll(keepingCapacity: true)
            let isComplete = try readEntries(of: folder, on: device, into: &entries)
            let after: LocalStatus = try folder.status()
            if isComplete, after == before {
                return FolderListing(identity: after.identity, entries: entries)
            }
            before = after
            try folder.call { lseek($0, 0, SEEK_SET) }
        }
        var seen: Set<[UInt8]> = []
        entries.removeAll { !seen.insert($0.name).inserted }
        return FolderListing(identity: before.identity, entries: entries)
    }

    /// Returns false if an entry vanished before its status was read. Each entry costs one system
    /// call and one allocation.
    private func readEntries(
        of folder: Descriptor, on device: UInt64, into entries: inout [FolderListing.Entry]
    ) throws(FolderError) -> Bool {
        let capacity = 64 << 10
        let buffer = UnsafeMutableRawPointer.allocate(byteCount: capacity, alignment: 8)
        defer { unsafe buffer.deallocate() }
        var isComplete = true
        var status = statx()
        while true {
            let count = try folder.call { unsafe read_entries($0, buffer, capacity) }
            if count == 0 { return isComplete }
            var offset = 0
            while offset < count {
                // A `linux_dirent64` has its own length at byte 16, and its name at byte 19.
                let text = unsafe (buffer + offset + 19).assumingMemoryBound(to: CChar.self)
                offset += Int(unsafe buffer.load(fromByteOffset: offset + 16, as: UInt16.self))
                if unsafe strcmp(text, ".") == 0 || strcmp(text, "..") == 0 { continue }
                let name = unsafe [UInt8](UnsafeRawBufferPointer(start: text, count: strlen(text)))
                if folder.use({ unsafe status_at($0, text, &status) }) == 0 {
                    entries.append((name, .success(LocalStatus(status, on: device))))
                } else if errno == ENOENT {
                    isComplete = false
                } else {
                    entries.append((name, .failure(FolderError(code: errno))))
                }
            }
        }
    }
}
