internal import HTTP
internal import Telemetry

/// Counts the events of the HTTP servers, and logs those that need an operator's attention.
struct HTTPEventRecorder: Sendable {
    private let logger: Logger
    private let events: MetricFamily<Counter>

    init(registry: MetricsRegistry, logger: Logger) {
        self.logger = logger
        events = registry.counter(
            "cairn_http_events_total", "What happened to HTTP connections, by kind.",
            labels: ["kind"])
    }

    func note(_ event: ServerEvent) {
        switch event {
        case .connectionAccepted:
            events.child("accepted").add()
        case .webSocketOpened:
            events.child("websocket_opened").add()
        case .webSocketClosed:
            events.child("websocket_closed").add()
        case .connectionRefused(let code):
            events.child("connection_refused").add()
            logger.warning("connection refused", ["code": .text(code)])
        case .requestRefused(let code):
            events.child("request_refused").add()
            logger.info("request refused", ["code": .text(code)])
        case .clientTooSlow(.idle): break
        case .clientTooSlow(let slowness):
            events.child("too_slow").add()
            logger.info("client too slow", ["with": .text("\(slowness)")])
        case .handlerFailed(let method, let path, let reason):
            events.child("handler_failed").add()
            // Log only the start of the URL path, because the rest may contain a public link's
            // secret code.
            let start = path.split(separator: "/").prefix(path.hasPrefix("/api/") ? 3 : 1)
            logger.error(
                "request failed",
                [
                    "method": .text(method), "path": .text("/" + start.joined(separator: "/")),
                    "reason": .text(reason),
                ])
        case .note(let text):
            logger.debug("http engine", ["note": .text(text)])
        }
    }
}
