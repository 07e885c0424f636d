package import APIModel

extension APIClient {
    /// Sends a copy or a move, and continues it until it is complete. Returns nil if the user can't
    /// see the item afterwards.
    package func complete<Operation: APIOperation>(
        _ operation: Operation, key: String? = nil, progress: (API.Transfer) -> Void
    ) throws -> API.Item? where Operation.Output == API.Item {
        let response = try send(operation, key: key)
        if response.status == 204 { return nil }
        guard response.status == 202 else { return try Self.output(API.Item.self, of: response) }
        var transfer = try Self.output(API.Transfer.self, of: response)
        while let token = transfer.token {
            progress(transfer)
            transfer = try call(API.ContinueTransfer { $0.token = token })
        }
        return transfer.item
    }
}
