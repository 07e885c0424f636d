import Assembly
import Testing
import TestSupport
import World

@Suite struct ReadinessTests {
    @Test func `a node that was paused is not ready until it has checked again`() {
        let clock = ManualClock()
        let readiness = Readiness(by: clock)
        #expect(readiness.obstacle?.contains("is starting") == true)
        #expect(readiness.set(nil))
        clock.advance(by: Readiness.checkAgeMax)
        #expect(readiness.obstacle == nil)
        clock.advance(by: .milliseconds(1))
        #expect(readiness.obstacle?.contains("was paused") == true)
        #expect(!readiness.set(nil), "readiness has not changed")
        #expect(readiness.obstacle == nil)
    }

    /// This is the case just after a node with a wiped disk has started.
    @Test func `a node that does not know its groups yet is not ready`() {
        #expect(Readiness.obstacle([], in: [:], through: [:]) != nil)
        #expect(Readiness.obstacle([], in: [0: true], through: [:])?.hasPrefix("group 0") == true)
    }
}
