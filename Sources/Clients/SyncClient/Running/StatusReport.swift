internal import CommandLine
internal import JSON
internal import Sync
internal import World

/// A folder's status as `cairn sync status --json` prints it and the control socket carries it. The
/// text for people is derived from the JSON, so both say the same.
struct StatusReport {
    static let conflictRemedy =
        "Resolve each with `cairn sync conflicts COPY --keep copy|original`."

    let json: JSONValue

    init(json: JSONValue) { self.json = json }

    init(_ status: SyncStatus, of pairing: Pairing, isRunning: Bool) {
        func text(_ text: String?) -> JSONValue.Content { text.map { .string($0) } ?? .null }
        let (state, stop, reason, remedy) = Self.describe(status.state, of: pairing)
        let problems = status.problems.map {
            object([
                ("path", text($0.path)), ("reason", text($0.reason)), ("remedy", text($0.remedy)),
            ])
        }
        let transfers = status.transfers.map {
            object([
                ("path", text($0.path)), ("action", text($0.isUpload ? "upload" : "download")),
                ("done", number($0.doneByteCount)), ("size", number($0.byteCount)),
            ])
        }
        let conflicts = status.conflicts.map {
            object([("path", text($0.copy)), ("original", text($0.original))])
        }
        let totals = object(
            SyncChange.Action.all.map { ($0.name, number(status.totals.counts[$0] ?? 0)) } + [
                ("uploaded_bytes", number(status.totals.uploadedByteCount)),
                ("downloaded_bytes", number(status.totals.downloadedByteCount)),
                ("hashed_files", number(status.totals.hashedFileCount)),
            ])
        json = object([
            ("folder", text(pairing.path)), ("remote", text(pairing.currentRemote)),
            ("kind", text(pairing.kind.rawValue)),
            ("server", text(pairing.gateway)), ("account", text(pairing.account)),
            ("device", text(pairing.deviceName)), ("running", .boolean(isRunning)),
            ("state", text(state)), ("stop", text(stop)), ("reason", text(reason)),
            ("remedy", text(remedy)), ("up_to_date", .boolean(status.isUpToDate)),
            ("last_synced", text(status.lastSynced?.text)),
            ("item_count", number(status.itemCount)),
            ("pending_count", number(status.pendingCount)),
            ("pending", array(status.pending.map(\.json))), ("problems", array(problems)),
            ("transfers", array(transfers)), ("conflicts", array(conflicts)),
            ("excluded", array(status.excluded.map { JSONValue(.string($0)) })),
            ("excluded_absent", array(status.absentExclusions.map { JSONValue(.string($0)) })),
            ("skipped_count", number(status.skippedCount)),
            ("special", array(status.specialItems.map { JSONValue(.string($0)) })),
            ("warnings", array(status.warnings.map { JSONValue(.string($0)) })),
            ("totals", totals.content),
        ])
    }

    private static func describe(
        _ state: SyncStatus.State, of pairing: Pairing
    ) -> (state: String, stop: String?, reason: String?, remedy: String?) {
        func command(_ name: String) -> String { "`cairn sync \(name) \(pairing.folder.quoted)`" }
        return switch state {
        case .scanning: ("scanning", nil, nil, nil)
        case .syncing: ("syncing", nil, nil, nil)
        case .idle: ("idle", nil, nil, nil)
        case .paused: ("paused", nil, nil, "run \(command("resume")) to continue")
        case .offline(let reason):
            ("offline", nil, reason, "changes are kept until the server can be reached")
        case .stopped(.folderMissing):
            (
                "stopped", "folder_missing", "the folder or its marker in .cairn is missing",
                "mount its disk, sync it at its new place if you have moved it, or run \(command("rejoin")) "
                    + "to download the files again"
            )
        case .stopped(.remoteFolderGone):
            (
                "stopped", "remote_folder_gone",
                "the remote folder \(pairing.currentRemote) was deleted or is no longer shared "
                    + "with you",
                "restore it with `cairn trash restore`, have it shared again, or run "
                    + "\(command("forget")), which keeps the local files"
            )
        case .stopped(.massDeletion(let deleted, let total)):
            (
                "stopped", "mass_deletion", "\(deleted) of \(total) files were deleted locally",
                "run \(command("confirm")) to delete them everywhere, or \(command("rejoin")) to "
                    + "download them again"
            )
        case .stopped(.serverRestored):
            (
                "stopped", "server_restored",
                "the server seems to have been restored, so revoked shares and links may work again",
                "check who has access, then run \(command("confirm")) to upload your newer files"
            )
        case .stopped(.unauthenticated):
            (
                "stopped", "unauthenticated", "you are not logged in as \(pairing.account)",
                "run `cairn login \(pairing.gateway)`"
            )
        case .stopped(.cannotWrite(let reason)):
            (
                "stopped", "cannot_write", reason,
                "free some space or fix the permissions, then check with \(command("status"))"
            )
        }
    }

