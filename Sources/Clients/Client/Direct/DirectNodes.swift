package import APIModel
package import Crypto
internal import Synchronization

/// A URL that a gateway has signed for one chunk.
package struct SignedURL: Sendable {
    /// A signature lasts 15 minutes, and the request needs some time too.
    private static let lifetime = Duration.seconds(14 * 60)

    let text: String
    /// The scheme, the host and the port.
    let node: String
    private let received = ContinuousClock.now

    /// Returns nil unless the URL belongs to the API for files, so that a hostile server can't aim
    /// the client at other services.
    package init?(_ text: String) {
        let parts = text.split(separator: "/", maxSplits: 3, omittingEmptySubsequences: false)
        guard parts.count == 4, ["https:", "http:"].contains(parts[0]), parts[1].isEmpty,
            ("/" + parts[3]).hasPrefix(API.prefix + "files/"),
            !parts[3].contains("."), !parts[3].contains("%"),
            !parts[2].contains(where: { "?#@\\".contains($0) })
        else { return nil }
        self.text = text
        node = parts[0] + "//" + parts[2]
    }

    package var isFresh: Bool { received.duration(to: .now) < Self.lifetime }
}

/// Decides which storage nodes the connections of one client talk to directly.
///
/// 1. A node that fails in any way is left alone for some minutes. So it costs one delay, and not
///    one for each chunk.
/// 2. A client that has logged in over HTTPS never uses plain HTTP.
package final class DirectNodes: Sendable {
    private struct Failures {
        var byNode: [String: ContinuousClock.Instant] = [:]
        var ofAll: ContinuousClock.Instant?
    }

    private static let pause = Duration.seconds(300)
    private static let nodeCountMax = 1_000

    private let needsTLS: Bool
    private let failures = Mutex(Failures())

    package init(_ login: Login) { needsTLS = login.gateway.lowercased().hasPrefix("https://") }

    /// Whether no direct transfer is worth trying now.
    package var isPaused: Bool { failures.withLock { Self.isRecent($0.ofAll) } }

    package func accepts(_ url: SignedURL) -> Bool {
        url.isFresh && (url.node.hasPrefix("https://") || !needsTLS)
            && !UnreachableNodes.contains(url.node)
            && failures.withLock { !Self.isRecent($0.ofAll) && !Self.isRecent($0.byNode[url.node]) }
    }

    /// Leaves all nodes alone for some minutes.
    package func pause() { failures.withLock { $0 = Failures(ofAll: .now) } }

    func noteFailure(of url: SignedURL) {
        let count = failures.withLock { failures in
            failures.byNode[url.node] = .now
            return failures.byNode.count
        }
        if count > Self.nodeCountMax { pause() }
    }

    private static func isRecent(_ time: ContinuousClock.Instant?) -> Bool {
        time.map { $0.duration(to: .now) < pause } ?? false
    }
}

extension API.ResumableUpload {
    /// The URLs of the missing chunks. There are none if the cluster has no node to send them to
    /// directly, because the gateway takes several chunks faster in one request.
    package var directURLs: [Digest: SignedURL] {
        guard isDirect else { return [:] }
        var found: [Digest: SignedURL] = [:]
        for (hash, url) in zip(missing, urls) { found[hash] = SignedURL(url) }
        return found
    }
}
