internal import CommandLine
internal import Gateway
internal import HTTP
internal import Identity
internal import Node
internal import Platform
internal import World

extension GatewaySettings {
    init(_ settings: Settings, _ folder: DataFolder) throws {
        self.init(listen: settings[ServerConfigKeys.clientListen])
        s3Listen = settings[ServerConfigKeys.s3Listen] ?? []
        http.connectionCountMax = settings[ServerConfigKeys.connectionsMax]
        http.byteCountHeaderMax = settings[ServerConfigKeys.requestHeaderMax]
        http.byteCountBodyMax = settings[ServerConfigKeys.requestBodyMax]
        http.idleTimeout = settings[ServerConfigKeys.idleTimeout]
        http.byteRateMin = settings[ServerConfigKeys.uploadRateMin]
        http.certificate = try Self.certificate(settings, folder)
        http.hasPublicCertificate =
            http.certificate != nil && settings[ServerConfigKeys.clientCertificate] != nil
            && settings[ServerConfigKeys.clientKey] != nil
        admission.memory = settings[ServerConfigKeys.transferMemory]
        admission.memoryPerClient = settings[ServerConfigKeys.clientMemoryMax]
        admission.requestsPerClient = settings[ServerConfigKeys.clientRequestsMax]
        admission.watchersPerClient = settings[ServerConfigKeys.clientWatchersMax]
        metricsListen = settings[ServerConfigKeys.metricsListen]
        logsAccess = settings[ServerConfigKeys.accessLog]
        webFolder = settings[ServerConfigKeys.web]
        clamdSocket = settings[ServerConfigKeys.clamd]
    }

    /// The gateway's TLS certificate, or nil if it serves plain HTTP.
    static func certificate(
        _ settings: Settings, _ folder: DataFolder
    ) throws -> Certificate? {
        guard !settings[ServerConfigKeys.clientPlain] else { return nil }
        if let chain = settings[ServerConfigKeys.clientCertificate],
            let key = settings[ServerConfigKeys.clientKey]
        {
            return try Certificate(
                pemChain: Array(SmallFile.text(at: chain).utf8),
                pemKey: Array(SmallFile.text(at: key).utf8))
        }
        let publicHost = settings[ServerConfigKeys.publicURL].flatMap { WebOrigin($0)?.hostName }
        let hosts =
            (settings[ServerConfigKeys.clientListen] + (settings[ServerConfigKeys.s3Listen] ?? []))
            .map(\.host)
            + [settings[ServerConfigKeys.advertise], publicHost].compactMap(\.self)
        guard let own = try folder.makeClientCertificate(for: hosts) else { throw NoCertificate() }
        return try Certificate(pemChain: Array(own.chain.utf8), pemKey: Array(own.key.utf8))
    }

    private struct NoCertificate: Error, CustomStringConvertible {
        let description =
            "this node can't sign a certificate for HTTPS, because it has no metadata role; give it "
            + "one with --client-tls-certificate and --client-tls-key, or set --client-plain behind "
            + "a proxy"
    }
}
