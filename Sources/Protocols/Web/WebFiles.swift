/// The web page's source files, as they were when the program was built.
///
/// The `EmbedWebPage` plugin generates `embedded()` from everything in `Page/`, so a new file needs
/// no entry anywhere.
package enum WebFiles {
    /// The text of each file, by its path below `Page/`. Debian's libraries are below `vendor/`.
    package static var all: [String: String] { embedded() }
}
