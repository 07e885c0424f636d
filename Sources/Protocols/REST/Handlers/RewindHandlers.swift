internal import APIModel
internal import Files
internal import HTTP

// Handlers for rewinds.
extension RESTService {
    static let rewindRoutes = [
        Route(rewindFolder), Route(getRewindHistory), Route(getRewind), Route(confirmRewind),
        Route(cancelRewind), Route(listRewindItems),
    ]

    private func rewindFolder(_ input: API.RewindFolder, _ call: APICall) async throws -> API.Rewind
    {
        try await API.Rewind(
            files.rewind(
                call.item(input.folder), to: input.time, by: input.author,
                isPreview: input.isDryRun, for: call.caller))
    }

    private func getRewindHistory(_ input: API.GetRewindHistory, _ call: APICall) async throws
        -> API.RewindHistory
    {
        let found = try await files.rewinds(of: call.item(input.folder), for: call.caller)
        return API.RewindHistory {
            $0.earliest = found.earliest
            $0.rewinds = found.rewinds.map { API.Rewind($0) }
        }
    }

    private func getRewind(_ input: API.GetRewind, _ call: APICall) async throws -> API.Rewind {
        try await API.Rewind(
            files.rewindStatus(
                Self.rewind(input.rewind), of: call.item(input.folder), for: call.caller))
    }

    private func confirmRewind(_ input: API.ConfirmRewind, _ call: APICall) async throws
        -> API.Rewind
    {
        try await API.Rewind(
            files.confirmRewind(
                Self.rewind(input.rewind), of: call.item(input.folder), for: call.caller))
    }

    private func cancelRewind(_ input: API.CancelRewind, _ call: APICall) async throws -> API.Rewind
    {
        try await API.Rewind(
            files.cancelRewind(
                Self.rewind(input.rewind), of: call.item(input.folder), for: call.caller))
    }

    private func listRewindItems(_ input: API.ListRewindItems, _ call: APICall) async throws
        -> API.ResultPage<API.RewindItem>
    {
        let page = try await files.rewoundItems(
            Self.rewind(input.rewind), of: call.item(input.folder), onlySkipped: input.onlySkipped,
            PageRequest(input.paging), for: call.caller)
        return API.ResultPage(page.elements.map { API.RewindItem($0) }, cursor: page.cursor)
    }

    private static func rewind(_ id: String) throws -> UInt64 {
        guard let number = UInt64(id) else {
            throw HTTPError(status: 404, code: "no_rewind", message: "\(id) is not a rewind id")
        }
        return number
    }
}

extension API.Rewind {
    fileprivate init(_ rewind: FolderRewind) {
        self.init()
        id = "\(rewind.id)"
        state =
            switch rewind.state {
            case .planning: .planning
            case .ready: .ready
            case .running: .running
            case .done: .done
            case .cancelled: .cancelled
            case .failed: .failed
            }
        (time, created, undoTime) = (rewind.time, rewind.created, rewind.undoTime)
        (restored, reverted) = (rewind.restoredCount, rewind.revertedCount)
        (moved, trashed) = (rewind.movedCount, rewind.trashedCount)
        (skipped, done) = (rewind.skippedCount, rewind.doneCount)
    }
}

extension API.RewindItem {
    fileprivate init(_ item: RewoundItem) {
        self.init()
        (id, path) = ("\(item.id)", item.path)
        action =
            switch item.action {
            case .restore: .restore
            case .revert: .revert
            case .move: .move
            case .moveOut: .moveOut
            case .trash: .trash
            }
        (skipped, message) = (item.skipReason?.code, item.skipReason?.message)
    }
}
