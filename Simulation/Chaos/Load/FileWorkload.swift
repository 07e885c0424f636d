internal import APIModel
internal import Client
internal import Crypto
internal import Glibc
internal import Platform
internal import RandomDraws
internal import Synchronization

/// Simulated users who save, replace and read their own files, and verify each by its SHA-256.
///
/// A file whose last save got no answer isn't checked any more, because that save may still happen.
final class FileWorkload: Sendable {
    private static let personCount = 4
    private static let fileCount = 6

    private struct State {
        var isOver = false
        var flaws: [String] = []
        var saveCount = 0
        var readCount = 0
    }

    private let state = Mutex(State())
    private let clients: [APIClient]
    private let seed: UInt64

    /// `people` holds the token of each user's account.
    init(_ people: [String], through gateway: String, seed: UInt64) throws {
        self.seed = seed
        clients = try people.map { token in
            let client = try APIClient(
                Login(gateway: gateway, token: token, name: nil, authority: nil))
            client.refreshGateways()
            return client
        }
    }

    /// Creates the accounts, and returns their tokens.
    @MainActor static func createUsers(
        through gateway: String, by trial: ChaosRun
    ) async throws -> [String] {
        let nobody = try APIClient(Login(gateway: gateway, token: "", name: nil, authority: nil))
        var tokens: [String] = []
        for number in 1...personCount {
            let made = try await trial.tool([
                "admin", "user", "create", "person-\(number)", "--json",
            ])
            let parts = made.split(separator: "\"password\":\"")
            guard parts.count == 2 else { throw ChaosFailure("no password for a user: \(made)") }
            let login = API.LogIn {
                $0.name = "person-\(number)"
                $0.password = String(parts[1].prefix { $0 != "\"" })
                $0.newPassword = "correct horse \(number)"
            }
            guard let token = try nobody.call(login).token else {
                throw ChaosFailure("user \(number) can't log in")
            }
            tokens.append(token)
        }
        return tokens
    }

    /// Runs the users. Each user has a thread, which blocks while it waits for answers.
    func run() async throws {
        let loops = try clients.indices.map { try EventLoop(name: "person-\($0)", mayBlock: true) }
        await withTaskGroup(of: Void.self) { group in
            for (place, loop) in loops.enumerated() {
                group.addTask {
                    await withCheckedContinuation { continuation in
                        loop.run { [self] in
                            work(place)
                            continuation.resume()
                        }
                    }
                }
            }
        }
        for loop in loops { loop.stop() }
    }

    func end() { state.withLock { $0.isOver = true } }

    var flaws: [String] { state.withLock { $0.flaws } }
    var summary: String {
        state.withLock { "\($0.saveCount) files saved, \($0.readCount) read back" }
    }

    private func work(_ person: Int) {
        var draws = SeededRandom(seed: seed &+ UInt64(person) << 32)
        let client = clients[person]
        var files: [String: Digest] = [:]
        var nameLast = 0
        while !state.withLock({ $0.isOver }) {
            _ = usleep(100_000)
            // The gateways that the user knows may all be replaced during the run.
            if draws.chance(10) { client.fetchGateways() }
            let known = files.keys.sorted()
            if !known.isEmpty, draws.chance(40) {
                let name = draws.pick(known)
                compare(name, files[name], client)
                continue
            }
            nameLast += 1
            let name =
                known.count < Self.fileCount || draws.chance(20)
                ? "file-\(nameLast)" : draws.pick(known)
            // Some files are small enough to be stored in the Raft log, and some need several
            // chunks.
            let byteCount = draws.below(
                draws.chance(50) ? 20_000 : draws.chance(20) ? 9_000_000 : 900_000)
            let content = content(byteCount, &draws)
            do {
                let upload = API.UploadFile { ($0.folder, $0.name) = ("root", name) }
                try client.call(upload, body: .bytes(content))
                files[name] = unsafe SHA256.digest(of: content.span.bytes)
                state.withLock { $0.saveCount += 1 }
            } catch {
                // Stop checking this file: a save without an answer may still take effect, now or
                // later.
                files[name] = nil
            }
        }
        // All faults have ended by now, so every file must be readable.
        for (name, digest) in files.sorted(by: { $0.key < $1.key })
        where !compare(name, digest, client) {
            state.withLock { $0.flaws.append("user \(person + 1): \(name) can't be read") }
        }
    }

    private func content(_ byteCount: Int, _ draws: inout SeededRandom) -> [UInt8] {
        var word = UInt64(draws.below(1 << 30)) << 20
        return (0..<byteCount).map { place in
            if place % 8 == 0 {
                word = word &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            }
            return UInt8(truncatingIfNeeded: word >> (8 * UInt64(place % 8)))
        }
    }

    /// Downloads a file and checks its digest. Returns whether the server answered.
    @discardableResult
    private func compare(_ name: String, _ digest: Digest?, _ client: APIClient) -> Bool {
        do {
            guard let id = try client.itemIfExists(at: "/" + name)?.id else {
                state.withLock { $0.flaws.append("\(name) is gone") }
                return true
            }
            let bytes = try client.send(API.DownloadFile { $0.id = id }).body
            let isRight = unsafe SHA256.digest(of: bytes.span.bytes) == digest
            state.withLock { state in
                state.readCount += 1
                if !isRight {
                    state.flaws.append("\(name) has \(bytes.count) bytes with the wrong content")
                }
            }
            return true
        } catch { return false }
    }
}
