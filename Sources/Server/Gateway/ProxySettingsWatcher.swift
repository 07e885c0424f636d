internal import Assembly
internal import Control
internal import HTTP
internal import Identity
internal import Platform
internal import Supervisor

/// Passes the cluster's public address and trusted proxies to the HTTP servers, and the office editor's
/// address to the web page.
enum ProxySettingsWatcher {
    /// Runs until it is cancelled. While the control group is unreachable, the last settings stay.
    static func run(
        _ authenticator: Authenticator, _ node: RunningNode, _ servers: [Server],
        _ page: WebPageSource
    ) async {
        var current: ProxySettings?
        var readAt: UInt64?
        await node.supervisor.run("reading proxy settings", backoffMax: .milliseconds(100)) {
            let settings = try await node.replicas.readIfControlChanged(since: &readAt) {
                try await authenticator.settings()
            }
            guard let settings else { return }
            page.editor = WebOrigin(settings[.officeURL])
            let proxy = ProxySettings(
                publicURL: WebOrigin(settings[.clusterURL]),
                trustedProxies: IPNetwork.list(settings[.trustedProxies]) ?? [])
            if proxy != current { for server in servers { server.replace(proxy: proxy) } }
            current = proxy
        } pause: {
            await node.replicas.pause(
                .milliseconds(current == nil ? 100 : 2_000), hasWork: current == nil)
        }
    }
}
