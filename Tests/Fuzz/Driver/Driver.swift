internal import CLibFuzzer

/// Passes libFuzzer's inputs to `target`, one at a time on this thread, until libFuzzer stops. A
/// trap in `target` is a finding.
///
/// Call this from an ordinary `main`. SwiftPM gives every executable one, so libFuzzer's own main
/// cannot be used.
package func fuzz(_ target: @escaping (RawSpan) -> Void) {
    unsafe current = target
    var count = CommandLine.argc
    var arguments = unsafe Optional(CommandLine.unsafeArgv)
    _ = unsafe LLVMFuzzerRunDriver(&count, &arguments) { start, count in
        let input = unsafe UnsafeRawBufferPointer(start: start, count: count)
        unsafe current(input.bytes)
        return 0
    }
}

/// The C callback carries no context. Written once, before libFuzzer runs on the same thread.
nonisolated(unsafe) private var current: (RawSpan) -> Void = { _ in }
