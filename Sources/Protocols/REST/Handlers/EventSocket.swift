internal import Files
internal import HTTP
internal import World

/// A WebSocket that sends a message whenever its watcher reports a change. The client then fetches
/// `sync/changes`. The socket closes if the watcher fails, as it does after a session has ended.
///
/// `@unchecked Sendable`: the variables are used on the socket's loop only.
final class EventSocket: WebSocketHandler, @unchecked Sendable {
    /// The change watcher, until the socket opens and its task takes the watcher over.
    private var watcher: ChangeWatcher?
    private var watching: Task<Void, Never>?
    private weak var socket: WebSocket?

    init(_ watcher: ChangeWatcher) { self.watcher = watcher }

    func webSocketOpened(_ socket: WebSocket) {
        guard let watcher = watcher.take() else { return }
        self.socket = socket
        let loop: any Lane = socket.eventLoop
        watching = Task(executorPreference: loop) { [self] in
            var watcher = watcher
            while (try? await watcher.next()) != nil {
                loop.run { [self] in
                    if self.socket?.send(#"{"type":"change"}"#) == .refused { self.socket?.abort() }
                }
            }
            loop.run { [self] in self.socket?.close(.goingAway, reason: "connect again") }
        }
    }

    func webSocket(_ socket: WebSocket, received text: String) {}
    func webSocket(_ socket: WebSocket, received bytes: RawSpan) {}
    func webSocketDrained(_ socket: WebSocket) {}

    func webSocketClosed(_ socket: WebSocket, _ code: WebSocketCloseCode, reason: String) {
        self.socket = nil
        watching.take()?.cancel()
    }
}
