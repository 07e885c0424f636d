internal import Cluster
internal import Control
internal import Crypto
internal import Schema
internal import Storage
internal import Supervisor
internal import World

/// Tells the owners of files about the chunks that this node has found lost.
struct LossNotifier {
    /// A chunk has to be lost at two checks in a row, so that backups can bring it back first.
    private static let interval = Duration.seconds(15)
    private static let retryTimeMax = Duration.seconds(600)

    let replicas: Replicas

    func watch(_ storage: NodeStorage, under supervisor: Supervisor) async {
        var (previous, reported) = (Set<String>(), Set<String>())
        await supervisor.run("notifying owners of lost files", backoffMax: Self.retryTimeMax) {
            let lost = Set(await storage.report().lost)
            let lasting = lost.intersection(previous)
            previous = lost
            reported.formIntersection(lost)
            if !lasting.isSubset(of: reported) {
                try await report(lasting.sorted().compactMap { Digest(hex: $0) }, of: storage)
            }
            reported = lasting
        } pause: {
            await replicas.pause(Self.interval, hasWork: true)
        }
    }

    /// One account's failure holds up no other account.
    private func report(_ known: [Digest], of storage: NodeStorage) async throws {
        let accounts = try await LocalControlClient(replicas).allAccounts().map(\.account)
        var pass = try await DrivePass(replicas)
        var search = StorageMaintenance.LossSearch(reported: known)
        while let lost = try await storage.maintenance.nextLostChunks(&search) {
            for batch in lost.batches(countMax: StorageNode.lostCountMax) {
                for account in accounts {
                    await pass.attempt(account) {
                        try await report(batch.flatMap(\.array), to: account)
                    }
                }
            }
        }
        if let failure = pass.failure { throw failure }
        if search.hasGaps { throw Failure.notDone(.notNow, "a node or a group didn't answer") }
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
                until: replicas.now + .seconds(10)
            )
            if let refused = answer.refused, refused.code != .noDrive { throw refused }
            next = answer.results.first?.item
        }
    }
}
