package import Cluster
package import Files
package import HTTP
internal import Coding
internal import Drive
package import JSON
internal import Schema
internal import World

/// The REST API: translates requests into use cases (`Files`, `Authenticator`) and back. The OpenAPI document
/// that it serves describes every route.
///
/// Its methods run on the loop of the HTTP server that calls them.
package struct API: Sendable {
    package static let prefix = "/api/v1/"

    /// The cluster's epoch, which changes when the cluster is restored from a backup.
    let epoch: UInt64
    let files: Files
    let logins: Authenticator
    /// Returns the addresses of the other gateways, so that clients can fail over.
    let gateways: @Sendable () async -> [String]
    let watch: DriveChangeNotifier
    let thumbnails: Thumbnails
    let clusterStatus: @Sendable () async throws -> JSONValue
    private let isDrained: @Sendable () -> Bool
    private let limits: RequestRateLimiter

    var directory: UserDirectory { logins.directory }

    package init(
        _ files: Files, _ logins: Authenticator, _ watch: DriveChangeNotifier,
        _ thumbnails: Thumbnails,
        epoch: UInt64,
        gateways: @escaping @Sendable () async -> [String],
        clusterStatus: @escaping @Sendable () async throws -> JSONValue,
        isDrained: @escaping @Sendable () -> Bool
    ) {
        self.epoch = epoch
        self.isDrained = isDrained
        limits = RequestRateLimiter(logins)
        self.clusterStatus = clusterStatus
        self.watch = watch
        self.thumbnails = thumbnails
        self.files = files
        self.logins = logins
        self.gateways = gateways
    }

    package func respond(to request: Request) async throws -> Response {
        do {
            return compressed(try await route(request), for: request)
        } catch { throw Self.explained(error) }
    }

    /// Compresses a response. Listings shrink to about a tenth.
    private func compressed(_ response: Response, for request: Request) -> Response {
        guard case .bytes(let bytes) = response.body, bytes.count >= 4_096,
            response.headers.contains(where: { $0.value == "application/json" }),
            request.header("Accept-Encoding")?.contains("gzip") == true
        else { return response }
        var response = response
        response.body = .bytes(Gzip.compressed(bytes))
        response.headers += [
            HeaderField("Content-Encoding", "gzip"), HeaderField("Vary", "Accept-Encoding"),
        ]
        return response
    }

    private func route(_ request: Request) async throws -> Response {
        let names = Array(try request.target.names().dropFirst(2))
        let method = request.method == "HEAD" ? "GET" : request.method
        let routes = Self.routes.filter { $0.matches(names) }
        // The first matching route wins, so `files/upload` is declared before `files/{file_id}`.
        guard let route = routes.first(where: { $0.method == method }) else {
            guard routes.isEmpty else {
                throw HTTPError(
                    status: 405, code: "method_not_allowed",
                    message: "\(request.target.path) takes "
                        + routes.map(\.method).joined(separator: ", "))
            }
            throw HTTPError(
                status: 404, code: "not_found",
                message: "there is no \(request.target.path); "
                    + "\(Self.prefix)openapi.json lists all routes")
        }
        if let refusal = Self.refusal(ofBodyOf: request) { return refusal }
        try requireService()
        let session = try await admit(request, to: route)
        if session?.person.isReadOnly == true, method != "GET", route.path != "logout" {
            throw FilesError.readOnly
        }
        if session?.needsSecondFactor == true, !["me", "logout"].contains(route.names.first) {
            throw HTTPError(
                status: 403, code: "two_factor_required",
                message:
                    "two-factor authentication is required; set it up in the settings of the "
                    + "web page")
        }
        if route.names.first == "admin", session?.person.isAdministrator != true {
            throw HTTPError(
                status: 403, code: "forbidden",
                message: "only administrators of the cluster may do that")
        }
        if method != "GET" { try route.checkQuery(of: request) }
        var call = APICall(request, session, names)
        call.knownFields = route.bodyFields
        try await call.readIdempotencyKey(for: route)
        return try await route.run(self)(call)
    }

    /// Rejects an encoded or partial body. No route supports these, so the body would be mistaken
    /// for the content.
    private static func refusal(ofBodyOf request: Request) -> Response? {
        let codings = request.list("Content-Encoding")?.split { $0 == "," || $0 == " " } ?? []
        if let coding = codings.first(where: { $0.lowercased() != "identity" }) {
            var response = HTTPError(
                status: 415, code: "unsupported_encoding",
                message: "the body is encoded as \(coding); send it without `Content-Encoding`"
            ).response
            response.headers.append(HeaderField("Accept-Encoding", "identity"))
            return response
        }
        guard request.header("Content-Range") != nil else { return nil }
        return HTTPError(
            status: 400, code: "bad_range",
            message: "a request can't have a `Content-Range`; send the whole file, or its chunks"
        ).response
    }

    /// A drained node is in no group, so every request would wait until its deadline.
    func requireService() throws(HTTPError) {
        guard isDrained() else { return }
        throw HTTPError(
            status: 503, code: "node_drained",
            message: "this server is out of service; use another server of the cluster")
    }

    /// Authenticates the request and applies the rate limit. Invalid tokens and links count against
    /// the client's address.
    private func admit(_ request: Request, to route: Route) async throws -> Authenticator.Session? {
        let address = RequestRateLimiter.Caller.address(request.remote.host)
        let session: Authenticator.Session?
        do { session = try await self.session(of: request, for: route) } catch let error
            as HTTPError
        {
            try await limits.admit(address)
            throw error
        }
        let account = session?.person.account ?? 0
        try await limits.admit(account == 0 ? address : .account(account))
        return session
    }

    private func session(of request: Request, for route: Route) async throws -> Authenticator
        .Session?
    {
        if Self.openPaths.contains(route.path) { return nil }
        guard let link = try await logins.link(of: request) else {
            return try await logins.session(of: request)
        }
        guard route.names.count > 1, ["files", "folders"].contains(route.names[0]) else {
            throw HTTPError(
                status: 403, code: "forbidden", message: "a link gives access to its files only")
        }
        // An account may have more rights than the link gives.
        var session =
            (try? await logins.session(of: request))
            ?? Authenticator.Session(guestFrom: request.remote.host)
        if session.person.account == 0 { session.credential = link.code.text }
        session.person.actor.link = link.actor
        session.isUploadOnly = link.row.isUploadOnly == true
        session.hasDownloadLimit = link.row.downloadCountMax != nil
        return session
    }

    func showDocument(_ call: APICall) async throws -> Response {
        Response(
            headers: [HeaderField("Content-Type", "application/json")],
            body: .bytes(Array(Self.document.utf8)))
    }

    func listGateways(_ call: APICall) async throws -> Response {
        .json(object([("gateways", await gatewayURLs(call))]))
    }

    func gatewayURLs(_ call: APICall) async -> JSONValue.Content {
        let scheme = call.request.isSecure ? "https" : "http"
        return array(await gateways().map { JSONValue(.string("\(scheme)://\($0)")) })
    }
}

