internal import APIModel
internal import Files
internal import HTTP

// Handlers for copies, and for moves between drives.
extension RESTService {
    static let transferRoutes = [Route(responding: copyItem), Route(continueTransfer)]

    private func copyItem(_ input: API.CopyItem, _ call: APICall) async throws -> Response {
        let transfer = try await files.copy(
            call.item(input.item), to: call.item(input.parent), name: input.name, for: call.caller)
        return await response(to: transfer, status: API.CopyItem.status, call)
    }

    private func continueTransfer(_ input: API.ContinueTransfer, _ call: APICall) async throws
        -> API.Transfer
    {
        let transfer = try await files.continueTransfer(input.token, for: call.caller)
        if case .running = transfer.status { call.status = 202 }
        return await describe(transfer, call)
    }

    /// Answers the request that has begun a transfer: with the new item, or with 202 and a token.
    func response(to transfer: Transfer, status: Int, _ call: APICall) async -> Response {
        let described = await describe(transfer, call)
        guard let item = described.item else { return .json(described, status: 202) }
        return .json(item, status: status, item.etag.map { [HeaderField("ETag", $0)] } ?? [])
    }

    private func describe(_ transfer: Transfer, _ call: APICall) async -> API.Transfer {
        var described = API.Transfer {
            $0.itemCount = Int(clamping: transfer.done.itemCount)
            $0.byteCount = Int(clamping: transfer.done.byteCount)
            $0.itemCountTotal = Int(clamping: transfer.total.itemCount)
            $0.byteCountTotal = Int(clamping: transfer.total.byteCount)
        }
        switch transfer.status {
        case .running(let token): described.token = token
        case .complete(let item): described.item = await describe(item, call)
        }
        return described
    }
}
