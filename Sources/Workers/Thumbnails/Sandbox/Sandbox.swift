internal import CSandbox
internal import Glibc
internal import Platform

/// A failure of this machine to run a program. It says nothing about the file.
struct SandboxFailure: Error, CustomStringConvertible {
    let description: String

    init(description: String) { self.description = description }

    /// Describes the failure of the last system call.
    init(_ action: String, code: Int32 = errno) {
        description = "can't \(action): \(unsafe String(cString: strerror(code)))"
    }
}

/// The ways to confine a program that reads an untrusted file, in the order of preference.
///
/// 1. The program can read the system's libraries and one input file. It can write one output file,
///    and perhaps a temporary folder. Links in its working folder lead to the two files.
/// 2. `SystemCallFilter` keeps it from the network and from other processes.
/// 3. Its memory, processor time, file size and number of processes are limited.
enum Sandbox: CaseIterable {
    case bubblewrap
    /// `--disable-userns` needs a writable `/proc/sys`, which a hardened systemd unit doesn't have.
    /// The filter refuses new namespaces anyway.
    case bubblewrapWithFilterOnly
    /// Containers usually forbid the namespaces that bubblewrap needs. Landlock needs none, but it
    /// doesn't hide which files exist, and doesn't limit the size of the temporary folder.
    case landlock

    static let processCountMax = 256
    private static let readablePaths = [
        "/usr", "/etc/fonts", "/etc/alternatives", "/var/cache/fontconfig",
    ]
    /// libvips turns off its loaders that aren't fuzzed, such as those for SVG, PDF and ImageMagick.
    /// By default it would start several threads for each core.
    private static let variables = ["VIPS_BLOCK_UNTRUSTED=1", "VIPS_CONCURRENCY=4"]

    /// Returns the exit code, which is 128 plus the signal's number after a signal. Returns nil if
    /// the program took too long. Background work has the lowest priority and more time, and it
    /// ends when its task is cancelled.
    func run(
        _ tool: SandboxedTool, from input: WorkFile, to output: WorkFile, in workFolder: WorkFolder,
        isBackground: Bool
    ) throws -> Int32? {
        let filter = SystemCallFilter.program
        guard !filter.isEmpty else {
            throw SandboxFailure(description: "libseccomp can't build a filter; restart the node")
        }
        let null = try WorkFile(unsafe open("/dev/null", O_WRONLY | O_CLOEXEC))
        var files = [try input.reader(), null, null, null, output]
        var (words, variables) = (Self.limits(of: tool, isBackground), Self.variables)
        var (folder, ruleset) = ("/", nil as WorkFile?)
        defer { if folder != "/" { WorkFolder.remove(folder) } }
        if self == .landlock {
            folder = try workFolder.makeFolder(holdsContent: tool.hasTemporaryFolder)
            ruleset = try Self.prepareLandlock(for: tool, input, output, in: folder)
            variables.append("TMPDIR=\(folder)/tmp")
        } else {
            files[3] = try .inMemory()
            try files[3].write(RawSpan(_elements: filter.span), at: 0)
            words = bubblewrapCommand(for: tool) + words
            variables.append("TMPDIR=/tmp")
        }

        var arguments = unsafe (words + tool.words).map { unsafe strdup($0) } + [nil]
        defer { unsafe arguments.forEach { unsafe free($0) } }
        var environment = unsafe (variables + tool.variables).map { unsafe strdup($0) } + [nil]
        defer { unsafe environment.forEach { unsafe free($0) } }
        let process = unsafe start_confined(
            &arguments, &environment, folder, files.map(\.descriptor), ruleset?.descriptor ?? -1,
            filter, filter.count)
        guard process > 0 else { throw SandboxFailure("start \(tool.words[0])") }
        withExtendedLifetime((files, ruleset)) {}
        let seconds = isBackground ? 5 * tool.processorSeconds : tool.processorSeconds + 10
        let status = HelperProcess.wait(
            for: process, within: .seconds(seconds), isCancellable: isBackground)
        // The filter keeps the program's children from leaving its process group.
        kill(-process, SIGKILL)
        if ruleset != nil, tool.hasTemporaryFolder, status != 0 {
            try WorkFolder.checkSpace(in: folder)
        }
        return status
    }

