/// Why a command can't use a vault.
package struct VaultAccessError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }

    package static func locked(_ path: RemotePath) -> Self {
        Self("\(path.text) is a locked vault; run `cairn vault unlock \(path.text)`")
    }

    static func replaced(_ path: RemotePath) -> Self {
        Self(
            "\(path.text) is no longer the vault that this machine knows: it was moved, deleted "
                + "or replaced; if you expected that, run `cairn vault forget \(path.text)`")
    }

    package static func unsupported(in path: RemotePath) -> Self {
        Self("only put, get, ls, cat, mkdir, mv, rm and mount work inside the vault \(path.text)")
    }
}