/// A request together with its authenticated caller.
struct APICall {
    let request: Request
    /// The caller's session. Nil for routes that need no token.
    private let known: Authenticator.Session?
    /// The path's components after the API prefix.
    let names: [String]
    private(set) var idempotency: Idempotency?
    /// The JSON body, if it was read for the digest.
    private var bodyRead: [UInt8]?
    /// The fields that the JSON body may have. Nil if the handler checks that itself.
    fileprivate var knownFields: [Field]?

    var session: Authenticator.Session {
        guard let known else { preconditionFailure("a route without login has no session") }
        return known
    }

    var person: Requester { session.person }
    /// Whether the caller is a guest who uses a link.
    var isGuest: Bool { person.actor.link != nil }

    init(_ request: Request, _ session: Authenticator.Session?, _ names: [String]) {
        self.request = request
        var session = session
        if let device = request.header("Cairn-Device").flatMap({ UInt64($0, radix: 16) }) {
            session?.person.actor.device = device
        }
        known = session
        self.names = names
    }

    /// Parses an item's id: `root`, or the drive and the item's number, as in
    /// `9e3779b97f4a7c15-17`.
    func item(_ id: String) throws(HTTPError) -> ItemID {
        if id == "root" { return ItemID(drive: person.drive, number: WellKnownItem.root) }
        let parts = id.split(separator: "-")
        guard parts.count == 2, parts[0].count <= 16, let drive = UInt64(parts[0], radix: 16),
            let number = UInt64(parts[1])
        else {
            throw HTTPError(
                status: 404, code: "no_item", message: "\(id) is not a file or folder id")
        }
        return ItemID(drive: drive, number: number)
    }

    nonisolated(nonsending) mutating func readIdempotencyKey(for route: Route) async throws {
        guard route.method != "GET", let known, let text = request.header("Idempotency-Key"),
            !text.isEmpty, route.retryWithoutKey == nil
        else { return }
        if case .json = route.body { bodyRead = try await bodyBytes() }
        idempotency = Idempotency(text, request, body: bodyRead ?? [], known)
    }

    /// The base URL at which the caller reaches the web page.
    var page: String {
        "\(request.isSecure ? "https" : "http")://\(request.header("Host") ?? "")"
    }

    func query(_ name: String) throws(HTTPError) -> String? {
        try request.target.queryItem(name)
    }

    /// Reads the body as a JSON object.
    nonisolated(nonsending) func body() async throws -> JSONObjectReader {
        if let bodyRead { return try fields(in: bodyRead) }
        let bytes = try await request.readAll(byteCountMax: 1 << 20)
        return try fields(in: bytes)
    }

    /// Swift 6.3.1 crashes in a release build when these typed throws are part of `body`.
    @inline(never) private func fields(in bytes: [UInt8]) throws -> JSONObjectReader {
        let fields = try JSONObjectReader(bytes)
        if let knownFields { try fields.allowOnly(knownFields.map(\.name)) }
        return fields
    }

