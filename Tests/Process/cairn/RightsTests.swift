import Client
import Crypto
import Foundation  // Reads the checked-in document.
import JSON
import TestSupport
import Testing

/// Sends every route of the OpenAPI document as every kind of caller.
@Suite(.ownThread) struct RightsTests {
    /// The owner has a folder, and has shared it with the three roles and by a read-only link.
    private enum Caller: CaseIterable {
        case anonymous, guest, stranger, administrator, viewer, commenter, editor, owner
        /// The owner's API tokens. What they may do follows from the owner's rights.
        case token, readOnlyToken

        static let allCases = [
            anonymous, guest, stranger, administrator, viewer, commenter, editor, owner,
        ]
    }

    private static let anybody = Set(Caller.allCases)
    private static let accounts = anybody.subtracting([.anonymous, .guest])
    private static let readers = viewers.union([.guest])
    private static let viewers = commenters.union([.viewer])
    private static let commenters = editors.union([.commenter])
    private static let editors: Set<Caller> = [.editor, .owner]

    /// The callers that are allowed, and their requests: method, path and body. `Fixture` fills in
    /// the names in braces with the owner's resources.
    private static let table: [(callers: Set<Caller>, requests: String)] = [
        (
            anybody,
            """
            GET openapi.json
            POST login {}
            POST login/link {}
            POST login/reset {}
            GET login/options
            POST login/sso
            POST login/sso/finish {}
            POST login/sso/logout text
            POST login/passkey
            POST login/passkey/finish {}
            POST login/flows {"app_name":"x"}
            POST login/flows/poll {"poll_token":"x"}
            POST login/flow {"flow":"x"}
            GET links/{code}
            POST links/{code}/open {"password":""}
            """
        ),
        (
            readers,
            """
            GET files/{file_id}
            GET files/{file_id}/download
            GET files/{file_id}/thumbnail
            GET files/{file_id}/pages
            GET files/{file_id}/pages/{number}
            GET files/{file_id}/pages/{number}/text
            GET files/{file_id}/pages/texts
            POST files/{file_id}/office
            GET files/{file_id}/download?redirect=true
            GET files/{file_id}/chunks
            GET files/{file_id}/chunks/{offset}
            GET files/zip?ids={file_id}
            GET folders/{folder_id}/contents
            POST folders/list {"folder_ids":["{folder_id}"]}
            GET photos?folder_id={folder_id}
            """
        ),
        (
            viewers,
            """
            GET files/{file_id}/activity
            GET files/{file_id}/comments
            GET files/{file_id}/editing/text
            GET files/{file_id}/editing?revision=0-0&client=1
            GET files/{file_id}/suggested-tags
            GET shares?resource_id={file_id}
            GET shares/{share_id}
            GET policies?resource_id={file_id}
            GET search?q=text&folder_id={folder_id}
            GET sync/tree?folder={folder_id}
            GET sync/deleted?folder={folder_id}
            POST files/{file_id}/warm
            POST files/fetch {"ranges":[{"id":"{file_id}","version":1,"size":5}]}
            """
        ),
        // A made-up token is invalid for every caller with credentials.
        (accounts.union([.guest]), #"POST transfers/continue {"token":"x"}"#),
        (accounts.union([.guest]), "GET office"),
        (commenters, #"PATCH files/{file_id}/comments/{comment_id} {"is_resolved":true}"#),
        // No item has moved. The end-to-end tests of moves check who may follow one.
        ([], "GET files/{file_id}/moved"),
        (commenters, #"POST files/{file_id}/comments {"text":"hello"}"#),
        (
            editors,
            """
            PATCH files/{file_id} {"description":"text"}
            PUT files/{file_id}/content text
            DELETE files/{file_id}
            DELETE files/{file_id}/locks
            GET files/{file_id}/versions
            POST files/{file_id}/versions/{version_id}/restore
            PATCH files/{file_id}/versions/{version_id} {"keep_forever":true}
            POST files/{file_id}/copy {"parent_folder_id":"{folder_id}"}
            POST folders {"name":"{name}","parent_folder_id":"{folder_id}"}
            PUT folders/{folder_id}/files/{name} text
            POST files/upload {"name":"{name}","size":0,"parent_folder_id":"{folder_id}"}
            POST files/upload/init {"name":"{name}","size":0,"parent_folder_id":"{folder_id}"}
            POST files/batch {"name":"{name}","size":0,"parent_folder_id":"{folder_id}"}
            POST sync/commit {"folder":"{folder_id}","cursor":"{cursor}","changes":[{change}]}
            POST sync/uploads {"folder":"{folder_id}","size":0,"digest":"{hash}"}
            POST shares {"resource_id":"{file_id}","share_with":["zoe"]}
            POST shares/public {"resource_id":"{folder_id}"}
            """
        ),
        (
            [.owner],
            """
            GET files?path=/shared
            POST files/{file_id}/restore
            PATCH files/{file_id}/comments/{comment_id} {"text":"other"}
            DELETE files/{file_id}/comments/{comment_id}
            POST folders/{folder_id}/rewind {"to":"2020-01-01","dry_run":true}
            GET folders/{folder_id}/rewind
            GET folders/{folder_id}/rewind/{rewind_id}
            GET folders/{folder_id}/rewind/{rewind_id}/items
            POST folders/{folder_id}/rewind/{rewind_id}/confirm
            POST folders/{folder_id}/rewind/{rewind_id}/cancel
            PUT files/upload/{upload_id}/chunks/{hash} text
            PUT files/upload/{upload_id}/pages/{page}/chunks text
            PUT files/upload/{upload_id}/pages/{page} {"chunk_hashes":["{hash}"],"chunk_sizes":[5]}
            DELETE uploads/{upload_id}
            DELETE files/{file_id}/versions/{version_id}
            GET shares/{share_id}/log
            POST files/upload/complete {"upload_id":"{upload_id}"}
            POST shares {"resource_id":"{folder_id}","share_with":["zoe"],"permission":"none"}
            PATCH shares/{share_id} {"permission":"write"}
            DELETE shares/{share_id}
            DELETE devices/{device_id}
            DELETE me/tokens/{token_id}
            """
        ),
        // The owner manages the team, and the three roles are its other members.
        (viewers.union([.administrator]), "GET teams/{name}"),
        (viewers, "GET teams/{name}/trash"),
        ([.owner], #"PATCH teams/{name}/policies {"links.allowed":false}"#),
        ([.owner], "GET teams/{name}/audit\nGET teams/{name}/shares\nDELETE teams/{name}/trash"),
        (
            [.administrator],
            """
            GET admin/status
            GET admin/history
            GET admin/usage
            GET admin/usage/export
            GET admin/forecast
            GET admin/jobs
            GET admin/users
            POST admin/users {"name":"{name}"}
            PATCH admin/users/{user_id} {}
            GET admin/users/{user_id}/credentials
            GET admin/users/{user_id}
            DELETE admin/users/{user_id}
            DELETE admin/users/{user_id}/credentials
            DELETE admin/users/{user_id}/two-factor
            POST admin/users/{user_id}/to-team {}
            PUT admin/users/{user_id}/sso {}
            DELETE admin/users/{user_id}/sso
            POST admin/scim-adoptions {}
            GET admin/settings
            PUT admin/settings/{name} {}
            DELETE admin/settings/{name}
            PUT admin/backups {}
            POST admin/backups/key
            DELETE admin/backups
            PUT admin/mail {}
            DELETE admin/mail
            POST admin/mail/test {}
            PUT admin/office {}
            DELETE admin/office
            POST admin/office/test
            POST command-line/relay {}
            GET admin/alerts
            GET admin/users/{user_id}/rewinds
            POST admin/users/{user_id}/contain {}
            POST admin/scim-token {}
            DELETE admin/scim-token
            POST admin/users/{user_id}/purge {}
            POST admin/users/{user_id}/erase {}
            GET admin/groups
            GET admin/teams
            POST teams {"name":"{name}"}
            PATCH teams/{name} {"quota":1000000}
            POST teams/{name}/managers {"user":"zoe"}
            DELETE teams/{name}
            POST teams/{name}/restore
            POST admin/groups {"name":"{name}"}
            PUT admin/groups/{group_id}/members/{user_id}
            DELETE admin/groups/{group_id}/members/{user_id}
            DELETE admin/groups/{group_id}
            GET admin/domains
            PATCH admin/policies {"links.max-age":null}
            GET admin/sso
            PUT admin/sso {}
            POST admin/sso/check
            DELETE admin/sso
            PUT admin/domains/{name}
            DELETE admin/domains/{name}
            GET admin/links
            GET admin/audit
            DELETE admin/links/{share_id}
            """
        ),
        // The stranger is an auditor.
        (
            [.stranger],
            """
            POST holds {"case":"case","name":"owner"}
            GET holds
            GET holds/{case}/accounts/{account_id}/records
            GET holds/{case}/files/{file_id}/versions/{version}
            POST holds/{case}/accounts/{account_id}/release {}
            """
        ),
        // These routes concern the caller's own account. The logout has to come last.
        (
            accounts,
            """
            GET me
            PATCH me {}
            POST me/email {}
            PUT me/email {}
            PUT me/password {}
            POST me/two-factor
            PUT me/two-factor {}
            POST me/two-factor/remove {}
            GET me/tokens
            GET me/credentials
            POST me/confirm {}
            GET me/blocked-users
            PUT me/blocked-users/{user_id}
            DELETE me/blocked-users/{user_id}
            PATCH shared-with-me/{file_id} {}
            POST me/tokens {"name":"program"}
            POST me/access-keys {"name":"backup"}
            GET me/push
            POST me/push {}
            DELETE me/push
            GET me/login-methods
            POST me/sso {}
            DELETE me/sso
            POST me/confirm/sso
            POST me/confirm/passkey
            POST me/passkeys/challenge {}
            POST me/passkeys {}
            DELETE me/passkeys/{passkey_id}
            POST me/login-flows {"flow":"x"}
            GET gateways
            GET users
            POST files/check-hash {"checksum":"{hash}"}
            GET uploads
            GET records
            POST sync/uploads/cancel {"folder":"root"}
            POST sync/folders {}
            GET audit
            GET takeout
            GET trash
            GET trash/shared
            DELETE trash
            GET shared-with-me
            GET shared-by-me
            GET teams
            GET recent
            GET storage/advice
            GET starred
            GET photos
            GET search/language
            PUT search/language {}
            GET activity
            GET sync/changes
            GET sync/changes/wait
            GET sync/changes/stream?limit=0
            GET events
            GET devices
            POST devices/register {"device_name":"phone"}
            GET notifications
            GET me/notification-settings
            PATCH me/notification-settings {"mail":["shared"]}
            POST notifications/read {"notification_id":"0"}
            POST access-requests {"resource_id":"{file_id}"}
            POST login/refresh
            POST logout
            """
        ),
    ]

    @Test func `every route allows the callers that the table names, and no others`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let fixture = try Fixture(server)
            guard
                case .object(let paths) = try fixture.owner.ask("GET", "openapi.json")["paths"]?
                    .content
            else { return #expect(Bool(false), "the document has no paths") }
            var routes: Set<String> = []
            for path in paths {
                guard case .object(let methods) = path.value.content else { continue }
                let name = path.name.dropFirst("/api/v1/".count)
                routes.formUnion(methods.map { "\($0.name.uppercased()) \(name)" })
            }
            var walked: Set<String> = []
            for (callers, requests) in Self.table {
                for request in requests.split(separator: "\n").map(String.init) {
                    walked.insert(
                        request.split { $0 == " " || $0 == "?" }[...1].joined(separator: " "))
                    let admitted = try Caller.allCases.filter { try fixture.admits($0, request) }
                    #expect(Set(admitted) == callers, "\(request): \(admitted.map { "\($0)" })")
                    guard callers.contains(.owner), callers != Self.anybody,
                        request != "POST logout"
                    else { continue }
                    // A token has its owner's rights, except that it never manages credentials or policies.
                    let isRead =
                        request.hasPrefix("GET") || request.contains("check-hash")
                        || request.contains("folders/list")
                        || request.contains("files/fetch") || request.hasSuffix("/warm")
                        || request.contains("sync/folders") || request.hasSuffix("/office")
                    let managesCredentials =
                        !isRead && !request.contains("blocked-users")
                        && (request.contains(" me/") || request.hasPrefix("PATCH me ")
                            || request == "POST login/refresh"
                            || request.contains("/policies"))
                    #expect(try fixture.admits(.readOnlyToken, request) == isRead, "\(request)")
                    #expect(try fixture.admits(.token, request) != managesCredentials, "\(request)")
                }
            }
            #expect(walked.symmetricDifference(routes) == [])
            try expectCheckedInDocument(of: fixture.owner)
            #expect(server.stop() == 0)
        }
    }

    /// The document is checked in, so that a change of the API shows in its diff.
    private func expectCheckedInDocument(of client: APIClient) throws {
        let path = URL(filePath: checkout + "/docs/openapi.json")
        let served = Data(try client.send("GET", "openapi.json").body)
        if ProcessInfo.processInfo.environment["UPDATE_OPENAPI"] != nil {
            try served.write(to: path)
        }
        let isCurrent = try Data(contentsOf: path) == served
        #expect(isCurrent, "docs/openapi.json is out of date; run this test with UPDATE_OPENAPI=1")
    }

    private final class Fixture {
        let owner: APIClient
        private let nobody: APIClient
        private var clients: [Caller: APIClient] = [:]
        private var values = ["version_id": "1", "page": "0", "offset": "0", "number": "1"]
        private var requestCount = 0

        init(_ server: RunningServer) throws {
            let url = try TestUser("zoe", of: server).url
            nobody = try APIClient(Login(gateway: url, token: "", name: nil, authority: nil))
            for caller in accounts {
                clients[caller] = try TestUser("\(caller)", of: server).client()
            }
            owner = try #require(clients[.owner] as APIClient?)
            _ = try server.cairn("admin", "user", "set", "administrator", "--administrator")
            for (caller, isReadOnly) in [(Caller.token, false), (.readOnlyToken, true)] {
                let request = #"POST me/tokens {"name":"script","is_read_only":\#(isReadOnly)}"#
                let token = try make("token", request)
                clients[caller] = try APIClient(
                    Login(gateway: url, token: token, name: nil, authority: nil))
            }
            values["passkey_id"] = "0"
            values["user_id"] = try make("user_id", "GET me")
            _ = try server.cairn("admin", "user", "set", "stranger", "--auditor")
            values["account_id"] = values["user_id"]
            (values["case"], values["version"]) = ("case", "1")
            values["hash"] = unsafe SHA256.digest(of: Array("text\n".utf8).span.bytes).hex
            values["folder_id"] = try make("file_id", #"POST folders {"name":"shared"}"#)
            values["code"] = try make(
                "short_code", #"POST shares/public {"resource_id":"{folder_id}"}"#)
            try shareWithRoles("{folder_id}")
        }

        private func shareWithRoles(_ folder: String) throws {
            for role in ["viewer", "commenter", "editor"] {
                let whom = #""share_with":["\#(role)"],"permission":"\#(role)""#
                try send(#"POST shares {"resource_id":"\#(folder)",\#(whom)}"#, as: .owner)
            }
        }

        func admits(_ caller: Caller, _ request: String) throws -> Bool {
            try prepare(request)
            do {
                if request.contains("{cursor}") {
                    // A cursor is valid only for the user who got it.
                    let tree = "GET sync/tree?folder={folder_id}"
                    values["cursor"] = try make("cursor", tree, as: caller)
                    values["change"] =
                        #"{"action":"create","type":"folder","mode":"755","name":"c\#(requestCount)","#
                        + #""parent":"\#(values["folder_id"] ?? "")"}"#
                }
                // A batch, a fetch and a commit have an answer for each file.
                let answer = String(decoding: try send(request, as: caller).body, as: UTF8.self)
                let hasParts = ["files/batch", "files/fetch", "sync/commit"].contains {
                    request.contains($0)
                }
                return !(hasParts && answer.contains(#""error""#))
            } catch let error as APIClient.Refused {
                #expect(error.status < 500, "\(request): \(error)")
                if ["no_thumbnail", "no_preview", "no_passkey", "no_setting", "not_linked"]
                    .contains(error.code)
                {
                    return true
                }
                if error.code == "folder_gone" { return false }
                return ![401, 403, 404].contains(error.status) && error.code != "no_account_token"
            }
        }

        /// Creates the resources that the request refers to, since an earlier caller may have
        /// removed them.
        private func prepare(_ request: String) throws {
            requestCount += 1
            values["user_id"] = values["account_id"]
            values["name"] = "n\(requestCount).example"
            if request.contains("{file_id}") || request.contains("{share_id}") {
                values["file_id"] = try make(
                    "file_id", "PUT folders/{folder_id}/files/f{name} text")
            }
            let upload = #""name":"{name}","size":5,"chunk_hashes":["{hash}"]"#
            for (name, making) in [
                ("comment_id", #"POST files/{file_id}/comments {"text":"hello"}"#),
                ("share_id", #"POST shares/public {"resource_id":"{file_id}"}"#),
                ("device_id", #"POST devices/register {"device_name":"phone"}"#),
                (
                    "upload_id",
                    #"POST files/upload/init {\#(upload),"parent_folder_id":"{folder_id}"}"#
                ),
            ] where request.contains("{\(name)}") {
                values[name] = try make(name, making)
            }
            if request.contains("/contain") || request.hasPrefix("DELETE admin/users") {
                let request = #"POST admin/users {"name":"contained\#(requestCount)"}"#
                values["user_id"] = try make("user_id", request, as: .administrator)
            } else if request.contains("{user_id}") {
                values["user_id"] = try make("user_id", "GET me")
            }
            if request.contains("{rewind_id}"), values["rewind_id"] == nil {
                let body = #"{"to":"\#((Date.now - 60).ISO8601Format())","by":"zoe"}"#
                values["rewind_id"] = try make(
                    "rewind_id", "POST folders/{folder_id}/rewind \(body)")
            }
            if request.contains("{group_id}") {
                let request = #"POST admin/groups {"name":"g\#(requestCount)"}"#
                values["group_id"] = try make("group_id", request, as: .administrator)
                try send("PUT admin/groups/{group_id}/members/{user_id}", as: .administrator)
            }
            if request.contains(" teams/{name}") {
                let create = #"POST teams {"name":"{name}","manager":"owner"}"#
                try shareWithRoles(make("root_folder_id", create, as: .administrator))
            }
            if request.contains("/erase") {
                values["user_id"] = try make(
                    "user_id", #"POST admin/users {"name":"{name}"}"#, as: .administrator)
            }
            if request.contains("/release") {
                try send(#"POST holds {"case":"case","name":"owner"}"#, as: .stranger)
            }
            if request.hasPrefix("DELETE admin/domains") {
                try send("PUT admin/domains/{name}", as: .administrator)
            }
            if request.contains("{token_id}") {
                try send(#"POST me/tokens {"name":"program"}"#, as: .owner)
                values["token_id"] = try owner.ask("GET", "me/tokens")["items"]?.items.last?[
                    "token_id"]?.string
            }
            if request.hasSuffix("{file_id}/restore") {
                try send("DELETE files/{file_id}", as: .owner)
            }
        }

        private func make(_ field: String, _ request: String, as caller: Caller = .owner) throws
            -> String
        {
            let answer = try APIClient.value(of: send(request, as: caller))
            return try #require(answer[field]?.string)
        }

        @discardableResult
        private func send(_ request: String, as caller: Caller) throws -> HTTPConnection.Response {
            let filled = values.reduce(request) { $0.replacing("{\($1.key)}", with: $1.value) }
            let words = filled.split(separator: " ", maxSplits: 2).map(String.init)
            var headers = ["Content-Type: application/json"]
            if caller == .guest { headers.append("Cairn-Link: \(values["code"] ?? "")") }
            return try (clients[caller] ?? nobody).send(
                words[0], words[1], words.count > 2 ? .bytes(Array("\(words[2])\n".utf8)) : .none,
                headers)
        }
    }
}
