package import CommandLine
package import Encryption
internal import Glibc

/// A pair of options that say where an unlock key comes from.
package struct UnlockKeyFlags: Sendable {
    package let file: Key<String?>
    package let command: Key<String?>

    /// `purpose` completes the sentence "A file with the key that …".
    package init(prefix: String = "", purpose: String) {
        file = Key(
            optional: prefix + "key-file", .path,
            help: "A file with the key that \(purpose). `cairn admin key create` creates one.")
        command = Key(
            optional: prefix + "key-command", .string,
            help: "A shell command that prints that key within \(UnlockKeySource.secondsMax) "
                + "seconds, instead of a file.")
    }

    package var keys: [any AnyKey] { [file, command] }

    /// Returns nil if neither option is set. A flag overrides a variable and the configuration file.
    package func source(_ settings: Settings) throws(UsageError) -> UnlockKeySource? {
        guard let path = settings[file], let line = settings[command] else {
            return settings[file].map { .file($0) } ?? settings[command].map { .command($0) }
        }
        switch (settings.source(of: file), settings.source(of: command)) {
        case (.flag, .variable), (.flag, .file): return .file(path)
        case (.variable, .flag), (.file, .flag): return .command(line)
        default:
            throw UsageError(
                description: "set only one of --\(file.declaration.name) and "
                    + "--\(command.declaration.name)")
        }
    }

    /// Like `source`, but falls back to the systemd credential `cairn.key`.
    package func sourceOrCredential(_ settings: Settings) throws(UsageError) -> UnlockKeySource? {
        try source(settings) ?? .credential
    }
}

/// The place from which an unlock key is read. Its description never reveals the key or the command.
package enum UnlockKeySource: Sendable, CustomStringConvertible {
    case file(String)
    case command(String)

    /// The key can't be read now, but may be later: its device or service may still be starting.
    package struct Absent: Error, CustomStringConvertible {
        package let description: String
    }

    static let secondsMax = 30
    private static let byteCountMax = 4096

    /// The systemd credential `cairn.key`, if the unit has loaded one.
    static var credential: UnlockKeySource? {
        guard let folder = unsafe getenv("CREDENTIALS_DIRECTORY") else { return nil }
        let path = unsafe String(cString: folder) + "/cairn.key"
        return unsafe access(path, F_OK) == 0 ? .file(path) : nil
    }

    package var description: String {
        switch self {
        case .file(let path): "the key file \(path)"
        case .command: "the key command"
        }
    }

    /// Throws `Absent`, or a `UsageError` if trying again is pointless. This call blocks.
    package func read() throws -> UnlockKey {
        let bytes =
            switch self {
            case .file(let path): try content(of: path)
            case .command(let line): try output(of: line)
            }
        // A pipeline succeeds without output if only its first command has failed.
        guard !bytes.isEmpty else { throw Absent(description: "\(self) gives no key") }
        do { return try UnlockKey(text: String(decoding: bytes, as: UTF8.self)) } catch {
            throw UsageError(description: "\(self): \(error)")
        }
    }

    private func content(of path: String) throws -> [UInt8] {
        if let stream = unsafe fopen(path, "re") {
            defer { unsafe fclose(stream) }
            let bytes = unsafe Self.bytes(of: stream)
            if unsafe ferror(stream) == 0 { return bytes }
            throw failure(code: errno)
        }
        throw failure(code: errno)
    }

    private func failure(code: Int32) -> any Error {
        let text = "cannot read \(self): \(unsafe String(cString: strerror(code)))"
        return code == EACCES || code == EISDIR
            ? UsageError(description: text) : Absent(description: text)
    }

    private func output(of line: String) throws -> [UInt8] {
        let quoted = line.split(separator: "'", omittingEmptySubsequences: false)
            .joined(separator: #"'\''"#)
        // `timeout` also kills the command's children, which would keep the pipe open.
        let limited = "exec timeout -s KILL \(Self.secondsMax) sh -c '\(quoted)' < /dev/null"
        guard let stream = unsafe popen(limited, "re") else { throw failure(code: errno) }
        let bytes = unsafe Self.bytes(of: stream)
        let status = unsafe pclose(stream)
        guard status == 0 || bytes.count == Self.byteCountMax else {
            throw Absent(
                description: status & 0x7f == 0
                    ? "\(self) failed with exit code \(status >> 8)"
                    : "\(self) was killed, or took more than \(Self.secondsMax) seconds")
        }
        return bytes
    }

    private static func bytes(of stream: UnsafeMutablePointer<FILE>) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: byteCountMax)
        let count = unsafe fread(&bytes, 1, bytes.count, stream)
        return Array(bytes[..<count])
    }
}
