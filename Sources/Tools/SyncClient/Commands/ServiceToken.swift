internal import APIModel
internal import Client
internal import CommandLine
internal import Commands
internal import Glibc

/// The API token of one folder's service. A login wouldn't do, because its session expires.
struct ServiceToken {
    static let variable = "CAIRN_SERVICE_TOKEN"

    /// The token of this process, if it is a service.
    static var current: String? { unsafe getenv(variable).map { unsafe String(cString: $0) } }

    let name: String
    private let settings: Settings

    init(of state: StateFolder, _ settings: Settings) {
        name = "sync-\(hostName.prefix(32))-\(state.key.prefix(8))"
        self.settings = settings
    }

    /// Whether the saved login never expires, like one through the browser.
    var isLoginLasting: Bool {
        let tokens = try? RESTSyncServer.withClient(FileCommands.login(settings)) {
            try $0.call(API.ListTokens()).items
        }
        return tokens?.contains { $0.isCurrent && $0.kind == .program } ?? false
    }

    /// Tells the user how to do it if the server refuses, or can't be reached.
    func revoke() {
        do {
            try RESTSyncServer.withClient(FileCommands.login(settings)) { client in
                for old in try client.call(API.ListTokens()).items where old.name == name {
                    _ = try client.call(API.RevokeToken { $0.token = old.id })
                }
            }
        } catch {
            Terminal.say("To revoke the service's token, run `cairn api-token revoke \(name)`.\n")
        }
    }

    /// Revokes the earlier tokens of this name. Nil if the server refuses, as it does some minutes
    /// after the login, or can't be reached.
    func create() -> String? {
        try? RESTSyncServer.withClient(FileCommands.login(settings)) { client in
            let earlier = try client.call(API.ListTokens()).items.filter { $0.name == name }
            let token = try client.call(API.CreateToken { $0.name = name }).token
            for old in earlier { _ = try? client.call(API.RevokeToken { $0.token = old.id }) }
            return token
        }
    }
}
