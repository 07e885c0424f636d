/// The trace of the request that the current task serves. Commands carry it into the Raft log, and
/// other work adds spans to it.
package struct ActiveTrace: Sendable {
    /// Nil unless the request is traced.
    @TaskLocal package static var current: ActiveTrace?

    /// The trace's ID, and the request's own span.
    package let request: RequestTrace
    /// Begins a span for work on a node, and returns the function that ends it.
    package let begin:
        @Sendable (_ name: String, _ node: UInt64) -> @Sendable (_ hasFailed: Bool) -> Void

    package init(
        _ request: RequestTrace,
        begin: @escaping @Sendable (String, UInt64) -> @Sendable (Bool) -> Void
    ) {
        self.request = request
        self.begin = begin
    }
}
