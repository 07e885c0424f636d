internal import Embeddings
internal import Files
internal import Identity
internal import Jobs
internal import Schema

/// Runs the jobs that give texts their vectors.
struct EmbeddingJobs: JobHandler {
    let kind = JobKind.embed
    /// Searches wait at the embeddings server behind these jobs.
    let concurrencyMax = 1
    let files: Files
    let authenticator: Authenticator
    let health: EmbeddingsHealth

    func isEnabled(by settings: SettingsAnswer) -> Bool { EmbeddingsServer(settings) != nil }

    func generation(by settings: SettingsAnswer) -> UInt64? { EmbeddingsServer(settings)?.modelID }

    func obstacle() async -> String? { await health.problem() }

    func run(_ job: Job) async throws -> JobResult {
        // Each job reads the settings, so that no more text leaves once the feature is off.
        guard let server = EmbeddingsServer(try await authenticator.settings()) else {
            throw JobPaused("search by meaning is being turned off", pausesKind: false)
        }
        let id = ItemID(drive: job.drive, number: job.subject)
        // The stamp is read first. If the text then changes, the shard ignores these vectors.
        let stored = try await files.search.vectors(of: id, for: job.owner)
        guard let stamp = stored.stamp else { return JobResult() }
        var row = VectorsRow(origin: VectorsOrigin(stamp: stamp, model: server.modelID), values: [])
        if let known = stored.vectors, known.origin == row.origin {
            row = known
        } else {
            let text = try await files.text(
                of: id, version: job.version, as: .processing, for: job.owner
            ).text
            do { row.values = try await server.vectors(ofPassagesIn: text) } catch {
                try Task.checkCancellation()
                // One text that a firewall or the server dislikes mustn't pause everybody's jobs.
                if (try? await server.probe()) != nil { throw error }
                health.suspect()
                throw JobPaused(error.description)
            }
        }
        return JobResult([.setVectors(SetVectors(item: job.subject, vectors: row))])
    }
}
