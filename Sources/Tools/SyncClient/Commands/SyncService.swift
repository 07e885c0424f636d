internal import Client
internal import CommandLine
internal import Commands
internal import Glibc
internal import JSON
internal import Platform
internal import World

/// The systemd user unit that runs `cairn sync` for one folder.
struct SyncService {
    private let folder: RealPath
    private let state: StateFolder
    private let configHome: RealPath
    private let name: String

    init(_ folder: RealPath) throws {
        self.folder = folder
        state = try StateFolder(of: folder)
        configHome = try RealPath(xdgFolder("XDG_CONFIG_HOME", default: ".config"))
        let label = (folder.names.last ?? "").filter { $0.isASCII && ($0.isLetter || $0.isNumber) }
        name = "cairn-sync-\(label.prefix(32))-\(state.key.prefix(8)).service"
    }

    private var unitFolder: String { "\(configHome)/systemd/user" }
    private var unitPath: String { "\(unitFolder)/\(name)" }
    /// The symbolic link that enables the unit. It can be made without a running user manager.
    private var linkPath: String { "\(unitFolder)/default.target.wants/\(name)" }
    /// A token goes into this private file, because a unit's own variables aren't secret.
    private var secretsPath: String { state.path + "/service.env" }

    static func install(_ settings: Settings) throws {
        let service = try SyncService(RealPath(settings[SyncCommands.folder]))
        let isInstalled = RealPath(resolved: service.unitPath).exists
        if isInstalled { _ = systemctl("stop", service.name) }
        let tokenNote: String
        do {
            // Pairing now shows mistakes to the user, instead of in the journal.
            _ = try SyncSession(folder: service.folder.description, kind: .sync, settings)
            let secret: String?
            (secret, tokenNote) = service.chooseSecret(settings)
            try service.write(settings, secret: secret)
        } catch {
            if isInstalled { _ = systemctl("start", service.name) }
            throw error
        }
        let isStarted =
            systemctl("daemon-reload") && systemctl("enable", service.unitPath)
            && systemctl("restart", service.name)
        let next =
            isStarted
            ? "It is running; `journalctl --user -u \(service.name)` shows its log. To keep it "
                + "running while you are logged out, run `loginctl enable-linger`."
            : "It could not be started, probably because there is no systemd user session. It "
                + "starts at your next login. To start it now, run `loginctl enable-linger`, then "
                + "`systemctl --user start \(service.name)`. Without systemd, have your init "
                + "system run `cairn sync \(service.folder.quoted)`."
        settings.say(
            Terminal.escaped(
                "Installed \(service.unitPath)\n\(next)\(tokenNote)", keepingLines: true),
            object([("unit", .string(service.unitPath)), ("started", .boolean(isStarted))]))
    }

    /// The unit's secret variable, and a line that tells the user about it.
    private func chooseSecret(_ settings: Settings) -> (secret: String?, note: String) {
        if let token = settings[FileCommands.token] { return ("CAIRN_TOKEN=\(token)\n", "") }
        let own = ServiceToken(of: state, settings)
        if let token = own.create() {
            return (
                "\(ServiceToken.variable)=\(token)\n",
                "\nIt uses the new API token \(own.name), which doesn't expire."
            )
        }
        if let old = try? SmallFile.text(at: secretsPath), old.hasPrefix(ServiceToken.variable) {
            return (old, "")
        }
        if own.isLoginLasting { return (nil, "\nIt uses your login, until you log out.") }
        return (
            nil,
            "\nWarning: it will stop when your login expires. To give it a lasting API token, run "
                + "`cairn login`, and then this command again within ten minutes."
        )
    }

    static func remove(_ settings: Settings) throws {
        let service = try SyncService(RealPath(settings[SyncCommands.folder]))
        guard try service.remove(settings) else {
            throw SyncClientError("no service is installed for \(service.folder)")
        }
        settings.say(
            Terminal.escaped("Removed \(service.unitPath)"), object([("done", .boolean(true))]))
    }

    /// Returns false if the unit isn't installed.
    @discardableResult func remove(_ settings: Settings) throws -> Bool {
        guard RealPath(resolved: unitPath).exists else { return false }
        _ = Self.systemctl("disable", "--now", name)
        if (try? SmallFile.text(at: secretsPath))?.hasPrefix(ServiceToken.variable) == true {
            ServiceToken(of: state, settings).revoke()
        }
        for path in [linkPath, unitPath, secretsPath] {
            guard unsafe unlink(path) == 0 || errno == ENOENT else {
                throw SyncClientError(cannot: "remove \(path)")
            }
        }
        _ = Self.systemctl("daemon-reload")
        return true
    }

    private func write(_ settings: Settings, secret: String?) throws {
        var variables = [
            "XDG_CONFIG_HOME=\(configHome)", "XDG_STATE_HOME=\(try RealPath(StateFolder.home))",
        ]
        // The Debian package's wrapper script finds the Swift runtime through this variable.
        if let paths = unsafe getenv("LD_LIBRARY_PATH") {
            variables.append("LD_LIBRARY_PATH=\(unsafe String(cString: paths))")
        }
        if let url = settings[FileCommands.url] { variables.append("CAIRN_URL=\(url)") }
        if let path = settings[FileCommands.authority] {
            variables.append("CAIRN_CA=\(try RealPath(path))")
        }
        var environment = variables.map { "Environment=" + Self.quoted($0) }
        _ = unsafe unlink(secretsPath)
        if let secret {
            try SmallFile.write(secret, to: secretsPath)
            environment.append("EnvironmentFile=" + secretsPath.replacing("%", with: "%%"))
        }
        let arguments = (["sync", folder.description] + SyncOptions.flags(from: settings))
            .map { Self.quoted($0).replacing("$", with: "$$") }
        let title = Terminal.escaped(folder.description).replacing("%", with: "%%")
        let unit = """
            # Written by `cairn sync service install`, which replaces it when it is run again.
            [Unit]
            Description=Cairn sync (\(title))
            StartLimitIntervalSec=0

            [Service]
            ExecStart=\(Self.quoted(try RealPath("/proc/self/exe").description)) \(arguments.joined(separator: " "))
            \(environment.joined(separator: "\n"))
            Restart=on-failure
            RestartSec=10
            # A wrong configuration won't be fixed by a restart.
            RestartPreventExitStatus=64

            [Install]
            WantedBy=default.target

            """
        try RealPath(resolved: unitFolder + "/default.target.wants").create(mode: 0o755)
        try SmallFile.write(unit, to: unitPath, isWorldReadable: true)
        guard unsafe symlink(unitPath, linkPath) == 0 || errno == EEXIST else {
            throw SyncClientError(cannot: "create \(linkPath)")
        }
    }

    /// Quotes a word as systemd.syntax(7) describes, and keeps `%` from starting a specifier.
    private static func quoted(_ word: String) -> String {
        var text = ""
        for scalar in word.unicodeScalars {
            switch scalar {
            case "\"", "\\": text += "\\\(scalar)"
            case "%": text += "%%"
            case "\0"..<" ":
                text += "\\x\(scalar.value < 16 ? "0" : "")\(String(scalar.value, radix: 16))"
            default: text.unicodeScalars.append(scalar)
            }
        }
        return "\"\(text)\""
    }

    private static func systemctl(_ words: String...) -> Bool {
        runInUserSession(["systemctl", "--user"] + words, within: .seconds(30)) == 0
    }
}
