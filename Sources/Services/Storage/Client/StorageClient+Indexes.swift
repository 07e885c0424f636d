internal import Schema
package import World

// Requests to search indexes travel over the connections for chunks, which link all nodes.
extension StorageClient {
    /// Sends an encoded `IndexRequest` to a node, which may be this one. Returns the encoded
    /// `IndexResponse`, or nil after a failure or at the deadline.
    package func askIndex(
        at node: UInt64, _ request: [UInt8], until deadline: Instant
    ) async -> [UInt8]? {
        guard node == own, let local else {
            return try? await ask(node, .index(IndexMessage()), body: request, until: deadline).data
        }
        indexTicketLast += 1
        let ticket = indexTicketLast
        return await withCheckedContinuation { continuation in
            indexWaiters[ticket] = continuation
            // The index's disk may stall, so the deadline is kept here.
            ring(at: deadline) { [self] in endIndexRequest(ticket, with: nil) }
            Task(executorPreference: lane) {
                await self.endIndexRequest(ticket, with: local.indexService(request))
            }
        }
    }

    private func endIndexRequest(_ ticket: UInt64, with response: [UInt8]?) {
        indexWaiters.removeValue(forKey: ticket)?.resume(returning: response)
    }
}
