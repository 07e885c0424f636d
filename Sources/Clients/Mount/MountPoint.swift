internal import CFUSE
internal import CLinux
internal import Glibc
internal import MountStore
internal import Platform
internal import SyncClient

/// The local folder on which the drive is mounted.
struct MountPoint: Sendable {
    let path: String

    /// The program that mounts and unmounts for users other than root.
    private static var helper: String? {
        let searchPath = unsafe getenv("PATH").map { unsafe String(cString: $0) } ?? ""
        return (["/usr/bin", "/bin"] + searchPath.split(separator: ":"))
            .map { "\($0)/fusermount3" }.first { unsafe access($0, X_OK) == 0 }
    }

    /// Explains what this system lacks for a mount, if anything.
    private static func checkSystem() throws {
        guard unsafe access("/dev/fuse", F_OK) == 0 else {
            throw SyncClientError(
                "/dev/fuse is missing; run `sudo modprobe fuse`, or start the container with "
                    + "`--device /dev/fuse`, or use `cairn sync` instead")
        }
        guard unsafe access("/dev/fuse", R_OK | W_OK) == 0 else {
            throw SyncClientError(
                "you may not open /dev/fuse; ask an administrator to run `chmod 666 /dev/fuse`")
        }
        guard geteuid() == 0 || helper != nil else {
            throw SyncClientError("fusermount3 is missing; install the package fuse3")
        }
    }

    /// Removes the mount that a killed process has left, and creates the folder if it is missing.
    func prepare() throws {
        try Self.checkSystem()
        // The kernel may answer `stat` from its cache, but always passes `statvfs` on.
        var status = statvfs()
        if unsafe statvfs(path, &status) != 0, [ENOTCONN, ECONNABORTED].contains(errno) {
            try unmount()
        }
        guard unsafe mkdir(path, 0o777) == 0 || errno == EEXIST else {
            throw SyncClientError("cannot create \"\(path)\": \(Errno(errno))")
        }
        guard (try? KeepCommand.send(nil, to: path)) == nil else {
            throw SyncClientError(
                "\"\(path)\" is already mounted; to unmount it, run `fusermount3 -u` on it")
        }
        try checkEmpty()
    }

    /// A mount would hide the files in the folder.
    func checkEmpty() throws {
        guard let stream = unsafe opendir(path) else {
            throw SyncClientError("cannot mount on \"\(path)\": \(Errno(errno))")
        }
        defer { unsafe closedir(stream) }
        // Every folder has the entries "." and "..".
        guard (0..<3).contains(where: { _ in unsafe readdir(stream) == nil }) else {
            throw SyncClientError(
                "\"\(path)\" is not empty, and a mount would hide its files; choose an empty folder"
            )
        }
    }

    /// Detaches the mount at once, even if programs still use it.
    func unmount() throws {
        if unsafe umount2(path, Int32(MNT_DETACH)) == 0 || errno == EINVAL { return }
        let command = [Self.helper ?? "fusermount3", "-u", "-z", "--", path]
        guard HelperProcess.run(command, within: .seconds(10)) == 0 else {
            throw SyncClientError("cannot unmount \"\(path)\"; run `fusermount3 -u -z` on it")
        }
    }
}
