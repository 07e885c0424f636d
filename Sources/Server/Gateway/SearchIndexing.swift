internal import Control
internal import Files
internal import Identity
internal import Node
internal import Platform
internal import Schema
internal import World

/// A node's search indexer, which is told of the cluster's gateways and settings. The embedder of
/// queries gets the settings too.
final class SearchIndexing: Sendable {
    /// Indexes leave this much of the disk to metadata and chunks.
    private static let byteCountFreeMin = 768 << 20

    private let indexer: SearchIndexer
    private let watching: Task<Void, Never>

    init(
        _ files: Files, _ queries: QueryEmbeddings, _ authenticator: Authenticator,
        node: NodeServer, _ disk: any FileSystem
    )
        async throws
    {
        let indexer = SearchIndexer(
            files, disk: disk,
            byteCountFreeMin: Self.byteCountFreeMin,
            on: try EventLoop(name: "search", mayBlock: true))
        self.indexer = indexer
        await node.serve(
            SearchIndexAccess(
                answer: { await indexer.answer($0) },
                manage: { request in
                    if request.rebuilds {
                        try await indexer.rebuild(request.drive.map { DriveID(rawValue: $0) })
                    }
                    return await indexer.report()
                }, problem: { indexer.problem }, lag: { indexer.lag }))
        watching = Task { await Self.watch(node, authenticator, for: indexer, queries) }
    }

    func stop() async {
        watching.cancel()
        await indexer.stop()
    }

    /// While the control group is unreachable, the last settings stay.
    private static func watch(
        _ node: NodeServer, _ authenticator: Authenticator, for indexer: SearchIndexer,
        _ queries: QueryEmbeddings
    ) async {
        var settings: SettingsAnswer?
        var readAt: UInt64?
        var hasLayout = false
        repeat {
            let latest = await node.replicas.readIfControlChanged(since: &readAt) {
                try await authenticator.settings()
            }
            if let latest {
                settings = latest
                queries.follow(latest)
            }
            let gateways = await node.indexingGateways()
            guard let settings, let regions = node.regions, !gateways.all.isEmpty, !Task.isCancelled
            else { continue }
            let isOn = settings[.searchEnabled].flag == true
            var layout = IndexLayout(
                gateways: isOn ? gateways.all : [], unreachable: gateways.unreachable,
                own: node.node, language: settings[.searchLanguage].text ?? "")
            // The regions' rows change often, and the layout doesn't depend on them.
            layout.regions = RegionTable(first: regions.first)
            layout.gatewayRegions = gateways.regions
            await indexer.follow(layout)
            hasLayout = true
        } while await node.replicas.pause(
            .milliseconds(hasLayout ? 2_000 : 100), hasWork: !hasLayout)
    }
}
