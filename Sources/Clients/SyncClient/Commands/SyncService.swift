internal import Client
package import CommandLine
package import Commands
internal import Glibc
internal import JSON
internal import Platform

/// The systemd user unit that runs `cairn sync` or `cairn mount` for one folder.
package struct SyncService {
    private let folder: RealPath
    private let kind: Pairing.Kind
    private let state: StateFolder
    private let configHome: RealPath
    private let name: String

    init(_ folder: RealPath, kind: Pairing.Kind) throws {
        (self.folder, self.kind) = (folder, kind)
        state = try StateFolder(of: folder)
        configHome = try RealPath(xdgFolder("XDG_CONFIG_HOME", default: ".config"))
        let label = (folder.names.last ?? "").filter { $0.isASCII && ($0.isLetter || $0.isNumber) }
        name = "cairn-\(kind)-\(label.prefix(32))-\(state.key.prefix(8)).service"
    }

    /// The subcommand `service`. A kind may have `options` of its own. `prepare` runs while the unit
    /// is stopped, checks the folder, and returns those options as flags.
    package static func command(
        for kind: Pairing.Kind, options: [HelpSection] = [],
        prepare: @escaping @Sendable (_ folder: String, Settings) throws -> [String] = { _, _ in []
        }
    ) -> Command<CommandAction> {
        let folder = SyncCommands.folder
        return Command(
            group: "service", summary: "Run `cairn \(kind)` in the background, with systemd.",
            commands: [
                Command(
                    "install", summary: "Install and start a systemd user unit for a folder.",
                    examples: [Example("cairn \(kind) service install ~/Cairn", "")],
                    arguments: [folder],
                    sections: options + SyncOptions.pairing + [APITokenCommands.confirmation],
                    action: CommandAction {
                        try Self(RealPath($0[folder]), kind: kind).install($0, prepare)
                    }),
                Command(
                    "remove", summary: "Stop and remove a folder's unit, and keep its files.",
                    examples: [Example("cairn \(kind) service remove ~/Cairn", "")],
                    arguments: [folder], sections: [FileCommands.connection],
                    action: CommandAction { settings in
                        let service = try Self(RealPath(settings[folder]), kind: kind)
                        guard try service.remove(settings) else {
                            throw SyncClientError(
                                "no \(kind) service is installed for \(service.folder)")
                        }
                        settings.say(
                            Terminal.escaped("Removed \(service.unitPath)"),
                            object([("done", .boolean(true))]))
                    }),
            ])
    }

    private var unitFolder: String { "\(configHome)/systemd/user" }
    private var unitPath: String { "\(unitFolder)/\(name)" }
    /// The symbolic link that enables the unit. It can be made without a running user manager.
    private var linkPath: String { "\(unitFolder)/default.target.wants/\(name)" }
    /// A token goes into this private file, because a unit's own variables aren't secret.
    private var secretsPath: String { state.path + "/service.env" }

    var isInstalled: Bool { RealPath(resolved: unitPath).exists }

    private var savedToken: String? {
        let prefix = ServiceToken.variable + "="
        guard let text = try? SmallFile.text(at: secretsPath), text.hasPrefix(prefix) else {
            return nil
        }
        return String(text.dropFirst(prefix.count).prefix { $0 != "\n" })
    }

    private func install(_ settings: Settings, _ prepare: (String, Settings) throws -> [String])
        throws
    {
        let isInstalled = isInstalled
        if isInstalled { _ = Self.systemctl("stop", name) }
        let tokenNote: String
        do {
            let flags = try prepare(folder.description, settings)
            // Pairing now shows mistakes to the user, instead of in the journal.
            let session = try SyncSession(folder: folder.description, kind: kind, settings)
            defer { withExtendedLifetime(session) {} }
            let secret: String?
            (secret, tokenNote) = chooseSecret(for: session.pairing, settings)
            try write(settings, flags: flags, secret: secret)
        } catch {
            if isInstalled { _ = Self.systemctl("start", name) }
            throw error
        }
        let isStarted =
            Self.systemctl("daemon-reload") && Self.systemctl("enable", unitPath)
            && Self.systemctl("restart", name)
        let next =
            isStarted
            ? "It is running; `journalctl --user -u \(name)` shows its log. To keep it "
                + "running while you are logged out, run `loginctl enable-linger`."
            : "It could not be started, probably because there is no systemd user session. It "
                + "starts at your next login. To start it now, run `loginctl enable-linger`, then "
                + "`systemctl --user start \(name)`. Without systemd, have your init "
                + "system run `cairn \(kind) \(folder.quoted)`."
        settings.say(
            Terminal.escaped(
                "Installed \(unitPath)\n\(next)\(tokenNote)", keepingLines: true),
            object([("unit", .string(unitPath)), ("started", .boolean(isStarted))]))
    }

    /// The unit's secret variable, and a line that tells the user about it.
    private func chooseSecret(for pairing: Pairing, _ settings: Settings) -> (
        secret: String?, note: String
    ) {
        if let token = settings[FileCommands.token] { return ("CAIRN_TOKEN=\(token)\n", "") }
        let own = ServiceToken(settings: settings)
        if let old = savedToken {
            if own.mayExist(for: pairing) { return ("\(ServiceToken.variable)=\(old)\n", "") }
            own.revoke(old, of: pairing)
        }
        if own.isLoginLasting { return (nil, "\nIt uses your login, until you log out.") }
        do {
            return (
                "\(ServiceToken.variable)=\(try own.create(for: pairing, in: state))\n",
                "\nIt uses a new API token, which opens only files, and lasts until you unlink this device."
            )
        } catch {
            return (
                nil,
                "\nWarning: it will stop when your login expires, because it got no API token (\(error)). Run "
                    + "`cairn login`, and then this command again within ten minutes."
            )
        }
    }

    /// Returns false if the unit isn't installed.
    @discardableResult func remove(_ settings: Settings) throws -> Bool {
        guard isInstalled else { return false }
        _ = Self.systemctl("disable", "--now", name)
        if let savedToken, let pairing = try state.pairing() {
            ServiceToken(settings: settings).revoke(savedToken, of: pairing)
        }
        for path in [linkPath, unitPath, secretsPath] {
            guard unsafe unlink(path) == 0 || errno == ENOENT else {
                throw SyncClientError(cannot: "remove \(path)")
            }
        }
        _ = Self.systemctl("daemon-reload")
        return true
    }

    private func write(_ settings: Settings, flags: [String], secret: String?) throws {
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
        let arguments =
            ([kind.rawValue, folder.description] + flags + SyncOptions.flags(from: settings))
            .map { Self.quoted($0).replacing("$", with: "$$") }
        let title = Terminal.escaped(folder.description).replacing("%", with: "%%")
        let unit = """
            # Written by `cairn \(kind) service install`, which replaces it when it is run again.
            [Unit]
            Description=Cairn \(kind) (\(title))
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
