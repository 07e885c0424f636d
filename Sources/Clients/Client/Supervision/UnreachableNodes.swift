internal import Synchronization

/// The nodes that were frozen or down within the last minute, by their URLs. All connections of the
/// process share them, because otherwise each would wait for the same node in turn.
enum UnreachableNodes {
    private static let expiries = Mutex<[String: ContinuousClock.Instant]>([:])

    static func insert(_ url: String) {
        expiries.withLock {
            $0 = $0.filter { $0.value > .now }
            $0[url] = .now + .seconds(60)
        }
    }

    static func remove(_ url: String) { expiries.withLock { $0[url] = nil } }

    static func contains(_ url: String) -> Bool {
        expiries.withLock { $0[url].map { $0 > .now } ?? false }
    }

    /// The node that has failed most recently comes last.
    static func movedToEnd(of urls: [String]) -> [String] {
        let times = expiries.withLock { $0.filter { $0.value > .now } }
        let last = times.sorted { $0.value < $1.value }.map(\.key).filter(urls.contains)
        return urls.filter { !last.contains($0) } + last
    }
}