    nonisolated(nonsending) private func bodyBytes() async throws -> [UInt8] {
        if let bodyRead { return bodyRead }
        return try await request.readAll(byteCountMax: 1 << 20)
    }
}

struct ItemID: Sendable {
    let drive: UInt64
    let number: UInt64

    var text: String { "\(String(drive, radix: 16))-\(number)" }
}

/// The members of a JSON object, with errors that name them.
struct JSONObjectReader {
    private var members: [String: JSONValue]

    init(_ bytes: [UInt8]) throws(HTTPError) {
        if bytes.isEmpty {
            members = [:]
            return
        }
        do {
            let value = try JSONValue(
                parsing: bytes, limits: JSONLimits(byteCountMax: 1 << 20, depthMax: 16))
            guard case .object(let found) = value.content else {
                throw HTTPError(
                    status: 400, code: "bad_json", message: "the body has to be a JSON object")
            }
            members = Dictionary(found.map { ($0.name, $0.value) }) { one, _ in one }
        } catch let error as HTTPError {
            throw error
        } catch {
            throw HTTPError(status: 400, code: "bad_json", message: "\(error)")
        }
    }

    /// Adds members, replacing existing members of the same name.
    mutating func merge(_ other: JSONObjectReader) {
        members.merge(other.members) { _, new in new }
    }

    mutating func set(_ name: String, to text: String) { members[name] = JSONValue(.string(text)) }

    /// Rejects unknown members, since a misspelled condition, expiry or password must not be
    /// ignored.
    func allowOnly(_ known: [String]) throws(HTTPError) {
        guard let name = members.keys.filter({ !known.contains($0) }).min() else { return }
        let list = known.map { "`\($0)`" }.joined(separator: ", ")
        throw HTTPError(
            status: 400, code: "bad_field",
            message: "the field `\(name)` is unknown; the known fields are \(list)",
            details: ["field": name])
    }

    /// Whether the member is present, even if it is null.
    func has(_ name: String) -> Bool { members[name] != nil }

    func text(_ name: String) throws(HTTPError) -> String? {
        switch members[name]?.content {
        case nil, .null: return nil
        case .string(let text): return text
        default: throw wrong(name, "a string")
        }
    }

    func required(_ name: String) throws(HTTPError) -> String {
        guard let text = try text(name) else { throw wrong(name, "there") }
        return text
    }

    func flag(_ name: String) throws(HTTPError) -> Bool? {
        switch members[name]?.content {
        case nil, .null: return nil
        case .boolean(let flag): return flag
        default: throw wrong(name, "true or false")
        }
    }

    func integer(_ name: String) throws(HTTPError) -> Int? {
        switch members[name]?.content {
        case nil, .null: return nil
        case .number(let number):
            guard let integer = number.integer else { throw wrong(name, "a whole number") }
            return integer
        default: throw wrong(name, "a whole number")
        }
    }

    /// Parses a date member into nanoseconds since 1970.
    func time(_ name: String) throws(HTTPError) -> UInt64? {
        guard let text = try text(name) else { return nil }
        guard let time = WallTime(text: text) else { throw wrong(name, "an RFC 3339 date") }
        return UInt64(clamping: time.nanosecondsSince1970)
    }

    func integers(_ name: String) throws(HTTPError) -> [Int]? {
        switch members[name]?.content {
        case nil, .null: return nil
        case .array(let items):
            return try items.map { (item) throws(HTTPError) in
                guard let integer = item.integer else { throw wrong(name, "whole numbers") }
                return integer
            }
        default: throw wrong(name, "a list")
        }
    }

    func texts(_ name: String) throws(HTTPError) -> [String]? {
        switch members[name]?.content {
        case nil, .null: return nil
        case .array(let items):
            return try items.map { (item) throws(HTTPError) in
                guard case .string(let text) = item.content else { throw wrong(name, "strings") }
                return text
            }
        default: throw wrong(name, "a list")
        }
    }

    private func wrong(_ name: String, _ kind: String) -> HTTPError {
        HTTPError(
            status: 400, code: "bad_field", message: "the field `\(name)` has to be \(kind)",
            details: ["field": name])
    }
}

extension Response {
    static func json(_ value: JSONValue, status: Int = 200, _ headers: [HeaderField] = [])
        -> Response
    {
        Response(
            status: status,
            headers: [
                HeaderField("Content-Type", "application/json"),
                HeaderField("Cache-Control", "no-store"),
            ] + headers,
            body: .bytes(Array((value.text + "\n").utf8)))
    }

    /// One page of a list. The last page has no cursor.
    static func page(_ items: [JSONValue], cursor: String? = nil) -> Response {
        .json(
            object([
                ("items", array(items)), ("has_more", .boolean(cursor != nil)),
                ("cursor", cursor.map { .string($0) } ?? .null),
            ]))
    }

    static var noContent: Response { Response(status: 204) }
}
