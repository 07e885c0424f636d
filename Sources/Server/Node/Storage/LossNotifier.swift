internal import Cluster
internal import Control
internal import Crypto
internal import Drive
internal import Platform
internal import Schema
internal import Storage
internal import World

/// Tells the owners of files about the chunks that this node has found lost.
struct LossNotifier {
    /// A chunk has to be lost at two checks in a row, so that backups can bring it back first.
    private static let interval = Duration.seconds(15)

    let replicas: Replicas

    func watch(_ storage: NodeStorage) async {
        var (previous, reported) = (Set<String>(), Set<String>())
        while await replicas.pause(Self.interval, hasWork: true) {
            let lost = Set(await storage.report().lost)
            let lasting = lost.intersection(previous)
            previous = lost
            reported.formIntersection(lost)
            // If a shard has no leader, the next pass retries. Status reports the loss meanwhile.
            guard !lasting.isSubset(of: reported) else { continue }
            let chunks = lasting.sorted().compactMap { Digest(hex: $0) }
            if (try? await report(chunks, of: storage)) == true { reported = lasting }
        }
    }

    /// Returns whether all lost chunks were found.
    private func report(_ known: [Digest], of storage: NodeStorage) async throws -> Bool {
        var search = StorageMaintenance.LossSearch(reported: known)
        while var lost = try await storage.maintenance.nextLostChunks(&search) {
            while !lost.isEmpty {
                try await report(lost.prefix(StorageNode.lostCountMax).flatMap(\.array))
                lost = Array(lost.dropFirst(StorageNode.lostCountMax))
            }
        }
        return !search.hasGaps
    }

    private func report(_ chunks: [UInt8]) async throws {
        var failure: (any Error)?
        var query = AccountsQuery(after: 0, countMax: 1_000)
        while case .accounts(let page) = try await LocalControlClient(replicas).ask(
            .accounts(query)),
            let last = page.accounts.last
        {
            for item in page.accounts {
                do { try await report(chunks, to: item.account) } catch { failure = error }
            }
            query.after = last.account
        }
        if let failure { throw failure }
    }

    private func report(_ chunks: [UInt8], to account: UInt64) async throws {
        let drive = SharedWithMeDrives.drive(ofAccount: account)
        var next: UInt64? = 0
        while let after = next {
            let change = ChangeNotices(step: .reportLoss(ReportLoss(chunks: chunks, after: after)))
            let transaction = DriveTransaction(
                drive: drive, actor: Actor(user: account),
                operations: [DriveOperation(action: .changeNotices(change))])
            let answer = try await replicas.client.command(
                drive: drive, .transaction(transaction),
                until: SystemClock.shared.now() + .seconds(10)
            )
            if let refused = answer.refused, refused.code != .noDrive { throw refused }
            next = answer.results.first?.item
        }
    }
}
