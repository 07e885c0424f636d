internal import Admin
internal import CommandLine
internal import Gateway
internal import Identity
internal import Replication
internal import World

/// All configuration keys of a node.
enum ServerConfigKeys {
    enum LogLevel: String, CaseIterable, Sendable {
        case debug, info, warning, error
    }

    static let sections = [
        HelpSection("Configuration", [config, check]),
        HelpSection("Node", [data, autoInit, name, clusterSettings, loops, cacheShare]),
        HelpSection("Encryption at rest", InitFlags.key.keys),
        HelpSection("Joining a cluster", [join, token, roles]),
        HelpSection(
            "Addresses",
            [
                clientListen, s3Listen, nodeListen, adminListen, storageListen, metricsListen,
                advertise,
                publicURL, peers,
            ]),
        HelpSection("Node certificates", [certificateLife]),
        HelpSection(
            "HTTPS for clients (PEM files)", [clientCertificate, clientKey, clientPlain]),
        HelpSection(
            "Client limits",
            [
                connectionsMax, idleTimeout, transferMemory, clientMemoryMax, clientRequestsMax,
                clientWatchersMax,
            ]),
        HelpSection("Edge cache", [cacheDisk, cacheSize]),
        HelpSection("Virus scan", [clamd]),
        HelpSection("Web page", [web]),
        HelpSection("Logging", [logLevel, logLevels, accessLog, slowAfter]),
        HelpSection("Tracing", [otlpEndpoint, traceEvery]),
        HelpSection("Testing", [formatVersionMax, unsafeGarbageTime]),
    ]

    static let rules = [
        KeyConstraint.together(clientCertificate, clientKey),
        // A token without `--join` is allowed: an administrator's shell may have exported one.
        KeyConstraint(
            [join, token],
            sentence: "a node that joins needs a token from `cairn admin join-token create`",
            holds: { $0[join] == nil || $0[token] != nil }),
        KeyConstraint(
            [clientListen, nodeListen, adminListen, storageListen],
            sentence: "an address can be listed in only one of them",
            holds: { settings in
                let all =
                    settings[clientListen] + [
                        settings[nodeListen], settings[adminListen], settings[storageListen],
                    ]
                let fixed = all.filter { $0.port != 0 }
                return Set(fixed).count == fixed.count
            }),
        KeyConstraint(
            [clientMemoryMax, transferMemory],
            sentence: "one client's memory must fit into that of all clients",
            holds: { $0[clientMemoryMax] <= $0[transferMemory] }),
        KeyConstraint(
            [nodeListen, adminListen, advertise],
            sentence: "a node that listens on all addresses needs --advertise",
            holds: { settings in
                settings[advertise] != nil
                    || [settings[nodeListen], settings[adminListen]].allSatisfy {
                        $0.host != "0.0.0.0" && $0.host != "::"
                    }
            }),
    ]

    static let config = Key(
        optional: "config", .path, help: "Read options from this JSON file.",
        reach: .outsideFile)
    static let check = Key(
        "check", .boolean, default: false,
        help: "Validate and print the configuration, then exit.", reach: .flag)

    static let data = Key(
        required: "data", .path, help: "The node's data folder.")
    static let autoInit = Key(
        "auto-init", .boolean, default: true,
        help: "Create a new cluster if the data folder is empty, and print its setup link. Turned "
            + "off by --no-auto-init, --join, --peers and --roles.")
    static let clusterSettings = Key(
        "set", .map(of: .string, name: "SETTING"), default: [String: String](),
        help: "Settings of the cluster to apply at each start, such as "
            + "cluster.url=https://cairn.example.org. `cairn admin settings list` lists them.")
    static let loops = Key(
        "loops", .integer(0...1024), default: 0,
        help: "Number of event loop threads; 0 means one per core.")

    static let cacheDisk = Key(
        optional: "cache-disk", .path,
        help: "Folder in which to cache downloads from other zones and from the cold store.")
    static let cacheSize = Key(
        "cache-size", .byteCount((64 << 20)...(1 << 50)), default: 10 << 30,
        help: "Maximum size of the files in --cache-disk.")

    static let cacheShare = Key(
        "cache-share",
        .percentage(Percentage(hundredths: 1)...Percentage(hundredths: 7_500)),
        default: Percentage(hundredths: 2_500),
        help: "Share of memory for the metadata cache, out of the machine's memory or the "
            + "cgroup's limit.")

    static let clientListen = Key(
        "client-listen", .list(of: .endpoint), default: [Endpoint(host: "127.0.0.1", port: 7400)],
        help: "Addresses for the web page and the API (HTTPS).")
    static let s3Listen = Key(
        optional: "s3-listen", .list(of: .endpoint),
        help: "Further addresses that serve only S3 (HTTPS). --client-listen serves S3 as well.")
    static let nodeListen = Key(
        "node-listen", .endpoint, default: Endpoint(host: "127.0.0.1", port: 7401),
        help: "Address for replication between nodes.")
    static let adminListen = Key(
        "admin-listen", .endpoint, default: Endpoint(host: "127.0.0.1", port: 7402),
        help: "Address for admin commands and joining nodes.")
    static let storageListen = Key(
        "storage-listen", .endpoint, default: Endpoint(host: "127.0.0.1", port: 7403),
        help: "Address for file data between nodes.")
    static let metricsListen = Key(
        optional: "metrics-listen", .endpoint,
        help: "Address for /metrics and /health/deep (plain HTTP, no login). Defaults to "
            + "\(GatewaySettings.defaultMetricsListen), if that is free.")
    static let advertise = Key(
        optional: "advertise", .name,
        help: "Host name or IP address at which other machines reach this node. Defaults to "
            + "the listen address.")
    static let publicURL = Key(
        optional: "public-url", .origin,
        help: "URL at which clients reach this node's --client-listen, such as "
            + "https://n3.example.org. They then exchange its chunks with it directly. Needs the "
            + "storage role, but not the gateway role.")

