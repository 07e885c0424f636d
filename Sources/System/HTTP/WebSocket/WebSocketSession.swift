internal import CWslay

/// Receives the messages that a session decodes.
package protocol WebSocketSessionDelegate: AnyObject {
    func session(received text: String)
    func session(received bytes: RawSpan)
}

/// The server side of the WebSocket protocol, without I/O: it converts between bytes and messages.
/// wslay handles the framing.
///
/// To use it, pass input to `receive`. Then repeat `fillOutput`, sending from `output`, and `drop`
/// until `output` stays empty. `isOver` says when nothing more is to be sent or received.
///
/// Invariants:
/// 1. wslay's context takes 9 KB, so it exists only during activity: an unfinished frame or
///    message, unsent bytes, or a close. `byteCountFramed == byteCountFed` means that it holds no
///    partial frame.
/// 2. Messages are assembled here. So their memory depends on the bytes received, not on the length
///    in the header, and fragments cost nothing extra.
/// 3. `output` exceeds `byteCountOutputMax` by at most one header or short body.
///
/// A session is not thread-safe, and has one owner.
@safe package final class WebSocketSession {
    package static let byteCountOutputMax = 64 << 10
    /// The memory overhead of a queued message.
    private static let byteCountOverhead = 128

    private let byteCountMessageMax: Int
    private var context: wslay_event_context_ptr?
    private var input: UnsafeRawBufferPointer = unsafe .init(start: nil, count: 0)
    private var delegate: (any WebSocketSessionDelegate)?
    private var isReceiving = false
    private var byteCountFed = 0
    private var byteCountFramed = 0
    private var byteCountFrame = 0
    private var isFrameOfMessage = false
    private var message: [UInt8] = []
    private var isInMessage = false
    private var isText = false
    private var isFinal = false
    private var isTooBig = false

    package private(set) var output: [UInt8] = []
    /// The close frame of the peer. The code is `none` if the frame had none.
    package private(set) var closeReceived: (code: WebSocketCloseCode, reason: String)?
    /// The code of our close frame, once that is in `output`.
    package private(set) var closeSent: WebSocketCloseCode?
    private var isClosing = false
    /// Our close frame, held back until earlier messages are in `output`. wslay would send it ahead
    /// of them.
    private var closeToSend: (code: WebSocketCloseCode, reason: [UInt8])?
    /// Whether wslay rejected a frame's header. The close frame that wslay then queues doesn't
    /// state that reason.
    private var isGarbled = false

    package init(byteCountMessageMax: Int) {
        precondition(byteCountMessageMax >= 125, "a control frame's body must fit")
        self.byteCountMessageMax = byteCountMessageMax
    }

    deinit {
        unsafe wslay_event_context_free(context)
    }

    /// Whether wslay's context is freed, so that the idle session uses no memory beyond this
    /// object.
    package var isIdle: Bool { unsafe context == nil }

    package var isOpen: Bool { !isClosing && closeReceived == nil }

    /// Whether input from the peer is still processed.
    package var isReadable: Bool {
        guard let context = unsafe context else { return true }
        return unsafe wslay_event_want_read(context) != 0
    }

    package var byteCountUnsent: Int {
        guard let context = unsafe context, closeSent == nil else { return output.count }
        let queued = unsafe wslay_event_get_queued_msg_length(context)
        let count = unsafe wslay_event_get_queued_msg_count(context)
        return output.count + queued + count * Self.byteCountOverhead
    }

    // MARK: Receiving

    package func receive(_ bytes: RawSpan, _ delegate: any WebSocketSessionDelegate) {
        guard isReadable, let context = unsafe makeContext() else { return }
        precondition(!isReceiving, "receive must not be called from the delegate")
        isReceiving = true
        self.delegate = delegate
        unsafe bytes.withUnsafeBytes { bytes in
            unsafe input = bytes
            if unsafe wslay_event_recv(context) != 0 {
                isGarbled = true
                unsafe wslay_event_shutdown_read(context)
            }
            unsafe input = .init(start: nil, count: 0)
        }
        self.delegate = nil
        isReceiving = false
        if isTooBig { close(.messageTooBig, reason: "more than \(byteCountMessageMax) bytes") }
        freeContextIfIdle()
    }

    private func frameBegan(byteCount: Int, isFinal: Bool, opcode: UInt8) {
        byteCountFrame = byteCount
        byteCountFramed += 2 + 4 + (byteCount < 126 ? 0 : byteCount < 65536 ? 2 : 8)
        isFrameOfMessage = opcode < 8
        guard isFrameOfMessage else { return }
        self.isFinal = isFinal
        if opcode != UInt8(WSLAY_CONTINUATION_FRAME.rawValue) {
            isInMessage = true
            isText = opcode == UInt8(WSLAY_TEXT_FRAME.rawValue)
        }
    }

    private func frameReceived(_ bytes: UnsafeRawBufferPointer) {
        guard isFrameOfMessage, !isTooBig else { return }
        guard message.count + bytes.count <= byteCountMessageMax else {
            isTooBig = true
            message = []
            if let context = unsafe context { unsafe wslay_event_shutdown_read(context) }
            return
        }
        unsafe message.append(contentsOf: bytes)
    }

    private func frameEnded() {
        byteCountFramed += byteCountFrame
        guard isFrameOfMessage, isFinal, !isTooBig else { return }
        isInMessage = false
        let message = self.message
        self.message = []
        guard isOpen else { return }
        if isText {
            delegate?.session(received: String(decoding: message, as: UTF8.self))
        } else {
            unsafe delegate?.session(received: message.span.bytes)
        }
    }

    private func closeArrived(_ code: UInt16, _ reason: UnsafeRawBufferPointer) {
        closeReceived = (
            code == 0 ? .none : WebSocketCloseCode(code),
            unsafe String(decoding: reason, as: UTF8.self)
        )
    }

    // MARK: Sending

    /// Queues a text message. Returns false once the session is closing.
    package func send(_ text: String) -> Bool {
        var text = text
        return text.withUTF8 { unsafe send(WSLAY_TEXT_FRAME, UnsafeRawBufferPointer($0)) }
    }

    package func send(_ bytes: RawSpan) -> Bool {
        unsafe bytes.withUnsafeBytes { unsafe send(WSLAY_BINARY_FRAME, $0) }
    }

    package func ping() -> Bool {
        unsafe send(WSLAY_PING, .init(start: nil, count: 0))
    }

    private func send(_ opcode: wslay_opcode, _ bytes: UnsafeRawBufferPointer) -> Bool {
        guard isOpen, let context = unsafe makeContext() else { return false }
        var message = unsafe wslay_event_msg(
            opcode: UInt8(opcode.rawValue),
            msg: bytes.assumingMemoryBound(to: UInt8.self).baseAddress,
            msg_length: bytes.count)
        return unsafe wslay_event_queue_msg(context, &message) == 0
    }

    /// Starts the closing handshake, after the queued messages. The peer's reply appears in
    /// `closeReceived`.
    package func close(_ code: WebSocketCloseCode, reason: String = "") {
        guard isOpen, unsafe makeContext() != nil else { return }
        isClosing = true
        // A control frame holds at most 125 bytes, two of them for the code.
        var bytes: [UInt8] = []
        for scalar in reason.unicodeScalars {
            let more = Array(String(scalar).utf8)
            guard bytes.count + more.count <= 123 else { break }
            bytes += more
        }
        closeToSend = (code, bytes)
    }

    /// Moves queued bytes to `output`, as many as fit.
    package func fillOutput() {
        guard let context = unsafe context else { return }
        if unsafe wslay_event_want_write(context) != 0 { unsafe wslay_event_send(context) }
        if unsafe wslay_event_want_write(context) == 0, let (code, reason) = closeToSend.take() {
            unsafe wslay_event_queue_close(context, code.rawValue, reason, reason.count)
            unsafe wslay_event_send(context)
        }
        if closeSent == nil, unsafe wslay_event_get_close_sent(context) != 0 {
            closeSent = unsafe WebSocketCloseCode(wslay_event_get_status_code_sent(context))
            isClosing = true
            if isGarbled, closeSent == WebSocketCloseCode.none, output.suffix(2) == [0x88, 0] {
                closeSent = .protocolError
                output.replaceSubrange((output.count - 2)..., with: [0x88, 2, 0x03, 0xEA])
            }
        }
        freeContextIfIdle()
    }

    /// Removes `count` bytes that were sent from the start of `output`.
    package func drop(_ count: Int) {
        if count == output.count {
            // Free the memory too, so that an idle connection holds none.
            output = []
        } else {
            output.removeFirst(count)
        }
    }

    /// Whether the session is finished: nothing more will be sent, and further input is ignored.
    package var isOver: Bool {
        closeSent != nil && output.isEmpty && (closeReceived != nil || !isReadable)
    }

    // MARK: wslay

    /// Frees wslay's context if the session is idle (invariant 1).
    private func freeContextIfIdle() {
        guard let context = unsafe context, !isReceiving, byteCountFed == byteCountFramed,
            !isInMessage, isOpen, closeSent == nil,
            unsafe wslay_event_want_write(context) == 0, unsafe wslay_event_want_read(context) != 0
        else { return }
        unsafe wslay_event_context_free(context)
        unsafe self.context = nil
        byteCountFed = 0
        byteCountFramed = 0
    }

    private func makeContext() -> wslay_event_context_ptr? {
        if let context = unsafe context { return unsafe context }
        var callbacks = Self.callbacks
        // wslay's pointer is unretained: its context ends before the session.
        unsafe wslay_event_context_server_init(
            &context, &callbacks, Unmanaged.passUnretained(self).toOpaque())
        guard let context = unsafe context else { return nil }
        unsafe wslay_event_config_set_no_buffering(context, 1)
        unsafe wslay_event_config_set_max_recv_msg_length(context, UInt64(byteCountMessageMax))
        return unsafe context
    }

    private static func session(_ context: UnsafeMutableRawPointer?) -> WebSocketSession {
        unsafe Unmanaged<WebSocketSession>.fromOpaque(context!).takeUnretainedValue()
    }

    private static let callbacks = unsafe wslay_event_callbacks(
        recv_callback: { wslay, room, count, _, context in
            let session = unsafe session(context)
            let taken = min(count, unsafe session.input.count)
            guard taken > 0, let room = unsafe room else {
                unsafe wslay_event_set_error(wslay, WSLAY_ERR_WOULDBLOCK.rawValue)
                return -1
            }
            unsafe UnsafeMutableRawBufferPointer(start: room, count: taken)
                .copyMemory(from: .init(rebasing: session.input[..<taken]))
            unsafe session.input = .init(rebasing: session.input[taken...])
            session.byteCountFed += taken
            return taken
        },
        send_callback: { wslay, bytes, count, _, context in
            let session = unsafe session(context)
            let room = max(byteCountOutputMax - session.output.count, 0)
            // Frame headers and the bodies of control frames are never split when they are added to
            // the output.
            let taken = count <= 125 && room > 0 ? count : min(count, room)
            guard taken > 0 else {
                unsafe wslay_event_set_error(wslay, WSLAY_ERR_WOULDBLOCK.rawValue)
                return -1
            }
            unsafe session.output.append(
                contentsOf: UnsafeBufferPointer(start: bytes, count: taken))
            return taken
        },
        genmask_callback: nil,
        on_frame_recv_start_callback: { _, frame, context in
            let frame = unsafe frame!.pointee
            unsafe session(context).frameBegan(
                byteCount: Int(frame.payload_length), isFinal: frame.fin != 0, opcode: frame.opcode)
        },
        on_frame_recv_chunk_callback: { _, chunk, context in
            let chunk = unsafe chunk!.pointee
            unsafe session(context).frameReceived(
                UnsafeRawBufferPointer(start: chunk.data, count: chunk.data_length))
        },
        on_frame_recv_end_callback: { _, context in
            unsafe session(context).frameEnded()
        },
        on_msg_recv_callback: { _, message, context in
            let message = unsafe message!.pointee
            guard unsafe message.opcode == UInt8(WSLAY_CONNECTION_CLOSE.rawValue) else { return }
            let body = unsafe UnsafeRawBufferPointer(start: message.msg, count: message.msg_length)
            unsafe session(context).closeArrived(
                message.status_code, .init(rebasing: body.dropFirst(2)))
        })
}
