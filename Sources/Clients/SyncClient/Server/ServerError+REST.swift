internal import APIModel
internal import Client
internal import JSON
internal import Sync

extension ServerError {
    /// Converts an error of the REST client.
    init(_ error: any Error) {
        switch error {
        case let error as ServerError: self = error
        case let error as APIClient.Refused:
            self.init(status: error.status, code: error.code, error.description)
        default:
            // The request's path would make each message about one outage long and different.
            var text = "\(error)"
            if let start = text.firstRange(of: "/api/v1/")?.lowerBound,
                let end = text[start...].firstRange(of: ": ")?.lowerBound
            {
                text.removeSubrange(start..<end)
            }
            self.init(.unavailable, printable(text))
        }
    }

    /// Converts the body of an error response.
    init(status: Int, body: [UInt8]) {
        let json = try? JSONValue(
            parsing: body, limits: JSONLimits(byteCountMax: 4_096, depthMax: 8))
        let error = json.flatMap { try? API.ErrorResponse(json: $0, .ignore) }?.error
        self.init(
            status: status, code: error?.code ?? "http_\(status)",
            error?.message ?? "the server answered with status \(status)")
    }

    /// Responses that aren't from Cairn, such as a proxy's, have a code that begins with `http_`.
    init(status: Int, code: String, _ message: String) {
        let hint =
            switch (status, code) {
            case (404, "not_found"): "; the server may be too old for sync"
            case (413, "http_413"): "; let the proxy accept request bodies of 16 MiB"
            default: ""
            }
        self.init(Self.kind(status, code), printable(message) + hint)
    }

    private static func kind(_ status: Int, _ code: String) -> Kind {
        guard !code.hasPrefix("http_") else { return .unavailable }
        return switch (status, code) {
        case (410, "folder_gone"): .folderGone
        case (410, "rewound"), (400, "cursor_invalid"): .rewound
        case (410, "resync"): .resync
        case (401, _): .unauthenticated
        case (403, "forbidden"), (403, "access_kept"), (403, "read_only_token"),
            (403, "too_many_shares"), (_, "root"):
            .forbidden
        case (403, "quota_exceeded"), (403, "too_many_abandoned_uploads"), (507, "storage_full"):
            .noSpace
        case (404, "no_item"), (404, "no_drive"), (404, "no_version"), (404, "no_upload"),
            (404, "no_share"):
            .notFound
        case (409, "name_taken"), (409, "cycle"), (412, "changed"), (412, "changed_below"):
            .conflict
        case (423, _): .locked
        case (403, "infected"): .infected
        case (503, "scan_pending"): .scanPending
        case (400, _), (413, _), (422, _), (409, "ambiguous"): .invalid
        default: .unavailable
        }
    }

    static func invalidAnswer(_ problem: String) -> ServerError {
        ServerError(
            .unavailable,
            "the server's answer is invalid: \(problem); check the server's address and version")
    }

    static func require(_ condition: Bool, _ problem: @autoclosure () -> String) throws {
        guard condition else { throw invalidAnswer(problem()) }
    }
}

/// Cuts a server's text, and removes the control characters that a terminal would obey.
func printable(_ text: String, countMax: Int = 1_000) -> String {
    let scalars = text.unicodeScalars.prefix(countMax)
    return String(
        String.UnicodeScalarView(scalars.filter { $0.properties.generalCategory != .control }))
}
