internal import APIModel
internal import Administration
internal import Assembly
internal import Cluster
internal import Control
internal import Files
internal import Identity
internal import Schema
internal import VirtualWorld
internal import World

// What the administrator does to accounts, teams, holds and policies.
extension Office {
    func administer() async {
        while !isStopping {
            await cluster.sleep(cluster.random.duration(in: .zero...pause * 4))
            guard let drive = pick(drives.filter { !$0.keeper.isDeleted }) else { continue }
            switch pick(0..<10) ?? 0 {
            case 0 where features.contains(.sharing):
                await changeGroup(drive.keeper)
                await tryFolders(of: pick(drives) ?? drive)
            case 1 where features.contains(.sharing): await changeLinkPolicy()
            case 2 where features.contains(.accounts):
                await chance(0.5) ? logOut(drive.keeper) : revokeToken(of: drive.keeper)
            case 9 where features.contains(.accounts): try? await revokePassword()
            case 3 where features.contains(.accounts):
                await changeQuota(of: drive, to: (1 << 30) + cluster.random.next() % 1_000)
            case 4 where drive.isTeam: await closeOrOpen(drive)
            case 4 where features.contains(.accounts): await disableOrEnable(drive)
            case 5...6 where features.contains(.holds):
                await holdOrRelease(drive, in: chance(0.5) ? "first" : "second")
            case 8 where features.contains(.rewinds) || features.contains(.holds):
                await purge(drive)
            // The first user manages the team.
            case 7 where features.contains(.accounts) && drive.keeper !== people[0] && chance(0.3):
                await deleteAccount(of: drive)
            default:
                guard let closed = drives.first(where: { !$0.isUsable && !$0.keeper.isDeleted })
                else { continue }
                closed.isOpen == .yes
                    ? await disableOrEnable(keepersDrive(of: closed)) : await closeOrOpen(closed)
            }
        }
    }

    @discardableResult
    func perform<Operation: AdminOperation>(_ operation: Operation) async throws(Refusal)
        -> Operation.Output
    {
        try await send(as: admin, writes: true) {
            try await $0.administration.perform(operation, for: $1, at: "")
        }
    }

    private func attempt(_ operation: some AdminOperation) async throws(Refusal) {
        try await perform(operation)
    }

    /// Flips a fact, which is uncertain meanwhile. The administrator's requests must succeed.
    private func flip(
        _ fact: Fact, _ texts: (on: String, off: String), _ set: (Fact) -> Void,
        _ operation: (_ isOn: Bool) -> any AdminOperation
    ) async {
        let isOn = fact != .yes
        let text = isOn ? texts.on : texts.off
        note("the administrator \(text)")
        if isOn { grantCount += 1 }
        set(.maybe)
        do {
            try await attempt(operation(isOn))
            set(isOn ? .yes : .no)
            cluster.count(String(text.prefix { $0 != " " }))
        } catch {
            note("the administrator is refused: \(error.error)")
        }
    }

    private func changeGroup(_ person: Person) async {
        guard let group else { return }
        await flip(
            person.isInGroup,
            ("adds \(person.name) to the group", "removes \(person.name) from the group")
        ) {
            person.isInGroup = $0
        } _: {
            if $0 { return API.AddGroupMember { ($0.group, $0.user) = (group, person.name) } }
            return API.RemoveGroupMember { ($0.group, $0.user) = (group, person.name) }
        }
    }

    private func changeLinkPolicy() async {
        let isOn = allowsLinks != .yes
        note("the administrator \(isOn ? "allows" : "forbids") links")
        grantCount += 1
        allowsLinks = .maybe
        let isDone = try? await perform(API.UpdateClusterPolicy { $0.policy.allowsLinks = isOn })
        if isDone != nil { allowsLinks = isOn ? .yes : .no }
    }

    private func logOut(_ person: Person) async {
        guard person.isActive == .yes, let token = person.token, (try? await logIn(person)) != nil,
            (try? await send(with: token, writes: true) {
                _ = try await $0.authenticator.logOut(for: $1)
            }) != nil
        else { return }
        person.revokedTokens.append(token)
        cluster.count("logouts")
    }

