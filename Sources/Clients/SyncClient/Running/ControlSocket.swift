internal import Glibc
package import JSON
internal import Platform

/// Sends a request to the process that is syncing a folder. A request is a JSON object with a
/// `command`; an answer with an `error` is a refusal.
package struct ControlSocketClient {
    private let socket: UnixSocket

    /// Nil if no process is syncing the folder.
    package init?(_ state: StateFolder) throws {
        socket = try UnixSocket()
        let code = socket.connect(to: state.socketPath)
        if code == ENOENT || code == ECONNREFUSED { return nil }
        guard code == 0 else {
            throw SyncClientError(code: code, cannot: "connect to \(state.socketPath)")
        }
    }

    /// Sends the connection's only request, and blocks until the answer has arrived.
    package func send(_ request: JSONValue) throws -> JSONValue {
        guard let answer = try sendUnlessEnded(request) else {
            throw SyncClientError("the running client has ended; run the command again")
        }
        return answer
    }

    /// Nil if the process ended before it answered.
    func sendUnlessEnded(_ request: JSONValue, withinSeconds seconds: Int = 0) throws -> JSONValue?
    {
        socket.limitWaiting(SO_RCVTIMEO, toSeconds: seconds)
        socket.send(request)
        let answer = try socket.receive(byteCountMax: 256 << 20)
        if let error = answer?["error"]?.string { throw SyncClientError(error) }
        return answer
    }
}

extension StateFolder {
    var socketPath: String { path + "/socket" }

    /// Answers the requests on the control socket until the process ends. The caller holds the
    /// lock.
    func serve(_ answer: @escaping @Sendable (JSONValue) async throws -> JSONValue) throws {
        let listener = try UnixSocket()
        _ = unsafe unlink(socketPath)
        let code = listener.listen(at: socketPath)
        guard code == 0 else {
            throw SyncClientError(code: code, cannot: "listen at \(socketPath)")
        }
        let writer = try EventLoop(name: "control-answers", mayBlock: true)
        try EventLoop(name: "control", mayBlock: true).run {
            while true {
                guard let peer = listener.accept() else {
                    usleep(100_000)
                    continue
                }
                guard let request = try? peer.receive(byteCountMax: 1 << 20) else { continue }
                Task(executorPreference: writer) {
                    do { peer.send(try await answer(request)) } catch {
                        peer.send(object([("error", .string("\(error)"))]))
                    }
                }
            }
        }
    }
}
