package import Files
internal import Control
package import Jobs
package import Schema

/// Renders the first thumbnail of each new image and video, and stores its BlurHash, size and date.
package struct ThumbnailJobs: JobHandler {
    package let kind = JobKind.thumbnail
    /// The other renderers are for requests.
    package let concurrencyMax = 1
    private let files: Files
    private let thumbnails: Thumbnails

    package init(_ files: Files, _ thumbnails: Thumbnails) {
        self.files = files
        self.thumbnails = thumbnails
    }

    package func isEnabled(by settings: SettingsAnswer) -> Bool {
        settings[.thumbnailsInAdvance]
    }

    package func obstacle() async -> String? {
        if let advice = ToolPackage.advice(for: [.vips]) { return advice }
        return await thumbnails.sandboxObstacle()
    }

    /// A file without a thumbnail gets an empty result. A request for the thumbnail says why.
    package func run(_ job: Job) async throws -> JobResult {
        let id = ItemID(drive: job.drive, number: job.subject)
        let content = try await files.content(of: id, version: job.version, for: job.owner)
        let set = try await thumbnails.renderInAdvance(content, for: job.owner)
        return JobResult(set.map { [.setBlurHash($0)] } ?? [])
    }
}