    private func revokeToken(of person: Person) async {
        let created = try? await send(as: person, writes: true) {
            try await $0.authenticator.createToken("script", isReadOnly: false, for: $1)
        }
        guard let (id, token) = created else { return }
        // The gateways get the token into their caches.
        for _ in 0..<3 { _ = try? await send(with: token) { try await $0.files.usage(for: $1) } }
        let isRevoked: Void? = try? await send(as: person, writes: true) {
            try await $0.authenticator.revokeToken(id, for: $1)
        }
        if isRevoked != nil { person.revokedTokens.append(token) }
    }

    /// A new user's password is changed or reset, while another client logs in with it.
    private func revokePassword() async throws {
        let visitor = try await createAccount("visitor\(cluster.random.next() % 1_000_000)")
        let (session, isReset) = (visitor.token ?? "", chance(0.5))
        var ended = [try await logIn(visitor)] + (isReset ? [session] : [])
        async let race = try? logIn(visitor)
        await cluster.sleep(cluster.random.duration(in: .zero ... .milliseconds(3)))
        if isReset {
            try await perform(
                API.UpdateAccount { ($0.user, $0.resetsPassword) = (visitor.name, true) })
        } else {
            _ = try await send(with: session, writes: true) {
                try await $0.authenticator.changePassword(
                    visitor.password, to: "another horse, just as correct", revokingTokens: true,
                    for: $1)
            }
        }
        if let late = await race { ended.append(late) }
        for token in ended { await tryRevoked(token, "a session of a revoked password") }
        if (try? await logIn(visitor)) != nil { cluster.fail(.access, "a revoked password works") }
        cluster.count("passwords revoked")
    }

    /// The control group's leader is replaced while it waits for a shard. It must not undo the quota
    /// that its successor applies.
    func changeQuotaUnderTwoLeaders() async {
        guard !cluster.isCalm, let old = cluster.leaders[StateMachineFactory.control],
            let shard = cluster.leader, shard !== old,
            let drive = drives.first(where: { !$0.keeper.isDeleted && !$0.isTeam })
        else { return }
        cluster.network.cut(from: old.name, to: shard.name, for: .seconds(8))
        await changeQuota(of: drive, to: 1 << 31)
        await cluster.sleep(.seconds(2))
        for other in cluster.members where other !== old {
            cluster.network.cut(from: old.name, to: other.name, for: .seconds(6))
        }
        await changeQuota(of: drive, to: 1 << 32)
        await cluster.sleep(.seconds(10))
        await wait { try await unsettledAccount() }
    }

    /// A later change would repeat the work that this one leaves to the control group's next leader.
    func makeLastChange() async {
        let givers = drives.flatMap(\.folders).flatMap { $0.grants.sorted { $0.key < $1.key } }
            .filter { $1.exists == .yes && $1.giver?.isActive == .yes }.compactMap(\.value.giver)
        guard let giver = pick(givers), let drive = drives.first(where: { $0.keeper === giver })
        else { return }
        await disableOrEnable(drive)
        guard !cluster.isCalm else { return }
        cluster.leaders[StateMachineFactory.control]?.kill(for: .seconds(1))
        cluster.unplannedFaults["kill", default: 0] += 1
    }

    func changeQuota(of drive: KnownDrive, to quota: UInt64) async {
        note("the administrator sets the quota of \(drive.name) to \(quota)")
        drive.quota = nil
        let operation: any AdminOperation =
            drive.isTeam
            ? API.UpdateTeam { ($0.name, $0.quota) = (drive.name, Int(quota)) }
            : API.UpdateAccount { ($0.user, $0.quota) = ("\(drive.id.owner)", Int(quota)) }
        let isDone: Void? = try? await attempt(operation)
        if isDone != nil { drive.quota = quota }
    }

