internal import CCurl

/// Runs one libcurl request at a time, and aborts it if it is interrupted or stalls.
///
/// `@unchecked Sendable`: one thread runs the requests, and libcurl lets any thread wake it up.
@safe final class SupervisedRunner: @unchecked Sendable {
    private let multi = unsafe curl_multi_init()

    /// Direct transfers alternate between the storage nodes, so several connections stay open.
    init() { unsafe _ = cairn_keep_connections(multi, 16) }

    deinit { unsafe curl_multi_cleanup(multi) }

    func wakeUp() { unsafe _ = curl_multi_wakeup(multi) }

    func run(
        _ handle: UnsafeMutableRawPointer, to url: String, _ supervision: Supervision,
        _ isDead: (Duration) -> Bool
    ) throws(HTTPConnection.Failure) -> CURLcode {
        guard unsafe curl_multi_add_handle(multi, handle) == CURLM_OK else {
            return CURLE_FAILED_INIT
        }
        supervision.interruption?.attach(self)
        defer {
            supervision.interruption?.attach(nil)
            unsafe curl_multi_remove_handle(multi, handle)
        }
        var (byteCount, progressed, seemsDead) = (0, ContinuousClock.now, false)
        while supervision.interruption?.isTriggered != true {
            var runningCount: Int32 = 0
            guard unsafe curl_multi_perform(multi, &runningCount) == CURLM_OK else {
                return CURLE_FAILED_INIT
            }
            if runningCount == 0 { return unsafe cairn_result(multi) }
            if case let count = unsafe cairn_transferred(handle),
                abs(count - byteCount) >= supervision.progressByteCountMin
            {
                (byteCount, progressed, seemsDead) = (count, .now, false)
            }
            let left = supervision.silenceMax - progressed.duration(to: .now)
            guard left > .zero, !seemsDead else {
                throw HTTPConnection.Failure(
                    kind: .timedOut, description: "\(url): the server doesn't answer")
            }
            // Finding that out takes time, so the request gets another turn before it is aborted.
            seemsDead = isDead(supervision.silenceMax - left)
            let milliseconds = seemsDead ? 0 : Int32(min(left / .milliseconds(1), 1_000)) + 1
            unsafe curl_multi_poll(multi, nil, 0, milliseconds, nil)
        }
        throw HTTPConnection.Failure(kind: .interrupted, description: "the request was interrupted")
    }
}