    private static func limits(of tool: SandboxedTool, _ isBackground: Bool) -> [String] {
        [
            "/usr/bin/nice", "-n", isBackground ? "19" : "10", "/usr/bin/prlimit",
            "--as=4000000000", "--core=0", "--nproc=\(processLimit)",
            "--cpu=\(tool.processorSeconds):\(tool.processorSeconds + 1)",
            "--fsize=\(tool.outputByteCountMax)",
        ]
    }

    /// The kernel may count all threads of the user, also in other containers. So the limit comes
    /// on top of the machine's threads, which `/proc/loadavg` has after a slash.
    static var processLimit: Int {
        let load = ((try? SmallFile.text(at: "/proc/loadavg")) ?? "").drop { $0 != "/" }
        let count = Int(load.dropFirst().prefix { $0 != " " }) ?? 4_096
        let limits = ((try? SmallFile.text(at: "/proc/self/limits")) ?? "").split(separator: "\n")
        let own = limits.first { $0.hasPrefix("Max processes") }?.split(separator: " ")[2]
        return min(count + processCountMax, own.flatMap { Int($0) } ?? .max)
    }

    /// The sandbox has no `/proc`: the kernel refuses that mount under a hardened systemd unit. It
    /// only sees the descriptors of its first process, which `--sync-fd` makes keep the output.
    private func bubblewrapCommand(for tool: SandboxedTool) -> [String] {
        let system = [
            "/usr/bin/bwrap", "--unshare-all", "--die-with-parent", "--cap-drop", "ALL",
            "--seccomp", "3", "--sync-fd", "4", "--symlink", "usr/lib", "/lib", "--symlink",
            "usr/lib64", "/lib64", "--dev", "/dev", "--remount-ro", "/dev",
        ]
        let namespaces = self == .bubblewrap ? ["--unshare-user", "--disable-userns"] : []
        let temporary =
            tool.hasTemporaryFolder ? ["--size", "\(256 << 20)", "--tmpfs", "/tmp"] : []
        let readable = (Self.readablePaths + tool.readablePaths).flatMap {
            ["--ro-bind-try", $0, $0]
        }
        let work = [
            "--ro-bind", "/proc/self/fd", "/fd", "--symlink", "/fd/0", "/job/input", "--symlink",
            "/fd/4", "/job/\(tool.output)", "--remount-ro", "/", "--chdir", "/job",
        ]
        return [system, namespaces, temporary, readable, work].flatMap(\.self)
    }

    /// Fills the working folder, and returns the ruleset.
    private static func prepareLandlock(
        for tool: SandboxedTool, _ input: WorkFile, _ output: WorkFile, in folder: String
    ) throws -> WorkFile {
        // These are the `LANDLOCK_ACCESS_FS_` rights. Linux 5.19 added `move`, and 6.2 `truncate`.
        let (execute, write, read, list): (UInt64, UInt64, UInt64, UInt64) = (1, 2, 4, 8)
        let (remove, create, move, truncate): (UInt64, UInt64, UInt64, UInt64) = (
            0x30, 0x180, 0x2000, 0x4000
        )
        let version = landlock_version()
        let known = 0x1FFF | (version >= 2 ? move : 0) | (version >= 3 ? truncate : 0)
        let ruleset = try WorkFile(landlock_make_ruleset(known))
        // A rule that the kernel refuses only allows less. A file in memory needs none.
        func allow(_ file: WorkFile, _ rights: UInt64) {
            _ = landlock_allow(ruleset.descriptor, file.descriptor, rights & known)
        }
        func allow(_ path: String, _ rights: UInt64, inFolder more: UInt64 = 0) {
            guard let file = try? WorkFile(unsafe open(path, O_RDONLY | O_CLOEXEC)) else { return }
            allow(file, rights)
            if more != 0 { allow(file, more) }
        }
        guard unsafe symlink("/proc/self/fd/0", "\(folder)/input") == 0,
            unsafe symlink("/proc/self/fd/4", "\(folder)/\(tool.output)") == 0,
            unsafe mkdir("\(folder)/tmp", 0o700) == 0
        else { throw SandboxFailure("write to \(folder)") }
        for path in readablePaths + tool.readablePaths {
            allow(path, read | execute, inFolder: list)
        }
        allow("/dev/urandom", read)
        allow("/dev/null", read | write)
        allow(input, read)
        allow(output, read | write | truncate)
        if tool.hasTemporaryFolder {
            allow("\(folder)/tmp", read | write | truncate, inFolder: list | create | remove | move)
        }
        return ruleset
    }
}
