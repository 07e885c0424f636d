import Platform

/// An actor that answers a server's requests. It is pinned to the server's loop, so that calling it
/// needs no thread switch.
package protocol RequestHandler: Actor {
    /// The fast path for cheap responses, called before any body is read. Its response is sent at
    /// once, without a task. Nil passes the request on to `respond`.
    func answer(_ request: Request) throws -> Response?

    /// Handles a request in a task, which is cancelled when the client disconnects. A thrown
    /// `HTTPError` becomes the response. Any other error is reported, and results in status 500.
    func respond(to request: Request) async throws -> Response
}

extension RequestHandler {
    package func answer(_ request: Request) throws -> Response? { nil }
}

extension RequestHandler {
    /// The task prefers the loop. Otherwise it would resume on the shared thread pool after each
    /// wait, where other work may delay it.
    func start(_ request: Request, on loop: EventLoop) -> Task<Void, Never> {
        Task(executorPreference: loop) { await self.serve(request) }
    }

    private func serve(_ request: Request) async {
        defer { request.taskEnded() }
        do {
            let response = try await respond(to: request)
            guard let writer = request.send(response) else { return }
            guard case .stream(_, let write) = response.body else { return }
            do {
                try await write(writer)
                writer.finish()
            } catch {
                writer.fail(error)
            }
        } catch {
            request.fail(error)
        }
    }
}
