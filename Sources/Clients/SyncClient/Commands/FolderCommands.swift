internal import APIModel
internal import Client
internal import CommandLine
internal import Commands
internal import Glibc
internal import IgnoreRules
internal import JSON
internal import Platform
internal import Sync
internal import SyncDisk

/// The commands that show or steer a synced folder. Each asks the running client, or does the work
/// itself if none runs.
struct FolderCommands {
    private typealias Keys = SyncCommands
    private typealias Target = (state: StateFolder, pairing: Pairing, path: String)

    private let settings: Settings

    init(_ settings: Settings) { self.settings = settings }

    // MARK: Showing

    func status() async throws {
        let waits = settings[Keys.wait]
        let reports = try await reports(for: settings[Keys.path], waits: waits)
        for report in reports { settings.say(report.text, report.json) }
        if reports.isEmpty {
            Terminal.say("No folder is synced; start with `cairn sync FOLDER`.\n")
        }
        if waits, let report = reports.first(where: { !$0.isUpToDate }) {
            throw SyncClientError("\(report.string("folder")) is not up to date")
        }
    }

    func conflicts() async throws {
        if let kept = settings[Keys.keep] { return try await resolveConflict(keeping: kept) }
        var count = 0
        for report in try await reports(for: settings[Keys.copy], waits: false) {
            for conflict in report.list("conflicts") {
                let path = { report.string("folder") + "/" + (conflict[$0]?.string ?? "") }
                settings.say(
                    Terminal.escaped(path("path")),
                    object([
                        ("path", .string(path("path"))), ("original", .string(path("original"))),
                    ]))
                count += 1
            }
        }
        guard Terminal.isInteractive, !settings[Terminal.json] else { return }
        Terminal.say((count == 0 ? "No conflicts." : StatusReport.conflictRemedy) + "\n")
    }

    private func reports(for path: String?, waits: Bool) async throws -> [StatusReport] {
        let targets: [Target] =
            try path.map { [try StateFolder.find($0)] } ?? StateFolder.all().map { ($0, $1, "") }
        var reports: [StatusReport] = []
        for target in targets {
            let report = try await report(of: target, waits: waits)
            let reason = report.isUpToDate ? reasonForSkipping(target, report) : nil
            reports.append(reason.map(report.skipped) ?? report)
        }
        return reports
    }

    private func report(of target: Target, waits: Bool) async throws -> StatusReport {
        let request = object([("command", .string("status")), ("wait", .boolean(waits))])
        let answer = try ControlSocketClient(target.state)?.sendUnlessEnded(
            request, withinSeconds: waits ? 0 : 60)
        let report = if let answer { StatusReport(json: answer) } else { try await inspect(target) }
        return report.limited(to: target.path)
    }

    /// Tells an item that is synced from one that has no pending change for another reason.
    private func reasonForSkipping(_ target: Target, _ report: StatusReport) -> String? {
        let (folder, path) = (target.pairing.path, target.path)
        let isVisible = target.pairing.kind == .sync || report.json["running"]?.boolean == true
        guard !path.isEmpty, path != IgnoreRules.fileName, isVisible else { return nil }
        let excluded = report.list("excluded").compactMap(\.string)
        if excluded.contains(where: { (path + "/").hasPrefix($0 + "/") }) {
            return "\(path) is excluded"
        }
        if let item = report.list("special").compactMap(\.string).first(where: {
            (path + "/").hasPrefix($0 + "/")
        }) {
            return "\(item) is a mount or a special file"
        }
        var status = stat()
        guard unsafe lstat("\(folder)/\(path)", &status) == 0 else {
            return "\(path) doesn't exist"
        }
        let text = (try? SmallFile.text(at: "\(folder)/\(IgnoreRules.fileName)")) ?? ""
        return IgnoreRules(Array(text.utf8))
            .reasonIncludingParents(
                for: Array(path.utf8), isFolder: status.st_mode & S_IFMT == S_IFDIR
            )
            .map { _ in "\(path) is ignored" }
    }

    private func inspect(_ target: Target) async throws -> StatusReport {
        var status = SyncStatus()
        if target.pairing.kind == .mount {
            status =
                try await UnmountedFolder(target.pairing, target.state, settings)?.status ?? status
        } else {
            // Reading the status takes no lock, so that it never keeps a client from starting.
            let session = try SyncSession(target.pairing, target.state, settings, locks: nil)
            let engine = try session.makeEngine(folder: LinuxFolder(path: session.path))
            status = try await session.onLane { await engine.inspect() }
        }
        return StatusReport(status, of: target.pairing, isRunning: false)
    }

    // MARK: Steering

    func pause() async throws {
        let target = try wholeFolder()
        try await perform(.pause, on: target, syncs: false)
        done("Paused; `cairn sync resume \(target.pairing.folder.quoted)` continues.")
    }

    func resume() async throws {
        try await perform(.resume, on: wholeFolder(), syncs: false)
        done("Resumed.")
    }

    func setExcluded(_ isExcluded: Bool) async throws {
        let target = try StateFolder.find(settings[Keys.subfolder])
        guard !target.path.isEmpty else {
            throw SyncClientError(
                "\(target.pairing.path) is the synced folder itself; name one of its subfolders")
        }
        let command: SyncCommand =
            isExcluded ? .exclude(path: target.path) : .include(path: target.path)
        // Syncing first saves the folder's changes, but would also finish downloading the folder.
        let before = isExcluded ? try await report(of: target, waits: false).list("pending") : []
        let syncsFirst = !before.isEmpty && !before.contains { $0["action"]?.string == "download" }
        let report = try await perform(command, on: target, syncs: true, syncsFirst: syncsFirst)?
            .limited(to: target.path)
        if let report, !report.isUpToDate {
            for line in report.notices + [report.headline] {
                Terminal.say(Terminal.escaped(line) + "\n")
            }
        }
        if report?.isAbsent(excluded: target.path) == true {
            return done(
                "There is no folder \(target.path) here or on the server. It is excluded if it "
                    + "appears; `cairn sync include` undoes that.")
        }
        done("\(isExcluded ? "Excluded" : "Included") \(target.path) on this device.")
    }

