internal import Coding
internal import Crypto
internal import Identity
internal import JSON
internal import Outbound
internal import Telemetry
internal import World

/// Sends messages to push services (RFC 8030). Users choose the endpoints, so any may be hostile.
///
/// 1. A job waits only briefly for the answers. Slower requests continue without it.
/// 2. After that, the account is slow for a while, and its jobs don't wait at all.
/// 3. Slow accounts can have only a limited number of requests running, alone and together.
actor PushSender {
    struct Message {
        let bytes: [UInt8]
        /// How the operator of a push service can reach the sender: an HTTPS or mailto URL.
        let contact: String
        let allowsPrivate: Bool
    }

    private static let waitTime = Duration.seconds(2)
    private static let timeout = Duration.seconds(20)
    private static let slowTime = Duration.seconds(60)
    private static let accountRequestCountMax = 20
    private static let requestCountMax = 128

    private let authenticator: Authenticator
    private let clock: any Clock
    private let logger: Logger
    /// The account of each running request.
    private var running: [AccountID] = []
    private var slowUntil: [AccountID: Instant] = [:]

    init(_ authenticator: Authenticator, clock: any Clock, logger: Logger) {
        self.authenticator = authenticator
        self.clock = clock
        self.logger = logger
    }

    /// Sends a message to browsers of one account. Returns whether to send it again later, which
    /// is only so if no browser can have got it. Otherwise one would show it twice.
    func send(_ message: Message, to recipients: [PushRecipient], of account: AccountID)
        async throws -> Bool
    {
        let key = try await authenticator.push.pushKey()
        let requests = try recipients.map { ($0, try request(message, $0, signedWith: key)) }
        slowUntil = slowUntil.filter { $0.value > clock.now() }
        let isSlow = slowUntil[account] != nil
        if isSlow {
            let room = min(
                Self.accountRequestCountMax - running.count { $0 == account },
                Self.requestCountMax - running.count)
            guard room >= requests.count else { return true }
        }
        let (stream, sink) = AsyncStream.makeStream(of: Outcome.self)
        for (recipient, request) in requests {
            running.append(account)
            Task {
                sink.yield(await run(request, to: recipient))
                if let index = running.firstIndex(of: account) { running.remove(at: index) }
            }
        }
        guard !isSlow else { return false }
        let timer = Task {
            try? await Task.sleep(for: Self.waitTime)
            sink.finish()
        }
        defer { timer.cancel() }
        var outcomes: [Outcome] = []
        for await outcome in stream {
            outcomes.append(outcome)
            if outcomes.count == requests.count {
                return outcomes.contains(.unavailable) && !outcomes.contains(.accepted)
            }
        }
        slowUntil[account] = clock.now() + Self.slowTime
        return false
    }

    private enum Outcome { case accepted, refused, unavailable }

    private func run(_ request: HTTPPost, to recipient: PushRecipient) async -> Outcome {
        let reason: String
        let isTemporary: Bool
        do {
            let status = try await request.send().status
            if (200..<300).contains(status) { return .accepted }
            if status == 404 || status == 410 {
                // If the removal fails, the next message causes another.
                try? await authenticator.push.remove(recipient)
                return .refused
            }
            (reason, isTemporary) = ("status \(status)", status == 429 || status >= 500)
        } catch {
            let advice = error.kind == .privateAddress ? "; see `push.allow-private`" : ""
            reason = error.description + advice
            isTemporary = [.unreachable, .timedOut, .failed].contains(error.kind)
        }
        logger.warning(
            "push failed",
            [
                "account": .text("\(recipient.account.rawValue)"),
                "service": .text(recipient.endpoint.origin), "reason": .text(reason),
            ])
        return isTemporary ? .unavailable : .refused
    }

    private func request(_ message: Message, _ recipient: PushRecipient, signedWith key: PrivateKey)
        throws -> HTTPPost
    {
        // The token of RFC 8292 may be valid for a day. Half of that allows for wrong clocks.
        let header = object([("typ", .string("JWT")), ("alg", .string("ES256"))])
        let claims = object([
            ("aud", .string(recipient.endpoint.origin)), ("sub", .string(message.contact)),
            ("exp", number(clock.wallTime().stored / 1_000_000_000 + 12 * 3_600)),
        ])
        let signed = [header, claims].map { Base64URL.encode(Array($0.text.utf8)) }
            .joined(separator: ".")
        let signature = Base64URL.encode(try key.signES256(Array(signed.utf8)))
        let publicKey = Base64URL.encode(try key.p256Point())
        var post = HTTPPost(
            recipient.endpoint.url,
            headers: [
                "Authorization: vapid t=\(signed).\(signature), k=\(publicKey)", "TTL: 86400",
                "Content-Encoding: aes128gcm", "Content-Type: application/octet-stream",
            ],
            body: try encryptPushMessage(
                message.bytes, for: recipient.key, secret: recipient.secret,
                key: .generate(.p256), salt: Random.bytes(count: 16)),
            timeout: Self.timeout)
        post.responseByteCountMax = 16 << 10
        post.isPublicOnly = !message.allowsPrivate
        return post
    }
}
