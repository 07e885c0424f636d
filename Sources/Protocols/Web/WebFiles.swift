/// The web page, as the script `bundle` made it from `Page/` when the program was built.
package enum WebFiles {
    /// The text of each file, by its path. Debian's libraries are below `vendor/`.
    package static var all: [String: String] { embedded() }
}
