internal import Files
internal import HTTP
internal import Identity
internal import XML

// The methods LOCK and UNLOCK.
extension DAVService {
    /// Takes a lock. Without a body, it refreshes the lock that the `If` header names.
    func lock(_ call: DAVCall) async throws -> Response {
        let duration = Duration(lockTimeout: call.request.header("Timeout"))
        guard let info = try await readXML(call) else {
            return try await refreshLock(for: duration, call)
        }
        let depth = try call.depth() ?? .infinity
        guard depth != .one else {
            throw DAVError(400, "bad_depth", "a lock's `Depth` must be 0 or infinity")
        }
        let request = try LockRequest(lockInfo: info, isDeep: depth == .infinity, duration)
        do {
            let (lock, isNewFile) = try await files.lock(
                at: call.path, request, if: writePrecondition(of: call), for: call.caller)
            let token = HeaderField("Lock-Token", "<\(lock.token?.uri ?? "")>")
            return response(isNewFile ? 201 : 200, [token], describing: lock, call)
        } catch {
            throw Self.translating(error, "locked", to: 423, condition: "no-conflicting-lock")
        }
    }

    func unlock(_ call: DAVCall) async throws -> Response {
        guard let header = call.request.header("Lock-Token") else {
            throw DAVError(400, "no_lock_token", "name the lock in the header `Lock-Token`")
        }
        do {
            // Some clients leave out the angle brackets.
            guard let token = LockToken(uri: header.filter { $0 != "<" && $0 != ">" }) else {
                throw ServiceError(.conflict, "no_lock", "this is not a lock token of this server")
            }
            try await files.unlock(at: call.path, token: token, for: call.caller)
        } catch {
            throw Self.translating(error, "no_lock", to: 409, condition: Self.tokenCondition)
        }
        return Response(status: 204)
    }

    private static let tokenCondition = "lock-token-matches-request-uri"

    private func refreshLock(for duration: Duration, _ call: DAVCall) async throws -> Response {
        guard call.request.header("If") != nil else {
            throw DAVError(
                400, "no_lock_token",
                "send a `lockinfo` to take a lock, or its token in the header `If` to refresh it")
        }
        do {
            let lock = try await files.refreshLock(
                at: call.path, duration: duration, for: call.caller)
            return response(200, [], describing: lock, call)
        } catch {
            throw Self.translating(error, "no_lock", to: 412, condition: Self.tokenCondition)
        }
    }

    private func response(
        _ status: Int, _ headers: [HeaderField], describing lock: ItemLock, _ call: DAVCall
    ) -> Response {
        Response.xml(status: status, headers: headers) { xml in
            xml.openRoot("d:prop")
            xml.lockDiscovery(
                [lock], at: call.path, isFolder: call.request.target.path.hasSuffix("/"), call)
            xml.close("d:prop")
        }
    }

    /// Gives the error with that code the status and the condition that WebDAV prescribes.
    private static func translating(
        _ error: any Error, _ code: String, to status: Int, condition: String
    ) -> any Error {
        guard let refusal = ServiceError(error), refusal.code == code else { return error }
        var translated = DAVError(status, code, refusal.description)
        translated.condition = XMLElement(.dav(condition))
        return translated
    }
}

extension LockRequest {
    fileprivate init(lockInfo info: XMLElement, isDeep: Bool, _ duration: Duration) throws {
        let scope = info.child(.dav("lockscope"))
        let isShared = scope?.child(.dav("shared")) != nil
        guard info.name == .dav("lockinfo"), isShared != (scope?.child(.dav("exclusive")) != nil),
            info.child(.dav("locktype"))?.child(.dav("write")) != nil
        else {
            throw DAVError(
                400, "bad_lock",
                "the body must be a `lockinfo` for an exclusive or shared write lock"
            )
        }
        let owner = info.child(.dav("owner")).map { String(decoding: $0.bytes, as: UTF8.self) }
        self.init(isShared: isShared, isDeep: isDeep, duration: duration, owner: owner)
    }
}

extension Duration {
    /// The first value of a `Timeout` header that the server understands. The drive shortens long
    /// ones, so `Infinite` and a missing header both give the longest time that it allows.
    package init(lockTimeout header: String?) {
        self = .seconds(UInt32.max)
        for value in (header ?? "").lowercased().split(whereSeparator: { $0 == "," || $0 == " " }) {
            if value == "infinite" { return }
            guard value.hasPrefix("second-"), let seconds = UInt32(value.dropFirst(7)) else {
                continue
            }
            self = .seconds(Swift.max(1, seconds))
            return
        }
    }
}
