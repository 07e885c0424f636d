internal import Reconcile
package import Sync
package import VirtualWorld
internal import World

/// Devices that sync one folder, the ledger of what their users wrote, and the history of the run.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class SyncWorld: @unchecked Sendable {
    package typealias Connect = (Device) -> any SyncServer

    package let simulator: Simulator
    package private(set) var devices: [Device] = []
    /// The server, unless the devices use a simulated cluster.
    package let model: ModelServer?
    /// A second drive, which the devices have as a share after `addTeam`.
    package private(set) var team: ModelServer?
    package static let sharesFolder = "Shared with me"
    package static let teamPath = sharesFolder + "/team"
    package private(set) var history: [String] = []
    /// The first broken invariant.
    package private(set) var flaw: String?
    /// Whether the history has every call of the engines.
    package var logsCalls = false
    /// A process that makes more calls than this is taken to be in an endless loop.
    package var callCountMax = 100_000
    /// The paths that aren't meant to be equal everywhere, such as ignored files.
    package var isExempt: (String) -> Bool = { _ in false }

    private(set) var connect: Connect
    var ledger = Ledger()
    /// The paths to which users have moved items.
    var moveTargets: Set<String> = []
    /// The devices whose users have moved each content over another item.
    var movers: [[UInt8]: Set<String>] = [:]
    /// Whether a device has joined with a file that can't be told from a deleted or moved one.
    var hasLookalikes = false

    /// Without `connect`, the devices use a model server.
    package init(
        _ simulator: Simulator, names: [String] = ["A", "B", "C"], connect: Connect? = nil
    ) {
        self.simulator = simulator
        let model = connect == nil ? ModelServer(simulator) : nil
        self.model = model
        self.connect = connect ?? { device in ModelConnection(to: model!, from: device) }
        devices = names.map { Device(name: $0, in: self) }
        model?.onSave = { [unowned self] in checkIsWhole(uploaded: $0) }
    }

    /// Makes the devices sync the whole tree, from their next start on.
    @discardableResult
    package func addTeam() -> ModelServer {
        let (model, team) = (model!, ModelServer(simulator))
        self.team = team
        team.onSave = model.onSave
        connect = { device in
            let own = ModelConnection(to: model, from: device)
            return CombinedServer(
                own: own, source: ModelShares(beside: own, model, team, from: device),
                numbers: device.shareNumbers)
        }
        return team
    }

    var drives: [ModelServer] { [model, team].compactMap(\.self) }

    /// The items of all drives.
    package var serverSnapshot: FolderSnapshot? {
        guard var items = model?.snapshot else { return nil }
        guard let team else { return items }
        let folder = SnapshotEntry(kind: .folder, bytes: [], mode: 0o755, modified: team.now)
        items[Self.sharesFolder] = folder
        if team.role(on: ModelServer.root) != .hidden { items[Self.teamPath] = folder }
        for (path, entry) in team.snapshot { items["\(Self.teamPath)/\(path)"] = entry }
        return items
    }

    package func note(_ text: String) {
        simulator.note(text)
        guard flaw == nil else { return }
        let milliseconds = simulator.time.nanoseconds / 1_000_000
        history.append(
            "\(milliseconds / 1000).\(String(1000 + milliseconds % 1000).dropFirst()) \(text)")
    }

    package func fail(_ invariant: Int, _ text: String) {
        note("BROKEN: \(text)")
        flaw = flaw ?? "\(Self.invariants[invariant - 1]): \(text)"
    }

    /// Records a content that reached the server in another way than through a device.
    package func expect(_ text: String) {
        ledger.record(Array(text.utf8), replacing: [])
    }

    /// Stops owing the lines of a text, because the user has asked the engine to delete them.
    package func forgive(_ text: String) { ledger.record(nil, replacing: Array(text.utf8)) }

    /// Breaks the reference cycles between the world and its devices.
    package func end() {
        for device in devices {
            device.kill()
            device.beforeCall = nil
            device.openFiles = []
        }
        for drive in drives { drive.waiters = [] }
        devices = []
    }

    private static let invariants = [
        "lost content", "no convergence", "needless change", "partial file", "changed outcome",
        "deletion without evidence", "unconditional write", "escape", "dependence on clocks",
        "change without rights",
    ]
}
