internal import World

/// A message connection over a byte stream. `FrameDecoder` describes the wire format.
///
/// Each side sends its preface as soon as the stream is open. The connection is open when the
/// peer's preface has arrived. Under TLS 1.3 a client finishes its handshake before the server
/// checks its certificate. So only the preface tells the client that it was accepted.
///
/// The stream retains the connection as its handler only until it closes, which breaks the
/// reference cycle.
/// `@unchecked Sendable` because everything happens on the stream's lane.
final class FramedConnection: MessageConnection, StreamHandler, @unchecked Sendable {
    /// Whether the connection is outgoing or accepted. This determines which callback is notified
    /// when it opens or fails.
    enum Origin {
        case asked(any ConnectionHandler)
        case accepted(
            accept: FramedNetwork.Accept, refused: FramedNetwork.Refused)
    }

    let remote: Endpoint
    private let settings: ConnectionSettings
    private let origin: Origin
    private var stream: (any ByteStream)?
    private var handler: (any ConnectionHandler)?
    private var decoder: FrameDecoder
    private var isOpen = false
    private var wasOpen = false
    /// The reason why we aborted the stream. The stream itself doesn't know it.
    private var failure: NetworkError?
    private var timer: (any LaneTimer)?

    init(remote: Endpoint, settings: ConnectionSettings, lane: any Lane, origin: Origin) {
        self.remote = remote
        self.settings = settings
        self.origin = origin
        if case .asked(let handler) = origin { self.handler = handler }
        decoder = FrameDecoder(byteCountMessageMax: settings.byteCountMessageMax)
        timer = lane.makeTimer { [unowned self] in
            end(.timedOut(after: settings.stream.connectTimeout))
        }
    }

    /// Attaches the stream. Call this once, before any other method.
    func use(_ stream: any ByteStream) {
        self.stream = stream
    }

    // MARK: Public interface

    var peer: PeerName { stream?.peer ?? PeerName("") }
    var peerKey: [UInt8] { stream?.peerKey ?? [] }

    var byteCountUnsent: Int { stream?.byteCountUnsent ?? 0 }
    var roundTrip: Duration? { stream?.roundTrip }

    func send(_ head: RawSpan, _ body: RawSpan) -> WriteOutcome {
        let byteCount = head.byteCount + body.byteCount
        guard isOpen, let stream, byteCount <= settings.byteCountMessageMax,
            stream.hasSpace(for: FrameDecoder.byteCountHeader + byteCount)
        else { return .refused }
        // The stream has space for all three parts of the frame. A write can only fail if the
        // stream has closed, and then the remaining writes fail too.
        var outcome = unsafe stream.write(FrameDecoder.header(byteCount: byteCount).span.bytes)
        if head.byteCount > 0 { outcome = stream.write(head) }
        if body.byteCount > 0 { outcome = stream.write(body) }
        return outcome
    }

    func close() {
        isOpen = false
        stream?.close()
    }

    func abort() {
        isOpen = false
        stream?.abort()
    }

    // MARK: Stream callbacks

    func streamOpened(_ stream: any ByteStream) {
        timer?.arm(after: settings.stream.connectTimeout)
        let preface = FrameDecoder.preface
        _ = unsafe stream.write(preface.span.bytes)
    }

    func stream(_ stream: any ByteStream, received bytes: RawSpan) -> Int {
        do {
            try decoder.decode(bytes) { message in
                openOnce()
                guard isOpen else { return false }
                handler?.link(self, received: message)
                return isOpen
            }
            if decoder.hasPreface { openOnce() }
        } catch {
            end(.garbage(reason: error.description))
        }
        return bytes.byteCount
    }

    func streamDrained(_ stream: any ByteStream) {
        if isOpen { handler?.connectionDrained(self) }
    }

    func streamClosed(_ stream: any ByteStream, reason: NetworkError) {
        isOpen = false
        timer = nil
        let handler = handler
        self.handler = nil
        switch origin {
        case .accepted(_, let refused) where !wasOpen: refused(remote, failure ?? reason)
        case .asked, .accepted: handler?.connectionClosed(self, reason: failure ?? reason)
        }
    }

    private func openOnce() {
        guard !wasOpen && failure == nil else { return }
        wasOpen = true
        isOpen = true
        timer = nil
        switch origin {
        case .asked: handler?.connectionOpened(self)
        case .accepted(let accept, _):
            handler = accept(self)
            if handler == nil { abort() }
        }
    }

    private func end(_ reason: NetworkError) {
        if failure == nil { failure = reason }
        abort()
    }
}
