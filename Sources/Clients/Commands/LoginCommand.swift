internal import APIModel
internal import Client
internal import Coding
internal import CommandLine
internal import Glibc
internal import JSON

/// `cairn login`: verifies the server, authenticates the user, and saves the session.
struct LoginCommand {
    private static let server = Key(
        "server", .string, default: "",
        help: "The server's URL, or a login link. Defaults to --url.")
    private static let user = Key(
        optional: "user", .string, help: "Your username. Prompted for if omitted.",
        reach: .outsideFile)
    static let password = Key(
        optional: "password", .string, help: "Your password. Prompted for if omitted.",
        reach: .outsideFile, isSecret: true)
    static let newPassword = Key(
        optional: "new-password", .string,
        help:
            "The new password, if one has to be chosen. Prompted for if omitted.",
        reach: .outsideFile, isSecret: true)
    static let code = Key(
        optional: "code", .string,
        help: "A two-factor authentication code or a recovery code. Prompted for if needed.",
        reach: .flag)
    private static let web = Key(
        flag: "web", help: "Log in through a browser, with single sign-on or a passkey.")
    private static let fingerprint = Key(
        optional: "fingerprint", .string,
        help: "Trust the certificate authority with this SHA-256 fingerprint, without a prompt.",
        reach: .outsideFile)

    static let command = Command<CommandAction>(
        "login", summary: "Log in to a server.",
        discussion: "The session is saved in ~/.config/cairn, and ends the previous one. If the "
            + "server's certificate authority is unknown, its fingerprint is shown for you to "
            + "confirm, as in ssh. It is then trusted for all nodes of that cluster, and a "
            + "different one is refused.",
        examples: [
            Example("cairn login https://cairn.example.org", "Prompt for username and password."),
            Example(
                "cairn login 'https://cairn.example.org/welcome#CODE'",
                "Set your password with a login link."),
            Example(
                "cairn login https://10.0.0.1:7400 --user anna --fingerprint FINGERPRINT",
                "Log in from a script, with the password in CAIRN_PASSWORD."),
        ],
        arguments: [server],
        sections: [
            HelpSection("Account", [web, user, password, newPassword, code]),
            HelpSection("Certificate", [fingerprint]), FileCommands.connection,
        ],
        action: CommandAction { try LoginCommand($0).run() })

    private let settings: Settings
    private let url: String
    /// The part of a login link after `#`.
    private let linkCode: String?

    init(_ settings: Settings) throws {
        let named = settings[Self.server]
        guard let address = named.isEmpty ? settings[FileCommands.url] : named else {
            throw UsageError(description: "the server is missing: `cairn login https://HOST`")
        }
        let parts = address.split(separator: "/welcome#", omittingEmptySubsequences: false)
        self.settings = settings
        url = FileCommands.trimmed(String(parts[0]))
        linkCode = parts.count > 1 ? String(parts[1]) : nil
    }

    func run() throws {
        var login = Login(gateway: url, token: "", name: nil, authority: try authority())
        let client = try APIClient(login)
        if usesBrowser(client) {
            (login.name, login.token) = try logInThroughBrowser(client)
        } else {
            try logInWithPassword(&login, client)
        }
        let replaced = try? Login.read(from: UserConfigFolder())
        try login.write(to: UserConfigFolder())
        if let replaced { logOut(replaced) }
        try APIClient(login).refreshGateways()
        let user = login.name ?? ""
        settings.say(
            "Logged in as \(Terminal.escaped(user)).",
            object([("name", .string(user)), ("url", .string(url))]))
    }

    /// Otherwise a running sync client would keep using the old session, even after `cairn logout`.
    private func logOut(_ replaced: Login) {
        do {
            try FileCommands.endSession(
                of: replaced, supervision: Supervision(silenceMax: .seconds(5)))
        } catch {
            let warning =
                "Warning: your previous session at \(replaced.gateway) could not be ended."
            Terminal.say(Terminal.escaped(warning) + " `cairn token list` shows it there.\n")
        }
    }

    /// With single sign-on most accounts have no password, so the browser is the default.
    private func usesBrowser(_ client: APIClient) -> Bool {
        if settings[Self.web] { return true }
        guard linkCode == nil, settings[Self.user] == nil else { return false }
        return (try? client.call(API.GetLoginOptions()))?.provider != nil
    }

