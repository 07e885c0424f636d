internal import Admin
internal import Assembly
internal import Coding
internal import CommandLine
internal import Glibc
internal import Node
internal import Telemetry
internal import World

/// Creates a single-node cluster when `cairn server` finds an empty folder, and shows the user how
/// to log in.
struct FirstStartBootstrap {
    private let settings: Settings
    private let folder: DataFolder

    /// Returns nil if the settings forbid a new cluster, or describe a member of an existing one.
    init?(_ settings: Settings, _ folder: DataFolder) {
        guard settings[ServerConfigKeys.autoInit], settings[ServerConfigKeys.join] == nil,
            settings[ServerConfigKeys.peers].isEmpty,
            Set(settings[ServerConfigKeys.roles]) == Set(Role.allCases)
        else { return nil }
        self.settings = settings
        self.folder = folder
    }

    /// Creates the cluster and then restarts the process, because the temporary node that creates
    /// it keeps its threads and its database lock. Returns only if the data folder already belongs
    /// to a node.
    func createClusterIfNeeded() async throws {
        guard try !folder.isNodes else { return }
        var founding = ClusterBootstrap(
            nodeName: settings[ServerConfigKeys.name] ?? "node-1", addresses: LocalNodes.addresses)
        founding.versions = ServerConfigKeys.versions(settings)
        founding.wantsSetupLink = true
        let cluster = try await founding.found(in: folder).cluster
        Terminal.put("Created cluster \(cluster.hex) in \(folder.path).\n")
        try restartProcess()
    }

    private func restartProcess() throws {
        // Resolve `/proc/self/exe` first, or the restarted process would be named "exe".
        if let program = unsafe realpath("/proc/self/exe", nil) {
            unsafe execv(program, Swift.CommandLine.unsafeArgv)
        }
        throw RestartFailed(reason: unsafe String(cString: strerror(errno)))
    }

    private struct RestartFailed: Error, CustomStringConvertible {
        let reason: String
        var description: String {
            "the cluster was created, but the server could not start (\(reason)); run the same "
                + "command again"
        }
    }

    /// Prints a new setup link once the node is ready, unless the first password is already set.
    /// The link is a secret, so it goes to standard output and never into the log.
    func printSetupLink(of node: NodeServer, listeningAt endpoint: Endpoint, logger: Logger) async {
        do {
            guard let setup = try SetupLink(folder, node) else { return }
            while true {
                while node.running.readiness.obstacle != nil {
                    try await Task.sleep(for: .milliseconds(100))
                }
                do {
                    let url = try await LocalControlClient(node.running.replicas).publicURL
                    guard let link = try await setup.activate() else { return }
                    return Terminal.put(
                        try instructions(for: link, at: url ?? self.url(of: endpoint)))
                } catch {
                    logger.warning("setup link not created", ["reason": .text("\(error)")])
                    try await Task.sleep(for: .seconds(5))
                }
            }
        } catch is CancellationError {
        } catch {
            logger.error("setup link not created", ["reason": .text("\(error)")])
        }
    }

    private func url(of endpoint: Endpoint) -> String {
        var address = endpoint.reachableLocally
        if !endpoint.isLoopback, let host = settings[ServerConfigKeys.advertise] {
            address = Endpoint(host: host, port: endpoint.port)
        }
        return "\(settings[ServerConfigKeys.clientPlain] ? "http" : "https")://\(address)"
    }

    private func instructions(for link: LoginLink, at url: String) throws -> String {
        var login = "cairn login \(url) --user \(ClusterBootstrap.administrator)"
        var certificate = ""
        if ServerConfigKeys.usesClusterCertificate(settings) {
            let fingerprint = try folder.readFingerprint()
            login += " --fingerprint \(fingerprint)"
            certificate = """
                Your browser will warn about the certificate, because the cluster has its own
                certificate authority (CA). The SHA-256 fingerprint of the CA is:

                    \(fingerprint)


                """
        }
        return """

            Cairn is ready. Open this link to set the password of the user "\(ClusterBootstrap.administrator)":

                \(link.address(at: url))

            The link works once, within 7 days. Until it is used, a restart prints a new one.

            \(certificate)Then log in from a shell (or skip the browser with `cairn login LINK`):

                \(login)

            Admin commands on this machine need only the data folder:

                cairn admin status --data \(folder.path)


            """
    }
}

extension Endpoint {
    /// The address at which this machine reaches a listener, which may listen on all interfaces.
    var reachableLocally: Endpoint {
        Endpoint(host: ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host, port: port)
    }
}
