internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import JSON

// The addresses from which the apps play videos and music: `/remote.php/direct/ID/SIGNATURE`. An app
// passes one to a player, which sends no credentials. So the policies for links apply.
extension DAVService {
    func signDirectURL(_ call: DAVCall) async throws -> JSONValue.Content {
        let file = try await item(withFileID: try await readFields(call).required("fileId"), call)
        try await files.checkLinkPolicies(on: file.id, for: URLSigner.longLifetime, call.caller)
        var credentials = Credentials(from: call.origin.address)
        credentials.token = call.request.authorizationToken
        let signature = try await authenticator.signer(
            for: call.caller, presenting: credentials, lifetime: URLSigner.longLifetime
        ).signature(method: "PLAY", target: "\(file.id)")
        return .members([
            "url": .string("\(call.origin.url)/remote.php/direct/\(file.id)/\(signature)")
        ])
    }

    func credentials(ofDirectURL names: [String], from address: String) async throws -> Credentials
    {
        try await authenticator.credentials(
            signature: names[3], method: "PLAY", target: names[2], from: address,
            lifetime: URLSigner.longLifetime)
    }

    func getDirect(_ call: DAVCall) async throws -> Response {
        guard let id = ItemID(call.names[2]) else { throw DAVError.methodUnsupported }
        call.caller = try await call.caller.requiring { [files] in
            try await files.checkLinkPolicies(on: id, for: URLSigner.longLifetime, $0)
        }
        return try await download(try await files.content(of: id, for: call.caller), call)
    }
}
