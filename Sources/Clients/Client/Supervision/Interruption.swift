internal import Outbound
internal import Synchronization

/// Lets one thread abort the requests that another thread is running, or is about to run.
package final class Interruption: Sendable {
    private let state = Mutex<(isTriggered: Bool, runner: Curl?)>((false, nil))

    package init() {}

    package var isTriggered: Bool { state.withLock { $0.isTriggered } }

    package func trigger() {
        state.withLock { state in
            state.isTriggered = true
            state.runner?.wakeUp()
        }
    }

    /// Sets the runner that `trigger` has to wake up.
    func attach(_ runner: Curl?) { state.withLock { $0.runner = runner } }
}
