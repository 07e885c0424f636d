/// How much memory this process may use before it is killed. That is the machine's memory, or a
/// lower limit of the process's cgroup or its ancestors.
package struct ProcessMemory: Sendable {
    /// The memory limit. Nil if no limit could be read.
    package let byteCountMax: Int?

    /// Reads the limits from `/proc` and the cgroup files. This call blocks briefly.
    package init() {
        self.init { try? SmallFile.text(at: $0) }
    }

    /// `text` returns the content of the file at a path, or nil if there is no such file.
    package init(reading text: (String) -> String?) {
        var bounds: [Int] = []
        // The line of /proc/meminfo looks like "MemTotal: 24684096 kB".
        let total = text("/proc/meminfo")?.split(separator: "\n")
            .first { $0.hasPrefix("MemTotal:") }?.split(separator: " ").dropFirst().first
        if let total, let count = Int(total) { bounds.append(count << 10) }
        // A line of /proc/self/cgroup is "0::/path" in cgroup v2, and "4:cpu,memory:/path" in
        // cgroup v1.
        for line in text("/proc/self/cgroup")?.split(separator: "\n") ?? [] {
            let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
            guard parts.count == 3 else { continue }
            if parts[0] == "0", parts[1].isEmpty {
                bounds += Self.bounds("/sys/fs/cgroup", parts[2], "memory.max", text)
            } else if parts[1].split(separator: ",").contains("memory") {
                bounds += Self.bounds(
                    "/sys/fs/cgroup/memory", parts[2], "memory.limit_in_bytes", text)
            }
        }
        byteCountMax = bounds.min()
    }

    /// The memory limits of a cgroup and its ancestors. Inside a container, the cgroup's path may
    /// be the host's. Then only the root of that path exists, and it is the container's own cgroup.
    private static func bounds(
        _ root: String, _ path: Substring, _ file: String, _ text: (String) -> String?
    ) -> [Int] {
        let names = path.split(separator: "/")
        return (0...names.count).compactMap { depth in
            let group = ([root] + names.prefix(depth).map(String.init)).joined(separator: "/")
            // In cgroup v2, "max" means no limit. cgroup v1 uses a huge number instead.
            return text("\(group)/\(file)").flatMap { text in
                text.split(separator: "\n").first.flatMap { Int($0) }
            }
        }
    }
}
