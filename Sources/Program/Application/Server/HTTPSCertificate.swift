internal import Assembly
internal import CommandLine
internal import Gateway
internal import HTTP
internal import Node
internal import Platform
internal import Supervisor
internal import Telemetry
internal import World

/// Keeps the certificate of a node's HTTPS current. One from the cluster's CA is renewed when it is
/// due, and the operator's is read again when its files change. An unusable one replaces nothing.
actor HTTPSCertificate {
    private typealias PEM = (chain: String, key: String)

    private let settings: Settings
    private let folder: DataFolder
    private let logger: Logger
    private var pem: PEM
    private var state: ServedCertificate
    nonisolated let first: Certificate

    private static let checkInterval = Duration.seconds(10)

    /// Returns nil if the node serves plain HTTP.
    init?(_ settings: Settings, _ folder: DataFolder, logger: Logger) throws {
        guard !settings[ServerConfigKeys.clientPlain] else { return nil }
        (self.settings, self.folder, self.logger) = (settings, folder, logger)
        let own = try Self.readFiles(settings)
        let pem = try own ?? Self.sign(settings, folder, at: SystemClock.shared.wallTime())
        self.pem = pem
        first = try Certificate(pemChain: Array(pem.chain.utf8), pemKey: Array(pem.key.utf8))
        state = try ServedCertificate(chain: pem.chain, isOperators: own != nil)
    }

    /// Runs until it is cancelled.
    func watch(_ service: HTTPService, of node: NodeServer) async {
        await node.running.supervisor.run(
            "reloading the HTTPS certificate", every: Self.checkInterval
        ) {
            if let failure = await refresh(service, of: node, isForced: false) { throw failure }
        }
    }

    /// Returns the failure, which it has reported.
    @discardableResult
    func refresh(_ service: HTTPService, of node: NodeServer, isForced: Bool) async -> (any Error)?
    {
        defer { node.report(state) }
        do {
            let isDue = isForced || state.isDue(at: node.date)
            let next =
                try Self.readFiles(settings)
                ?? (isDue ? Self.sign(settings, folder, at: node.date) : pem)
            guard isForced || next != pem else {
                state.failure = nil
                return nil
            }
            let certificate = try Certificate(
                pemChain: Array(next.chain.utf8), pemKey: Array(next.key.utf8))
            state = try ServedCertificate(chain: next.chain, isOperators: state.isOperators)
            pem = next
            await service.replace(certificate: certificate)
            logger.info("certificate reloaded")
            return nil
        } catch {
            guard isForced || state.failure != "\(error)" else { return error }
            state.failure = "\(error)"
            logger.error("certificate not reloaded", ["reason": .text("\(error)")])
            return error
        }
    }

    private static func readFiles(_ settings: Settings) throws -> PEM? {
        guard let chain = settings[ServerConfigKeys.clientCertificate],
            let key = settings[ServerConfigKeys.clientKey]
        else { return nil }
        return try (SmallFile.text(at: chain), SmallFile.text(at: key))
    }

    private static func sign(_ settings: Settings, _ folder: DataFolder, at date: WallTime) throws
        -> PEM
    {
        let publicHost = settings[ServerConfigKeys.publicURL].flatMap { WebOrigin($0)?.hostName }
        let hosts =
            (settings[ServerConfigKeys.clientListen] + (settings[ServerConfigKeys.s3Listen] ?? []))
            .map(\.host)
            + [settings[ServerConfigKeys.advertise], publicHost].compactMap(\.self)
        guard let own = try folder.makeClientCertificate(for: hosts, at: date) else {
            throw NoCertificate()
        }
        return own
    }

    private struct NoCertificate: Error, CustomStringConvertible {
        let description =
            "this node can't sign a certificate for HTTPS, because it has no metadata role; give it "
            + "one with --client-tls-certificate and --client-tls-key, or set --client-plain behind "
            + "a proxy"
    }
}
