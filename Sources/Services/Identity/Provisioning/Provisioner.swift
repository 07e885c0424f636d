internal import Accounts
internal import Control
internal import Schema
package import World

/// A user or a group, as an identity provider sees it.
package struct DirectoryEntry: Equatable, Sendable {
    package enum Kind: Sendable { case user, group }

    package let kind: Kind
    /// Nil until the entry has been saved.
    package fileprivate(set) var id: UInt64?
    package fileprivate(set) var created: WallTime?
    package var name = ""
    package var externalID: String?
    /// Further attributes, which are only stored.
    package var attributes: [UInt8]?
    package var displayName: String?
    package var email: String?
    package var isActive = true
    /// A group's members. `Provisioner.withMembers` loads them.
    package var members: Set<UInt64> = []
    fileprivate var revision: UInt64?

    package init(_ kind: Kind) { self.kind = kind }
}

/// The use cases of an identity provider that has presented the provisioning token.
package struct Provisioner: Sendable {
    package enum Selection: Sendable {
        case all
        case id(UInt64)
        case name(String)
        case externalID(String)
    }

    package static let pageCountMax = 100
    private static let memberBatchCount = 256
    private static let attemptCountMax = 16

    private let authenticator: Authenticator
    private let token: FixedBytes<32>
    private let issuer: Authenticator.CommandIssuer

    /// Throws unless the token is valid.
    package init(_ authenticator: Authenticator, token: String, from address: String) async throws {
        self.authenticator = authenticator
        self.token = BearerToken(text: token).hash
        issuer = Authenticator.CommandIssuer(address: "SCIM \(address)", isSelfService: true)
        try await checkToken()
    }

    package func checkToken() async throws { _ = try await query(ProvisionedQuery(token: token)) }

    /// Returns a page of the selected entries, and their total number.
    package func list(
        _ kind: DirectoryEntry.Kind, _ selection: Selection, skipping skipCount: Int = 0,
        limit: Int = 1
    ) async throws -> (entries: [DirectoryEntry], total: Int) {
        var question = ProvisionedQuery(token: token, kind: kind.stored)
        switch selection {
        case .all: break
        case .id(let id): question.number = id
        case .name(let name): question.name = name
        case .externalID(let id): question.externalId = id
        }
        var (entries, total) = ([] as [DirectoryEntry], 0)
        repeat {
            question.skipCount = UInt64(clamping: skipCount - total)
            question.countMax = UInt32(clamping: min(limit, Self.pageCountMax) - entries.count)
            let page = try await query(question)
            entries += page.entries.map { DirectoryEntry(kind, $0) }
            total += Int(clamping: page.count)
            question.after = page.next
        } while question.after != nil
        return (entries, total)
    }

    package func entry(_ kind: DirectoryEntry.Kind, _ id: UInt64) async throws -> DirectoryEntry {
        guard let entry = try await list(kind, .id(id)).entries.first else {
            throw ControlError(code: kind == .user ? .noAccount : .noGroup, subject: id)
        }
        return entry
    }

    package func withMembers(_ entry: DirectoryEntry) async throws -> DirectoryEntry {
        guard entry.kind == .group, let id = entry.id else { return entry }
        var (entry, question) = (entry, MembersQuery(group: id, after: 0, countMax: 1_000))
        while case .accounts(let page) = try await authenticator.query(.members(question)) {
            entry.members.formUnion(page.accounts.map(\.account))
            guard page.hasMore, let last = page.accounts.last else { break }
            question.after = last.account
        }
        return entry
    }

    package func create(_ entry: DirectoryEntry) async throws -> UInt64 {
        do {
            return try await save(entry, formerMembers: [], as: transliteratedName(of: entry))
        } catch let error as ControlError {
            throw try await explained(error)
        }
    }

    /// Changes an entry. If another request changes it meanwhile, `change` is called again.
    package func update(
        _ kind: DirectoryEntry.Kind, _ id: UInt64, _ change: (inout DirectoryEntry) throws -> Void
    ) async throws {
        for _ in 0..<Self.attemptCountMax {
            let before = try await withMembers(entry(kind, id))
            var after = before
            try change(&after)
            do {
                guard after != before else { return }
                let isRenamed = kind == .group && after.name != before.name
                let name = isRenamed ? try await transliteratedName(of: after) : nil
                _ = try await save(after, formerMembers: before.members, as: name)
                return
            } catch let error as ControlError {
                if error.code == .changed { continue }
                // A leaver loses access even if the rest of the request is refused.
                let leavers = before.members.subtracting(after.members)
                var reduced = before
                reduced.members.subtract(leavers)
                reduced.isActive = before.isActive && after.isActive
                if reduced != before, reduced != after {
                    try await update(kind, id) {
                        $0.members.subtract(leavers)
                        $0.isActive = $0.isActive && reduced.isActive
                    }
                }
                throw try await explained(error)
            }
        }
        throw ServiceError(
            .tooManyRequests, "changed", "too many requests change this entry; try again later")
    }

    /// An administrator reads this error in the provider's log, and can't choose another address.
    private func explained(_ error: ControlError) async throws -> any Error {
        guard error.code == .emailTaken,
            let owner = try await authenticator.account(AccountQuery(account: error.subject))?
                .account.row
        else { return error }
        return ServiceError(
            .conflict, error.code.name,
            "the account \(owner.name) has this email address; if that is the same person, link it to "
                + "single sign-on, and otherwise run `cairn admin user set \(owner.name) --email ''`"
        )
    }

    /// Removes a group, or disables an account and hides it from the provider.
    package func remove(_ kind: DirectoryEntry.Kind, _ id: UInt64) async throws {
        _ = try await send(.remove(RemoveProvisioned(kind: kind.stored, number: id)))
    }

    /// Each batch of members is one command. Removals come first, because they end access.
    private func save(
        _ entry: DirectoryEntry, formerMembers: Set<UInt64>, as localName: String? = nil
    ) async throws -> UInt64 {
        let changed =
            formerMembers.subtracting(entry.members).sorted()
            + entry.members.subtracting(formerMembers).sorted()
        var rest = changed[...]
        var put = PutProvisioned(
            kind: entry.kind.stored,
            row: ProvisionedRow(
                name: entry.name, externalId: entry.externalID, attributes: entry.attributes),
            number: entry.id, revision: entry.revision, displayName: entry.displayName,
            email: entry.email, isActive: entry.isActive)
        repeat {
            put.members = rest.prefix(Self.memberBatchCount).map {
                MemberChange(account: $0, isMember: entry.members.contains($0))
            }
            rest = rest.dropFirst(Self.memberBatchCount)
            (put.number, put.revision) = (try await sendSkippingDeleted(put).number, nil)
        } while !rest.isEmpty
        if let localName, let id = put.number { try await rename(entry.kind, id, to: localName) }
        return put.number ?? 0
    }

    /// The control group drops letters such as "Ä" from a name, so a second command corrects it.
    /// Returns nil if there is nothing to correct, or if the user already has an account.
    private func transliteratedName(of entry: DirectoryEntry) async throws -> String? {
        let kind = entry.kind.stored
        let name = kind.localName(for: entry.name.transliterated)
        guard name != kind.localName(for: entry.name) else { return nil }
        guard kind == .user, let id = entry.externalID else { return name }
        let found = try await query(ProvisionedQuery(token: token, kind: kind, externalId: id))
        return found.isReturning == false ? name : nil
    }

    private func rename(_ kind: DirectoryEntry.Kind, _ id: UInt64, to stem: String) async throws {
        let suffixes: [UInt64] = Array(2...20) + [id]
        for name in [stem] + suffixes.map({ "\(stem)-\($0)" }) {
            let body: ControlCommandBody =
                kind == .user
                ? .updateAccount(UpdateAccount(account: id, name: name))
                : .updateGroup(UpdateGroup(group: id, name: name))
            do {
                _ = try await authenticator.command(body, from: issuer)
                return
            } catch let error as ControlError where error.code == .nameTaken {}
        }
    }

    /// A provider may still list a deleted user as a member, which mustn't block the other changes.
    private func sendSkippingDeleted(_ put: PutProvisioned) async throws -> ControlAnswer {
        var (put, skipped) = (put, Set<UInt64>())
        while true {
            do {
                let answer = try await send(.put(put))
                if !skipped.isEmpty {
                    authenticator.options.onSkippedMembers(put.row.name, skipped.sorted())
                }
                return answer
            } catch let error as ControlError where put.kind == .group && error.code == .noAccount {
                let count = put.members.count
                for member in put.members where member.isMember {
                    if try await list(.user, .id(member.account)).total == 0 {
                        skipped.insert(member.account)
                    }
                }
                put.members.removeAll { skipped.contains($0.account) }
                guard put.members.count < count else {
                    // A provider would take "not found" to mean the group.
                    throw ServiceError(.invalid, error.code.name, error.description)
                }
            }
        }
    }

    private func send(_ step: ProvisionStep) async throws -> ControlAnswer {
        try await authenticator.command(.provision(Provision(step: step)), from: issuer)
    }

    private func query(_ question: ProvisionedQuery) async throws -> ProvisionedAnswer {
        switch try await authenticator.directory.ask(.provisioned(question)) {
        case .provisioned(let answer) where answer.tokenExpires ?? 0 > authenticator.now:
            return answer
        case .provisioned:
            throw ServiceError(
                .unauthenticated, "unauthorized",
                "the SCIM token has expired; create a new one with `cairn admin sso scim-token create`"
            )
        case .refused(let refused) where refused.code != .noAccountToken: throw refused
        default:
            throw ServiceError(
                .unauthenticated, "unauthorized",
                "send the token from `cairn admin sso scim-token create` as `Authorization: Bearer TOKEN`"
            )
        }
    }
}

extension DirectoryEntry {
    fileprivate init(_ kind: Kind, _ info: ProvisionedInfo) {
        self.init(kind)
        (id, revision, created) = (info.number, info.revision, WallTime(stored: info.created))
        (name, externalID, attributes) = (info.row.name, info.row.externalId, info.row.attributes)
        (displayName, email, isActive) = (info.displayName, info.email, info.isActive ?? true)
    }
}

extension DirectoryEntry.Kind {
    fileprivate var stored: ProvisionedKind { self == .user ? .user : .group }
}
