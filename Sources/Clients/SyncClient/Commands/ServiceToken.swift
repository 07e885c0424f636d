internal import APIModel
internal import Client
internal import CommandLine
internal import Commands
internal import Glibc
internal import Sync

/// The API token of one folder's service. A login wouldn't do, because its session expires. The
/// token's name ties it to the folder's device, so the server revokes it when that is unlinked.
struct ServiceToken {
    static let variable = "CAIRN_SERVICE_TOKEN"

    /// The token of this process, if it is a service.
    static var current: String? { unsafe getenv(variable).map { unsafe String(cString: $0) } }

    let settings: Settings

    /// Whether the saved login never expires, like one through the browser.
    var isLoginLasting: Bool {
        (try? tokens())?.contains { $0.isCurrent && $0.kind == .program } ?? false
    }

    /// False if the server says that the pairing's device has no token.
    func mayExist(for pairing: Pairing) -> Bool {
        (try? tokens())?.contains { $0.name == Self.name(for: pairing) } ?? true
    }

    /// Asks for the password if the login isn't recent.
    func create(for pairing: Pairing, in state: StateFolder) throws -> String {
        let login = try FileCommands.login(settings)
        let devices = try RESTSyncServer.withClient(login) { try $0.call(API.ListDevices()).items }
        var pairing = pairing
        // A device that was unlinked must be listed again, so that the next unlinking ends its token.
        if !devices.contains(where: { $0.id == pairing.deviceID }) {
            pairing.deviceID = try RESTSyncServer.registerDevice(
                named: pairing.deviceName, of: pairing.folder.names.last, login)
            try state.save(pairing)
        }
        return try APITokenCommands(settings)
            .call(API.CreateToken { $0.name = Self.name(for: pairing) }).token
    }

    /// The token logs itself out, which needs no recent login.
    func revoke(_ token: String, of pairing: Pairing) {
        do {
            var login = try FileCommands.login(settings)
            // The user may have logged in to another server since, which must not get the token.
            if login.digest != pairing.loginDigest { try pairing.verify(login) }
            login.token = token
            do {
                _ = try RESTSyncServer.withClient(login) { try $0.call(API.LogOut()) }
            } catch let error as ServerError where error.kind == .unauthenticated {}
        } catch {
            let command = "cairn token revoke \(Self.name(for: pairing))"
            Terminal.say(
                Terminal.escaped("To revoke the service's token, run `\(command)`.") + "\n")
        }
    }

    private func tokens() throws -> [API.Token] {
        try RESTSyncServer.withClient(FileCommands.login(settings)) {
            try $0.call(API.ListTokens()).items
        }
    }

    private static func name(for pairing: Pairing) -> String {
        "\(pairing.kind)-\(hostName.prefix(32))" + API.Device.tokenNameSuffix(id: pairing.deviceID)
    }
}
