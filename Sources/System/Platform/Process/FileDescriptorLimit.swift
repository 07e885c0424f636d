internal import Glibc

/// The limit on this process's file descriptors.
package enum FileDescriptorLimit {
    /// Raises the limit on open files. Shells and container runtimes set it low, and a node exits
    /// if it can't open a file.
    package static func raiseLimit() {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        guard unsafe getrlimit(resource, &limit) == 0 else { return }
        limit.rlim_cur = limit.rlim_max
        _ = unsafe setrlimit(resource, &limit)
    }
}
