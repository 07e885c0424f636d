internal import Schema
package import World

/// A rewind that would undo an account's recent changes in one drive.
package struct SuggestedRewind: Sendable {
    /// The name of the drive's user or team.
    package let owner: String
    package let changeCount: UInt64
    package let time: WallTime
    /// The command that the owner, or a manager of the team, has to run.
    package let command: String
}

extension ControlClient {
    /// Suggests a rewind for each drive that the account has changed. `read` queries a shard.
    package func suggestedRewinds(
        for account: UInt64, since: UInt64, read: (UInt64, [UInt8]) async throws -> [UInt8]
    ) async throws -> [SuggestedRewind] {
        guard let user = try await accountRow(account) else {
            throw ControlError(code: .noAccount, subject: account)
        }
        var drives: [UInt64: DriveFootprint] = [:]
        for shard in try await shards() where shard.row.slotCount > 0 {
            let query = FootprintQuery(account: account, since: since, first: 0)
            // Two shards list a drive that is moving.
            drives.merge(try await footprints(query) { try await read(shard.shard, $0) }) {
                $0.changeCount > $1.changeCount ? $0 : $1
            }
        }
        var rewinds: [SuggestedRewind] = []
        for found in drives.values.sorted(by: { $0.owner < $1.owner }) {
            guard let owner = try await accountRow(found.owner) else { continue }
            // Times are printed in milliseconds, and this one must precede the first change.
            let time = WallTime(nanosecondsSince1970: Int64(clamping: found.first) - 1_000_000)
            let path = owner.team != nil ? owner.name : "/"
            rewinds.append(
                SuggestedRewind(
                    owner: owner.name, changeCount: found.changeCount, time: time,
                    command: "cairn rewind \(path) --to \(time.text) --by \(user.name)"))
        }
        return rewinds
    }

    private func footprints(_ first: FootprintQuery, read: ([UInt8]) async throws -> [UInt8])
        async throws -> [UInt64: DriveFootprint]
    {
        var drives: [UInt64: DriveFootprint] = [:]
        var next: FootprintQuery? = first
        while let query = next {
            let bytes = try await read(encoded(ShardQuery(question: .footprint(query))))
            guard case .footprint(let page) = try ShardQueryAnswer(decoding: bytes).answer else {
                throw ControlError(code: .malformed)
            }
            for var found in page.drives {
                found.changeCount += drives[found.drive]?.changeCount ?? 0
                drives[found.drive] = found
            }
            next = page.next
        }
        return drives
    }

    private func accountRow(_ number: UInt64) async throws -> AccountRow? {
        guard case .account(let found) = try await ask(.account(AccountQuery(account: number)))
        else { return nil }
        return found.account.row
    }
}
