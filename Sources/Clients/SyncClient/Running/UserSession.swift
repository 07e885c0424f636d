internal import Glibc
internal import Platform

/// Runs a program from the search path that talks to the user's D-Bus. It gets no other variables,
/// because they may hold tokens. Returns nil if it took too long. This call blocks.
func runInUserSession(_ words: [String], within time: Duration) -> Int32? {
    let names = ["PATH", "HOME", "XDG_RUNTIME_DIR", "DBUS_SESSION_BUS_ADDRESS"]
    let variables = names.compactMap { name in
        unsafe getenv(name).map { "\(name)=\(unsafe String(cString: $0))" }
    }
    // In the default locale, `notify-send` refuses arguments that aren't ASCII.
    return HelperProcess.run(
        ["/usr/bin/env"] + words, variables: variables + ["LC_ALL=C.UTF-8"], within: time)
}
