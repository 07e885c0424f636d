internal import CMicroHTTPD
// Without this import, `checkIsolated` would be the standard library's, which traps on every loop.
internal import Platform
package import World

/// Writes the body of a streamed response. Each `write` returns when the connection has accepted
/// the bytes, which depends on how fast the client reads. There is no other buffering.
///
/// `@unchecked Sendable`: used on its server's loop only, which is checked.
@safe package final class ResponseWriter: @unchecked Sendable {
    /// The request that is being answered. Nil once it has ended.
    private var request: Request?
    private let byteCount: Int?
    private var byteCountWritten = 0
    private var pending: PendingBodyWrite?
    /// Whether libmicrohttpd sends the pending write straight from its buffer.
    private var isSentInPlace = false
    private var end = CompletionState.open
    private var reason = ConnectionError.closed

    private enum CompletionState {
        case open
        case finished
        case failed
    }

    private enum BodyBytes {
        case array([UInt8])
        case buffer(AlignedBuffer, from: Int)
    }

    private struct PendingBodyWrite {
        let source: BodyBytes
        let byteCount: Int
        var byteCountTaken = 0
        let continuation: CheckedContinuation<Void, any Error>?
    }

    init(request: Request, byteCount: Int?) {
        self.request = request
        self.byteCount = byteCount
    }

    /// Creates a writer for a body that is already in memory.
    init(request: Request, bytes: [UInt8]) {
        self.request = request
        byteCount = bytes.count
        pending = PendingBodyWrite(source: .array(bytes), byteCount: bytes.count, continuation: nil)
        end = .finished
    }

    nonisolated(nonsending) package func write(_ bytes: [UInt8]) async throws {
        try await write(.array(bytes), byteCount: bytes.count)
    }

    /// Writes the filled part of the buffer, which may be reused when this returns.
    nonisolated(nonsending) package func write(_ buffer: AlignedBuffer) async throws {
        try await write(buffer, 0..<buffer.byteCount)
    }

    /// Writes a part of the buffer.
    nonisolated(nonsending) package func write(
        _ buffer: AlignedBuffer, _ range: Range<Int>
    ) async throws {
        precondition(range.upperBound <= buffer.byteCount)
        try await write(.buffer(buffer, from: range.lowerBound), byteCount: range.count)
    }

    nonisolated(nonsending) private func write(_ source: BodyBytes, byteCount: Int) async throws {
        guard let request else { throw reason }
        request.loop.checkIsolated()
        precondition(pending == nil && end == .open, "a response has one writer at a time")
        guard byteCount > 0 else { return }
        byteCountWritten += byteCount
        if let promised = self.byteCount, byteCountWritten > promised {
            throw LengthMismatch(promised: promised, written: byteCountWritten)
        }
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, _>) in
            // This closure may run in a later turn of the loop, after the request has ended.
            guard self.request != nil else { return continuation.resume(throwing: reason) }
            pending = PendingBodyWrite(
                source: source, byteCount: byteCount, continuation: continuation)
            request.connection?.bodyToSendIsReady()
        }
    }

    private struct LengthMismatch: Error {
        let promised: Int
        let written: Int
    }

    func finish() {
        if let byteCount, byteCount != byteCountWritten {
            return fail(LengthMismatch(promised: byteCount, written: byteCountWritten))
        }
        end = .finished
        request?.connection?.bodyToSendIsReady()
    }

    /// Aborts the response. The client notices because the connection ends before the declared
    /// length or the last chunk.
    func fail(_ error: any Error) {
        end = .failed
        guard let request, let connection = request.connection else { return }
        if !(error is ConnectionError), !(error is CancellationError) {
            connection.report(request, "the response was aborted: \(error)")
        }
        connection.bodyToSendIsReady()
    }

    /// `reason` is nil if the whole response was sent.
    func ended(_ reason: ConnectionError?) {
        let request = request.take()
        self.reason = reason ?? .closed
        guard let pending = pending.take() else { return }
        guard isSentInPlace, reason == nil else {
            pending.continuation?.resume(throwing: self.reason)
            return
        }
        request?.byteCountSent = pending.byteCount
        pending.continuation?.resume()
    }

    /// Returns the pending write if it is the whole body, for sending without a copy. That write
    /// then lasts until the request has ended.
    func takeWholeBody() -> (buffer: AlignedBuffer, range: Range<Int>)? {
        guard let pending, pending.byteCount == byteCount,
            case .buffer(let buffer, let start) = pending.source
        else { return nil }
        isSentInPlace = true
        return (buffer, start..<start + pending.byteCount)
    }

    /// Called when the connection can send. Fills `room` with body bytes and returns their count,
    /// or a code for why there are none.
    func fill(_ room: UnsafeMutableRawBufferPointer) -> Int {
        guard let connection = request?.connection, !connection.isEnding else {
            return content_failed
        }
        guard var pending = pending.take() else {
            switch end {
            case .finished: return content_ended
            case .failed: return content_failed
            case .open:
                connection.suspend()
                return 0
            }
        }
        let count = min(room.count, pending.byteCount - pending.byteCountTaken)
        let range = pending.byteCountTaken..<pending.byteCountTaken + count
        switch pending.source {
        case .array(let bytes):
            unsafe bytes.withUnsafeBytes {
                unsafe room.copyMemory(from: .init(rebasing: $0[range]))
            }
        case .buffer(let buffer, let start):
            buffer.withBytes { span in
                unsafe span.withUnsafeBytes {
                    let part = start + range.lowerBound..<start + range.upperBound
                    unsafe room.copyMemory(from: .init(rebasing: $0[part]))
                }
            }
        }
        pending.byteCountTaken += count
        request?.byteCountSent += count
        connection.extendDownloadDeadline(byteCount: count)
        if pending.byteCountTaken == pending.byteCount {
            pending.continuation?.resume()
        } else {
            self.pending = pending
        }
        return count
    }
}
