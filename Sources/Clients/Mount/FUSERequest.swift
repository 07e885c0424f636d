internal import CFUSE
internal import Glibc
internal import MountStore
internal import World

/// A request of the kernel. It must be answered exactly once.
@safe struct FUSERequest {
    /// The session's data, which libfuse passes to each request.
    final class Context {
        let store: any MountedTree

        init(_ store: any MountedTree) { self.store = store }
    }

    /// How long the kernel may cache names and attributes, in seconds. Remote changes invalidate
    /// them earlier.
    private static let cacheTime = 3600.0
    private static let owner = (user: geteuid(), group: getegid())

    let native: OpaquePointer?

    /// Runs `body`, which sends the answer. If it throws instead, the error is the answer.
    static func handle(
        _ native: OpaquePointer?, _ body: (FUSERequest, any MountedTree) throws -> Void
    ) {
        let store = unsafe Unmanaged<Context>.fromOpaque(fuse_req_userdata(native))
            .takeUnretainedValue().store
        do {
            try body(unsafe FUSERequest(native: native), store)
        } catch {
            unsafe fuse_reply_err(native, Errno(error).code)
        }
    }

    /// Whether the calling program is being killed. Other signals don't interrupt a call, because
    /// programs don't expect EINTR from regular files.
    func isAbandoned() -> Bool {
        guard unsafe fuse_req_interrupted(native) != 0 else { return false }
        let thread = unsafe fuse_req_ctx(native).pointee.pid
        guard let status = unsafe fopen("/proc/\(thread)/status", "re") else { return false }
        defer { unsafe fclose(status) }
        var line = [CChar](repeating: 0, count: 128)
        while unsafe fgets(&line, 128, status) != nil {
            let words = line.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)).split { $0 <= 32 }
            guard words.count == 2, words[0].elementsEqual("SigPnd:".utf8) else { continue }
            // The kernel turns every fatal signal into a pending SIGKILL.
            let signals = UInt64(String(decoding: words[1], as: UTF8.self), radix: 16) ?? 0
            return signals & 1 << (SIGKILL - 1) != 0
        }
        return false
    }

    func succeed() { unsafe fuse_reply_err(native, 0) }

    /// Nil tells the kernel to remember that the name is missing.
    func reply(entry attributes: Attributes?, _ store: any MountedTree) {
        var entry = Self.entry(attributes)
        if unsafe fuse_reply_entry(native, &entry) != 0, let attributes {
            store.forget(attributes.number, count: 1)
        }
    }

    func reply(attributes: Attributes) {
        var status = Self.status(attributes)
        unsafe fuse_reply_attr(native, &status, Self.cacheTime)
    }

    /// Replies with the bytes that `fill` puts into a buffer. It returns their number.
    func reply(capacity: Int, fill: (UnsafeMutableRawBufferPointer) throws -> Int) rethrows {
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: capacity, alignment: 8)
        defer { unsafe buffer.deallocate() }
        let count = try unsafe fill(buffer)
        unsafe fuse_reply_buf(
            native, buffer.baseAddress?.assumingMemoryBound(to: CChar.self), count)
    }

    /// Refuses to give an item to another user or group, because the server doesn't store owners.
    static func checkOwner(_ status: stat, changing fields: Int32) throws {
        guard fields & FUSE_SET_ATTR_UID == 0 || status.st_uid == owner.user,
            fields & FUSE_SET_ATTR_GID == 0 || status.st_gid == owner.group
        else { throw Errno(EPERM) }
    }

    static func entry(_ attributes: Attributes?) -> fuse_entry_param {
        fuse_entry_param(
            ino: attributes?.number ?? 0, generation: 0, attr: attributes.map(status) ?? stat(),
            attr_timeout: cacheTime, entry_timeout: cacheTime)
    }

    static func status(_ attributes: Attributes) -> stat {
        var status = stat()
        status.st_ino = ino_t(attributes.number)
        status.st_mode = attributes.mode
        // One link on a folder tells `find` that the number of subfolders is unknown.
        status.st_nlink = attributes.isLinked ? 1 : 0
        (status.st_uid, status.st_gid) = owner
        status.st_size = attributes.byteCount
        // Programs such as tar take a file without blocks for all zeros, and don't read it.
        status.st_blocks = attributes.byteCount / 512 + (attributes.byteCount % 512 == 0 ? 0 : 1)
        status.st_blksize = 128 << 10
        status.st_mtim = timespec(attributes.modified)
        status.st_atim = status.st_mtim
        status.st_ctim = timespec(attributes.changed)
        return status
    }
}

extension timespec {
    init(_ time: WallTime) {
        let (seconds, rest) = Int(time.nanosecondsSince1970)
            .quotientAndRemainder(dividingBy: 1_000_000_000)
        self.init(
            tv_sec: rest < 0 ? seconds - 1 : seconds,
            tv_nsec: rest < 0 ? rest + 1_000_000_000 : rest)
    }
}

extension WallTime {
    /// Times beyond the years 1678 to 2262 are clamped.
    init(_ time: timespec) {
        let limit = Int.max / 1_000_000_000 - 1
        let seconds = min(max(time.tv_sec, -limit), limit)
        self.init(nanosecondsSince1970: Int64(seconds * 1_000_000_000 + time.tv_nsec))
    }
}