    func closeOrOpen(_ drive: KnownDrive) async {
        let wasMaybe = drive.isOpen == .maybe
        await occupy(drive) {
            if drive.isOpen == .yes { drive.lastOpen = now }
            await flip(drive.isOpen, ("undeletes the team", "closes the team")) {
                (drive.isOpen, drive.accountChanged) = ($0, now)
            } _: {
                if $0 { return API.RestoreTeam { $0.name = drive.name } }
                return API.DeleteTeam { $0.name = drive.name }
            }
            let isInTime = now - drive.lastOpen < .seconds(2) && !cluster.hasWrongClocks
            guard drive.isOpen == .maybe, !doTeamsExpire || isInTime || drive.isHeld && !wasMaybe
            else {
                return
            }
            cluster.fail(.data, "the team can't be deleted or restored")
        }
    }

    private func disableOrEnable(_ drive: KnownDrive) async {
        let person = drive.keeper
        await occupy(drive) {
            await flip(person.isActive, ("enables \(person.name)", "disables \(person.name)")) {
                (person.isActive, drive.accountChanged) = ($0, now)
            } _: { isOn in
                API.UpdateAccount {
                    ($0.user, $0.status) = (person.name, isOn ? .active : .disabled)
                }
            }
        }
    }

    func holdOrRelease(_ drive: KnownDrive, in matter: String) async {
        let name = (drive.isTeam ? TeamMark.prefix : "") + drive.name
        await occupy(drive) {
            let wasHeld = drive.isHeld
            if drive.holds[matter] == .no, chance(0.3) { await holdHalfway(drive, in: matter) }
            await flip(drive.holds[matter] ?? .no, ("holds \(name)", "releases \(name)")) {
                (drive.holds[matter], drive.accountChanged) = ($0, now)
                if !drive.isHeld { drive.held = [] }
            } _: {
                if $0 { return API.AddHold { ($0.caseName, $0.name) = (matter, name) } }
                return API.ReleaseHold { ($0.caseName, $0.account) = (matter, "\(drive.id.owner)") }
            }
            for file in drive.files where drive.isHeld && !wasHeld && file.state == .live {
                guard let content = file.content else { continue }
                drive.held.append(.init(file: file.id, number: file.version, content: content))
            }
        }
    }

    /// Records a hold as a gateway does that dies before it has told the drive.
    private func holdHalfway(_ drive: KnownDrive, in matter: String) async {
        (drive.holds[matter], drive.accountChanged) = (.maybe, now)
        let hold = ChangeHold(action: .add, name: matter, account: drive.id.owner.rawValue)
        guard (try? await cluster.command(.changeHold(hold))) != nil else { return }
        await wait {
            try await row(of: drive)?.retention?.isOnHold == true
                ? nil : "the hold doesn't reach the drive \(drive.name)"
        }
    }

    /// Drops the deleted data, which no earlier mark can do without. A hold prevents that.
    private func purge(_ drive: KnownDrive) async {
        await occupy(drive) {
            note("the administrator purges \(drive.name)")
            drive.mark = nil
            let isDone = try? await perform(API.PurgeDeletedData { $0.user = "\(drive.id.owner)" })
            if isDone != nil { cluster.count("purges") }
            // The purge's time is the control group's, which may be a moment ahead of the shard's.
            await cluster.sleep(.milliseconds(300))
        }
    }

    /// The control group refuses this while the account is on hold.
    func deleteAccount(of drive: KnownDrive) async {
        let person = drive.keeper
        await occupy(drive) {
            note("the administrator deletes \(person.name)")
            let wasActive = person.isActive
            (person.isActive, drive.accountChanged) = (.maybe, now)
            while !person.isDeleted {
                do {
                    try await cluster.command(
                        .setAccountStatus(
                            SetAccountStatus(account: person.id.rawValue, status: .deleted)))
                    (person.isActive, person.isDeleted) = (.no, true)
                    cluster.count("account deletions")
                } catch let refusal as ControlError {
                    note("the administrator is refused: \(refusal)")
                    guard !drive.isHeld else { return person.isActive = wasActive }
                    person.isDeleted = true
                } catch {
                    await cluster.sleep(.milliseconds(500))
                }
            }
            drive.accountChanged = now
        }
    }
}