    /// The report for the items at or below `path` only.
    func limited(to path: String) -> StatusReport {
        guard !path.isEmpty, case .object(let members) = json.content else { return self }
        func isRelated(_ item: JSONValue) -> Bool {
            [item.string, item["path"]?.string, item["old_path"]?.string, item["original"]?.string]
                .contains { other in
                    guard let other else { return false }
                    return other == "." || other == ".cairnignore"
                        || (other + "/").hasPrefix(path + "/") || path.hasPrefix(other + "/")
                }
        }
        var changed: [String: JSONValue.Content] = [:]
        for name in ["pending", "problems", "transfers", "conflicts", "excluded", "special"] {
            changed[name] = array(list(name).filter(isRelated))
        }
        // The list of pending items may be cut short, and the others may be anywhere.
        let rest =
            pendingCount - list("pending").count { !isRelated($0) }
            - (pendingCount < 1000 ? unlistedProblems.count { !isRelated($0) } : 0)
        let count = max(rest, list("pending").count(where: isRelated))
        let isSettled = count == 0 && !list("problems").contains(where: isRelated)
        changed["skipped_count"] = .null
        changed["pending_count"] = number(count)
        changed["up_to_date"] = .boolean(isSettled && string("state") == "idle")
        return StatusReport(
            json: object(members.map { ($0.name, changed[$0.name] ?? $0.value.content) }))
    }

    /// The report for an item that has nothing to sync, but isn't synced either.
    func skipped(because reason: String) -> StatusReport {
        guard case .object(let members) = json.content else { return self }
        let changed: [String: JSONValue.Content] = [
            "up_to_date": .boolean(false), "reason": .string(reason),
        ]
        return StatusReport(
            json: object(members.map { ($0.name, changed[$0.name] ?? $0.value.content) }))
    }

    func isAbsent(excluded path: String) -> Bool {
        list("excluded_absent").contains { $0.string == path }
    }

    private var unlistedProblems: [JSONValue] {
        let pending = Set(list("pending").compactMap { $0["path"]?.string })
        return list("problems").filter { !pending.contains($0["path"]?.string ?? "") }
    }

    func list(_ name: String) -> [JSONValue] { json[name]?.items ?? [] }
    func string(_ name: String) -> String { json[name]?.string ?? "" }

    var isUpToDate: Bool { json["up_to_date"]?.boolean == true }
    var pendingCount: Int { json["pending_count"]?.integer ?? 0 }

    /// The state in one line. For a stop, it names the next command.
    var headline: String {
        let state = string("state")
        let waiting = counted(pendingCount, "item")
        switch state {
        case "scanning": return "Scanning"
        case "syncing": return "Syncing: \(waiting) left"
        case "idle":
            if !string("reason").isEmpty { return "Not synced: \(string("reason"))" }
            let count = list("problems").count
            if count > 0 { return "\(counted(count, "item")) could not be synced" }
            return isUpToDate ? "Up to date" : "\(waiting) not synced yet"
        default:
            let details = [string("reason"), string("remedy")].filter { !$0.isEmpty }
            return state.prefix(1).uppercased() + state.dropFirst() + ": "
                + details.joined(separator: "; ")
        }
    }

    /// A line for each problem, conflict and warning.
    var notices: [String] {
        list("problems").map { problem in
            let field = { problem[$0]?.string ?? "" }
            return "not synced: \(field("path")): \(field("reason")). \(field("remedy"))"
        }
            + list("conflicts").map { "conflicted copy: \($0["path"]?.string ?? "")" }
            + list("warnings").map { "warning: \($0.string ?? "")" }
    }

    private var pendingLines: [String] {
        let sorted = list("pending").sorted { $0["path"]?.string ?? "" < $1["path"]?.string ?? "" }
        let lines = sorted.prefix(20).compactMap { change -> String? in
            guard let path = change["path"]?.string,
                let action = SyncChange.Action.all.first(where: {
                    $0.name == change["action"]?.string
                })
            else { return nil }
            let change = SyncChange(action: action, path: path, oldPath: change["old_path"]?.string)
            return "waiting to " + change.text(isDone: false)
        }
        let more = pendingCount - lines.count - unlistedProblems.count
        return lines + (more > 0 && !lines.isEmpty ? ["and \(more) more; see --json"] : [])
    }

    var text: String {
        var lines = [headline]
        if json["running"]?.boolean != true {
            let kind = string("kind")
            lines.append(
                "Not \(kind == "mount" ? "mounted" : "running"), so changes on the server are "
                    + "unknown; start with `cairn \(kind) \(shellWord(string("folder")))`")
        }
        if let time = json["last_synced"]?.string { lines.append("Last synced: \(time)") }
        lines += list("transfers").map { transfer in
            let (done, size) = (transfer["done"]?.integer ?? 0, transfer["size"]?.integer ?? 0)
            return "\(transfer["action"]?.string ?? "")ing \(transfer["path"]?.string ?? ""): "
                + "\(shortByteCount(done)) of \(shortByteCount(size))"
        }
        lines += notices + pendingLines
        if let count = json["skipped_count"]?.integer, count > 0 {
            lines.append("Skipped: \(counted(count, "item")) (ignored, mounts or special files)")
        }
        lines += list("special").prefix(20).map { "skipped: \($0.string ?? "")" }
        lines += list("excluded").compactMap(\.string).map {
            "excluded: \($0)" + (isAbsent(excluded: $0) ? " (no such folder)" : "")
        }
        let title =
            "\(string("folder")) <-> \(string("remote")) (\(string("account")) at \(string("server")))"
        return ([title] + lines.map { "  " + $0 }).map { Terminal.escaped($0) }.joined(
            separator: "\n")
    }
}
