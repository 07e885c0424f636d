internal import Files
internal import HTTP
internal import Identity
internal import JSON
internal import World

/// The WebSocket of one editor or viewer. One task sends updates, and another one carries out the
/// client's requests in order. Each checks the credentials every time.
///
/// `@unchecked Sendable`: the variables are used on the socket's loop only.
final class EditingSocket: WebSocketHandler, @unchecked Sendable {
    private let id: ItemID
    private let client: UInt64
    private let service: RESTService
    private let writer: CallerRenewal
    private let requests = AsyncStream.makeStream(
        of: EditingMessage.self, bufferingPolicy: .bufferingOldest(8))
    /// The watcher, until the socket opens and its task takes the watcher over.
    private var watcher: EditWatcher?
    private var watching: Task<Void, Never>?
    /// The tasks that wait until the client has read their messages.
    private var pausedSenders: [CheckedContinuation<Void, Never>] = []
    private weak var socket: WebSocket?

    init(
        _ id: ItemID, client: UInt64, _ watcher: EditWatcher, _ service: RESTService,
        writer: @escaping CallerRenewal
    ) {
        self.id = id
        self.client = client
        self.watcher = watcher
        self.service = service
        self.writer = writer
    }

    func webSocketOpened(_ socket: WebSocket) {
        guard let watcher = watcher.take() else { return }
        self.socket = socket
        let loop: any Lane = socket.eventLoop
        watching = Task(executorPreference: loop) { await self.sendUpdates(of: watcher, on: loop) }
        Task(executorPreference: loop) {
            await self.serveRequests(on: loop)
            // The watcher's place also limits the requests that outlast their sockets.
            withExtendedLifetime(watcher) {}
        }
    }

    private func sendUpdates(of watcher: EditWatcher, on loop: any Lane) async {
        var (watcher, names) = (watcher, [AccountID: String]())
        do {
            while true {
                let update = try await watcher.next()
                for editor in update.editors ?? [] where names[editor.user] == nil {
                    names[editor.user] = await service.directory.name(of: editor.user)
                }
                await send(EditingMessage.json(of: update, names: names), on: loop)
            }
        } catch {
            await send(EditingMessage.json(of: error, in: "watch"), on: loop)
            loop.run { [self] in socket?.close(.goingAway) }
        }
    }

    private func serveRequests(on loop: any Lane) async {
        var editor: Caller?
        for await message in requests.stream {
            do {
                let caller = try await writer()
                switch message {
                case .submit(let request):
                    try await service.files.submit(request, to: id, for: caller)
                    editor = caller
                case .save: try await service.files.saveEdits(of: id, for: caller)
                }
            } catch {
                await send(EditingMessage.json(of: error, in: message.type), on: loop)
            }
        }
        // If this fails, the cursor expires.
        if let editor { try? await service.files.stopEditing(id, client: client, for: editor) }
    }

    private func send(_ message: JSONValue, on loop: any Lane) async {
        await withCheckedContinuation { (sender: CheckedContinuation<Void, Never>) in
            loop.run { [self] in
                let outcome = socket?.send(message.text)
                if outcome == .refused { socket?.abort() }
                if outcome == .acceptedPause {
                    pausedSenders.append(sender)
                } else {
                    sender.resume()
                }
            }
        }
    }

    func webSocket(_ socket: WebSocket, received text: String) {
        guard let message = EditingMessage(text, from: client) else {
            return socket.close(.policyViolation, reason: "the message is malformed or too large")
        }
        if case .dropped = requests.continuation.yield(message) {
            socket.close(.policyViolation, reason: "send one edit at a time")
        }
    }

    func webSocket(_ socket: WebSocket, received bytes: RawSpan) {
        socket.close(.policyViolation, reason: "send JSON in text messages")
    }

    func webSocketDrained(_ socket: WebSocket) {
        while let sender = pausedSenders.popLast() { sender.resume() }
    }

    func webSocketClosed(_ socket: WebSocket, _ code: WebSocketCloseCode, reason: String) {
        self.socket = nil
        watching.take()?.cancel()
        requests.continuation.finish()
        webSocketDrained(socket)
    }
}
