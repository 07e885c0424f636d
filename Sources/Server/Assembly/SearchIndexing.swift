internal import Control
internal import Files
internal import Identity
internal import Schema
internal import Supervisor
internal import World

/// A node's search indexer, which is told of the cluster's gateways and settings.
final class SearchIndexing: Sendable {
    /// Indexes leave this much of the disk to metadata and chunks.
    private static let byteCountFreeMin = 768 << 20

    private let indexer: SearchIndexer
    private let watching: Task<Void, Never>

    init(
        _ files: Files, _ authenticator: Authenticator, node: RunningNode,
        whenSettingsChange follow: @escaping @Sendable (SettingsAnswer) -> Void
    ) async throws {
        let indexer = SearchIndexer(
            files, disk: try node.platform.indexFiles(),
            byteCountFreeMin: Self.byteCountFreeMin,
            on: try node.platform.world.makeLane("search", true))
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
        watching = node.supervisor.start {
            await Self.watch(node, authenticator, for: indexer, follow)
        }
    }

    func stop() async {
        watching.cancel()
        await indexer.stop()
    }

    /// While the control group is unreachable, the last settings stay.
    private static func watch(
        _ node: RunningNode, _ authenticator: Authenticator, for indexer: SearchIndexer,
        _ follow: (SettingsAnswer) -> Void
    ) async {
        var settings: SettingsAnswer?
        var readAt: UInt64?
        var hasLayout = false
        await node.supervisor.run("placing search indexes", backoffMax: .milliseconds(100)) {
            var failure: (any Error)?
            do {
                let latest = try await node.replicas.readIfControlChanged(since: &readAt) {
                    try await authenticator.settings()
                }
                settings = latest ?? settings
                if let latest { follow(latest) }
            } catch { failure = error }
            if let settings, await place(indexer, on: node, settings) { hasLayout = true }
            if let failure { throw failure }
        } pause: {
            await node.replicas.pause(.milliseconds(hasLayout ? 2_000 : 100), hasWork: !hasLayout)
        }
    }

    /// Tells the indexer which gateways there are. Returns false if that isn't known yet.
    private static func place(
        _ indexer: SearchIndexer, on node: RunningNode, _ settings: SettingsAnswer
    ) async -> Bool {
        let gateways = await node.indexingGateways()
        guard let regions = node.regions, !gateways.all.isEmpty, !Task.isCancelled
        else { return false }
        let isOn = settings[.searchEnabled]
        var layout = IndexLayout(
            gateways: isOn ? gateways.all : [], unreachable: gateways.unreachable,
            own: node.node, language: settings[.searchLanguage])
        // The regions' rows change often, and the layout doesn't depend on them.
        layout.regions = RegionTable(first: regions.first, removed: regions.removed)
        layout.gatewayRegions = gateways.regions
        await indexer.follow(layout)
        return true
    }
}
