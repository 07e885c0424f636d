internal import Control
internal import Embeddings
internal import Files
internal import Identity
internal import Platform
internal import Schema
internal import Synchronization

/// Sends search texts to the embeddings server.
///
/// 1. Each client has a rate limit, and only a few requests at a time. All links into a drive are one
///    client, because links cost nothing to create.
/// 2. Recent vectors are cached for the next pages. Each client has its own entries, or the time of
///    an answer would reveal what others have searched for.
final class QueryEmbeddings: QueryEmbedder {
    private struct Configuration: Equatable {
        let server: EmbeddingsServer
        let model: EmbeddingModel
        let timeout: Duration
        let countPerMinute: Int
    }

    private struct State {
        var configuration: Configuration?
        var buckets = TokenBuckets<ClientID>(countMax: 10_000)
        var running: [ClientID] = []
        var cache: [(client: ClientID, text: [UInt8], model: UInt64, vector: [UInt8])] = []
    }

    private static let runningCountMax = 16
    private static let runningCountPerClient = 2
    private static let cachedCountMax = 256

    let health: EmbeddingsHealth
    private let state = Mutex(State())

    init(_ health: EmbeddingsHealth) { self.health = health }

    var model: EmbeddingModel? { state.withLock { $0.configuration?.model } }

    func follow(_ settings: SettingsAnswer) {
        let configuration = EmbeddingsServer(settings).map { server in
            let percent = min(100, settings[.embeddingsSimilarityMin])
            return Configuration(
                server: server,
                model: EmbeddingModel(
                    id: server.modelID, dimensionCount: server.dimensionCount,
                    similarityMin: UInt32(percent) * 10_000),
                timeout: settings[.embeddingsQueryTime],
                countPerMinute: max(1, Int(clamping: settings[.embeddingsQueryRate])))
        }
        state.withLock { state in
            guard configuration != state.configuration else { return }
            (state.configuration, state.cache) = (configuration, [])
            state.buckets = State().buckets
        }
    }

    func vector(of text: String, by model: EmbeddingModel, for asking: ClientID) async -> [UInt8]? {
        let client =
            if case .link(_, let drive) = asking { ClientID.link([], drive: drive) } else { asking }
        let bytes = Array(text.utf8)
        let cached = state.withLock { state in
            state.cache.last { $0.client == client && $0.text == bytes && $0.model == model.id }?
                .vector
        }
        if let cached { return cached }
        guard let configuration = admit(client, for: model) else { return nil }
        let vector = try? await configuration.server.embed([text], within: configuration.timeout)
            .first?.values
        if vector == nil, !Task.isCancelled { health.suspect() }
        state.withLock { state in
            if let place = state.running.firstIndex(of: client) { state.running.remove(at: place) }
            guard let vector else { return }
            if state.cache.count >= Self.cachedCountMax { state.cache.removeFirst() }
            state.cache.append((client, bytes, model.id, vector))
        }
        return vector
    }

    /// Counts a request as running, unless invariant 1 forbids it.
    private func admit(_ client: ClientID, for model: EmbeddingModel) -> Configuration? {
        state.withLock { state in
            guard let configuration = state.configuration, configuration.model == model,
                state.running.count < Self.runningCountMax,
                state.running.count(where: { $0 == client }) < Self.runningCountPerClient,
                state.buckets.take(
                    client, size: configuration.countPerMinute,
                    interval: .seconds(60) / configuration.countPerMinute,
                    at: SystemClock.shared.now())
            else { return nil }
            state.running.append(client)
            return configuration
        }
    }
}
