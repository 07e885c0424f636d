/// A failure of a sync command. The message says what to do.
package struct SyncClientError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
