import Accounts
import Client
import Crypto
import Foundation  // The time, and files.
import JSON
import TestSupport
import Testing

/// Sends every mutating route of the OpenAPI document twice, with one idempotency key, through two
/// nodes.
@Suite(.ownThread) struct RetryTests {
    /// A request is a method, a path and a body. Names in braces stand for fields of earlier answers.
    /// Each case begins with a new `{name}`, and with a new file `{file_id}` of that name.
    private struct Case {
        let request: String
        let before: [String]
        /// The requests that are sent between the two attempts. The retry must not undo them.
        let between: [String]

        init(before: String..., send request: String, between: String...) {
            self.before = before
            self.request = request
            self.between = between
        }
    }

    private static let save = "PUT files/{file_id}/content newer"
    private static let trash = "DELETE files/{file_id}"
    private static let purge = "DELETE files/{file_id}?permanent=true"
    private static let restore = "POST files/{file_id}/restore"
    /// No device has this number, so the rewind changes no file in the background.
    private static var rewind: String {
        #"POST folders/{folder_id}/rewind {"to":"\#((Date.now - 60).ISO8601Format())","by":"device:1"}"#
    }
    private static let comment = #"POST files/{file_id}/comments {"text":"hello"}"#
    private static let share = #"POST shares {"resource_id":"{file_id}","share_with":["zoe"]}"#
    private static let link = #"POST shares/public {"resource_id":"{file_id}"}"#
    private static let block = "PUT me/blocked-users/{user_id}"
    private static let unblock = "DELETE me/blocked-users/{user_id}"
    private static let revoke = "DELETE shares/{share_id}"
    private static let device = #"POST devices/register {"device_name":"phone"}"#
    private static let token = #"POST me/tokens {"name":"program"}"#
    private static let subscribe =
        #"POST me/push {"endpoint":"https://localhost/1","auth":"BTBZMqHH6r4Tts7J_aSIgg","p256dh":""#
        + "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4\"}"
    private static let account = #"POST admin/users {"name":"{name}"}"#
    private static let group = #"POST admin/groups {"name":"{name}"}"#
    private static let team = #"POST teams {"name":"{name}","manager":"zoe"}"#
    private static let member = "admin/groups/{group_id}/members/{user_id}"
    private static let title = #"PUT admin/settings/{setting} {"value":"Ours"}"#
    private static let auditor = #"PATCH admin/users/{user_id} {"is_auditor":true}"#
    private static let hold = #"POST holds {"case":"case","name":"zoe"}"#
    private static let release = "POST holds/{case}/accounts/{account_id}/release {}"
    private static let begin =
        #"POST files/upload/init {"name":"{name}","size":4,"chunk_hashes":["{hash}"]}"#
    private static let chunk = "PUT files/upload/{upload_id}/chunks/{hash} text"
    private static let draw = "POST me/two-factor"
    private static let setFactor =
        #"PUT me/two-factor {"secret":"{secret}","code":"{otp}","password":"{own}"}"#
    private static let removeFactor =
        #"POST me/two-factor/remove {"password":"{own}","code":"{next_otp}"}"#
    private static let continuation = "POST transfers/continue"
    private static let form =
        "--cut\r\nContent-Disposition: form-data; name=\"file\"; filename=\"{name}\"\r\n\r\n"
        + "text\r\n--cut--\r\n"

