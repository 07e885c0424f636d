internal import Glibc

/// The mode in which a server runs its own executable in the sandbox. It reads the file `input`,
/// and writes the text into the file `output`.
package enum OfficeTextCommand {
    /// An environment variable selects the mode, because Swift finds no arguments without `/proc`.
    package static let variable = "CAIRN_EXTRACT_OFFICE_TEXT"

    /// The exit codes, other than 0 for a complete text.
    package enum Status: Int32 {
        case cut = 10
        case damaged, encrypted, tooLarge, unwritable
    }

    /// Runs the command and ends the process, if the process was started for it.
    package static func runIfRequested() {
        guard unsafe getenv(variable) != nil else { return }
        exit(run()?.rawValue ?? 0)
    }

    private static func run() -> Status? {
        do {
            let text = try OfficeText(contentsOf: "input")
            let (file, bytes) = (unsafe open("output", O_WRONLY), text.bytes)
            guard unsafe write(file, bytes, bytes.count) == bytes.count else { return .unwritable }
            return text.isCut ? .cut : nil
        } catch OfficeText.Failure.encrypted {
            return .encrypted
        } catch OfficeText.Failure.tooLarge {
            return .tooLarge
        } catch {
            return .damaged
        }
    }
}
