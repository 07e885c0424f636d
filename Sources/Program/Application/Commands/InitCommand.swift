internal import Admin
internal import Assembly
internal import CommandLine
internal import JSON
internal import NativeClient
internal import Node

func makeCluster(_ settings: Settings) async throws {
    let path = settings[InitFlags.data]
    var founding = ClusterBootstrap(
        nodeName: settings[InitFlags.name], addresses: LocalNodes.addresses)
    founding.versions = ServerConfigKeys.versions(settings)
    let source = try InitFlags.key.sourceOrCredential(settings)
    let folder = try DataFolder(path, key: source?.read())
    let made = try await founding.found(in: folder)
    if settings[Terminal.json] {
        return Terminal.put(
            object([
                ("cluster", .string(made.cluster.hex)), ("node", .number(JSONNumber(1))),
                ("administrator", .string(ClusterBootstrap.administrator)),
                ("token", .string(made.token.text)),
            ]).text + "\n")
    }
    let keyFlag =
        switch source {
        case .file(let file): " --key-file \(file)"
        case .command: " --key-command COMMAND"
        case nil: ""
        }
    let saved = source == nil ? "saved" : "encrypted"
    Terminal.put(
        """
        Created cluster \(made.cluster.hex) in \(path). Next steps:

        1. Start the node (with the Debian package: systemctl enable --now cairn):

            cairn server --data \(path)\(keyFlag)

        2. Create your account. This prints a link to the web page, where you set your password:

            cairn admin user create NAME --administrator --data \(path)

        3. Log in from a shell, at the address in that link:

            cairn login https://127.0.0.1:7400 --fingerprint \(try folder.readFingerprint())

        The admin token grants full access. It is \(saved) in \(path)/\(LocalAdminAccess.tokenName).
        To run admin commands on another machine:

            export CAIRN_ADMIN_TOKEN=\(made.token.text)

        """)
}