    static let peers = Key(
        "peers", .map(of: .endpoint, name: "NODE"), default: [String: Endpoint](),
        help: "New --node-listen addresses of other nodes, by node number. Needed only if "
            + "most nodes changed their addresses at once.")

    static let join = Key(
        optional: "join", .list(of: .endpoint),
        help: "The --admin-listen addresses of nodes in the cluster to join. Ignored once "
            + "this node has joined.", reach: .outsideFile)
    static let token = Key(
        optional: "token", .string, help: "A join token from `cairn admin join-token create`.",
        reach: .outsideFile, isSecret: true)
    static let name = Key(
        optional: "name", .name,
        help: "Name of a new node: lowercase letters, digits and hyphens.")

    static let roles = Key(
        "roles", .list(of: .choice("ROLE")), default: Role.allCases,
        help: "The node's roles: replicate metadata (metadata), store file data (storage), "
            + "serve clients (gateway). They cannot be changed later. Only metadata nodes get "
            + "the cluster's CA key."
    )

    static let certificateLife = Key(
        "certificate-life", .duration(.seconds(10) ... .seconds(3650 * 86_400)),
        default: .seconds(365 * 86_400),
        help: "Lifetime of the node certificates that this node signs. Nodes renew theirs "
            + "after two thirds of it.")

    static let clientCertificate = Key(
        optional: "client-tls-certificate", .path,
        help: "Certificate chain for HTTPS. Defaults to one signed by the cluster's own CA.")
    static let clientKey = Key(
        optional: "client-tls-key", .path, help: "Private key of that certificate.")

    static let clientPlain = Key(
        "client-plain", .boolean, default: false,
        help: "Serve plain HTTP. Use it only behind an HTTPS proxy, or on localhost.")

    static let connectionsMax = Key(
        "connections-max", .integer(1...1_000_000), default: 16_384,
        help: "Maximum number of open connections. One address gets a quarter of them.")
    static let idleTimeout = Key(
        "idle-timeout", .duration(.seconds(1) ... .seconds(86_400)), default: .seconds(75),
        help: "Close connections that are idle for this long.")
    static let transferMemory = Key(
        "transfer-memory", .byteCount(48 << 20...1 << 40), default: Admission.Settings().memory,
        help: "Memory for the uploads and downloads of all clients.")
    static let clientMemoryMax = Key(
        "client-memory-max", .byteCount(48 << 20...1 << 40),
        default: Admission.Settings().memoryPerClient,
        help: "The part of --transfer-memory that one account or link may use.")
    static let clientRequestsMax = Key(
        "client-requests-max", .integer(8...4096), default: Admission.Settings().requestsPerClient,
        help: "Requests of one account, link or address that run at once. It gets an eighth of "
            + "them while other clients are active.")
    static let clientWatchersMax = Key(
        "client-watchers-max", .integer(1...65_536),
        default: Admission.Settings().watchersPerClient,
        help: "Long polls and WebSockets of one account.")

    static let clamd = Key(
        optional: "clamd", .path,
        help: "The socket of ClamAV's daemon, such as /run/clamav/clamd.ctl. The setting scan.mode "
            + "turns scanning on.")

    static let web = Key(
        optional: "web", .path,
        help:
            "Serve the web page from this source folder, read at each request. For development.",
        reach: .outsideFile)

    static let logLevel = Key(
        "log-level", .choice("LEVEL"), default: LogLevel.info,
        help: "Minimum level of log messages.")
    static let logLevels = Key(
        "log-levels", .map(of: .choice("LEVEL"), name: "COMPONENT"),
        default: [String: LogLevel](),
        help: "Log levels of individual components, such as raft=debug.")
    static let accessLog = Key(
        "access-log", .boolean, default: false,
        help: "Log each API request, with its user, operation, status and trace id.")
    static let otlpEndpoint = Key(
        optional: "otlp-endpoint", .endpoint,
        help: "Send traces to this OpenTelemetry collector (OTLP/HTTP with JSON).")
    static let traceEvery = Key(
        "trace-every", .integer(1...1_000_000_000), default: 1000,
        help: "Trace one in this many Raft log entries. All nodes sample the same entries.")
    static let formatVersionMax = Key(
        optional: "format-version-max",
        .integer(Int(FormatVersions.program.min)...Int(FormatVersions.program.max) + 1),
        help: "The highest format version that this node announces. One above the program's "
            + "own simulates the next release.", reach: .outsideFile)
    static let unsafeGarbageTime = Key(
        optional: "unsafe-garbage-time", .duration(.seconds(120) ... .seconds(3_600)),
        help: "Delete unused chunks after this time, and purge them after as long again. Slow "
            + "uploads can then lose data, so use it only in trials.", reach: .flag)
    static let slowAfter = Key(
        "slow-after", .duration(.milliseconds(1) ... .seconds(3600)), default: .seconds(1),
        help: "Log commands that take longer than this, with the time of each stage.")

    /// Whether the cluster's own CA signs the certificate for HTTPS.
    static func usesClusterCertificate(_ settings: Settings) -> Bool {
        !settings[clientPlain] && settings[clientCertificate] == nil
    }

    static func versions(_ settings: Settings) -> FormatVersions {
        var versions = FormatVersions.program
        if let max = settings[formatVersionMax] { versions.max = UInt32(max) }
        return versions
    }
}
