internal import CommandLine
internal import Gateway
internal import HTTP
internal import Identity

extension GatewaySettings {
    init(_ settings: Settings, certificate: Certificate?) {
        self.init(listen: settings[ServerConfigKeys.clientListen])
        s3Listen = settings[ServerConfigKeys.s3Listen] ?? []
        http.connectionCountMax = settings[ServerConfigKeys.connectionsMax]
        http.idleTimeout = settings[ServerConfigKeys.idleTimeout]
        http.certificate = certificate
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
}
