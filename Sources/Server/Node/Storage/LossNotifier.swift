internal import Cluster
internal import Control
internal import Crypto
internal import Platform
internal import Schema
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
            let due = lost.intersection(previous).subtracting(reported)
            previous = lost
            reported.formIntersection(lost)
            // If a shard has no leader, the next pass retries. Status reports the loss meanwhile.
            if !due.isEmpty, (try? await report(due)) != nil { reported.formUnion(due) }
        }
    }

    private func report(_ lost: Set<String>) async throws {
        let chunks = lost.sorted().flatMap { Digest(hex: $0)?.array ?? [] }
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
            next = try await replicas.client.command(
                drive: drive, .transaction(transaction),
                until: SystemClock.shared.now() + .seconds(10)
            ).results.first?.item
        }
    }
}
