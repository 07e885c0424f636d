internal import Glibc

/// The environment of a run: this machine's own network and disks, or namespaces that vanish
/// however the run ends.
package enum ChaosEnvironment {
    /// The run uses loopback, where nodes can't be partitioned. `reason` says why network
    /// namespaces aren't used.
    case plain(reason: String)
    /// The run uses the network that `cluster/lab within` has created. `network` is the prefix of
    /// its addresses.
    case lab(network: String)
    /// The run uses a private mount namespace.
    case mounts
    case skipped(reason: String)

    private static let variable = "CAIRN_CHAOS_STAGE"

    /// Restarts the program in the required Linux namespaces, unless it is there already. `lab` is
    /// the number of nodes that get their own network namespace. If this machine can't create
    /// these, the run uses loopback, or is skipped if it `requiresLab`.
    @MainActor package static func enter(
        lab nodeCount: Int?, requiresLab: Bool, mounts: Bool, words: [String]
    ) async throws -> ChaosEnvironment {
        if unsafe getenv(variable) != nil {
            guard nodeCount != nil, let network = unsafe getenv("LAB_NETWORK") else {
                return .mounts
            }
            return .lab(network: unsafe String(cString: network))
        }
        guard nodeCount != nil || mounts else { return .plain(reason: "on loopback") }
        var command = ["unshare", "--mount"]
        if let nodeCount {
            let check = try await ExternalCommand(
                ["cluster/lab", "check"], outputFile: "/tmp/cairn-chaos-\(getpid())")
            guard check.code == 0 else {
                let reason = String(check.output.prefix { $0 != "\n" })
                return requiresLab ? .skipped(reason: reason) : .plain(reason: reason)
            }
            command = ["cluster/lab", "within", "\(nodeCount)"]
        } else if geteuid() != 0 {
            return .skipped(reason: "mounting needs root")
        }
        unsafe setenv(variable, "1", 1)
        guard let program = ExternalCommand.ownProgram else {
            return .skipped(reason: "/proc is not mounted")
        }
        var arguments = unsafe (command + [program] + words).map { unsafe strdup($0) } + [nil]
        _ = unsafe execvp(command[0], &arguments)
        return .skipped(reason: "cannot start \(command[0])")
    }
}
