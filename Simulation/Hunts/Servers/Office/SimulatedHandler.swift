internal import Cluster
internal import Control
internal import Drive
internal import Identity
internal import Jobs
internal import Schema
internal import Supervisor
internal import VirtualWorld
internal import World

/// Runs jobs whose effects show how often they were applied, and to which version.
///
/// A thumbnail's BlurHash and a document's text name the size of their version. Any other job creates
/// a folder that is named after its subject, and a second effect would create another one.
struct SimulatedHandler: JobHandler {
    struct Failure: Error {}

    /// The payload of a job that takes half a minute.
    static let slow: [UInt8] = [2]

    static let kinds: [JobKind] = [.thumbnail, .text, .maintenance]

    let kind: JobKind
    let cluster: ServerCluster
    let groups: LocalClient
    let lane: any Lane

    static func text(ofSize byteCount: some BinaryInteger) -> String { "document size\(byteCount)" }

    func isEnabled(by settings: SettingsAnswer) -> Bool {
        kind != .maintenance && settings[.thumbnailsInAdvance]
    }

    func obstacle() async -> String? { isFaulty(0.1) ? "a program is missing" : nil }

    func run(_ job: Job) async throws -> JobResult {
        let result = try await result(of: job)
        await lane.wait(
            cluster.random.duration(in: .zero...(.milliseconds(isFaulty(0.1) ? 5_000 : 200))))
        if job.payload == Self.slow { await lane.wait(.seconds(30)) }
        if isFaulty(0.2) { throw Failure() }
        if isFaulty(0.1) { throw JobPaused("a service is down") }
        return result
    }

    private func isFaulty(_ probability: Double) -> Bool {
        cluster.healed == nil && cluster.random.chance(probability)
    }

    private func result(of job: Job) async throws -> JobResult {
        guard let version = job.version else {
            let create = CreateItem(
                parent: ItemReference(number: WellKnownItem.root), name: "job \(job.subject) done",
                kind: .folder, onClash: .rename)
            return JobResult([.create(create)])
        }
        let answer = try await groups.query(
            drive: job.drive.rawValue, by: job.owner.actor,
            .manifest(ManifestQuery(item: job.subject, version: version, page: 0)),
            until: lane.clock.now() + .seconds(2))
        guard case .manifest(let page) = answer else { throw Failure() }
        if kind == .text {
            let set = SetText(
                file: FileTag(item: job.subject, version: version, saved: page.saved ?? 0),
                summary: TextSummary(), data: Array(Self.text(ofSize: page.byteCount).utf8))
            return JobResult([.setText(set)])
        }
        let set = SetBlurHash(
            item: ItemReference(number: job.subject), version: version,
            blurHash: "\(page.byteCount)")
        return JobResult([.setBlurHash(set)])
    }
}
