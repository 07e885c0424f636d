import Glibc
import Platform
import Synchronization
import Testing
import World

@Suite struct DescriptorWatchTests {
    @Test func `a watch fires while its descriptor is readable, until it is disabled`()
        async throws
    {
        let loop = try EventLoop(name: "test")
        defer { loop.stop() }
        var ends: [Int32] = [0, 0]
        #expect(unsafe socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0)
        let (near, far) = (ends[0], ends[1])
        defer {
            close(near)
            close(far)
        }
        let watch = Mutex<FileDescriptorWatcher?>(nil)
        await withCheckedContinuation { done in
            loop.run {
                let count = Atomic(0)
                let made = FileDescriptorWatcher(descriptor: near, on: loop) { readiness in
                    #expect(readiness == .readable)
                    // The watch is level-triggered: unread bytes fire it again until it is
                    // disabled.
                    guard count.add(1, ordering: .relaxed).newValue == 3 else { return }
                    watch.withLock { $0?.watch(for: []) }
                    loop.run { loop.run { done.resume() } }
                }
                watch.withLock { $0 = made }
                made.watch(for: .readable)
                var byte: UInt8 = 1
                #expect(unsafe send(far, &byte, 1, 0) == 1)
            }
        }
        await withCheckedContinuation { done in
            loop.run {
                watch.withLock { $0 = nil }
                let made = FileDescriptorWatcher(descriptor: near, on: loop) { readiness in
                    #expect(readiness == [.readable, .writable])
                    // The watch is released in its own callback.
                    guard watch.withLock({ $0.take() }) != nil else { return }
                    done.resume()
                }
                watch.withLock { $0 = made }
                made.watch(for: [.readable, .writable])
            }
        }
    }
}