    private static let cases = [
        Case(send: #"POST folders {"name":"d{name}"}"#, between: purge),
        Case(send: "PUT folders/{folder_id}/files/{name} text", between: save),
        Case(send: "PUT files/{file_id}/content text", between: save),
        Case(send: "PUT files/{file_id}/content text", between: purge),
        Case(send: "POST files/upload " + form, between: save),
        Case(send: "POST files/batch {\"name\":\"{name}\",\"size\":4}\ntext", between: save),
        Case(
            before: begin, chunk, send: #"POST files/upload/complete {"upload_id":"{upload_id}"}"#,
            between: save),
        Case(before: begin, send: "DELETE uploads/{upload_id}"),
        Case(
            before: "GET sync/tree?folder=root",
            send: #"POST sync/commit {"folder":"root","cursor":"{cursor}","changes":["#
                + #"{"action":"create","type":"folder","mode":"755","parent":"root","name":"c{name}"}]}"#,
            between: purge),
        Case(
            send: #"PATCH files/{file_id} {"name":"a{name}"}"#,
            between: #"PATCH files/{file_id} {"name":"b{name}"}"#),
        Case(send: #"PATCH files/{file_id} {"tags":["red"]}"#, between: purge),
        Case(send: trash, between: restore),
        Case(before: trash, send: trash, between: restore),
        Case(send: purge),
        Case(send: "DELETE files/{file_id}/locks", between: purge),
        Case(before: trash, send: restore, between: trash),
        Case(send: "DELETE trash", between: trash),
        Case(send: "POST files/{file_id}/copy {}", between: purge),
        Case(
            before: save, send: "POST files/{file_id}/versions/{version_id}/restore", between: save),
        Case(
            send: #"PATCH files/{file_id}/versions/{version_id} {"keep_forever":true}"#,
            between: #"PATCH files/{file_id}/versions/{version_id} {"keep_forever":false}"#),
        Case(before: save, send: "DELETE files/{file_id}/versions/{version_id}"),
        Case(send: rewind),
        Case(before: rewind, send: "POST folders/{folder_id}/rewind/{rewind_id}/confirm"),
        Case(before: rewind, send: "POST folders/{folder_id}/rewind/{rewind_id}/cancel"),
        Case(send: comment),
        Case(
            before: comment, send: #"PATCH files/{file_id}/comments/{comment_id} {"text":"a"}"#,
            between: #"PATCH files/{file_id}/comments/{comment_id} {"text":"b"}"#),
        Case(before: comment, send: "DELETE files/{file_id}/comments/{comment_id}"),
        Case(send: share, between: revoke),
        Case(
            before: "PUT admin/domains/{name}",
            send: #"POST shares {"resource_id":"{file_id}","share_with":["domain:{name}"]}"#,
            between: "DELETE admin/domains/{name}"),
        Case(send: link, between: "GET links/{short_code}", revoke),
        Case(
            before: share, send: #"PATCH shares/{share_id} {"permission":"write"}"#, between: revoke
        ),
        Case(before: link, send: #"PATCH shares/{share_id} {"download_limit":3}"#, between: revoke),
        Case(before: share, send: revoke, between: share),
        Case(before: link, send: "DELETE admin/links/{share_id}"),
        Case(send: device, between: "DELETE devices/{device_id}"),
        Case(before: device, send: "DELETE devices/{device_id}"),
        Case(
            send: #"PATCH me/notification-settings {"mail":["shared"]}"#,
            between: #"PATCH me/notification-settings {"mail":["quota"]}"#),
        Case(send: #"POST notifications/read {"notification_id":"0"}"#),
        Case(send: token),
        Case(send: #"POST me/access-keys {"name":"backup"}"#),
        Case(send: #"POST me/login-flows {"flow":"{flow}"}"#),
        Case(before: token, "GET me/tokens", send: "DELETE me/tokens/{token_id}"),
        Case(before: account, send: block, between: unblock),
        Case(before: account, send: unblock, between: block),
        Case(send: #"PATCH shared-with-me/{file_id} {"is_declined":false}"#),
        Case(
            send: #"PUT search/language {"language":"german"}"#,
            between: #"PUT search/language {"language":"french"}"#),
        Case(send: "DELETE me/sso"), Case(send: "DELETE admin/sso"),
        Case(send: "DELETE me/push", between: subscribe),
        Case(send: subscribe, between: "DELETE me/push"),
        Case(before: "GET me", auditor, send: hold, between: "GET holds", release),
        Case(before: hold, send: release, between: hold),
        Case(before: account, send: "POST admin/users/{user_id}/purge {}"),
        Case(before: account, send: "POST admin/users/{user_id}/erase {}"),
        Case(send: account), Case(before: account, send: "DELETE admin/users/{user_id}"),
        Case(before: account, send: "DELETE admin/users/{user_id}/credentials"),
        Case(before: account, send: "DELETE admin/users/{user_id}/two-factor"),
        Case(
            before: account,
            send: #"POST admin/users/{user_id}/to-team {"team":"{name}","manager":"zoe"}"#),
        Case(send: title, between: "DELETE admin/settings/{setting}"),
        Case(before: title, send: "DELETE admin/settings/{setting}", between: title),
        Case(
            before: account, send: "POST admin/users/{user_id}/contain {}",
            between: #"PATCH admin/users/{user_id} {"status":"active"}"#),
        Case(send: "POST admin/scim-token {}", between: "DELETE admin/scim-token"),
        Case(send: "DELETE admin/scim-token", between: "POST admin/scim-token {}"),
        Case(
            before: account,
            send: #"PATCH admin/users/{user_id} {"status":"disabled","reset_password":true}"#,
            between: #"PATCH admin/users/{user_id} {"status":"active"}"#),
        Case(send: group, between: "DELETE admin/groups/{group_id}"),
        Case(send: team),
        Case(
            before: team, send: #"PATCH teams/{name} {"quota":5000000}"#,
            between: #"PATCH teams/{name} {"quota":6000000}"#),
        Case(before: team, send: "DELETE teams/{name}", between: "POST teams/{name}/restore"),
        Case(
            before: team, "DELETE teams/{name}", send: "POST teams/{name}/restore",
            between: "DELETE teams/{name}"),
        Case(before: team, account, send: #"POST teams/{name}/managers {"user":"{name}"}"#),
        Case(send: "DELETE teams/{name}/trash"),
        Case(
            send: #"PATCH teams/{name}/policies {"links.allowed":false}"#,
            between: #"PATCH teams/{name}/policies {"links.allowed":null}"#),
        Case(
            send: #"PATCH admin/policies {"trash.time":8640000}"#,
            between: #"PATCH admin/policies {"trash.time":null}"#),
        Case(before: group, send: "DELETE admin/groups/{group_id}"),
        Case(before: group, send: "PUT " + member, between: "DELETE " + member),
        Case(before: group, "PUT " + member, send: "DELETE " + member, between: "PUT " + member),
        Case(send: "PUT admin/domains/{name}", between: "DELETE admin/domains/{name}"),
        Case(
            before: "PUT admin/domains/{name}", send: "DELETE admin/domains/{name}",
            between: "PUT admin/domains/{name}"),
        Case(before: draw, send: setFactor, between: removeFactor),
        Case(before: draw, setFactor, send: removeFactor, between: setFactor),
        Case(send: #"PUT me/password {"password":"{own}","new_password":"another horse"}"#),
    ]

    /// Routes that ignore the key, and the status of their retry. The logout has to come last.
    private static let casesWithoutKey = [
        (Case(send: #"POST login {"name":"zoe","password":"correct horse zoe"}"#), 200),
        (Case(before: account, send: #"POST login/link {"code":"{user_id}-{password}"}"#), 200),
        (Case(send: #"POST login/flow {"flow":"{flow}"}"#), 200),
        (Case(before: link, send: #"POST links/{code}/open {"password":""}"#), 200),
        (Case(send: "POST files/{file_id}/warm"), 200),
        (Case(send: #"POST access-requests {"resource_id":"{file_id}"}"#), 204),
        (Case(send: #"POST folders/list {"folder_ids":["root"]}"#), 200),
        (Case(send: #"POST files/fetch {"ranges":[{"id":"root","version":1,"size":1}]}"#), 200),
        (Case(send: #"POST sync/uploads {"folder":"root","size":0,"digest":"{hash}"}"#), 200),
        (Case(send: "POST sync/folders {}"), 200), (Case(send: "POST command-line/relay {}"), 200),
        (Case(send: #"POST sync/uploads/cancel {"folder":"root"}"#), 200),
        (Case(send: #"POST files/check-hash {"checksum":"{hash}"}"#), 200),
        (Case(send: draw), 200), (Case(send: begin), 200), (Case(before: begin, send: chunk), 204),
        (Case(before: begin, send: "PUT files/upload/{upload_id}/pages/{page}/chunks text"), 204),
        (
            Case(
                before: begin,
                send: #"PUT files/upload/{upload_id}/pages/{page} {"chunk_hashes":["{hash}"]}"#),
            200
        ),
        (Case(send: #"POST login/flows {"app_name":"x"}"#), 200),
        (Case(send: #"POST login/flows/poll {"poll_token":"x"}"#), 200),
        (Case(send: #"PATCH me {"display_name":"Zoe"}"#), 204),
        (Case(send: #"POST login/reset {"name":"nobody"}"#), 204),
        (Case(send: "POST admin/backups/key {}"), 200),
        (Case(send: "POST login/refresh"), 200),
        (Case(send: "POST logout"), 401),
    ]

    /// These routes need an identity provider or a passkey. `Tests/EndToEnd/teams/test_single_sign_on.py` and
    /// `PasskeyTests` repeat those that change something.
    private static let loginRoutes: Set = [
        "PUT admin/sso", "POST admin/sso/check", "POST login/sso", "POST login/sso/finish",
        "POST login/sso/logout", "POST me/sso", "POST me/confirm/sso", "POST login/passkey",
        "POST login/passkey/finish", "POST me/confirm/passkey", "POST me/passkeys/challenge",
        "POST me/confirm", "POST me/passkeys", "DELETE me/passkeys/{passkey_id}",
        // These need a provider or a mail server, and retry as the others of `Administration` do.
        "PUT admin/users/{user_id}/sso", "DELETE admin/users/{user_id}/sso",
        "POST admin/scim-adoptions",
        "PUT admin/mail", "DELETE admin/mail", "POST admin/mail/test",
        // These need an office editor.
        "PUT admin/office", "DELETE admin/office", "POST admin/office/test",
        "POST files/{file_id}/office",
        // These need a mail server or an archive, and take no key.
        "POST me/email", "PUT me/email", "PUT admin/backups", "DELETE admin/backups",
    ]

    @Test func `a retry through another node gets the first answer, and changes nothing`() throws {
        try withFolder { folder in
            let fixture = try Fixture(try RunningCluster(2, in: folder))
            try checkSecrets(fixture)
            try checkOtherContent(fixture)
            try checkRefusals(fixture)
            for item in Self.cases { try check(item, fixture) }
            try checkTransfer(fixture)
            for (item, status) in Self.casesWithoutKey {
                let request = try fixture.prepare(item)
                #expect(try fixture.send(request, key: "same").status < 300, "\(request)")
                #expect(
                    try fixture.send(request, key: "same", node: 1).status == status, "\(request)")
            }
            #expect(
                try fixture.routes(withKey: true).subtracting(Self.loginRoutes)
                    == Set(Self.cases.map(Self.route)))
            #expect(
                try fixture.routes(withKey: false).subtracting(Self.loginRoutes)
                    == Set(Self.casesWithoutKey.map { Self.route(of: $0.0) } + [Self.continuation]))
        }
    }

    private static func route(of item: Case) -> String {
        item.request.replacing("{setting}", with: "{name}").split { $0 == " " || $0 == "?" }[...1]
            .joined(separator: " ")
    }

    private func check(_ item: Case, _ fixture: Fixture) throws {
        let request = try fixture.prepare(item)
        let key = fixture.filled("{name}")
        let headers = request.contains("/content") ? [fixture.filled("If-Match: {etag}")] : []
        let first = try fixture.send(request, key: key, headers: headers)
        #expect(first.status < 300, "\(request): \(first)")
        try fixture.learn(first)
        for request in item.between { try fixture.run(request) }
        let state = try fixture.state()
        #expect(
            try fixture.send(request, key: key, node: 1, headers: headers) == first, "\(request)")
        var words = request.split(separator: " ", maxSplits: 2)
        // Every operation accepts this parameter, and ignores it without a link.
        words[1] += (words[1].contains("?") ? "&" : "?") + "key=other"
        let other = try fixture.send(words.joined(separator: " "), key: key, headers: headers)
        #expect(other.isKeyReused, "\(request): \(other)")
        let changes = zip(state, try fixture.state()).filter { $0 != $1 }
        #expect(changes.isEmpty, "\(request): \(changes)")
    }

    /// Checks that a transfer's last token can be sent again. How much one request does depends on
    /// the time that it takes, so the retry may need further tokens.
    private func checkTransfer(_ fixture: Fixture) throws {
        func finish(_ token: String, node: Int) throws -> (lastToken: String, copy: String) {
            let answer = try fixture.send(
                Self.continuation + #" {"token":"\#(token)"}"#, key: "same", node: node)
            let next = try answer.json["token"]?.string
            try #require(answer.status == (next == nil ? 200 : 202), "\(answer)")
            if let next { return try finish(next, node: node) }
            return (token, try #require(answer.json["item"]?["id"]?.string))
        }
        let first = try finish(fixture.beginTransfer(), node: 0)
        let state = try fixture.state()
        #expect(try finish(first.lastToken, node: 1).copy == first.copy)
        #expect(try fixture.state() == state)
    }

    /// Checks that the secret in a retry's response is valid, and that no node stores it on disk.
    private func checkSecrets(_ fixture: Fixture) throws {
        _ = try fixture.send(Self.token, key: "1")
        try fixture.learn(fixture.send(Self.token, key: "1", node: 1))
        let token = fixture.filled("{token}")
        #expect(try fixture.send("GET me", token: token).status == 200)
        let login = try fixture.send(
            fixture.filled(#"POST login {"name":"anna","password":"{own}"}"#))
        let session = try #require(login.json["token"]?.string)
        #expect(try fixture.send(Self.token, key: "1", token: session).isKeyReused)
        #expect(try !fixture.send(Self.token, key: "1", token: fixture.zoe).body.contains(token))
        let search = try Child(
            "/bin/grep", ["-rqF", token, fixture.cluster.folder], variables: [:], reading: .errors)
        #expect(search.exitCode() == 1)
    }

    /// Checks that a different body makes a different request, and that guests of different links
    /// don't share idempotency keys.
    private func checkOtherContent(_ fixture: Fixture) throws {
        let long = String(repeating: "x", count: 20_000)
        for (index, request) in [
            #"POST folders {"name":"folder?"}"#, "PUT folders/root/files/short ?",
            "PUT folders/root/files/long \(long)?",
            "POST files/batch {\"name\":\"b\",\"size\":1}\n?",
            "POST files/upload " + Self.form.replacing("text", with: "?"),
            "POST files/upload " + Self.form.replacing("{name}", with: "name?"),
        ].enumerated() {
            let key = "content \(index)"
            #expect(try fixture.send(request.replacing("?", with: "1"), key: key).status < 300)
            let other = try fixture.send(request.replacing("?", with: "2"), key: key, node: 1)
            #expect(other.isKeyReused, "\(request.prefix(40)): \(other)")
        }
        try fixture.run(#"POST folders {"name":"inbox"}"#)
        for name in ["one", "two"] {
            try fixture.run(
                #"POST shares/public {"resource_id":"{file_id}","permission":"upload"}"#)
            let upload = fixture.filled(
                "PUT folders/{file_id}/files/\(name)?link={short_code} text")
            for node in 0..<2 {
                #expect(try fixture.send(upload, key: "1", node: node, token: "").status == 201)
            }
        }
        let listed = try fixture.send(fixture.filled("GET folders/{file_id}/contents"))
        #expect(try listed.json["total"]?.integer == 2)
    }

    /// A refused request changes nothing, even if its first part was allowed.
    private func checkRefusals(_ fixture: Fixture) throws {
        let past = #""expiry":"2020-01-01T00:00:00Z""#
        let edit =
            #"POST shares {"resource_id":"{file_id}","share_with":["zoe"],"permission":"write""#
        let login = #"POST login {"name":"{name}","password":"{password}""#
        for (item, status) in [
            (Case(before: Self.share, send: "\(edit),\(past)}"), 400),
            (Case(send: #"POST shares/public {"resource_id":"{file_id}",\#(past)}"#), 400),
            (Case(before: Self.share, send: "PATCH shares/{share_id} {\(past)}"), 400),
            (Case(before: Self.link, send: "PATCH shares/{share_id} {\(past)}"), 400),
            (Case(before: edit + "}", send: Self.purge), 403),
            (
                Case(
                    before: Self.account,
                    send: #"PATCH admin/users/{user_id} {"status":"disabled","email":"none"}"#), 400
            ),
            (
                Case(
                    before: Self.account,
                    send: login
                        + #","new_password":"a long password","display_name":"A","client_name":""}"#
                ),
                400
            ),
        ] {
            let request = try fixture.prepare(item)
            let state = try fixture.state()
            let answer = try fixture.send(request, token: status == 403 ? fixture.zoe : nil)
            #expect(answer.status == status, "\(request): \(answer)")
            #expect(try fixture.state() == state, "\(request)")
        }
    }

    private struct Answer: Equatable {
        let status: Int
        let etag: String?
        let body: String

        var isKeyReused: Bool { status == 422 && body.contains("idempotency_key_reused") }

        var json: JSONValue {
            get throws {
                try JSONValue(
                    parsing: Array((body.isEmpty ? "{}" : body).utf8),
                    limits: JSONLimits(byteCountMax: 1 << 20, depthMax: 32))
            }
        }
    }

    /// Anna is an administrator, and sends the requests. Zoe has an ordinary account.
    private final class Fixture {
        let cluster: RunningCluster
        let zoe: String
        private let anna: String
        private let ports: [String]
        private let connection: HTTPConnection
        private var values = ["own": "correct horse anna", "name": "first", "folder_id": "root"]
        private var caseCount = 0

        init(_ cluster: RunningCluster) throws {
            self.cluster = cluster
            anna = try TestUser("anna", of: cluster.servers[0]).token
            zoe = try TestUser("zoe", of: cluster.servers[0]).token
            ports = try cluster.servers.map { "\(try $0.port(of: "clients"))" }
            connection = HTTPConnection(authority: nil, progress: .init())
            _ = try cluster.cairn("admin", "user", "set", "anna", "--administrator")
            try waitForNotification("anna became an administrator")
        }

        /// A notification that arrives in the background must not count as a request's change.
        private func waitForNotification(_ text: String) throws {
            let end = Date() + 60
            while try !send("GET notifications").body.contains(text) { try #require(Date() < end) }
        }

        /// Sends the prerequisite requests, and returns the request with its placeholders filled
        /// in.
        func prepare(_ item: Case) throws -> String {
            caseCount += 1
            values["name"] = "n\(caseCount).example"
            (values["page"], values["setting"]) = ("0", "cluster.title")
            values["hash"] = unsafe SHA256.digest(of: Array("text".utf8).span.bytes).hex
            let file = try send(filled("PUT folders/root/files/{name} first"))
            try learn(file)
            values["version_id"] = try file.json["version"]?.integer.map { "\($0)" }
            for request in item.before { try run(request) }
            if ["trash", "policies"].contains(where: { item.request.contains("teams/{name}/" + $0) }
            ) {
                try run(#"POST teams {"name":"{name}"}"#)
                try waitForNotification(filled("{name}"))
            }
            if item.request.contains("{flow}") {
                let url = "http://127.0.0.1:\(ports[0])/index.php/login/v2"
                let flow = try APIClient.value(of: connection.send(.init("POST", url)))
                values["flow"] = flow["login"]?.string?.split(separator: "#").last.map { "\($0)" }
            }
            return filled(item.request)
        }

        /// Begins a copy that is too large for one request, and returns its first token.
        func beginTransfer() throws -> String {
            var item = try send("PUT folders/root/files/copied text").json["id"]?.string ?? ""
            for name in ["inner", "outer"] {
                let folder = try send(#"POST folders {"name":"\#(name)"}"#).json["id"]?.string ?? ""
                for _ in 0..<32 {
                    _ = try send(#"POST files/\#(item)/copy {"parent_folder_id":"\#(folder)"}"#)
                }
                item = folder
            }
            return try #require(send("POST files/\(item)/copy {}").json["token"]?.string)
        }

        func run(_ request: String) throws {
            let answer = try send(filled(request))
            try #require(answer.status < 300, "\(request): \(answer)")
            try learn(answer)
        }

        /// Stores the string fields of a response, or of a list's last item, for later
        /// placeholders.
        func learn(_ answer: Answer) throws {
            let json = try answer.json
            if let cursor = json["cursor"]?.string { values["cursor"] = cursor }
            guard case .object(let members) = (json["items"]?.items.last ?? json).content else {
                return
            }
            for member in members where member.name != "name" {
                if let text = member.value.string { values[member.name] = text }
            }
            values["code"] = values["short_code"]
        }

        func filled(_ request: String) -> String {
            if let secret = values["secret"].flatMap(OneTimeCode.secret) {
                let step = UInt64(Date().timeIntervalSince1970) / 30
                values["otp"] = OneTimeCode.code(at: step, secret: secret)
                values["next_otp"] = OneTimeCode.code(at: step + 1, secret: secret)
            }
            return values.reduce(request) { $0.replacing("{\($1.key)}", with: $1.value) }
        }

        /// An empty token sends the request without one.
        func send(
            _ text: String, key: String? = nil, node: Int = 0, headers: [String] = [],
            token: String? = nil
        ) throws -> Answer {
            let words = text.split(separator: " ", maxSplits: 2).map(String.init)
            var request = HTTPConnection.Request(
                words[0], "http://127.0.0.1:\(ports[node])/api/v1/\(words[1])")
            // Links name the host, which is the same behind a load balancer.
            request.headers = headers + ["Host: cairn.example"]
            if token != "" { request.headers.append("Authorization: Bearer \(token ?? anna)") }
            if let key { request.headers.append("Idempotency-Key: \(key)") }
            if words.count > 2 {
                request.body = .bytes(Array(words[2].utf8))
                let isForm = words[2].hasPrefix("--cut")
                let type = isForm ? "multipart/form-data; boundary=cut" : "application/json"
                request.headers.append("Content-Type: \(type)")
            }
            let response = try connection.send(request)
            return Answer(
                status: response.status, etag: response.headers["etag"],
                body: String(decoding: response.body, as: UTF8.self))
        }

        /// Every change of a file, comment or share is the drive's latest activity.
        func state() throws -> [String] {
            try [
                "activity?limit=1", "me", "me/tokens", "devices", "notifications",
                "me/notification-settings", "me/blocked-users", "me/push", "admin/users",
                "admin/groups", "admin/teams", "admin/domains", "search/language",
            ].map { path in
                let answer = try send("GET " + path)
                #expect(answer.status == 200, "\(path): \(answer)")
                // Security notifications arrive in the background.
                if path == "notifications",
                    case .array(let items) = try answer.json["items"]?.content
                {
                    return items.filter { $0["type"]?.string != "security" }.map(\.text).joined()
                }
                // These values change in the background, some time after a request. The usage is
                // null if a drive answers late.
                return answer.body.replacing(
                    /"(used|metadata|file_count|unread_count)":(\d+|null)/, with: ""
                )
                // Sealing makes each cursor different.
                .replacing(/"(sync_)?cursor":"[^"]*"/, with: "")
            }
        }

        /// The mutating routes that the OpenAPI document lists with or without `Idempotency-Key`.
        func routes(withKey: Bool) throws -> Set<String> {
            guard case .object(let paths) = try send("GET openapi.json").json["paths"]?.content
            else { return [] }
            var routes: Set<String> = []
            for path in paths {
                guard case .object(let methods) = path.value.content else { continue }
                for method in methods where method.name != "get" {
                    let names = method.value["parameters"]?.items.map { $0["name"]?.string } ?? []
                    guard names.contains("Idempotency-Key") == withKey else { continue }
                    routes.insert(
                        "\(method.name.uppercased()) \(path.name.dropFirst("/api/v1/".count))")
                }
            }
            return routes
        }
    }
}