    private func logInThroughBrowser(_ client: APIClient) throws -> (name: String?, token: String) {
        let flow = try client.call(API.BeginLoginFlow { $0.appName = "cairn on \(hostName)" })
        Terminal.say(
            "Open this address in a browser, on any device, and grant access:\n\n\(Terminal.escaped(flow.url))\n\n"
        )
        for _ in 0..<20 * 60 {
            sleep(1)
            let answer = try client.call(API.PollLoginFlow { $0.pollToken = flow.pollToken })
            if let token = answer.token { return (answer.name, token) }
        }
        throw FileCommandError("access wasn't granted within 20 minutes; run `cairn login` again")
    }

    private func logInWithPassword(_ login: inout Login, _ client: APIClient) throws {
        let (user, password) = try credentials(client)
        var request = API.LogIn()
        request.name = user
        request.password = password
        request.clientName = "cairn on \(hostName)"
        request.newPassword = settings[Self.newPassword]
        request.code = settings[Self.code]
        let session = try send(&request, with: client)
        guard let token = session.token else { throw notCairn }
        login.name = session.user.name
        login.token = token
        login.passwordCheck = try PasswordCheck(of: request.newPassword ?? password)
    }

    private func authority() throws -> String? {
        guard let path = settings[FileCommands.authority] else {
            return try ServerTrust(of: url).authority(expecting: settings[Self.fingerprint])
        }
        guard settings[Self.fingerprint] == nil else {
            throw UsageError(description: "use either --fingerprint or --ca (CAIRN_CA), not both")
        }
        // Make the path absolute, because later commands may run in another working directory.
        guard let full = unsafe realpath(path, nil) else {
            throw UsageError(description: "--ca \(path): no such file")
        }
        defer { unsafe free(full) }
        return unsafe String(cString: full)
    }

    private func credentials(_ client: APIClient) throws -> (user: String, password: String) {
        guard let linkCode else {
            let advice = "set --user and --password, or CAIRN_USER and CAIRN_PASSWORD"
            return (
                try settings[Self.user] ?? Prompt.line("Username: ", orElse: advice),
                try settings[Self.password] ?? Prompt.secret("Password: ", orElse: advice)
            )
        }
        guard let link = LoginLink(code: linkCode) else {
            throw UsageError(description: "the login link is incomplete; copy it again")
        }
        return (try client.call(API.GetLoginLink { $0.code = linkCode }).name, link.password)
    }

    /// Sends the login request, and prompts for each further field that the server demands.
    private func send(_ request: inout API.LogIn, with client: APIClient) throws -> API.Session {
        while true {
            do {
                return try client.call(request)
            } catch let error as APIClient.Refused
                where error.code == "code_required" && request.code == nil
            {
                request.code = try Self.promptForCode()
            } catch let error as APIClient.Refused
                where error.code == "password_expired" && request.newPassword == nil
            {
                request.newPassword = try promptForNewPassword()
            }
        }
    }

    static func promptForCode() throws -> String {
        try Prompt.line(
            "Two-factor authentication code: ",
            orElse: "this account uses two-factor authentication; pass a code with --code")
    }

    private func promptForNewPassword() throws -> String {
        let reason = linkCode == nil ? "this password is temporary" : "this link sets a password"
        let advice = "\(reason); choose your own with --new-password or CAIRN_NEW_PASSWORD"
        return try Self.promptForNewPassword(orElse: advice)
    }

    static func promptForNewPassword(orElse advice: String) throws -> String {
        let new = try Prompt.secret("Choose a new password: ", orElse: advice)
        guard try Prompt.secret("Confirm password: ", orElse: advice) == new else {
            throw UsageError(description: "the passwords don't match; try again")
        }
        return new
    }

    private var notCairn: UsageError { UsageError(description: "\(url) is not a Cairn server") }
}

package var hostName: String {
    var bytes = [CChar](repeating: 0, count: 256)
    guard unsafe gethostname(&bytes, 255) == 0 else { return "an unnamed machine" }
    return String(decoding: bytes.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
}
