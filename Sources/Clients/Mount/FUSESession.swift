internal import CFUSE
internal import Glibc
internal import MountStore
internal import Platform
internal import SyncClient
internal import Synchronization

/// The connection between the kernel and a `MountedTree`. It lasts until the process ends.
///
/// `@unchecked Sendable`: `native` never changes, and libfuse lets several threads use a session.
@safe final class FUSESession: @unchecked Sendable {
    /// A request that waits for the network occupies a thread. Threads start when they are needed.
    private static let threadCountMax: UInt32 = 1024

    private let native: OpaquePointer
    private let mountPoint: MountPoint
    private let store: any MountedTree
    private let requests: EventLoop
    private let notifier: EventLoop
    private let isMounted = Atomic(true)
    private let isNotifying = Atomic(true)

    /// Mounts the store. `onUnmount` is called when the file system is gone, whoever unmounted it.
    init(
        _ store: any MountedTree, at mountPoint: MountPoint,
        onUnmount: @escaping @Sendable () -> Void
    )
        throws
    {
        (self.store, self.mountPoint) = (store, mountPoint)
        requests = try EventLoop(name: "fuse", mayBlock: true)
        notifier = try EventLoop(name: "fuse-notify", mayBlock: true)
        var operations = FUSEOperations.make()
        let options = "default_permissions,noatime,fsname=cairn,subtype=cairn"
        let context = unsafe Unmanaged.passRetained(FUSERequest.Context(store)).toOpaque()
        guard let native = unsafe cairn_fuse_session(options, &operations, context),
            unsafe fuse_session_mount(native, mountPoint.path) == 0
        else {
            throw SyncClientError(
                "cannot mount \"\(mountPoint.path)\"; check that you may write to it, and that "
                    + "this system allows FUSE mounts (a container needs the capability SYS_ADMIN)")
        }
        unsafe self.native = native
        requests.run { [self] in
            let code = unsafe cairn_fuse_serve(self.native, Self.threadCountMax)
            // A connection that was aborted leaves a dead mount, in which files may be open.
            var status = statvfs()
            if code == 0, unsafe statvfs(mountPoint.path, &status) == 0 { store.closeAllFiles() }
            isMounted.store(false, ordering: .relaxed)
            onUnmount()
        }
        notifier.run { [self] in
            while isNotifying.load(ordering: .relaxed) {
                store.takeInvalidations(waitingAtMost: .seconds(1)).forEach(send)
            }
        }
    }

    /// Removes the mount from its folder. Programs with open files are served until the process
    /// ends.
    func unmount() throws {
        if isMounted.load(ordering: .relaxed) { try mountPoint.unmount() }
    }

    /// Must be called before the process ends. An invalidation may wait in the kernel for a request
    /// that only this process can answer, and then neither could ever finish.
    func stopNotifying() {
        isNotifying.store(false, ordering: .relaxed)
        store.invalidations.interrupt()
        notifier.stop()
    }

    /// Errors only mean that the kernel hasn't cached the item.
    private func send(_ invalidation: Invalidation) {
        switch invalidation {
        case .entry(let folder, let name):
            unsafe fuse_lowlevel_notify_inval_entry(native, folder, cString(name), name.count)
        case .attributes(let number): unsafe fuse_lowlevel_notify_inval_inode(native, number, -1, 0)
        case .listing(let number): unsafe fuse_lowlevel_notify_inval_inode(native, number, 0, 0)
        }
    }
}