    func confirm() async throws {
        let target = try StateFolder.find(settings[Keys.item])
        try await settle(target.path.isEmpty ? .confirm : .upload(path: target.path), on: target)
    }

    func revert() async throws {
        let target = try StateFolder.find(settings[Keys.item])
        try await settle(.revert(path: target.path), on: target)
    }

    func rejoin() async throws {
        let target = try wholeFolder()
        if target.pairing.kind == .sync {
            try target.pairing.folder.create(mode: 0o777)
            ControlFolder(in: target.pairing.folder).remember(target.pairing)
        }
        try await settle(.rejoin, on: target)
    }

    /// Carries out a command, and fails unless the target is up to date afterwards.
    private func settle(_ command: SyncCommand, on target: Target) async throws {
        guard
            let report = try await perform(command, on: target, syncs: true)?.limited(
                to: target.path)
        else { return }
        for line in report.notices { Terminal.say(Terminal.escaped(line) + "\n") }
        guard report.isUpToDate else { throw SyncClientError(report.headline) }
        done("Up to date.")
    }

    private func resolveConflict(keeping kept: Keys.Kept) async throws {
        guard let copy = settings[Keys.copy] else {
            throw UsageError(description: "--keep needs the path of a conflicted copy")
        }
        let target = try StateFolder.find(copy)
        let command = SyncCommand.resolveConflict(copy: target.path, keepsCopy: kept == .copy)
        try await perform(command, on: target, syncs: false)
        done("Kept the \(kept).")
    }

    func forget() async throws {
        var (state, pairing, _) = try wholeFolder()
        try SyncService(pairing.folder, kind: pairing.kind).remove(settings)
        guard try ControlSocketClient(state) == nil else {
            throw SyncClientError(
                "\(pairing.path) is in use; end that `cairn \(pairing.kind)` process, then try again"
            )
        }
        let locks = try SyncSession.Locks(pairing.folder, state)
        defer { withExtendedLifetime(locks) {} }
        if pairing.kind == .mount,
            try await UnmountedFolder(pairing, state, settings)?.hasUnsentChanges != false
        {
            throw SyncClientError(
                "the cache of \(pairing.path) has changes that aren't uploaded; run `cairn mount "
                    + "\(pairing.folder.quoted)` to upload them and to move ignored files out, or "
                    + "delete \(state.path) to discard them")
        }
        // The other state files are never used without the pairing, so an interruption does no
        // harm.
        guard unsafe unlink(state.pairingPath) == 0 else {
            throw SyncClientError(cannot: "remove \(state.pairingPath)")
        }
        try RealPath(resolved: state.path).removeAll()
        if let rest = ControlFolder(in: pairing.folder).remove() {
            Terminal.say(
                Terminal.escaped(
                    "\(rest) holds files of an interrupted run; check and delete them.") + "\n")
        }
        if let login = try? FileCommands.login(settings), unlinkDevice(of: pairing, login) {
            pairing.locateRemote(login)
        }
        let place = pairing.kind == .sync ? "both sides" : "the server"
        let option = pairing.hasShares ? "--shared" : "--remote \(shellWord(pairing.currentRemote))"
        done(
            "\(pairing.path) is no longer synced. Its files stay on \(place). To pair it again, run "
                + "`cairn \(pairing.kind) \(pairing.folder.quoted) \(option)`.")
    }

    /// Returns false if the server can't be reached, or doesn't list the device for this login.
    private func unlinkDevice(of pairing: Pairing, _ login: Login) -> Bool {
        let remove = API.RemoveDevice { $0.device = pairing.deviceID }
        return (try? RESTSyncServer.withClient(login) { try $0.call(remove) }) != nil
    }

    private func wholeFolder() throws -> Target {
        let target = try StateFolder.find(settings[Keys.folder])
        guard target.path.isEmpty else {
            throw SyncClientError(
                "this command applies to a whole synced folder; name \(target.pairing.path)")
        }
        return target
    }

    /// If `syncs` is set, the command's changes are carried out too, and the resulting status is
    /// returned.
    @discardableResult
    private func perform(
        _ command: SyncCommand, on target: Target, syncs: Bool, syncsFirst: Bool = false
    ) async throws
        -> StatusReport?
    {
        if syncsFirst {
            let request = object([("command", .string("status")), ("wait", .boolean(true))])
            _ = try ControlSocketClient(target.state)?.sendUnlessEnded(request)
        }
        if let client = try ControlSocketClient(target.state) {
            return StatusReport(json: try client.send(command.request(waits: syncs)))
        }
        guard target.pairing.kind == .sync else {
            throw SyncClientError("\(target.pairing.path) isn't mounted; run `cairn mount` first")
        }
        let locks = try SyncSession.Locks(target.pairing.folder, target.state)
        let session = try SyncSession(target.pairing, target.state, settings, locks: locks)
        let engine = try session.makeEngine(folder: LinuxFolder(path: session.path))
        defer { withExtendedLifetime(session) {} }
        guard syncs else {
            try await session.onLane { try await engine.perform(command) }
            return nil
        }
        let status = try await session.runOnce(engine, after: command, syncsFirst: syncsFirst)
        return StatusReport(status, of: target.pairing, isRunning: false)
    }

    private func done(_ text: String) {
        settings.say(Terminal.escaped(text), object([("done", .boolean(true))]))
    }
}
